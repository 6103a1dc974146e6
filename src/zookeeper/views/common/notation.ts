import type { Vote } from "../../../trace/format/events.ts";
import type { ZooKeeperView } from "../../../trace/view/zookeeper-view.ts";
import { rangeOf, toValidRanges } from "../../rounds/zxid-set.ts";
import type { Frame } from "../board/frames.ts";

/** How votes and zxids are written on one board: as short as what it shows allows. */
export interface BoardNotation {
  /** As epoch:counter: counters alone would put them in another order. */
  readonly split: boolean;
  /** Votes of one election differ in their epoch, so every vote shows its own. */
  readonly withEpoch: boolean;
}

/** How a board, and what is said of its election, writes votes and zxids: sentences name writes that no cell shows. */
export function chooseBoardNotation(view: ZooKeeperView, frames: readonly Frame[]): BoardNotation {
  const votes = frames.map(({ holdings }) =>
    [...holdings.values()].flatMap((holding) => (holding.kind === "vote" ? [holding.vote] : [])),
  );
  return {
    split: needsEpochs([...votes.flat().map(({ zxid }) => zxid), ...writesIn(view)]),
    withEpoch: votes.some((together) => new Set(together.map(({ peerEpoch }) => peerEpoch)).size > 1),
  };
}

/** The last write of each server at first, and where all begin and end that are written, sent or deleted since. */
function writesIn(view: ZooKeeperView): bigint[] {
  const written = [...view.ofType("propose"), ...view.ofType("logged")].map(({ event }) => {
    const { zxid, count } = event;
    return rangeOf(zxid, count);
  });
  const moved = view.ofType("phase").flatMap(({ event }) => {
    const { received, discarded, inTree } = event.detail;
    return [received, discarded, inTree].flatMap(toValidRanges);
  });
  return [...view.trace.header.cluster.servers.map(({ zxid }) => zxid), ...[...written, ...moved].flat()];
}

/** @param zxids all that are shown together */
export function needsEpochs(zxids: readonly bigint[]): boolean {
  const sorted = [...new Set(zxids)].sort((a, b) => (a < b ? -1 : 1));
  return sorted.some((zxid, at) => {
    const before = sorted[at - 1];
    return before !== undefined && counterOf(before) >= counterOf(zxid);
  });
}

export function formatBoardZxid(zxid: bigint, { split }: BoardNotation): string {
  return split ? `${zxid >> 32n}:${counterOf(zxid)}` : String(counterOf(zxid));
}

/** As the articles write it: (sid, zxid). */
export function formatBoardVote({ leader, zxid, peerEpoch }: Vote, notation: BoardNotation): string {
  return `(${leader}, ${formatBoardZxid(zxid, notation)}${notation.withEpoch ? `, e${peerEpoch}` : ""})`;
}

function counterOf(zxid: bigint): bigint {
  return zxid & 0xffff_ffffn;
}
