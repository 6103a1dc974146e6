import { groupBy, sidsOf } from "../../../trace/lists.ts";
import { compareZxids, counterOf, epochOf } from "../../../zxid.ts";
import type { DiscoveredFact, Fact, Part, RefusedFact, SynchronizedFact } from "../../explain/explanation.ts";
import { includesSelectedServer } from "../../explain/filter-explanation.ts";
import { describeZxidRanges, formatZxidInContext } from "./format-zxids.ts";
import type { ExplanationEntry } from "./paragraph-type.ts";
import { type ExplainContext, factsOfKind } from "./rendering-options.ts";
import type { SyncDescription } from "./zab.en.ts";

/** Routine steps, such as a learner that is already up to date, are left out. */
export function describePhases(
  part: Part,
  facts: readonly Fact[],
  before: readonly Part[],
  context: ExplainContext,
): ExplanationEntry[] {
  return [
    ...factsOfKind(facts, "discovered").flatMap((fact) => describeDiscovery(fact, part, before, context)),
    ...factsOfKind(facts, "refused").map((fact) => describeRefusal(fact, context)),
    ...describeSynchronization(factsOfKind(facts, "synchronized"), context),
    ...describeAcknowledgements(part, facts, context),
  ];
}

function describeDiscovery(
  fact: DiscoveredFact,
  part: Part,
  before: readonly Part[],
  { words }: ExplainContext,
): ExplanationEntry[] {
  const { sid, epoch, heard, highest, accepted, answered } = fact;
  const highestAccepted = Math.max(...heard.map((one) => one.epoch));
  const sids = sidsOf(heard);
  const entry = (text: string): ExplanationEntry[] => [{ text, kinds: ["discovered"] }];
  if (!answered) return entry(words.zab.proposesEpoch(sid, epoch, sids, highestAccepted, accepted));
  const elected = factsOfKind(part.facts, "decided").find((one) => one.sid === sid && one.leader === sid);
  if (elected && highestAccepted > elected.vote.peerEpoch)
    return entry(words.zab.epochSkipped(epoch, highest, highestAccepted));
  const rises = before.some(({ facts }) => facts.some(({ kind }) => kind === "established"));
  return rises ? entry(words.zab.epochRaised(epoch, sids, highestAccepted)) : [];
}

function describeRefusal(
  { sid, from, currentEpoch, zxid, own }: RefusedFact,
  { words, notation }: ExplainContext,
): ExplanationEntry {
  const { epochSign, zxidSign, refused: formatRefusal } = words.zab;
  const ahead = own && currentEpoch !== own.currentEpoch;
  const texts = ahead
    ? ([epochSign(currentEpoch), String(own.currentEpoch)] as const)
    : own && ([zxidSign(formatZxidInContext(zxid, notation)), formatZxidInContext(own.zxid, notation)] as const);
  return { text: formatRefusal(sid, from, texts), kinds: ["refused"] };
}

function describeSynchronization(facts: readonly SynchronizedFact[], context: ExplainContext): ExplanationEntry[] {
  const same = ({ leader, mode, why, from, zxid, discarded, inTree, received, written }: SynchronizedFact) =>
    [leader, mode, why, from, zxid, discarded, inTree, received, written].join(" ");
  return groupBy(facts, same).flatMap((group): ExplanationEntry[] => {
    const text = describeLearnerSync(group, context);
    return text === "" ? [] : [{ text, kinds: ["synchronized"] }];
  });
}

function describeLearnerSync(
  group: readonly [SynchronizedFact, ...SynchronizedFact[]],
  context: ExplainContext,
): string {
  const { words, notation } = context;
  const [{ leader, mode, why, from, zxid, discarded, inTree = [], received, written }] = group;
  const sids = sidsOf(group);
  const learnerOnlyWrites = [...discarded, ...(mode === "TRUNC" ? inTree : [])];
  const description: SyncDescription = {
    ...{ sids, leader },
    from: from === undefined ? undefined : formatZxidInContext(from, notation),
    to: zxid === undefined ? undefined : formatZxidInContext(zxid, notation),
    discarded: describeZxidRanges(
      learnerOnlyWrites.sort(([a], [b]) => compareZxids(a, b)),
      notation,
    ),
    inTree: describeZxidRanges(inTree, notation),
    received: describeZxidRanges(received, notation),
  };
  const texts = [modeText(description, mode, why, words.zab)];
  if (texts[0] === "") return "";
  const isStart = mode === "SNAP" && zxid !== undefined && zxid !== 0n && counterOf(zxid) === 0;
  if (isStart) texts.push(words.zab.snapshotZxid(sids, formatZxidInContext(zxid, notation), epochOf(zxid)));
  // Real logs, in which `why` is undefined, do not reliably show the write to disk.
  if (!written && why !== undefined) texts.push(words.zab.notWritten(sids));
  return words.paragraph(texts);
}

function modeText(
  description: SyncDescription,
  mode: SynchronizedFact["mode"],
  why: SynchronizedFact["why"],
  zab: ExplainContext["words"]["zab"],
): string {
  if (mode === "DIFF") return zab.lacked(description);
  return mode === "TRUNC" ? zab.truncated(description) : zab.snapshot(description, why);
}

function describeAcknowledgements(
  part: Part,
  facts: readonly Fact[],
  { words, selection }: ExplainContext,
): ExplanationEntry[] {
  const short = factsOfKind(facts, "acknowledged").flatMap(
    ({ sid, epoch, sids, support, established }): ExplanationEntry[] => {
      if (established) return [];
      return [{ text: words.zab.notEstablished(sid, epoch, sids, support), kinds: ["acknowledged"] }];
    },
  );
  const elected = factsOfKind(part.facts, "decided").map(({ leader }) => leader);
  const late = factsOfKind(part.facts, "established").flatMap(({ sid, epoch, sids }): ExplanationEntry[] => {
    const isAsked = includesSelectedServer(sids, selection);
    if (elected.includes(sid) || part.at !== undefined || !isAsked) return [];
    return [{ text: words.zab.establishedLater(sid, epoch), kinds: ["established"] }];
  });
  return [...short, ...late];
}
