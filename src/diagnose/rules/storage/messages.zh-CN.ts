/** Simplified Chinese messages of the storage rules. */

import { list, servers } from "../../../locales/zh-CN/grammar.ts";
import type { DiskProblem } from "../../model/findings/replication.ts";
import type { DatabaseProblem } from "../../model/findings/startup.ts";
import type { Messages } from "../../phrases/messages.ts";
import { all, duration, inPast, of, servedAfterRestart, serversAndHosts, timeOf } from "../../phrases/zh-CN/common.ts";
import {
  freeDiskSpace,
  initializeEnsemble,
  loadLogWithGap,
  nameServers,
  removeEmptyLogs,
  restoreFromBackup,
  resyncFromLeader,
  sortDataFiles,
} from "../../phrases/zh-CN/procedures.ts";

const databaseProblems: Record<DatabaseProblem, string> = {
  "current-epoch": "currentEpoch 文件比数据旧",
  "accepted-epoch": "acceptedEpoch 文件比 currentEpoch 旧",
  "no-snapshot": "有事务日志却没有快照",
  "cut-short": "有文件是空的、不完整或已损坏，例如磁盘写满之后",
  "too-long": "有一个事务超过 jute.maxbuffer",
  newer: "它们是更新的版本写的",
  "mixed-up": "事务日志和快照在同一个目录里，而 dataLogDir 与 dataDir 不同",
  uncut: "事务日志无法截回到 Leader 所有的位置",
  gap: "事务日志中间缺了事务",
  log: "有事务日志已损坏",
  snapshot: "快照已损坏",
  "epoch-large": "纪元太大",
  "epoch-file": "currentEpoch 或 acceptedEpoch 文件里没有数字，例如磁盘写满之后",
  inconsistent: "快照与事务日志对不上",
  other: "文件无法读取",
};

/** Problems whose message quotes the exception. */
const quotesException: ReadonlySet<DatabaseProblem> = new Set(["other", "log", "snapshot", "inconsistent", "gap"]);

/** Returns the fix for a stand-alone server, which has no peer to copy data from. */
const standaloneDatabaseFix = (sids: readonly number[], problem: DatabaseProblem) => {
  if (problem === "gap") return loadLogWithGap(sids);
  const upgraded = problem === "no-snapshot" ? trustEmptySnapshotFix(sids) : "";
  return upgraded + restoreFromBackup(sids, { isLogDamaged: problem === "log" || problem === "cut-short" });
};

const trustEmptySnapshotFix = (sids: readonly number[]) =>
  `如果${nameServers(sids)}是从 3.4 升级来的，设置 snapshot.trust.empty=true（3.5.6 起支持）后启动即可，不必执行下面的步骤。在 version-2 中出现 snapshot.* 文件之前，要一直保留该设置：3.5.10、3.6.4 和 3.7.0 之前的版本中，跟随者启动时不一定会写快照。`;

const diskProblems: Record<Exclude<DiskProblem, "broken">, string> = {
  full: "磁盘已满",
  "read-only": "磁盘是只读的",
  denied: "没有写入权限",
  unreadable: "没有读取权限",
  gone: "所在的目录不见了",
  sealed: "这些文件是只读的",
  relative: "目录写的是相对路径",
};

export const messages: Messages<"database" | "disk-failed" | "disk-full" | "no-database" | "slow-disk" | "standstill"> =
  {
    database: {
      what: ({ sids, problem, reason }) =>
        problem === "epoch-large"
          ? `${of(sids)}的纪元（epoch）已经到头（${reason}）。`
          : `${of(sids)}无法加载数据：${databaseProblems[problem]}${quotesException.has(problem) && reason !== "" ? `（${reason}）` : ""}。`,
      effect: ({ problem }) =>
        problem === "epoch-large"
          ? "它能启动，但有它参加时没有 Leader 能被跟随：下一个纪元在 zxid 中放不下。"
          : "它无法启动。",
      cure: ({ sids, problem, leader, empty, alone }) => {
        const name = nameServers(sids);
        if (empty) return removeEmptyLogs(sids, empty);
        if (problem === "too-long")
          return `把系统属性 jute.maxbuffer 调到比该长度大（SERVER_JVMFLAGS），再启动${name.trimEnd()}；然后在所有服务器上设成一样。`;
        if (problem === "newer") return `用写入数据的那个版本启动${name.trimEnd()}：降级之后，旧版本读不了新的事务。`;
        if (problem === "mixed-up") return sortDataFiles(sids);
        if (leader !== undefined) return `S${leader} 是 Leader。${resyncFromLeader(sids)}`;
        if (alone) return standaloneDatabaseFix(sids, problem);
        if (problem === "no-snapshot")
          return `${trustEmptySnapshotFix(sids)}如果不是升级来的，${resyncFromLeader(sids)}`;
        return problem === "cut-short"
          ? `如果${name}有 0 字节的 log.* 文件，按方案 A 处理；否则按方案 B。\nA：${removeEmptyLogs(sids)}\nB：${resyncFromLeader(sids)}`
          : resyncFromLeader(sids);
      },
    },
    "disk-failed": {
      what: ({ sids, problem, reason, count, runs, severity }) => {
        const text = `${of(sids)}无法${problem === "unreadable" ? "读取" : "写入"}文件${runs ? "" : count > 1 ? `，退出了 ${count} 次` : "，已经退出"}：${problem === "broken" ? reason : diskProblems[problem]}。`;
        return severity === "warning" ? inPast(text) : text;
      },
      effect: ({ severity, runs }) =>
        runs
          ? "它当选或跟随都维持不久，或者不能确认任何写入。"
          : severity === "warning"
            ? servedAfterRestart
            : "它不提供服务，也不计入过半。",
      cure: ({ sids, problem, reason }) =>
        ({
          full: freeDiskSpace(sids),
          "read-only": "在 dmesg 中查明磁盘为什么变成只读，修好后以可写方式挂载，再启动它。",
          sealed:
            "容器中的 ConfigMap 不可写；设置了 readOnlyRootFilesystem 时，镜像本身也不可写：在那里挂载可写的卷（emptyDir），或去掉要写入的步骤。",
          denied: /zookeeper\S*\.(?:out|log)\b/.test(reason)
            ? "把存放日志的 ZOO_LOG_DIR 设为它的用户可写的目录，再启动它。"
            : /\.cfg\b|\/conf\//.test(reason)
              ? "让运行 ZooKeeper 的用户能写入该文件和它所在的目录（chown），或在那里挂载可写的卷，再启动它。"
              : "把 dataDir 和 dataLogDir 交给运行 ZooKeeper 的用户（chown；在 Kubernetes 中用 fsGroup），再启动它。",
          unreadable:
            "把 dataDir 和 dataLogDir 连同其中的所有文件交还给运行 ZooKeeper 的用户（chown -R），并用这个用户启动：用 root 启动过一次，就会留下属于 root 的文件。不要删除数据。",
          gone: `查明目录是被谁删掉的：系统会清理 /tmp。然后${resyncFromLeader(sids, { change: "把 dataDir（和 dataLogDir）改到不会被清理的新的空目录，并在 dataDir 中写好 myid 文件。" })}`,
          relative:
            "在 dataDir（和 dataLogDir）中写完整路径，例如 /var/lib/zookeeper：否则会从启动服务器时所在的目录去找。并把该目录交给它的用户。",
          broken: "修好磁盘，再启动它。",
        })[problem],
    },
    "disk-full": {
      what: ({ sids, hosts, mounts }) => `${serversAndHosts(sids, hosts)}的磁盘 ${list(mounts)} 已满。`,
      effect: () => "数据或日志在那里的服务器会退出，而且无法再启动。",
      cure: ({ sids, hosts }) => freeDiskSpace(sids, hosts),
    },
    "no-database": {
      what: ({ sids }) => `${all(sids)}不能投票：数据库是空的，而 db.autocreate=false 不允许服务器这样开始。`,
      effect: () => "没有它们的票就选不出 Leader，尽管各台服务器互相收得到消息。",
      cure: () =>
        `如果本来有数据，不要初始化：先确认 dataDir 是正确的目录，磁盘已经挂载。只有全新的集群才执行下面的步骤：${initializeEnsemble()}`,
    },
    "slow-disk": {
      what: ({ sids, longestMs, count, lost }) =>
        `${servers(sids)} 的磁盘慢：写事务日志${count === 1 ? "用了" : "最长用了"} ${duration(longestMs)}${lost ? `，Leader S${lost.leader} 在 ${timeOf(lost.at)} 失去了跟随者` : ""}。`,
      effect: () => "每次写入都要等它；超过 syncLimit 个 tick，Leader 和跟随者就会分开。",
      cure: () => "让 dataLogDir 独占一块磁盘，并查明还有谁在写这块磁盘。",
    },
    standstill: {
      what: ({ sids, ms, dataMs, left }) => {
        if (!left) return `${of(sids)}读写自己的数据用了 ${duration(ms)}。`;
        const why = dataMs === null ? "关闭得很慢" : `读写数据用了 ${duration(dataMs)}`;
        return `${of(sids)}停滞了 ${duration(ms)}，之后才重新寻找 Leader：${why}。`;
      },
      effect: ({ left }) =>
        left
          ? "其间它既不投票，也不提供服务；如果少了它，其他服务器就不过半。"
          : "每次启动或更换 Leader，它都会缺席这么久。",
      cure: () =>
        "查看那段时间的磁盘（iostat -x）、内存和 swap，以及停顿（GC）。减少要读的数据：调小 snapCount，减少或缩小 znode（mntr 中的 zk_znode_count、zk_approximate_data_size）。",
    },
  };
