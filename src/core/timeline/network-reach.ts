import type { StepAction, TraceCluster } from "../trace/format/events.ts";
import { parseStep } from "../trace/parse-step.ts";
import { NetworkSplit } from "../trace/trackers/reachability.ts";

/** Which servers can reach each other, with the trace lines of the steps that made it so. Immutable. */
export interface NetworkReach {
  /** The sides of the current partition, or null. */
  readonly groups: readonly (readonly number[])[] | null;
  /** The line of the last `partition` step, or 0. */
  readonly partitionLine: number;
  readonly links: NetworkSplit;
  /** The line of the last `cut` step. It is 0 before the first one and after a `heal` step. */
  readonly cutLine: number;
  /** For each paused server, the line of the step that paused it. */
  readonly paused: ReadonlyMap<number, number>;
}

export function initialReach(cluster: TraceCluster): NetworkReach {
  return { groups: null, partitionLine: 0, links: NetworkSplit.atFirst(cluster), cutLine: 0, paused: new Map() };
}

export function reachAfter(reach: NetworkReach, action: StepAction, line: number): NetworkReach {
  const { partition, heal, cut, pause = [], resume = [], fail = [] } = parseStep(action);
  const links = reach.links.after(action);
  if (heal) return { ...reach, groups: null, links, cutLine: 0 };
  if (cut) return { ...reach, links, cutLine: line };
  if (partition) return { ...reach, groups: partition, partitionLine: line };
  const paused = new Map(reach.paused);
  for (const sid of pause) paused.set(sid, line);
  for (const sid of [...resume, ...fail]) paused.delete(sid);
  return { ...reach, paused };
}

export function areOnOneSide(a: number, b: number, { groups }: NetworkReach): boolean {
  return a === b || !groups || groups.some((group) => group.includes(a) && group.includes(b));
}

export function canSend(from: number, to: number, reach: NetworkReach): boolean {
  return areOnOneSide(from, to, reach) && !reach.links.isCut(from, to);
}
