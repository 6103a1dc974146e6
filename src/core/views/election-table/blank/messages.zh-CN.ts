import { servers } from "../../../messages/grammar.zh-CN.ts";
import type { BlankMessages } from "./messages.en.ts";

const verbs: Readonly<Record<string, string>> = { fail: "宕机", pause: "暂停", resume: "继续运行", wipe: "换上空磁盘" };

export const messages: BlankMessages = {
  task: "先按 (sid, zxid) 填写每张选票，再填写每台服务器的状态",
  onlyAnswer: "每个空只填答案。",
  rounds: "第 1 轮填互相比较之前的选票，第 2 轮填比较之后的选票。",
  counts: "“得票”一栏填得票最多的服务器有几票。",
  states: "状态填 LEADING、FOLLOWING 或 LOOKING（找不到有过半支持的 Leader）。",
  laterSteps: "仍处于 LOOKING 的服务器，到下一步时保留原来的选票。",
  dash: "服务器宕机、暂停或不投票时，填“-”。",
  taskLabel: "题目：",
  firstVote: "初始选票",
  observers: (sids) => `${servers(sids)} 是观察者（填 OBSERVING，不填 FOLLOWING）。`,
  unfinishedWrite: (count, reach) => {
    if (reach.length === 0) return `${count} 次写入，仅 Leader 有`;
    return `${count} 次写入，Leader 只发给 ${servers(reach)}`;
  },
  leaderStep: (kind, leaders, others) => {
    const oldLeaders = leaders === 1 ? "上一任 Leader" : `前 ${leaders} 任 Leader`;
    const who = kind === "fail" || kind === "pause" ? "Leader" : oldLeaders;
    return `${who}${others.length === 0 ? "" : ` 和 ${servers(others)}`} ${verbs[kind] ?? "重启"}`;
  },
};
