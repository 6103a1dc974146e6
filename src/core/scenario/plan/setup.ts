/**
 * The steps that give the servers their described states. They run before the user's own steps.
 *
 *   The table has   By default            So the setup
 *   a leader        every server runs     crashes those that are down, and then starts those that are LOOKING
 *   no leader       no server runs        starts those that are up
 *
 * It leaves out what the user's steps do anyway. For example, `--start 2` keeps S2 off until then, so S2 need not crash.
 */

import { hasQuorumWithout } from "../model/description.ts";
import { listStillDown, podOrderIn } from "../model/initial-states.ts";
import { createStep, failsFirst, type WrittenStep } from "../model/written-step.ts";
import { listFirstStarted, meaningOfStart } from "./first-starts.ts";
import type { Scenario } from "./scenario.ts";

export function planSetup(scenario: Scenario): WrittenStep[] {
  return scenario.leader === null ? setUpWithoutLeader(scenario) : setUpUnderLeader(scenario, scenario.leader);
}

function setUpUnderLeader(scenario: Scenario, leader: number): WrittenStep[] {
  const steps: WrittenStep[] = [];
  const crashing = listServersToCrash(scenario, leader);
  if (crashing.length > 0) steps.push(createStep("fail", { fail: crashing }));
  if (meaningOfStart(scenario) === "listsWhoRuns") return steps;
  const joining = withoutListedDown(scenario.states.looking ?? [], scenario);
  if (joining.length > 0) steps.push(createStep("start", { start: joining }));
  return steps;
}

function listServersToCrash(scenario: Scenario, leader: number): number[] {
  const down = withoutListedDown(scenario.states.down, scenario).filter((sid) => !isCrashedBySteps(sid, scenario));
  if (mustCrashBeforeStart(scenario, leader)) return down;
  const offUntilStarted = listFirstStarted(scenario);
  return down.filter((sid) => !offUntilStarted.includes(sid));
}

/** Whether the servers that are marked as down crash although the user starts them. Their `start` is then a restart. */
function mustCrashBeforeStart(scenario: Scenario, leader: number): boolean {
  const { states, voters } = scenario;
  if (meaningOfStart(scenario) !== "addsServers") return false;
  // A leader without a quorum notices that only through a crash. Otherwise it would sit out the election.
  if (!hasQuorumWithout(states.down, voters)) return true;
  // The leader has run, and so has a server that a sentence crashes. If the others crash too, one step can restart them all.
  const crashedInSentences = listStillDown({ ...states, down: [] });
  const started = listFirstStarted(scenario);
  return [leader, ...crashedInSentences].some((sid) => started.includes(sid));
}

/** If a table marks S3 as down and the user adds `--fail 3`, that is one crash, and the step says when it happens. */
function isCrashedBySteps(sid: number, { leader, states, steps }: Scenario): boolean {
  if (!failsFirst(sid, steps)) return false;
  if (!states.containers) return true;
  // A missing container must never vote. So it can crash only under a leader, at once, and together with the others.
  const failingAtOnce = steps[0]?.kind === "fail" ? steps[0].targets : [];
  return leader !== null && states.down.every((one) => failingAtOnce.includes(one));
}

function setUpWithoutLeader(scenario: Scenario): WrittenStep[] {
  if (meaningOfStart(scenario) === "listsWhoRuns") return [];
  const pods = startPods(scenario);
  if (pods.length > 0) return pods;
  const { up } = scenario.states;
  // No server is marked as down, so `addBeginning` starts them all.
  if (!up) return [];
  if (areOthersCrashedBySteps(up, scenario)) return [];
  const start = withoutListedDown(up, scenario);
  if (start.length > 0) return [createStep("start", { start })];
  // No server is up, so the user's steps must say who runs. Otherwise, validation refuses this empty `start`.
  return mayStartServers(scenario) ? [] : [createStep("start", { start: [] })];
}

/** If so, starting only the servers in `up` would add an election that evens out the zxids. */
function areOthersCrashedBySteps(up: readonly number[], scenario: Scenario): boolean {
  const others = withoutListedDown(scenario.sids, scenario).filter((sid) => !up.includes(sid));
  return others.length > 0 && others.every((sid) => isCrashedBySteps(sid, scenario));
}

function mayStartServers(scenario: Scenario): boolean {
  const hasStepsInFile = scenario.steps[0]?.indexInFile !== undefined;
  return hasStepsInFile || meaningOfStart(scenario) === "addsServers";
}

/** Empty unless Kubernetes starts the pods in order. A single pod has no order. */
function startPods(scenario: Scenario): WrittenStep[] {
  if (!podOrderIn(scenario.states)) return [];
  const { down, containers } = scenario.states;
  const pods = withoutListedDown(scenario.sids, scenario).filter((sid) => !down.includes(sid));
  if (pods.length < 2) return [];
  const inOrder = pods.toSorted((a, b) => a - b).map((sid) => createStep("start", { start: [sid] }));
  return containers === "firstAlone" ? inOrder.slice(0, 1) : inOrder;
}

/** `addBeginning` deals with the servers in the field `down`. */
function withoutListedDown(sids: readonly number[], { listedDown }: Scenario): number[] {
  return sids.filter((sid) => !listedDown.includes(sid));
}
