/** Explains what follows the vote: the new epoch, and the synchronization of the followers. */
import type {
  Comparison,
  DiscoveredFact,
  Fact,
  Part,
  RefusedFact,
  SynchronizedFact,
} from "../../explain/explanation.ts";
import { includesSelectedServer } from "../../explain/filter.ts";
import { groupBy, sidsOf } from "../../lists.ts";
import { ZxidSet } from "../../writes/zxid-set.ts";
import { compareZxids, epochOf, isEpochStart, shortZxid } from "../../zxid.ts";
import {
  describeZxidRanges,
  type ExplainContext,
  type ExplanationEntry,
  factsOfKind,
  formatComparison,
  toEntries,
} from "./context.ts";
import type { SyncDescription } from "./zab.en.ts";

/** Routine steps, such as a learner that is already up to date, are left out. */
export function describePhases(
  part: Part,
  facts: readonly Fact[],
  before: readonly Part[],
  context: ExplainContext,
): ExplanationEntry[] {
  const discoveries = factsOfKind(facts, "discovered").map((fact) => describeDiscovery(fact, part, before, context));
  const refusals = factsOfKind(facts, "refused").map((fact) => describeRefusal(fact, context));
  const synchronizations = groupAlikeLearners(facts).map((group) => describeSynchronization(group, context));
  return [
    ...toEntries("discovered", discoveries),
    ...toEntries("refused", refusals),
    ...toEntries("synchronized", synchronizations),
    ...toEntries("acknowledged", describeFailedEpochs(facts, context)),
    ...toEntries("established", describeLateEpochs(part, context)),
  ];
}

function describeDiscovery(
  { sid, epoch, heard, highest, accepted, answered }: DiscoveredFact,
  part: Part,
  before: readonly Part[],
  { explainMessages: { zab } }: ExplainContext,
): string {
  const highestAccepted = Math.max(...heard.map((one) => one.epoch));
  if (!answered) return zab.proposesEpoch(sid, epoch, sidsOf(heard), highestAccepted, accepted);

  const decision = factsOfKind(part.facts, "decided").find((one) => one.sid === sid && one.leader === sid);
  const skipsEpoch = decision !== undefined && highestAccepted > decision.vote.peerEpoch;
  if (skipsEpoch) return zab.epochSkipped(epoch, highest, highestAccepted);

  const hadLeader = before.some(({ facts }) => facts.some(({ kind }) => kind === "established"));
  return hadLeader ? zab.epochRaised(epoch, sidsOf(heard), highestAccepted) : "";
}

function describeRefusal(
  { sid, from, currentEpoch, zxid, own }: RefusedFact,
  { explainMessages, messages }: ExplainContext,
): string {
  const comparison: Comparison | undefined = own && {
    rule: currentEpoch === own.currentEpoch ? "zxid" : "peerEpoch",
    peerEpoch: [currentEpoch, own.currentEpoch],
    zxid: [zxid, own.zxid],
    sid: [from, sid],
  };
  return explainMessages.zab.refused(sid, from, formatComparison(comparison, messages));
}

type AlikeLearners = readonly [SynchronizedFact, ...SynchronizedFact[]];

function groupAlikeLearners(facts: readonly Fact[]): AlikeLearners[] {
  const keyOf = ({ leader, mode, why, from, zxid, discarded, inTree, resent, received, written }: SynchronizedFact) =>
    [leader, mode, why, from, zxid, discarded, inTree, resent, received, written].join(" ");
  return groupBy(factsOfKind(facts, "synchronized"), keyOf);
}

function describeSynchronization(group: AlikeLearners, context: ExplainContext): string {
  const transfer = describeTransfer(group, context);
  if (transfer === "") return "";

  const { zab, paragraph } = context.explainMessages;
  const [{ mode, why, zxid, written, resent = [] }] = group;
  const sids = sidsOf(group);
  const sentences = [transfer];
  const sentAgain = describeZxidRanges(resent);
  if (sentAgain) sentences.push(zab.resent(sentAgain));
  if (mode === "SNAP" && zxid !== undefined && isEpochStart(zxid))
    sentences.push(zab.snapshotZxid(sids, shortZxid(zxid), epochOf(zxid)));
  // Real logs, in which `why` is undefined, do not reliably show the write to disk.
  if (!written && why !== undefined) sentences.push(zab.notWritten(sids));
  return paragraph(sentences);
}

/** Returns "" if the learners are up to date. */
function describeTransfer(group: AlikeLearners, { explainMessages: { zab } }: ExplainContext): string {
  const [{ leader, mode, why, from, zxid, discarded, inTree = [], resent = [], received }] = group;
  const deleted = resent.length === 0 ? discarded : new ZxidSet(discarded).without(resent).ranges;
  const learnerOnlyWrites = [...deleted, ...(mode === "TRUNC" ? inTree : [])];
  const description: SyncDescription = {
    sids: sidsOf(group),
    leader,
    from: from === undefined ? undefined : shortZxid(from),
    to: zxid === undefined ? undefined : shortZxid(zxid),
    discarded: describeZxidRanges(learnerOnlyWrites.sort(([a], [b]) => compareZxids(a, b))),
    inTree: describeZxidRanges(inTree),
    received: describeZxidRanges(received),
  };
  if (mode === "DIFF") return zab.lacked(description);
  return mode === "TRUNC" ? zab.truncated(description) : zab.snapshot(description, why);
}

/** The epochs that too few servers have acknowledged. */
function describeFailedEpochs(facts: readonly Fact[], { explainMessages: { zab } }: ExplainContext): string[] {
  return factsOfKind(facts, "acknowledged")
    .filter(({ established }) => !established)
    .map(({ sid, epoch, sids, support }) => zab.notEstablished(sid, epoch, sids, support));
}

/** The epochs that begin in this step, although their leader was elected in an earlier one. */
function describeLateEpochs(part: Part, { explainMessages: { zab }, selection }: ExplainContext): string[] {
  const isFromLogs = part.at !== undefined;
  if (isFromLogs) return [];
  const electedHere = factsOfKind(part.facts, "decided").map(({ leader }) => leader);
  return factsOfKind(part.facts, "established")
    .filter(({ sid, sids }) => !electedHere.includes(sid) && includesSelectedServer(sids, selection))
    .map(({ sid, epoch }) => zab.establishedLater(sid, epoch));
}
