import { texts as electionTable } from "../../messages/election-table.zh-CN.ts";
import { servers } from "../../messages/grammar.zh-CN.ts";
import { parseSidList } from "../../trace/trackers/leadership-tracker.ts";
import type { ShortFactMessages } from "../presenter.ts";
import { texts as inTable } from "./election-table.zh-CN.ts";
import type { RaftFact } from "./explain/explanation-types.ts";

export const texts: ShortFactMessages<RaftFact> = {
  ...inTable.reasons,
  leads({ leader, term, votes, of, behind, split }) {
    if (votes.length < 2) return `Leader 是 S${leader}：有投票权的只有它一台。`;
    const why = split > 0 ? `它在 term ${term} 最先拉票；此前选票被瓜分。` : "在日志够新的候选者中，它最先拉票。";
    const earlier = behind.length > 0 ? `${servers(behind)} 拉票更早，但日志较旧。` : "";
    return `Leader 是 S${leader}：${servers(votes)} 都投给它，${of} 票中的 ${votes.length} 票。${why}${earlier}`;
  },
  "leads-late": ({ leader, votes, of }) =>
    `Leader 是 S${leader}：${servers(votes)} 都投给它，${of} 票中的 ${votes.length} 票。这些票是它先前拉的，现在才到。`,
  "still-leads": ({ leader, term }) => `Leader 仍是 S${leader}，term ${term}：没有其他服务器当选。`,
  "too-few": ({ up, of, need }) =>
    `没有 Leader：需要 ${of} 票中的 ${need} 票，而有投票权的服务器${up === 0 ? "一台都不在线" : `只有 ${up} 台在线`}。`,
  step: ({ action }) =>
    `${Array.isArray(action["partition"]) ? electionTable.sides(action["partition"].map(parseSidList)) : electionTable.step(action, undefined)}。`,
  "leader-gone": ({ alone }, isNew) =>
    alone || !isNew("gone") ? undefined : "跟随者不会收到通知，只能各自等待随机的选举超时到期。",
  likewise: () => undefined,
  late: () => undefined,
  quiet: ({ leader }) => (leader === undefined ? undefined : `Leader 仍是 S${leader}。`),
  "two-leaders": ({ old, leader }) =>
    `S${old} 不知道 S${leader} 已经当选，仍以为自己是 Leader；但它得不到过半确认，无法提交写入。`,
  "no-op": ({ leader, index, commits }, isNew) =>
    commits === undefined || index === 1 || !isNew("no-op")
      ? undefined
      : `S${leader} 上任后先追加一个空条目 ${index}：过半的服务器有了它，此前的条目也随之提交。`,
  "not-up": ({ leader }) => `S${leader} 当选时不在线`,
  "heard-another": ({ leader, other }) => `和 Leader S${other} 一起被隔离，没有收到 S${leader} 的拉票`,
  "out-of-reach": ({ leader }) => `没有收到 S${leader} 的拉票`,
  deposed: () => "原是 Leader，后来得知更高的 term",
  "log-behind": ({ end, newest }) =>
    `日志较旧（${end.term === newest.term ? `条目 ${end.index} < ${newest.index}` : `term ${end.term} < ${newest.term}`}），得不到过半选票`,
  "too-late": ({ leader, asked }) => (asked ? `拉过票，但票已投给 S${leader}` : `日志够新，但 S${leader} 先来拉票`),
  follows: ({ leader }) => `一直能收到 S${leader} 的消息`,
  contrast: () => "ZooKeeper 不同：当选的是数据最新的候选者（相同则 id 最大），而不是最先拉票的。",
  "contrast-none": () => undefined,
  "pre-vote-today": ({ preVote }) =>
    preVote ? undefined : "etcd 等系统在开始新的 term 之前先进行预投票（pre-vote）。模拟方法：--set raft.preVote=true",
  "left-out": () => undefined,
};
