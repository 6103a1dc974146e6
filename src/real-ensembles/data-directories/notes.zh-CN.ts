import { servers } from "../../core/messages/grammar.zh-CN.ts";
import type { Support } from "../../core/trace/cluster/quorum.ts";
import { counterOf, epochOf, shortZxid } from "../../core/zxid.ts";
import type { DiskMessages } from "./notes.en.ts";

const refusalReasons: Record<Parameters<DiskMessages["refuses"]>[1]["reason"], (file: string) => string> = {
  "mixed-up": (file) => `服务器另有 dataLogDir，而 ${file} 放错了目录（除非是复制时合并了它的目录）`,
  snapshot: (file) => `${file} 已损坏，也没有其他快照可以加载`,
  "no-snapshot": (file) => `有 ${file}，却没有快照（3.4 可以启动，设置 snapshot.trust.empty=true 也可以）`,
  log: (file) => `${file} 已损坏`,
  "empty-log": (file) => `${file} 是空文件`,
  "empty-last-log": (file) => `${file} 是空文件（3.9.3 及以后的版本会删掉它并启动）`,
  "epoch-file": (file) => `${file} 的内容不是数字`,
  "current-epoch": (file) => `${file} 比最后的 zxid 还旧`,
  "accepted-epoch": () => "它的 acceptedEpoch 小于 currentEpoch",
};

function needed({ need, unit }: Support): string {
  return unit === "groups" ? `需要 ${need} 个组` : `需要 ${need} 票`;
}

export const messages = (program: string): DiskMessages => ({
  assumedMembers: (directories, support) =>
    `共 ${directories} 个目录，因此假定有 ${support.of} 台服务器参与投票，${needed(support)}。如果不止这些，请加上 zoo.cfg 或 --servers。`,
  knownMembers: (source, support) => `成员以 ${source} 为准，${needed(support)}。`,
  missing: (sids) => `没有给出 ${servers(sids)} 的数据，其中可能有更新的写入。这里按宕机处理。`,
  refuses: (sid, { reason, file, values }) =>
    `S${sid} 无法启动：${refusalReasons[reason](file)}${values === undefined ? "" : `（${values}）`}。这里按宕机处理；它的文件中可能有更新的写入。`,
  abstains: (sid) => `S${sid} 没有数据，又设置了 db.autocreate=false，所以不能投票。这里按宕机处理。`,
  hole: (sid, { after, upTo, file }) => {
    const from = after === 0n ? "" : ` ${shortZxid(after)} 之后、`;
    if (counterOf(upTo) === 0) {
      return `S${sid} 的数据可能有缺口：它无法加载 ${file}，可能缺少${from || " "}epoch ${epochOf(upTo)} 之前的写入。`;
    }
    return `S${sid} 的数据有缺口：它缺少${from}直到 ${shortZxid(upTo)} 的写入，却会照常启动（见 ${file}）。`;
  },
  holeStays: (sid) =>
    `S${sid} 加入集群后，缺口也未必能补上。启动它之前，请对它的目录运行 ${program} diagnose，并按步骤处理。`,
  hiddenLoss: "实际丢失的写入可能比模拟显示的多：模拟只比较 zxid，而这些磁盘上的 zxid 不能证明服务器有哪些写入。",
  reusedZxids: `有些服务器在相同的 zxid 下记录了不同的写入，加入集群后数据仍可能不同。启动之前，请先按 ${program} explain 给出的步骤处理。`,
  equalLoadingTimes: `这次模拟假定各服务器加载数据一样快。真实的服务器并非如此，请按 ${program} explain 给出的顺序启动。`,
  empty: (sids) => `请确认 ${servers(sids)} 确实没有数据：version-2 被改名，或者是失效的链接时，看起来也是这样。`,
  noLogs: (sid) => `S${sid} 有快照，但没有事务日志。如果它另有 dataLogDir，请一并给出：其中可能有更新的写入。`,
  sidFromName: (sid, directory) => `${directory} 中没有 myid 文件，服务器 ID ${sid} 取自目录名。`,
  remarks: {
    "skipped-snapshot": (file) => `${file} 已损坏或不完整，服务器会跳过它。`,
    "cut-log": (file) => `${file} 的最后一条记录不完整，服务器会忽略这条记录。进程崩溃可能造成这种情况。`,
    "unread-records": (file) => `${file} 的中间部分已损坏。服务器会忽略该文件的其余内容，其中可能还有写入。`,
    suffix: (file) => `${file} 虽然带后缀，服务器仍会加载它。ZooKeeper 3.4 会忽略这个文件。`,
    "long-record": (file) => `${file} 中有一条很长的记录。只有调大 jute.maxbuffer，服务器才能启动。`,
    gap: (file) => `${file} 之前有缺口，ZooKeeper 3.9.4 及以后的版本会拒绝启动。`,
    "temporary-epoch": (file) => `epoch 取自 ${file}。3.5.10、3.6.3 和 3.7.1 之前的版本会拒绝启动。`,
    "updating-epoch": (file) => `因为有 ${file}，ZooKeeper 3.4.6 到 3.4.14 仍然可以启动。`,
  },
});
