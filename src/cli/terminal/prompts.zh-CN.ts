import { serverLabel } from "../../core/messages/format-server-lists.ts";
import { list, servers } from "../../core/messages/grammar.zh-CN.ts";
import type { PromptMessages } from "./prompts.en.ts";

export const messages: PromptMessages = {
  continue: "（回车：继续，q：结束）",
  screenKeys: "（回车：继续，b：返回，q：结束）",
  onlyKeys: "这里只能使用以下按键：",

  stillRunning: (sids) => `${servers(sids)} 已经在运行。`,
  crashFirst: (sids, step) => `${servers(sids)} 还在运行，请先让它${sids.length > 1 ? "们" : ""}宕机：${step}`,
  incompleteSplit: (step) => `每台服务器都要属于某一侧。请逐台写出，或者把第一侧与其余所有服务器隔开：${step}`,
  noLeader: "现在没有 Leader，请用编号指定服务器。",
  nothingToUndo: "没有可以撤销的步骤。",

  exercise: {
    prompt: (stepsLeft) => (stepsLeft === 0 ? "步数已用完> " : `还剩 ${stepsLeft} 步> `),
    keys: "（h：提示，u：撤销，r：重来，回车：显示答案，s：跳过，b：返回，q：结束）",
    keysAtEnd: "（回车：继续，r：重来，b：返回，q：结束）",
    usage: (examples) => `请输入一个步骤，例如 ${list(examples)}。（h：提示，u：撤销）`,
    usageAfterMiss: "输入 r 重来，输入 u 撤销上一步，或输入 s 跳过。",
    example: (step) => `例如：${step}`,
    hint: (hint) => `提示：${hint}`,
    enterAgain: "再按一次回车将显示答案。",
    undone: "已撤销，回到了这里：",
  },

  play: {
    row: (row, total) => `第 ${row}/${total} 行（回车：继续，?：帮助，q：结束；也可以输入步骤）`,
    end: (example) => `已播完。可再加一步，例如 ${example}（u：撤销，回车：结束）> `,
    moreNotes: (example) => `可再加一步，例如 ${example}（u：撤销，回车：更多说明）> `,
    enterAgain: "再按一次回车将结束演示，并显示可重现这次运行的命令。",
    dropped: (count, isAll) => `这一步取代了${isAll ? "场景原有的步骤" : `后面的 ${count} 步`}，输入 u 可以撤销。`,
    waits: "这一步不能插在这里，将排在剩余各行之后。",
    noCommand: (lastRow) => `在这里加入这一步，就没有命令能重现这次运行。请先跳到第 ${lastRow} 行。`,
    noneRuns: (example) => `还没有服务器在运行。请先启动一台，例如 ${example}`,
    askLater: (lastRow) => `到这里为止的过程无法单独解释。请先跳到第 ${lastRow} 行。`,
    nothingToExplain: "还没有服务器启动，所以没有可解释的内容。",
    values: (label, values) => `${label}：${values.join(", ")}`,
    sides: (sides) => `网络仍处于分区状态：${sides.map(serverLabel).join(" | ")}`,
    noRoom: "窗口太窄，无法显示各服务器当前的 zxid。",
    help: [
      "步骤：fail 1、start 1、pause 1、resume 1、partition 1/2,3、heal、write、wipe 1",
      "也可以用中文：1号宕机、启动1号、恢复网络、写入2条",
      "提问：谁是 Leader？为什么不是 S1？什么是 epoch？",
      "按键：回车（继续）、b（返回）、数字（跳到该行）、u（撤销一步）、q（结束）",
    ],
    notUnderstood: "没有看懂这一行。输入 ? 可以查看步骤、提问和按键。",
    noMatch: "没有找到与这个问题相符的答案。输入 ? 可以查看能问什么。",
    tryIt: "没有找到相符的答案。想知道会怎样，可以直接输入步骤试一试，例如 fail 1",
    otherProtocol: "这次运行的不是 ZooKeeper 自己的选举，以上答案未必适用。",
    more: (command) => `详见：${command}`,
    fromPipe: "来自管道的场景不能再添加步骤，请先把它保存为文件。",
    repeat: "要重现这次运行：",
  },
};
