import { groupBy, sortUnique } from "../../lists.ts";
import { firstDifference, isBetterVote } from "../../trace/cluster/compare-votes.ts";
import type { Vote } from "../../trace/format/events.ts";
import { epochOf } from "../../zxid.ts";
import type { Criterion, Loss, LossDetail, Proven } from "../explanation.ts";
import { findUncomparedField } from "../vote-comparison.ts";
import { isOutvoted } from "./criteria.ts";

/** The most precise reason that a `Loss` has. Each has one sentence in `views/losses.en.ts`. */
export type LossReason = Exclude<Criterion, "cut-off"> | NonNullable<Loss["how"]> | LossDetail;

/** Servers that lost for the same reason. */
export interface LossStatement extends Proven, Pick<Loss, "winner" | "latency" | "side"> {
  readonly sids: readonly number[];
  readonly reason: LossReason;
  /** The initial votes, as far as the trace shows them. */
  readonly own: readonly Vote[];
  /** A field in which the losers were higher, but that was not compared. */
  readonly ahead: "zxid" | "sid" | undefined;
  /** What made a late vote better than the winner's. */
  readonly better: "peerEpoch" | "zxid" | "sid" | undefined;
}

export function reasonOf({ criterion, how, detail }: Loss): LossReason {
  return detail ?? (criterion === "cut-off" ? (how ?? "unknown") : criterion);
}

/** If nobody was elected, a worse vote does not explain a loss: the best vote lacks a quorum too. */
export function withoutComparison(loss: Loss): Loss {
  return { ...loss, criterion: isOutvoted(loss) ? "short" : loss.criterion, comparison: undefined };
}

export function toLossStatement(loss: Loss): LossStatement {
  const { sid, criterion, own, winner, comparison, latency, side, events } = loss;
  const reason = reasonOf(loss);
  const isMissed = criterion === "late" || reason === "uncounted";
  return {
    sids: [sid],
    reason,
    own: own ? [own] : [],
    winner,
    events,
    ...(latency && { latency }),
    ...(side && { side }),
    ahead: comparison && reason === comparison.rule ? findUncomparedField(comparison) : undefined,
    better: isMissed && own && winner ? findBetterField(own, winner) : undefined,
  };
}

export function groupLosses(losses: readonly Loss[]): LossStatement[] {
  const keyOf = ({ reason, ahead, better, latency, side }: LossStatement) =>
    [reason, ahead, better, latency, side?.sids].join(" ");
  return groupBy(losses.map(toLossStatement), keyOf).map((same) => ({
    ...same[0],
    sids: sortUnique(same.flatMap(({ sids }) => sids)),
    own: same.flatMap(({ own }) => own),
    events: sortUnique(same.flatMap(({ events }) => events)),
  }));
}

export function findBetterField(own: Vote, winner: Vote): LossStatement["better"] {
  const field = firstDifference(own, winner);
  // Writes from a later epoch came from the winner after the election, so they did not make the loser a better
  // candidate.
  const isFromLaterEpoch = field === "zxid" && epochOf(winner.zxid) < epochOf(own.zxid);
  return field === "equal" || isFromLaterEpoch || !isBetterVote(own, winner) ? undefined : field;
}
