import type { DownEnsemble, FirstQuorum } from "../../core/down-ensemble.ts";
import { createLookupWithProgram, type Language } from "../../core/messages/languages.ts";
import { checksumCommands, type DataFound } from "../../core/messages/rebuild.ts";
import type { Block } from "../../core/render/document.ts";
import type { Cluster } from "../../core/scenario/model/cluster.ts";
import { traceHeader } from "../../core/simulation/trace-header.ts";
import { formatShellCommand } from "../../core/text/shell-quote.ts";
import { sanitize } from "../../core/text/strip-control-characters.ts";
import { isQuorum, supportOf } from "../../core/trace/cluster/quorum.ts";
import type { ZxidRange } from "../../core/trace/format/events.ts";
import { transactionCountOf } from "../../core/zab/transaction-log.ts";
import { shortZxid } from "../../core/zxid.ts";
import { isEmpty, type Startup } from "./data-files/startup.ts";
import { type Disk, type DiskSet, toStoppedServers } from "./disk.ts";
import type { QuorumMessages } from "./messages.en.ts";
import * as en from "./messages.en.ts";
import * as zhCN from "./messages.zh-CN.ts";
import { describeFaults, describeMembers, describeRemarks, diskMessagesOf } from "./notes.ts";
import { adviseFirstQuorum, countVoters, maxListedVoters, type QuorumAdvice } from "./quorums.ts";
import type { SourceChoice } from "./start-plan.ts";

const messagesOf = createLookupWithProgram({ en, "zh-CN": zhCN });

export function toDownEnsemble(cluster: Cluster, disks: DiskSet): DownEnsemble {
  return {
    render: (input, language, program) => renderDisks(cluster, disks, input, language, program),
    summarize: (language, program) => summarizeDisks(cluster, disks, language, program),
    quorums: () => adviseFirstQuorum(toStoppedServers(cluster, disks)).quorums,
  };
}

/** @param input the arguments that name the directories; undefined if they came from a pipe */
function renderDisks(
  cluster: Cluster,
  disks: DiskSet,
  input: readonly string[] | undefined,
  language: Language,
  program: string | undefined,
): Block[] {
  const messages = messagesOf(language, program);
  const diskMessages = diskMessagesOf(language, program);
  const advice = adviseFirstQuorum(toStoppedServers(cluster, disks));
  const line = (text: string): Block => ({ kind: "line", text });
  const faults = describeFaults(cluster, disks, diskMessages);
  return [
    ...describeAdvice(advice, messages).map((text): Block => ({ kind: "line", text, tone: "strong" })),
    ...listSteps(advice, disks, messages).map(
      (text, at): Block => ({ kind: "entry", text, step: at + 1, commands: Object.values(checksumCommands) }),
    ),
    ...faults.map((text): Block => ({ kind: "line", text, tone: "bad" })),
    line(describeMembers(cluster, disks, diskMessages)),
    toTable(
      messages.diskColumns,
      disks.disks.map((disk) => describeDisk(disk, messages)),
    ),
    ...renderQuorums(cluster, advice, messages),
    ...[...describeLoss(advice, messages), ...describeRemarks(disks, diskMessages), messages.copyFirst].map(line),
    ...suggestRun(cluster, advice, input, messages, program),
  ];
}

/** The whole answer of `--brief`. It names no leader, because that depends on which servers load first. */
function summarizeDisks(cluster: Cluster, disks: DiskSet, language: Language, program: string | undefined): string[] {
  const messages = messagesOf(language, program);
  const advice = adviseFirstQuorum(toStoppedServers(cluster, disks));
  const steps = listSteps(advice, disks, messages).map((text, at) => `${at + 1}. ${text}`);
  const sentences = [...describeAdvice(advice, messages), ...steps];
  if (advice.alwaysLoses) sentences.push(messages.mayBeAcknowledged);
  else if (advice.worse.length > 0) sentences.push(messages.otherOrderLoses);
  return sentences;
}

function describeAdvice(advice: QuorumAdvice, messages: QuorumMessages): string[] {
  const { quorums, best, plan, downWithMore } = advice;
  if (quorums.length === 0) return [messages.noQuorum];
  if (!best) return [messages.onlyHoles];
  if (advice.hasTooFewDisks) return [messages.tooFewDisks];
  if (plan?.kind === "choose-side")
    return [messages.doNotStart, ...describeUnread(advice, messages), messages.chooseSide(plan)];
  const lacks = best.lacks.length > 0 ? [messages.alwaysLacks(best, downWithMore)] : [];
  if (plan?.kind === "rescue") return [messages.doNotStart, ...lacks, messages.rescue(plan)];
  if (plan?.kind === "choose-source") {
    const doubts = describeDoubts(advice, messages);
    if (doubts.length > 0 && lacks.length > 0) doubts.push(messages.onlyReadData);
    const otherwise = lacks.length > 0 ? describeAcceptedLoss(advice, plan, messages) : [];
    return [messages.doNotStart, ...doubts, ...lacks, ...otherwise, messages.chooseSource];
  }
  const mayLoseWrites = quorums.some(({ mayBeAcknowledged }) => mayBeAcknowledged);
  if (!mayLoseWrites) return [messages.anyOrder(best.assumes)];

  // Warn of the writes that even the best order may lose, and only then give the order.
  const sentences: string[] = [];
  if (downWithMore.length > 0) sentences.push(messages.downWithMore(downWithMore));
  sentences.push(...lacks);
  if (plan) sentences.push(messages.order(plan));
  sentences.push(...explainOrder(advice, messages));
  const doubts = describeDoubts(advice, messages);
  if (advice.doubt && advice.unread.length + advice.partlyRead.length + advice.withoutLogs.length === 0)
    doubts.push(messages.seeRebuild);
  if (doubts.length > 0 && sentences.length > 0) doubts.push(messages.onlyReadData);
  return [...doubts, ...sentences];
}

/** An ordinary crash also leaves writes that were never acknowledged, and needs no rebuild. */
function describeAcceptedLoss({ worse }: QuorumAdvice, { order }: SourceChoice, messages: QuorumMessages): string[] {
  return order || worse.length === 0 ? [messages.giveUp(order)] : [];
}

function explainOrder({ include, exclude, onlyIncluded }: QuorumAdvice, messages: QuorumMessages): string[] {
  const sentences: string[] = [];
  if (exclude.length > 0) sentences.push(messages.exclude(exclude));
  if (include.length > 0) {
    const writes = onlyIncluded.map(({ first, last }): ZxidRange => [first, last]);
    sentences.push(messages.include(include, writes));
  }
  return sentences;
}

function describeUnread({ unread, partlyRead }: QuorumAdvice, messages: QuorumMessages): string[] {
  if (unread.length > 0) return [messages.unread(unread)];
  return partlyRead.length > 0 ? [messages.partlyRead(partlyRead)] : [];
}

function describeDoubts(advice: QuorumAdvice, messages: QuorumMessages): string[] {
  const { withoutLogs, doubt } = advice;
  const sentences = describeUnread(advice, messages);
  if (withoutLogs.length > 0) sentences.push(messages.withoutLogs(withoutLogs));
  // One reason is enough to call no order safe.
  if (doubt && sentences.length === 0) sentences.push(messages.unverified(doubt.leader, doubt.unverified));
  return sentences;
}

/** The steps that make one server the source of all data. */
function listSteps({ plan, withoutLogs }: QuorumAdvice, disks: DiskSet, messages: QuorumMessages): string[] {
  if (!plan || plan.kind === "order") return [];
  const steps = withoutLogs.length > 0 ? [messages.checkLogs(withoutLogs)] : [];
  const source = plan.kind === "rescue" ? `S${plan.source}` : undefined;
  if (!source) steps.push(messages.choose(disks.disks.flatMap((disk) => describeCopy(disk, messages))));
  return [...steps, ...messages.rebuild({ source, found: findDataFound(disks) })];
}

function describeCopy({ sid, startup }: Disk, messages: QuorumMessages): string[] {
  if (startup.kind !== "votes" || isEmpty(startup)) return [];
  return [messages.copy(sid, startup.zxid, sanitize(describeSource(startup, messages)))];
}

function findDataFound({ disks, folders }: DiskSet): DataFound {
  if (disks.some(({ startup }) => startup.kind === "refuses")) return { folders };
  const epochs = disks.map(({ startup }) => (startup.kind === "votes" ? startup.acceptedEpoch : 0));
  return { highestEpoch: Math.max(...epochs), folders };
}

function describeDisk({ sid, directory, startup }: Disk, messages: QuorumMessages): string[] {
  const vote = startup.kind === "votes" ? [String(startup.epoch), shortZxid(startup.zxid)] : ["-", "-"];
  return [`S${sid}`, ...vote, sanitize(directory), sanitize(describeSource(startup, messages))];
}

function describeSource(startup: Startup, messages: QuorumMessages): string {
  if (startup.kind === "refuses") return messages.cannotStart;
  if (startup.kind === "abstains" || isEmpty(startup)) return messages.noData;
  return messages.readFrom(startup.snapshot?.name, transactionCountOf(startup.logged), startup.holes.length > 0);
}

function renderQuorums(cluster: Cluster, { quorums }: QuorumAdvice, messages: QuorumMessages): Block[] {
  const isSummarized = countVoters(cluster) > maxListedVoters;
  const describeServers = ({ servers, leader }: FirstQuorum) => {
    const others = servers.filter((sid) => sid !== leader);
    const hasChoice = isSummarized && isQuorum(supportOf(traceHeader(cluster).cluster, others));
    return hasChoice ? messages.withEnoughOf(leader, others) : messages.servers(servers);
  };
  const rows = quorums.map((quorum) => [describeServers(quorum), `S${quorum.leader}`, messages.lacks(quorum)]);
  return rows.length === 0 ? [] : [toTable(messages.quorumColumns, rows)];
}

function toTable(head: readonly string[], rows: readonly (readonly string[])[]): Block {
  const cells = rows.map((row) => row.map((text) => [{ text }]));
  return { kind: "table", table: { head, rows: cells, flexible: undefined } };
}

function describeLoss(advice: QuorumAdvice, messages: QuorumMessages): string[] {
  const { quorums, isLossOnNoQuorum, mayKeepInSnapshot } = advice;
  const sentences: string[] = [];
  if (quorums.some(({ mayBeAcknowledged }) => mayBeAcknowledged)) {
    sentences.push(isLossOnNoQuorum ? messages.onNoQuorum : messages.mayBeAcknowledged);
  }
  if (mayKeepInSnapshot.length > 0) sentences.push(messages.mayKeepInSnapshot(mayKeepInSnapshot));
  return sentences;
}

/** Suggests a run that shows the worst loss. */
function suggestRun(
  cluster: Cluster,
  { best, worse }: QuorumAdvice,
  input: readonly string[] | undefined,
  messages: QuorumMessages,
  program: string | undefined,
): Block[] {
  const shown = [...worse.toReversed(), best].find((quorum) => quorum && quorum.lacks.length > 0 && !quorum.hasHole);
  if (!shown || !input) return [];
  const started = cluster.steps.flatMap(({ action }) => (action.kind === "start" ? action.sids : []));
  const groups = [shown.servers, started.filter((sid) => !shown.servers.includes(sid))];
  const order = groups.flatMap((sids) => (sids.length > 0 ? [sids.join("+")] : [])).join(",");
  return [
    { kind: "line", text: messages.seeLoss },
    { kind: "command", text: formatShellCommand(["simulate", ...input, "--start", order], false, program) },
  ];
}
