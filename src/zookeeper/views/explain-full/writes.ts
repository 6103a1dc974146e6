import { type Support, supportOf } from "../../../trace/cluster/quorum.ts";
import { groupBy, sidsOf } from "../../../trace/lists.ts";
import { compareZxids, epochOf } from "../../../zxid.ts";
import type { Explanation, Fact, Fate, Part } from "../../explain/explanation.ts";
import { describeZxidRange, describeZxidRanges, formatZxidInContext } from "./format-zxids.ts";
import type { ExplainMessages } from "./messages.en.ts";
import type { ExplanationEntry } from "./paragraph-type.ts";
import { type ExplainContext, factsOfKind } from "./rendering-options.ts";
import type { ZxidListText } from "./zab.en.ts";

export function describeTransactions(
  facts: readonly Fact[],
  before: readonly Part[],
  context: ExplainContext,
): ExplanationEntry[] {
  const { words, notation } = context;
  const { zab } = words;
  const logged = factsOfKind(facts, "logged").map(({ range, sid, sids, support }): ExplanationEntry => {
    return { text: zab.logged(describeZxidRange(range, notation), sid, sids, support), kinds: ["logged"] };
  });
  const survived = factsOfKind(facts, "survived").map((fact): ExplanationEntry => {
    return { text: zab.survived(describeZxidRange(fact.range, notation), electors(fact)), kinds: ["survived"] };
  });
  const lost = factsOfKind(facts, "lost").map((fact): ExplanationEntry => {
    const text = zab.lost(describeZxidRange(fact.range, notation), electors(fact), fact.mayBeConfirmed !== undefined);
    return { text, kinds: ["lost"] };
  });
  const undone = factsOfKind(facts, "undone").map((fact): ExplanationEntry => {
    return { text: zab.undone(describeZxidRange(fact.range, notation), electors(fact)), kinds: ["undone"] };
  });
  const wasExplainedEarlier = before.some((part) => part.facts.some(({ kind }) => kind === "kept"));
  const kept = factsOfKind(facts, "kept").map((fact, at): ExplanationEntry => {
    const formatSentence = wasExplainedEarlier || at > 0 ? zab.keptAgain : zab.kept;
    return { text: formatSentence(formatZxidInContext(fact.zxid, notation), electors(fact)), kinds: ["kept"] };
  });
  const committedLost = factsOfKind(facts, "committed-lost").map(({ range, sid, wiped }): ExplanationEntry => {
    return { text: zab.committedLost(describeZxidRange(range, notation), sid, wiped), kinds: ["committed-lost"] };
  });
  return [...logged, ...survived, ...lost, ...undone, ...committedLost, ...kept];
}

function electors({ sid, sids, voters, both }: Extract<Fact, { kind: "kept" | "lost" | "survived" | "undone" }>) {
  return { leader: sid, sids, voters, both };
}

export function describeSnapshotVotes(facts: readonly Fact[], { words, notation }: ExplainContext): ExplanationEntry[] {
  return groupBy(factsOfKind(facts, "snapshot-vote"), ({ leader, zxid }) => `${leader} ${zxid}`).map(
    (group): ExplanationEntry => {
      const [{ leader, zxid }] = group;
      const text = words.zab.snapshotVotes(sidsOf(group), formatZxidInContext(zxid, notation), leader, epochOf(zxid));
      return { text, kinds: ["snapshot-vote"] };
    },
  );
}

export function describeTransactionFates(
  { answer, parts, servers, transactions }: Explanation,
  { zab, paragraph }: ExplainMessages,
): string {
  const notation = { split: servers.some(({ zxid }) => epochOf(zxid) > 0) };
  const groups = groupBy(transactions, ({ kind, leader, sids, dropped, left, had, inTree, mayBeConfirmed }) =>
    [kind, leader, sids, dropped.join(), left.join(), had?.join(), inTree?.join(), mayBeConfirmed].join(" "),
  );
  const texts = groups.map((group) => {
    const [fate] = group;
    const what = describeZxidRanges(inOrder(group), notation) ?? { count: 0, zxids: [] };
    return fateText(fate, what, supportOf({ servers }, fate.sids), zab);
  });
  if (answer.kind !== "elected") return paragraph(texts);
  const facts = parts.flatMap((part) => factsOfKind(part.facts, "snapshot-vote"));
  const { vote, field } = answer;
  // If the best candidates all had the same zxid, a snapshot's zxid decided nothing.
  if (field.highestZxid.length === field.highestEpoch.length) return paragraph(texts);
  const ofSnapshot = facts.filter(({ sid, zxid }) => zxid === vote.zxid && field.highestZxid.includes(sid));
  if (ofSnapshot.length > 0)
    texts.push(zab.fates.snapshot(sidsOf(ofSnapshot), formatZxidInContext(vote.zxid, notation)));
  return paragraph(texts);
}

function fateText(
  { kind, leader, sids, dropped, left, had = sids, inTree = [], mayBeConfirmed }: Fate,
  what: ZxidListText,
  support: Support,
  { fates }: ExplainMessages["zab"],
): string {
  switch (kind) {
    case "lost":
      return fates.lost(what, leader, had, dropped, left, inTree, mayBeConfirmed !== undefined);
    case "undone":
      return fates.undone(what, leader, sids);
    case "survived":
      return fates.survived(what, leader, sids);
    case "open":
      return fates.open(what, sids, support);
    case "committed-lost":
      return fates.committedLost(what, sids);
    case "kept":
      return fates.kept(what.zxids.at(-1) ?? "");
  }
}

function inOrder(fates: readonly Fate[]) {
  return fates.map(({ range }) => range).sort(([a], [b]) => compareZxids(a, b));
}
