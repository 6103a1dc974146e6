import { orderedLabel } from "../../messages/format-server-lists.ts";
import { servers } from "../../messages/grammar.zh-CN.ts";
import type { ZnodeElectionTableMessages } from "./election-table.en.ts";

export const texts: ZnodeElectionTableMessages = {
  woken: "被唤醒",
  creates: "创建",
  late: "晚了",
  cutOff: "被隔离",
  waits: "等待",
  watches: "watch",
  watchesWhom: (sid) => `watch S${sid}`,
  first: "队首",
  refuses: "拒绝",
  leads: "LEADER",
  controls: "控制器",

  service: "ZooKeeper",
  lineOf: "znode 队列",
  znodeOf: (sid, epoch) =>
    sid === null ? "没有 znode" : epoch === undefined ? `S${sid} 的 znode` : `S${sid}，epoch ${epoch}`,
  line: (sids, longest) =>
    sids.length === 0 ? "没有 znode" : `${orderedLabel(sids.slice(0, longest))}${sids.length > longest ? " …" : ""}`,

  ends: (sid, why) => (why === "session-expired" ? `S${sid} 的会话过期` : `S${sid} 的 znode 删除`),
  race: (sids) => `${sids.length} 台争抢`,
  controlsNow: (sids) => `${servers(sids)} 成为控制器`,
  leadsNow: (sids) => `${servers(sids)} 成为 Leader`,
  oldMessages: (sid) => `S${sid} 迟到的消息`,
};
