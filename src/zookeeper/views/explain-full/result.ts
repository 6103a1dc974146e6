import type { TableMessages } from "../../../messages/translations.ts";
import type { Support } from "../../../trace/cluster/quorum.ts";
import { condenseThreshold } from "../../../trace/cluster/servers.ts";
import { sortUnique } from "../../../trace/lists.ts";
import { parseSidList } from "../../../trace/trackers/leadership-tracker.ts";
import type { Answer, Comparison, Explanation, Loss, Part } from "../../explain/explanation.ts";
import { chooseVoteNotation, formatRoundZxid, toRoundVoteText } from "../notation.ts";
import { factsOfKind, findUncomparedField, formatComparedNumbers, formatComparison } from "./context.ts";
import type { ExplainMessages } from "./messages.en.ts";

export function describeAnswer(answer: Answer, words: ExplainMessages, parts: readonly Part[] = []): string {
  switch (answer.kind) {
    case "elected": {
      const { leader, support, supporters, field, vote, by, inOffice } = answer;
      const { split } = chooseVoteNotation([vote]);
      const zxid = formatRoundZxid(vote.zxid, { split });
      const winner = { leader, support, supporters, ...findWinnerSupporters(answer), field, zxid, isSplit: split };
      return words.leads({ ...winner, epoch: vote.peerEpoch }, by, inOffice);
    }
    case "reported":
      return words.leadsAgain(answer.leader, answer.told);
    case "in-office":
      return words.inOffice(answer.leader, answer.ofLog === true);
    case "unseen":
      return answer.tookOver ? words.tookOver(answer.leader) : words.unseen(answer.leader);
    case "none":
      return describeNoLeader(answer, parts, words);
  }
}

/** Includes voters that the winner did not count, except with hierarchical quorums. */
export function findWinnerSupporters({ support, supporters, field }: Extract<Answer, { kind: "elected" }>): {
  voters: number[];
  voted: Support;
} {
  const uncounted = support.unit === "votes" ? field.sids.filter((sid) => !supporters.includes(sid)) : [];
  return {
    voters: sortUnique([...supporters, ...uncounted]),
    voted: { ...support, have: support.have + uncounted.length },
  };
}

function describeNoLeader(
  answer: Extract<Answer, { kind: "none" }>,
  parts: readonly Part[],
  words: ExplainMessages,
): string {
  const { up, support, groups, best, looking, unseen } = answer;
  if (unseen) return words.noElection;
  if (up.length === 0) return words.nobodyUp;
  if (support.have < support.need && !support.guessed) return words.tooFewUp(up, support, groups);
  if (!best) return words.nobody(looking);
  const tied = factsOfKind(parts.at(-1)?.facts ?? [], "short").flatMap(({ vote, support: { have } }) =>
    have === best.support.have ? [vote] : [],
  );
  const votes = tied.length > 1 ? tied : [best.vote];
  const notation = chooseVoteNotation(votes);
  const texts = votes.map((vote) => toRoundVoteText(vote, notation));
  if (support.guessed) return words.nobodyKnown(texts, best.support);
  const pending = best.support.have >= best.support.need;
  return pending
    ? words.nobodyYet(toRoundVoteText(votes[0] ?? best.vote, notation), best.support)
    : words.nobodyShort(texts, best.support);
}

export function describeLoss(
  loss: Loss,
  explanation: Pick<Explanation, "answer" | "servers"> & Partial<Pick<Explanation, "parts" | "source">>,
  messages: TableMessages,
  words: ExplainMessages,
): string {
  const { comparison, criterion, own, winner } = loss;
  const { answer, servers } = explanation;
  const notation = chooseVoteNotation([own, winner]);
  const isRule = criterion === "peerEpoch" || criterion === "zxid" || criterion === "sid";
  // In a large ensemble, all servers that lost by sid share one line.
  const sharesLine = servers.length > condenseThreshold && criterion === "sid";
  const numbers =
    comparison && (sharesLine ? `< ${comparison.sid[1]}` : formatComparedNumbers(comparison, { notation }));
  const sign = (isRule ? numbers : formatComparison(comparison, { notation, messages })) ?? "";
  // `findUncomparedField` expects the losing vote second.
  const ahead = comparison && isRule ? findUncomparedField(swapVotes(comparison)) : undefined;
  const best = answer.kind === "none" ? answer.best?.support : undefined;
  const since = criterion === "down" ? findStatusSince(loss.sid, explanation) : undefined;
  return words.loss({ loss, sign, ahead, votes: best, since, better: comparison !== undefined && isAhead(comparison) });
}

function findStatusSince(
  sid: number,
  { parts = [], source }: Partial<Pick<Explanation, "parts" | "source">>,
): "restarted" | "unstarted" | undefined {
  const last = parts.at(-1);
  if (last && !last.down.includes(sid)) return "restarted";
  const hasRun = ({ down, facts, step }: Part) =>
    !down.includes(sid) ||
    parseSidList(step?.action["failed"]).includes(sid) ||
    facts.some((fact) => (fact.kind === "crashed" || fact.kind === "looking") && fact.sid === sid);
  return last && source === "simulation" && !parts.some(hasRun) ? "unstarted" : undefined;
}

function isAhead(comparison: Comparison): boolean {
  const { rule } = comparison;
  if (rule !== "peerEpoch" && rule !== "zxid" && rule !== "sid") return false;
  const [own, other] = comparison[rule];
  return own > other;
}

function swapVotes({ rule, peerEpoch, zxid, sid }: NonNullable<Loss["comparison"]>) {
  return {
    rule,
    peerEpoch: [peerEpoch[1], peerEpoch[0]],
    zxid: [zxid[1], zxid[0]],
    sid: [sid[1], sid[0]],
  } as const;
}
