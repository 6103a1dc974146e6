import { list, servers } from "../../messages/grammar.zh-CN.ts";
import type { ZxidRange } from "../../trace/format/events.ts";
import { shortZxid } from "../../zxid.ts";
import type { QuorumMessages } from "./messages.en.ts";
import type { FirstQuorum } from "./quorums.ts";

const maxRanges = 4;

function ranges(all: readonly ZxidRange[]): string {
  const shown = all
    .slice(0, maxRanges)
    .map(([first, last]) => (first === last ? shortZxid(first) : `${shortZxid(first)} 到 ${shortZxid(last)}`));
  return all.length > maxRanges ? `${shown.join("、")} 等` : list(shown);
}

function lacked({ lacks, mayLackMore, hasHole }: FirstQuorum): string {
  if (lacks.length > 0) return mayLackMore ? `至少 ${ranges(lacks)}` : ranges(lacks);
  return hasHole || mayLackMore ? "未知" : "无";
}

export const messages: QuorumMessages = {
  noQuorum: "能启动的服务器太少，无法过半。",
  onlyHoles: "先不要启动服务器：无论哪些服务器先过半，选出的领导者的数据都有缺口。",
  unread: (sids) => `无法确定哪台服务器的数据最新，因为读不到 ${servers(sids)} 的数据。`,
  withoutLogs: (sids) => `无法确定安全的启动顺序，因为没有找到 ${servers(sids)} 的事务日志。`,
  onlyReadData: "以下建议只依据已读到的数据。",
  startedTogether: "这是各服务器同时启动的结果。",
  otherOrderLoses: "换一种启动顺序，就可能丢失也许已经确认过的写入。",
  tooFewDisks: "要找出安全的启动顺序，请同时给出其他服务器的数据目录。",
  anyOrder: "服务器可以按任意顺序启动：无论哪些先过半，选出的领导者都有全部写入。",
  sameLoss: "启动顺序对数据没有影响。",
  exclude: (sids) => `最先过半的服务器中不能有 ${servers(sids)}：其数据不是最好的，却会当选。`,
  include: (sids, only) => {
    const who = sids.length > 1 ? "它们" : "它";
    const why = only.length > 0 ? `只有${who}有写入 ${ranges(only)}` : `${who}的数据最新`;
    return `最先过半的服务器中必须有 ${servers(sids)}${sids.length > 1 ? " 中的一台" : ""}：${why}。`;
  },
  downWithMore: (sids) => `以下建议不含已宕机的 ${servers(sids)}，但其磁盘上有领导者缺少的写入。`,
  alwaysLacks: ({ leader, lacks }, down) => {
    if (lacks.length === 0) return `即使是 S${leader}，也可能缺少只在其他服务器快照里的写入。`;
    const without = down.length > 0 ? `少了 ${servers(down)}，就` : "";
    return `${without}没有哪个领导者拥有全部写入：即使是 S${leader}，也缺少 ${ranges(lacks)}。`;
  },
  diskColumns: ["", "epoch", "最后的 zxid", "目录", "读自"],
  cannotStart: "无法启动",
  noData: "没有数据",
  readFrom: (snapshot, transactions, hasHole) => {
    const parts = [snapshot ?? [], transactions > 0 ? `${transactions} 个事务` : []].flat();
    return `${list(parts)}${hasHole ? "，有缺口" : ""}`;
  },
  quorumColumns: ["最先过半", "领导者", "领导者缺少的写入"],
  servers,
  withEnoughOf: (leader, others) => `S${leader}，加上 ${servers(others)} 中足够多的服务器`,
  lacks: (quorum) => {
    const { leader, hasHole, deletedBy, cannotJoin } = quorum;
    const parts = [lacked(quorum)];
    if (hasHole) parts.push(`S${leader} 会带着缺口提供服务`);
    if (deletedBy.length > 0) parts.push(`${servers(deletedBy)} 加入时会删掉这些写入`);
    if (cannotJoin.length > 0) parts.push(`${servers(cannotJoin)} 保留这些写入，但无法加入`);
    return parts.join("；");
  },
  mayBeAcknowledged: (unreliable) => {
    const why = `：${servers(unreliable)} 的数据为空、已损坏或不完整，从磁盘上看不出哪些服务器曾经有这些写入`;
    return `领导者缺少的写入可能已经向客户端确认过${unreliable.length > 0 ? why : ""}。`;
  },
  notAcknowledged:
    "领导者缺少的写入都没有到达过半的服务器，所以没有客户端被告知写入成功。前提是参与投票的服务器名单无误，且没有磁盘被清空或从备份恢复过。",
  unverified: (sids, leader) =>
    `${servers(sids)} 的数据止于 S${leader} 的快照之前的 epoch。从磁盘上看不出该快照是否包含其最后几次写入；这里假定包含。`,
  copyFirst: "启动任何服务器之前，先复制各个 version-2 目录。",
  seeLoss: "查看丢失的过程：",
};
