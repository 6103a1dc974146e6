import { InputError } from "../../errors/input-error.ts";
import type { Cluster, Step } from "../model/cluster.ts";
import type { Change } from "../model/what-if-change.ts";
import { whatIfFlag } from "./parse-changes.ts";

export function applyChangesToSteps(cluster: Cluster, changes: readonly Change[]): Step[] {
  const { leader } = cluster;
  let { steps } = cluster;
  const start = changes.find((change) => change.field === "start");
  if (start) steps = reorder(postponeFailure(steps, start.order.flat()), start.order, leader);
  for (const change of changes) {
    if (change.field === "up") steps = keepServerUp(steps, change.sid, leader);
    if (change.field === "down")
      steps = removeServerFromSteps(steps, change.sid, ["start", "fail", "restart", "pause", "resume"]);
  }
  const down = changes.flatMap((change) => (change.field === "down" ? [change.sid] : []));
  if (leader === null && !steps.some(({ action }) => action.kind === "start")) {
    throw new InputError([{ path: whatIfFlag, fault: ["nobodyToStart"] }]);
  }
  // With an initial leader, the servers begin running, so `4.down` needs a first step that crashes S4.
  return leader === null || down.length === 0 ? steps : [{ action: { kind: "fail", sids: down } }, ...steps];
}

/** If a new start order names servers that had failed before the first step, they fail after they have started. */
function postponeFailure(steps: Step[], started: readonly number[]): Step[] {
  const [first, ...others] = steps;
  if (first?.action.kind !== "start") return steps;
  const sids = first.action.failed?.filter((sid) => started.includes(sid)) ?? [];
  if (sids.length === 0) return steps;
  return [withoutFailed(first, sids), { action: { kind: "fail", sids } }, ...others];
}

function withoutFailed(step: Step, sids: readonly number[]): Step {
  if (step.action.kind !== "start") return step;
  const { failed = [], ...start } = step.action;
  const others = failed.filter((sid) => !sids.includes(sid));
  return { ...step, action: { ...start, ...(others.length > 0 && { failed: others }) } };
}

/** Gives each `start` step the next group of `order`. Steps are added or removed as needed. */
function reorder(steps: readonly Step[], order: readonly (readonly number[])[], leader: number | null): Step[] {
  const last = steps.findLastIndex(({ action }) => action.kind === "start");
  if (last < 0) {
    throw new InputError([{ path: `${whatIfFlag}: start`, fault: ["nobodyStarts", leader ?? 0] }]);
  }
  const remaining = order.map((sids): Step => ({ action: { kind: "start", sids: [...sids] } }));
  return steps.flatMap((step, index) => {
    if (step.action.kind !== "start") return [step];
    const next = remaining.splice(0, index === last ? remaining.length : 1);
    return next.map((one, place) => (place === 0 ? { ...step, action: { ...step.action, ...one.action } } : one));
  });
}

/** With an initial leader, the server also leaves the `start` steps, so that it runs from the beginning. */
function keepServerUp(steps: readonly Step[], sid: number, leader: number | null): Step[] {
  if (leader !== null) return removeServerFromSteps(steps, sid, ["start", "fail", "restart", "wipe"]);
  const kept = removeServerFromSteps(steps, sid, ["fail", "restart", "wipe"]).map((step) => withoutFailed(step, [sid]));
  const named = kept.some(({ action }) => action.kind === "start" && action.sids.includes(sid));
  const first = kept.findIndex(({ action }) => action.kind === "start");
  if (named || first < 0) return kept;
  return kept.map((step, index) => {
    if (index !== first || step.action.kind !== "start") return step;
    return { ...step, action: { ...step.action, sids: [...step.action.sids, sid].sort((a, b) => a - b) } };
  });
}

type Kind = Extract<Step["action"], { sids: number[] }>["kind"];

function removeServerFromSteps(steps: readonly Step[], sid: number, kinds: readonly Kind[]): Step[] {
  return steps.flatMap((step, index) => {
    const { action } = step;
    if (!("sids" in action) || !kinds.includes(action.kind) || !action.sids.includes(sid)) return [step];
    const sids = action.sids.filter((other) => other !== sid);
    return sids.length > 0 ? [{ ...step, action: { ...action, sids } }] : replaceEmptyStep(step, steps[index - 1]);
  });
}

/** If this step or the previous one has a time limit, a `wait` step preserves the timing. */
function replaceEmptyStep({ forMs }: Step, previous: Step | undefined): Step[] {
  if (forMs !== undefined) return [{ action: { kind: "wait", ms: forMs }, forMs }];
  return previous?.forMs === undefined ? [] : [{ action: { kind: "wait", ms: 0 } }];
}
