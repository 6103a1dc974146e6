import type { AnyEvent } from "../../trace/format/non-zookeeper-event-types.ts";
import type { Segment, TraceView } from "../../trace/query/trace-indexed-by-step-and-type.ts";

/** A moment at which a server becomes leader or stops leading. */
export interface LeaderChange {
  /** Index of the first trace event of this leader change. */
  readonly index: number;
  /** Index of the trace event at which the new leader takes over. */
  readonly electedAt: number;
  readonly elected: readonly number[];
  /** The sids of the servers that stopped leading. */
  readonly formerLeaders: readonly number[];
}

/** If one leader steps down and the next is elected within this many ms, both share one row of the election table. */
const takeoverWindowMs = 100;

/**
 * Finds the leader changes during one scenario step. It ignores:
 * - a server that leads for less than 1 ms
 * - a leader that the step itself stops or resumes, because the step has its own table row
 */
export function findLeaderChanges<E extends AnyEvent>(view: TraceView<E>, segment: Segment<E>): LeaderChange[] {
  const changes: (LeaderChange & { readonly t: number })[] = [];
  for (const { t, first, last } of findLeadershipBoundaries(view, segment)) {
    const before = leadersAt(view, first);
    const after = leadersAt(view, last + 1);
    const elected = after.filter((sid) => !before.includes(sid));
    const formerLeaders = before.filter((sid) => !after.includes(sid));
    const isStopped = formerLeaders.every((sid) => view.servers.of(sid, last + 1)?.presence !== "up");
    const isCausedByStep = segment.step !== undefined && t === segment.start && isStopped;
    if (elected.length === 0 && (isCausedByStep || formerLeaders.length === 0)) continue;
    const previous = changes.at(-1);
    const takesOver = previous?.elected.length === 0 && elected.length > 0 && t - previous.t <= takeoverWindowMs;
    if (takesOver) changes.pop();
    changes.push({ t, index: takesOver ? previous.index : first, electedAt: first, elected, formerLeaders });
  }
  return changes;
}

/** Finds the moments at which a server starts or stops leading. Changes in the same millisecond count as one moment. */
function findLeadershipBoundaries<E extends AnyEvent>(view: TraceView<E>, { from, to }: Segment<E>) {
  const moments = new Map<number, { readonly t: number; readonly first: number; last: number }>();
  const ends = view.leaderships.flatMap(({ began, ended }) => [began, ended].filter((at) => at !== undefined));
  const within = ends.filter(({ index, event }) => index >= from && index < to && event.type !== "step");
  for (const { event, index } of within.sort((a, b) => a.index - b.index)) {
    const known = moments.get(event.t);
    if (known) known.last = index;
    else moments.set(event.t, { t: event.t, first: index, last: index });
  }
  return moments.values();
}

function leadersAt<E extends AnyEvent>(view: TraceView<E>, index: number): number[] {
  return view
    .leadersAt(index)
    .map(({ sid }) => sid)
    .sort((a, b) => a - b);
}
