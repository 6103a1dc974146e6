import type { PuzzleMessages } from "./puzzles.en.ts";

export const messages: PuzzleMessages = {
  queue: {
    text: "znode 的排队顺序是 S3 S1 S2 S4 S5，所以 Leader 是 S3。S1 宕机，会话过期之后才恢复。接着 S3 宕机。谁会成为 Leader？",
    right: "S2",
    because: "S1 恢复后重新排到队尾，所以紧跟在 S3 后面的是 S2",
    wrong: {
      "old-place-stays": { text: "S1", why: "S1 原来的 znode 在会话过期时就被删除了。" },
      "largest-sid": { text: "S5", why: "这里不比较 sid，znode 序号最小的就是 Leader。" },
    },
  },
  loggedVote: {
    text: "集群有三台服务器，这几行摘自其中一台的日志。处理完这条通知之后，它的选票是什么？",
    right: "(3, 1:6)",
    because: "S3 投给自己，zxid 是 1:6，优于收到的选票 (2, 1:4)",
    wrong: {
      "candidate-leads": { text: "(2, 1:4)", why: "发送者还处于 LOOKING，它的 n.leader 只是候选者。" },
      "sender-is-candidate": { text: "(1, 1:4)", why: "n.sid 只是发送者，候选者要看 n.leader。" },
    },
  },
  loggedLeader: {
    text: "集群有三台服务器，这几行摘自 S3 的日志。S1 已经在跟随这条通知的发送者。S3 的数据会怎样？",
    right: "S3 丢弃两次写入",
    because: "S2 已经以 zxid 1:4 当选，所以 S3 跟随它，并丢弃写入 1:5 和 1:6",
    wrong: {
      "learner-gives": {
        text: "S3 把两次写入补给 S2",
        why: "zxid 再大也不能取代现任 Leader，Leader 也从不向跟随者要数据。",
      },
      "zxids-swapped": {
        text: "S3 从 S2 得到两次写入",
        why: "proposed zxid 是 S3 自己的，n.zxid 才是 S2 的。",
      },
    },
  },
};
