import type { Mistake } from "./questions.ts";

export const messages: Readonly<Record<Mistake, string>> = {
  "largest-sid": "你选了 ID 较大的。只有 epoch 和最后的写入都相同，才比较 ID。",
  "zxid-alone": "epoch 和最后的写入都相同时，ID 较大者胜。",
  "epoch-ignored": "epoch 最先比较：旧 epoch 里的写入再多，也比不过较新的 epoch。",
  clock: "你选了选举轮次较大的。它只说明选票属于哪次选举，不决定谁胜出。",
  "held-vote": "你保留了较旧选举中的选票。进入较新的选举时，服务器从最初投给自己的选票重新开始。",
  "older-election": "你把不同选举的选票放在一起比较了。较旧选举的选票会被忽略。",
  "at-once": "过半并不立即结束选举。在 200 ms 之内，更优的选票仍可胜出。",
  "all-needed": "不必全部投票，过半就够了。",
  "those-up": "过半要按全部有投票权的服务器计算，宕机和失联的也算在内。",
  "half-is-enough": "一半不够，必须过半，否则两半可能各选出一个 Leader。",
  "late-vote": "你选了最优的选票。但选票要在其他服务器作出决定之前送到，才能胜出。",
  takeover: "后来的服务器不会取代已有的 Leader，即使它自己的选票更优。",
  "old-leader-stays": "失去过半支持的 Leader 还会运行一会儿，但不能确认任何写入，最终必须退位。",
  "epoch-stays": "每个新 Leader 都开始新的 epoch，它的写入因此比以前的都新。",
  "epoch-is-clock": "你选的是选举轮次（日志里的 n.round），它只是选举的计数。题目问的是 Leader 的 epoch。",
  "epoch-per-vote": "选举轮次不随改投增加，只在服务器进入 LOOKING 时加一。",
  "clock-stays": "进入 LOOKING 就是开始一次新的选举，选举轮次加一。",
  "clock-counts-up": "服务器进入 LOOKING 时，选举轮次确实加一。但它随后得知有更新的选举，就改用那次选举的轮次。",
  "learner-keeps": "所有日志都会与 Leader 一致，所以服务器之间不会有分歧。",
  "learner-gives": "Leader 从不接收别人的写入。只有新来者才有的写入会被丢弃。",
  "all-copied": "只有 Leader 不能靠逐个补发或截断来同步时，才发送全部数据的副本。",
  "one-by-one": "只有近期日志能追溯到跟随者的 zxid，Leader 才能逐个补发。",
  "newest-write-stays":
    "如果选出新 Leader 的服务器都没有某次写入，它就会丢失。只要没有磁盘被清空，这样的写入就从未向客户端确认过。",
  "only-committed-stay": "新 Leader 分不清哪些写入已确认，也不需要分清：它保留自己的全部日志。",
};
