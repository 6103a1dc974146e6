import { sortUnique } from "../../../trace/lists.ts";
import { oncePerTrace, viewOf } from "../../../trace/trace-view.ts";
import type { ZenTrace } from "./events-to-explanation-entries.ts";
import type { Side } from "./explanation-types.ts";

export interface Overlap {
  readonly masters: readonly number[];
  readonly from: number;
  /** Null if there are still several masters at the end of the trace. */
  readonly to: number | null;
  readonly lines: readonly number[];
}

/** Which master each node follows. A master follows itself. */
const mastersOf = oncePerTrace((trace: ZenTrace) => {
  const view = viewOf(trace);
  const { leader } = trace.header.cluster;
  const before = [...view.servers.at(0)].map(([sid, { state }]): [number, { master: number | undefined }] => {
    return [sid, { master: state === "DOWN" ? undefined : (leader ?? undefined) }];
  });
  return view.trackPerServer(new Map(before), (event) => {
    if (event.type !== "state") return undefined;
    if (event.to === "LEADING") return { master: event.sid };
    const follows = event.to === "FOLLOWING" || event.to === "OBSERVING";
    const named = follows && "master" in event ? event.master : undefined;
    return { master: typeof named === "number" ? named : undefined };
  });
});

/** Just before the event at index `to`. */
export function mastersWithFollowersAt(trace: ZenTrace, to: number): Side[] {
  const masters = [...mastersOf(trace).at(to)];
  const leaders = viewOf(trace).leadersAt(to);
  return sortUnique(leaders.map(({ sid }) => sid)).map((master) => ({
    master,
    nodes: sortUnique(masters.flatMap(([sid, its]) => (its.master === master ? [sid] : []))),
  }));
}

/** A new period starts whenever the set of masters changes. */
export function findMasterOverlaps(trace: ZenTrace): Overlap[] {
  return viewOf(trace).overlaps.map(({ leaderships, began, ended }) => ({
    masters: sortUnique(leaderships.map(({ sid }) => sid)),
    from: began?.event.t ?? 0,
    to: ended?.event.t ?? null,
    lines: [began, ended].flatMap((moment) => (moment ? [moment.line] : [])),
  }));
}
