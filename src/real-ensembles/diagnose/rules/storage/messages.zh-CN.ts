import { list } from "../../../../core/messages/grammar.zh-CN.ts";
import { formatShellCommand } from "../../../../core/text/shell-quote.ts";
import { advice, command, numberSteps } from "../../messages/advice.ts";
import type { Messages } from "../../messages/catalog.ts";
import { chooseDatabaseFix } from "../../messages/data-fix.ts";
import { timeOf } from "../../messages/format.ts";
import type { Names } from "../../messages/names.ts";
import { duration, servedAfterRestart } from "../../messages/phrases.zh-CN.ts";
import {
  freeDiskSpace,
  initializeEnsemble,
  loadLogWithGap,
  removeEmptyLogs,
  repairData,
  sortDataFiles,
} from "../../messages/procedures.zh-CN.ts";
import { start } from "../../messages/steps.zh-CN.ts";
import type { DatabaseProblem, DataCaveat, DiskProblem } from "../../model/finding-types/storage.ts";
import { classifyDeniedFile, isDenialUnproven } from "../../parse/error-causes.ts";

const databaseProblems: Record<DatabaseProblem, string> = {
  "current-epoch": "currentEpoch 文件中的 epoch 小于最后一个事务的 epoch",
  "accepted-epoch": "acceptedEpoch 文件中的 epoch 小于 currentEpoch 文件中的 epoch",
  "no-snapshot": "有事务日志却没有快照",
  "cut-short": "有文件是空的、不完整或已损坏，磁盘写满可能导致这种情况",
  "too-long": "有一个事务超过 jute.maxbuffer，或有数据文件损坏",
  newer: "这些文件是更新版本的 ZooKeeper 写的",
  "mixed-up": "事务日志和快照在同一个目录里，而 dataLogDir 与 dataDir 不同",
  uncut: "事务日志无法截断到与 Leader 一致",
  gap: "事务日志中间缺了事务",
  log: "有事务日志已损坏",
  snapshot: "快照已损坏",
  "epoch-large": "纪元太大",
  "epoch-file": "currentEpoch 或 acceptedEpoch 文件里没有数字，磁盘写满可能导致这种情况",
  inconsistent: "快照与事务日志不一致",
  other: "文件无法读取",
};

const quotesException: ReadonlySet<DatabaseProblem> = new Set(["other", "log", "snapshot", "inconsistent", "gap"]);

const trustEmptySnapshotFix = (names: Names, sids: readonly number[]) =>
  advice`如果${names.affected(sids)}是从 3.4 升级来的，设置 snapshot.trust.empty=true（3.5.6 起支持）后${start(names, sids, "启动")}。在 version-2 中出现 snapshot.* 文件之前，要一直保留该设置：3.5.10、3.6.4 和 3.7.0 之前的版本中，跟随者启动时不一定会写快照。\n只有${names.affected(sids)}不是从 3.4 升级来的，才按以下方法处理。`;

const diskProblems: Record<Exclude<DiskProblem, "broken">, string> = {
  full: "磁盘已满",
  "read-only": "磁盘是只读的",
  denied: "没有写入权限",
  unreadable: "没有读取权限",
  gone: "所在的目录不存在",
  sealed: "这些文件是只读的",
  relative: "目录写的是相对路径",
};

const caveats: Record<DataCaveat, { what: string; effect: string; fix: string }> = {
  "skipped-snapshot": {
    what: "有一个快照已损坏或不完整",
    effect: "服务器启动时会跳过这个文件。",
    fix: "写快照时进程崩溃可能造成这种情况。如果没有崩溃过，请检查磁盘。",
  },
  "unread-records": {
    what: "有一个事务日志的中间部分已损坏",
    effect: "该服务器可以启动，但会忽略这个文件的其余内容，其中可能有已经确认过的写入。",
    fix: "启动该服务器之前，先把这个文件复制到安全的地方，并检查磁盘。",
  },
  "no-logs": {
    what: "有快照，但没有事务日志",
    effect: "同步之后还没有写入时，这是正常的；否则说明没有读到最新的写入。",
    fix: "如果该服务器另有 dataLogDir，且其中有 log.* 文件，请一并给出那个目录。",
  },
  suffix: {
    what: "会加载一个名字带额外后缀的文件",
    effect: "即使它只是备份，ZooKeeper 3.5 及以后的版本也会把它当作数据。",
    fix: "请确认这个文件确实应该被加载。",
  },
  "long-record": {
    what: "有一个事务超过了 jute.maxbuffer 的默认值",
    effect: "使用默认上限时，该服务器无法启动。",
    fix: "请确认所有服务器都把 jute.maxbuffer 调大到了同一个值。",
  },
  "temporary-epoch": {
    what: "的 epoch 取自 currentEpoch.tmp",
    effect: "该服务器可以启动，但 3.5.10、3.6.3 和 3.7.1 之前的版本除外。",
    fix: "如果用的是这些旧版本，请先升级 ZooKeeper。",
  },
  "updating-epoch": {
    what: "有 updatingEpoch 文件",
    effect: "有了这个文件，即使 currentEpoch 太旧，ZooKeeper 3.4.6 到 3.4.14 也能启动。",
    fix: "如果用的是这些版本，可以忽略关于 currentEpoch 的错误。",
  },
};

export const messages = {
  "data-hole": {
    what: ({ sids, severity, after, upTo }, names) =>
      severity === "error"
        ? `${names.first(sids)}的数据有缺口：缺少 zxid ${after} 之后、直到 ${upTo} 的写入。`
        : `${names.first(sids)}的数据可能有缺口：zxid 为 ${upTo} 的快照已损坏，而其他文件从 ${after} 直接跳过了这个 zxid。`,
    effect: ({ stopsNewerReleases }) =>
      `该服务器缺少这些写入也会照常启动${stopsNewerReleases ? "（3.9.4 及以后的版本会拒绝启动）" : ""}。它可能当选，然后用不完整的数据提供服务。跟随 Leader 也未必能补上缺口。`,
    fix: (finding, names) =>
      advice`${finding.dataAdvice?.action === "replace" ? "如果集群已经停机，暂时只启动其他服务器。" : ""}${repairData(names, finding)}`,
  },
  "newest-data": {
    what: ({ severity, sids, directories, zxid, incomplete }, names) => {
      const warning = severity === "warning" ? "这些数据目录无论按什么顺序启动，都会丢失也许已经确认过的写入。" : "";
      const usable = incomplete.length > 0 ? "可用" : "";
      const where = sids.length > 0 ? `${names.affected(sids)}上` : ` ${list(directories)} 中`;
      return `${warning}在已读取的${usable}数据中，最新的在${where}，直到 zxid ${zxid}。`;
    },
    effect: ({ incomplete, diverged, withoutData }) =>
      [
        "如果集群已经停机，最先过半的那些服务器决定哪份数据留下来。",
        incomplete.length > 0 ? `${list(incomplete)} 中可能有更新的写入。` : "",
        diverged.length > 0 ? `最新的数据可能缺少 ${list(diverged)} 中较早的写入。` : "",
        withoutData.length > 0 ? `${list(withoutData)} 中没有读到数据。` : "",
      ].join(""),
    fix: ({ severity, inputs }, _, { hasStartOrder }) => {
      const explain = command(formatShellCommand(["explain", ...inputs]));
      if (severity === "warning")
        return advice`先不要启动已停止的服务器。查看哪些写入会丢失，以及能否保住：\n${explain}`;
      if (hasStartOrder) return advice`按下面的启动顺序操作。查看其他顺序会丢失哪些写入：\n${explain}`;
      return advice`启动已停机的集群之前，先查看哪些服务器必须先启动：\n${explain}`;
    },
  },
  "data-caveat": {
    what: ({ sids, caveat }, names) =>
      `${sids.length > 1 ? names.subject(sids) : names.first(sids)}${caveats[caveat].what}。`,
    effect: ({ caveat }) => caveats[caveat].effect,
    fix: ({ caveat }) => caveats[caveat].fix,
  },
  database: {
    what: ({ sids, problem, reason, assumesLayout, isLastLog, first }, names) => {
      if (isLastLog && !first) return `${names.first(sids)}的最后一个事务日志是空文件，磁盘写满可能导致这种情况。`;
      if (problem === "epoch-large") return `${names.first(sids)}的纪元（epoch）已达到上限（${reason}）。`;
      const quoted = quotesException.has(problem) && reason !== "" ? `（${reason}）` : "";
      const condition = assumesLayout ? "（除非是复制时合并了它的目录）" : "";
      return `${names.first(sids)}无法加载数据${condition}：${databaseProblems[problem]}${quoted}。`;
    },
    effect: ({ problem, isLastLog, first }) => {
      if (isLastLog && !first)
        return "在 3.9.3 之前的版本中，该服务器无法启动。从 3.9.3 起，服务器会删掉这个空文件并启动。";
      return problem === "epoch-large"
        ? "该服务器能启动，但下一个纪元超出了 zxid 的范围，所以由它参与选出的 Leader 无法被跟随。"
        : "该服务器无法启动。";
    },
    fix: (finding, names) => {
      const { sids, leader } = finding;
      const name = names.affected(sids);
      const repair = repairData(names, finding);
      switch (chooseDatabaseFix(finding)) {
        case "remove-empty":
          return removeEmptyLogs(names, sids, finding.empty);
        case "too-long":
          return advice`检查是否调大过 jute.maxbuffer，或其他服务器是否报出同样的长度。\n如果是，就在所有服务器上把系统属性 jute.maxbuffer 调到比该长度大（SERVER_JVMFLAGS），再${start(names, sids, `启动${name.trimEnd()}`)}。\n如果不是，或仍然报错，数据文件可能已损坏。${repair}`;
        case "newer":
          return advice`用写入数据的那个版本${start(names, sids, `启动${name.trimEnd()}`)}：降级之后，旧版本读不了新的事务。`;
        case "mixed-up":
          return sortDataFiles(names, sids);
        case "other":
          return advice`先解决错误信息指出的问题，再${start(names, sids, `启动${name.trimEnd()}`)}。只有仍然报错时，才执行下面的步骤。${repair}`;
        case "load-with-gap":
          return loadLogWithGap(names, sids);
        case "copy-from-leader":
          return advice`${names.of(leader)} 是 Leader。${repair}`;
        case "no-snapshot":
          return advice`${trustEmptySnapshotFix(names, sids)}${repair}`;
        case "cut-short":
          return advice`如果${name}有 0 字节的 log.* 文件，按方案 A 处理；否则按方案 B。\nA：${removeEmptyLogs(names, sids)}\nB：${repair}`;
        case "repair":
          return repair;
      }
    },
  },
  "disk-failed": {
    what: (finding, names) => {
      const { sids, problem, reason, count, runs, thread, severity } = finding;
      const exited = count > 1 ? `，退出了 ${count} 次` : "，已经退出";
      const cannot = `${names.first(sids)}${severity === "warning" ? "此前" : ""}无法`;
      if (isDenialUnproven(finding))
        return `${cannot}创建数据目录${runs || thread ? "" : exited}。最可能的原因是没有权限。`;
      return `${cannot}${problem === "unreadable" ? "读取" : "写入"}文件${runs || thread ? "" : exited}：${problem === "broken" ? reason : diskProblems[problem]}。`;
    },
    effect: ({ severity, runs }) => {
      if (runs) return "该服务器无法持续担任 Leader 或跟随者，或者无法确认写入。";
      return severity === "warning" ? servedAfterRestart : "该服务器不提供服务，也不计入过半。";
    },
    fix: (finding, names) => {
      const { sids, problem, reason } = finding;
      return {
        full: freeDiskSpace(names, sids),
        "read-only": numberSteps([
          "在 dmesg 中查明磁盘为什么变成只读。",
          "修好磁盘，并以读写方式挂载。",
          advice`${start(names, sids, `启动${names.affected(sids).trimEnd()}`)}。`,
        ]),
        sealed:
          "请在报错的路径上挂载可写的卷，或去掉启动过程中写入该路径的步骤。存放数据的卷必须是持久卷。容器中的 ConfigMap 不可写；设置了 readOnlyRootFilesystem 时，容器自己的文件也不可写。",
        denied: {
          log: advice`把 ZOO_LOG_DIR 设为运行 ZooKeeper 的用户可写的目录，再${start(names, sids, `启动${names.affected(sids).trimEnd()}`)}。`,
          config: advice`让运行 ZooKeeper 的用户能写入该文件及其所在目录（chown），或在那里挂载可写的卷，再${start(names, sids, `启动${names.affected(sids).trimEnd()}`)}。`,
          data: advice`把 dataDir 和 dataLogDir 的属主设为运行 ZooKeeper 的用户（chown；在 Kubernetes 中用 fsGroup），再${start(names, sids, `启动${names.affected(sids).trimEnd()}`)}。`,
          "new-folder": advice`创建报错中的目录，并把 dataDir 和 dataLogDir 的属主设为运行 ZooKeeper 的用户（chown；在 Kubernetes 中用 fsGroup）。如果无法创建，请检查磁盘是否只读或已满，以及路径中是否有一级是文件。然后${start(names, sids, `启动${names.affected(sids).trimEnd()}`)}。`,
        }[classifyDeniedFile(reason)],
        unreadable: advice`用 root 启动过一次，就可能留下只有 root 能读的文件。不要删除数据。${numberSteps([advice`把 dataDir、dataLogDir 及其中所有文件的属主设为运行 ZooKeeper 的用户（${command("chown -R")}）。`, advice`用该用户${start(names, sids, `启动${names.affected(sids).trimEnd()}`)}。`])}`,
        gone: advice`查明目录是被谁删掉的，例如系统会清理 /tmp，所以 dataDir 不能放在那里。${repairData(names, finding, "把 dataDir（和 dataLogDir）改到不会被清理的新的空目录，并在新的 dataDir 中写好 myid 文件。下一步针对的是原来的目录。")}`,
        relative:
          "在 dataDir（和 dataLogDir）中写绝对路径，例如 /var/lib/zookeeper：相对路径取决于启动时所在的目录。该目录的属主要设为运行 ZooKeeper 的用户。",
        broken: advice`修好磁盘，再${start(names, sids, `启动${names.affected(sids).trimEnd()}`)}。`,
      }[problem];
    },
  },
  "disk-full": {
    what: ({ sids, hosts, mounts }, names) => `${names.machines(sids, hosts)}上挂载在 ${list(mounts)} 的磁盘已满。`,
    effect: () => "向已满的磁盘写数据的服务器会退出，而且无法再启动。",
    fix: ({ sids, hosts }, names) => freeDiskSpace(names, sids, hosts),
  },
  "no-database": {
    what: ({ sids }, names) =>
      `${names.opening(sids)}不能投票：数据库是空的，而 db.autocreate=false 不允许没有数据的服务器投票。`,
    effect: () => "缺少这些选票就选不出 Leader，尽管各台服务器之间可以通信。",
    fix: () =>
      advice`如果本来有数据，不要初始化：先确认 dataDir 是正确的目录，磁盘已经挂载。只有全新的集群才执行下面的步骤：${initializeEnsemble()}`,
  },
  "slow-disk": {
    what: ({ sids, longestMs, count, lost }, names) =>
      `${names.subject(sids)}的磁盘慢：写事务日志${count === 1 ? "用了" : "最长用了"} ${duration(longestMs)}${lost ? `，Leader ${names.of(lost.leader)} 在 ${timeOf(lost.at)} 失去了跟随者` : ""}。`,
    effect: () => "写入变慢。如果一次写入的耗时超过 syncLimit 个 tick，跟随者就会断开连接。",
    fix: () => "让 dataLogDir 独占一块磁盘，并查明还有哪些进程在写这块磁盘。",
  },
  standstill: {
    what: ({ sids, ms, dataMs, left }, names) => {
      if (!left) return `${names.first(sids)}读写自己的数据用了 ${duration(ms)}。`;
      const why = dataMs === null ? "很可能是关闭过程太慢" : `读写数据用了 ${duration(dataMs)}`;
      return `${names.first(sids)}停滞了 ${duration(ms)}，之后才重新发起选举：${why}。`;
    },
    effect: ({ left }) =>
      left
        ? "这段时间该服务器既不投票，也不提供服务。如果其他服务器需要这一票，就无法过半。"
        : "每次重启或更换 Leader 后，该服务器都可能因读写数据而再次不可用。",
    fix: ({ sids }, names) =>
      advice`查看${names.affected(sids)}在那段时间的磁盘（${command("iostat -x")}）、内存和 swap，以及停顿（GC）。减少要读的数据：调小 snapCount，减少或缩小 znode（mntr 中的 zk_znode_count、zk_approximate_data_size；4lw.commands.whitelist 中要有 mntr）。`,
  },
} satisfies Partial<Messages>;
