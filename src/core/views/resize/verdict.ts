import { groupBy, sidsOf } from "../../lists.ts";
import type { ElectionTableMessages } from "../../messages/election-table.en.ts";
import type { Symbols } from "../../render/style.ts";
import type { StepAction } from "../../trace/format/events.ts";
import { parseStep } from "../../trace/parse-step.ts";
import type { ZooKeeperSegment } from "../../trace/trace-view.ts";
import { rangeOf } from "../../writes/zxid-set.ts";
import { type TransactionLog, transactionCountOf } from "../../zab/transaction-log.ts";
import { shortZxid } from "../../zxid.ts";
import { uniteLogs } from "./ledger.ts";
import { formatList } from "./lists.ts";
import type { ResizeMessages, WriteList } from "./messages.en.ts";
import type { ResizeOutcome } from "./outcome.ts";

export interface Wording {
  /** The page gives commits and drops scenes of their own. */
  readonly drawsWrites?: boolean;
  readonly messages: ElectionTableMessages;
  readonly resizeMessages: ResizeMessages;
  readonly signs: Symbols;
}

/** The first line names all of them. */
const maxMissing = 4;

function listWrites(log: TransactionLog): WriteList {
  const ranges = log.map(({ first, last }) =>
    first === last ? shortZxid(first) : `${shortZxid(first)}-${shortZxid(last)}`,
  );
  return { ranges, count: transactionCountOf(log) };
}

/** The first line, without a full stop. It puts two leaders and missing writes before who leads. */
export function describeOutcome(
  { split, missing, leaders, knowsAcknowledged }: ResizeOutcome,
  { resizeMessages }: Wording,
): string {
  const sids = split?.quorums.map(({ sid }) => sid) ?? [];
  const fates = (["lost", "differs"] as const).flatMap((kind) => {
    const log = uniteLogs(missing.flatMap((writes) => (writes.kind === kind ? [writes.log] : [])));
    return log.length > 0 ? [resizeMessages.fate[kind](listWrites(log))] : [];
  });
  const isKept = knowsAcknowledged && leaders.length > 0 && fates.length === 0;
  return resizeMessages.clauses([
    split ? resizeMessages.split(sids, split.bothCommit) : resizeMessages.leads(leaders[0]),
    ...(isKept && !split ? [resizeMessages.nothingLost] : fates),
  ]);
}

/** Returns one paragraph for the quorums, and one for the writes. */
export function explainOutcome(
  { split, missing, leaders, risk }: ResizeOutcome,
  { messages, resizeMessages }: Wording,
): string[] {
  const quorums: string[] = [];
  if (split) {
    quorums.push(resizeMessages.whySplit(split.step, split.quorums));
    if (!split.bothCommit) quorums.push(resizeMessages.canCommit);
  } else if (risk) {
    quorums.push(resizeMessages.risk(risk.step, risk.lists.map(formatList)));
  }

  const writes = missing.slice(0, maxMissing).map((each) => resizeMessages.missing(each, listWrites(each.log)));
  if (missing.length > maxMissing) writes.push(resizeMessages.moreMissing);
  if (leaders.length > 1) writes.push(resizeMessages.stillSplit(leaders));
  else if (split) writes.push(resizeMessages.sentence(resizeMessages.leads(leaders[0])));
  return [quorums, writes].filter(({ length }) => length > 0).map(messages.sentences);
}

export function describeStep(action: StepAction, { messages, resizeMessages }: Wording): string {
  const text = messages.step(action, undefined);
  const { members, partition } = parseStep(action);
  if (members) return resizeMessages.withList(text, formatList(members));
  if (partition) return messages.sides(partition);
  return text;
}

function describeCommitsAndDrops(
  segment: ZooKeeperSegment,
  { drops }: ResizeOutcome,
  { resizeMessages }: Wording,
): string[] {
  const commits = segment.events.filter((event) => event.type === "commit");
  const committed = groupBy(commits, ({ sid }) => String(sid)).map((same) => {
    const ranges = same.map(({ zxid, count }) => rangeOf(zxid, count));
    return resizeMessages.commits(same[0].sid, listWrites(uniteLogs(ranges.map(([first, last]) => [{ first, last }]))));
  });
  const dropped = drops.flatMap(({ step, sid, log }) =>
    step === segment.number ? [{ sid, writes: listWrites(log) }] : [],
  );
  return [
    ...committed,
    ...groupBy(dropped, ({ writes }) => writes.ranges.join()).map((same) =>
      resizeMessages.drops(sidsOf(same), same[0].writes),
    ),
  ];
}

function describeFailedWrite({ step, events }: ZooKeeperSegment, { messages, resizeMessages }: Wording): string[] {
  if (!step || !parseStep(step.action).write?.count) return [];
  if (events.some(({ type }) => type === "commit")) return [];
  const isProposed = events.some(({ type }) => type === "propose");
  return [isProposed ? resizeMessages.notCommitted : messages.refused(step.action, false)];
}

/** What a step does to the writes, and whether it never ends. */
export function describeEffects(segment: ZooKeeperSegment, outcome: ResizeOutcome, wording: Wording): string[] {
  const { resizeMessages, drawsWrites } = wording;
  const { repeats, replying } = segment.settled?.event ?? {};
  return [
    ...describeFailedWrite(segment, wording),
    ...(drawsWrites ? [] : describeCommitsAndDrops(segment, outcome, wording)),
    ...(repeats === undefined
      ? []
      : [replying ? resizeMessages.replyLoop(replying) : resizeMessages.livelock(repeats)]),
  ];
}
