import type { ProtocolElectionTableMessages, ProtocolMessages } from "../en/non-zookeeper-protocols.ts";
import { formatThousands } from "../message-helpers/format-numbers.ts";
import { formatPartitionSide } from "../message-helpers/format-server-lists.ts";
import { list, padAfterChinese, padBeforeChinese, padWithinChinese, servers } from "./grammar.ts";

/** Simplified Chinese messages shared by the tables and explanations of all protocols except ZooKeeper's own. */
export const zhCN: ProtocolMessages = {
  leader: "Leader",
  servers: (count) => `${count} 台服务器`,
  inOffice: (office, sid) => `开始时的${padAfterChinese(office)}：S${sid}`,
  end: (office, leader, others, states) => {
    const one = leader === null ? `没有${padAfterChinese(office)}` : `S${leader} 是${padAfterChinese(office)}`;
    const too =
      others.length === 0
        ? ""
        : `，${servers(others)} ${leader === null ? "" : "也"}自认为是${padAfterChinese(office)}`;
    return `最终${padAfterChinese(one)}${too}。${states.map(({ state, sids }) => `${servers(sids)} 为 ${state}`).join("；")}。`;
  },
  atCut: (office, leading) => {
    const [one, ...more] = leading;
    const who = one === undefined ? `没有${padAfterChinese(office)}` : `S${one} 是${padAfterChinese(office)}`;
    return `trace 中断时，${more.length > 0 ? `${servers(leading)} 都自认为是${padAfterChinese(office)}` : who}。`;
  },
  upToCut: (at) => (at === undefined ? "到 trace 中断为止" : `${at}，到 trace 中断为止`),
  today: "如今的版本",
  lines: (lines) => `第 ${list(lines)} 行`,
  manyLines: (count, first, last) => `第 ${first} 到 ${last} 行中的 ${count} 行`,
};

/** Simplified Chinese messages of the election table, shared by all protocols except ZooKeeper's own. */
export const protocolElectionTable: ProtocolElectionTableMessages = {
  waits: "等待",
  cutOff: "被隔离",
  split: (sides) => `分区 ${sides.map(formatPartitionSide).join(" | ")}`,
  elected: (sids) => `${servers(sids)} 当选`,
  stepsDown: (sids) => `${servers(sids)} 退位`,
  stillLeads: (sids) => `${servers(sids)} 仍然在任`,

  failsInOffice: (office, leader, others) =>
    `${padBeforeChinese(office)}S${leader} 宕机${others.length === 0 ? "" : `，${servers(others)} 也宕机`}`,
  becomes: (office, sid) => `S${sid} 成为${padAfterChinese(office)}`,
  stays: (office, sid) => `${padBeforeChinese(office)}仍是 S${sid}`,
  isInTheEnd: (office, sid) => `最后的${padWithinChinese(office)}是 S${sid}`,
  nobody: (office) => `没有${padAfterChinese(office)}`,
  several: (office, sids) => `同时有 ${sids.length} 个${padAfterChinese(office)}：${servers(sids)}`,

  overlap: (office, sids, ms) =>
    `同时有 ${sids.length} 个${padAfterChinese(office)}：${servers(sids)}，${ms === undefined ? "直到最后" : `持续 ${formatThousands(ms)} ms`}。`,
  vacancy: (office, times) => {
    const total = `${formatThousands(times.reduce((sum, ms) => sum + ms, 0))} ms`;
    return times.length === 1
      ? `${total} 内没有${padAfterChinese(office)}。`
      : `有 ${times.length} 次没有${padAfterChinese(office)}，共 ${total}。`;
  },
  vacantFromThen: (office) => `此后一直没有${padAfterChinese(office)}。`,
};
