import { list, pluralForm } from "../../../../core/messages/grammar.en.ts";
import { formatShellCommand } from "../../../../core/text/shell-quote.ts";
import { type Advice, advice, command, numberSteps } from "../../messages/advice.ts";
import type { Messages } from "../../messages/catalog.ts";
import { chooseDatabaseFix } from "../../messages/data-fix.ts";
import { timeOf } from "../../messages/format.ts";
import type { Names } from "../../messages/names.ts";
import { duration, servedAfterRestart, timesText, verb } from "../../messages/phrases.en.ts";
import {
  freeDiskSpace,
  initializeEnsemble,
  loadLogWithGap,
  removeEmptyLogs,
  repairData,
  sortDataFiles,
} from "../../messages/procedures.en.ts";
import { initial, launch, start } from "../../messages/steps.en.ts";
import type { FindingOf } from "../../model/finding.ts";
import type { DatabaseProblem, DataCaveat, DiskProblem } from "../../model/finding-types/storage.ts";
import { classifyDeniedFile, isDenialUnproven } from "../../parse/error-causes.ts";

const databaseProblems: Record<DatabaseProblem, string> = {
  "current-epoch": "the epoch in its currentEpoch file is older than the epoch of its last transaction",
  "accepted-epoch": "the epoch in its acceptedEpoch file is older than the epoch in its currentEpoch file",
  "no-snapshot": "there are transaction logs but no snapshot",
  "cut-short": "a data file is empty, truncated or damaged (a full disk can cause this)",
  "too-long": "a transaction is longer than jute.maxbuffer, or a data file is damaged",
  newer: "a newer version of ZooKeeper wrote the files",
  "mixed-up": "transaction logs and snapshots are in the same folder, although dataLogDir is different from dataDir",
  uncut: "its transaction log cannot be truncated to match the leader",
  gap: "transactions are missing from its transaction log",
  log: "a transaction log is damaged",
  snapshot: "its snapshots are damaged",
  "epoch-large": "its epoch is too large",
  "epoch-file": "its currentEpoch or acceptedEpoch file does not contain a number (a full disk can cause this)",
  inconsistent: "its snapshot and its transaction logs do not match",
  other: "the files cannot be read",
};

const quotesException: ReadonlySet<DatabaseProblem> = new Set(["other", "log", "snapshot", "inconsistent", "gap"]);

const trustEmptySnapshotFix = (names: Names, sids: readonly number[]) =>
  advice`If ${names.affected(sids)} ${verb(sids, "was", "were")} upgraded from 3.4, you only need to set snapshot.trust.empty=true (available from 3.5.6) and ${start(names, sids)}. Keep the setting until the version-2 folder has a snapshot.* file. One start may not be enough: in releases before 3.5.10, 3.6.4 and 3.7.0, a follower does not always write a snapshot at startup.\nThe rest of this fix applies only if ${names.affected(sids)} ${verb(sids, "was", "were")} not upgraded from 3.4.`;

const diskProblems: Record<Exclude<DiskProblem, "broken">, { now: string; earlier: string }> = {
  full: { now: "its disk is full", earlier: "its disk was full" },
  "read-only": { now: "its disk is read-only", earlier: "its disk was read-only" },
  denied: { now: "permission is denied", earlier: "permission was denied" },
  unreadable: { now: "permission is denied", earlier: "permission was denied" },
  gone: { now: "the folder is missing", earlier: "the folder was missing" },
  sealed: { now: "the files are read-only", earlier: "the files were read-only" },
  relative: { now: "the folder has a relative path", earlier: "the folder had a relative path" },
};

/** A warning is about a server that has restarted since. */
function describeDiskFailure(finding: FindingOf<"disk-failed">, names: Names): string {
  const { sids, problem, reason, count, runs, thread, severity } = finding;
  const isOver = severity === "warning";
  const cannot = isOver ? "could not" : "cannot";
  const failed = runs || thread ? cannot : `exited${timesText(count)} because it could not`;
  if (isDenialUnproven(finding))
    return `${names.first(sids)} ${failed} create its data directory. A missing permission is the likeliest reason.`;
  const why = problem === "broken" ? reason : diskProblems[problem][isOver ? "earlier" : "now"];
  return `${names.first(sids)} ${failed} ${problem === "unreadable" ? "read" : "write"} its files: ${why}.`;
}

function diskFix(finding: FindingOf<"disk-failed">, names: Names): Advice {
  const { sids, problem, reason } = finding;
  switch (problem) {
    case "full":
      return freeDiskSpace(names, sids);
    case "read-only":
      return numberSteps([
        "Check dmesg for the reason why the disk became read-only.",
        "Repair the disk, and mount the disk read-write.",
        advice`${initial(start(names, sids))}.`,
      ]);
    case "sealed":
      return "Mount a writable volume at the path in the error, or remove the startup step that writes to that path. A volume for data must be persistent. A mounted ConfigMap is read-only. With readOnlyRootFilesystem, the container's own files are read-only too.";
    case "denied":
      return {
        log: advice`Set ZOO_LOG_DIR to a folder that is writable for the ZooKeeper user, then ${start(names, sids)}.`,
        config: advice`Give the user that runs ZooKeeper write access to the file in the error, and to its folder (chown). Or mount a writable volume at that folder. Then ${start(names, sids)}.`,
        data: advice`Make the user that runs ZooKeeper the owner of dataDir and dataLogDir (chown, or fsGroup in Kubernetes), then ${start(names, sids)}.`,
        "new-folder": advice`Create the folder in the error, and make the user that runs ZooKeeper the owner of dataDir and dataLogDir (chown, or fsGroup in Kubernetes). If you cannot create the folder, check whether the disk is read-only or full, or a part of the path is a file. Then ${start(names, sids)}.`,
      }[classifyDeniedFile(reason)];
    case "unreadable":
      return advice`If ZooKeeper was once started as root, some files may be readable only by root. Do not remove any data.${numberSteps(
        [
          advice`Make the user that runs ZooKeeper the owner of everything in dataDir and dataLogDir (${command("chown -R")}).`,
          advice`${initial(start(names, sids))} as that user.`,
        ],
      )}`;
    case "gone":
      return advice`Find out what removed the folder. For example, the operating system removes old files from /tmp, so dataDir must not be there. ${repairData(names, finding, 'Set dataDir (and dataLogDir) to a new, empty folder that is not cleaned up, and write the myid file into the new dataDir. In the next step, "those version-2 folders" are the old ones.')}`;
    case "relative":
      return "A relative path depends on the folder from which the server is started. Set dataDir (and dataLogDir) to an absolute path, such as /var/lib/zookeeper. The user that runs ZooKeeper must own that folder.";
    case "broken":
      return advice`Repair the disk, then ${start(names, sids)}.`;
  }
}

const caveats: Record<DataCaveat, { what: string; effect: string; fix: string }> = {
  "skipped-snapshot": {
    what: "has a damaged or incomplete snapshot",
    effect: "The server skips that file when it starts.",
    fix: "A crash while the snapshot was written can cause this. If there was no crash, check the disk.",
  },
  "unread-records": {
    what: "has a transaction log that is damaged in the middle",
    effect: "The server starts, but ignores the rest of that file, which may have acknowledged writes.",
    fix: "Copy that file to a safe place before you start the server, and check the disk.",
  },
  "no-logs": {
    what: "has a snapshot, but no transaction log",
    effect:
      "This is normal before the first write after a synchronization. Otherwise, the newest writes were not read.",
    fix: "If the server has a dataLogDir with log.* files, pass that folder too.",
  },
  suffix: {
    what: "loads a file whose name has an extra suffix",
    effect: "ZooKeeper 3.5 and later treat that file as data, even if it was meant as a backup.",
    fix: "Check that the server is meant to load that file.",
  },
  "long-record": {
    what: "has a transaction that exceeds the default of jute.maxbuffer",
    effect: "With the default limit, the server does not start.",
    fix: "Check that jute.maxbuffer is raised to the same value on all servers.",
  },
  "temporary-epoch": {
    what: "takes its epoch from currentEpoch.tmp",
    effect: "The server starts, except with a release before 3.5.10, 3.6.3 or 3.7.1.",
    fix: "If you run such a release, upgrade ZooKeeper first.",
  },
  "updating-epoch": {
    what: "has the file updatingEpoch",
    effect: "With that file, ZooKeeper 3.4.6 to 3.4.14 start although currentEpoch is too old.",
    fix: "If you run such a release, ignore the error about currentEpoch.",
  },
};

export const messages = {
  "data-hole": {
    what: ({ sids, severity, after, upTo }, names) =>
      severity === "error"
        ? `${names.first(sids)} has a hole in its data: the writes after zxid ${after}, up to ${upTo}, are missing.`
        : `${names.first(sids)} probably has a hole in its data: its snapshot of zxid ${upTo} is damaged, and its other files skip from ${after} past that zxid.`,
    effect: ({ stopsNewerReleases }) =>
      `The server starts without those writes${stopsNewerReleases ? " (3.9.4 and later refuse to start)" : ""}. It can win an election, and then serves incomplete data. Joining a leader may not repair it.`,
    fix: (finding, names) =>
      advice`${finding.dataAdvice?.action === "replace" ? advice`If the ensemble is down, ${launch("start only the other servers")} for now. ` : ""}${repairData(names, finding)}`,
  },
  "newest-data": {
    what: ({ severity, sids, directories, zxid, incomplete }, names) => {
      const warning =
        severity === "warning"
          ? "Every start order of these data directories loses writes that may have been acknowledged. "
          : "";
      const usable = incomplete.length > 0 ? "usable " : "";
      const where = sids.length > 0 ? `on ${names.of(sids)}` : `in ${list(directories)}`;
      return `${warning}Of the ${usable}data that was read, the newest is ${where}, up to zxid ${zxid}.`;
    },
    effect: ({ incomplete, diverged, withoutData }) =>
      [
        "If the ensemble is down, the first quorum that starts decides which data survives.",
        ...(incomplete.length > 0 ? [`Newer writes are possible in ${list(incomplete)}.`] : []),
        ...(diverged.length > 0 ? [`The newest data may lack older writes that are in ${list(diverged)}.`] : []),
        ...(withoutData.length > 0 ? [`No data was read from ${list(withoutData)}.`] : []),
      ].join(" "),
    fix: ({ severity, inputs }, _, { hasStartOrder }) => {
      const explain = command(formatShellCommand(["explain", ...inputs]));
      if (severity === "warning")
        return advice`Do not start a stopped server yet. See which writes are lost, and whether you can keep them:\n${explain}`;
      if (hasStartOrder) return advice`Follow the start order below. To see what another order would lose:\n${explain}`;
      return advice`Before you start a stopped ensemble, see which servers must start first:\n${explain}`;
    },
  },
  "data-caveat": {
    what: ({ sids, caveat }, names) =>
      `${sids.length > 1 ? `Each of ${names.of(sids)}` : names.first(sids)} ${caveats[caveat].what}.`,
    effect: ({ caveat }) => caveats[caveat].effect,
    fix: ({ caveat }) => caveats[caveat].fix,
  },
  database: {
    what: ({ sids, problem, reason, assumesLayout, isLastLog, first }, names) => {
      if (isLastLog && !first)
        return `The last transaction log of ${names.of(sids[0])} is empty. A full disk can cause this.`;
      if (problem === "epoch-large") return `${names.first(sids)} has reached the highest possible epoch (${reason}).`;
      const quoted = quotesException.has(problem) && reason !== "" ? ` (${reason})` : "";
      const condition = assumesLayout ? ", unless you merged its folders when you copied them" : "";
      return `${names.first(sids)} cannot load its data${condition}: ${databaseProblems[problem]}${quoted}.`;
    },
    effect: ({ problem, isLastLog, first }) => {
      if (isLastLog && !first)
        return "Before ZooKeeper 3.9.3, the server does not start. From 3.9.3, the server deletes the empty file, and starts.";
      return problem === "epoch-large"
        ? "The server starts, but its next epoch number does not fit into a zxid. If this server helps to elect a leader, the new leader's epoch is too large, and no server can follow that leader."
        : "The server does not start.";
    },
    fix: (finding, names) => {
      const { sids, leader } = finding;
      const name = names.affected(sids);
      const repair = repairData(names, finding);
      switch (chooseDatabaseFix(finding)) {
        case "remove-empty":
          return removeEmptyLogs(names, sids, finding.empty);
        case "too-long":
          return advice`Check whether jute.maxbuffer was ever raised, or whether another server logs the same length.\nIf so, set the system property jute.maxbuffer to more than that length on all servers (SERVER_JVMFLAGS), and ${start(names, sids)}.\nIf not, or if the error stays, a data file may be damaged. ${repair}`;
        case "newer":
          return advice`${initial(start(names, sids))} with the ZooKeeper version that wrote the data. Older versions cannot read the transactions in those files.`;
        case "mixed-up":
          return sortDataFiles(names, sids);
        case "other":
          return advice`Fix the problem that the error names, and ${start(names, sids)}. Follow the steps below only if the error stays. ${repair}`;
        case "load-with-gap":
          return loadLogWithGap(names, sids);
        case "copy-from-leader":
          return advice`${names.of(leader)} is the leader. ${repair}`;
        case "no-snapshot":
          return advice`${trustEmptySnapshotFix(names, sids)} ${repair}`;
        case "cut-short":
          return advice`If a log.* file of ${name} has 0 bytes, use procedure A. Otherwise use procedure B.\nA: ${removeEmptyLogs(names, sids)}\nB: ${repair}`;
        case "repair":
          return repair;
      }
    },
  },
  "disk-failed": {
    what: describeDiskFailure,
    effect: ({ severity, runs }) => {
      if (runs) return "The server loses its role as leader or follower, or it cannot acknowledge writes.";
      return severity === "warning"
        ? servedAfterRestart
        : "The server serves no clients, and does not count towards a quorum.";
    },
    fix: diskFix,
  },
  "disk-full": {
    what: ({ sids, hosts, mounts }, names) =>
      `On ${names.machines(sids, hosts)}, the ${pluralForm(mounts, "disk", "disks")} mounted at ${list(mounts)} ${pluralForm(mounts, "is", "are")} full.`,
    effect: () => "A server that writes its data to a full disk exits, and cannot start again.",
    fix: ({ sids, hosts }, names) => freeDiskSpace(names, sids, hosts),
  },
  "no-database": {
    what: ({ sids }, names) =>
      `${names.opening(sids)} cannot vote: ${pluralForm(sids, "its database is", "their databases are")} empty, and db.autocreate=false forbids voting without data.`,
    effect: () =>
      "The servers can reach each other, but cannot elect a leader. The servers without data cannot vote, and the remaining servers are too few for a quorum.",
    fix: () =>
      advice`If the servers should have data, do not initialize anything. Check that dataDir is the right folder, and that its disk is mounted. Follow these steps only for a new ensemble:${initializeEnsemble()}`,
  },
  "slow-disk": {
    what: ({ sids, longestMs, count, lost }, names) =>
      `The ${pluralForm(sids, "disk", "disks")} of ${names.of(sids)} ${pluralForm(sids, "is", "are")} slow: writing the transaction log took ${pluralForm(count, "", "up to ")}${duration(longestMs)}${lost ? `, and leader ${names.of(lost.leader)} lost its followers at ${timeOf(lost.at)}` : ""}.`,
    effect: () => "Writes are slow. If a write takes longer than the syncLimit timeout, followers disconnect.",
    fix: () => "Put dataLogDir on a dedicated disk, and check which other processes write to the current disk.",
  },
  standstill: {
    what: ({ sids, ms, dataMs, left }, names) => {
      if (!left) return `${names.first(sids)} spent ${duration(ms)} reading or writing its data.`;
      const why =
        dataMs === null
          ? "The cause was probably a slow shutdown"
          : `Reading or writing its data took ${duration(dataMs)}`;
      return `${names.first(sids)} stalled for ${duration(ms)} before it started a new election. ${why}.`;
    },
    effect: ({ left }) =>
      left
        ? "While it was stalled, the server neither voted nor served clients. If the other servers needed this server's vote, they had no quorum."
        : "After each restart or leader change, the server may again be unavailable while it reads or writes its data.",
    fix: ({ sids }, names) =>
      advice`Check the disk (${command("iostat -x")}), memory, swap and GC pauses of ${names.affected(sids)} at that time. To make the data load faster, lower snapCount, and keep fewer or smaller znodes. If 4lw.commands.whitelist allows it, the mntr command shows the number of znodes (zk_znode_count) and their size (zk_approximate_data_size).`,
  },
} satisfies Partial<Messages>;
