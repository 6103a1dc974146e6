import type { Assumption, FirstQuorum } from "../../core/down-ensemble.ts";
import { list, nameWrites, servers } from "../../core/messages/grammar.zh-CN.ts";
import { logTool, rebuildSteps, stopEverything } from "../../core/messages/rebuild.zh-CN.ts";
import type { ZxidRange } from "../../core/trace/format/events.ts";
import { shortZxid } from "../../core/zxid.ts";
import type { QuorumMessages } from "./messages.en.ts";
import type { StartOrder } from "./start-plan.ts";

const maxRanges = 4;

function ranges(all: readonly ZxidRange[]): string {
  const shown = all
    .slice(0, maxRanges)
    .map(([first, last]) => (first === last ? shortZxid(first) : `${shortZxid(first)} 到 ${shortZxid(last)}`));
  return all.length > maxRanges ? `${shown.join("、")} 等` : list(shown);
}

function lacked({ lacks, mayLackMore, hasHole, assumes }: FirstQuorum): string {
  if (lacks.length > 0) return mayLackMore ? `至少 ${ranges(lacks)}` : ranges(lacks);
  if (hasHole || mayLackMore) return "未知";
  return assumes.includes("snapshots-agree") ? "无，前提是各快照中较早的写入一致" : "无";
}

const conditions: Record<Assumption, string> = {
  "all-voters-given": "参与投票的只有这些服务器",
  "snapshots-agree": "各自快照中较早的写入彼此一致",
};

function order({ stopped, first, later }: StartOrder): string {
  const then = later.length > 0 ? `然后再启动 ${servers(later)}。` : "";
  return `停止 ${servers(stopped)}（如果还在运行）。先只启动 ${servers(first)}，等待选出 Leader。${then}`;
}

export const messages = (program: string): QuorumMessages => ({
  order,
  doNotStart: "先不要启动服务器。",
  rescue: ({ source, withHigherEpoch }) => {
    const why =
      withHigherEpoch.length > 0
        ? ` ${servers(withHigherEpoch)} 的 epoch 更大，所以它无法当选`
        : "没有哪种启动顺序能保证它当选";
    return `S${source} 拥有已读到的全部写入，但${why}。要保住这些写入，请把它的数据交给每台服务器：`;
  },
  giveUp: (start) =>
    start
      ? `如果可以放弃这些写入，先复制各个 version-2 目录，再按下面的顺序启动。${order(start)}`
      : "如果可以放弃这些写入，先复制各个 version-2 目录，再按任意顺序启动服务器。",
  chooseSource: "从磁盘上看不出哪台服务器拥有全部写入。要保留某一台的数据，并丢弃它没有的写入：",
  chooseSide: ({ sid, others }) =>
    `没有哪种启动顺序能保住全部写入：${servers(others)} 与 S${sid} 在相同的 zxid 下记录了不同的写入。很可能有服务器被清空过，或以单机模式运行过。除非 Leader 恰好发送快照，否则双方加入同一集群后数据仍然不同。ZooKeeper 无法合并它们，所以必须选择一方：`,
  copy: (sid, zxid, readFrom) => `S${sid} 的数据到 zxid ${shortZxid(zxid)} 为止（${readFrom}）。`,
  choose: (copies) =>
    `选定要保留数据的那台服务器，下面称为数据来源。它的数据不能有缺口。${copies.join("")}要查看写入，请用 ${logTool}打印 log.* 文件。`,
  rebuild: (rebuild) => [stopEverything, ...rebuildSteps(rebuild)],
  seeRebuild: `如果是这样，先不要启动服务器：“${program} rules rebuild”说明了如何保留其中一台的数据。`,
  checkLogs: (sids) =>
    `没有找到 ${servers(sids)} 的事务日志。如果漏掉了 dataLogDir，请不要继续，先把该目录也一并给出。`,
  noQuorum: "能启动的服务器太少，无法过半。",
  onlyHoles: "先不要启动服务器：无论哪些服务器先过半，选出的 Leader 的数据都有缺口。",
  unread: (sids) => `无法确定哪台服务器的数据最新，因为读不到 ${servers(sids)} 的数据。`,
  partlyRead: (sids) => `无法确定哪台服务器的数据最新，因为 ${servers(sids)} 的事务日志已损坏，有一部分读不到。`,
  withoutLogs: (sids) => `无法确定安全的启动顺序，因为没有找到 ${servers(sids)} 的事务日志。`,
  unverified: (leader, sids) =>
    `无法确定安全的启动顺序：部分写入只在快照里，看不出 S${leader} 是否有 ${servers(sids)} 的写入。有服务器宕机过或落后时，这很常见。但如果有服务器被清空过，或以单机模式运行过，启动就可能删掉已确认的写入。`,
  onlyReadData: "以下建议只依据已读到的 zxid。",
  otherOrderLoses: "换一种顺序，或者同时启动所有服务器，都可能丢失也许已经确认过的写入。",
  tooFewDisks: "要找出安全的启动顺序，请同时给出其他服务器的数据目录。",
  anyOrder: (assumes) => {
    const condition = assumes.length > 0 ? `如果${assumes.map((one) => conditions[one]).join("，且")}，` : "";
    return `${condition}服务器可以按任意顺序启动：无论哪些先过半，选出的 Leader 都有这些磁盘上的全部写入。`;
  },
  exclude: (sids) => `最先过半的服务器中不能有 ${servers(sids)}：其数据不是最好的，却会当选。`,
  include: (sids, only) => {
    const who = sids.length > 1 ? "它们" : "它";
    const why = only.length > 0 ? `只有${who}有 ${nameWrites(ranges(only))}` : `${who}的数据最新`;
    return `最先过半的服务器中必须有 ${servers(sids)}${sids.length > 1 ? " 中的一台" : ""}：${why}。`;
  },
  downWithMore: (sids) => `以下建议不含已宕机的 ${servers(sids)}，但其磁盘上有 Leader 缺少的写入。`,
  alwaysLacks: ({ leader, lacks }, down) => {
    const without = down.length > 0 ? `少了 ${servers(down)}，就` : "";
    return `${without}没有哪个 Leader 拥有全部写入：即使是 S${leader}，也缺少 ${nameWrites(ranges(lacks))}。`;
  },
  diskColumns: ["", "epoch", "最后的 zxid", "目录", "读自"],
  cannotStart: "无法启动",
  noData: "没有数据",
  readFrom: (snapshot, transactions, hasHole) => {
    const parts = [snapshot ?? [], transactions > 0 ? `${transactions} 个事务` : []].flat();
    return `${list(parts)}${hasHole ? "，有缺口" : ""}`;
  },
  quorumColumns: ["最先过半", "Leader", "这些磁盘上有、而 Leader 缺少的写入"],
  servers,
  withEnoughOf: (leader, others) => `S${leader}，加上 ${servers(others)} 中足够多的服务器`,
  lacks: (quorum) => {
    const { leader, hasHole, deletedBy, cannotJoin } = quorum;
    const parts = [lacked(quorum)];
    if (hasHole) parts.push(`S${leader} 会带着缺口提供服务`);
    if (deletedBy.length > 0) parts.push(`${servers(deletedBy)} 加入时可能删掉这些写入`);
    if (cannotJoin.length > 0) parts.push(`${servers(cannotJoin)} 起初无法加入，之后可能删掉这些写入`);
    return parts.join("；");
  },
  mayBeAcknowledged: "Leader 缺少的写入可能已经向客户端确认过。",
  onNoQuorum:
    "拥有 Leader 所缺写入的服务器没有过半。但这些写入仍可能已经确认过：服务器可能丢失过数据、以单机模式运行过，或者是在运行时被复制的。",
  mayKeepInSnapshot: (sids) =>
    `其中一些写入在 ${servers(sids)} 的快照里，可能会留下来。这样的服务器提供的数据会与 Leader 不同（ZOOKEEPER-1549）。`,
  copyFirst: "启动任何服务器之前，先复制各个 version-2 目录。",
  seeLoss: "查看丢失的过程：",
});
