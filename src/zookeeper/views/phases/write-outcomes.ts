import { sidsOf } from "../../../trace/cluster/sids.ts";
import type { PhaseEvent } from "../../../trace/format/events.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import { type Batch, fateOf } from "../../rounds/batch.ts";
import type { Section, Story } from "../../rounds/model.ts";
import { wholeRanges } from "../../rounds/zxid-set.ts";
import type { Context } from "../rounds/round-tables.ts";
import type { ZabContext } from "./context.ts";
import { countOf, merged, zxidsText } from "./zxids.ts";

/** What a new leader's history has committed in this section, and what is lost since it does not have it. */
export function settledTexts({ batches, serving }: Section, context: ZabContext): string[] {
  const { zab } = context;
  const isHere = (event: PhaseEvent) => serving.includes(event);
  const carried = batches.filter(({ committed }) => committed?.type === "phase" && isHere(committed));
  const lost = batches.filter((batch) => batch.lost && isHere(batch.lost));
  return [
    ...groupBy(
      carried.filter((batch) => isKnown(batch) && wasOpen(batch)),
      ({ committed }) => String(committed?.sid),
    ).map((same) => {
      const ranges = same.map(({ range }) => range);
      return zab.carriedOn(zxidsText(ranges, context), countOf(ranges), same[0].committed?.sid ?? 0);
    }),
    ...groupBy(lost.filter(isKnown), (batch) => `${batch.lost?.sid} ${batch.servers} ${fateOf(batch)}`).map((same) => {
      const ranges = same.map(({ range }) => range);
      const say = fateOf(same[0]) === "committed-lost" ? zab.undone : zab.lost;
      return say(zxidsText(ranges, context), countOf(ranges), same[0].lost?.sid ?? 0, same[0].servers);
    }),
  ];

  /** Logs begin in the middle: what was there before may be committed long since. */
  function wasOpen({ proposed }: Batch): boolean {
    return context.simulated || proposed !== undefined;
  }

  /** Of what was there before the first event, it is only known what is committed where the trace says so. */
  function isKnown({ proposed }: Batch): boolean {
    const { leader, committed } = context.cluster;
    return proposed !== undefined || leader != null || committed !== undefined;
  }
}

/** Who drops what, or gets a snapshot, while it is brought up to date. */
export function synchronizationTexts({ phases }: Section, context: Context): string[] {
  const { zab } = context;
  const told = phases.filter(({ phase, sid, detail }) => phase === "synchronization" && sid !== detail.leader);
  const dropping = told.filter(({ detail }) => wholeRanges(detail.discarded).length > 0);
  const keeping = phases.filter(({ detail }) => detail.mode !== "SNAP" && wholeRanges(detail.inTree).length > 0);
  const snapshots = told.filter((event) => event.detail.mode === "SNAP" && !dropping.includes(event));
  return [
    ...groupBy(dropping, ({ detail }) => `${detail.mode} ${wholeRanges(detail.discarded)}`).map((same) => {
      const { discarded, mode } = same[0].detail;
      return zab.drops(sidsOf(same), zxidsText(wholeRanges(discarded), context), mode);
    }),
    ...groupBy(keeping, ({ detail }) => `${wholeRanges(detail.inTree)}`).map((same) => {
      const ranges = wholeRanges(same[0].detail.inTree);
      return zab.keepsInTree(sidsOf(same), zxidsText(ranges, context), countOf(ranges));
    }),
    ...groupBy(snapshots, ({ detail }) => String(detail.leader)).map((same) =>
      zab.sendsSnapshot(same[0].detail.leader, sidsOf(same)),
    ),
  ];
}

/** What became of everything that was proposed in the trace, once it is over; undefined where nothing was. */
export function fatesText({ batches }: Pick<Story, "batches">, context: Context): string | undefined {
  const proposed = batches.filter((batch) => batch.proposed);
  if (proposed.length === 0) return undefined;
  const of = (fate: ReturnType<typeof fateOf>) => {
    const ranges = merged(proposed.filter((batch) => fateOf(batch) === fate).map(({ range }) => range));
    return { count: countOf(ranges), zxids: zxidsText(ranges, context) };
  };
  const all = countOf(proposed.map(({ range }) => range));
  return context.zab.fates(all, of("committed").count, of("lost"), of("open"), of("committed-lost"));
}
