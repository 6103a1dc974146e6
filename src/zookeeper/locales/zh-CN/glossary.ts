import type { GlossaryMessages } from "../en/glossary.ts";

/** The glossary, in simplified Chinese. */
export const zhCN: GlossaryMessages = {
  labels: { not: "不是", java: "Java", names: "也叫", run: "演示", between: "、" },

  terms: {
    election: {
      label: "选举",
      names: ["选主", "领导者选举", "Leader 选举"],
      found: ["竞选", "投票机制"],
      what: "没有 Leader 的服务器互相通知选票，收到更优的就改投，直到过半的选票相同。先比 epoch，大者更优；相同时比最后的写入（zxid），再相同时比 ID（sid）",
      not: "只在故障后才有：服务器启动时也要选举",
    },

    server: {
      label: "服务器",
      names: ["节点"],
      found: ["机器", "台", "实例", "主机"],
      what: "集群的一个成员；S3 是 ID 为 3 的那台",
      not: "客户端，也不是在自己进程之间选主的应用",
    },
    ensemble: {
      label: "集群",
      what: "zoo.cfg 里配置的全部服务器，不论是否在运行",
      not: "只指在运行的服务器：过半按全部有投票权的计算",
    },
    sid: {
      what: "服务器的编号，来自 myid 文件",
      names: ["服务器 ID"],
      not: "优先级：只有 epoch 和 zxid 都相同时，ID 较大的才胜出",
    },
    role: {
      label: "角色",
      names: ["服务器角色"],
      what: "服务器是 Leader、跟随者或观察者：Leader 决定写入的顺序，跟随者投票并确认写入，观察者两样都不做",
      not: "固定的：下次选举中，任何跟随者都可能成为 Leader",
    },
    participant: { label: "参与者", what: "有投票权、可以当选的服务器", not: "观察者" },
    leader: {
      label: "Leader",
      names: ["群首", "领导者", "主节点"],
      found: ["主", "主从"],
      what: "唯一决定写入顺序的服务器，有过半的服务器跟随它",
      not: "一定由 ID 最大或最先启动的服务器担任",
    },
    follower: {
      label: "跟随者",
      names: ["追随者"],
      found: ["从节点", "学习者", "主从"],
      what: "有投票权、跟随 Leader 的服务器：记录写入并确认",
      not: "观察者：后者只得知已提交的写入",
    },
    observer: {
      label: "观察者",
      found: ["学习者"],
      what: "没有投票权的服务器：跟随 Leader，为客户端服务。增加它，就能服务更多客户端，而每次写入不需要更多的确认",
      not: "投票的一方：数据再新也不计票、不当选",
    },
    weight: {
      what: "服务器的一票在组内算多少；没有设置时为 1",
      names: ["权重"],
      not: "选举的优先级：权重大并不更容易当选，但权重为 0 的不能当选",
    },
    groups: {
      label: "分组",
      what: "把服务器分成组（例如数据中心），按组计算过半",
      not: "全部服务器的过半：三组各三台时，四台就可能够了",
    },

    state: {
      label: "状态",
      names: ["服务器状态"],
      what: "LOOKING（寻找 Leader）、FOLLOWING 或 LEADING；观察者是 OBSERVING",
      not: "选票所推举的内容：它只说明发送者是否已选定",
    },
    looking: { found: ["选举中"], not: "故障：它在等待其他服务器，期间不为客户端服务" },
    following: {
      label: "FOLLOWING",
      what: "选定了另一台服务器，连接它，并接收它的数据",
      not: "已经开始服务：要等 Leader 把它的数据补齐",
    },
    decided: { not: "已经开始服务：要先有过半的服务器跟随，否则放弃并重新寻找" },
    observing: { not: "参加选举：它只是旁听，以便知道该跟随谁" },

    vote: { names: ["选票"], found: ["投票"], not: "最终决定：收到更优的选票就改投" },
    notification: {
      names: ["通知"],
      not: "选举结束后用来通知结果的：它在寻找 Leader 时发送，也用来回复还在寻找的服务器",
    },
    "external-vote": {
      label: "外部投票",
      names: ["外部选票"],
      what: "其他服务器用通知发来的选票",
      not: "来自集群之外的选票：那种不计票",
    },
    "internal-vote": {
      label: "内部投票",
      names: ["内部选票"],
      what: "服务器自己持有、最后发送的选票",
      not: "总是投给自己：开始时是，之后改投更优的",
    },
    pk: {
      label: "PK",
      names: ["胜出", "比较选票"],
      found: ["比较规则", "平票", "改票", "改投"],
      what: "比较两张选票：epoch 大者胜；其次是最后的写入较新者；再次是 ID 较大者",
      not: "不同选举的选票之间的比较：较旧的会被忽略，较新的使选举重新开始",
    },
    round: {
      label: "轮次",
      found: ["轮", "交换", "第 N 轮", "第 N 轮交换"],
      what: "一次选举中的一轮选票交换：最初的选票是第 1 轮，由此引起的改投是第 2 轮",
      not: "选举轮次：日志里写作 n.round 的是 electionEpoch",
    },
    "same-election": { label: "同一次选举", what: "属于服务器当前这次选举的选票" },
    "newer-election": { label: "较新的选举", what: "选举轮次更大的选票", not: "发送者胜出：它的选票仍要更优才行" },
    "older-election": { label: "较旧的选举", what: "选举轮次更小的选票" },

    zxid: {
      names: ["事务 ID", "事务编号"],
      found: ["最后的写入", "事务"],
      what: "一次写入的编号：高 32 位是发起这次写入的 Leader 的 epoch，低 32 位是该 epoch 内的计数。选票携带的是被推举服务器最新的 zxid",
      not: "单纯递增的一个数：每个新 epoch 都重新计数",
    },
    electionEpoch: {
      names: ["选举轮次", "逻辑时钟"],
      found: ["选举编号"],
      not: "zxid 里的 epoch，也不是第几轮交换；不决定谁胜出",
    },
    peerEpoch: { what: "选票中的字段，表示被推举服务器的数据有多新", not: "zxid 里的 epoch，虽然两者通常相同" },
    currentEpoch: { not: "它承诺接受的 epoch：那个可能更新（acceptedEpoch）" },
    acceptedEpoch: { not: "比较选票的依据：依据是 currentEpoch" },

    recvset: {
      names: ["投票箱"],
      found: ["归档"],
      what: "服务器在这次选举中统计的选票，每个发送者只留最后一张",
      not: "收到的全部：等待 200 ms 期间到达、又不更优的选票会被丢弃",
    },
    outofelection: {
      what: "已选定 Leader 的服务器发来的通知；后启动的服务器靠它找到 Leader",
      not: "用来和自己的选票比较的：即使自己的选票更优，结果也不变",
    },
    majority: {
      names: ["过半", "半数以上", "多数", "大多数", "多数派", "法定人数", "一半以上"],
      found: ["仲裁", "少数", "少数派", "半数", "容错", "容错能力"],
      not: "只按正在运行的服务器计算的过半",
    },
    tally: {
      label: "统计选票",
      names: ["计票"],
      found: ["票数"],
      what: "服务器统计的选票中，有几张与自己的相同",
      not: "每台服务器上都一样：各自统计，过半就停止",
    },
    validity: {
      label: "有效性",
      found: ["检查有效性"],
      what: "发送者和被推举者是否都有投票权；否则忽略这张选票",
      not: "检查 zxid（只排除 -1），也不是检查发送者是否在寻找 Leader",
    },
    finalizeWait: { found: ["等待", "等"], not: "为网络留的延迟：它让更优的选票仍能胜出" },
    notTimeout: { found: ["超时"], what: "服务器等待下一张选票的时间", not: "选举的时限：选举没有时限" },
    "late-server": {
      found: ["晚到的"],
      what: "已有 Leader 时才启动的服务器",
      not: "候选者：写入再新也不能取代 Leader",
    },
    FastLeaderElection: {
      names: ["快速选举"],
      found: ["选举算法"],
      what: "ZooKeeper 选举的实现；electionAlg=3，默认值",
      not: "多种可选算法之一：算法 0、1、2 已经移除，从 3.6.0 起会报错",
    },

    Messenger: {
      what: "选举和网络之间的两个线程：WorkerSender 从 sendqueue 取出选票，WorkerReceiver 把收到的放进 recvqueue",
      not: "选举本身：选举在 QuorumPeer 的线程里进行",
    },
    queueSendMap: {
      what: "对每台其他服务器，只保留一条未发送的消息；新的替换旧的",
      not: "全部选票的队列。所以马上又改掉的选票可能没人收到，后来的服务器也会先收到一张旧选票",
    },
    recvQueue: {
      what: "从网络收到、等 WorkerReceiver 处理的消息；自己的选票直接放进来",
      not: "小写的 recvqueue：那里是 WorkerReceiver 转交给选举的选票",
    },
    QuorumCnxManager: {
      what: "传送选票的连接，每两台之间一条，由 ID 较大的一台建立（端口 3888）",
      not: "NIO，也不是客户端端口（cnxnFactory，2181）：它用阻塞的 socket，每条连接两个线程",
    },

    ports: {
      label: "端口",
      found: ["选举端口"],
      what: "每台服务器有三个端口，通常是：客户端连 2181，选票走 3888，跟随者连 Leader 的 2888",
      not: "每台都全部打开：只有 Leader 监听 2888",
    },

    recovery: {
      label: "崩溃恢复",
      names: ["恢复模式"],
      found: ["恢复", "崩溃", "宕机", "故障转移", "主备切换", "高可用"],
      what: "Zab 对没有 Leader 服务的那段时间的叫法：选举、发现、同步",
      not: "修复文件：过半的服务器有了新 Leader 的数据就结束",
    },
    discovery: {
      what: "新 Leader 和跟随者商定新的 epoch",
      names: ["发现"],
      not: "又一次选举：Leader 已知，只是它的 epoch 未定",
    },
    synchronization: {
      what: "跟随者接收 Leader 的数据",
      names: ["同步", "数据同步", "同步数据"],
      not: "合并：只以 Leader 的数据为准",
    },
    broadcast: {
      names: ["广播", "消息广播", "原子广播"],
      found: ["提案", "提议", "数据一致性"],
      what: "正常工作阶段：Leader 把每次写入发给跟随者，过半的服务器记录之后就提交",
      not: "发给客户端的，也不是选举的一部分",
    },
    established: {
      label: "确立",
      found: ["建立完成"],
      what: "过半的服务器在新的 epoch 里跟随 Leader；从此开始服务",
      not: "当选：当选之后、确立之前，Leader 仍可能失败",
    },
    DIFF: { names: ["差异同步"], what: "跟随者逐个补上缺少的写入", not: "比较文件" },
    TRUNC: {
      found: ["回滚", "截断"],
      what: "跟随者从日志里截掉 Leader 没有的写入",
      not: "丢失已确认的写入：这些写入从未到达过半的服务器",
    },
    SNAP: {
      names: ["全量同步"],
      found: ["快照"],
      what: "跟随者落后太多，Leader 无法逐个补发，于是发送完整的快照",
      not: "每次同步都要发送",
    },
    NEWLEADER: {
      what: "Leader 在 DIFF、TRUNC 或 SNAP 之后发给跟随者的消息。跟随者把新的 epoch 存为 currentEpoch，然后确认。过半的服务器确认之后，Leader 开始服务",
      not: "选举结果的通知：每台服务器各自统计选票",
    },
    UPTODATE: {
      what: "结束跟随者同步的消息。过半的服务器确认 NEWLEADER 之后，Leader 才发送它；跟随者收到后开始为客户端服务",
      not: "保证之后读到的都是最新数据：跟随者仍可能落后于 Leader",
    },
    commit: {
      label: "提交",
      found: ["已提交", "确认"],
      what: "过半的服务器已记录这次写入，于是向客户端确认",
      not: "保留下来的条件：新 Leader 已记录的写入，不论是否确认都保留",
    },
    "two-phase-commit": {
      label: "两阶段提交",
      what: "复制写入的方式：Leader 发起提案，各服务器记录并确认，Leader 再提交",
      not: "数据库的两阶段提交：没有服务器能拒绝，过半就够",
    },
    tickTime: {
      found: ["心跳", "超时"],
      what: "ZooKeeper 各种时限的单位。跟随者在 syncLimit 个 tick 内收不到消息，就离开 Leader；新 Leader 要在 initLimit 个 tick 内得到足够的跟随者",
      not: "选举所用的时间",
    },
    Zab: {
      found: ["共识", "共识算法"],
      what: "ZooKeeper 的协议：选举、发现、同步、广播",
      not: "Paxos 的变种，Raft 也不是：它们用不同的方法解决同一个问题",
    },

    partition: {
      label: "网络分区",
      found: ["一致性", "可用性"],
      what: "网络断成几块。有过半服务器的一侧继续工作，其余的在恢复之前不提供服务：一致性先于可用性（CP）",
      not: "产生两个都能提交的 Leader 的途径：任意两个多数派至少有一台共同的服务器",
    },
    "split-brain": {
      label: "脑裂",
      names: ["双主"],
      found: ["假死"],
      what: "两个 Leader 都接受写入",
      not: "ZooKeeper 里会出现的情况：暂停过的 Leader 可能还以为自己是 Leader，但它的写入得不到过半的支持",
    },
    fencing: {
      names: ["防护令牌"],
      found: ["租约"],
      what: "Leader 向别处写入时带上一个编号，比前一个 Leader 的大；较小的会被拒绝",
      not: "ZooKeeper 替客户端做的：只靠锁，挡不住暂停后恢复的客户端",
    },
    "herd-effect": {
      label: "羊群效应",
      names: ["惊群", "惊群效应"],
      found: ["羊群"],
      what: "一次故障唤醒所有等待者，全都去抢同一个位置；也叫惊群",
      not: "ZooKeeper 自身选举的问题：它发生在客户端都监听同一个 znode 时",
    },
    znode: {
      found: ["临时节点", "顺序节点", "临时顺序节点", "持久节点", "序号"],
      what: "ZooKeeper 数据里的一个节点。临时节点随会话消失；顺序节点带编号",
      not: "ZooKeeper 服务器自身选举的依据：那是给客户端用的",
    },
    watch: {
      label: "监听",
      what: "znode 变化时通知客户端一次；之后要重新设置",
      not: "长期订阅：那是持久监听（addWatch，3.6 起）",
    },
    session: {
      label: "会话",
      found: ["心跳", "超时"],
      what: "客户端与集群之间的会话；几秒没有心跳就过期，它的临时节点随之删除",
      not: "连接：在同一会话里，连接可以断开再恢复",
    },
    LeaderLatch: {
      what: "Curator 的 new LeaderLatch(client, latchPath, id, closeMode)：当选后一直是 Leader，直到关闭或失去连接；hasLeadership() 查询，await() 等待，isLeader() 和 notLeader() 是回调",
      not: "关闭时总会通知：用 NOTIFY_LEADER 才调用 notLeader()，默认是 SILENT",
    },
    LeaderSelector: {
      what: "Curator 的 new LeaderSelector(client, path, listener)：listener 的 takeLeadership() 执行期间是 Leader，返回后轮到下一个",
      not: "自动重新排队：需要 autoRequeue() 或 requeue()",
    },
    controller: {
      label: "控制器",
      what: "为每个分区选 Leader 的 Kafka 服务器。使用 ZooKeeper 时，各 broker 抢占 znode /controller；不用时，几个控制器用 Raft 选出其中一个（KRaft）",
      not: "始终只有一个：旧控制器可能还会继续一会儿，但它的 controller epoch 较旧，所以被拒绝",
    },
    ISR: {
      names: ["同步副本"],
      what: "Kafka 分区中跟得上 Leader 的副本，包括 Leader 自己。Leader 宕机时，控制器按副本的分配顺序，选第一个存活且在 ISR 中的接替。名单在 ZooKeeper 里；用 KRaft 时，在控制器自己的日志里",
      not: "一定过半：ISR 可能只剩一个副本",
    },
    KRaft: {
      what: "不用 ZooKeeper 的 Kafka：几台服务器是控制器，用 Raft 以过半的选票选出其中一个，由它为各分区选 Leader。3.3 起可用于生产，4.0 起只有这一种",
      not: "分区选 Leader 的方式：仍是按分配顺序第一个存活且在 ISR 中的副本",
    },
    PartitionLeaderSelector: {
      what: "Kafka 1.0 及以前，控制器选分区 Leader 的方式。Offline：第一个存活且同步的副本；Reassigned：新副本中第一个存活且同步的；PreferredReplica：全部副本中的第一个；ControlledShutdown：不在关闭中的一个副本",
      not: "都选首选副本；而 NoOp 谁也不选，从未被调用",
    },
    candidate: {
      label: "候选者",
      names: ["候选人"],
      found: ["Raft 任期"],
      what: "在 Raft 中，发现没有 Leader、在新的 term 里请求投票的跟随者；其他服务器投给第一个日志不比自己旧的，得票过半就当选。Leader 接收全部写入并复制，跟随者只是应答",
      not: "由管理员指定的：任何服务器都可以成为候选者",
    },
    "pre-vote": {
      label: "预投票",
      what: "在 Raft 中，候选者先问能否当选，再开始新的 term；这样，恢复连接的服务器不会推翻正在服务的 Leader",
      not: "ZooKeeper 选举的一部分：在 ZooKeeper 中，恢复的服务器得知谁是 Leader 后直接跟随",
    },
    "zen-discovery": {
      label: "Zen discovery",
      what: "Elasticsearch 6 及以前选 master 的方式：发现没有 master 的节点询问其他节点，加入集群状态最新的那个；相同时，加入 ID 最小的。7 起改为投票：每个 term 投一票，过半才能当选",
      not: "本身就安全：要有多少个节点加入，由 minimum_master_nodes 决定",
    },
    minimum_master_nodes: {
      what: "Elasticsearch 6 及以前，要有多少个可当选的节点互相可见，才能选 master",
      not: "取任何值都安全：不过半时，可能出现两个 master",
    },
  },
};
