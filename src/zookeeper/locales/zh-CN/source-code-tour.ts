import type { SourceTourMessages } from "../en/source-code-tour.ts";

/** The messages of the tour through ZooKeeper's source code, in simplified Chinese. */
export const zhCN: SourceTourMessages = {
  title: "从启动到选举：ZooKeeper 源码导读",
  version: "3.8.0 版，按执行顺序",
  loop: "FastLeaderElection.lookForLeader",
  loopNote: "FastLeaderElection.java 的行号",
  after: "循环到此结束，不发送结果：每台服务器各自得出 Leader。还在寻找 Leader 的会得到回复（WorkerReceiver）。",
  ran: "lookForLeader 中执行过的分支",

  steps: {
    main: "从这里开始，参数是 zoo.cfg 的路径",
    initializeAndRun:
      "读取 zoo.cfg 和 myid 文件。args.length == 1 && config.isDistributed()（即不止一台有投票权）时继续；否则以单机模式启动，没有选举",
    runFromConfig: "创建 QuorumPeer，把 zoo.cfg 的设置交给它，然后调用 quorumPeer.start()",
    loadDataBase: "读取快照和日志：从此知道自己最后的写入（zxid）和各个 epoch",
    startServerCnxnFactory: "打开客户端端口（cnxnFactory.start()）；选票不走这里",
    adminServer: "打开供运维使用的管理页面",
    startLeaderElection: "自己的选票（currentVote）投给自己，带上最后的 zxid 和 currentEpoch",
    createElectionAlgorithm:
      "只执行一次，不是每次选举都执行：打开选举端口（QuorumCnxManager.Listener），并启动 FastLeaderElection 的两个线程（Messenger 的 WorkerSender、WorkerReceiver）",
    superStart: "QuorumPeer 是一个线程：开始执行 run()",
    looking:
      "setCurrentVote(makeLEStrategy().lookForLeader())。只有设置了 -Dreadonlymode.enabled=true，期间才由 ReadOnlyZooKeeperServer 提供只读服务，而且至少在 2 秒之后",
    following: "makeFollower()、followLeader()：直到失去 Leader",
    leading: "makeLeader()，其中有 LeaderZooKeeperServer；Leader.lead()：直到跟随者太少；setLeader(null)",
    observing: "makeObserver()、observeLeader()：没有投票权的服务器",
  },

  branches: {
    begin: "logicalclock 加一；投给自己（updateProposal），并通知所有有投票权的服务器（sendNotifications）",
    timeout: "notTimeout ms 内没有消息：重发选票；如果什么都没送到（haveDelivered），就重新连接；等待加倍",
    invalid: "发送者和被推举者都要有投票权（validVoter），否则忽略",
    newer: "较新的选举：采用它的选举轮次，清空 recvset，在这张选票和自己最初的选票中取更优的发出去",
    older: "较旧的选举：在这里忽略，由 WorkerReceiver 回复发送者",
    better: "更优的选票（totalOrderPredicate）：改投它，并通知所有有投票权的服务器",
    count: "不论是否改投，这张选票都记入 recvset 并统计（getVoteTracker）",
    wait: "票数已够（hasAllQuorums）：200 ms（finalizeWait）之内更优的选票仍可胜出，其他的丢弃",
    decide: "没有更优的：投给自己的是 LEADING，否则是 FOLLOWING（setPeerState）",
    report:
      "来自已选定的服务器：记入 recvset 或 outofelection。过半的服务器指出同一个 Leader，而且它自称 LEADING（checkLeader），就加入",
  },
};
