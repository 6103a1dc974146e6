import type { AnyEvent } from "../../trace/format/protocol-events.ts";
import type { Segment, TraceView } from "../../trace/view/trace-view.ts";

/** A moment at which the set of leaders changes. */
export interface LeaderChange {
  /** Index of the first event of the change. */
  readonly index: number;
  /** Index of the event at which the new leaders take over. It is after `index` if a step-down was merged in. */
  readonly electedAt: number;
  readonly elected: readonly number[];
  /** The servers that stopped leading. */
  readonly left: readonly number[];
}

/** A step-down and an election within this many ms are shown as one row. */
const takeoverWindowMs = 100;

/**
 * Finds the leader changes within a step, ignoring leaderships shorter than 1 ms. Direct effects of the step, such as
 * stopping a leader or resuming a paused one, are not included.
 */
export function findLeaderChanges<E extends AnyEvent>(view: TraceView<E>, segment: Segment<E>): LeaderChange[] {
  const changes: (LeaderChange & { readonly t: number })[] = [];
  for (const { t, first, last } of momentsIn(view, segment)) {
    const before = leadersAt(view, first);
    const after = leadersAt(view, last + 1);
    const elected = after.filter((sid) => !before.includes(sid));
    const left = before.filter((sid) => !after.includes(sid));
    const isStopped = left.every((sid) => view.servers.of(sid, last + 1)?.presence !== "up");
    const isOfStep = segment.step !== undefined && t === segment.start && isStopped;
    if (elected.length === 0 && (isOfStep || left.length === 0)) continue;
    const previous = changes.at(-1);
    const takesOver = previous?.elected.length === 0 && elected.length > 0 && t - previous.t <= takeoverWindowMs;
    if (takesOver) changes.pop();
    changes.push({ t, index: takesOver ? previous.index : first, electedAt: first, elected, left });
  }
  return changes;
}

/** Returns each millisecond in which leaderships begin or end, with the indexes of the first and last such event. */
function momentsIn<E extends AnyEvent>(view: TraceView<E>, { from, to }: Segment<E>) {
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
