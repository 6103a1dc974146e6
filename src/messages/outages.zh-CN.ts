import type { Outage } from "../trace/trackers/outages.ts";
import { padAfterChinese, servers } from "./grammar.zh-CN.ts";
import type { OutageMessages } from "./outages.en.ts";
import {
  formatOutagePhases,
  type OutagePhaseMessages,
  type RevivedOutages,
  splitOutages,
  sumOutages,
} from "./outages.ts";

const parts: OutagePhaseMessages = {
  noticed: (ms, patience) => `${ms} ms 后才发现${patience && `（${patience}）`}`,
  tooFew: (ms) => `${ms} ms 等到足够多的服务器恢复`,
  vain: (ms) => `${ms} ms 用于未能开始服务的 Leader`,
  votes: (ms) => `投票 ${ms} ms`,
  wait: (ms) => `等待 ${ms} ms`,
  serving: (ms, leader) => `再过 ${ms} ms S${leader} 开始服务`,
};

function timeText(outages: readonly Outage[]): string {
  const { ms, times, areAllEqual, isLowerBound } = sumOutages(outages);
  const time = `${isLowerBound ? "至少 " : ""}${ms} ms`;
  return times === 1
    ? `中断${padAfterChinese(time)}`
    : `中断 ${times} 次，${areAllEqual ? "每次" : "共"}${padAfterChinese(time)}`;
}

function revivedText({ sids, endedByServers, ms, times, areAllEqual }: RevivedOutages): string {
  const who = sids.length > 0 ? ` ${servers(sids)} ` : "足够多的服务器";
  const time = ms === "0" ? "" : `后${areAllEqual ? "" : "最多"} ${ms} ms`;
  return `中断${times === 1 ? "，" : ` ${times} 次，每次`}直到${who}恢复${endedByServers ? "" : "连接"}${time}`;
}

export const messages: OutageMessages = {
  noService: (outages) => {
    const { timed, revived } = splitOutages(outages);
    const texts = [timed.length > 0 ? timeText(timed) : [], revived ? revivedText(revived) : []].flat();
    return `${outages.some(({ hadReads }) => hadReads) ? "写入" : "读写"}${texts.join("；又")}`;
  },
  outage: (outage, patience) =>
    `${messages.noService([outage])}：${formatOutagePhases(outage, patience, parts).join("，")}`,
};
