import { formatShellCommand } from "../../../core/text/shell-quote.ts";
import type { ReasonToCompare, UnsafeVoter } from "../model/start-order.ts";
import { advice, command } from "./advice.ts";
import { askForDisks, backUp, cautionIfWiped } from "./save-data.zh-CN.ts";
import type { startOrderMessages as english } from "./start-order.en.ts";
import { askMode } from "./steps.zh-CN.ts";

const losses: Record<UnsafeVoter["why"], string> = {
  emptied: "启动时没有数据",
  older: "启动时的数据比原有的少",
  "no-folder": "的数据目录可能已丢失",
  "full-disk": "可能因磁盘写满而丢失了写入",
};

const reasons: Record<ReasonToCompare, string> = {
  elected: "这样的服务器可能已经参与选出过 Leader，其他服务器重新加入时，即使数据较新也会被覆盖。",
  damaged: "有一台存有数据的服务器无法重新加入。",
  "none-intact": "无法确定哪台投票服务器的数据是完整的。",
  unclear: "从输入中看不出由哪些服务器凑成过半才安全。",
};

export const startOrderMessages: typeof english = {
  readFirst: "启动或修复任何服务器之前，先看下面的启动顺序。",
  heading: (why) => `启动顺序：直接启动可能丢失写入。${why}`,
  loss: (why, sids, names) => `${names.subject(sids)}${losses[why]}。`,
  disksDiffer: "有些服务器缺少其他服务器磁盘上已有的写入。",
  startNone: (why) => `暂时不要启动或重启任何服务器。${reasons[why]}`,
  checkNoLeader: advice`如果现在已经有 Leader（${askMode}），不要继续，改用所有服务器的最新日志重新诊断。`,
  onlyWithoutLeader: advice`确认现在没有 Leader（${askMode}）。以下步骤只适用于已停止服务的集群。`,
  stop: (sids, names) => `停止 ${names.of(sids)}（如果还在运行），并防止自动重启。`,
  stopAll: "停止所有服务器，并防止自动重启。",
  repair: "按上面的解决方法排除故障，但先不要启动任何服务器。需要重启的服务器，先只停止。",
  startKept: (sids, names) =>
    `确认 ${names.of(sids)} 的数据（version-2）还在。启动 ${names.of(sids)}（如果没有运行）。`,
  startOnly: (sids, names) => `只启动 ${names.of(sids)}（如果没有运行）。`,
  recoverDisks: (sids, names) =>
    `有些写入可能只保存在 ${names.of(sids)} 的磁盘上，所以先设法找回这些数据。哪台找回了全部数据，就启动哪台。从备份恢复的不算。`,
  add: (sids, quorum, names) =>
    `确认至少有一台服务器在运行，并且没有哪台启动失败。如果运行中的投票服务器不足 ${quorum} 台，就从 ${names.of(sids)} 中逐台启动，够数即止，不要多启动。`,
  startRest: "等待选出 Leader，最多等 5 分钟。有了 Leader 之后，再逐台启动其余服务器。",
  otherwise: "如果某项确认没有通过，或没有选出 Leader，不要再启动服务器，先比较数据：",
  save: backUp("每台服务器"),
  compare: (names) => advice`${askForDisks(names, undefined)}然后按那份报告操作。`,
  askDisks: (inputs) =>
    advice`只按数据目录的分析结果启动服务器：${command(formatShellCommand(["explain", ...inputs]))}`,
  ifWiped: cautionIfWiped,
  keepOrder: "只能按下面的启动顺序启动或重启服务器。",
  repairFirst:
    "先按本报告中保存所有服务器数据的那条建议操作，在此之前不要启动或重启任何服务器：启动可能覆盖某些写入仅有的副本。",
};
