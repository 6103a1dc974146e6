import type { Header } from "../../../trace/format/events.ts";
import { epochOf } from "../../../zxid.ts";
import type { Batch } from "../../rounds/transactions-proposed-together.ts";
import type { Section } from "../../rounds/voting-round-types.ts";
import type { RoundNotation } from "../common/notation.ts";
import type { SectionContext } from "../rounds/vote-table.ts";

export interface ZabContext extends SectionContext {
  readonly section: Section;
  /** Real logs show only part of each server's state. */
  readonly simulated: boolean;
  readonly servers: readonly number[] | undefined;
}

export function createZabContext(
  section: Section,
  { source }: Header,
  servers: readonly number[] | undefined,
  context: SectionContext,
): ZabContext {
  const simulated = source === "simulation";
  const split = context.notation.split || zxidsOf(section, simulated).some(hasEpoch);
  return { ...context, notation: { ...context.notation, split }, section, simulated, servers };
}

function zxidsOf({ phases, refusals, batches }: Section, simulated: boolean): bigint[] {
  const shown = phases.filter(({ phase }) => !simulated || phase !== "broadcast");
  return [
    ...shown.flatMap(({ detail: { zxid = 0n, from = 0n, discarded = [], inTree = [], received = [] } }) => [
      ...[zxid, from],
      ...[...discarded, ...inTree, ...received].flat(),
    ]),
    ...refusals.map(({ zxid }) => zxid),
    ...batches.flatMap(({ range }) => range),
  ];
}

export function batchNotation(batches: readonly Batch[]): RoundNotation {
  return {
    withEpoch: false,
    epoch: undefined,
    short: false,
    split: batches.some(({ range }) => range.some(hasEpoch)),
  };
}

function hasEpoch(zxid: bigint): boolean {
  return epochOf(zxid) > 0;
}
