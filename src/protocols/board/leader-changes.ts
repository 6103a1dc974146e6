import type { AnyEvent } from "../../trace/format/protocol-events.ts";
import type { Segment, TraceView } from "../../trace/view/trace-view.ts";

/** After one moment, others lead than before it. */
export interface LeaderChange {
  /** Of the first event that brought it about. */
  readonly index: number;
  /** Of the event with which the new ones lead; where they take over soon after another stepped down, later. */
  readonly electedAt: number;
  readonly elected: readonly number[];
  /** Who no longer leads. */
  readonly left: readonly number[];
}

/** Who is elected so soon after another has stepped down takes over from it: one row. */
const atOnceMs = 100;

/**
 * When others came to lead, for 1 ms or longer. What the step itself does, such as to stop a leader or let a paused one
 * go on, is not among them.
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
    const takesOver = previous?.elected.length === 0 && elected.length > 0 && t - previous.t <= atOnceMs;
    if (takesOver) changes.pop();
    changes.push({ t, index: takesOver ? previous.index : first, electedAt: first, elected, left });
  }
  return changes;
}

/** When leaderships begin or end: the first and the last event of each such ms. */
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
