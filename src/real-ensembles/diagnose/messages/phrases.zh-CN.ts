import type { Scaled } from "../../../core/formats/containers/compose-servers.ts";
import { formatPodCommand, type Setup } from "../../../core/formats/containers/images.ts";
import { isQuorum } from "../../../core/trace/cluster/quorum.ts";
import { type Finding, periodMs } from "../model/finding.ts";
import type { ForeignProtocol } from "../model/finding-types/handshake.ts";
import type { FirewallTool } from "../model/finding-types/network.ts";
import type { Supervisor } from "../model/finding-types/process.ts";
import type { AbortProblem } from "../model/finding-types/startup.ts";
import type { QuorumState } from "../model/quorum-state.ts";
import { type Advice, advice, command, numberSteps } from "./advice.ts";
import { findUnableToVote, formatImageServerList, openPortCommands, usualPorts } from "./format.ts";
import type { Names } from "./names.ts";
import { restart } from "./procedures.zh-CN.ts";

export const servedAfterRestart = "该服务器在重启之前不可用，重启之后恢复了服务。";

export const protocolNames: Readonly<Record<ForeignProtocol, string>> = {
  http: "HTTP",
  tls: "TLS",
  ssh: "SSH",
  text: "其他协议",
};

export const compareListsFix = "比较所有服务器的 server 行：服务器会忽略不在自己列表中的服务器的选票。";

export function reconnectFix(names: Names, from: readonly number[], to: readonly number[]): Advice {
  return numberSteps([
    compareListsFix,
    `检查${names.affected(from)}与${names.affected(to)}之间的选举端口（默认 3888）双向是否都能连通。`,
    "如果防火墙会断开空闲连接，调大其空闲超时，或设置系统属性 zookeeper.tcpKeepAlive=true。",
    `${restart(names, from)}，以重新建立连接。不需要删除任何数据。`,
  ]);
}

export const portPurposes = {
  admin: "AdminServer 端口",
  metrics: "指标端口",
  client: "客户端端口",
  quorum: "quorum 端口",
  election: "选举端口",
};

export const reasonSuffix = (text: string) => (text === "" ? "" : `：${text}`);

export const hearsOnlyItself = "每台服务器都只收到自己的选票，选不出 Leader。";

export function duration(ms: number): string {
  const seconds = Math.round(ms / 1000);
  if (ms < 1000) return `${ms} ms`;
  if (ms < 9950) return `${Number((ms / 1000).toFixed(1))} 秒`;
  if (seconds < 60) return `${seconds} 秒`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes} 分${seconds % 60 === 0 ? "钟" : ` ${seconds % 60} 秒`}`;
  return `${Math.floor(minutes / 60)} 小时${minutes % 60 === 0 ? "" : ` ${minutes % 60} 分`}`;
}

export function repetition(finding: Finding): string {
  const ms = periodMs(finding);
  return `共 ${finding.count} 次${ms > 0 ? `，平均间隔 ${duration(ms)}` : ""}`;
}

function quorumStateText(names: Names, standing: QuorumState): string {
  const { without, left, support, mayFail, mayBeRemoved, unseen, elsewhere, leader } = standing;
  if (without.length === 0 || unseen) return "";
  if (mayBeRemoved) return doubtfulQuorumText(names, mayBeRemoved, standing);
  if (support.guessed) return "";
  if (elsewhere.length > 0 && !isQuorum(support)) {
    const few = `缺少 ${names.of(without)}，${left.length === 0 ? "就" : `${names.of(left)} `}无法过半`;
    return leader === null
      ? `${few}。不过 ${names.of(elsewhere)} 可能仍在运行并且有 Leader，这要看其日志才能确定`
      : `${few}。不过 ${names.of(elsewhere)} 有 Leader，仍在提供服务`;
  }
  const { have, need, of: all, unit } = support;
  if (unit === "groups") {
    if (!isQuorum(support))
      return `没有 ${names.of(without)}，${all} 个分组（group.N）中只有 ${have} 个可用，需要 ${need} 个，集群无法提供服务`;
    return `${names.of(left)} 仍然过半：${all} 个分组（group.N）中有 ${have} 个可用，需要 ${need} 个`;
  }
  if (!isQuorum(support))
    return `${all} 台中${have === 0 ? "一台也不剩" : `只剩 ${names.of(left)}`}，需要 ${need} 台，集群无法提供服务`;
  if (mayFail === 0) return `${names.of(left)} 刚好过半，再有一台出故障，集群就停止服务`;
  return `${names.of(left)} 仍然过半，还能再容忍 ${mayFail} 台故障`;
}

function doubtfulQuorumText(names: Names, doubtful: readonly number[], { noSpare }: QuorumState): string {
  if (noSpare === "always") return "成员列表可能改过。无论是否改过，再有一台有投票权的服务器出故障，集群就停止服务";
  const ifUnchanged = noSpare ? "如果没有改过，再有一台出故障，集群就停止服务。" : "";
  return `成员列表可能改过，从日志看不出 ${names.of(doubtful)} 是否仍有投票权。${ifUnchanged}要判断是否过半，请一并提供 Leader 的 zoo.cfg（如有动态配置文件，也请提供）`;
}

export const withQuorumState = (names: Names, text: string, standing: QuorumState) => {
  const more = quorumStateText(names, standing);
  return more === "" ? `${text}。` : `${text}。${more}。`;
};

export const joinedAnyway = (names: Names, sids: readonly number[]) =>
  `${names.subject(sids)}目前在集群中，但从日志中看不出原因是否已经消除。如果没有消除，下一次选举可能卡住。`;

export function cannotVoteText(names: Names, sids: readonly number[], standing: QuorumState): string {
  const absent = findUnableToVote(sids, standing);
  return absent.length === 0
    ? `${quorumStateText(names, standing)}。`
    : withQuorumState(names, `${names.subject(absent)}不能投票`, standing);
}

const afterOpeningPorts: Readonly<Record<FirewallTool, Advice>> = {
  firewalld: advice`，再执行 ${command("firewall-cmd --reload")}`,
  ufw: "",
  iptables: "，并保存规则",
};

export function openPortsFix(
  requiredPorts: readonly number[] = usualPorts,
  by: FirewallTool = "firewalld",
  blockedPorts: readonly number[] = [],
): Advice {
  const commands = advice`${command(openPortCommands[by](blockedPorts.length > 0 ? blockedPorts : requiredPorts))}${afterOpeningPorts[by]}`;
  if (blockedPorts.length > 0 || requiredPorts.length > 1) return commands;
  return advice`${commands}；这只开放了选举端口，还要同样开放 quorum 端口，即 server 行中的第一个端口`;
}

export const pingHint = (names: Names, sids: readonly number[], pinged: "all" | "none", open?: readonly number[]) =>
  pinged === "none"
    ? advice`${names.of(sids)} ping 不通。检查主机是否已关机，或地址是否已改变（${command("ip addr")}）；必要时改正 /etc/hosts。`
    : advice`${names.subject(sids)}能 ping 通，所以很可能是防火墙或安全组拦截了连接。在${names.affected(sids)}上开放选举端口和 quorum 端口（${openPortsFix(open)}）。`;

export const noFirewallHint = (names: Names, sids: readonly number[]) =>
  `${names.subject(sids)}的防火墙已关闭，所以另有原因。检查主机能否 ping 通，所引行中的地址是否正确（/etc/hosts），再检查中间的网络（安全组、虚拟机网络）。`;

export const noRouteHint = (names: Names, sids: readonly number[], isFirewallOff?: true, open?: readonly number[]) =>
  isFirewallOff
    ? noFirewallHint(names, sids)
    : advice`检查${names.affected(sids)}是否在线。如果能 ping 通，很可能是防火墙拦截了连接：开放选举端口和 quorum 端口（${openPortsFix(open)}）。`;

export const podRouteHint = (names: Names, sids: readonly number[]) =>
  advice`检查${names.affected(sids)}的 Pod 是否在运行，失败的连接用的是不是 Pod 当前的地址（${command("kubectl get pods -o wide")}）。如果都没有问题，检查是否有 NetworkPolicy 拦截了连接（${command("kubectl get networkpolicy")}）。`;

export const abortFixes: Readonly<Record<AbortProblem, Advice>> = {
  sources: "安装二进制包，而不是源码包。二进制包的名称以 -bin.tar.gz 结尾（Kafka 的以 kafka_2 开头）。",
  "old-java": advice`用更新的 Java 启动：设置 JAVA_HOME，并用 ${command("java -version")} 查看版本。`,
  "no-java": "安装 Java，或把 JAVA_HOME 设为已有 Java 的目录。",
  jars: "类路径中很可能缺少 jar，或混有其他版本的 jar。把完整的发行包（apache-zookeeper-VERSION-bin.tar.gz）解压到一个空目录，或使用官方镜像。",
  kdc: "Kerberos 服务器没有响应。检查它是否在运行、88 端口（UDP 和 TCP）是否放行，以及 krb5.conf 中 kdc 的地址是否正确。",
  jaas: "检查 JAAS 文件（java.security.auth.login.config）中相应的一节（Server 用于客户端，QuorumServer 和 QuorumLearner 用于服务器之间）：模块、用户和密码，或 keytab 和 principal。",
  cgroups:
    "Java 版本太旧，不支持主机的 cgroup。换用带有新版 Java 的镜像。在此之前可以设置 JAVA_TOOL_OPTIONS=-XX:-UseContainerSupport。",
  option:
    "这个版本的 Java 不接受所引行中的 JVM 选项。请改正或去掉该选项（见 SERVER_JVMFLAGS、JVMFLAGS、conf/java.env 或 KAFKA_OPTS）。",
  agent: "改正 JVM 选项中该 agent（-javaagent）的路径，或去掉该选项。",
  "agent-port":
    "JMX 或 agent（-javaagent）的端口已被占用。先检查是否已有服务器在运行；如果没有，换一个端口，或去掉端口设置。",
  cpu: advice`使用适合主机 CPU（arm64 或 amd64）的镜像：换用更新的标签，或用 ${command("docker pull --platform")} 指定平台。`,
  shell: "直接运行脚本，或用 bash 运行，不要用 sh：该脚本需要 bash。",
  script: "用 Linux 的换行符（LF，不是 CRLF）保存启动脚本，并重新构建镜像。如果换行符没有问题，改正启动命令的路径。",
  ordinal: "用 StatefulSet 运行服务器：服务器 ID 取自 Pod 名称末尾的数字。",
  arguments:
    "启动时只给 zoo.cfg 的路径：有多个参数时，ZooKeeper 会把第一个当作端口。在 Windows 上只运行 zkServer.cmd，后面不加任何内容；只有 zkServer.sh 接受 start 参数。",
  running: advice`查看所引行中的进程是不是 ZooKeeper 服务器（${command("ps -p PID")}）。如果不是，删除 dataDir 中的 zookeeper_server.pid，再启动。`,
  variable: advice`为该容器设置错误中提到的环境变量：compose 文件用 environment，Pod 用 env，命令行用 ${command("docker run -e NAME=VALUE")}。`,
  netty:
    "在 zoo.cfg 中设置 serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory，或去掉 secureClientPort。",
  program:
    "启动脚本很可能与镜像不匹配：该目录不存在，或里面是其他版本。改用带明确版本标签的镜像（不要用 latest），并重新拉取；手动启动时改正路径。",
  missing: advice`创建错误中提到的目录（${command("mkdir -p")}），并把属主设为运行 ZooKeeper 的用户。`,
  quotes: "JAVA_HOME 不要加引号，路径中也不要有括号：例如用 C:\\PROGRA~2\\Java\\jre8 代替 C:\\Program Files (x86)。",
  output: "在控制台输出（logs/zookeeper-*.out 或 zookeeper.out）的末尾查找原因，或把该文件也交给 diagnose。",
  daemon: "改正 Docker 报错中提到的挂载路径、命令、网络或端口，再启动容器。",
  "name-taken": advice`启动已有的容器（${command("docker start")}）。如果要换成新的容器，给它另起一个名字。请保留旧容器：数据可能只保存在那里。`,
  supervisor: advice`改正 systemd 的 unit。如果执行的是 ${command("zkServer.sh start")}，就用 Type=forking，并让 PIDFile= 指向 dataDir 中的 zookeeper_server.pid；也可以改用 Type=simple 和 ${command("zkServer.sh start-foreground")}。`,
  "own-name": "把本机的主机名和地址写进 /etc/hosts。",
  "large-id":
    "给该服务器换一个更小的 ID：修改其 myid 文件，以及所有服务器上的 server.N。zookeeper.extendedTypesEnabled 会限制 ID 的大小；如果不需要带 TTL 的节点，也可以去掉该设置。",
  authority:
    "服务器的证书不是由 Pod 中任何一个 CA 证书签发的：在 operator 的日志中查看是否正在更新证书（使用 Strimzi 时，CLUSTER-cluster-ca-cert 和 CLUSTER-zookeeper-nodes 这两个 secret 要相互匹配）。",
  other: "解决所引行中提到的问题，再启动服务器。",
};

export const serverLogLocations: Readonly<Record<Supervisor, string>> = {
  Exhibitor: "ZooKeeper 的目录或启动 Exhibitor 的目录中的 zookeeper.out",
  Supervisor: "supervisorctl tail -100000 zookeeper",
  Monit: "日志目录中的 zookeeper*.out 或 *.log",
};

export function copiesOf({ as, name }: Scaled): string {
  return `${name} 的各个${as === "service" ? "容器" : " Pod "}`;
}

export function uniqueReplicaIdsFix({ as, name }: Scaled, { id, list: variable }: Pick<Setup, "id" | "list">): Advice {
  if (id === "")
    return advice`这个镜像只能单机运行，要换用支持集群的镜像，例如 zookeeper:3.9。${uniqueReplicaIdsFix({ as, name }, { id: "ZOO_MY_ID", list: "ZOO_SERVERS" })}`;
  if (as === "service") {
    const services = [1, 2, 3].map((at) => `${name}${at}`);
    return `每台服务器单独写成一个 service，设置各自的 ${id}，并都设置相同的 ${variable}：${formatImageServerList(id, services)}。`;
  }
  const set = as === "Deployment" ? "改用 StatefulSet（它的 Pod 有编号），并配上 Headless Service。" : "";
  return advice`${set}先用 Pod 名末尾的编号设置 ID，再运行镜像的入口脚本（${command(formatPodCommand(id))}）。在 ${variable} 中写 Headless Service 给各个 Pod 的名字：${formatImageServerList(
    id,
    [0, 1, 2].map((at) => `${name}-${at}.SERVICE`),
  )}。`;
}

export const correctOldMyid = "如果存储卷中已有 myid 文件，也要改正该文件，因为镜像可能会沿用它。";

export const replacePodsByHand =
  "在 StatefulSet 的清单中设置 updateStrategy: {type: OnDelete, rollingUpdate: null}，再逐个删除 Pod";

export const startPodsTogether =
  "如果前面的 Pod 没有就绪，导致 Kubernetes 不创建后面的 Pod，请设置 podManagementPolicy: Parallel。该字段不能直接修改：用 --cascade=orphan 删除 StatefulSet（Pod 会保留），然后再次创建它。";

export const serverListFile = "zoo.cfg（如果设置了 dynamicConfigFile，则改为该文件）";

export const reconfigNeeds =
  "重新配置需要所有服务器都设置 reconfigEnabled=true，还需要 /zookeeper/config 的写权限。默认只有超级用户有该权限（zookeeper.DigestAuthenticationProvider.superDigest）。";

export function findWhyStopped(sids: readonly number[], names: Names): string {
  return `请到 systemd、Kubernetes 或内核的日志中查找${names.affected(sids)}停止的原因。`;
}
