import type { Header } from "../../../trace/format/events.ts";
import { epochOf } from "../../../zxid.ts";
import type { Batch } from "../../rounds/transactions-proposed-together.ts";
import type { Section } from "../../rounds/voting-round-types.ts";
import type { RoundNotation } from "../common/notation.ts";
import type { SectionContext } from "../rounds/vote-table.ts";

/** The data needed to render the discovery, synchronization and broadcast tables of one scenario step or election. */
export interface ZabContext extends SectionContext {
  readonly section: Section;
  /** True for a simulation. False for real logs, which show only part of each server's state. */
  readonly simulated: boolean;
  /** If set, only the rows of these servers are shown. */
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

/** Returns all zxids that appear in an election's discovery, synchronization and broadcast tables. */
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

/**
 * Chooses how to display the zxids of these writes. If all are in epoch 0, they are plain numbers such as `8`.
 * Otherwise, they are written as epoch:counter, such as `1:8`.
 */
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
