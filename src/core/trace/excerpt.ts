import { sidsOf } from "../lists.ts";
import { isQuorum, supportOf } from "./cluster/quorum.ts";
import type { AnyEvent, AnyResult } from "./format/protocol-events.ts";
import { TraceView } from "./trace-view.ts";

/** The same trace, cut off at the end of a scenario step (`view`) and at its start (`before`). */
export interface Excerpt<E extends AnyEvent = AnyEvent> {
  readonly view: TraceView<E>;
  readonly before: TraceView<E>;
}

/** `number` counts from 1. */
export function excerptStep<E extends AnyEvent>(view: TraceView<E>, number: number): Excerpt<E> {
  const step = view.steps[number - 1];
  if (!step) throw new RangeError(`no step ${number} of ${view.steps.length}`);
  return { view: viewUntil(view, step.to), before: viewUntil(view, step.from) };
}

function viewUntil<E extends AnyEvent>(view: TraceView<E>, index: number): TraceView<E> {
  const { header, events, result } = view.trace;
  if (index === events.length) return view;
  const kept = events.slice(0, index);
  const servers = [...view.servers.at(index)].map(([sid, { state }]) => ({ sid, state }));
  const end: AnyResult = { type: "result", leader: leaderAt(view, index), servers, t: events[index]?.t ?? 0 };
  return new TraceView(
    { header, events: kept, result: result && end },
    kept.map((_, at) => view.lineOf(at)),
  );
}

/** The leader that can reach a quorum. */
function leaderAt<E extends AnyEvent>(view: TraceView<E>, index: number): number | null {
  const settled = view.segments.find(({ to }) => to === index)?.settled;
  if (settled) return settled.event.leader;
  const cluster = view.clusterAt(index);
  const isUp = (sid: number) => view.servers.of(sid, index)?.presence === "up";
  const leaders = view.leadersAt(index).filter(({ sid }) => {
    const reached = view.servers.of(sid, index)?.reaches ?? sidsOf(cluster.servers);
    return isQuorum(supportOf(cluster, reached.filter(isUp)));
  });
  return leaders.at(-1)?.sid ?? null;
}
