import { zhCN as tables } from "../../../../locales/zh-CN/vote-tables.ts";
import type { FactMessages } from "../../../api/protocol-output-interface.ts";
import type { SessionFact } from "../../explain/explanation-types.ts";

/** The Simplified Chinese sentences that `explain --full` prints about ZooKeeper sessions and split brain. */
export const zhCN: FactMessages<SessionFact> = {
  step: ({ number, of, action }) => tables.step(number, of, action),
  expired({ sid, crashed, since, timeout, znodes }) {
    const gone = znodes === 0 ? "" : `，它的${znodes === 1 ? "" : ` ${znodes} 个`} znode 这时才被删除`;
    return crashed
      ? `ZooKeeper 并不知道 S${sid} 已宕机。直到连续 ${timeout} ms 没有收到 S${sid} 的任何消息，S${sid} 的会话才过期，此时距宕机 ${since} ms${gone}。`
      : `连续 ${timeout} ms 没有收到 S${sid} 的任何消息：本步开始后 ${since} ms，ZooKeeper 判定它的会话过期${gone}。S${sid} 并未得到通知。`;
  },
  learned: ({ sid, since, led }) =>
    led
      ? `S${sid} 一直自认为还是 Leader，直到本步开始后 ${since} ms，ZooKeeper 才回复它：会话已过期。`
      : `本步开始后 ${since} ms，S${sid} 得知自己的会话已过期，于是建立新会话。`,
  two({ one, other, ms, cut, until }) {
    if (ms === null) {
      return `脑裂：${cut ? "到 trace 中断为止" : "直到最后"}，S${one} 和 S${other} 都自认为是 Leader。`;
    }
    const long = until === null ? `有 ${ms} ms 的时间` : `直到第 ${until} 步`;
    return `脑裂：${long}，S${one} 和 S${other} 都自认为是 Leader。`;
  },
  fence: () =>
    "两者互不知情，任何 recipe 都避免不了。因此 Leader 写入外部系统时要有 fencing：带上随每任 Leader 递增的编号（例如其 znode 的 czxid），由对方拒绝编号较小的写入。",
  gap: ({ ms, next }) => `有 ${ms} ms 的时间没有 Leader，直到 S${next} 成为 Leader。`,
  nothing: () => "没有变化。",
  simulated: () =>
    "没有模拟的：ZooKeeper 自己的集群（这里是一个始终在线的服务，网络分区时位于较大的一侧），以及会话（session）的过期时间向上取整到 tickTime 的整数倍。",
};
