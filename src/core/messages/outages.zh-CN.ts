import type { Outage } from "../trace/trackers/outages.ts";
import { padAfterChinese, servers } from "./grammar.zh-CN.ts";
import type { OutageMessages } from "./outages.en.ts";
import { type RevivedOutages, splitOutages, sumOutages } from "./outages.ts";

function timeText(outages: readonly Outage[]): string {
  const { ms, times, areAllEqual, isLowerBound } = sumOutages(outages);
  const time = `${isLowerBound ? "至少 " : ""}${ms} ms`;
  return times === 1
    ? `中断${padAfterChinese(time)}`
    : `中断 ${times} 次，${areAllEqual ? "每次" : "共"}${padAfterChinese(time)}`;
}

const whatStopped = (hadReads: boolean) => (hadReads ? "写入" : "读写");

const remedies = { start: "启动", restart: "重启", return: "恢复运行", running: "启动或恢复", network: "重新连通" };

function describeRevived(revived: RevivedOutages): string {
  const { sids, endedBy, ms, times, areAllEqual, hadReadsBefore, hadReadsAfter } = revived;
  const what = whatStopped(hadReadsBefore);
  const who = sids.length > 0 ? `${servers(sids)} ` : "足够多的服务器";
  const event = remedies[endedBy];
  const delay = ms === "0" ? "" : `又过了${areAllEqual ? "" : "最多"} ${ms} ms`;
  if (hadReadsAfter && !hadReadsBefore && delay !== "")
    return `${who}${event}之前无法读写，之后${delay}，写入才恢复${times === 1 ? "" : `（共 ${times} 次）`}`;
  if (times === 1) return `${who}${event}后${delay}，${what}才恢复`;
  return `${what}中断 ${times} 次，每次都在${who}${event}后${delay === "" ? "" : `${delay} `}才恢复`;
}

export const messages: OutageMessages = {
  noService: (outages) => {
    const { timed, revived } = splitOutages(outages);
    const what = whatStopped(timed.some(({ hadReads }) => hadReads));
    const texts: string[] = [];
    if (timed.length > 0) texts.push(`${what}${timeText(timed)}`);
    if (revived) texts.push(describeRevived(revived));
    return texts.join("；另外，");
  },
};
