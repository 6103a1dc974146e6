import { texts as tables } from "../../messages/vote-tables.zh-CN.ts";
import type { FactMessages } from "../presenter.ts";
import type { SessionFact } from "./explain/explanation-types.ts";

export const texts: FactMessages<SessionFact> = {
  step: ({ number, of, action }) => tables.step(number, of, action),
  expired({ sid, crashed, since, timeout, znodes }) {
    const gone = znodes === 0 ? "" : `，它的${znodes === 1 ? "" : ` ${znodes} 个`} znode 这时才被删除`;
    const rule = `ZooKeeper 在收到最后一次心跳的 ${timeout} ms 之后才结束会话。`;
    const moment = crashed ? "宕机" : "本步开始";
    const expired = `会话在${moment}后 ${since} ms 过期${gone}。`;
    const when =
      since < timeout
        ? `S${sid} 的最后一次心跳在${moment}前 ${timeout - since} ms 到达，所以${expired}`
        : `S${sid} 的${expired}`;
    return crashed ? `ZooKeeper 并不知道 S${sid} 已宕机。${rule}${when}` : `${rule}${when}S${sid} 并未得到通知。`;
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
    "两个 Leader 都不知道对方的存在，任何基于 ZooKeeper 的选主方案都无法避免这种脑裂。因此 Leader 写入外部系统时要有 fencing：带上随每任 Leader 递增的编号（例如其 znode 的 czxid），由对方拒绝编号较小的写入。",
  gap: ({ ms, next }) => `有 ${ms} ms 的时间没有 Leader，直到 S${next} 成为 Leader。`,
  nothing: () => "没有变化。",
  simulated: () =>
    "这里不模拟 ZooKeeper 集群本身，而是把它当作一个始终在线的服务；网络分区时，只有较大的一侧连得上它。真实的 ZooKeeper 会把会话（session）的过期时间向上取整到 tickTime 的整数倍，模拟中不取整。",
};
