import type { AnyEvent } from "../../trace/format/protocol-events.ts";
import type { Segment, TraceView } from "../../trace/trace-view.ts";

export interface LeaderChange {
  /** The index of the change's first event. */
  readonly index: number;
  /** The index of the event at which the new leader takes over. */
  readonly electedAt: number;
  readonly elected: readonly number[];
  readonly formerLeaders: readonly number[];
}

/** A new leader that is elected this soon after the old one steps down shares its row. */
const takeoverWindowMs = 100;

/**
 * Ignores a leadership of less than 1 ms, and a change that the step causes directly, which the step's own row shows.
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

/** Changes in the same millisecond count as one moment. */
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
