import type { ProtocolBoardWords } from "../en/other-protocols-board.ts";
import { sideText } from "../shared/lists.ts";
import { grouped } from "../shared/numbers.ts";
import { after, amid, before, servers } from "./grammar.ts";

/** The same in simplified Chinese. */
export const zhCN: ProtocolBoardWords = {
  waits: "等待",
  cutOff: "被隔离",
  split: (sides) => `分区 ${sides.map(sideText).join(" | ")}`,
  elected: (sids) => `${servers(sids)} 当选`,
  stepsDown: (sids) => `${servers(sids)} 退位`,
  stillLeads: (sids) => `${servers(sids)} 仍然在任`,
  inTheEnd: "最后",

  failsInOffice: (office, leader, others) =>
    `${before(office)}S${leader} 宕机${others.length === 0 ? "" : `，${servers(others)} 也宕机`}`,
  becomes: (office, sid) => `S${sid} 成为${after(office)}`,
  stays: (office, sid) => `${before(office)}仍是 S${sid}`,
  isInTheEnd: (office, sid) => `最后的${amid(office)}是 S${sid}`,
  nobody: (office) => `没有${after(office)}`,
  several: (office, sids) => `同时有 ${sids.length} 个${after(office)}：${servers(sids)}`,

  overlap: (office, sids, ms) =>
    `同时有 ${sids.length} 个${after(office)}：${servers(sids)}，${ms === undefined ? "直到最后" : `持续 ${grouped(ms)} ms`}。`,
  vacancy: (office, times) => {
    const total = `${grouped(times.reduce((sum, ms) => sum + ms, 0))} ms`;
    return times.length === 1
      ? `${total} 内没有${after(office)}。`
      : `有 ${times.length} 次没有${after(office)}，共 ${total}。`;
  },
  vacantFromThen: (office) => `此后一直没有${after(office)}。`,
};
