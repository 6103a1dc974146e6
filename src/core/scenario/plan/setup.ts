/** The steps that give the servers their described states. They run before the user's own steps. */

import { hasQuorumWithout } from "../model/description.ts";
import { listStillDown, podOrderIn } from "../model/initial-states.ts";
import type { Target } from "../model/roles.ts";
import { changeStep, createStep, failsFirst, type WrittenStep } from "../model/written-step.ts";
import { listFirstStarted, meaningOfStart } from "./first-starts.ts";
import { isOffAtFirst, type Scenario } from "./scenario.ts";

export function planSetup(scenario: Scenario): WrittenStep[] {
  return scenario.leader === null ? setUpWithoutLeader(scenario) : setUpUnderLeader(scenario, scenario.leader);
}

/** All servers run by default. So those that are marked as down crash, and those that are LOOKING start afterwards. */
function setUpUnderLeader(scenario: Scenario, leader: number): WrittenStep[] {
  const { down, looking = [] } = scenario.states;
  // A server that the user starts is off until then, so it usually need not crash.
  const offUntilStarted = mustCrashBeforeStart(scenario, leader) ? [] : listFirstStarted(scenario);
  const fail = withoutListedDown(down, scenario).filter(
    (sid) => !offUntilStarted.includes(sid) && !isCrashedBySteps(sid, scenario),
  );
  const start = meaningOfStart(scenario) === "listsWhoRuns" ? [] : withoutListedDown(looking, scenario);
  const steps = [createStep("fail", { fail }), createStep("start", { start })];
  return steps.filter(({ targets }) => targets.length > 0);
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

/** No server runs by default, so those that are up start. If all of them are, `addBeginning` starts them. */
function setUpWithoutLeader(scenario: Scenario): WrittenStep[] {
  const { up } = scenario.states;
  if (meaningOfStart(scenario) === "listsWhoRuns") return [];
  const pods = startPods(scenario);
  if (pods.length > 0) return pods;
  if (!up || areOthersCrashedBySteps(up, scenario)) return [];
  const start = withoutListedDown(up, scenario);
  // If no server is up, the user's steps must say who runs. Otherwise, validation refuses the empty `start`.
  if (start.length === 0 && mayStartServers(scenario)) return [];
  return [createStep("start", { start })];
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

/** The events in the sentences next to a table, without the crashes that the user's steps or `down` repeat. */
export function planHistory(scenario: Scenario): WrittenStep[] {
  const { down, states, steps } = scenario;
  const isRepeated = (target: Target) =>
    typeof target === "number" && (down.includes(target) || failsFirst(target, steps));
  return (states.history ?? []).flatMap((step) => {
    // Without a leader, a server that is down has never run. So "S2 restarts" is its first start.
    const isFirstStart = step.kind === "restart" && step.targets.every((target) => isOffAtFirst(target, scenario));
    if (isFirstStart) return { ...changeStep(step, "start"), writtenKind: "start" };
    if (step.kind !== "fail") return step;
    const targets = step.targets.filter((target) => !isRepeated(target));
    return targets.length > 0 ? changeStep(step, "fail", targets) : [];
  });
}

/** `addBeginning` deals with the servers in the field `down`. */
function withoutListedDown(sids: readonly number[], { down }: Scenario): number[] {
  return sids.filter((sid) => !down.includes(sid));
}
