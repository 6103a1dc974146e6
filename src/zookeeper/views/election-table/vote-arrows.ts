import type { ElectionTableMessages } from "../../../messages/election-table.en.ts";
import type { AdoptedVote, ElectedBy } from "../../../render/election-table/table.ts";
import type { Vote } from "../../../trace/format/events.ts";
import { type ElectionTableNotation, formatElectionTableZxid } from "../common/notation.ts";
import type { Frame, VoteChange } from "./build-rows.ts";
import { decidingRuleOf } from "./vote-change-reasons.ts";

interface Wording {
  readonly words: ElectionTableMessages;
  readonly notation: ElectionTableNotation;
}

interface Arrows {
  readonly taken?: readonly AdoptedVote[];
  readonly elected?: ElectedBy;
}

export function buildArrows(frame: Frame, before: Frame | undefined, { words, notation }: Wording): Arrows {
  const columns = new Map([...frame.cellStates.keys()].map((sid, column) => [sid, column]));
  const taken = buildVoteChangeArrows(frame.changes, columns, notation);
  const elected = before && electedBy(frame, before, columns, words);
  return { ...(taken.length > 0 && { taken }), ...(elected && { elected }) };
}

function buildVoteChangeArrows(
  changes: readonly VoteChange[],
  columns: ReadonlyMap<number, number>,
  notation: ElectionTableNotation,
): readonly AdoptedVote[] {
  const compared = changes.flatMap((change) => {
    const [from, to] = [columns.get(change.vote.leader ?? -1), columns.get(change.sid)];
    const rule = decidingRuleOf(change);
    return from === undefined || to === undefined || from === to || rule === "restart"
      ? []
      : [{ from, to, rule, was: change.was, vote: change.vote }];
  });
  return compared.map(({ from, to, rule, was, vote }) => {
    const rivals = compared.filter((other) => other.rule === rule && other.from === from);
    const isBeaten = rivals.some((other) => fieldOf(other.was, rule) > fieldOf(was, rule));
    return { from, to, why: formatComparison(rule, vote, was, notation), closest: !isBeaten };
  });
}

type Rule = Exclude<ReturnType<typeof decidingRuleOf>, "restart">;

function fieldOf(vote: Vote, rule: Rule): bigint {
  if (rule === "zxid") return vote.zxid;
  return BigInt((rule === "sid" ? vote.leader : vote.peerEpoch) ?? -1);
}

/** Such as "zxid 8 > 7". The field names are not translated. */
function formatComparison(rule: Rule, better: Vote, worse: Vote, notation: ElectionTableNotation): string {
  if (rule === "zxid")
    return `zxid ${formatElectionTableZxid(better.zxid, notation)} > ${formatElectionTableZxid(worse.zxid, notation)}`;
  const name = rule === "sid" ? "sid" : "epoch";
  return `${name} ${fieldOf(better, rule)} > ${fieldOf(worse, rule)}`;
}

function electedBy(
  { cause, election }: Frame,
  { counts }: Frame,
  columns: ReadonlyMap<number, number>,
  words: ElectionTableMessages,
): ElectedBy | undefined {
  if (cause.kind !== "elected") return undefined;
  const support = counts.find(({ isEnough, guessed, vote }) => (isEnough || guessed) && vote.leader === cause.leader);
  const leader = columns.get(cause.leader);
  if (!support || leader === undefined) return undefined;
  const voters = support.sids.map((sid) => columns.get(sid) ?? leader);
  const decided = election?.decisions.find(({ sid }) => sid === cause.leader);
  const counted = election?.quorumAt.get(cause.leader);
  const waitMs = decided && counted !== undefined ? decided.t - counted : 0;
  const isWait = waitMs >= minShownWaitMs;
  return {
    leader,
    voters,
    count: words.votes(support),
    wait: isWait ? words.waited(waitMs) : [],
    waitMs: isWait ? waitMs : 0,
  };
}

/** Pictures do not show a shorter wait for better votes. */
const minShownWaitMs = 20;
