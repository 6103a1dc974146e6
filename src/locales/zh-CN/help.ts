import type { HelpMessages, HelpTopics } from "../en/help.ts";
import { list } from "./grammar.ts";

const input = "trace、真实服务器的日志、场景文件、内置场景的名称，或 -（标准输入）";
const scenario = "场景文件（YAML、JSON、zoo.cfg）、内置场景的名称，或 -（标准输入）";

/** Simplified Chinese help messages. */
export const zhCN: HelpMessages = {
  titles: {
    "Usage:": "用法：",
    "Arguments:": "参数：",
    "Options:": "选项：",
    learn: "学习选举：",
    experiment: "动手实验：",
    operate: "检查自己的集群：",
    other: "其他命令：",
  },
  examples: "示例：",
  choices: (names) => `可选：${list(names)}`,
  byDefault: (value) => `默认：${value}`,
  extra: (texts) => `（${texts.join("；")}）`,

  schemas: {
    cluster: "场景文件，供 simulate、explain 和 compare 读取",
    trace: "simulate --json 或 trace 命令输出的一行",
    explanation: "explain --json 的输出，包括 --why-not 和 --what-if",
    diagnosis: "diagnose --json 的输出",
    status: "status --json 的输出",
    comparison: "compare --json 的输出",
    check: "check --json 的输出",
    elections: "trace --list --json 的输出",
    replay: "trace --replay --json 的输出",
    quiz: "quiz --json 的输出",
    lessons: "learn --json 的输出",
    lesson: "learn N --json 的输出",
    rules: "rules --json 的输出，包括单个术语、--myths 和 --source",
    scenarios: "scenarios --json 的输出",
  },

  program: {
    description: "看清 ZooKeeper 集群如何选出 Leader，细到每一张选票。",
    start: "从这里开始：",
    topics: (names) => `更多说明：zk-elect help 主题（可选主题：${names.join("、")}）`,
    examples: [
      ["zk-elect simulate", "经典例子：五台服务器，两台宕机"],
      ["zk-elect explain", "用文字说明为什么是这个结果"],
      ["zk-elect learn", "十五节短课，从头学起"],
      ["zk-elect scenarios", "列出全部例子"],
      ["zk-elect diagnose logs/", "诊断自己的集群：哪里出了问题"],
      ["zk-elect explain logs/", "解释自己集群的最近一次选举"],
    ],
  },

  options: {
    version: "显示版本号",
    quiet: "不显示提示、建议和进度（所有命令都可用）",
    "no-pager": "长输出不使用分页程序（所有命令都可用）",
    help: "显示本帮助",
    lang: "输出所用的语言",
    output: "写入文件，而不是标准输出",
    ascii: "只用 ASCII 字符，不用其他符号",
    "no-color": "不用颜色，在终端上也不用",
    format: "输出格式",
    json: "输出 JSON（等同于 --format json）",
    tz: "日志所用的时区，例如 Asia/Shanghai 或 +08:00（默认 UTC）",

    servers: "服务器的数量，或各台的 sid：5，或 1,2,4",
    zxid: "每台服务器最后的 zxid（8,8,7），只写一个则全部相同。zxid 可写成 8、0x100000008 或 1:8（epoch:counter），未知写 -",
    epoch: "每台服务器的 currentEpoch，只写一个则全部相同",
    observers: "哪些服务器没有投票权：4,5",
    leader: "起初的 Leader",
    down: "一开始就已宕机的服务器：3,5",
    start: "依次启动哪些服务器；1+2,3 表示 1 和 2 一起启动",
    fail: "哪些服务器同时宕机；重复使用表示依次宕机",
    restart: "哪些宕机的服务器重新启动",
    pause: "哪些服务器暂停（例如长时间的垃圾回收）",
    resume: "哪些暂停的服务器恢复运行",
    heal: "网络恢复，所有服务器又能互相通信",
    write: "提交多少次写入",
    wipe: "清空这些服务器的数据，它们必须已宕机",
    partition: "网络分区后，哪些服务器仍能互相通信：1,2,3/4,5",
    seed: "随机延迟和随机丢失所用的种子",
    latency: "单程延迟（ms），固定值或范围：1、1-20",
    loss: "通知丢失的概率，0 到 1",
    protocol: "选举所用的协议：zookeeper，或 zk-elect 支持的其他协议",
    set: "设置协议或时间参数，例如 timing.tickTime=500，或 release=3.9.3；可以多次使用",

    messages: "逐轮显示发送过的每一张选票",
    step: "只显示这一步",
    full: "显示全部步骤，不论多长",
    rounds: "只显示这几轮交换，例如 2 或 1-2（隐含 --messages）",
    server: "只显示这些服务器的行，例如 1,4（隐含 --messages）",
    phases: "同时显示选举之后的发现、同步和广播阶段（隐含 --messages）",
  },

  commands: {
    simulate: {
      description: "模拟一次选举，画成一张表：每台服务器一列，时间自上而下",
      arguments: { scenario },
      options: { play: "一次显示一行，按 Enter 显示下一行", json: "输出 trace（等同于 --format ndjson）" },
      examples: [
        ["zk-elect simulate", "五台服务器，两台宕机"],
        ["zk-elect simulate --servers 5 --zxid 8,8,8,7,7 --epoch 1 --leader 3 --fail 3,5", "用选项写出同一个例子"],
        ["zk-elect simulate --servers 5 --start 1,2,3,4,5", "五台依次启动"],
        ["zk-elect simulate zoo.cfg --zxid 9,8,8", "自己的集群"],
        ["zk-elect simulate late-joiner --json | jq .type", "供其他程序处理"],
      ],
    },
    explain: {
      description: "用文字说明选举为什么是这个结果",
      arguments: { input },
      options: {
        "why-not": "说明这台服务器为什么落选，怎样才能当选",
        "what-if": '并列显示改动前后的结果，例如 "4.zxid=9"（S4 的 zxid 改为 9）或 "5.up"（S5 在线）',
        server: "只讲这些服务器看到的经过，例如 1,4",
        round: "只讲这几轮交换，例如 2 或 1-2",
        full: "每一张选票、每一次比较",
        brief: "只用一行给出答案",
        source: "每一步背后的 Java 类和方法",
        json: "以 JSON 输出解释（等同于 --format json）",
      },
      examples: [
        ["zk-elect explain late-joiner", ""],
        ["zk-elect explain --servers 5 --zxid 8,8,8,7,7 --epoch 1 --leader 3 --fail 3,5", ""],
        ["zk-elect explain five-server-restart --why-not 4", ""],
        ['zk-elect explain five-server-restart --what-if "4.zxid=9"', ""],
        ["zk-elect simulate late-joiner --json | zk-elect explain --server 5", ""],
        ["zk-elect explain logs/", ""],
      ],
    },
    table: {
      description: "显示一份 trace，与 simulate 的显示相同",
      arguments: { trace: "trace（NDJSON 或 JSON 数组）；省略时读取管道，- 表示标准输入" },
      options: { json: "把 trace 输出为一份 JSON（等同于 --format json）" },
      examples: [
        ["zk-elect simulate late-joiner --json | zk-elect table", ""],
        ["zk-elect table trace.ndjson --format markdown", ""],
      ],
    },
    trace: {
      description: "把真实服务器的日志转换成选举的 trace",
      arguments: { logs: "文件、目录、压缩包或通配模式，可以是 gzip；省略时读取管道，- 表示标准输入" },
      options: {
        list: "列出日志里的选举，每次一行",
        election: "按 --list 中的序号选择一次选举",
        since: "只取在此之后仍在进行的选举，例如 09:54 或 2026-11-22T09:54",
        until: "只取在此之前开始的选举",
        all: "选择全部选举（默认：最后一次，以及仍在进行的选举）",
        replay: "按选举算法核对日志中的选票；不一致时退出码为 1",
        config: "集群的 zoo.cfg；不写时，以日志中出现的服务器为成员",
        json: "输出 trace（等同于 --format ndjson）；与 --list 或 --replay 同用时输出一份 JSON",
      },
      examples: [
        ["zk-elect trace logs/*.log | zk-elect explain", ""],
        ["zk-elect trace logs --list", ""],
        ["zk-elect trace logs --election 2 --format table", ""],
        ["docker compose logs --no-color | zk-elect trace - --format table", ""],
        ["zk-elect trace logs --replay", ""],
      ],
    },
    diagnose: {
      description: "根据日志和配置诊断集群的问题",
      arguments: {
        paths:
          "服务器日志、zoo.cfg、动态配置、myid 和 docker-compose 文件、srvr 的应答，也可以是它们所在的目录或压缩包，或 -（标准输入）",
      },
      options: {
        json: "输出诊断结果（等同于 --format json）",
        since: "只列出在这之后还出现的问题，例如 09:54 或 2026-11-22T09:54",
        until: "只看这之前的日志",
        ignore: "忽略这些种类的问题，例如 slow-disk,even-ensemble；可重复使用",
      },
      examples: [
        ["zk-elect diagnose /var/log/zookeeper", ""],
        ["zk-elect diagnose zk*/zookeeper.log zk*/zoo.cfg zk*/myid", ""],
        ["kubectl logs --prefix --tail=-1 -l app=zk | zk-elect diagnose -", ""],
        ["zk-elect diagnose conf/ --format github --ignore even-ensemble", ""],
      ],
    },
    status: {
      description: "查询运行中的服务器：谁是 Leader，下一任会是谁",
      arguments: { servers: "连接串（例如 zk1:2181,zk2:2181）、AdminServer 的 URL，或 zoo.cfg" },
      options: {
        timeout: "等待每个应答的毫秒数（默认：2000）",
        watch: "按这个间隔（秒）持续查询，输出每次变化（默认：1）",
        tls: "用 TLS 连接客户端端口",
        ca: "信任这个 PEM 文件中的 CA 证书（隐含 --tls）",
        cert: "出示这个 PEM 文件中的客户端证书（隐含 --tls）",
        key: "--cert 的私钥所在的 PEM 文件",
        json: "输出 JSON（等同于 --format json）；加 --watch 时每次变化输出一行",
      },
      examples: [
        ["zk-elect status zk1:2181,zk2:2181,zk3:2181", ""],
        ["zk-elect status http://zk1:8080 http://zk2:8080 http://zk3:8080", ""],
        ["zk-elect status conf/zoo.cfg --watch", ""],
        ["zk-elect status zk1,zk2,zk3 -f yaml | zk-elect simulate - --fail 3", ""],
      ],
    },
    lab: {
      description: "在本机用真实的 ZooKeeper 服务器运行场景，并与模拟结果比较",
      arguments: { scenario },
      options: {
        keep: "把配置、数据和日志保存在这个新目录或空目录中",
        stay: "让服务器一直运行到按下 Ctrl-C，并显示连接地址",
        zookeeper: "解压后的 ZooKeeper 发行包（默认：$ZOOKEEPER_HOME，其次是 Debian 的 libzookeeper-java）",
        set: "设置时间参数，例如 timing.tickTime=1000；可以多次使用",
        json: "输出真实日志的 trace（等同于 --format ndjson）",
      },
      examples: [
        ["zk-elect lab five-server-restart", ""],
        ["zk-elect lab partition --keep run", "把日志保留在目录 run 中"],
        ["zk-elect lab --servers 3 --stay", "启动三台服务器，自己动手试"],
      ],
    },
    compare: {
      description: "并列比较同一次故障在不同选举系统中的结果",
      arguments: { scenario },
      options: {
        protocols: "只比较这些协议，例如 zookeeper,raft",
        runs: "运行 n 次，每次使用不同的种子：给出中位数、最坏情况和直方图",
        json: "把比较结果输出为一份 JSON（等同于 --format json）",
      },
      examples: [
        ["zk-elect compare five-server-restart", ""],
        ["zk-elect compare no-quorum --protocols zookeeper,curator", ""],
        ["zk-elect compare --servers 5 --leader 3 --fail 3", ""],
        ["zk-elect compare five-server-restart --runs 1000", ""],
        ["zk-elect compare five-server-restart --set raft.preVote=true", ""],
      ],
    },
    check: {
      description: "穷举一次选举中消息的所有顺序：谁可能当选，会不会有两个 Leader",
      arguments: { scenario: `${scenario}；默认是三台没有数据的服务器` },
      options: {
        wait: "服务器何时可以结束等待：any（任何时候）、own（收完发给自己的消息后）或 all（所有消息都到达后）",
        slow: "缩小搜索范围：最多 k 条连接可以延迟消息，其余连接按固定顺序及时送达（投票成员有五个及以上，且未指定 --wait 或 --walks 时，默认为 2）",
        faults: "一次运行中每种故障最多发生几次，例如 loss=1,timeout=1,crash=1",
        property: "只检查这些性质：agreement、one-leader、best-vote",
        states: "搜索到 n 个状态就停止，退出码为 4（默认：8000000 个；如果会超过 500 MB，则相应减少）",
        walks: "不穷举，改为随机运行 n 次",
        counterexample: "把违反该性质的最短运行输出为 trace",
        seed: "--walks 的种子；没有 --walks 时，用于这次选举之前的随机延迟和丢包",
      },
      examples: [
        ["zk-elect check", "检查三台服务器，选票可能迟到"],
        ["zk-elect check --wait own --faults loss=1", "如果丢失一张选票会怎样"],
        ["zk-elect check five-server-restart", ""],
        ["zk-elect check --counterexample one-leader | zk-elect explain", ""],
        ["zk-elect check --servers 7 --walks 10000 --seed 1", ""],
      ],
    },
    learn: {
      description: "十五节关于选举的短课，每课有几道题",
      arguments: { n: "第几课，1 到 15；不写则列出全部课程和学习进度" },
      options: {
        "no-save": "不保存学习进度（默认保存在 $XDG_STATE_HOME 或 %LOCALAPPDATA% 下的 zk-elect/learn.json）",
        json: "输出 JSON（等同于 --format json）",
      },
      examples: [
        ["zk-elect learn", ""],
        ["zk-elect learn 3 -o lesson.md", "课堂讲义"],
      ],
    },
    quiz: {
      description: "答题：选举中接下来会发生什么",
      arguments: { scenario: input },
      options: {
        random: "用随机生成的选举不断出题；相同的 --seed 给出相同的题目",
        questions: "最多几题",
        answers: "批改这些答案，例如 a,c,b（- 表示未作答）；没有全部答对时退出码为 1",
        json: "以一个 JSON 文档输出题目和答案（等同于 --format json）",
        seed: "随机种子：与 --random 同用时决定题目，否则用于随机延迟和随机丢失",
      },
      examples: [
        ["zk-elect quiz five-server-restart", ""],
        ["zk-elect quiz --random", ""],
        ["zk-elect quiz logs/", "用自己集群最近一次选举出题"],
        ["zk-elect quiz late-joiner -o quiz.md", "给课堂用的试卷"],
        ["zk-elect quiz late-joiner --answers b,a", "批改"],
      ],
    },
    rules: {
      description: "列出选举规则和常见误解",
      arguments: { term: "要查的词，哪种叫法都可以（epoch、recvset、选举轮次、lookForLeader）；或一个问题" },
      options: {
        myths: "全部常见误解",
        source: "ZooKeeper 源码导读，从启动到选举结束",
      },
      examples: [
        ["zk-elect rules --lang zh-CN", ""],
        ["zk-elect rules epoch", ""],
        ["zk-elect rules --myths", ""],
        ["zk-elect rules --json", ""],
      ],
    },
    completion: {
      description: "输出 shell 的补全脚本：命令、选项和场景名称",
      arguments: { shell: "bash、zsh 或 fish" },
      options: {},
      examples: [
        ["source <(zk-elect completion bash)", "写入 ~/.bashrc；zsh 写入 ~/.zshrc"],
        ["zk-elect completion fish | source", "写入 ~/.config/fish/config.fish"],
      ],
    },
    scenarios: {
      description: "列出内置场景，以 YAML 输出其中一个，或生成可操作全部场景的网页",
      arguments: { name: "要输出的场景" },
      options: { json: "输出 JSON" },
      examples: [
        ["zk-elect scenarios late-joiner > mine.yaml", "复制一个，再修改"],
        ["zk-elect simulate mine.yaml", "运行修改后的场景"],
        ["zk-elect scenarios -o playground.html", "可以动手试的网页"],
      ],
    },
    schema: {
      description: "输出一种格式的 JSON Schema，或列出全部格式",
      arguments: { name: "哪一种格式：cluster、trace、explanation 等；省略则列出全部" },
      options: { json: "输出 JSON；不指定格式时输出全部 Schema" },
      examples: [
        ["zk-elect schema", ""],
        ["zk-elect schema cluster -o cluster.schema.json", "供编辑器使用"],
      ],
    },
    help: {
      description: "显示命令或主题的帮助",
      arguments: { command: "命令或主题" },
      options: {},
      examples: [],
    },
  },
};

export const topics: HelpTopics = {
  scenario: `场景是一个 YAML 或 JSON 文件，没写的字段取默认值。

servers: 5              # 或 [{ sid: 1, zxid: 8 }, { sid: 2, role: observer }]
leader: 5               # 起初的 Leader；不写则全部同时启动
steps:                  # 每一步进行到集群稳定为止
  - start: [1, 2]       # 两台同时启动；依次启动则每台写一步
  - fail: [5]           # 宕机
  - write: 2            # 提交两个事务
  - restart: [5]        # 重新启动
  - pause: [4]          # 进程暂停，连接不断开
  - resume: [4]         # 恢复运行
  - partition: [[1, 2], [3, 4, 5]]
  - heal: true          # 网络恢复
expect: { leader: 5 }   # 结果不符时退出码为 1

  zk-elect simulate mine.yaml                 运行
  zk-elect scenarios late-joiner > mine.yaml  从一个例子开始改
  zk-elect schema cluster                     全部字段
`,
  json: `--json 输出供程序使用的内容。

simulate 和 trace 输出 trace：每行一个 JSON 对象。第一行描述集群，最后一行是
结果，中间是各个事件，t 是以 ms 计的时间。zxid 是 "0x100000008" 这样的字符串。

  zk-elect simulate --json | jq -r .type | sort | uniq -c  统计各类事件
  zk-elect simulate --json | zk-elect explain              解释一份 trace
  zk-elect schema trace                                    全部字段

其他命令输出一个 JSON 文档。新脚本建议使用 --format document，
它总是带有 type 和 version 字段。为兼容 0.1 版，有些命令的 --json 会省略它们。

  zk-elect schema                                          列出全部格式
`,
  "exit-codes": `0  完成，预期全部成立
1  完成，但结论是否定的：预期不成立，或发现了问题
2  用法或输入有误；标准错误输出指明位置
3  zk-elect 自身的错误
4  无法判断：证据不足，或搜索不完整
`,
};
