/** English messages of the storage rules. */

import { list, pluralForm, servers } from "../../../locales/en/grammar.ts";
import type { DiskProblem } from "../../model/findings/replication.ts";
import type { DatabaseProblem } from "../../model/findings/startup.ts";
import { duration, first, Servers, servedAfterRestart, serversAndHosts, timeOf } from "../../phrases/en/common.ts";
import { inPast } from "../../phrases/en/past-tense.ts";
import {
  freeDiskSpace,
  initializeEnsemble,
  loadLogWithGap,
  nameServers,
  removeEmptyLogs,
  restoreFromBackup,
  resyncFromLeader,
  sortDataFiles,
} from "../../phrases/en/procedures.ts";
import type { Messages } from "../../phrases/messages.ts";

const databaseProblems: Record<DatabaseProblem, string> = {
  "current-epoch": "its currentEpoch file is older than the data",
  "accepted-epoch": "its acceptedEpoch file is older than its currentEpoch",
  "no-snapshot": "there are transaction logs but no snapshot",
  "cut-short": "a file of it is empty, cut short or damaged, as after a full disk",
  "too-long": "a transaction is longer than jute.maxbuffer",
  newer: "a newer version wrote them",
  "mixed-up": "transaction logs and snapshots lie in one folder, though dataLogDir is another than dataDir",
  uncut: "its transaction log cannot be cut back to what the leader has",
  gap: "transactions are missing in its log",
  log: "a transaction log is damaged",
  snapshot: "its snapshots are damaged",
  "epoch-large": "its epoch is too large",
  "epoch-file": "its currentEpoch or acceptedEpoch file has no number in it, as after a full disk",
  inconsistent: "its snapshot and its transaction logs do not fit together",
  other: "the files cannot be read",
};

/** Problems whose message quotes the exception. */
const quotesException: ReadonlySet<DatabaseProblem> = new Set(["other", "log", "snapshot", "inconsistent", "gap"]);

/** Returns the fix for a stand-alone server, which has no peer to copy data from. */
const standaloneDatabaseFix = (sids: readonly number[], problem: DatabaseProblem) => {
  if (problem === "gap") return loadLogWithGap(sids);
  const upgraded = problem === "no-snapshot" ? `${trustEmptySnapshotFix(sids)} ` : "";
  return upgraded + restoreFromBackup(sids, { isLogDamaged: problem === "log" || problem === "cut-short" });
};

const trustEmptySnapshotFix = (sids: readonly number[]) =>
  `If ${nameServers(sids)} was upgraded from 3.4, set snapshot.trust.empty=true (available from 3.5.6), start ${nameServers(sids)}, and skip the steps below. Keep that setting until version-2 has a snapshot.* file: before 3.5.10, 3.6.4 and 3.7.0, a follower may not write one at startup.`;

const diskProblems: Record<Exclude<DiskProblem, "broken">, string> = {
  full: "its disk is full",
  "read-only": "its disk is read-only",
  denied: "it may not write there",
  unreadable: "its user may not",
  gone: "their folder is gone",
  sealed: "they are read-only",
  relative: "its folder is given by a relative path",
};

export const messages: Messages<"database" | "disk-failed" | "disk-full" | "no-database" | "slow-disk" | "standstill"> =
  {
    database: {
      what: ({ sids, problem, reason }) =>
        problem === "epoch-large"
          ? `${first(sids)} has an epoch after which there is none (${reason}).`
          : `${first(sids)} cannot load its data: ${databaseProblems[problem]}${quotesException.has(problem) && reason !== "" ? ` (${reason})` : ""}.`,
      effect: ({ problem }) =>
        problem === "epoch-large"
          ? "It starts, and with it no leader can be followed: the next epoch does not fit into a zxid."
          : "It does not start.",
      cure: ({ sids, problem, leader, empty, alone }) => {
        const name = nameServers(sids);
        if (empty) return removeEmptyLogs(sids, empty);
        if (problem === "too-long")
          return `Start ${name} with the system property jute.maxbuffer above that length (in SERVER_JVMFLAGS), and then set the same value on all servers.`;
        if (problem === "newer")
          return `Start ${name} with the version that wrote the data: an older one cannot read its transactions.`;
        if (problem === "mixed-up") return sortDataFiles(sids);
        if (leader !== undefined) return `S${leader} is the leader. ${resyncFromLeader(sids)}`;
        if (alone) return standaloneDatabaseFix(sids, problem);
        if (problem === "no-snapshot") return `${trustEmptySnapshotFix(sids)} ${resyncFromLeader(sids)}`;
        return problem === "cut-short"
          ? `If a log.* file of ${name} has 0 bytes, use procedure A. Otherwise use B.\nA: ${removeEmptyLogs(sids)}\nB: ${resyncFromLeader(sids)}`
          : resyncFromLeader(sids);
      },
    },
    "disk-failed": {
      what: ({ sids, problem, reason, count, runs, severity }) => {
        const text = `${first(sids)} ${runs ? "cannot" : `ended${count > 1 ? ` ${count} times` : ""} because it could not`} ${problem === "unreadable" ? "read" : "write"} its files: ${problem === "broken" ? reason : diskProblems[problem]}.`;
        return severity === "warning" ? inPast(text, reason) : text;
      },
      effect: ({ severity, runs }) =>
        runs
          ? "It can neither lead nor follow for long, or it acknowledges no write."
          : severity === "warning"
            ? servedAfterRestart
            : "It does not serve, and does not count towards a quorum.",
      cure: ({ sids, problem, reason }) =>
        ({
          full: freeDiskSpace(sids),
          "read-only": "See in dmesg why the disk became read-only, mend it, and mount it for writing; then start it.",
          sealed:
            "In a container nobody writes to a ConfigMap, nor to the image with readOnlyRootFilesystem: mount a volume there that takes files (emptyDir), or leave out what wants to write.",
          denied: /zookeeper\S*\.(?:out|log)\b/.test(reason)
            ? "Set ZOO_LOG_DIR, where its log goes, to a folder that its user may write to; then start it."
            : /\.cfg\b|\/conf\//.test(reason)
              ? "Let the user that runs ZooKeeper write that file and its folder (chown), or mount a volume there that takes files; then start it."
              : "Give dataDir and dataLogDir to the user that runs ZooKeeper (chown; in Kubernetes fsGroup), then start it.",
          unreadable:
            "Give dataDir and dataLogDir with all that is in them back to the user that runs ZooKeeper (chown -R), and start it as that user: a start as root leaves files of root there. Remove no data.",
          gone: `Find out what removed the folder: the system empties /tmp. ${resyncFromLeader(sids, { change: "Set dataDir (and dataLogDir) to a new, empty folder that is not cleaned up, and write the myid file into dataDir." })}`,
          relative:
            "Write the whole path into dataDir (and dataLogDir), such as /var/lib/zookeeper: else it is sought from where the server is started. Give that folder to its user.",
          broken: "Mend the disk, then start it.",
        })[problem],
    },
    "disk-full": {
      what: ({ sids, hosts, mounts }) =>
        `Nothing is left on the ${pluralForm(mounts, "disk", "disks")} ${list(mounts)} of ${serversAndHosts(sids, hosts)}.`,
      effect: () => "A server that has its data or its log there ends, and does not start again.",
      cure: ({ sids, hosts }) => freeDiskSpace(sids, hosts),
    },
    "no-database": {
      what: ({ sids }) =>
        `${Servers(sids)} may not vote: ${pluralForm(sids, "its database is", "their databases are")} empty, and db.autocreate=false lets no server begin like that.`,
      effect: () => "Without their votes nobody is elected, though the servers hear each other.",
      cure: () =>
        `If the servers should have data, do not initialize anything. Check that dataDir is the right folder, and that its disk is mounted. Only for a new ensemble:${initializeEnsemble()}`,
    },
    "slow-disk": {
      what: ({ sids, longestMs, count, lost }) =>
        `The ${pluralForm(sids, "disk", "disks")} of ${servers(sids)} ${pluralForm(sids, "is", "are")} slow: writing the transaction log took ${pluralForm(count, "", "up to ")}${duration(longestMs)}${lost ? `, and leader S${lost.leader} lost its followers at ${timeOf(lost.at)}` : ""}.`,
      effect: () => "Every write waits for it, and beyond syncLimit ticks leader and followers part.",
      cure: () => "Put dataLogDir on a disk of its own, and see what else writes there.",
    },
    standstill: {
      what: ({ sids, ms, dataMs, left }) => {
        const data = dataMs === null ? "" : `reading or writing its data${left ? ` took ${duration(dataMs)}` : ""}`;
        return left
          ? `${first(sids)} stood still for ${duration(ms)} before it looked for a leader again${data === "" ? ": it was slow to shut down" : `: ${data}`}.`
          : `${first(sids)} took ${duration(ms)} for ${data}.`;
      },
      effect: ({ left }) =>
        left
          ? "It neither voted nor served meanwhile; the others had no quorum if they needed it."
          : "Whenever it starts, or its leader changes, it is missing for as long.",
      cure: () =>
        "Look at its disk (iostat -x), its memory and swap, and pauses (GC) at that time. Give it less to read: a smaller snapCount, and fewer or smaller znodes (zk_znode_count, zk_approximate_data_size in mntr).",
    },
  };
