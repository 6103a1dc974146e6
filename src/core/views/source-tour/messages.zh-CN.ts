import type { SourceTourMessages } from "./messages.en.ts";

export const messages: SourceTourMessages = {
  title: "从启动到选举：ZooKeeper 源码导读",
  version: "3.8.0 版，按执行顺序",
  loop: "FastLeaderElection.lookForLeader",
  loopNote: "FastLeaderElection.java 的行号",
  after:
    "循环到此结束。没有服务器发送结果：每台服务器各自得出 Leader。仍处于 LOOKING 的服务器由 WorkerReceiver 线程回复。",
  ran: "lookForLeader 中执行过的分支",

  steps: {
    main: "从这里开始，参数是 zoo.cfg 的路径",
    initializeAndRun:
      "读取 zoo.cfg 和 myid 文件。如果 zoo.cfg 列出不止一台有投票权的服务器（args.length == 1 && config.isDistributed()），就继续启动；否则以单机模式启动，不进行选举",
    runFromConfig: "创建 QuorumPeer，把 zoo.cfg 的设置交给它，然后调用 quorumPeer.start()",
    loadDataBase: "读取快照和日志：从此知道自己最后的写入（zxid）和各个 epoch",
    startServerCnxnFactory: "打开客户端端口（cnxnFactory.start()）；选票不走这里",
    adminServer: "打开供运维使用的管理页面",
    startLeaderElection: "把服务器保存的选票（currentVote）设为投给自己，带上最后的 zxid 和 currentEpoch",
    createElectionAlgorithm:
      "只在启动时执行一次，不是每次选举都执行。它打开选举端口（QuorumCnxManager.Listener），并启动 Messenger 的两个线程：WorkerSender 发送选票，WorkerReceiver 接收选票",
    superStart: "启动 QuorumPeer 线程，由它执行 run()",
    looking:
      "服务器取得选举算法（makeLEStrategy），进行选举（lookForLeader），并保存胜出的选票（setCurrentVote）。如果设置了 -Dreadonlymode.enabled=true，选举持续至少 2 秒后，由 ReadOnlyZooKeeperServer 提供只读服务",
    following: "服务器创建 Follower 对象（makeFollower），然后执行 followLeader()，直到失去 Leader",
    leading:
      "服务器创建 Leader 对象（makeLeader），其中包含一个 LeaderZooKeeperServer。然后执行 Leader.lead()，直到跟随者太少，再用 setLeader(null) 放弃 Leader 角色",
    observing: "服务器创建 Observer 对象（makeObserver），然后执行 observeLeader()。只有观察者走这个分支",
  },

  branches: {
    begin: "logicalclock 加一；投给自己（updateProposal），并通知所有有投票权的服务器（sendNotifications）",
    timeout:
      "如果超时（notTimeout）仍没有收到选票，服务器重发自己的选票，并把等待时间加倍。如果之前的消息没有送达（haveDelivered），则改为重新连接",
    invalid: "发送者和被推举者都要有投票权（validVoter），否则忽略",
    newer:
      "选票来自较新的选举：服务器加入那次选举，清空已统计的选票（recvset），再比较这张选票和自己最初的选票，发出更优的一张",
    older: "较旧的选举：在这里忽略，由 WorkerReceiver 回复发送者",
    better: "更优的选票（totalOrderPredicate）：改投它，并通知所有有投票权的服务器",
    count: "不论是否改投，这张选票都记入 recvset 并统计（getVoteTracker）",
    wait: "选票过半（hasAllQuorums）后，服务器再等 200 ms（finalizeWait），看有没有更优的选票。其他选票会被丢弃",
    decide: "如果没有更优的选票到达，服务器就选定 Leader（setPeerState）：投给自己的进入 LEADING，否则进入 FOLLOWING",
    report:
      "通知来自已选定 Leader 的服务器：接收者把它记入 recvset 或 outofelection。过半的服务器指出同一个 Leader，而且该 Leader 自己也报告 LEADING（checkLeader）时，接收者就加入",
  },
};
