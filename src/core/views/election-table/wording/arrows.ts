/**
 * Pictures draw an arrow for each adopted vote, with a reason such as "zxid 9 > 8". The arrows of the votes that elect
 * the leader say "2 of 3 votes", and "200 ms pass: no better vote comes".
 */
import type { BetterBy } from "../../../messages/election-table.en.ts";
import type { AdoptedVote, ElectedBy } from "../../../render/election-table/table.ts";
import { hasHigherSid } from "../../../trace/cluster/compare-votes.ts";
import type { Vote } from "../../../trace/format/events.ts";
import { areMixed, formatComparison, type Wording } from "../../notation.ts";
import { decidingRuleOf } from "../notes/vote-change-reasons.ts";
import { findWinningCount, type Row, type VoteChange } from "../rows/row.ts";

/** The column of each sid. */
type Columns = ReadonlyMap<number, number>;

/** The server in column `to` took the vote for the server in column `from`, because of `rule`. */
type Adoption = VoteChange & { readonly from: number; readonly to: number; readonly rule: BetterBy };

export function buildArrows(row: Row, above: Row | undefined, wording: Wording) {
  const columns = new Map([...row.cellStates.keys()].map((sid, column) => [sid, column]));
  const adoptions = row.changes.flatMap((change) => toAdoption(change, columns) ?? []);
  const taken = adoptions.map((adoption): AdoptedVote => {
    const { from, to } = adoption;
    return { from, to, why: describeComparison(adoption, wording), closest: isNarrowestWin(adoption, adoptions) };
  });
  const elected = above && buildElectedBy(row, above, columns, wording);
  return { ...(taken.length > 0 && { taken }), ...(elected && { elected }) };
}

function toAdoption(change: VoteChange, columns: Columns): Adoption | undefined {
  const rule = decidingRuleOf(change);
  if (rule === "restart" || change.vote.leader === null) return undefined;
  const from = columns.get(change.vote.leader);
  const to = columns.get(change.sid);
  return from === undefined || to === undefined || from === to ? undefined : { ...change, from, to, rule };
}

function describeComparison({ rule, vote, was }: Adoption, { messages, notation }: Wording): string {
  // "1:1 > 8" would look wrong, so the arrow says "newer zxid".
  if (rule === "zxid" && notation.withColon && areMixed([vote.zxid, was.zxid])) return messages.mixedZxids.onArrow;
  const field = rule === "peerEpoch" ? "epoch" : rule;
  return `${field} ${formatComparison(rule, [vote, was], messages.mixedZxids.inCell, notation)}`;
}

/** If one server has the arrows "zxid 9 > 8" and "zxid 9 > 5", the first is the narrowest win. */
function isNarrowestWin({ from, rule, was }: Adoption, all: readonly Adoption[]): boolean {
  const isHigher = (other: Vote) => (rule === "sid" ? hasHigherSid(other, was) : other[rule] > was[rule]);
  return !all.some((other) => other.from === from && other.rule === rule && isHigher(other.was));
}

/** Pictures do not show a shorter wait for better votes. */
const minShownWaitMs = 20;

/** For a row "S2 is elected". The votes that elect S2 are in the row above. */
function buildElectedBy(row: Row, above: Row, columns: Columns, { messages }: Wording): ElectedBy | undefined {
  if (row.cause.kind !== "elected") return undefined;
  const winner = row.cause.leader;
  const count = findWinningCount(above, winner);
  const leader = columns.get(winner);
  if (!count || leader === undefined) return undefined;
  const voters = count.sids.map((sid) => columns.get(sid) ?? leader);
  const decision = row.election?.decisions.find(({ sid }) => sid === winner);
  const quorumAt = row.election?.quorumAt.get(winner);
  const waitMs = decision && quorumAt !== undefined ? decision.t - quorumAt : 0;
  const wait = waitMs >= minShownWaitMs ? messages.waited(waitMs) : [];
  return { leader, voters, count: messages.votes(count), wait };
}
