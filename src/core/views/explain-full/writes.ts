/** Explains what became of the writes: in one step, and at the end of the run. */
import type { Explanation, Fact, Part } from "../../explain/explanation.ts";
import { toFateClaim } from "../../explain/short/writes.ts";
import { groupBy, sidsOf } from "../../lists.ts";
import type { Language } from "../../messages/languages.ts";
import { electionTableMessagesOf } from "../../messages/translations.ts";
import { mergeRanges } from "../../writes/zxid-set.ts";
import { epochOf, shortZxid } from "../../zxid.ts";
import { describeRanges } from "../election-table/notes/writes.ts";
import { describeZxidRange, type ExplainContext, type ExplanationEntry, factsOfKind, toEntries } from "./context.ts";
import type { ExplainMessages } from "./messages.en.ts";

export function describeTransactions(
  facts: readonly Fact[],
  before: readonly Part[],
  { explainMessages: { zab } }: ExplainContext,
): ExplanationEntry[] {
  const describeAll = <Kind extends Fact["kind"]>(
    kind: Kind,
    describe: (fact: Extract<Fact, { kind: Kind }>, index: number) => string,
  ) => toEntries(kind, factsOfKind(facts, kind).map(describe));
  const wasKeptEarlier = before.some((part) => part.facts.some(({ kind }) => kind === "kept"));
  return [
    ...describeAll("logged", ({ range, sid, sids, support }) =>
      zab.logged(describeZxidRange(range), sid, sids, support),
    ),
    ...describeAll("survived", (fact) => zab.survived(describeZxidRange(fact.range), electorsOf(fact))),
    ...describeAll("lost", (fact) =>
      zab.lost(describeZxidRange(fact.range), electorsOf(fact), fact.mayBeConfirmed !== undefined),
    ),
    ...describeAll("undone", (fact) => {
      const describe = fact.byEpoch ? zab.undone : zab.leftOut;
      return describe(describeZxidRange(fact.range), electorsOf(fact));
    }),
    ...describeAll("committed-lost", ({ range, sid, wiped }) =>
      zab.committedLost(describeZxidRange(range), sid, wiped),
    ),
    ...describeAll("kept", (fact, index) => {
      const describe = wasKeptEarlier || index > 0 ? zab.keptAgain : zab.kept;
      return describe(shortZxid(fact.zxid), electorsOf(fact));
    }),
  ];
}

function electorsOf({ sid, sids, voters, both }: Extract<Fact, { kind: "kept" | "lost" | "survived" | "undone" }>) {
  return { leader: sid, sids, voters, both };
}

/** The servers whose zxid is the start of an epoch, which they got in a snapshot. */
export function describeSnapshotVotes(facts: readonly Fact[], { explainMessages }: ExplainContext): ExplanationEntry[] {
  const groups = groupBy(factsOfKind(facts, "snapshot-vote"), ({ leader, zxid }) => `${leader} ${zxid}`);
  const texts = groups.map((group) => {
    const [{ leader, zxid }] = group;
    return explainMessages.zab.snapshotVotes(sidsOf(group), shortZxid(zxid), leader, epochOf(zxid));
  });
  return toEntries("snapshot-vote", texts);
}

export function describeTransactionFates(
  explanation: Explanation,
  messages: ExplainMessages,
  language: Language,
): string {
  const { servers, transactions } = explanation;
  const texts = groupBy(transactions, fateKeyOf).map((group) => {
    const [fate] = group;
    const { kind, leader, inTree } = fate;
    if (kind === "kept") return messages.zab.fates.kept(shortZxid(fate.range[1]));
    const ranges = mergeRanges(group.map(({ range }) => range));
    const claim =
      kind === "lost" && inTree && !fate.mayBeConfirmed
        ? ({ kind: "stays-in-tree", leader, sids: inTree } as const)
        : toFateClaim(fate, { servers });
    return describeRanges({ ...claim, ranges }, electionTableMessagesOf(language), shortZxid);
  });
  return messages.paragraph([...texts, ...describeWinBySnapshot(explanation, messages)]);
}

/** Writes with the same key share one sentence. */
function fateKeyOf(fate: Explanation["transactions"][number]): string {
  const { kind, leader, sids, dropped, left, had, inTree, mayBeConfirmed, isOddStart, byEpoch, acks } = fate;
  return [kind, leader, sids, dropped, left, had, inTree, mayBeConfirmed, isOddStart, byEpoch, acks].join(" ");
}

/** The winning zxid may come from a snapshot, not from a write. */
function describeWinBySnapshot({ answer, parts }: Explanation, { zab }: ExplainMessages): string[] {
  if (answer.kind !== "elected") return [];
  const { vote, field } = answer;
  const didZxidDecide = field.highestZxid.length !== field.highestEpoch.length;
  if (!didZxidDecide) return [];
  const best = parts
    .flatMap((part) => factsOfKind(part.facts, "snapshot-vote"))
    .filter(({ sid, zxid }) => zxid === vote.zxid && field.highestZxid.includes(sid));
  return best.length > 0 ? [zab.fates.snapshot(sidsOf(best), shortZxid(vote.zxid))] : [];
}
