/** Sentences about processes, leaders, where servers listen, and what they answer. */

import { list, padAfterChinese, padBeforeChinese, padWithinChinese, servers } from "../../../locales/zh-CN/grammar.ts";
import type { ExitCode, Killer, NotStartedCause, PodEnsemble } from "../../model/findings/processes.ts";
import type { serverFindings as english, speech as englishSpeech } from "../en/server-findings.ts";
import { duration, leaderName, of, timeOf, turnedAway } from "./common.ts";
import {
  folders,
  joinServers,
  nameServers,
  oneAtATime,
  restart,
  restoreLostData,
  resyncFromLeader,
} from "./procedures.ts";
import { standAlone } from "./stand-alone.ts";
import { flawCures } from "./start-cures.ts";

/** What is left of an ensemble of which only a list of its pods is there. */
function readyText({ namespace, ready, of: count }: PodEnsemble): string {
  const need = Math.floor(count / 2) + 1;
  const left = `${namespace === "" ? "" : `${namespace} 中的 `}${count} 台服务器只有 ${ready} 台就绪，${count === 2 ? "两台缺一不可" : `需要 ${need} 台`}`;
  return `${left}：${ready < need ? "没有服务" : ready === need ? "再有一台出故障，集群就停止服务" : "其余的继续服务"}。`;
}

/** Of what is over. */
export const serves = "在它重新启动之前少一台服务器；此后它又提供过服务。";
/** 「S1 」, 「S1、S2 」, before Chinese text. */
const all = (sids: readonly number[]) => (sids.length === 0 ? of(sids) : `${servers(sids)} `);

const unstarted: Readonly<Record<NotStartedCause, string>> = {
  pending: "没有节点可以运行它的 Pod",
  forbidden: "不允许创建它的 Pod",
  image: "无法拉取它的镜像",
  volume: "无法挂载它的存储卷",
  unit: "systemd 无法运行它的 unit 指定的命令",
  setup: "无法按设置创建它的容器",
};
/** What to do where a server authenticates, and that fails. */
function saslCure(sids: readonly number[], peer: number | null, reason: string): string {
  if (/clock skew/i.test(reason)) return clocks;
  return /digest/i.test(reason)
    ? `让${peer === null ? "它" : ` S${peer} `}的 JAAS 文件中 QuorumLearner 部分的用户和密码，与其他服务器 QuorumServer 部分的（user_NAME）一致，反过来也一样。`
    : `重新生成 ${servers(sids)} 的 keytab：其中的密钥不是 Kerberos 服务器现在的密钥（比较 klist -kt KEYTAB 与 kvno PRINCIPAL），或它的主机名与 principal 中的不一致。`;
}

const clocks = "校准所有机器的时钟（NTP），包括 Kerberos 服务器。";

const reachedCure =
  "检查客户端所在机器与该地址之间的防火墙、安全组；在 Kubernetes 中检查该节点的 kube-proxy、NetworkPolicy，以及 Service 的 endpoints（kubectl get endpoints）。";
const longer = "客户端的会话超时设为 15 秒或更长（不超过 maxSessionTimeout），就能撑过一次选举。";
const isUnstarted = (by: Killer): by is NotStartedCause => Object.hasOwn(unstarted, by);

export const speech: typeof englishSpeech = { http: "HTTP", tls: "TLS", ssh: "SSH", text: "别的协议" };

const refusals = {
  off: "没有启用动态重配置",
  auth: "请求者没有权限",
  few: "剩下的有投票权的成员太少",
  groups: "使用分组或权重时，不能逐台增减成员",
  quorum: "新成员中连上并已同步的不过半",
};

const exits: Readonly<Record<ExitCode, string>> = {
  2: "配置有误",
  3: "无法使用 dataDir",
  4: "有程序占用了 AdminServer 的端口（8080）",
  10: "无法写入磁盘",
  12: "写入与 Leader 的不一致",
  13: "数据与 Leader 的不一致",
  14: "无法监听选举端口",
};

export const serverFindings: typeof english = {
  ended: {
    what: ({ sids, code, said, reason, thread, count }) => {
      const why = reason ?? said;
      const told = why === null ? "" : `：${why}`;
      if (thread) return `${of(sids)}有一个线程意外终止${told}。`;
      return `${of(sids)}退出${count > 1 ? `了 ${count} 次` : "了"}${code === null ? "" : `，退出码 ${code}`}${told}。`;
    },
    effect: ({ thread, severity, said }) =>
      severity === "warning" && !thread
        ? serves
        : thread
          ? /Worker(?:Receiver|Sender)\b/.test(said ?? "")
            ? "它不再收发选票：在重启之前，无论谁在运行，它都找不到 Leader。"
            : "服务器也许还在运行，但可能不再正常工作。"
          : "它不提供服务，也不计入过半。",
    cure: ({ sids, said, flaw }) =>
      /^#? ?SIG/.test(said ?? "")
        ? "JVM 自己崩溃了：详情见 hs_err_pid*.log。SIGBUS 通常是磁盘满了，包括 /tmp；否则请更新 Java。"
        : said === null
          ? "查看那一行之前的最后一个错误。"
          : flaw === null
            ? "解决异常所指的问题，再启动它；前面几行也许有更多线索。"
            : flawCures[flaw](sids),
  },
  "unknown-error": {
    what: ({ sids, said, reason }) => `${of(sids)}记录了一个本工具不认识的错误：${reason ?? said}。`,
    effect: ({ serves }) =>
      serves ? "它仍在运行，但当时要做的事也许没有做成。" : "没有服务器提供服务，原因也许就在这里。",
    cure: () => "查看那一行下面的内容，解决它所指的问题；也可以用它的文字搜索。",
  },
  "out-of-memory": {
    what: ({ sids, reason, count }) =>
      `${of(sids)}${/thread/i.test(reason) ? "无法再创建线程" : "内存不足"}${count > 1 ? `（${count} 次）` : ""}：${reason}。`,
    effect: ({ severity }) => (severity === "warning" ? serves : "它会退出，退出之前还会一再停顿。"),
    cure: ({ reason }) =>
      /thread/i.test(reason)
        ? "调大它的用户或容器可以拥有的线程数（ulimit -u、pids 限制）。如果容器中报 EPERM，把 Docker 更新到 20.10.10 及以后的版本：旧版本不让新镜像创建线程。"
        : /insufficient memory|reserve enough|[Cc]annot allocate/.test(reason)
          ? "机器或容器的空闲内存少于它的 JVM 所要的：调小堆（SERVER_JVMFLAGS 中的 -Xmx 或 ZK_SERVER_HEAP），或增加内存。"
          : "给它的 JVM 更大的堆（SERVER_JVMFLAGS 中的 -Xmx 或 ZK_SERVER_HEAP，要小于容器的限制），并查明数据为什么变多。",
  },
  "key-store": {
    what: ({ sids, reason }) => `${of(sids)}无法使用自己的密钥库或信任库：${reason}。`,
    effect: () => "它建立不了 TLS 连接，因而无法启动，或收不到任何消息。",
    cure: ({ reason }) =>
      /trustAnchors/.test(reason)
        ? `信任库中没有 Java 信任的证书，用 openssl pkcs12 -nokeys 做成的就是这样：在每台服务器上用 keytool -importcert -alias ca -file ca.crt -keystore 信任库 导入 CA 的证书，然后逐台重启${oneAtATime}。`
        : "检查 ssl.quorum.keyStore 和 ssl.quorum.trustStore（客户端用 ssl.keyStore）的路径、密码和类型，以及它的用户能否读取这些文件。",
  },
  "stopped-outside": {
    what: ({ sids, starts, withinMs, led }) =>
      `${servers(sids)} 在 ${padBeforeChinese(duration(withinMs))}内启动了 ${starts} 次，之前都没有错误：${led ? "每个 Leader 都" : ""}是被外部停掉的。`,
    effect: ({ led }) => (led ? "每次都要重新选举，其间没有服务。" : "每次都要重新同步。"),
    cure: ({ mute }) =>
      mute
        ? "去掉 leaderServes=no：有了它，Leader 对 srvr 的应答就像出了故障，健康检查会把它重新启动；或者让健康检查改用 ruok。"
        : "查出是谁停掉它：存活探针（kubectl describe pod）、OOM killer（退出码 137，dmesg）或守护程序；给探针更多时间。",
  },
  killed: {
    what: ({ sids, by, restarts, severity, code }) => {
      const often = (restarts ?? 1) > 1 ? `，重启了 ${restarts} 次` : "";
      if (by === "memory") return `${all(sids)}因占用内存过多被强制终止${often}。`;
      if (isUnstarted(by)) return `${all(sids)}从未启动：${unstarted[by]}。`;
      if (by === "evicted") return `${all(sids)}被驱逐：所在节点的内存或磁盘不足。`;
      if (by === "node") return `${all(sids)}所在的节点没有响应。`;
      if (by === "stopped") return `${all(sids)}被停止后没有再启动。`;
      if (by === "crashed") return `${all(sids)}崩溃${often}：出错的是 Java 本身，不是 ZooKeeper。`;
      if (by === "emulated")
        return `${sids.length === 0 ? "某个" : ` ${servers(sids)} 的`}镜像不是为所在机器的 CPU 构建的，只能模拟运行${severity === "error" ? "，并且崩溃了" : ""}。`.trim();
      if (by === "uncalled") return `${all(sids)}从未启动：用来启动它的命令不存在，或无法执行。`;
      if (by === "signal") return `${all(sids)}被外部强制终止（SIGKILL）${often}。`;
      if (by === "itself")
        return `${all(sids)}无法持续运行${restarts === null ? "" : `，已重新启动 ${restarts} 次`}${code === null ? "" : `；退出码 ${code} 在 ZooKeeper 中表示${exits[code]}`}。`;
      return `${all(sids)}没有通过存活探针，被重新启动${(restarts ?? 1) > 1 ? `了 ${restarts} 次` : ""}。`;
    },
    effect: ({ by, restarts, severity, ensemble }) => {
      if (by === "emulated" && severity !== "error") return "它运行得很慢，Java 还可能崩溃（退出码 139）。";
      if (ensemble) return readyText(ensemble);
      if (isUnstarted(by) || by === "stopped" || by === "uncalled") return "它不能投票。";
      return by === "itself" && restarts === null ? "它不运行时不能投票。" : "每次都要等它重新启动并同步之后才能恢复。";
    },
    cure: ({ by, unit, pod }) =>
      ({
        pending: `在该 Pod 的事件中查看原因${pod ? `（kubectl describe pod ${pod}）` : ""}：节点太少，不满足反亲和性（podAntiAffinity，许多 chart 中可以设置）；内存不足；存储卷申领没有绑定；或存储卷只能在别的节点上使用。`,
        forbidden: "解决该事件所指的问题：配额、安全策略（PodSecurity、SCC），或缺少的 service account。",
        image: "改正镜像的名称和标签，或拉取镜像所用的 secret。Bitnami 的旧镜像已移到 docker.io/bitnamilegacy。",
        volume:
          "查看是谁占用了存储卷（kubectl get pod -o wide、kubectl get volumeattachment）：要先让已失效的节点或旧的 Pod 释放它。",
        setup: `在该 Pod 的事件中查看${pod ? `（kubectl describe pod ${pod}）` : ""}缺少哪个 ConfigMap、Secret、存储卷或命令，创建或改正它。`,
        unit: "改正 systemd 的 unit（systemctl cat）：其中的命令路径、用户或目录不存在，或无权使用。",
        evicted:
          "为它的 Pod 设置合适的 requests（memory、ephemeral-storage），把数据和日志放在卷中，并为节点腾出空间。",
        node: "恢复该节点。只有确定该节点已关机且不会再启动，才强制删除 Pod（kubectl delete pod --force），让新的 Pod 接替。保留存储卷申领，数据在那里。",
        memory: "调大它的容器或机器的内存限制，或让堆明显小于该限制（SERVER_JVMFLAGS 中的 -Xmx，或 ZK_SERVER_HEAP）。",
        probe:
          "如果日志表明它当时在正常服务，问题就在探针：只问 ruok，因为没有过半时 srvr 和 mntr 都会失败；并调大 timeoutSeconds 和 failureThreshold。如果它当时还在读取数据，就给它更多的启动时间：使用 startupProbe，或调大 initialDelaySeconds。",
        itself: `它的日志末尾写有原因：${
          unit === undefined
            ? `kubectl logs --previous ${pod ?? "POD，或 docker logs CONTAINER"}`
            : `journalctl -u ${unit}，或日志目录中最新的文件（zookeeper*.out、*.log）；如果都没有写，就以该服务的用户执行 zkServer.sh start-foreground`
        }。请把这份日志也一起给出。`,
        crashed:
          "在它运行的地方找 hs_err_pid*.log，里面写有出错的原因。为别的 CPU 构建的镜像、新内核上过旧的 Java、磁盘写满都会这样：换用更新的镜像，或更新 Java。",
        emulated:
          "使用为那台机器的 CPU 构建的镜像：官方镜像（zookeeper）有 amd64 和 arm64 两种。同时检查 compose 文件中的 platform:，并重新拉取镜像。",
        uncalled:
          "它的输出的最后一行写有该命令（docker logs CONTAINER、kubectl logs --previous POD）。改正 command 或 entrypoint；脚本必须可以执行（chmod +x），并使用 Linux 的换行符（LF）。",
        stopped:
          "启动它：systemctl start 加上 unit 的名称，或 docker start。执行 systemctl enable，它就会随机器一起启动。",
        signal: "查出是谁终止了它：OOM killer（dmesg）、容器的限制、守护程序，还是人为操作。",
      })[by],
  },
  "killed-by-hand": {
    what: ({ sids, pid, port }) =>
      `${all(sids)}被人为终止：${port === null ? "" : `占用端口 ${port} 的`}${pid === null ? "进程" : `进程 ${pid} `}就是 ZooKeeper 本身。`,
    effect: () => "之后没有重新启动，客户端连不上。",
    cure: ({ port }) =>
      port === 8080
        ? "在 zoo.cfg 中设置 admin.serverPort=8081，或 admin.enableServer=false：它的 AdminServer 占用 8080，而另一个程序也要用这个端口。然后再次启动该服务器（zkServer.sh start）。"
        : "再次启动该服务器（zkServer.sh start）。",
  },
  neighbour: {
    what: ({ name, reason }) => `${name} 退出了，它不是 ZooKeeper：${reason}。`,
    effect: () => "与 ZooKeeper 无关。",
    cure: ({ reason }) =>
      /memory|reserve/i.test(reason)
        ? "给容器所在的机器更多内存，或调小它的 JVM 堆（Kafka 用 KAFKA_HEAP_OPTS）。"
        : "解决那一行所指的问题，再启动那个容器。",
  },
  "not-started": {
    what: ({ why, script }) =>
      ({
        usage: `什么都没有启动：${script} 只显示了用法。`,
        path: `什么都没有启动：Windows 无法运行 ${script} 所调用的程序，通常是 java。`,
        unknown: `什么都没有启动：shell 找不到 ${script}。`,
      })[why],
    effect: () => "这条命令没有启动任何服务器，也就没有日志。",
    cure: ({ why, script, call }) =>
      why === "path"
        ? "用 echo %JAVA_HOME% 查看：它必须是 JDK 的路径本身，不带引号，末尾没有空格，也不含 \\bin。修改之后要打开新的命令行窗口。"
        : why === "unknown"
          ? `进入它所在的目录（bin；Kafka 是 bin\\windows），用 .\\${script} 调用。`
          : `在命令后面写明要做什么：${call}。`,
  },
  "hasty-update": {
    what: ({ started, ended, age }) =>
      `滚动更新太快：${started} 才启动 ${age} 秒，还没有回到集群，${ended} 就被停止了。`,
    effect: () => "两台同时缺席，达不到过半；其中一台回来之前没有服务。",
    cure: () =>
      "等 Pod 都运行起来：服务器会自行选出 Leader。不要删除数据。下次更新之前，为 StatefulSet 设置 readinessProbe，只有 srvr 的回答中有 Mode 才算就绪；或把 updateStrategy 设为 OnDelete，逐个删除 Pod，等上一个重新加入后再删下一个，Leader 最后。",
  },
  "stand-alone": standAlone,
  "no-database": {
    what: ({ sids }) => `${all(sids)}不能投票：数据库是空的，而 db.autocreate=false 不允许服务器这样开始。`,
    effect: () => "没有它们的票就选不出 Leader，尽管各台服务器互相收得到消息。",
    cure: () =>
      `如果本来有数据，不要初始化：先确认 dataDir 是正确的目录，磁盘已经挂载。只有全新的集群才这样做：停止所有服务器，备份各台的 ${folders}。在每台上用各自的 ID 运行 zkServer-initialize.sh --force --myid=N（该命令会清空这些目录，并允许一次空数据库），再启动所有服务器。`,
  },
  "no-client-port": {
    what: ({ sids }) => `${sids.length === 0 ? "" : all(sids)}没有设置客户端端口。`,
    effect: () => "服务器在运行，但客户端都连不上。",
    cure: () =>
      "在 zoo.cfg 中设置 clientPort=2181，或在每个 server 行末尾写上 ;2181（Docker 中是 ZOO_SERVERS 里的每台服务器）。",
  },
  "open-files": {
    what: ({ sids }) => `${of(sids)}不能再打开文件或连接。`,
    effect: () => "它不再接受客户端和其他服务器的连接，也可能退出。",
    cure: () =>
      "调大它的限制（ulimit -n，systemd 的 LimitNOFILE），并查明哪些客户端打开了这么多连接：echo cons | nc HOST 2181。",
  },
  "empty-dynamic": {
    what: ({ sids, file }) => `${file} 是空的，而${padAfterChinese(of(sids))}的 server 行要从那里读取。`,
    effect: () => "服务器不知道有哪些成员，无法启动。",
    cure: ({ sids }) => `从正在提供服务的服务器复制动态配置文件，再启动${nameServers(sids).trimEnd()}。`,
  },
  "two-leaders": {
    what: ({ leaders, hosts, both, lists }) => {
      const why = lists ? `，因为 ${list(lists.files)} 的 server 行${lists.ports ? "中，端口" : ""}与其他文件不同` : "";
      return `${list([...(leaders.length > 0 ? [servers(leaders)] : []), ...hosts])} 同时是 Leader${both.length === 0 ? "" : `，${servers(both)} 两边都跟随`}：实际上有两个集群${why}。`;
    },
    effect: () => "客户端写到一边的数据，另一边没有。",
    cure: ({ leaders, lists }) => {
      const [odd, ...others] = lists?.sids ?? [];
      const right = leaders.filter((sid) => sid !== odd);
      return lists && odd !== undefined && others.length === 0
        ? `在写入更多数据之前，立即停止 S${odd}。以 ${servers(right)} 的数据为准，${resyncFromLeader([odd], { change: `把 ${list(lists.files)} 的 server 行改成与其他文件一致。` })}`
        : joinServers("让所有服务器的 server 行（包括端口）一致。");
    },
  },
  "cannot-commit": {
    what: ({ sids }) => `${all(sids)}是 Leader，却不能提交任何写入：它认为配置指定的是另一台服务器。`,
    effect: () => "谁都不能写入，也不能建立会话。",
    cure: ({ sids }) =>
      `等它自己的主机名能解析之后，重新启动 ${servers(sids)}；如果成员从不变化，设置 reconfigEnabled=false。`,
  },
  "reconfig-refused": {
    what: ({ why, joins, sids }) =>
      joins
        ? `${of(sids)}无法启动：启动时要把它加入成员，这个请求被拒绝：${refusals[why]}。`
        : `更改成员的请求被拒绝：${refusals[why]}。`,
    effect: ({ why, joins, waiting = [] }) =>
      joins
        ? `它反复退出。${waiting.length === 0 ? "" : `${servers(waiting)} 在找 Leader，但不过半：整个集群不提供服务，而且不会自行恢复。`}`
        : `成员保持原样${why === "few" ? "" : "：要加入的服务器没有投票权"}。`,
    cure: ({ why, joins }) =>
      joins && why === "quorum"
        ? "跳过这一步，先让过半的服务器运行起来：用原来的数据和成员列表启动不在线的服务器，或者升级发出该请求的 operator。不要删除任何数据。以后每次只删除一个 pod，等它就绪后再删下一个。"
        : {
            off: `在所有服务器上设置 reconfigEnabled=true，或者修改所有服务器的 server 行。然后逐台重启${oneAtATime}。`,
            few: "至少保留两名有投票权的成员；设置 standaloneEnabled=false 后，一名也可以。",
            groups: "给出完整的新成员列表：在 zkCli.sh 中用 reconfig -members 或 -file。",
            auth: "以超级用户（zookeeper.DigestAuthenticationProvider.superDigest）请求，或给该用户 /zookeeper/config 的权限。",
            quorum:
              "先查明其他成员为什么不在线：更改成员时，新旧两组成员都要过半。已经永久下线的成员，趁还有过半服务器在运行时移除：reconfig -remove ID。让要加入的服务器先以观察者身份启动，再逐台加入。",
          }[why],
  },
  "leader-lost": {
    what: ({ sids, leader, times, together }) =>
      together
        ? `${all(sids)}失去 ${leaderName(leader)}，共 ${times} 次，每次都在同一时刻：离开的是它自己。`
        : `${all(sids)}失去 ${leaderName(leader)}，共 ${times} 次。`,
    effect: () => "每次都要等新的选举结束才有服务。日志中只有警告：此后谁是 Leader，这些日志里没有。",
    cure: ({ leader, together }) =>
      `查明 ${leaderName(leader)} 在那些时刻为什么退出或重新启动；${together ? "请把它的日志也给出，包括上一个进程的（kubectl logs --previous POD，以及 kubectl describe pod）" : "把日志级别设为 INFO，才能看到选举"}。`,
  },
  "other-epoch": {
    what: ({ sids, from }) => `S${from} 确认的不是 Leader S${sids[0]} 的 epoch。`,
    effect: () => "它的确认不算数，Leader 可能因此得不到过半的确认。",
    cure: ({ from }) => `${restart([from])}。如果再次出现，${resyncFromLeader([from])}`,
  },
  digest: {
    what: ({ sids }) => `${of(sids)}在执行同样的事务之后，数据与 Leader 不同：两者的摘要不一致。`,
    effect: () => "在它那里读到的数据与别处不同；它一旦成为 Leader，所有服务器都会如此。",
    cure: ({ sids }) => resyncFromLeader(sids),
  },
  diverged: {
    what: ({ sids, snapshot, truncated }) =>
      `S${sids[0]} 仍有 Leader 让它截掉的数据：它被截到 zxid ${truncated}，快照却到了 ${snapshot}。`,
    effect: ({ sids }) => `连接 S${sids[0]} 的客户端会看到别处没有的数据（ZOOKEEPER-1549）。`,
    cure: ({ sids }) => resyncFromLeader(sids),
  },
  paused: {
    what: ({ sids, longestMs, count }) =>
      `${of(sids)}的 JVM 或主机${count === 1 ? "停顿了" : "多次停顿，最长"} ${duration(longestMs)}。`,
    effect: () => "超过 syncLimit 个 tick，Leader 和跟随者就会分开，会话也会过期。",
    cure: () => "查看垃圾回收日志（堆太小、使用了交换空间），以及主机是否被暂停或过载。",
  },
  loopback: {
    what: ({ sids, addresses, reached, unlisted }) =>
      reached
        ? `${all(sids)}只在 ${list(addresses)} 上监听选举端口，而别的服务器连的是 ${list(reached)}。`
        : unlisted
          ? `某台机器自己的名字指向了别的机器连不到的地址：${list(addresses)}。`
          : `${all(sids)}只在回环接口上监听选举端口：${list(addresses)}。`,
    effect: ({ unlisted }) =>
      unlisted
        ? "如果 server 行中写的是这个名字，服务器就只在那里监听，收不到选票。"
        : "别的服务器连不到那里，选票也就进不来。",
    cure: ({ sids, reached }) =>
      reached
        ? `设置 quorumListenOnAllIPs=true，或在它自己的 server 行中写 0.0.0.0（3.5.8、3.6.1 起），然后${restart(sids)}。在 Docker swarm 中，endpoint_mode: dnsrr 使服务名直接指向它的容器。`
        : `自己的 server 行中不要写 localhost；改正 /etc/hosts，使主机自己的名字不指向 127.0.1.1 或 127.0.0.1；或者设置 quorumListenOnAllIPs=true。然后${restart(sids)}。`,
  },
  "sasl-refused": {
    what: ({ sids, peer, addresses, principal, reason }) =>
      `${all(sids)}拒绝${peer === null ? (addresses.length === 0 ? "一台服务器" : ` ${list(addresses)} `) : ` S${peer} `}的连接：${principal === null ? (reason === null ? "必须用 SASL 认证，而对方没有认证" : `对方未通过 SASL 认证（${reason}）`) : `对方以 ${principal} 认证，而 server 行中没有这个主机`}。`,
    effect: ({ peer }) => `${peer === null ? "它" : `S${peer} `}收不到选票，被排除在外。`,
    cure: ({ sids, peer, observes, principal, reason }) =>
      principal !== null
        ? "在所有服务器的 server 行中，把每个主机名写得与它的 principal（service/host@REALM）一致。"
        : reason !== null
          ? saslCure(sids, peer, reason)
          : observes
            ? `使用 3.8.5、3.9.4 或更新的版本：在那之前，sid 比其他服务器小的观察者不会认证。升级之前，把 S${peer} 的 sid 改成最大。`
            : `在${peer === null ? "那台服务器" : ` S${peer} `}上设置 quorum.auth.enableSasl=true 和 quorum.auth.learnerRequireSasl=true，并检查 JAAS 文件中的 QuorumLearner 部分。`,
  },
  "start-unfinished": {
    what: ({ sids, since }) =>
      `${all(sids)}在 ${timeOf(since)} 启动，它的日志在开始选举之前就结束了，而其他服务器仍在运行。`,
    effect: () => "它没有参加投票。",
    cure: () =>
      "查看它的进程是否还在。如果不在，原因可能只出现在控制台，而不在日志中：zookeeper.out、docker logs、journalctl。如果还在，它可能仍在读取数据，或在等待磁盘、域名服务器（jstack PID）。",
  },
  "fips-digest": {
    what: ({ sids }) => `${all(sids)}无法向其他服务器认证：从 3.9 起默认开启 FIPS 模式，不允许使用 DIGEST-MD5。`,
    effect: () => "收不到选票。",
    cure: ({ sids }) =>
      `用 -Dzookeeper.fips-mode=false 启动${sids.length === 0 ? "它" : ` ${servers(sids)}`}（写在 SERVER_JVMFLAGS 中），确认已加入集群后再升级下一台；或让所有服务器改用 Kerberos 或 TLS 认证。`,
  },
  "sasl-failed": {
    what: ({ sids, peers, reason }) =>
      `${all(sids)}连到 ${servers(peers)} 时未通过 SASL 认证${reason === null ? "" : `：${reason}`}。`,
    effect: () => "连接被拒绝，收不到选票。",
    cure: ({ reason }) =>
      /clock skew/i.test(reason ?? "")
        ? clocks
        : "对照它的 JAAS 文件中的 QuorumLearner 部分和其他服务器的 QuorumServer 部分；使用 Kerberos 时，还要检查 quorum.auth.kerberos.servicePrincipal，以及各主机名是否与 principal 中的一致。",
  },
  "tls-differs": {
    what: ({ with: secure, without }) =>
      secure.length === 0 || without.length === 0
        ? "有的服务器设置了 sslQuorum=true，有的没有。"
        : `${all(secure)}要求服务器之间使用 TLS（sslQuorum=true），${all(without)}没有。`,
    effect: () => "它们之间无法通信。",
    cure: () => "让所有服务器的 sslQuorum 一致；要不停机切换，先在所有服务器上设置 portUnification=true。",
  },
  "ends-at-once": {
    what: ({ sids, peers, count }) =>
      `S${sids[0]} 连到 ${servers(peers)} 之后，连接立刻断开${count > 1 ? `，共 ${count} 次` : ""}，从未收到选票。`,
    effect: ({ sids, peers }) => `S${sids[0]} 与 ${servers(peers)} 之间的选票会丢失。`,
    cure: () =>
      "查看它们之间有什么：代理或 sidecar 接受了连接，后面却没有服务器。使用 Istio 时，不要让 2888 和 3888 端口经过它，或设置 quorumListenOnAllIPs=true。",
  },
  "too-long": {
    what: ({ sids, length }) => `${all(sids)}收到 ${length} 字节的数据包，超过了 jute.maxbuffer。`,
    effect: () => "连接被断开：跟随者始终无法同步，或客户端失去会话。",
    cure: () =>
      "把系统属性 jute.maxbuffer 调到比它大，在所有服务器和客户端上保持一致，并找出数据或子节点过多的 znode。",
  },
  "other-protocol": {
    what: ({ sids, speaks, port, clients }) =>
      `有程序用${padWithinChinese(speech[speaks])}访问 ${servers(sids)} 的${port === "client" ? "客户端" : " quorum "}端口${clients.length === 0 ? "" : `：${list(clients)}`}。`,
    effect: ({ port }) =>
      port === "client"
        ? "它得不到答复，每次尝试都会留下一行日志；其他客户端不受影响。"
        : "它得不到答复，每次尝试都会留下一行日志。",
    cure: ({ speaks, port }) => {
      if (port === "client" && speaks === "tls")
        return "连接该端口时不要用 TLS，或设置 secureClientPort 并改用那个端口。";
      if (speaks === "http")
        return "查出是哪个浏览器、健康检查或监控在访问：HTTP 应该发给 AdminServer（端口 8080，/commands/ruok）或 metricsProvider 的端口；负载均衡器用 TCP 检查即可。不需要改 jute.maxbuffer。";
      return "查出是谁在连接：它不是 ZooKeeper 客户端。不需要改 jute.maxbuffer。";
    },
  },
  probed: {
    what: ({ sids, ports }) =>
      ports.includes("client")
        ? `没有 Leader 时，每有客户端连接，${servers(sids)} 就记录一个 NullPointerException。`
        : `有程序连接 ${servers(sids)} 的${ports.map((port) => (port === "election" ? "选举端口" : " quorum 端口")).join("和")}，什么也不发就断开：健康检查、负载均衡器、监控或端口扫描。`,
    effect: ({ sids, ports }) =>
      ports.includes("client")
        ? "这样的连接会挂起：选出 Leader 之前，那里的健康检查都会失败。"
        : `每次都会留下一个异常；选举和客户端不受影响。${ports.includes("quorum") ? `只有 Leader 才监听 quorum 端口：当时 ${servers(sids)} 是 Leader。` : ""}`,
    cure: ({ ports }) =>
      ports.includes("client")
        ? "请使用 3.6.4、3.7.1 或更高版本：3.6.0 到 3.6.3 和 3.7.0 使用 Netty（serverCnxnFactory）时会这样。"
        : "无需处理。想让日志清净，负载均衡器只开放客户端端口，不要开放 2888 和 3888；健康检查可以改问 AdminServer（3.5 起）：http://HOST:8080/commands/ruok。",
  },
  harmless: {
    what: ({ sids, what }) =>
      ({
        "hang-up": `${sids.length === 0 ? "" : `${servers(sids)} 的`}客户端没有关闭会话就断开了连接：这些行说的只是这件事。`,
        refusal: "这种 KeeperException 是给客户端的答复：它要创建的节点已经存在，或它要访问的节点不存在。",
        expiry: "有客户端的会话过期了：在那么长的时间里没有收到它的消息。",
        command: "有人连接后没有建立会话，健康检查就是这样（ruok、srvr，或只测试端口）。",
        early: "呼叫了当时还没有启动的服务器：每台服务器一启动就会呼叫所有其他服务器。",
        admin: `${all(sids)}没有 AdminServer：它没能启动，通常是端口已被占用。`,
      })[what],
    effect: ({ what }) =>
      what === "expiry"
        ? "它们的临时节点会被删除；服务器不受影响。"
        : what === "early"
          ? "它们启动后会自己连回来，没有影响。"
          : what === "admin"
            ? "选举和客户端都不受影响，只是不能通过 HTTP 使用它的命令。"
            : "服务器和其他客户端都不受影响。",
    cure: ({ what }) =>
      ({
        "hang-up": "不必处理。程序结束时应关闭自己的客户端；只测试端口通不通的健康检查也会留下这样的行。",
        refusal: "不必处理，除非客户端自己报错。",
        expiry:
          "如果这些客户端已经结束，不必处理。如果还在运行，检查那里有没有长时间停顿（GC）、网络是否太慢，或调大会话超时。",
        command: "不必处理。",
        early: "如果它们后来都已启动，不必处理；在每台上运行 zkServer.sh status 就能看到。",
        admin:
          "不必处理。需要它时，换一个不是 8080 的端口（admin.serverPort）；不需要时，设置 admin.enableServer=false，日志就不再报错。",
      })[what],
  },
  "not-serving": {
    what: ({ sids, isUp, hosts }) => {
      const who = hosts.length > 0 ? `${list([...sids.map((sid) => `S${sid}`), ...hosts])} ` : all(sids);
      return isUp ? `${who}告诉客户端自己不提供服务。` : `${who}不提供服务，也可能没有运行：zkServer.sh 得不到应答。`;
    },
    effect: () => "连到那里的客户端会被拒绝。",
    cure: ({ isUp }) =>
      isUp
        ? "查看它的日志：它没有 Leader、还在启动，或者是设置了 leaderServes=no 的 Leader。"
        : "先用 jps 看有没有 QuorumPeerMain。有，就是它找不到 Leader：要有过半的服务器在运行，而且它能连上它们。没有，就看日志末尾（logs/zookeeper-*.out）写的原因。请把这份日志也一起给出。",
  },
  "not-ready": {
    what: ({ sids, hosts }) =>
      `${hosts.length > 0 ? `${list([...sids.map((sid) => `S${sid}`), ...hosts])} ` : all(sids)}在运行，但没有就绪。`,
    effect: () => "客户端不会被转到那里。",
    cure: () =>
      "它的日志写有原因：通常是找不到 Leader。请给出所有服务器的日志：kubectl logs --tail=-1 POD，或 docker logs CONTAINER。",
  },
  "followers-missing": {
    what: ({ sids, host, synced, voters }) =>
      `${`Leader ${sids.length > 0 ? servers(sids) : host}`.trim()} 只有 ${synced} 台同步的跟随者，应有 ${voters - 1} 台。`,
    effect: ({ synced, voters }) => {
      const spare = synced + 1 - (Math.floor(voters / 2) + 1);
      return spare > 0 ? `还能再坏 ${spare} 台。` : "再坏一台，整个集群就会停止服务。";
    },
    cure: () => "逐台询问其他服务器（echo srvr | nc HOST 2181），并查看没有跟随它的服务器的日志。",
  },
  "znodes-differ": {
    what: ({ sids, hosts, nodes, usual, zxid }) =>
      `最后一次写入相同（zxid ${zxid}），${list([...sids.map((sid) => `S${sid}`), ...hosts]) || "某台服务器"} 却有 ${nodes} 个 znode，其他服务器有 ${usual} 个。`,
    effect: () =>
      "它们的数据不一致：客户端在那里读到的数据与别处不同；这样的服务器一旦成为 Leader，所有服务器都会如此。",
    cure: ({ sids, hosts }) =>
      `再查询一次：正在写入时，数目可能短暂不同。如果一直不同，${resyncFromLeader(sids, { hosts })}`,
  },
  "no-answer": {
    what: ({ sids, hosts, ports, left }) =>
      `${left ? `没有过半：${left.of} 台服务器中只有 ${left.sids.length} 台在运行，需要 ${left.need} 台。` : ""}${sids.length > 0 ? `${servers(sids)} ` : hosts.length > 0 ? `${list(hosts)} ` : "某台服务器"}的${ports.length === 0 ? "客户端端口" : `端口 ${list(ports.map(String))} `}没有应答。`,
    effect: ({ left }) =>
      left ? `没有 Leader，${servers(left.sids)} 无法提供服务。` : "可能是进程没有运行，也可能是端口不对或被阻断。",
    cure: ({ sids, blocked, left }) =>
      blocked && sids.length > 0
        ? turnedAway(sids)
        : left
          ? `启动 ${servers(sids)}；如果启动后马上退出，日志末尾写着原因。不要删改 server 行：其他服务器上的数据可能更新。`
          : "查看那里的进程是否在运行、zoo.cfg 中的端口是多少，以及日志的最后几行。",
  },
  "client-log": {
    what: ({ trouble, speaks, hadSession, servers: called, expiredMs, pausedMs = 0 }) => {
      const at = called.length === 0 ? "服务器" : ` ${list(called)} `;
      if (expiredMs !== undefined)
        return `客户端断开了与${at}的连接，随后会话过期：没有连接时，会话只保留 ${duration(expiredMs)}。`;
      return {
        "too-long": `客户端断开了与${at}的连接：应答的长度超过了客户端的 jute.maxbuffer。`,
        "unknown-user": `客户端无法通过${at}的身份验证（SASL）。`,
        "too-new": `客户端向${at}请求的操作，这个版本的 ZooKeeper 不支持（Unimplemented）：它需要更新的服务器。`,
        forbidden: `客户端对${at}的请求没有权限：znode 的 ACL 不允许。`,
        paused: `客户端停顿了 ${duration(pausedMs)}，比会话的有效时间还长：停顿的是它的进程，或它所在的机器。`,
        foreign: `客户端连接${at.trimEnd()}，而那里使用的是${padWithinChinese(speech[speaks ?? "text"]).trimEnd()}：这不是供它使用的 ZooKeeper 端口。`,
        leaderless: "operator 询问了所有服务器，没有一台是 Leader。",
        refused: `客户端连接${at}时被拒绝：那里没有进程在监听。`,
        closed: hadSession ? `客户端断开了与${at}的连接。` : `客户端连上${at}之后，还没有建立会话就被断开。`,
        unreached: `客户端连不上${at.trimEnd()}：没有应答，也没有被拒绝。`,
        silent: `客户端没有按时收到${at}的应答。`,
        unresolved: `客户端无法解析${at}的主机名。`,
        none: `客户端连接的是${at.trimEnd()}。`,
      }[trouble];
    },
    effect: ({ trouble, hadSession, expiredMs }) => {
      if (expiredMs !== undefined) return "它的临时节点已被删除：客户端要建立新的会话，并重新注册。";
      if (trouble === "none") return "从中看不出问题。";
      if (trouble === "too-new" || trouble === "forbidden") return "它连得上，但无法工作。";
      if (trouble === "paused") return "它的会话已过期，临时节点也已被删除。";
      return hadSession ? "如果没有及时连上别的服务器，它的会话就会过期。" : "它没有会话，不能读也不能写。";
    },
    cure: ({ trouble, speaks, hadSession, expiredMs }) =>
      ({
        "too-long":
          "把客户端的系统属性 jute.maxbuffer 设得比这个长度大，服务器上也设成一样；再找出数据或子节点过多的 znode。",
        "unknown-user":
          "对照服务器 JAAS 文件的 Server 部分，检查客户端 JAAS 文件（java.security.auth.login.config）的 Client 部分；使用 Kerberos 时，还要检查 keytab、时钟，以及服务器的 principal 是不是 zookeeper/主机名。",
        "too-new":
          "把服务器逐台升级到 3.5 或更高版本，先升级 Follower，最后升级 Leader（从 3.4 升级时，没有快照的服务器要临时设置 snapshot.trust.empty=true）；或者换用仍支持现有服务器的客户端程序版本。srvr 会显示服务器的版本。",
        forbidden: "让它以创建该 znode 的用户认证；在 zkCli.sh 中用 getAcl 查看谁有什么权限，用 setAcl 修改。",
        paused:
          "如果它没有自行恢复，就重启它的程序。再查那段时间是什么让它停顿：笔记本或虚拟机休眠、挂起，长时间 GC，swap。",
        foreign:
          speaks === "tls"
            ? "让客户端使用 TLS（zookeeper.client.secure=true 并配置信任库），或者改连 clientPort，而不是 secureClientPort。"
            : "在客户端的连接字符串中写上服务器的 clientPort，通常是 2181。",
        leaderless: "查看各台服务器的日志：运行的台数太少，或者它们互相连不上。",
        refused: "查看服务器是否在运行、clientPort 是不是这个端口，以及它的日志中退出的原因。",
        closed: hadSession
          ? `查看服务器在那个时间的日志：它退出了，或者失去了 Leader。${expiredMs === undefined ? "" : longer}`
          : "查看服务器的日志：通常是它没有 Leader，在选出之前会拒绝客户端。",
        unreached: reachedCure,
        silent: `查看服务器的日志中有没有长时间停顿，以及中间的防火墙、负载均衡器。${expiredMs === undefined ? "" : longer}`,
        unresolved:
          "改正客户端的连接字符串，或 DNS 记录。容器或 Pod 没有运行，或在另一个网络中时，也无法解析它的名称：docker compose ps -a、kubectl get svc,pods。",
        none: "不需要处理。",
      })[trouble],
  },
  standstill: {
    what: ({ sids, ms, dataMs, left }) => {
      if (!left) return `${of(sids)}读写自己的数据用了 ${duration(ms)}。`;
      const why = dataMs === null ? "关闭得很慢" : `读写数据用了 ${duration(dataMs)}`;
      return `${of(sids)}停滞了 ${duration(ms)}，之后才重新寻找 Leader：${why}。`;
    },
    effect: ({ left }) =>
      left
        ? "其间它既不投票，也不提供服务；如果少了它，其他服务器就不过半。"
        : "每次启动或更换 Leader，它都会缺席这么久。",
    cure: () =>
      "查看那段时间的磁盘（iostat -x）、内存和 swap，以及停顿（GC）。减少要读的数据：调小 snapCount，减少或缩小 znode（mntr 中的 zk_znode_count、zk_approximate_data_size）。",
  },
  "client-cut-off": {
    what: ({ trouble, servers: called, listens }) => {
      const at = called.length === 0 ? "服务器" : ` ${list(called)} `;
      if (trouble === "unreached") return `客户端连不上${at.trimEnd()}：连接超时，没有应答，而服务器在运行。`;
      const how = trouble === "refused" ? `客户端连接${at}时被拒绝` : `客户端收不到${at}的应答`;
      return listens.length > 0
        ? `${how}：服务器监听的端口是 ${list(listens.map(String))}。`
        : `${how}，而服务器在运行，也在监听它的端口。`;
    },
    effect: () => "它没有会话，不能读也不能写。",
    cure: ({ listens, trouble }) => {
      if (trouble === "unreached") return reachedCure;
      if (listens.length > 0)
        return `在客户端的连接字符串中写上端口 ${listens[0]}。Docker 发布的端口供其他机器使用；容器之间要用服务器自己的端口。`;
      return "在客户端的连接字符串中写上客户端所在机器认识的服务器名：容器中的 localhost 是容器自己，服务名只在自己的网络中有效。如果没有写错，检查中间的防火墙、安全组，或代理：代理自己的日志会说明它是否连得上服务器。";
    },
  },
  "client-ahead": {
    what: ({ sids, seen, own, begun, alone, fresh }) =>
      fresh
        ? `${all(sids)}启动时没有数据，而有客户端还记得旧的数据：它们见过 zxid ${seen}，这里只到 ${own}。`
        : begun
          ? `${all(sids)}拒绝客户端，因为它们见过新 epoch 的起点：zxid ${seen}，而那里只有 ${own}。新的 Leader 已经开始了这个 epoch。`
          : alone
            ? `${servers(sids)} 以单机模式运行，数据与客户端原来所连的服务器不同：它们见过 zxid ${seen}，而这里只到 ${own}。`
            : `连到 ${servers(sids)} 的客户端见过较新的数据：zxid ${seen}，而那里只有 ${own}。`,
    effect: ({ sids, begun, alone, fresh }) =>
      fresh
        ? "它在运行，也为其他客户端服务；这些客户端每次来都会被拒绝。"
        : begun
          ? `${servers(sids)} 还没有这个 epoch 的任何数据：没有跟随那个 Leader，或者还没有数据经它写入。`
          : alone
            ? "它会拒绝这些客户端，也收不到其他服务器写入的数据。"
            : "在服务器达到那个 zxid 之前，它们都会被拒绝。",
    cure: ({ sids, begun, alone, fresh }) =>
      fresh
        ? `如果不需要旧的数据，重新启动这些客户端，让客户端忘掉见过的 zxid；地址写在这几行里（127.0.0.1 是本机上较早启动的进程）。如果需要，按下面的步骤${restoreLostData()}`
        : begun
          ? "逐台询问谁是 Leader（echo srvr | nc 主机 2181），并查看该 Leader 自当选以来的日志。如果一直没有变化，在其余服务器运行时重新启动该 Leader；不要删除数据。"
          : alone
            ? `如果${nameServers(sids)}本来就是单机，只把这一台的地址告诉客户端。如果要组成集群，请注意 ${joinServers("在每台服务器的 zoo.cfg 中写入相同的 server.N 行，在各自的 dataDir 中写好 myid 文件。")}`
            : "查明数据是否丢失过、是否从备份恢复，或者客户端是否来自另一个集群；如果情况正常，重新启动客户端，它们就会忘掉见过的 zxid。",
  },
  answer: {
    what: ({ answers }) => {
      const whoOf = ({ sid, host }: (typeof answers)[number]) => (sid === null ? host || "某台服务器" : `S${sid}`);
      const alive = answers.filter(({ mode }) => mode === "alive").map(whoOf);
      const told = answers
        .filter(({ mode }) => mode !== "alive")
        .map((answer) => {
          const { mode, zxid, leader, mute } = answer;
          const who = whoOf(answer);
          if (mute) return `${padBeforeChinese(who)}是 leader，按 leaderServes=no 不接待客户端`;
          return `${padBeforeChinese(who)}${mode === "follower" && leader !== null ? `跟随 S${leader}` : `是 ${mode}`}${zxid === null ? "" : `（zxid ${zxid}）`}`;
        });
      const run = `${padBeforeChinese(list(alive))}在运行（imok），但看不出有没有 Leader`;
      const parts = [...(told.length > 0 ? [list(told)] : []), ...(alive.length > 0 ? [run] : [])];
      return `据服务器自己的应答：${parts.join("；")}。`;
    },
    effect: () => "这只是应答那一刻的情况。",
    cure: () => "想知道此前发生过什么，请给出所有服务器的日志。",
  },
};
