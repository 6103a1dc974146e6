import type { RulesMessages } from "../en/election-rules.ts";

/** The messages of the rules page, in simplified Chinese. */
export const zhCN: RulesMessages = {
  title: "ZooKeeper 选举 Leader 的规则",
  source: "FastLeaderElection，以 3.8 版的服务器为准",
  quoted: (claim) => `“${claim}”`,

  first: [
    "每台服务器先投自己：自己的 ID（sid）和最后一次写入（zxid）。",
    "收到更优的选票就改投：依次比较 epoch、zxid 和 sid，大的胜出。",
    "得票过半的服务器成为 Leader；过半按全部服务器计算。",
    "它一直是 Leader，直到宕机，或不再有过半的服务器跟随。",
    "后启动的服务器跟随它，即使自己的选票更优。",
  ],
  asked: "常见问题",
  questions: {
    majority: {
      question: "为什么要过半？",
      answer: "剩下的服务器无法知道其他的是宕机还是被隔离。两边都继续，就可能接受不同的写入；只有一边能过半。",
    },
    odd: {
      question: "为什么用奇数台？",
      answer: "四台和三台一样，只容许一台宕机；被网络分成 2 台和 2 台时，两边都停止服务。",
    },
    "split-brain": {
      question: "会有两个 Leader（脑裂）吗？",
      answer:
        "短时间内可能会。暂停过的 Leader 可能还以为自己是 Leader，消息很慢时也可能有两台同时当选。但只有得到过半支持的那个能提交写入。",
    },
    service: {
      question: "服务什么时候可用？",
      answer:
        "有过半的服务器跟随 Leader 时。跟随者宕机，服务不受影响；Leader 宕机，其余服务器重新选举；只剩一半或更少时，客户端无法写入。所以 3 台容许宕机 1 台，5 台容许 2 台。",
    },
    winner: {
      question: "为什么是这台当选，而不是别的？",
      answer:
        "在参加投票的服务器中，它的写入最新；相同时，它的 ID 最大。后来的服务器跟随它。某一台为什么没有当选，可以问 zk-elect explain --why-not 4。",
    },
    when: {
      question: "什么时候会选举？",
      answer: "服务器启动，而且还没有 Leader 时；Leader 宕机，或不再有过半的服务器跟随时。其他宕机不会引起选举。",
    },
    duration: {
      question: "选举要多久？",
      answer:
        "200 ms 多一点：服务器要等这么久，看有没有更优的选票。在此之前，要先发现故障：进程终止马上就能发现，没有响应则要等 syncLimit 个 tick。没有过半的服务器，就一直选不出来。",
    },
    "why-leader": {
      question: "为什么要有 Leader？",
      answer: "它决定全部写入的顺序，各服务器都按这个顺序接收。如果各自决定，数据就会不同。",
    },
    "epoch-use": {
      question: "epoch 有什么用？",
      answer: "每个新 Leader 都开始一个更新的 epoch；服务器拒绝 epoch 较旧的 Leader，所以旧 Leader 不能再写入。",
    },
    kept: {
      question: "新 Leader 保留什么？",
      answer: "自己日志里的全部写入，不论是否已向客户端确认。它把这些写入发给其他服务器；只有其他服务器会删除写入。",
    },
    disks: {
      question: "已确认的写入会丢失吗？",
      answer:
        "宕机不会导致丢失：下一个 Leader 一定有这次写入（3.8.5 和 3.9.2 之前的版本，在极少见的时刻宕机会丢）。磁盘损坏则可能丢失：磁盘被清空的服务器会投给任何一台，包括缺少这次写入的。所以磁盘要逐台更换，更换时其他服务器都要在运行；等这一台补齐数据，再换下一台。",
    },
    "first-start": {
      question: "第一次启动时的选举，和以后的选举有什么区别？",
      answer:
        "规则相同。第一次启动时还没有写入，所以启动的服务器一过半，其中 ID 最大的当选。以后先比较谁的写入较新，相同时才比较 ID。",
    },
    "epoch-change": {
      question: "epoch 什么时候改变？",
      answer:
        "每次有新 Leader 时，在它开始服务之前：它向过半的服务器询问各自最后接受的 epoch，取最大的加一。投票和写入都不改变它。",
    },
    tie: {
      question: "平票怎么办？",
      answer:
        "平票不会持续：没有两台服务器的 ID 相同，所以任何两张选票都分得出优劣，服务器会改投更优的。只有网络把它们隔开，而且哪一边都不过半时，才没有 Leader。",
    },
    during: {
      question: "选举过程中有服务器宕机怎么办？",
      answer: "其余的只要过半，就继续选举。如果宕机的正是刚选定的那台，其他服务器连不上它，就重新选举。",
    },
    noticed: {
      question: "怎么发现 Leader 宕机了？",
      answer: "进程终止时，连接马上断开。只是没有响应时，跟随者等 syncLimit 个 tick 才离开它：按示例配置是 10 秒。",
    },
    "for-clients": {
      question: "选举对客户端有什么影响？",
      answer:
        "连接会断开，客户端依次尝试列表中的服务器，直到有一台恢复服务。正在进行的写入报 ConnectionLoss：可能已经生效，也可能没有。会话和它的临时节点保留：新 Leader 让每个会话重新计时。客户端不需要知道谁是 Leader：任何一台都会把写入转交给它。",
    },
    consistency: {
      question: "ZooKeeper 是强一致性吗？",
      answer:
        "写入是强一致的：全部写入由 Leader 决定顺序。读到的数据可能稍旧，因为每台服务器用自己的数据回答；先调用 sync()，就能读到 Leader 此前提交的全部写入。",
    },
    "zab-raft": {
      question: "Zab 和 Raft 有什么区别？",
      answer:
        "Zab 中全部服务器都参选，收到更优的选票就改投，所以日志最新的胜出。Raft 中，发现没有 Leader 的服务器请求投票；每台在一个 term 里只有一票，投给第一个日志不比自己旧的。Zab 的新 Leader 先给过半的服务器补齐数据，再开始服务；Raft 的一边服务一边补。",
    },
    "zab-paxos": {
      question: "Zab 和 Paxos 有什么区别？",
      answer:
        "Paxos 让各服务器就一个值达成一致，谁都可以提出。Zab 先选出 Leader，各服务器都按它的顺序接收写入：后面的写入不会先于它所依据的写入。",
    },
    older: {
      question: "数据较旧的服务器能当选 Leader 吗？",
      answer:
        "能，如果数据较新的服务器没有参加投票：它们宕机，或者来得太晚。较新的数据如果是旧 epoch 留下的，也会输。已确认的写入不会因此丢失：过半的服务器都有它，缺了它们就选不出 Leader。",
    },
    choose: {
      question: "能指定谁当 Leader 吗？",
      answer:
        "没有这样的配置：写入最新的当选。只有写入相同时才比较 ID，所以可以把最大的 ID 给希望当选的那台。不该当 Leader 的，可以设为观察者。重启 Leader，其他服务器就会另选一台。",
    },
    "who-leads": {
      question: "怎么查看现在谁是 Leader？",
      answer:
        "在每台服务器上运行 zkServer.sh status，其中一台显示 Mode: leader。也可以向客户端端口发送 srvr：echo srvr | nc HOST 2181。",
    },
    requests: {
      question: "跟随者处理哪些请求？",
      answer: "读请求由它用自己的数据回答。写请求转交给 Leader，提交后再答复客户端。观察者也一样。",
    },
    "more-servers": {
      question: "服务器越多越快吗？",
      answer:
        "能同时处理更多的读取：每台服务器回答自己的客户端。写入会变慢：每次写入要更多的服务器确认。观察者能分担读取，写入又不用等它。",
    },
    "two-sites": {
      question: "多个机房怎么部署？",
      answer:
        "任何一个机房都不能有一半或更多的服务器，所以至少要三个机房。只有两个时，总有一个占了一半或更多；它出故障，另一个就选不出 Leader。",
    },
    grow: {
      question: "怎么增加服务器？",
      answer:
        "一次增加一台。它的 zoo.cfg 列出全部服务器，包括它自己；启动后等它补齐数据，再把同样的列表给其他服务器，逐台重启，Leader 最后。如果一次增加几台，在部分服务器还用旧列表时，可能出现两个 Leader。从 3.5 起，设置 reconfigEnabled=true 后可以用 reconfig 命令增加，不需要重启。",
    },
    uneven: {
      question: "有观察者、权重或分组时，需要几台？",
      answer:
        "观察者没有投票权，全部宕机也没关系：其余的服务器要过半。有权重和分组时，要有过半的组，每组都有过半的权重。",
    },
    "same-id": {
      question: "两台服务器的 ID 相同会怎样？",
      answer:
        "通常第二台无法参加选举：它要监听 zoo.cfg 里 server.N 给这个 ID 的地址，而那是另一台的。如果两台都能监听，其他服务器就把它们当成同一台，只算一票；一台连上来，另一台的连接就断开。所以每台的 myid 文件要写自己那行 server.N 的编号。",
    },
  },
  epochs: {
    title: "四种 epoch",
    kinds: {
      acceptedEpoch: "服务器向 Leader 承诺过的最新 epoch",
      currentEpoch: "服务器的数据来自哪个 epoch 的 Leader",
      peerEpoch: "选票中的字段：被推举服务器的 currentEpoch",
      electionEpoch: "选举轮次（日志里的 n.round）：这是哪次选举；不决定谁胜出",
    },
  },
  nearest: "这里没有正好回答这个问题的内容。最接近的是：",
  bestMatch: "最匹配的条目：",
  otherMatches: "其他匹配的条目",
  misconception: (claim) => `误解：“${claim}”`,
  more: "查一个术语，例如 epoch、过半、LOOKING",

  sections: {
    order: {
      title: "哪张选票胜出",
      rules: {
        vote: { term: "选票", text: "所推举服务器的 sid、最后的 zxid 和 peerEpoch" },
        notification: { term: "通知", text: "发送者的选票、electionEpoch 和状态" },
        peerEpoch: { term: "peerEpoch", text: "被推举服务器的 currentEpoch；最先比较，大者胜出" },
        zxid: { term: "zxid", text: "peerEpoch 相同时，zxid 大者胜出" },
        sid: { term: "sid", text: "zxid 也相同时，sid 大者胜出" },
        weight: { term: "权重", text: "投给权重为 0 的服务器的选票，永远不会胜出" },
      },
    },
    looking: {
      title: "服务器怎样寻找 Leader",
      rules: {
        looking: {
          term: "LOOKING",
          text: "服务器刚启动，或失去了 Leader，或身为 Leader 失去了过半的支持；有投票权的先投自己，并互相通知",
        },
        electionEpoch: {
          term: "electionEpoch",
          text: "选举轮次，即逻辑时钟：每次进入 LOOKING 加一",
        },
        "same-election": {
          term: "同一次选举",
          text: "选票更优就改投它，并通知各服务器；选票都记入 recvset",
        },
        "newer-election": {
          term: "较新的选举",
          text: "采用它的选举轮次，清空 recvset，在这张选票和自己最初的选票中取更优的一张，通知各服务器",
        },
        "older-election": { term: "较旧的选举", text: "忽略这张选票，并用自己的选票回复" },
        notTimeout: {
          term: "notTimeout",
          text: "200 ms 没有通知就重发选票（或重新连接），等待加倍，最长 60 s",
        },
      },
    },
    decision: {
      title: "怎样选定 Leader",
      rules: {
        majority: {
          term: "过半",
          text: "同一次选举中，过半的有投票权的服务器（按配置计，不论是否在线）持同样的选票；观察者没有投票权",
        },
        groups: {
          term: "有分组时",
          text: "过半的组里，各有过半的权重",
        },
        finalizeWait: {
          term: "finalizeWait",
          text: "选票过半之后，还要等到 200 ms 没有通知才选定，因为更优的选票可能还在路上",
        },
        decided: { term: "LEADING", text: "选定自己的服务器；选定别人的是 FOLLOWING" },
        observing: { term: "OBSERVING", text: "得知谁是 Leader 的观察者；它永远不会当选" },
        "late-server": {
          term: "晚到的服务器",
          text: "已选定的服务器会回复它；过半的服务器指出同一个 Leader，而且后者自称 LEADING，它就加入",
        },
      },
    },
    epoch: {
      title: "选定之后",
      rules: {
        discovery: { term: "发现", text: "过半的服务器中最大的 acceptedEpoch 加一，就是新的 epoch" },
        synchronization: {
          term: "同步",
          text: "各服务器改用 Leader 的历史，更新 currentEpoch；过半完成，新的 epoch 就确立",
        },
        broadcast: { term: "广播", text: "此后的 zxid，高 32 位是新的 epoch，低 32 位是计数" },
      },
    },
  },

  notTrue: { title: "常见误解", note: "每条都附有可以验证的命令" },
  misunderstandings: {
    "lowest-znode": {
      claim: "znode 序号最小的服务器当选。",
      truth: "那是 ZooKeeper 的客户端之间的选举。服务器靠投票，写入最新的优先。",
    },
    "clock-decides": {
      claim: "逻辑时钟决定谁胜出。",
      truth: "它只区分是哪次选举；同一次选举中，由 peerEpoch、zxid、sid 决定。",
    },
    "zxid-and-sid-only": {
      claim: "只比较 zxid 和 sid。",
      truth: "最先比较 peerEpoch：它是服务器的 currentEpoch，不是 zxid 的一部分。",
    },
    "epoch-per-vote": {
      claim: "每投一次票，epoch 就加一。",
      truth: "改票时 electionEpoch 不变，选票的 peerEpoch 是所推举服务器的。选出 Leader 之后，才有新的 epoch。",
    },
    "largest-sid": {
      claim: "sid 最大的总是当选。",
      truth: "只有 peerEpoch 和 zxid 都相同，才由 sid 决定。",
    },
    "late-takeover": {
      claim: "晚到的服务器 zxid 更大，会取而代之。",
      truth: "它加入过半服务器跟随的 Leader，并丢弃 Leader 没有的事务。",
    },
    "even-number": {
      claim: "偶数台服务器选不出 Leader。",
      truth:
        "任何两张选票都分得出优劣，能互相通信的服务器不会一直平局：四台中有三台就能选出。两台不行，所以四台和三台一样，只容许一台宕机。",
    },
  },
};
