import { texts as electionTable } from "../../messages/election-table.zh-CN.ts";
import { formatThousands } from "../../messages/format-numbers.ts";
import { describePartition, type SessionShortMessages } from "./explain-short.en.ts";

export const texts: SessionShortMessages = {
  step: (action, command) =>
    `${command ?? describePartition(action, electionTable) ?? electionTable.step(action, undefined)}。`,
  facts: {
    step: ({ action }) => texts.step(action),
    expired({ sid, crashed, since, timeout, znodes }, isNew) {
      const gone = znodes === 0 ? "" : `，它的${znodes === 1 ? "" : ` ${formatThousands(znodes)} 个`} znode 随之删除`;
      const when = crashed ? `宕机后 ${formatThousands(since)} ms` : `本步开始后 ${formatThousands(since)} ms`;
      if (!isNew("session")) return `${when}，S${sid} 的会话过期${gone}。`;
      return `${crashed ? "ZooKeeper 无法立即发现宕机。" : ""}${when}，S${sid} 的会话过期（距 ZooKeeper 上次收到它的消息已有 ${formatThousands(timeout)} ms）${gone}。`;
    },
    learned: ({ sid, since, led }) =>
      led
        ? `S${sid} 仍自认为是 Leader，${formatThousands(since)} ms 后 ZooKeeper 才告诉它会话已过期。`
        : `S${sid} 得知会话已过期，于是建立新会话。`,
    two({ one, other, ms, cut, until }) {
      const long =
        ms === null
          ? cut
            ? "到 trace 中断为止"
            : "直到最后"
          : until === null
            ? `有 ${formatThousands(ms)} ms`
            : `直到第 ${until} 步`;
      return `${long}，同时有两个 Leader：S${one} 和 S${other}，即脑裂。`;
    },
    fence: (_, isNew) =>
      isNew("fence")
        ? "两个 Leader 可能同时写入外部系统，所以要有 fencing：每次写入带上随每任 Leader 递增的编号（例如其 znode 的 czxid），编号较小的被拒绝。"
        : undefined,
    gap: ({ ms }) => `有 ${formatThousands(ms)} ms 没有 Leader。`,
    simulated: () => undefined,
  },
  away: (absence) =>
    ({ off: "未启动", down: "已宕机", stopped: "已停止", paused: "暂停中", "cut-off": "与 ZooKeeper 断开" })[absence],
};
