import { servers } from "../../../messages/grammar.zh-CN.ts";
import type { BlankMessages } from "./messages.en.ts";

export const messages: BlankMessages = {
  task: "先按 (sid, zxid) 填写每张选票，再填写每台服务器的状态",
  result: "结果",
  observers: (sids) => `${servers(sids)} 是观察者。`,
  unfinishedWrite: (count, reach) => {
    if (reach.length === 0) return `${count} 次写入，仅 Leader 有`;
    return `${count} 次写入，Leader 只发给 ${servers(reach)}`;
  },
};
