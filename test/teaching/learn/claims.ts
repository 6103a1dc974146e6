import type { ScreenId } from "../../../src/teaching/learn/screens.ts";

/** What a screen says about its run, and the lines of `tellStory` that make it true. */
interface Claim {
  readonly screen: ScreenId;
  /** In English and in Chinese. */
  readonly says: readonly [string, string];
  /** The beginnings of lines, in order. */
  readonly happens: readonly string[];
  readonly never?: RegExp;
  /** From the first of these lines to the last, to the nearest tenth. */
  readonly seconds?: number;
}

export const claims: readonly Claim[] = [
  {
    screen: "roles",
    says: ["Then the leader commits the write", "随后 Leader 提交这次写入"],
    happens: ["S3 proposes 0:1", "S3 commits 0:1 on 1,2,3"],
    never: /LOOKING/,
  },
  {
    screen: "majority",
    says: ["Three are left, counting the leader, so the write is still committed", "还剩三台，所以写入照常提交"],
    happens: ["S1 DOWN", "S2 DOWN", "S5 commits 0:1 on 3,4,5"],
    never: /LOOKING/,
  },
  {
    screen: "noMajority",
    says: ["two votes of five elect nobody", "五票中只得两票，仍然无法当选"],
    happens: ["S1 votes (2, 0:0)", "in the end, nobody leads"],
    never: /S[345]|counts/,
  },
  {
    screen: "betterVote",
    says: ["S1 and S2 adopt the vote for S3", "S1 和 S2 都改投 S3"],
    happens: ["S1 votes (3, 0:0) by sid", "S2 votes (3, 0:0) by sid", "S3 LEADING"],
  },
  {
    screen: "newerData",
    says: ["its last write is 8. S3 has write 9, so S3 wins", "zxid 只有 8；S3 的 zxid 是 9，所以 S3 当选"],
    happens: ["S1 DOWN", "S2 DOWN", "S5 votes (5, 0:8)", "S5 votes (3, 0:9) by zxid", "S3 LEADING"],
  },
  {
    screen: "failover",
    says: ["S4 adopts (2, 8), because zxid 8 beats 7", "S4 改投 (2, 8)，因为 zxid 8 大于 7"],
    happens: ["S3 DOWN", "S5 DOWN", "S4 votes (4, 0:7)", "S4 votes (2, 0:8)"],
  },
  {
    screen: "failover",
    says: ["because sid 2 beats 1. Three of five votes are a majority, so S2 is elected", "S2 得到三票（共五票）"],
    happens: ["S1 votes (2, 0:8) by sid", "S2 counts 1,2,4 for S2", "S2 LEADING"],
  },
  { screen: "failover", says: ["about 0.2 seconds", "0.2 秒"], happens: ["S3 DOWN", "S2 serves"], seconds: 0.2 },
  {
    screen: "whenElections",
    says: ["Then S2 fails too. S3 is healthy", "随后 S2 也宕机"],
    happens: ["S1 DOWN", "S2 DOWN", "S3 LOOKING", "in the end, nobody leads"],
    never: /S2 LOOKING/,
  },
  {
    screen: "startOrder",
    says: ["With S3 they are a majority, and S3 wins", "S3 启动后刚好过半"],
    happens: ["S3 counts 1,2,3 for S3", "S3 LEADING", "S4 LOOKING", "S4 chooses S3", "S5 chooses S3"],
    never: /for S[1245]/,
  },
  {
    screen: "oddSizes",
    says: ["two of four servers fail", "四台服务器有两台宕机"],
    happens: ["S1 DOWN", "S2 DOWN", "S3 votes (4, 0:0)", "in the end, nobody leads"],
    never: /S5/,
  },
  {
    screen: "observers",
    says: ["Two of the three voters elect S2", "S2 得到两票，当选"],
    happens: ["S2 counts 1,2 for S2", "S2 LEADING", "S4 OBSERVING"],
    never: /votes \(4/,
  },
  {
    screen: "zxidParts",
    says: ["the next write has zxid 2:1", "下一次写入的 zxid 是 2:1"],
    happens: ["S3 DOWN", "S2 enters epoch 2", "S2 commits 2:1"],
  },
  {
    screen: "epochFirst",
    says: ["S1 and S2 began epoch 2 while S3 was down, so S2 wins", "S1 和 S2 已经进入 epoch 2，所以当选的是 S2"],
    happens: ["S3 DOWN", "S1 enters epoch 2", "S3 votes (3, 1:9)", "S3 votes (1, 1:8) by peerEpoch", "S2 LEADING"],
  },
  {
    screen: "electionNumber",
    says: ["They join election 5, but that gives S1 no advantage", "它们改用轮次 5，但 S1 并不因此占优"],
    happens: [
      "S1 votes (1, 1:7) by initial in election 5",
      "S3 votes (3, 1:8) by initial in election 1",
      "S3 votes (3, 1:8) by electionEpoch in election 5",
      "S3 LEADING",
    ],
    never: /S[23] votes \(1/,
  },
  {
    screen: "inTime",
    says: ["They wait once more, and then S3 is elected", "再次等待之后，S3 当选"],
    happens: ["S2 counts 1,2 for S2", "S3 LOOKING", "S2 votes (3, 0:9) by zxid", "S3 LEADING"],
    never: /chooses S2/,
  },
  {
    screen: "inTime",
    says: ["about 100 of the 200 ms pass", "200 ms 已过去约 100 ms"],
    happens: ["S2 counts 1,2 for S2", "S3 LOOKING"],
    seconds: 0.1,
  },
  {
    screen: "tooLate",
    says: ["S2 already leads, so S3 follows it despite its higher zxid", "S2 已经当选，S3 的 zxid 虽然更大"],
    happens: ["S2 votes (2, 0:8)", "S2 LEADING", "S3 votes (3, 0:9)", "S3 chooses S2"],
  },
  {
    screen: "followerReturns",
    says: ["gets the writes 1:9 and 1:10 from S3", "从 S3 得到 1:9 和 1:10"],
    happens: ["S1 DOWN", "S1 votes (1, 1:8)", "S1 chooses S3", "S1 gets 1:9-1:10 by DIFF"],
    never: /S[23] votes/,
  },
  {
    screen: "leaderReturns",
    says: ["S3 discards the writes 1:9 and 1:10", "S3 丢弃写入 1:9 和 1:10"],
    happens: ["S3 proposes 1:10", "S3 DOWN", "S5 LEADING", "S3 discards 1:9-1:10"],
    never: /logs|commits/,
  },
  {
    screen: "recovery",
    says: ["S5 gets 100 writes, and S4 gets a snapshot", "给 S5 补发 100 次写入，给 S4 发送快照"],
    happens: ["S4 gets 1:9-1:2000 by SNAP", "S5 gets 1:1901-1:2000 by DIFF", "S3 serves"],
  },
  { screen: "recovery", says: ["S3 begins epoch 2", "S3 开启 epoch 2"], happens: ["S3 LEADING", "S3 enters epoch 2"] },
  {
    screen: "broadcast",
    says: ["S3 sends the write 1:9 to S2", "S3 把写入 1:9 发给 S2"],
    happens: ["S1 DOWN", "S3 proposes 1:9", "S2 logs 1:9", "S3 commits 1:9 on 2,3"],
  },
  {
    screen: "staleReads",
    says: ["the write 1:9 is acknowledged, but a read on S1 does not see it", "写入 1:9 已经确认，但在 S1 上还读不到"],
    happens: ["split 1 | 2,3", "S3 commits 1:9 on 2,3"],
    never: /^S1/,
  },
  {
    screen: "confirmedSurvives",
    says: ["S1 is in both, so it wins, and gives the write to S3", "S1 当选，并把这次写入同步给 S3"],
    happens: ["S2 commits 1:9 on 1,2", "S2 DOWN", "S1 counts 1,3 for S1", "S3 gets 1:9-1:9"],
  },
  {
    screen: "unconfirmedKept",
    says: ["S1 sends the write 1:9 to its followers", "S1 把写入 1:9 同步给跟随者"],
    happens: ["S1 logs 1:9", "S3 DOWN", "S1 LEADING", "S5 gets 1:9-1:9", "S1 serves"],
    never: /S[245] logs|S3 commits/,
  },
  {
    screen: "unconfirmedLost",
    says: ["the write 1:9 is lost, because S5 does not have it", "S5 的日志里没有 1:9"],
    happens: ["S3 proposes 1:9", "S3 DOWN", "S5 votes (5, 1:8)", "S5 LEADING"],
    never: /logs|gets|commits/,
  },
  {
    screen: "silence",
    says: ["it has lost its majority, and follows S4", "于是跟随 S4"],
    happens: ["S4 LEADING", "S5 LOOKING", "S5 chooses S4"],
  },
  {
    screen: "silence",
    says: ["freezes for 30 seconds. After 10", "暂停了 30 秒。10 秒后"],
    happens: ["S4 LOOKING", "S5 LOOKING"],
    seconds: 20,
  },
  {
    screen: "splitBrain",
    says: ["S3, is cut off, and the other side elects S2", "Leader S3 被网络分区隔离，另一侧选出了 S2"],
    happens: ["split 3", "S2 LEADING", "S3 LOOKING"],
  },
  {
    screen: "splitBrain",
    says: ["For 1.8 seconds, both are LEADING", "在 1.8 秒的时间里，两台同时处于 LEADING"],
    happens: ["S2 LEADING", "S3 LOOKING"],
    seconds: 1.8,
  },
  {
    screen: "consistencyFirst",
    says: ["four servers split into two and two", "四台服务器被分成两组，每组两台"],
    happens: ["split 1,2 | 3,4", "in the end, nobody leads"],
    never: /DOWN|counts/,
  },
  {
    screen: "znodes",
    says: ["only S1 is woken", "只有 S1 被唤醒"],
    happens: ["S3 DOWN", "S1 is woken", "S1 LEADING"],
    never: /S[245] is woken/,
  },
  {
    screen: "kafka",
    says: ["S3 fails, and S5 wins", "S3 宕机后，S5 抢到了"],
    happens: ["S3 DOWN", "S1 cannot create /controller", "in the end, S5 leads"],
  },
  {
    screen: "raft",
    says: [
      "S4 stands first, but lacks a write. S1 stands next, has every write, and wins",
      "S4 最先竞选，但缺少一次写入",
    ],
    happens: [
      "S3 DOWN",
      "S5 DOWN",
      "S4 stands in term 2",
      "S1 refuses S4: log-behind",
      "S1 stands in term 3",
      "S1 LEADING",
    ],
  },
  {
    screen: "twoElected",
    says: ["both S2 and S3 count the vote of S1, and both become LEADING", "S2 和 S3 都算上了 S1 的一票"],
    happens: [
      "S2 counts 1,2 for S2",
      "split 2 | 1,3",
      "S3 counts 1,3 for S3",
      "S2 LEADING",
      "S3 LEADING",
      "S2 LOOKING",
    ],
  },
  {
    screen: "oneCommits",
    says: ["Then S2 gives up, and follows S3", "S2 转而跟随 S3"],
    happens: ["S1 chooses S3", "S3 serves", "S2 LOOKING", "S2 chooses S3"],
    never: /S2 commits|discards/,
  },
  { screen: "oneCommits", says: ["or 20 seconds", "即 20 秒"], happens: ["S2 LEADING", "S2 LOOKING"], seconds: 20 },
  {
    screen: "growByOne",
    says: ["the leader, S2, is the last to stop", "最后轮到 Leader S2"],
    happens: ["S4 LOOKING with list 1,2,3,4", "S1 DOWN", "S3 DOWN", "S2 DOWN", "S4 counts 1,3,4 for S4"],
    never: /discards/,
  },
  {
    screen: "growByTwo",
    says: [
      "When S1 and S2 later follow S3, they discard an acknowledged write",
      "S1 和 S2 转而跟随 S3，一次已确认的写入就被丢弃了",
    ],
    happens: [
      "S3 counts 3,4,5 for S3",
      "S2 commits 1:4 on 1,2",
      "S3 commits 2:1 on 3,4,5",
      "S1 discards 1:4-1:4",
      "S2 discards 1:4-1:4",
    ],
  },
];
