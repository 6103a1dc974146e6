import type { ExerciseMessages } from "./exercises.en.ts";

export const messages: ExerciseMessages = {
  noMajority: {
    situation: "五台服务器，Leader 是 S5。现在由你决定让哪些服务器宕机。",
    task: "不让 S5 宕机，使集群停止服务。",
    hint: "Leader 需要过半支持，它自己也算一台。五台里剩下几台就不够了？",
    rule: "五台中的两台不过半，所以 Leader 即使没有故障，也只能停止服务。它每 2 秒检查一次是否过半。",
  },
  newerData: {
    situation: "S1 到 S5 的 zxid 依次是 7、8、7、9、8。目前只启动了 S2。",
    task: "再启动两台服务器，让 S2 当选。",
    hint: "哪些服务器的选票不如 (2, 8)？先比 zxid，再比 sid。",
    rule: "S2 的 zxid 比 S1 和 S3 的大，而选票先比 zxid，再比 sid。",
  },
  whenElections: {
    situation: "三台服务器的数据相同，Leader 是 S1。",
    task: "不让 S1 宕机，用三步让 S3 成为 Leader。",
    hint: "只要重新选举，S3 就能胜出。没有故障的 Leader 什么时候会放弃身份？",
    rule: "Leader 失去过半支持就会放弃身份，必须重新参加选举。S3 与 S1 的数据相同，所以 sid 更大的 S3 胜出。",
  },
  startOrder: {
    situation: "五台新服务器，目前只启动了 S1。",
    task: "安排其余四台的启动顺序，让 S4 成为 Leader。",
    hint: "Leader 由最先启动的三台选出。其中必须有谁，不能有谁？",
    rule: "在最先凑成的多数派里，S4 的 sid 最大，后来者只能跟随它。",
  },
  observers: {
    situation: "五台服务器，Leader 是 S3，S4 和 S5 是观察者。",
    task: "让三台服务器宕机，同时保住 S3 的 Leader 身份。",
    hint: "计算过半时只算有投票权的服务器。S3 需要其中几台？",
    rule: "观察者不算在内，有投票权的三台还剩两台，仍然过半。",
  },
  epochFirst: {
    situation: "三台服务器的数据相同，epoch 都是 1，Leader 是 S3。",
    task: "用三步让 S1 成为 Leader。",
    hint: "比 sid，S1 总是输，所以它的 epoch 必须比对手大。趁对手宕机时，开启一个新的 epoch。",
    rule: "S3 宕机期间，S1 进入了 epoch 2，而选票最先比较的就是 epoch。",
  },
  tooLate: {
    situation: "S1 到 S5 的 zxid 依次是 8、8、9、8、9。目前只启动了 S4。每一步都在等待结束之后才开始。",
    task: "安排其余四台的启动顺序，让 S4 成为 Leader。",
    hint: "有两台服务器的选票比 S4 的更优。没有它们，选举能结束吗？",
    rule: "S3 和 S5 的选票更优，但等待结束后才到的选票改变不了结果。它们多出的写入会怎样，见第 7 课。",
  },
  followerReturns: {
    situation: "Leader 是 S1。S3 已经宕机，错过了写入 1:9。",
    task: "用两步让 S3 成为 Leader。",
    hint: "只要还缺一次写入，S3 就赢不了。谁能把这次写入补给它？",
    rule: "S3 在选举之前补齐了数据，zxid 相同，于是凭较大的 sid 胜出。",
  },
  confirmedSurvives: {
    situation: "三台服务器的 zxid 都是 1:8。Leader 是 S3，S2 已经宕机。",
    task: "用三步让 S1 成为 Leader。",
    hint: "S1 的数据必须比 S2 的新，而且不能给 S2 补齐数据的机会。",
    rule: "新的多数派里只有 S1 有已确认的写入，所以 S1 当选，写入也得以保留。",
  },
  splitBrain: {
    situation: "五台服务器的数据相同，Leader 是 S5。",
    task: "用一次网络分区让 S3 成为 Leader。",
    hint: "S3 所在的一侧必须过半，而且其中不能有更优的选票。",
    rule: "只有过半的一侧能选出 Leader，而这一侧 sid 最大的是 S3。",
  },
  consistencyFirst: {
    situation: "五台服务器，Leader 是 S5。只宕机一台，或只把网络分成两侧，集群都能继续服务。",
    task: "用一次宕机和一次网络分区，使集群停止服务。",
    hint: "一侧要有三台在线才能服务。四台怎样分，两侧才都不够三台？",
    rule: "虽然有四台在线，但哪一侧都凑不够五台中的三台，所以两侧都停止服务。",
  },
  growByTwo: {
    situation: "Leader 是 S3，你正在加入 S4 和 S5。这两台和 S1 已经用上五台的新列表，S2 和 S3 仍用三台的旧列表。",
    task: "用一次网络分区，让集群出现两个 Leader。",
    hint: "一侧要有两台用旧列表的服务器，另一侧要有三台用新列表的。",
    rule: "S2 和 S3 在旧列表中过半，S1、S4 和 S5 在新列表中过半。这两个多数派互不重叠，所以两个 Leader 都能提交写入。",
  },
};
