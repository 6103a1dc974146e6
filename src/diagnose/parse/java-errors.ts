/** What the exceptions in logs say. */

import { memoize } from "../../logs/model/memoize.ts";
import { sortUnique } from "../../trace/cluster/sids.ts";
import type { ConnectCause } from "../model/findings/connections.ts";
import type { DiskProblem, FollowCause } from "../model/findings/replication.ts";
import type { DatabaseProblem } from "../model/findings/startup.ts";

/** Why a connection could not be opened: by the exception, and by the address, which may show that it has no number. */
export function classifyConnectError(cause: string, address: string): ConnectCause | "unresolved" | "tls" {
  return address.includes("<unresolved>") ? "unresolved" : thrownCause(cause);
}

const thrownCause = memoize((cause): ReturnType<typeof classifyConnectError> => {
  if (/UnknownHost|UnresolvedAddress|Unresolved address/.test(cause)) return "unresolved";
  if (/SSL|X509|certificate/i.test(cause)) return "tls";
  if (/timed? ?out|SocketTimeoutException|连接超时|連線逾時/i.test(cause)) return "timeout";
  if (/NoRouteToHost|no route|unreachable|网络不可达/i.test(cause)) return "no-route";
  // The JVM says it in the language of its machine, but for the class.
  if (/refused|ConnectException/i.test(cause)) return "refused";
  // Without its exception the line is what a server that is not there leaves.
  return cause === "" ? "refused" : "other";
});

/** Why a follower gave up. */
export function classifyFollowError(reason: string): FollowCause {
  if (/<unresolved>|UnknownHost|UnresolvedAddress/.test(reason)) return "unresolved";
  if (/connect timed out/i.test(reason)) return "unreachable";
  if (/read timed out|SocketTimeoutException/i.test(reason)) return "read-timeout";
  if (/Leaders epoch|Epoch of leader is lower|is less than our accepted/.test(reason)) return "leader-older";
  if (/IllegalArgumentException$/.test(reason)) return "no-address";
  if (/SSL|X509|[Cc]ertificate/.test(reason)) return "tls";
  if (/Unreasonable length/.test(reason)) return "too-long";
  if (/refused|ConnectException|Failed connect|connectToLeader|NoRouteToHost|No route/i.test(reason)) {
    return "unreachable";
  }
  if (/EOFException|Connection reset|Broken pipe|Socket closed/i.test(reason)) return "closed";
  return "other";
}

/** The host of the leader that an exception names, "" where it names none. */
export function leaderHostOf(reason: string): string {
  return /Failed connect to ([^\s/:]+)|UnknownHostException: ([\w.-]+)/.exec(reason)?.slice(1).find(Boolean) ?? "";
}

/** Nobody sets jute.maxbuffer above that, in bytes. */
const longestTxn = 1 << 29;

/** What of the data on disk does not fit (QuorumPeer.loadDataBase, FileTxnSnapLog.restore). */
export function classifyDatabaseError(reason: string): DatabaseProblem {
  // 3.4.3 and 3.5.0 name the two epochs of the second check the wrong way round.
  if (/accepted epoch/.test(reason)) return "accepted-epoch";
  if (/current epoch/.test(reason)) return "current-epoch";
  // FileTxnSnapLog.checkSnapDir, checkLogDir.
  if (/(?:Snapshot|Log) directory has (?:log|snapshot) files/.test(reason)) return "mixed-up";
  if (/No snapshot found/.test(reason)) return "no-snapshot";
  // Learner.syncWithLeader, FileTxnLog.truncate.
  if (/Not able to truncate the log|No log files found to truncate/.test(reason)) return "uncut";
  const length = /Unreasonable length ?= ?(-?\d+)/.exec(reason)?.[1];
  // No transaction is so long: it is something else that stands there.
  if (length !== undefined) return Number(length) < 0 || Number(length) > longestTxn ? "cut-short" : "too-long";
  // SerializeUtils.deserializeTxn.
  if (/Unsupported Txn with type/.test(reason)) return "newer";
  return damages.find(([, pattern]) => pattern.test(reason))?.[0] ?? "other";
}

/** What the files themselves are found to be, where they are read. */
const damages: readonly (readonly [DatabaseProblem, RegExp])[] = [
  // QuorumPeer.readLongFromFile.
  ["epoch-file", /Found .* in \S*(?:current|accepted)Epoch/],
  // FileSnap.deserialize, SnapStream.checkSealIntegrity, ReferenceCountedACLCache.deserialize; what java.util.zip and Snappy say of a packed one.
  [
    "snapshot",
    /CRC corruption|mismatching magic headers|valid snapshots|ZipException|FAILED_TO_UNCOMPRESS|NegativeArraySize|missing acls/,
  ],
  // FileTxnLog.FileTxnIterator; TxnLogProposalIterator reads the same.
  ["log", /CRC check failed|has invalid magic number|Invalid type of op/],
  // ZKDatabase.addCommittedProposal, from 3.9.4: versions before read on.
  ["gap", /Committed proposal cached out of order/],
  // DataTree.deserialize, ReferenceCountedACLCache.convertLong, FileTxnSnapLog.processTransaction.
  ["inconsistent", /Invalid Datatree|Failed to fetch acls|Failed to process transaction/],
  ["cut-short", /EOFException|partial/],
];

/** Whether it is the data on disk that keep a server from its start, though no line says that they are read. */
export function isDataError(reason: string): boolean {
  return classifyDatabaseError(reason) !== "other";
}

/** Folders that a container has from its image, or mounted from a ConfigMap. */
const ofImage = /^(?!.*(?:version-2|\/data\b)).*[\s'"‘(]\/(?:conf|config|etc|opt|usr|docker-entrypoint[\w.]*)\//;

/** Whether something is wrong with a port: who may not have one is refused in the same words as who may not write a file. */
export function isPortError(reason: string): boolean {
  return /\bjava\.net\.(?:Socket|Bind)Exception|\bbind\(\.\.\) failed|: bind(?::|$)|\blisten tcp/.test(reason);
}

/** Why the disk does not take what a server writes; undefined where the cause is another. */
export function classifyDiskError(reason: string): DiskProblem | undefined {
  if (isPortError(reason)) return undefined;
  if (/(?:create|write to|Missing) data directory (?![/\\]|[A-Za-z]:|null\b)\S/.test(reason)) return "relative";
  if (/version-2\b.*(?:No such file or directory|cannot find the path|没有那个文件或目录)/.test(reason)) return "gone";
  if (/No space left|quota exceeded|设备上没有空间|磁盘空间不足/i.test(reason)) return "full";
  if (/Read-only file system|只读文件系统/i.test(reason)) return ofImage.test(reason) ? "sealed" : "read-only";
  if (
    /Permission denied|Operation not permitted|AccessDenied|权限不够|Unable to create data directory|Cannot write to (?:data|snap)|path \S+ writable\] FAILED/i.test(
      reason,
    )
  ) {
    return "denied";
  }
  return /Input\/output error|Stale file handle|输入\/输出错误/i.test(reason) ? "broken" : undefined;
}

/** Whether it is a file of its data that a server may not even read, as it does when it starts; an empty snapshot it writes itself. */
export function isUnreadableDataError(reason: string): boolean {
  const file = /version-2[\\/](?:log\.[\da-f]+|snapshot\.(?!0 )[\da-f]+(?:\.\w+)?|(?:current|accepted)Epoch) \(/;
  return file.test(reason) && classifyDiskError(reason) === "denied";
}

/** The message of an exception, to stand in a sentence: without its class, unless it is a mere name. */
export function exceptionMessageOf(cause: string): string {
  const [, thrown, word] = /^(?:Caused by: )?(?:[\w$]+\.)+([\w$]+): (\S*[./]\S*|-?\d+)$/.exec(cause) ?? [];
  if (thrown && word) return `${thrown}: ${word}`;
  const message = cause.replace(/^(?:Caused by: )?(?:[\w$]+\.)+[\w$]+(?:: |$)/, "") || cause;
  return message.trim().replace(/(?<!\.)\s*[.!]$/, "");
}

/** The servers in "only synced with sids: [ [1, 2] ]"; null where the text has none. */
export function parseSyncedSids(reason: string): number[] | null {
  const [, list] = /synced with(?: sids)?: *([\d\s,[\]]*)/.exec(reason) ?? [];
  if (list === undefined) return null;
  // Of a configuration that is being changed there are two sets; those in both are sure.
  return sortUnique(list.match(/\d+/g)?.map(Number) ?? []);
}
