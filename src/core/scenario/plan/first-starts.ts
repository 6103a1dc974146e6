/**
 * A server is off until its first start. So the first starts change how a scenario begins, and must be found before
 * anything runs. Every other `start` brings back a server that has crashed.
 */

import { listStillDown, podOrderIn } from "../model/initial-states.ts";
import { isRole, type Target } from "../model/roles.ts";
import { targetsOf, type WrittenStep } from "../model/written-step.ts";
import { findKnownLeader } from "./released.ts";
import { isOffAtFirst, type Scenario } from "./scenario.ts";

/**
 * What the first starts mean for the servers that they do not name:
 * - `bringsBack`: they name only servers that are down, so the others stay as described
 * - `listsWhoRuns`: they name another server too, so they say anew which servers run
 */
export function meaningOfStart(scenario: Scenario): "none" | "bringsBack" | "listsWhoRuns" {
  const started = targetsOf(findFirstStarts(scenario));
  if (started.length === 0) return "none";
  const down: Target[] = [...scenario.down, ...listStillDown(scenario.states)];
  return started.every((target) => down.includes(target)) ? "bringsBack" : "listsWhoRuns";
}

export function findFirstStarts(scenario: Scenario): WrittenStep[] {
  const crashes = new Crashes(scenario);
  const firstStarts: WrittenStep[] = [];
  for (const step of scenario.steps) {
    const { kind, targets, failed } = step;
    if (kind === "start" && (failed.length > 0 || !crashes.isReturn(targets))) {
      firstStarts.push(step);
      crashes.addFirstStart(targets);
    } else if (kind === "start" || kind === "restart") crashes.addReturn(targets);
    crashes.addCrash(kind === "fail" ? targets : failed);
  }
  return firstStarts;
}

/** What the steps so far tell about crashes, without running them. */
class Crashes {
  readonly #scenario: Scenario;
  readonly #knownLeader: number | undefined;
  /** The sids that are down because of a crash. */
  readonly #crashed = new Set<Target>();
  readonly #haveRun = new Set<Target>();
  /** The servers that are down because a role crashed. Only the run will tell their sids. */
  #unknownCount = 0;
  #hasRoleCrashed = false;
  #hasStarted = false;

  constructor(scenario: Scenario) {
    this.#scenario = scenario;
    this.#knownLeader = findKnownLeader(scenario);
    // Under a leader, the servers in `down` have crashed. Without one, they have never run.
    if (scenario.leader !== null) this.addCrash(scenario.down);
  }

  /** Whether a `start` of these servers brings them back. */
  isReturn(targets: readonly Target[]): boolean {
    const marked: readonly Target[] = this.#scenario.states.down;
    const unexplained = targets.filter((target) => !this.#mayHaveCrashed(target));
    if (unexplained.length === 0) return true;
    if (unexplained.some((target) => isOffAtFirst(target, this.#scenario) && !this.#haveRun.has(target))) return false;
    // A server that is marked as down can come back together with a crashed one.
    if (unexplained.length < targets.length && unexplained.every((target) => marked.includes(target))) return true;
    // In `--stop leader --start 3`, the user has seen which server the role meant.
    return !this.#hasStarted && unexplained.length <= this.#unknownCount;
  }

  addFirstStart(targets: readonly Target[]): void {
    const { sids, down } = this.#scenario;
    const started = targets.includes("all") ? sids.filter((sid) => !down.includes(sid)) : targets;
    for (const sid of started) this.#haveRun.add(sid);
    this.#hasStarted = true;
  }

  addCrash(targets: readonly Target[]): void {
    for (const target of targets) {
      const known = target === "leader" ? (this.#knownLeader ?? target) : target;
      this.#hasRoleCrashed ||= isRole(target);
      if (known === "all") this.#unknownCount = Number.POSITIVE_INFINITY;
      else if (isRole(known)) this.#unknownCount++;
      else this.#crashed.add(known);
    }
  }

  addReturn(targets: readonly Target[]): void {
    for (const target of targets) {
      if (target === "all") this.#unknownCount = 0;
      else if (!this.#crashed.delete(target)) this.#unknownCount = Math.max(0, this.#unknownCount - 1);
      if (!isRole(target)) this.#haveRun.add(target);
    }
  }

  #mayHaveCrashed(target: Target): boolean {
    const { leader, states } = this.#scenario;
    if (target === "all") {
      // Missing pods have not crashed, and without a leader, neither have the servers that are marked as down.
      const beginsWithCrash = leader !== null && !podOrderIn(states) && listStillDown(states).length > 0;
      return beginsWithCrash || this.#hasRoleCrashed || this.#crashed.size > 0;
    }
    if (isRole(target) || this.#crashed.has(target)) return true;
    return this.#hasRoleCrashed && (this.#haveRun.has(target) || target === leader);
  }
}
