/** Who took whom for the master, and when. */
import { sortUnique } from "../../../trace/cluster/sids.ts";
import { oncePerTrace, viewOf } from "../../../trace/view/trace-view.ts";
import type { ZenTrace } from "./collect-facts.ts";
import type { Side } from "./facts.ts";

/** Two or more were master at once. */
export interface Overlap {
  readonly masters: readonly number[];
  readonly from: number;
  /** null: to the end. */
  readonly to: number | null;
  readonly lines: readonly number[];
}

/** Whom each node takes for the master, itself if it is one; undefined: nobody. */
const mastersOf = oncePerTrace((trace: ZenTrace) => {
  const view = viewOf(trace);
  const { leader } = trace.header.cluster;
  const before = [...view.servers.at(0)].map(([sid, { state }]): [number, { master: number | undefined }] => {
    return [sid, { master: state === "DOWN" ? undefined : (leader ?? undefined) }];
  });
  return view.follow(new Map(before), (event) => {
    if (event.type !== "state") return undefined;
    if (event.to === "LEADING") return { master: event.sid };
    const follows = event.to === "FOLLOWING" || event.to === "OBSERVING";
    const named = follows && "master" in event ? event.master : undefined;
    return { master: typeof named === "number" ? named : undefined };
  });
});

/** Every master before the event at `to`, and who takes it for theirs. */
export function sidesAt(trace: ZenTrace, to: number): Side[] {
  const masters = [...mastersOf(trace).at(to)];
  const leaders = viewOf(trace).leadersAt(to);
  return sortUnique(leaders.map(({ sid }) => sid)).map((master) => ({
    master,
    nodes: sortUnique(masters.flatMap(([sid, its]) => (its.master === master ? [sid] : []))),
  }));
}

/** When there were several masters at once; when others are, another time begins. */
export function findMasterOverlaps(trace: ZenTrace): Overlap[] {
  return viewOf(trace).overlaps.map(({ leaderships, began, ended }) => ({
    masters: sortUnique(leaderships.map(({ sid }) => sid)),
    from: began?.event.t ?? 0,
    to: ended?.event.t ?? null,
    lines: [began, ended].flatMap((moment) => (moment ? [moment.line] : [])),
  }));
}
