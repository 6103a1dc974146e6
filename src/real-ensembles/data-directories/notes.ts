import { sidsOf } from "../../core/lists.ts";
import { createLookupWithProgram } from "../../core/messages/languages.ts";
import type { Cluster } from "../../core/scenario/model/cluster.ts";
import { traceHeader } from "../../core/simulation/trace-header.ts";
import { sanitize } from "../../core/text/strip-control-characters.ts";
import { supportOf } from "../../core/trace/cluster/quorum.ts";
import { compareData, hasReusedZxids } from "./data-files/compare-data.ts";
import { isEmpty, lacksLogs, type Startup, selectRemarks } from "./data-files/startup.ts";
import { type DiskSet, toStoppedServers } from "./disk.ts";
import type { DiskMessages } from "./notes.en.ts";
import * as en from "./notes.en.ts";
import * as zhCN from "./notes.zh-CN.ts";
import { adviseFirstQuorum } from "./quorums.ts";

export const diskMessagesOf = createLookupWithProgram({ en, "zh-CN": zhCN });

export function describeMembers(cluster: Cluster, { disks, members }: DiskSet, messages: DiskMessages): string {
  const support = supportOf(traceHeader(cluster).cluster, []);
  if (members === "assumed") return messages.assumedMembers(disks.length, support);
  return messages.knownMembers(members === "given" ? "--servers" : sanitize(members.file), support);
}

/** What a user must know before trusting a result: the servers that are down, and what the others' data lacks. */
export function describeFaults({ servers }: Cluster, { disks }: DiskSet, messages: DiskMessages): string[] {
  const missing = sidsOf(servers).filter((sid) => !sidsOf(disks).includes(sid));
  const faults = disks.flatMap(({ sid, startup }) => describeStartup(sid, startup, messages));
  return [...faults, ...(missing.length > 0 ? [messages.missing(missing)] : [])].map(sanitize);
}

/** A run takes equal zxids for the same write, and assumes that a snapshot has the writes of older disks. */
export function describeHiddenLoss({ disks }: DiskSet, messages: DiskMessages): string[] {
  if (disks.some(({ startup }) => hasReusedZxids(startup, disks))) return [messages.hiddenLoss, messages.reusedZxids];
  const voting = disks.flatMap(({ startup }) => (startup.kind === "votes" ? [startup] : []));
  // What an empty leader loses is plain to see.
  const withData = voting.filter(({ zxid }) => zxid > 0n);
  const isComparable = withData.every((own) => voting.every((other) => compareData(own, other) === "comparable"));
  return isComparable ? [] : [messages.hiddenLoss];
}

/** Without steps, a run starts all servers at the same instant. */
export function describeLoadingTimes(cluster: Cluster, disks: DiskSet, messages: DiskMessages): string[] {
  if (!disks.isAsFound) return [];
  const { worse } = adviseFirstQuorum(toStoppedServers(cluster, disks));
  return worse.length > 0 ? [messages.equalLoadingTimes] : [];
}

/** Further holes of one server add nothing to the advice. */
const maxHoles = 3;

function describeStartup(sid: number, startup: Startup, messages: DiskMessages): string[] {
  if (startup.kind === "abstains") return [messages.abstains(sid)];
  if (startup.kind === "refuses") return [messages.refuses(sid, startup)];
  const sentences = startup.holes.slice(0, maxHoles).map((hole) => messages.hole(sid, hole));
  if (sentences.length > 0) sentences.push(messages.holeStays(sid));
  if (lacksLogs(startup)) sentences.push(messages.noLogs(sid));
  return sentences;
}

export function describeRemarks({ disks }: DiskSet, messages: DiskMessages): string[] {
  const sentences = disks.flatMap(({ sid, isSidFromName, directory, startup }) => [
    ...(isSidFromName ? [messages.sidFromName(sid, directory)] : []),
    ...selectRemarks(startup).flatMap(({ kind, file }) => (kind === "no-logs" ? [] : messages.remarks[kind](file))),
  ]);
  const empty = sidsOf(disks.filter(({ startup }) => isEmpty(startup)));
  if (empty.length > 0) sentences.push(messages.empty(empty));
  return sentences.map(sanitize);
}
