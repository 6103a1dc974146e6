import type { ServerState, StepEvent } from "../../core/trace/format/events.ts";
import type { AnyEvent, MessageEvent, RoleEvent } from "../../core/trace/format/protocol-events.ts";
import { parseStep } from "../../core/trace/parse-step.ts";
import { Pauses } from "../../core/trace/trackers/pauses.ts";
import { LeadershipTimes } from "./leader-time.ts";
import type { Run, Summary } from "./results.ts";

export interface RunResult {
  readonly leader: number | null;
  readonly t: number;
  readonly messages?: number;
  readonly servers: readonly { readonly sid: number; readonly state: ServerState }[];
}

/** The measurements that need knowledge of the protocol. `RunMeter` takes the others. */
export type ProtocolMeasurements = Summary & {
  /** The servers that could be elected at the end of the run. */
  readonly eligible: readonly number[];
};

/** Measures a run from its stream of events, without storing them. */
export class RunMeter {
  /** The numbers of the steps, from 1, that crash or pause a server while it leads. */
  readonly leaderStops: number[] = [];
  readonly #times: LeadershipTimes;
  readonly #beganWithoutLeader: boolean;
  #messages = 0;
  #usesZooKeeperService = false;
  #waitedForSession = false;
  /** Whether the session of a crashed or paused server expired while there was no leader. */
  #hasSessionExpired = false;
  readonly #down = new Set<number>();
  #paused = Pauses.none;
  #hasHadLeader: boolean;
  #lostLeader = false;
  /** The servers that could win just after the current step's action. Undefined if there was a leader then. */
  #eligibleAtStepStart: readonly number[] | undefined;
  /** The possible winners of the most recent election. */
  #eligible: readonly number[] | undefined;
  /** A leader that is only paused or unreachable does not make this true. */
  #isLeaderless: boolean;
  /** The server elected last. A crash or a pause does not clear it; stepping down does. */
  #lastLeader: number | null;

  /** @param leader the initial leader */
  constructor(leader: number | null) {
    this.#times = new LeadershipTimes(leader);
    this.#lastLeader = leader;
    this.#hasHadLeader = leader !== null;
    this.#beganWithoutLeader = leader === null;
    this.#isLeaderless = leader === null;
  }

  /** Call this if the cluster has no leader just after a step's action, with the servers that could win. */
  vacant(eligible: readonly number[]): void {
    this.#eligibleAtStepStart = eligible;
    // A paused or unreachable leader may come back without an election, so the list does not count yet.
    if (this.#isLeaderless) this.#eligible = eligible;
  }

  add(event: AnyEvent): void {
    // With `--runs`, only the first run emits `message` events, but all runs must be measured in the same way.
    if (event.type !== "message") this.#times.add(event);
    this.#paused = this.#paused.after(event);
    if (event.type === "send") this.#messages++;
    else if (event.type === "message") {
      const { from, to } = event as MessageEvent;
      this.#messages++;
      if (from === "zookeeper" || to === "zookeeper") this.#usesZooKeeperService = true;
    } else if (event.type === "state") this.#onStateChange(event as RoleEvent);
    else if (event.type === "step") this.#onStep(event as StepEvent);
    else if (event.type === "session" && "change" in event && event.change === "expired" && "sid" in event) {
      this.#onSessionExpired(event.sid as number);
    }
  }

  #onStep({ index, action }: StepEvent): void {
    this.#eligibleAtStepStart = undefined;
    const { fail, pause } = parseStep(action);
    const stopped = fail ?? pause ?? [];
    if (this.#lastLeader !== null && !this.#isLeaderless && stopped.includes(this.#lastLeader))
      this.leaderStops.push(index + 1);
  }

  #onStateChange({ sid, from, to }: RoleEvent): void {
    if (to === "DOWN") this.#down.add(sid);
    else this.#down.delete(sid);
    if (from === "LEADING" && to !== "LEADING") this.#onLeaderLost(sid);
    if (to === "LEADING") this.#onElected(sid);
    else if (from === "LEADING" && to !== "DOWN" && sid === this.#lastLeader) this.#lastLeader = null;
  }

  #onLeaderLost(sid: number): void {
    this.#lostLeader = true;
    if (sid !== this.#lastLeader) return;
    this.#isLeaderless = true;
    this.#eligible = this.#eligibleAtStepStart;
  }

  #onElected(sid: number): void {
    if (this.#hasHadLeader && sid !== this.#lastLeader) this.#lostLeader = true;
    if (this.#isLeaderless || sid !== this.#lastLeader) this.#eligible = this.#eligibleAtStepStart;
    this.#isLeaderless = false;
    if (this.#hasSessionExpired) this.#waitedForSession = true;
    this.#hasSessionExpired = false;
    this.#hasHadLeader = true;
    this.#lastLeader = sid;
  }

  #onSessionExpired(sid: number): void {
    if (this.#times.leaders.length > 0) return;
    if (sid === this.#lastLeader) this.#waitedForSession = true;
    else this.#hasSessionExpired = this.#down.has(sid) || this.#paused.has(sid);
  }

  finish({ leader, t, servers, messages = this.#messages }: RunResult, measurements: ProtocolMeasurements): Run {
    const { withoutLeaderMs, afterLeaderLossMs, twoLeadersMs, twoLeadersUntil } = this.#times.finish(t);
    const { leaders: leading, hasBeenLeaderless } = this.#times;
    const { watches, attempts, write } = measurements;
    const { withoutServiceMs = leading.length === 0 ? null : afterLeaderLossMs, withoutServiceUntil = null } =
      measurements;
    return {
      leader,
      leading,
      eligible:
        this.#lostLeader || (this.#beganWithoutLeader && hasBeenLeaderless)
          ? this.#eligibleOf(leader, measurements.eligible)
          : null,
      messages,
      watches,
      attempts,
      withoutLeaderMs: leading.length === 0 ? null : withoutLeaderMs,
      withoutServiceMs,
      withoutServiceUntil,
      twoLeadersMs: twoLeadersUntil === null ? twoLeadersMs : null,
      twoLeadersUntil,
      write,
      service: this.#usesZooKeeperService,
      waitedForSession: this.#waitedForSession,
      lostLeader: this.#lostLeader,
      up: servers.flatMap(({ sid, state }) => (state === "DOWN" ? [] : [sid])),
    };
  }

  /** The servers that could have won the last election, or `atEnd` if that list is missing or lacks the winner. */
  #eligibleOf(leader: number | null, atEnd: readonly number[]): readonly number[] {
    const known = this.#eligible;
    return known && (leader === null || known.includes(leader)) ? known : atEnd;
  }
}
