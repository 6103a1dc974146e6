import type { ElectionTableMessages } from "../../../messages/election-table.en.ts";
import type { Vote } from "../../../trace/format/events.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import { type ElectionTableNotation, formatElectionTableZxid } from "../common/notation.ts";
import type { ShortExplanationMessages } from "./messages.en.ts";

export interface SentenceContext {
  readonly words: ShortExplanationMessages;
  readonly electionTable: ElectionTableMessages;
  readonly notation: ElectionTableNotation;
  readonly view: ZooKeeperView;
}

/** Such as `7 < 8`. Undefined if the votes on one side differ in that field. */
export function formatFieldComparison(
  field: "peerEpoch" | "zxid" | "sid",
  left: readonly Vote[],
  sign: "<" | ">",
  right: readonly Vote[],
  notation: ElectionTableNotation,
): string | undefined {
  const format = (vote: Vote) => {
    return field === "zxid"
      ? formatElectionTableZxid(vote.zxid, notation)
      : String(field === "sid" ? vote.leader : vote.peerEpoch);
  };
  const sides = [left, right].map((votes) => [...new Set(votes.map(format))]);
  return sides.every((numbers) => numbers.length === 1) ? sides.join(` ${sign} `) : undefined;
}
