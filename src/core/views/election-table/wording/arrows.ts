/** Pictures draw an arrow for each adopted vote, and for the votes that elect the leader. Text has none. */
import type { BetterBy, ElectionTableMessages } from "../../../messages/election-table.en.ts";
import type { AdoptedVote, ElectedBy, ElectionTableRow } from "../../../render/election-table/table.ts";
import { hasHigherSid } from "../../../trace/cluster/compare-votes.ts";
import type { Vote } from "../../../trace/format/events.ts";
import { areMixed, formatComparison, type Wording } from "../../notation.ts";
import { decidingRuleOf } from "../notes/vote-change-reasons.ts";
import type { Row, VoteChange } from "../rows/row.ts";

export function buildArrows(
  row: Row,
  before: Row | undefined,
  wording: Wording,
): Pick<ElectionTableRow, "taken" | "elected"> {
  const columns = new Map([...row.cellStates.keys()].map((sid, column) => [sid, column]));
  const taken = buildVoteChangeArrows(row.changes, columns, wording);
  const elected = before && electedBy(row, before, columns, wording.messages);
  return { ...(taken.length > 0 && { taken }), ...(elected && { elected }) };
}

function buildVoteChangeArrows(
  changes: readonly VoteChange[],
  columns: ReadonlyMap<number, number>,
  { messages, notation }: Wording,
): readonly AdoptedVote[] {
  const compared = changes.flatMap((change) => {
    if (change.vote.leader === null) return [];
    const from = columns.get(change.vote.leader);
    const to = columns.get(change.sid);
    const rule = decidingRuleOf(change);
    return from === undefined || to === undefined || from === to || rule === "restart"
      ? []
      : [{ from, to, rule, was: change.was, vote: change.vote }];
  });
  return compared.map(({ from, to, rule, was, vote }) => {
    const rivals = compared.filter((other) => other.rule === rule && other.from === from);
    const isBeaten = rivals.some((other) => isHigherIn(rule, other.was, was));
    const { inCell, onArrow } = messages.mixedZxids;
    const isMixed = rule === "zxid" && notation.split && areMixed([vote.zxid, was.zxid]);
    const why = isMixed ? onArrow : `${fieldNames[rule]} ${formatComparison(rule, [vote, was], inCell, notation)}`;
    return { from, to, why, closest: !isBeaten };
  });
}

/** They are not translated. */
const fieldNames = { peerEpoch: "epoch", zxid: "zxid", sid: "sid" };

function isHigherIn(rule: BetterBy, a: Vote, b: Vote): boolean {
  return rule === "sid" ? hasHigherSid(a, b) : a[rule] > b[rule];
}

function electedBy(
  { cause, election }: Row,
  { counts }: Row,
  columns: ReadonlyMap<number, number>,
  messages: ElectionTableMessages,
): ElectedBy | undefined {
  if (cause.kind !== "elected") return undefined;
  const support = counts.find(({ isEnough, guessed, vote }) => (isEnough || guessed) && vote.leader === cause.leader);
  const leader = columns.get(cause.leader);
  if (!support || leader === undefined) return undefined;
  const voters = support.sids.map((sid) => columns.get(sid) ?? leader);
  const decided = election?.decisions.find(({ sid }) => sid === cause.leader);
  const counted = election?.quorumAt.get(cause.leader);
  const waitMs = decided && counted !== undefined ? decided.t - counted : 0;
  return {
    leader,
    voters,
    count: messages.votes(support),
    wait: waitMs >= minShownWaitMs ? messages.waited(waitMs) : [],
  };
}

/** Pictures do not show a shorter wait for better votes. */
const minShownWaitMs = 20;
