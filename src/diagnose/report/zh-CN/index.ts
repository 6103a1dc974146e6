import { expandExponent, extractInvalidNumber } from "../../../locales/shared/numbers.ts";
import { list, padAfterChinese, padBeforeChinese, servers } from "../../../locales/zh-CN/grammar.ts";
import type { Support } from "../../../trace/cluster/quorum.ts";
import type { StateReason } from "../../../trace/format/events.ts";
import type { PortUse } from "../../model/findings/configs.ts";
import type { ConnectCause, TlsProblem } from "../../model/findings/connections.ts";
import type { DiskProblem, FollowCause, MissingCause } from "../../model/findings/replication.ts";
import type { DatabaseProblem } from "../../model/findings/startup.ts";
import type { Sentences } from "../en/common.ts";
import type { DiagnoseMessages } from "../en/index.ts";
import { anywhere, isOfPod, loopbackOf, partedPlaces, portSettings, rootPort, twoPorts } from "../shared/addresses.ts";
import { chartValue, commandsFor, listFor } from "../shared/containers.ts";
import { certificateText } from "./certificates.ts";
import { clientTlsText } from "./client-tls.ts";
import {
  afterPing,
  behindNoWall,
  duration,
  inPast,
  leaderName,
  lostFollowers,
  of,
  timeOf,
  turnedAway,
  withStanding,
} from "./common.ts";
import { leftOutFinding } from "./left-out.ts";
import { machineFindings } from "./machine-findings.ts";
import { mishapFindings } from "./mishaps.ts";
import {
  changeFiles,
  folders,
  freeDiskSpace,
  joinIfUsed,
  nameServers,
  oneAtATime,
  rebuildFrom,
  rescueOverwritten,
  restart,
  restoreLostData,
  resyncFromLeader,
} from "./procedures.ts";
import { copiesOf, oneByOne } from "./replicas.ts";
import { serverFindings, serves, speech } from "./server-findings.ts";
import { abortCures, settingCures, unfitCure } from "./start-cures.ts";
import { doubtText } from "./undecided.ts";

const connect: Record<ConnectCause, string> = {
  refused: "连接被拒绝",
  timeout: "连接超时",
  "no-route": "没有到它的路由",
  other: "无法建立连接",
};

const missingCause: Record<MissingCause, string> = {
  refused: "连接被拒绝",
  timeout: "没有应答",
  "no-route": "没有路由",
  other: "无法连接",
  unresolved: "主机名无法解析",
  tls: "TLS 失败",
  exited: "进程已经退出",
  silent: "没有消息",
  local: "在 127.0.0.1 连接被拒绝",
  mute: "能连上，但不连回来",
  unheard: "在运行，也收得到消息，但它的消息传不过来",
};

/** What to do where votes get through in one direction alone. */
function freed(from: readonly number[], to: readonly number[]): string {
  return `检查 ${servers(from)} 与 ${servers(to)} 之间的选举端口（默认 3888）双向是否都能连通，然后${restart(from)}：原来的连接已经失效。如果防火墙会丢弃空闲的连接，就让它保留得更久，或设置系统属性 zookeeper.tcpKeepAlive=true。不用删除数据。`;
}

function missingText(all: readonly { readonly sid: number; readonly why: MissingCause }[]): string {
  const reasons = [...new Set(all.map(({ why }) => why))];
  const of = (cause: MissingCause) => servers(all.filter(({ why }) => why === cause).map(({ sid }) => sid));
  return list(reasons.map((why) => `${of(why)}（${missingCause[why]}）`));
}

const databases: Record<DatabaseProblem, string> = {
  "current-epoch": "currentEpoch 文件比数据旧",
  "accepted-epoch": "acceptedEpoch 文件比 currentEpoch 旧",
  "no-snapshot": "有事务日志却没有快照",
  "cut-short": "有文件是空的、不完整或已损坏，例如磁盘写满之后",
  "too-long": "有一个事务超过 jute.maxbuffer",
  newer: "它们是更新的版本写的",
  "mixed-up": "事务日志和快照在同一个目录里，而 dataLogDir 与 dataDir 不同",
  uncut: "事务日志无法截回到 Leader 所有的位置",
  gap: "事务日志中间缺了事务",
  log: "有事务日志已损坏",
  snapshot: "快照已损坏",
  "epoch-large": "纪元太大",
  "epoch-file": "currentEpoch 或 acceptedEpoch 文件里没有数字，例如磁盘写满之后",
  inconsistent: "快照与事务日志对不上",
  other: "文件无法读取",
};

/** These are told with what the exception says. */
const showsReason: ReadonlySet<DatabaseProblem> = new Set(["other", "log", "snapshot", "inconsistent", "gap"]);

/** Of a server that runs alone nobody else has the data. */
const curedAlone = (sids: readonly number[], problem: DatabaseProblem) => {
  const name = nameServers(sids);
  const restore = `用以前的备份替换${name}的 version-2 目录。`;
  if (problem === "gap")
    return `3.9.3 及以前的版本会把这样的日志读完，并写出新的快照。日志里缺少的事务无法找回。${changeFiles(sids, `把${name}临时换成 3.9.3 或升级前的版本，用于下一次启动。`)}`;
  const withoutBackup =
    problem === "log" || problem === "cut-short"
      ? "没有以前的备份时，只删除最后一个 log.* 文件：上次快照之后写进该文件的数据会丢失（如果该文件是 0 字节，就没有损失）。"
      : `没有以前的备份，${name.trimStart()}就只能用空目录重新开始，所有数据都会丢失。`;
  const upgraded = problem === "no-snapshot" ? trustEmpty(sids) : "";
  return `${upgraded}其他服务器都没有这份数据，只能从备份恢复：${changeFiles(sids, `${restore}${withoutBackup}`)}`;
};

const trustEmpty = (sids: readonly number[]) =>
  `如果${nameServers(sids)}是从 3.4 升级来的，用 snapshot.trust.empty=true 启动一次即可，不必执行下面的步骤。`;

const followProblem = (cause: FollowCause, address: string) => {
  if (address === "") return follows[cause];
  return cause === "unresolved" ? `主机名 ${address} 无法解析` : `连不上它的 quorum 端口 ${address}`;
};
const follows: Record<FollowCause, string> = {
  "read-timeout": "直到超时也没有收到它的消息",
  unreachable: "连不上它的 quorum 端口",
  "leader-older": "该 Leader 的 epoch 低于跟随者自己的",
  "no-address": "找不到它可以到达的地址（IllegalArgumentException）",
  unresolved: "它的主机名无法解析",
  closed: "还没有同步，连接就断了",
  "too-long": "数据包超过 jute.maxbuffer",
  tls: "与它的 TLS 连接失败",
  gap: "它发来的变更中缺了一部分",
  other: "还没有同步就放弃了",
};

const triggers: Partial<Record<StateReason, string>> = {
  "leader-lost": "失去 Leader",
  "leader-silent": "Leader 在 syncLimit 个 tick 内没有消息",
  "leader-unreachable": "连不上 Leader",
  "quorum-lost": "Leader 失去了过半的跟随者",
  "quorum-never": "Leader 始终没有过半的跟随者",
};

const uses = {
  admin: "AdminServer 端口",
  metrics: "指标端口",
  client: "客户端端口",
  quorum: "quorum 端口",
  election: "选举端口",
};
const disks: Record<Exclude<DiskProblem, "broken">, string> = {
  full: "磁盘已满",
  "read-only": "磁盘是只读的",
  denied: "没有写入权限",
  unreadable: "没有读取权限",
  gone: "所在的目录不见了",
  sealed: "这些文件是只读的",
  relative: "目录写的是相对路径",
};
const useText = ({ id, what }: PortUse) => (id === null ? uses[what] : `S${id} 的${padAfterChinese(uses[what])}`);
const amount = ({ have, of: all, unit }: Support) => (unit === "votes" ? `${have}/${all} 票` : `${have}/${all} 组`);
const syncedText = (synced: readonly number[] | null) => {
  if (synced === null) return "";
  return synced.length === 0 ? "没有一台完成同步" : `只有 ${servers(synced)} 完成了同步`;
};
const behind = (text: string) => (text === "" ? "" : `：${text}`);
const tlsProblems: Partial<Record<TlsProblem, string>> = {
  plain: "：对方没有使用 TLS",
  version: "：双方没有共同的协议版本或加密套件",
};

/** Where as many were synchronised and it was no quorum, there are more members than are known. */
const neededText = ({ need, synced }: { readonly need: number; readonly synced: readonly number[] | null }) =>
  need > 1 && (synced?.length ?? 0) < need ? `；需要 ${need} 台` : "";

/** Returns the fix for servers whose epoch is higher than the leader's. Only the user knows which side has the right data. */
function chooseSide(sids: readonly number[]): string {
  const name = nameServers(sids);
  const [only] = sids.length === 1 ? sids : [];
  const rebuild = rebuildFrom(only ?? `在${name}中选出数据最新的一台，下面称为源服务器。`);
  return `暂时不要重启其他服务器：一旦选举，${name.trimStart()}可能当选并覆盖其他服务器的数据。如果其他服务器被误清空或恢复成了旧数据，按方案 A 处理；如果其他服务器的数据是对的，按方案 B。\nA：用${name}的数据重建集群：${rebuild}\nB：${resyncFromLeader(sids)}`;
}

/** Whether it is the server itself that its list does not have. */
const isRemoved = (sids: readonly number[], stranger: number) => sids.length === 1 && sids[0] === stranger;

/** What may shut a port of a server. */
const wallOf = (address: string) => (isOfPod(address) ? "NetworkPolicy" : "防火墙、安全组");

const isMutual = (sids: readonly number[], peers: readonly number[]) =>
  peers.length > 1 && peers.every((peer) => sids.includes(peer));
const alone = "每台都只有自己的一票，选不出 Leader。";

/** 「S1 连不上 S2、S3」, 「S1、S2、S3 互相连不上」 */
function reaching(sids: readonly number[], peers: readonly number[]): string {
  if (isMutual(sids, peers)) return `${servers(sids)} 互相连不上`;
  const others = peers.filter((peer) => peer !== sids[0]);
  return `${of(sids)}连不上${others.length === 0 ? "一台服务器" : ` ${servers(others)}`}`;
}

function zxidText(lost: readonly { readonly sid: number; readonly had: string; readonly now: string }[]): string {
  const pairs = lost.map(({ had, now }) => `zxid 原为 ${had}，现为 ${now}`);
  if (new Set(pairs).size <= 1) return String(pairs[0]);
  return lost.map(({ sid }, at) => `S${sid} 的 ${pairs[at]}`).join("；");
}

/** How servers that run get a vote. */
const joining = ({ sids, isStatic }: { readonly sids: readonly number[]; readonly isStatic: boolean }) =>
  isStatic
    ? `然后把 ${list(sids.map((sid) => `server.${sid}`))} 写进所有服务器的 zoo.cfg，再逐台重启${oneAtATime}。`
    : `选出 Leader 之后，再加入 ${servers(sids)}（在 zkCli.sh 中执行 reconfig -add）；之后才能逐台撤下旧的服务器。`;

const findings: Sentences = {
  ...serverFindings,
  ...machineFindings,
  ...leftOutFinding,
  ...mishapFindings,
  "data-lost": {
    what: ({ sids, lost }) => `${servers(sids)} 重新启动后，数据比原有的少：${zxidText(lost)}。`,
    effect: ({ severity, holder }) => {
      if (severity !== "error") return "其余服务器有这些数据，会让它恢复到最新。";
      const kept = holder === null ? "" : `；S${holder.sid} 有较新的数据（zxid ${holder.zxid}）`;
      return `没有这些数据的服务器一旦过半，就会选出没有这些数据的 Leader，如同从未写入过${kept}。`;
    },
    cure: ({ sids, severity, holder }) => {
      const why = `检查${nameServers(sids)}的 dataDir 所在的磁盘会不会随进程一起消失。`;
      if (severity !== "error") return `如果是有意清空的，不必处理；否则${why}`;
      return holder === null
        ? `${why}然后${restoreLostData()}`
        : `不要清空 S${holder.sid}。${why}用 S${holder.sid} 的数据重建集群。数据丢失之后的写入将只保留在备份中：${rebuildFrom(holder.sid)}`;
    },
  },
  overwritten: {
    what: ({ sids, had, leader, taken }) =>
      `${of(sids)}用 Leader S${leader} 的数据替换了自己的（zxid ${had}），而那个 Leader 当选时${taken === "0x0" ? "没有任何数据" : `只有较旧的数据（${taken}）`}。`,
    effect: ({ taken }) =>
      taken === "0x0"
        ? "之前写入的内容已从集群中消失，如同从未写入过。"
        : "此后写入的内容已从集群中消失，如同从未写入过：过半的服务器被清空，或恢复成了较旧的副本。",
    cure: (finding) =>
      finding.isCut
        ? `${nameServers(finding.sids).trimStart()}的日志已被截断，需要以前的备份，或一台还没有跟随 S${finding.leader} 的服务器。如果有这样的服务器，立即停止该服务器。然后${restoreLostData()}`
        : rescueOverwritten(finding),
  },
  "other-times": {
    what: ({ spans }) =>
      `各份日志没有共同的时间段：${list(spans.map(({ sid, from, to }) => `S${sid} 为 ${from} 至 ${to}`))}。`,
    effect: () => "一份日志说明不了另一份当时的情况。",
    cure: () => "请给出所有服务器在同一时间段的日志。",
  },
  "log-copy": {
    what: ({ files }) => `有日志给了两份：${list(files.map(({ file, of: other }) => `${file} 与 ${other} 相同`))}。`,
    effect: () => "重复的内容只算一次。",
    cure: () => "不必处理。",
  },
  unreachable: {
    what: ({ sids, peer, peers, cause, peerRuns, movedTo, port, uncalled }) =>
      port !== undefined
        ? `${reaching(sids, peers)}：S${peer} 的选举端口是 ${port}，而对方连接的是另一个端口。`
        : movedTo !== null
          ? `${reaching(sids, peers)}：它用的是 S${peer} 主机名的旧地址，而 S${peer} 现在的地址是 ${movedTo}。${uncalled ? `${servers(uncalled.by)} 也从不连回 ${servers(uncalled.sids)}。` : ""}`
          : `${reaching(sids, peers)}：${connect[cause]}${peerRuns ? `，而 ${servers(peers)} 正在运行` : ""}。`,
    effect: ({ sids, peers, peerRuns, standing, uncalled }) =>
      uncalled
        ? `${servers(uncalled.sids)} 收不到 ${servers(uncalled.by)} 的消息，被排除在外。`
        : isMutual(sids, peers)
          ? alone
          : withStanding(peerRuns ? `选票到不了 ${servers(peers)}` : `${servers(peers)} 不能投票`, standing),
    cure: ({
      sids,
      peer,
      peers,
      cause,
      peerRuns,
      address,
      movedTo,
      port,
      fronted,
      uncalled,
      unwalled,
      pinged,
      open,
    }) => {
      if (fronted)
        return `S${peer} 监听的正是这个地址，所以是它前面的什么拒绝了连接。在 Docker Swarm 中，这是服务的虚拟地址：在每台服务器自己的 server 行里，把自己的名字换成 0.0.0.0（或设置 quorumListenOnAllIPs=true），或为服务设置 endpoint_mode: dnsrr。在别处，检查是否有防火墙拒绝访问 ${address}。`;
      if (port !== undefined)
        return `对照所有 zoo.cfg 中的 server.${peer}。如果其他服务器写的都是端口 ${/\d+$/.exec(address)?.[0]}，改正 S${peer} 上的，然后只重新启动 S${peer}。`;
      if (movedTo !== null && uncalled) {
        const all = [...new Set([...sids, ...uncalled.by])].sort((a, b) => a - b);
        return `在 ${servers(all)} 上查看 S${peer} 的主机名解析成什么（getent hosts 主机名）。如果是旧地址，修正 DNS；如果已是新地址，${restart(all)}：Java 和较旧的版本会一直使用最初得到的地址（networkaddress.cache.ttl）。不要动数据。`;
      }
      if (movedTo !== null)
        return `确认在 ${servers(sids)} 上该主机名已解析到新地址，然后${restart(sids)}：Java 和较旧的版本会一直使用最初得到的地址（networkaddress.cache.ttl）。`;
      if (peerRuns && cause !== "refused" && isMutual(sids, peers))
        return `途中有东西丢弃了连接：在所有服务器之间放行选举端口和 quorum 端口（${wallOf(address)}）。`;
      if (peerRuns)
        return `让其他服务器能够连到 ${address}（${wallOf(address)}），并核对 zoo.cfg 中的 server.${peer} 与 S${peer} 实际监听的地址。`;
      if (pinged && cause !== "refused" && !(unwalled && pinged === "all")) return afterPing(peers, pinged, open);
      if (unwalled && cause !== "refused") return behindNoWall(peers);
      if (cause === "no-route") return turnedAway(peers, unwalled, open);
      const self = loopbackOf(address);
      if (self)
        return `如果 S${peer} 在另一台机器上，改正 ${servers(sids)} 上的 /etc/hosts：那里把 S${peer} 的主机名写成了 ${self}，也就是本机。如果都在同一台机器上，启动 ${servers(peers)}。`;
      return cause === "refused"
        ? `启动 ${servers(peers)}，或在日志中查看退出的原因；如果 S${peer} 在运行，检查它是否监听 ${address}。`
        : `检查 ${servers(peers)} 是否在线，以及途中（例如到 ${address}）有没有阻断（防火墙、路由）。`;
    },
  },
  unresolved: {
    what: ({ sids, peers, hosts }) => `${reaching(sids, peers)}：主机名 ${list(hosts)} 无法解析。`,
    effect: ({ sids, peers, standing }) =>
      isMutual(sids, peers)
        ? alone
        : withStanding(peers.length === 0 ? "有一台服务器不能投票" : `${servers(peers)} 不能投票`, standing),
    cure: ({ sids, peers, hosts, unanswered }) => {
      if (unanswered)
        return `${servers(sids)} 的域名服务器没有应答：查看那里 /etc/resolv.conf 中的 nameserver，以及 DNS（Kubernetes 中为 CoreDNS）是否在运行。`;
      if (hosts.some(isOfPod))
        return "先看这些 Pod 是否存在（kubectl get pods）。如果存在，为 headless service 设置 publishNotReadyAddresses: true，并在 StatefulSet 中设置 podManagementPolicy: Parallel：没有过半，Pod 就不会就绪，在那之前它的名字无法解析。如果两者都已设置，再对照名字的末尾与集群的域名（Pod 内的 /etc/resolv.conf）。";
      const lines = peers.length === 0 ? "那一行 server" : ` ${list(peers.map((peer) => `server.${peer}`))}`;
      const correct = `在 ${servers(sids)} 上改正 zoo.cfg 中的${lines}，或改正 /etc/hosts 或 DNS 中的记录。`;
      // As Docker has them.
      return hosts.every((host) => /^[a-z][\w-]*$/i.test(host))
        ? `${correct}容器之间，只有对方在运行、并且处于同一个网络时，名字才能解析。`
        : correct;
    },
  },
  tls: {
    what: ({ sids, peers, problem, certificate }) =>
      certificate
        ? certificateText.what(certificate, problem)
        : isMutual(sids, peers)
          ? `${servers(sids)} 之间无法建立 TLS 连接${tlsProblems[problem] ?? ""}。`
          : `${of(sids)}${peers.length === 0 ? "拒绝 TLS 连接" : `无法与 ${servers(peers)} 建立 TLS 连接`}${tlsProblems[problem] ?? ""}。`,
    effect: ({ sids, peers, standing, certificate }) =>
      certificate
        ? certificateText.effect(standing.without, standing)
        : peers.length === 0
          ? "这样来连接的一方连不上它。"
          : isMutual(sids, peers)
            ? standing.support.have < standing.support.need
              ? alone
              : "它们之间的选票会丢失。"
            : withStanding(`S${sids[0]} 与 ${servers(peers)} 之间的选票会丢失`, standing),
    cure: ({ peers, problem, certificate }) => {
      if (certificate) return certificateText.cure(certificate, problem);
      if (problem === "plain")
        return "所有服务器的 sslQuorum 要一致；如果不能停机，先在所有服务器上设置 portUnification=true。";
      if (problem === "version")
        return "在所有服务器上把 ssl.quorum.protocol、ssl.quorum.enabledProtocols 和 ssl.quorum.ciphersuites 设成一样，并比较它们的 Java 版本。";
      return `所有服务器的 sslQuorum 要一致，并检查 ${servers(peers)} 与连接它的服务器的证书、主机名和信任库（ssl.quorum.*）。`;
    },
  },
  "server-down": {
    what: ({ sids, since, until, standing: { support } }) => {
      if (until !== null) {
        return `${servers(sids)} 至少在 ${timeOf(since ?? until)} 到 ${timeOf(until)} 之间宕机；只有警告的日志看不出它是否已恢复。`;
      }
      const { have, need, of: all, unit, guessed } = support;
      const [count, short] = unit === "votes" ? ["台", `${need} 台`] : ["组", `${need} 组`];
      const down = since === null ? "从未出现" : `自 ${timeOf(since)} 起宕机`;
      if (guessed) return `${servers(sids)} ${down}。`;
      return `${servers(sids)} ${down}；${all} ${count}中有 ${have} ${count}在线，需要 ${short}。`;
    },
    effect: ({ sids, until, standing }) =>
      until !== null ? `宕机期间，${servers(sids)} 不能投票。` : withStanding(`${servers(sids)} 不能投票`, standing),
    cure: ({ sids, until }) =>
      until !== null
        ? `直接询问它：如果它在运行，echo srvr | nc HOST 2181 会返回它的角色。`
        : `启动 ${servers(sids)}，或在日志中查看退出的原因。`,
  },
  "one-way": {
    what: ({ sids, peers, mutual, silentMs, isHeard }) => {
      const time = silentMs === null ? "始终" : `有 ${padBeforeChinese(duration(silentMs))}`;
      if (mutual && peers.length > 1) return `S${sids[0]} 与 ${servers(peers)} 都在运行，却${time}收不到对方的消息。`;
      if (mutual) return `${servers(sids)} 都在运行，却${time}收不到对方的消息。`;
      return `${of(sids)}${time}收不到 ${servers(peers)} 的消息，而 ${servers(peers)} 正在运行${isHeard ? `，并且收得到 S${sids[0]} 的消息` : ""}。`;
    },
    effect: ({ sids, peers, longestWaitMs }) =>
      `${servers([...sids, ...peers])} 之间的选票会丢失${longestWaitMs > 0 ? `；两次尝试之间的等待已经长到 ${duration(longestWaitMs)}` : ""}。`,
    cure: ({ sids, peers, mutual, isHeard }) =>
      isHeard && !mutual
        ? freed(peers, sids)
        : "检查选举端口的两个方向（防火墙、NAT）；如果是连接悄悄失效，设置 tcpKeepAlive=true。",
  },
  "wildcard-address": {
    what: ({ sids, peers, proven }) => {
      if (peers.length === 0) return `${sids.length === 0 ? of(sids) : `${servers(sids)} `}自己的选举地址是 0.0.0.0。`;
      return proven
        ? `${of(sids)}自己的地址是 0.0.0.0，所以 ${servers(peers)} 无法连回来。`
        : `${of(sids)}一再断开自己到 ${servers(peers)} 的连接，而对方从不连回来。`;
    },
    effect: ({ sids, peers }) =>
      peers.length === 0
        ? "3.5.0 到 3.5.7 以及 3.6.0 版本中，sid 更大的服务器无法连回来；之后的版本可以。"
        : `S${sids[0]} 收不到 ${servers(peers)} 的消息，被排除在外。`,
    cure: ({ sids, peers, proven }) => {
      const own = `server.${sids.length === 1 ? sids[0] : "N"}`;
      return proven || peers.length === 0
        ? `在${sids.length > 1 ? "各自" : "它自己"}的 zoo.cfg 里，把 ${own} 写成真实地址（需要时加上 quorumListenOnAllIPs=true），或使用 3.5.8、3.6.1 及以后的版本。`
        : `检查 ${servers(peers)} 能否连上 S${sids[0]} 的选举端口（防火墙、NAT、网络策略）。在 3.5.0 到 3.5.7 以及 3.6.0 中，如果它自己的 zoo.cfg 里 ${own} 是 0.0.0.0，它们就连不上：要写成真实地址。如果 S${sids[0]} 换了地址（例如新的 Pod），请${restart(peers)}。`;
    },
  },
  "bad-greeting": {
    what: ({ sids, version, speaks }) =>
      speaks === "much-newer"
        ? `${servers(sids)} 的版本早于 3.4.6，无法理解更新版本的服务器发来的连接。`
        : speaks === "ipv6"
          ? `其他服务器用 IPv6 地址介绍自己，${servers(sids)} 读不懂。`
          : speaks === "newer"
            ? `${servers(sids)} 无法理解 3.6 或更新版本的服务器发来的连接。`
            : speaks === null || speaks === "text"
              ? `${servers(sids)} 收到的连接不是 ZooKeeper 的选举协议${version === null ? "" : `（版本 ${version}）`}。`
              : `有连接用 ${speech[speaks]} 访问 ${servers(sids)} 的选举端口。`,
    effect: ({ speaks }) =>
      speaks === "tls"
        ? "连接被断开：另一台服务器要求 TLS，这一台没有，所以互相收不到消息。"
        : speaks === "ipv6"
          ? "连接被断开，它们互相收不到消息。"
          : "连接被断开；对方如果是别的版本，或用了 TLS，就收不到它的消息。",
    cure: ({ speaks }) => {
      if (speaks === "much-newer")
        return "先逐台把所有服务器升级到 3.4 的最后一个版本，再升级到 3.5 或更新版本：3.4.6 及以后的版本两种连接都能理解。";
      if (speaks === "ipv6") return "升级到 3.5.7 或更高版本，或在所有服务器的 server 行中用主机名代替地址。";
      if (speaks === "newer")
        return "在所有服务器都升级到 3.6 或更新版本之前，在较新的服务器上设置 multiAddress.enabled=false。";
      if (speaks === "tls")
        return "所有服务器的 sslQuorum 要一致；如果不能停机，先在所有服务器上设置 portUnification=true。";
      if (speaks === "http" || speaks === "ssh")
        return "查出是谁在连接：健康检查、监控或端口扫描；ZooKeeper 服务器不会这样连接。";
      return "查出是谁在连接选举端口：别的版本、只有一边用 TLS，或端口扫描。";
    },
  },
  "not-in-list": {
    what: ({ ids, listed }) =>
      `${servers(ids)} 不在服务器列表${listed.length === 0 ? "" : `（${servers(listed)}）`}中。`,
    effect: ({ ids }) => `${servers(ids)} 无法启动。`,
    cure: ({ id, ids, setup, dynamic, refused, removed, pods, listed }) => {
      if (pods)
        return pods.from === pods.wanted
          ? `StatefulSet ${pods.set} 有 ${pods.count} 个 Pod：把它们都列出来（server 行或 --servers），或设置 replicas: ${listed.length}。`
          : `启动脚本给 ${pods.set}-0 的 ID 是 ${pods.from}，而它那一行是 server.${pods.wanted}：让脚本把 Pod 的编号${pods.wanted === 0 ? "" : `加 ${pods.wanted} 后`}写进 myid。`;
      if (refused)
        return `如果 ${servers(ids)} 是要通过那次被拒绝的更改加入的，先解决被拒绝的原因，再重新提交更改；否则改正它的 myid 文件。`;
      if (setup?.isNumbered)
        return `${setup.list} 中的地址从 1 起依次编号：${setup.id === "ZOO_SERVER_ID" ? `在每个地址后面写上 ID（HOST:2888:3888::${id}），或` : ""}把 ${setup.id} 设为该服务器在列表中的位置。`;
      if (setup) return `改正 ${setup.id}，或把缺少的服务器加进 ${setup.list}，各台保持一致。`;
      if (removed)
        return `它以前是成员，所以 myid 文件没有错。要让它回来，先把 server.${id} 写进它读取的服务器列表，与现有成员并列，再启动它，然后在现有成员的 zkCli.sh 中执行 reconfig -add "server.${id}=…"；不使用 reconfig 的集群，把它写进每台服务器的 zoo.cfg。如果不再需要它，就不要启动它。`;
      if (dynamic)
        return `改正它的 myid 文件。如果 S${id} 是要加入的新成员，先把 server.${id} 写进它读取的动态文件，与现有成员并列，再启动它，然后在现有成员的 zkCli.sh 中执行 reconfig -add "server.${id}=…"。`;
      return `改正它的 myid 文件，或在每台服务器的 zoo.cfg 中加上 ${list(ids.map((one) => `server.${one}`))}。`;
    },
  },
  "addresses-exchanged": {
    what: ({ sids, peers }) => `${of(sids)}把 ${servers(peers)} 的地址写反了。`,
    effect: () =>
      "它把两台认错了：选票发给了错误的服务器，它要跟随的也不是真正的 Leader。所以其中会有一台找不到 Leader。",
    cure: ({ sids, peers }) =>
      `照其他服务器的写法，改正 ${servers(sids)} 的 zoo.cfg 中的 ${list(peers.map((sid) => `server.${sid}`))}，或它的 /etc/hosts；然后${restart(sids)}。`,
  },
  "ids-moved": {
    what: ({ hosts }) =>
      `服务器的 ID 弄混了：${list(hosts.map(({ host, id, wanted }) => `${host} 是 ${id}，应为 ${wanted}`))}。`,
    effect: () => "它们把别的服务器的地址当成自己的，无法监听，或被当成那台服务器，因此不能参加选举。",
    cure: ({ hosts }) =>
      `先停止 ${list(hosts.map(({ host }) => host))} 上的 ZooKeeper，把 myid 改为：${list(hosts.map(({ host, wanted }) => `${host} 写 ${wanted}`))}，再启动；不要删除数据。如果是磁盘或存储卷换了位置，把它们各自固定到原来的主机或 Pod，否则还会出现。`,
  },
  "scaled-down": {
    what: ({ set, count, missing }) =>
      `${servers(missing)} 没有运行：StatefulSet ${set} 的副本数是 ${count}，少于配置中的服务器数。`,
    effect: ({ missing, standing }) => withStanding(`${servers(missing)} 不能投票`, standing),
    cure: ({ set, namespace, wanted }) =>
      `恢复副本数：kubectl ${namespace === "" ? "" : `-n ${namespace} `}scale statefulset ${set} --replicas=${wanted}。如果它由 operator 或 chart 创建，在那里也要设成这个数。数据和 server 行都不要动。`,
  },
  "id-not-read": {
    what: ({ sids, host, file, how }) => {
      const who = host === "" ? "服务器" : ` ${host} 上的服务器`;
      const now = `${who}以 S${sids[0]} 的身份运行，而它的 myid 文件是 ${file}`.trimStart();
      if (how === "changed") return `${now}：文件改过之后没有重启。`;
      return how === "elsewhere"
        ? `${now}，并且启动之前就是如此：它读取的是另一个文件。`
        : `日志是 S${sids[0]} 的，而 myid 文件是 ${file}。`;
    },
    effect: ({ sids, file, how }) =>
      how === "unknown"
        ? `要么这个文件属于另一台服务器，要么文件改过，而服务器仍以 S${sids[0]} 的身份运行。`
        : `它把 S${sids[0]} 的地址和选票当成自己的，而没有哪一台是 S${file}。`,
    cure: ({ sids, host, how }) => {
      if (how === "changed")
        return `${host === "" ? "" : `在 ${host} 上`}${restart(sids)}：服务器只在启动时读取 myid。文件不用再改。`;
      return how === "elsewhere"
        ? "查看它启动时所用 zoo.cfg 中的 dataDir（用 ps 查看路径）：以那里的 myid 文件为准。"
        : `如果文件是${nameServers(sids)}的，并且没有写错，就${restart(sids)}：服务器只在启动时读取 myid。`;
    },
  },
  "duplicate-sid": {
    what: ({ sids, how, files, scaled }) => {
      if (how === "connection") return `${of(sids)}收到一台与自己 ID 相同的服务器的连接。`;
      if (scaled) return `${copiesOf(scaled)}的 ID 都是 ${sids[0]}。`;
      return how === "logs"
        ? `有 ${files.length} 台服务器的 ID 都是 ${sids[0]}：${list(files)}。`
        : `服务器 ID ${list(sids.map(String))} 重复：${list(partedPlaces(files))}。`;
    },
    effect: ({ sids, free }) => {
      const nobody = free.length === 0 ? "" : `没有哪一台是 ${servers(free)}。`;
      return sids.length > 1
        ? `每个 ID 只有一台能参加选举。${nobody}`
        : `其中只有一台能参加选举；别的服务器把它们都当作 S${sids[0]}。${nobody}`;
    },
    cure: ({ how, setup, scaled }) =>
      setup && scaled
        ? oneByOne(scaled, setup)
        : setup
          ? `为每个容器设置各自的 ${setup.id}。如果存储卷中留有 myid 文件，也要改正：镜像不会重写它。`
          : how === "connection"
            ? "比较所有服务器的 myid 文件（容器中是 ZOO_MY_ID）。如果每个 ID 都只出现一次，就是它连到了自己：别的服务器的主机名在那里解析成了它的地址（/etc/hosts、DNS）；在 3.5.0 到 3.5.7 以及 3.6.0 中，别的服务器把自己的地址写成 0.0.0.0 也会这样。"
            : `改正 myid 文件（容器中是 ZOO_MY_ID），使每个 ID 只出现一次，然后逐台重启原来写错的服务器${oneAtATime}。`,
  },
  "myid-missing": {
    what: ({ sids }) => `${of(sids)}没有 myid 文件。`,
    effect: () => "它无法启动。",
    cure: ({ sids, cut, swept, variable }) =>
      variable
        ? `镜像按 ${variable} 把它写在自己的数据目录中，而挂载的 zoo.cfg 用了另一个 dataDir：把 dataDir 改成镜像的目录（官方镜像是 /data），卷也挂载到那里。`
        : swept
          ? `把${nameServers(sids)}的 dataDir 改到不会被清理的目录；如果 version-2 目录还在，也复制过去。在其中新建文件 myid，写入服务器 ID：系统启动时会清空 /tmp，myid 和数据也就一起没了。`
          : cut
            ? "在 zoo.cfg 的 dataDir 中写 / 或 \\\\：单个 \\ 会丢失，路径就变了。"
            : "在它的 dataDir 中新建文件 myid，写入服务器 ID。",
  },
  "myid-not-number": {
    what: ({ sids, found, field, variable }) =>
      field
        ? `${variable} 取的是 Pod 的 ${field}，而“${found}”不是数字。`
        : `${sids.length === 0 ? "有一个 myid 文件" : `S${sids[0]} 的 myid 文件`}${found === "" ? "是空的" : `写的不是数字：“${found}”`}。`,
    effect: () => "服务器无法启动。",
    cure: ({ sids, found, variable, field }) =>
      field
        ? `改为取 Pod 的编号（fieldPath: metadata.labels['apps.kubernetes.io/pod-index']，需要 Kubernetes 1.28 及以后的版本），或在启动命令中取主机名末尾的数字（\${HOSTNAME##*-}）。编号从 0 开始，server 行也要从 0 开始。然后备份${nameServers(sids)}错误的 myid 文件，并只从 dataDir 中删除这一个文件：已有的文件，镜像不会改写。`
        : found.startsWith("ï»¿")
          ? "把 myid 存为不带 BOM 的文件，例如用 echo 1 > myid。"
          : variable
            ? `${variable} 要写数字，即它自己那一行 server 的编号（Pod 可以在启动命令中取主机名末尾的数字）。然后备份${nameServers(sids)}错误的 myid 文件，并只从 dataDir 中删除这一个文件：已有的文件，镜像不会改写。`
            : "myid 的第一行只写服务器 ID，且只用数字，前后不留空格。",
  },
  "invalid-config": {
    what: ({ sids, reason, problem }) =>
      `${of(sids)}的配置有误：${problem === "port" ? `其中有一个端口不是数字（${reason}）` : problem === "number" ? `应该写数字的地方写着 "${extractInvalidNumber(reason)}"` : reason}。`,
    effect: () => "它无法启动。",
    cure: ({ problem }) => settingCures[problem],
  },
  aborted: {
    what: ({ sids, reason }) => `${of(sids)}启动失败：${reason}。`,
    effect: () => "它没有运行。",
    cure: ({ problem, program, reason, unfit }) =>
      unfit
        ? unfitCure(unfit)
        : program
          ? `进程 ${/\d+/.exec(reason)?.[0]} 是 ${program}，不是 ZooKeeper，不要动它。只删除 dataDir 中的 zookeeper_server.pid，再启动。`
          : abortCures[problem],
  },
  "cannot-bind": {
    what: ({ sids, port, address, why, holder, loner, swapped, serves }) => {
      if (serves) return `${of(sids)}已经在运行，又启动了一次：客户端端口已被占用。`;
      if (loner) return `${of(sids)}无法监听自己的客户端端口：那里运行着一台没有 server 行的服务器，占用了它。`;
      if (swapped) return `${servers(sids)} 用了别的服务器的 ID：无法监听 server 行中的地址，因为它不是本机的。`;
      if (why === "foreign" && sids.length > 1)
        return `${servers(sids)} 无法监听自己的${padAfterChinese(uses[port])}：server 行中的地址${address === "" ? "" : `（例如 ${address}）`}不是本机的。`;
      if (why === "unresolved")
        return `${sids.length === 0 ? of(sids) : `${servers(sids)} `}打不开自己的${padAfterChinese(uses[port])}：启动时自己的主机名无法解析。`;
      const where = address === "" ? "" : ` ${address}`;
      const told = {
        "in-use": holder === undefined ? "：端口已被占用" : `：端口已被 ${holder} 占用`,
        foreign: "：它不是本机的地址",
        denied: "：不允许使用这个端口",
        family: "：JVM 与该地址，一个用 IPv4，一个用 IPv6",
        other: "",
      }[why];
      return why === "other" && port === "election" && sids.length > 1
        ? `${servers(sids)} 不再监听自己的${padAfterChinese(uses[port])}，日志没有说明原因。`
        : `${of(sids)}无法监听自己的${padAfterChinese(uses[port])}${where}${told}。`;
    },
    effect: ({ port, serves }) => {
      if (serves) return "第二个进程退出，原来的进程不受影响。";
      if (port === "election") return "它不能参加选举，随后退出。";
      return port === "quorum" ? "它即使当选，也没有服务器能跟随它，选举又会重新开始。" : "它无法启动。";
    },
    cure: ({ sids, port, address, why, loner, swapped, serves, unset, services, apart }) => {
      if (loner)
        return `停止那台单机服务器（可能是手动启动的，日志为 ${loner}）。客户端写到那里的数据不在集群中，所以先备份其 ${folders}。如果${nameServers(sids)}用的是别的目录，直接启动即可。如果两者共用目录，${resyncFromLeader(sids)}`;
      if (services)
        return `在 ${services.list} 中写服务的名字，同一文件中的容器用它们互相访问：${listFor(services.id, services.names)}。宿主机的地址不属于任何一个容器。`;
      if (apart)
        return `在每个容器的 ${apart.list} 中，把它自己的那一项写成 0.0.0.0（0.0.0.0:2888:3888），其他各项不变：宿主机的地址不属于容器。也可以让容器使用宿主机的网络（network_mode: host，--network host）。`;
      if (unset)
        return `没有设置 ${unset}，所以每台的 ID 都是 1：为每台主机设置各自的 ID（-e ${unset}=N，即它自己那一行 server 的编号），然后重建容器，并保留数据卷。`;
      if (serves) return `需要时，用 zkServer.sh restart 或服务管理器${restart(sids)}。`;
      if (swapped)
        return `在 myid 文件中写上自己地址所在 server 行的编号，再重新启动${nameServers(sids).trimEnd()}。如果是磁盘挂到了别的主机上，就各自换回来。`;
      if (why === "foreign" && sids.length > 1)
        return "设置 quorumListenOnAllIPs=true（容器中、NAT 之后都需要）。如果这些地址各在一台主机上，就是 myid 文件弄混了：每台的编号必须是自己地址所在的那一行。";
      if (why === "unresolved")
        return `等名字能解析之后，${restart(sids)}：服务器一直沿用启动时的结果。设置 quorumListenOnAllIPs=true，或使用 3.8.4、3.9.2 及以后的版本，可以避免。${isOfPod(address) ? "如果名字一直无法解析，就是这个 Kubernetes 的域名与其中的不同（见任一 Pod 的 /etc/resolv.conf 中的 search）：给 ZooKeeper 也设置 clusterDomain（包含它的 chart 中是 zookeeper.clusterDomain）。" : ""}`;
      if (why === "family")
        return "从 JVM 的选项中去掉 -Djava.net.preferIPv4Stack=true，或在 server 行中写 IPv4 的名称或地址。";
      if (why === "denied" && rootPort(address) !== undefined)
        return `在 zoo.cfg 中设置 ${portSettings[port]}，或任何不小于 1024 的端口：更小的端口只有 root 能用。然后重新启动。`;
      if (why === "denied")
        return "1024 以下的端口只有 root 能用，请换一个。其他端口可能被 SELinux 拒绝（用 ausearch -m avc -ts recent 查看，用 semanage port 允许），或被 Windows 保留（netsh interface ipv4 show excludedportrange protocol=tcp）。";
      if (port === "admin")
        return "在 zoo.cfg 中换一个 admin.serverPort（默认 8080），或设置 admin.enableServer=false。";
      if (port === "metrics") return "在 zoo.cfg 中换一个 metricsProvider.httpPort（默认 7000）。";
      if (port === "client")
        return "用 ss -ltnp 查出是谁占用了端口：可能是已经在运行的 ZooKeeper，也可能是 HBase 自带的（jps 中的 HQuorumPeer，设置 HBASE_MANAGES_ZK=false 后不再启动）。停止占用端口的进程，或换一个 clientPort，再启动。";
      if (why === "other")
        return `${restart(sids)}：服务器不会自己重新监听。如果再次出现，解决异常所指的问题；如果没有异常，而设置了 sslQuorum=true，检查 netty 的 jar 是否都在。`;
      return why === "in-use"
        ? `查出是谁占用了端口：那台主机上的另一台服务器，或 ID 相同的服务器；然后${restart(sids)}。`
        : isOfPod(address)
          ? `那是另一个 Pod 的地址，或这个 Pod 以前的地址。核对它的 myid 与 Pod 的编号（习惯上 0 号 Pod 的 ID 是 1），不对就改正；如果没有错，删除${nameServers(sids)}的 Pod（保留存储卷申领），让新的 Pod 用新地址启动。`
          : `设置 quorumListenOnAllIPs=true（容器中、NAT 之后都需要），或在 zoo.cfg 的 server.${sids[0] ?? "N"} 中写上那台主机自己的地址；如果那一行本来是另一台主机，就是它的 myid 写错了。`;
    },
  },
  database: {
    what: ({ sids, problem, reason }) =>
      problem === "epoch-large"
        ? `${of(sids)}的纪元（epoch）已经到头（${reason}）。`
        : `${of(sids)}无法加载数据：${databases[problem]}${showsReason.has(problem) && reason !== "" ? `（${reason}）` : ""}。`,
    effect: ({ problem }) =>
      problem === "epoch-large"
        ? "它能启动，但有它参加时没有 Leader 能被跟随：下一个纪元在 zxid 中放不下。"
        : "它无法启动。",
    cure: ({ sids, problem, leader, empty, alone }) => {
      const name = nameServers(sids);
      if (empty)
        return `${list(empty)} 是 0 字节，删除不会丢数据：${changeFiles(sids, `在${name}上，只从 version-2 目录删除 ${list(empty)}，并清出磁盘空间。`)}`;
      if (problem === "too-long")
        return `把系统属性 jute.maxbuffer 调到比该长度大（SERVER_JVMFLAGS），再启动${name.trimEnd()}；然后在所有服务器上设成一样。`;
      if (problem === "newer") return `用写入数据的那个版本启动${name.trimEnd()}：降级之后，旧版本读不了新的事务。`;
      if (problem === "mixed-up")
        return `把文件放回各自的目录：${changeFiles(sids, `在${name}上，把 log.* 移到 dataLogDir 的 version-2 目录，把 snapshot.* 移到 dataDir 的 version-2 目录。如果所有文件都在 dataDir 中，也可以改为从 zoo.cfg 中去掉 dataLogDir。`)}`;
      if (leader !== undefined) return `S${leader} 是 Leader。${resyncFromLeader(sids)}`;
      if (alone) return curedAlone(sids, problem);
      if (problem === "no-snapshot") return `${trustEmpty(sids)}否则，${resyncFromLeader(sids)}`;
      return problem === "cut-short"
        ? `如果${name}有 0 字节的 log.* 文件，按方案 A 处理；否则按方案 B。\nA：删除空文件：${changeFiles(sids, `在${name}上，只从 version-2 目录删除那个空的 log.* 文件。`)}\nB：${resyncFromLeader(sids)}`
        : resyncFromLeader(sids);
    },
  },
  "no-quorum": {
    what: ({ looking, missing: away, support, ms, voteless }) => {
      const who = `${servers(looking)} 找 Leader 已有 ${duration(ms)}`;
      const short = away.length === 0 ? "" : `；缺少 ${missingText(away)}`;
      if (support.of === 1 && short === "") return `${who}，收不到任何其他服务器的消息。`;
      if (support.guessed) return `${who}，没有选出来${short}。`;
      if (support.have >= support.need) {
        const mute = away.flatMap(({ sid, why }) => (why === "timeout" ? [sid] : []));
        return `${who}，它们虽然过半，却没有选出来${mute.length === 0 ? "" : `：都在等没有应答的 ${servers(mute)}`}。`;
      }
      const others = voteless?.sids.filter((sid) => !looking.includes(sid)) ?? [];
      const more = others.length === 0 ? "" : `${servers(others)} 也在运行，但不在成员名单中，没有投票权。`;
      if (voteless && support.have === 0) return `没有过半：${who}，但不在成员名单中，没有投票权${short}。`;
      // Who votes counts for one at least.
      if (support.have === 0 && support.unit === "votes")
        return `没有过半：${who}，但只是观察者；${support.of} 台有投票权的服务器中，需要 ${support.need} 台${short}。`;
      return `没有过半：${who}，只有 ${amount(support)}，需要 ${support.need} ${support.unit === "votes" ? "票" : "组"}${short}。${more}`;
    },
    effect: ({ looking, perhaps, support }) => {
      if (support.guessed) return `${servers(looking)} 不提供服务；其他服务器有没有 Leader，只有它们的日志知道。`;
      return perhaps.length === 0
        ? "没有 Leader，整个集群不提供服务。"
        : `${servers(looking)} 不提供服务；除非 ${servers(perhaps)} 自己选出了 Leader，否则整个集群都没有服务。`;
    },
    cure: ({ looking, missing: away, support, voteless, unwalled, pinged, open }) => {
      const short = support.need - support.have;
      if (support.of === 1 && away.length === 0)
        return "检查其他服务器是否在运行，以及所有服务器之间的选举端口（默认 3888）双向是否都能连通。请再给出它的 zoo.cfg 和其他服务器的日志。";
      const sids = away.map(({ sid }) => sid);
      if (support.guessed === "weights" && sids.length > 0)
        return `启动 ${servers(sids)}。集群使用了分组或权重：其中哪几台就够，只有 zoo.cfg 知道，请把它也一起给出。`;
      if (short <= 0)
        return away.some(({ why }) => why === "timeout")
          ? `启动 ${servers(away.map(({ sid }) => sid))}，或使用 3.5.8、3.6.1 及以后的版本：在那之前，等待一台没有应答的服务器时，发给其他服务器的选票也会被耽搁。升级之前，可以设置系统属性 zookeeper.cnxTimeout=500。`
          : `逐台重新启动 ${servers(looking)}，让它们重新连接和投票。如果仍然如此，比较它们的 server 行和版本；zoo.cfg 中有 group 或 weight 时，请把它也一起给出。`;
      const isShut = away.every(({ why }) => why === "timeout" || why === "no-route");
      if (pinged && isShut && !(unwalled && pinged === "all")) return afterPing(sids, pinged, open);
      if (away.every(({ why }) => why === "no-route")) return turnedAway(sids, unwalled, open);
      const mute = away.flatMap(({ sid, why }) => (why === "mute" ? [sid] : []));
      if (mute.length > 0) {
        const others = sids.filter((sid) => !mute.includes(sid));
        return `${others.length === 0 ? "" : `启动 ${servers(others)}。`}${servers(mute)} 接受了连接，应当连回来：让所有服务器的 server 行一致，再${mute.length === 1 ? "" : "逐台"}重新启动 ${servers(mute)}，它们可能还在使用旧的列表。如果已经一致，检查从那里能否连到 ${servers(looking)} 的选举端口。`;
      }
      const unheard = away.flatMap(({ sid, why }) => (why === "unheard" ? [sid] : []));
      if (unheard.length > 0) {
        const others = sids.filter((sid) => !unheard.includes(sid));
        return `${freed(unheard, looking)}${others.length === 0 ? "" : `同时启动 ${servers(others)}。`}`;
      }
      // Where nobody runs a connection is refused, or ends.
      if (away.every(({ why }) => why === "timeout" || why === "no-route" || why === "silent"))
        return unwalled
          ? behindNoWall(sids)
          : `检查 ${servers(sids)} 是否在线，以及途中有没有阻断选举端口和 quorum 端口（防火墙、安全组、路由）。`;
      const start =
        support.unit === "votes" && short < sids.length
          ? `在 ${servers(sids)} 中再启动 ${short} 台。`
          : `启动 ${servers(sids)}。`;
      return away.every(({ why }) => why === "local")
        ? `${start}${of(looking)}是在本机上连接它们的：如果它们在别的机器上，启动转发这些端口的程序（sidecar、stunnel），或在 server 行中写上实际的地址。`
        : `${start}${voteless ? joining(voteless) : ""}`;
    },
  },
  "never-synchronised": {
    what: ({ sids, synced, count, deserted, late }) =>
      deserted
        ? `${of(sids)}当选，但${late.length === 0 ? "没有服务器" : `只有 ${servers(late)} `}跟随它：选举结束时 ${servers(deserted.by)} 改投了 S${deserted.to}。`
        : `${of(sids)}当选${count === 1 ? "" : `了 ${count} 次`}，但在 initLimit 个 tick 内没有过半的服务器完成同步${behind(syncedText(synced))}。`,
    effect: (finding) =>
      finding.deserted
        ? `经过 initLimit 个 tick，S${finding.sids[0]} 才会退位，选举重新开始；在此之前没有服务${neededText(finding)}。`
        : `它退位，选举重新开始${neededText(finding)}。`,
    cure: ({ sids, deaf, late, deserted }) =>
      deserted
        ? "下一次选举后会自行恢复。initLimit 不要超过跟随者同步全部数据所需的时间（通常为 10），或使用 3.6 及以后的版本，并设置系统属性 zookeeper.leader.maxTimeToWaitForEpoch=5000（ms）：这样的 Leader 会更早退位。"
        : deaf.length > 0
          ? `先解决 S${sids[0]} 收不到 ${servers(deaf)} 的消息的问题：否则 S${sids[0]} 太晚才知道自己当选。`
          : late.length > 0
            ? `${servers(late)} 已经连上，但没有及时完成数据同步：调大 initLimit，并检查是快照太大，还是磁盘或网络太慢。`
            : "查明跟随者为什么没有来：quorum 端口被阻断、磁盘慢；快照很大时，调大 initLimit。",
  },
  "quorum-lost": {
    what: ({ sids, synced }) => `Leader S${sids[0]} 失去了过半的跟随者${behind(syncedText(synced))}。`,
    effect: (finding) => `它不再担任 Leader，在新的选举结束之前没有服务${neededText(finding)}。`,
    cure: ({ late }) =>
      late
        ? "它们没有在 syncLimit 个 tick 内确认写入：检查跟随者的磁盘和网络是否太慢。"
        : "在跟随者的日志中查明它们离开的原因：停机、长时间停顿（GC）、网络，或 syncLimit 太小。",
  },
  "cannot-follow": {
    what: ({ sids, leader, cause, reason, address, elsewhere, elected, ports }) =>
      elected
        ? `无论谁当选，都没有服务器能跟随它：${servers(elected)} 先后当选，它们的 quorum 端口${ports?.length ? `（${list(ports.map(String))}）` : ""}都连接不上。`
        : elsewhere
          ? `${servers(sids)} 无法跟随 ${leaderName(leader)}：它访问的是 ${address}，而在别处 ${elsewhere.name} 的地址是 ${elsewhere.address}。`
          : `${servers(sids)} 无法跟随 ${leaderName(leader)}：${cause === "other" && reason !== "" ? reason : followProblem(cause, address)}。`,
    effect: ({ sids, observes, elected }) =>
      elected
        ? "没有哪个 Leader 得到过半的跟随者：选举一次接一次，集群不提供服务。"
        : observes
          ? `${servers(sids)} 不提供服务。观察者没有投票权：其余服务器不受影响。`
          : `${servers(sids)} 回到 LOOKING；没有过半的跟随者，Leader 也会回到 LOOKING。`,
    cure: ({ sids, leader, cause, newer, wildcard, address, reason, elsewhere, elected, ports }) => {
      if (elected)
        return `在所有服务器之间开放 ${ports?.length ? list(ports.map(String)) : "quorum 端口（默认 2888）"}，就像选举端口那样（防火墙、安全组、网络策略），并确认每台服务器都在自己 server 行的地址上监听它。`;
      if (elsewhere)
        return `查明 ${elsewhere.name} 自己的地址，改正不一致的记录（/etc/hosts 或 DNS，先查 ${servers(sids)}），然后${restart(sids)}。`;
      if (cause === "no-address")
        return wildcard
          ? `在每台服务器自己的 zoo.cfg 里，把 server 行中的 0.0.0.0 改成真实地址（需要时加上 quorumListenOnAllIPs=true），然后逐台重启${oneAtATime}。`
          : `3.6.0 在连接 Leader 之前先 ping 它：请升级到 3.6.1 或更高版本。在此之前放行 ping（ICMP），或用 -Dzookeeper.multiAddress.reachabilityCheckEnabled=false 启动。如果某个 zoo.cfg 中的 server.${leader ?? "N"} 是 0.0.0.0，请改成真实地址。`;
      if (cause === "unresolved")
        return `在 ${servers(sids)} 上改正 zoo.cfg 中的 server.${leader ?? "N"}，或它在 /etc/hosts 或 DNS 中的记录。`;
      if (cause === "closed")
        return `查看 ${leaderName(leader)} 在那些时刻的日志；如果没有错误，就是途中的代理或 sidecar 断开了连接：不要让 quorum 端口（默认 2888）经过它。`;
      if (cause === "too-long") return "在所有服务器上把 jute.maxbuffer 调大，并保持一致。";
      if (cause === "tls") return "所有服务器的 sslQuorum 要一致，并比较它们的证书、主机名和信任库（ssl.quorum.*）。";
      if (cause === "gap")
        return `先确认其余服务器过半在线，再重新启动 ${leaderName(leader)}：它内存中缺少的变更会从磁盘重新读取，或由另一台服务器当选。3.9.3 会留下这样的缺口：把所有服务器升级到 3.9.4 或更新的版本。`;
      if (cause === "other" && reason === "")
        return `查看 ${servers(sids)} 的日志中该行下方的异常：这里缺少它。请把它和 ${leaderName(leader)} 在同一时刻的日志一起给出。`;
      if (cause === "other") return "解决异常所指的问题；并查看 Leader 在同一时刻的日志。";
      if (cause === "leader-older" && newer)
        return `${nameServers(sids).trimStart()}的数据比 ${leaderName(leader)} 的新。${chooseSide(sids)}`;
      if (cause === "unreachable" && anywhere.test(address))
        return `${address} 就是 ${servers(sids)} 自己：在所有服务器的 zoo.cfg 中，给 server.${leader ?? "N"} 写上真实地址。3.5.0 至 3.5.7 以及 3.6.0 的服务器，如果自己的 server 行写的是 0.0.0.0，会把它传给其他服务器：请升级到更新的版本，或在那里也写真实地址。`;
      if (cause === "unreachable")
        return address === ""
          ? "开放 Leader 的 quorum 端口（默认 2888），并核对双方的 server 行。"
          : `对 ${servers(sids)} 开放 ${address}（防火墙、安全组），并核对双方关于 Leader 的 server 行。`;
      if (cause === "leader-older") return chooseSide(sids);
      return "快照很大时，调大 initLimit；检查 Leader 的磁盘、网络和长时间停顿（GC）。如果小包能通过而大包不能（ping -M do -s 1472），请改正 MTU。";
    },
  },
  partition: {
    what: ({ leader, groups }) =>
      `网络中断，把 ${groups.map((group) => servers(group)).join(" 与 ")} 隔开：${leader === null ? "两边互相收不到消息" : `Leader S${leader} 只剩下自己这一边`}。`,
    effect: ({ halved }) =>
      halved ? "哪一边都不过半：在重新连通之前，谁也不能提供服务。" : "只有过半的一边在选出 Leader 之后才能提供服务。",
    cure: ({ groups, leader }) =>
      `检查 ${groups.map(servers).join(" 与 ")} 之间的网络（交换机、防火墙、路由）${leader === null ? "" : "：如果是 Leader 停顿，它会失去所有跟随者"}。`,
  },
  "leader-silent": {
    what: ({ sids, leader, alone: isAlone }) =>
      isAlone
        ? `Leader S${leader} 同时失去了所有跟随者：${servers(sids)} 在 syncLimit 个 tick 内没有收到它的消息。`
        : `${servers(sids)} 在 syncLimit 个 tick 内没有收到 ${leaderName(leader)} 的消息。`,
    effect: ({ observed }) =>
      observed
        ? "重新找到它之前，observer 不提供服务；其他服务器不受影响。"
        : "它们不再跟随该 Leader，重新寻找 Leader。",
    cure: ({ leader, ticks }) =>
      `检查 ${leaderName(leader)} 有没有长时间停顿（GC、进程被暂停）、慢磁盘或网络故障；或调大 syncLimit${ticks === undefined ? "" : `：现在是 ${ticks}，通常为 5，相距较远的机房之间还要更大`}。`,
  },
  "follower-silent": {
    what: ({ sids, followers, hosts, ended, late, loading, mutual }) => {
      const whom = lostFollowers(followers, hosts, "一台跟随者");
      if (loading) return `Leader S${sids[0]} 等了 initLimit 个 tick，${whom.trim()} 还没有完成同步。`;
      if (mutual) return `Leader S${sids[0]} 与${whom}在 syncLimit 个 tick 内都没有收到对方的消息。`;
      return ended
        ? `Leader S${sids[0]} 与${whom}的连接断开了。`
        : `Leader S${sids[0]} 在 syncLimit 个 tick 内没有收到${whom}${late ? "对写入的确认" : "的消息"}。`;
    },
    effect: () => "它断开该跟随者，跟随者要重新同步。",
    cure: ({ sids, followers, hosts, loading, mutual }) => {
      const whom = lostFollowers(followers, hosts, "该跟随者");
      if (loading)
        return `在所有服务器的 zoo.cfg 中调大 initLimit，先重启 S${sids[0]}，再逐台重启其他服务器${oneAtATime}：数据很多、网络或磁盘较慢时，同步需要更长时间。`;
      if (mutual)
        return `检查 S${sids[0]} 与${whom}之间的网络：有没有丢包，防火墙或 VPN 会不会断开连接；或调大 syncLimit。`;
      return followers.length + hosts.length > 1
        ? `先检查${whom}到 S${sids[0]} 的网络：网络策略、防火墙或 NAT 会不会丢弃已建立的连接（是不是每隔同样的时间发生一次）。再看 S${sids[0]} 有没有长时间停顿（GC），以及是不是有人重启了它们。`
        : `检查${whom}有没有长时间停顿（GC、进程被暂停）、慢磁盘或网络故障；或调大 syncLimit。`;
    },
  },
  "follower-returns": {
    what: ({ sids, follower, count }) => `S${follower} 跟随 Leader S${sids[0]} 共 ${count} 次，每次又离开。`,
    effect: ({ follower }) => `每次都要等 S${follower} 重新同步，其间少一台服务器。`,
    cure: ({ sids, follower, reason }) =>
      reason === undefined
        ? `查看 S${follower} 在那些时刻的日志：它为什么退出或离开。请把这份日志也一起给出。`
        : `${reason === "" ? `查看 S${follower} 日志中的异常，以及` : `S${follower} 的日志写着：${reason}。查看`} Leader S${sids[0]} 在同一时刻的日志；如果那里没有错误，检查两者之间的代理或防火墙，并比较它们的版本。`,
  },
  "disk-failed": {
    what: ({ sids, problem, reason, count, runs, severity }) => {
      const text = `${of(sids)}无法${problem === "unreadable" ? "读取" : "写入"}文件${runs ? "" : count > 1 ? `，退出了 ${count} 次` : "，已经退出"}：${problem === "broken" ? reason : disks[problem]}。`;
      return severity === "warning" ? inPast(text) : text;
    },
    effect: ({ severity, runs }) =>
      runs
        ? "它当选或跟随都维持不久，或者不能确认任何写入。"
        : severity === "warning"
          ? serves
          : "它不提供服务，也不计入过半。",
    cure: ({ sids, problem, reason }) =>
      ({
        full: freeDiskSpace(sids),
        "read-only": "在 dmesg 中查明磁盘为什么变成只读，修好后以可写方式挂载，再启动它。",
        sealed:
          "容器中的 ConfigMap 不可写；设置了 readOnlyRootFilesystem 时，镜像本身也不可写：在那里挂载可写的卷（emptyDir），或去掉要写入的步骤。",
        denied: /zookeeper\S*\.(?:out|log)\b/.test(reason)
          ? "把存放日志的 ZOO_LOG_DIR 设为它的用户可写的目录，再启动它。"
          : /\.cfg\b|\/conf\//.test(reason)
            ? "让运行 ZooKeeper 的用户能写入该文件和它所在的目录（chown），或在那里挂载可写的卷，再启动它。"
            : "把 dataDir 和 dataLogDir 交给运行 ZooKeeper 的用户（chown；在 Kubernetes 中用 fsGroup），再启动它。",
        unreadable:
          "把 dataDir 和 dataLogDir 连同其中的所有文件交还给运行 ZooKeeper 的用户（chown -R），并用这个用户启动：用 root 启动过一次，就会留下属于 root 的文件。不要删除数据。",
        gone: `查明目录是被谁删掉的：系统会清理 /tmp。然后${resyncFromLeader(sids, { change: "把 dataDir（和 dataLogDir）改到不会被清理的新的空目录，并在 dataDir 中写好 myid 文件。" })}`,
        relative:
          "在 dataDir（和 dataLogDir）中写完整路径，例如 /var/lib/zookeeper：否则会从启动服务器时所在的目录去找。并把该目录交给它的用户。",
        broken: "修好磁盘，再启动它。",
      })[problem],
  },
  "slow-disk": {
    what: ({ sids, longestMs, count, lost }) =>
      `${servers(sids)} 的磁盘慢：写事务日志${count === 1 ? "用了" : "最长用了"} ${duration(longestMs)}${lost ? `，Leader S${lost.leader} 在 ${timeOf(lost.at)} 失去了跟随者` : ""}。`,
    effect: () => "每次写入都要等它；超过 syncLimit 个 tick，Leader 和跟随者就会分开。",
    cure: () => "让 dataLogDir 独占一块磁盘，并查明还有谁在写这块磁盘。",
  },
  "ahead-of-leader": {
    what: ({ sids }) => `有一台跟随者的数据比 Leader S${sids[0]} 的新。`,
    effect: () => "Leader 拒绝它。",
    cure: ({ sids }) =>
      `先在每台服务器上备份 ${folders}。再在所有服务器都在线时重启${nameServers(sids).trimEnd()}，让数据最新的服务器当选；手工恢复的数据在各台上必须相同。`,
  },
  "members-disagree": {
    what: ({ sids, stranger, how }) => {
      if (isRemoved(sids, stranger)) return `按 S${stranger} 自己的服务器列表，它没有投票权。`;
      const told = {
        sender: `收到 S${stranger} 的选票，却不认为它是有投票权的成员`,
        vote: `收到投给 S${stranger} 的选票，却不认为它是有投票权的成员`,
        target: `要发消息给 S${stranger}，却不认为它是集群的成员`,
        leader: `要跟随 S${stranger}，却不认为它是集群的成员`,
      };
      return `${servers(sids)} ${told[how]}。`;
    },
    effect: ({ sids, stranger }) =>
      isRemoved(sids, stranger)
        ? "它谁也选不出来，包括它自己。"
        : `它的选票不算数，各台按不同的成员名单计算过半；S${stranger} 可能被排除在外，也可能出现两个 Leader。`,
    cure: ({ sids, stranger }) =>
      isRemoved(sids, stranger)
        ? `如果是有意通过重新配置移除的，停止 S${stranger}。否则重新加入 S${stranger}（连到正在服务的服务器，用 zkCli.sh 执行 reconfig -add），或在它的配置（包括动态配置文件）中改正 server.${stranger}，再重新启动 S${stranger}。`
        : `让所有服务器的 server 行一致，先改 ${servers(sids)}，再逐台重启${oneAtATime}。`,
  },
  "no-vote": {
    what: ({ sids, leader }) => `${of(sids)}跟随 S${leader}，但没有投票权：它不在成员列表中。`,
    effect: ({ sids }) => `S${sids[0]} 为客户端服务，但不参与选举，也不计入过半。`,
    cure: ({ sids, isStatic }) =>
      isStatic
        ? `如果要让 S${sids[0]} 投票，在所有服务器的 zoo.cfg 中写上 server.${sids[0]}，再逐台重启${oneAtATime}。`
        : `如果已经移除了 S${sids[0]}，就停止 S${sids[0]}；如果要让 S${sids[0]} 投票，在 zkCli.sh 中执行 reconfig -add。`,
  },
  "observer-counted": {
    what: ({ sids, leader }) => `${of(sids)}是观察者，S${leader} 却把它当作有投票权的成员。`,
    effect: ({ sids }) => `写入所需的过半把 S${sids[0]} 也算在内，而它从不确认写入：不用那么多台出故障，就不能写入了。`,
    cure: ({ sids }) =>
      `在所有服务器上，都在 server.${sids[0]} 行末尾加上 :observer，再逐台重启${oneAtATime}；或者让它投票：去掉它自己那一行的 :observer 和 zoo.cfg 中的 peerType=observer。`,
  },
  "repeated-elections": {
    what: ({ elections, withinMs, triggers: why }) => {
      const reasons = why.map(({ reason, times }) => `${triggers[reason] ?? reason}（${times} 次）`);
      return `${padBeforeChinese(duration(withinMs))}内有 ${elections} 次选举${behind(list(reasons))}。`;
    },
    effect: () => "每次选举期间都没有服务，会话可能过期。",
    cure: ({ slowDisks }) =>
      slowDisks.length > 0
        ? `先解决 ${servers(slowDisks)} 的慢磁盘。`
        : "检查那些时刻有没有长时间停顿（GC）、网络丢包和慢磁盘。",
  },
  "zxid-rollover": {
    what: ({ sids }) => `Leader S${sids[0]} 用完了本 epoch 的 zxid。`,
    effect: () => "它主动退位，以便开始新的 epoch：每 4294967295 个事务会有一次短暂的选举。",
    cure: () => "不必处理；如果时间不合适，可以提前挑一个其余服务器都在线的时间重新启动 Leader。",
  },
  "voter-left": {
    what: ({ sids }) => `Leader S${sids[0]} 主动退位，因为投过它的服务器又回到了 LOOKING。`,
    effect: () => "接着又是一次选举。",
    cure: () => "查明那些服务器为什么又去寻找 Leader：连接断开，或重新启动。",
  },
  "command-blocked": {
    what: ({ sids, commands }) =>
      `${sids.length === 0 ? "服务器" : `${servers(sids)} `}拒绝四字命令 ${list(commands)}。`,
    effect: ({ probed }) =>
      probed
        ? "用它来检查的存活探针总是失败，健康的服务器也会一再被重新启动。"
        : "用它来监控就得不到应答，可能把健康的服务器当作宕机。",
    cure: ({ commands, variable }) =>
      variable
        ? `在${variable === chartValue ? " chart 的 values " : "每台服务器的环境变量"}中设置 ${commandsFor(variable, commands)}，再${variable === chartValue ? "执行 helm upgrade" : "逐个重建容器并保留数据卷（docker compose up -d SERVICE、kubectl apply）"}。`
        : `把 ${list(commands)} 加入每台服务器 zoo.cfg 的 4lw.commands.whitelist 并逐台重启${oneAtATime}，或改用${commands.includes("srvr") ? " " : "默认允许的 srvr 或 "}AdminServer。`,
  },
  "client-refused": {
    what: ({ sids, plain, tls }) =>
      tls
        ? clientTlsText.what(sids, tls)
        : `${servers(sids)} 拒绝${plain ? "在 TLS 端口上不加密" : "没有通过认证"}的客户端。`,
    effect: () => "这些客户端得不到会话；其他客户端不受影响。",
    cure: ({ sids, plain, tls }) =>
      tls
        ? clientTlsText.cure(sids, tls)
        : plain
          ? "让它们连接 clientPort，或使用 TLS：zookeeper.client.secure=true、zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty，以及信任库。只建立连接的健康检查也应该用 clientPort。"
          : "给这些客户端配置 JAAS 文件（java.security.auth.login.config），其中 Client 部分要有服务器认识的用户。如果不需要认证，在所有服务器上去掉 sessionRequireClientSASLAuth 和 enforce.auth.enabled。",
  },
  "too-many-connections": {
    what: ({ sids, clients, limit }) =>
      `${servers(sids)} 拒绝来自 ${list(clients)} 的连接：maxClientCnxns 只允许每个地址有 ${limit} 个连接。`,
    effect: () => "那里的客户端只能改连其他服务器；如果都连不上，会话就会过期。",
    cure: () => "找出那里不关闭连接的客户端；如果确实需要这么多连接，调大 zoo.cfg 中的 maxClientCnxns。",
  },
  "bad-server-line": {
    what: ({ key, value, keys }) =>
      keys.length > 1
        ? `ZooKeeper 无法解析 ${list(keys)} 这几行：${key}=${value}。`
        : `ZooKeeper 无法解析 ${key}=${value} 这一行。`,
    effect: () => "服务器无法启动。",
    cure: ({ value, bare }) =>
      bare
        ? "IPv6 地址要放在方括号里：server.1=[2001:db8::1]:2888:3888。"
        : /[,;\s]server\.\d+=/.test(value)
          ? "在 zoo.cfg 中每台服务器单独写一行；在 ZOO_SERVERS 中用空格隔开，不能用逗号或分号。"
          : /^server\.\d+=|,[^,]+:\d+:\d+/.test(value)
            ? "每台服务器单独写一行。ZOOKEEPER_SERVERS 中只写地址，用分号隔开：zk1:2888:3888;zk2:2888:3888。"
            : /[^\x20-\x7e]/.test(value)
              ? "用英文输入法重新输入这一行：其中有全角字符（例如中文冒号），或看不见的字符。"
              : "写成 server.N=host:2888:3888，观察者在后面加上 :observer。",
  },
  "misread-key": {
    what: ({ key, keys, read }) =>
      keys.length > 1
        ? `${list(keys)} 这样写，ZooKeeper 不认识：它把第一个读作“${read}”。`
        : `ZooKeeper 把 ${key} 读作“${read}”，不认识这个设置。`,
    effect: ({ keys }) =>
      keys.every((key) => /^server\./.test(key))
        ? `该服务器没有 ${list(keys)}，按另一份成员名单计算过半。`
        : `等于没有设置 ${list(keys)}。`,
    cure: ({ key, keys, read }) =>
      /^[\x21-\x7e]+$/.test(read)
        ? `写成 ${list(keys)}${read.toLowerCase() === key.toLowerCase() ? "，注意大小写" : ""}。`
        : `重新输入 ${list(keys)} ${keys.length > 1 ? "这几行" : "那一行"}：其中有看不见的字符。文件要存为不带 BOM 的 UTF-8。`,
  },
  "misread-value": {
    what: ({ key, keys, read, want, comment }) => {
      if (want === "port") return `${list(keys)} ${keys.length > 1 ? "这几行" : "这一行"}的端口旁边有空格。`;
      if (keys.length > 1)
        return comment
          ? `ZooKeeper 把 ${list(keys)} 后面的注释当成了值的一部分。`
          : `${list(keys)} 的值这样写，ZooKeeper 用不了：${key} 是“${read}”。`;
      const is = { path: "", text: "", number: "，不是数字", switch: "，不是 true 或 false" };
      return `ZooKeeper 把 ${key} 的值读作“${read}”${is[want]}。`;
    },
    effect: ({ want }) =>
      want === "path"
        ? "它到那里去找文件，什么也找不到。"
        : want === "port"
          ? "从 3.5 起，服务器把空格当成端口的一部分，无法启动。"
          : "服务器无法启动。",
    cure: ({ want, comment, read }) =>
      comment
        ? "注释要单独占一行：写在后面，就成了值的一部分。"
        : want === "port"
          ? "删掉空格，尤其是看不见的行尾空格（sed -i 's/[[:blank:]]*$//' zoo.cfg）。"
          : want === "path"
            ? "只写路径：不加引号，单个反斜杠要写成 / 或两个反斜杠。"
            : expandExponent(read)
              ? `写成完整的数字 ${expandExponent(read)}；Helm 的 values 中，大数字不加引号就会被缩写。`
              : "只写值：不加单位，不加引号。",
  },
  "line-ends": {
    what: () => "zoo.cfg 使用了 Windows 的换行符（CRLF）。",
    effect: () =>
      "在 Linux 上，服务器能读，zkServer.sh 却不能：它把进程号存到另一个名字的目录里，服务器虽然在运行，status 和 stop 也会失败。",
    cure: ({ sids }) => `去掉它们（sed -i 's/\\r$//' zoo.cfg），${restart(sids)}，再查一次状态。`,
  },
  "misplaced-line": {
    what: ({ keys }) => `${list(keys)} 与 dynamicConfigFile 写在了同一个文件中。`,
    effect: () => "服务器无法启动：成员只能写在动态文件里。",
    cure: ({ keys }) => `把 ${list(keys)} 移到动态文件中，或去掉 dynamicConfigFile。`,
  },
  "no-such-host": {
    what: ({ ids, hosts, self, contained, known }) =>
      self
        ? `${servers(ids)} 的 server 行写的是 ${list(hosts)}，${contained ? "在容器里那就是容器自己" : "也就是读这份配置的机器自己"}。`
        : known.length === 0
          ? `${servers(ids)} 的 server 行写的是 ${list(hosts)}，而没有用 --network 启动的容器，彼此的名字无法解析。`
          : `${servers(ids)} 的 server 行写的是 ${list(hosts)}，而文件中没有叫这个名字的容器：${list(known)}。`,
    effect: ({ ids }) => `连不上 ${servers(ids)}。`,
    cure: ({ self, contained, known }) =>
      !contained
        ? "在每一行 server 中写上那台服务器的地址或主机名，所有服务器都写成一样；0.0.0.0 只能代表读这份配置的那一台。"
        : known.length === 0
          ? "新建一个网络（docker network create zk），所有容器都用 --network zk 启动，并在 server 行中写容器的名字（--name）；这时每个容器都可以用 2888 和 3888。"
          : self
            ? "在 server 行中写服务的名字，或让所有容器使用 network_mode: host。"
            : "写服务的名字，或给它加上这个网络别名。",
  },
  "pods-unnamed": {
    what: ({ why, set, service, wanted, has }) =>
      why === "selector"
        ? `Service ${service} 选择带 ${wanted} 的 Pod，而 StatefulSet ${set} 的 Pod ${has ? `带的是 ${has}` : "没有这个标签"}。`
        : why === "service"
          ? `server 行中的名字用的是 Service ${wanted}，而 StatefulSet ${set} 的是 ${has}。`
          : `StatefulSet ${set} 的 Service ${service} 不是 headless。`,
    effect: ({ set, service, ids, hosts }) =>
      `${hosts[0] ?? `${set}-0.${service}`} 这样的名字无法解析：连不上${ids.length === 0 ? "这些服务器" : ` ${servers(ids)}`}。`,
    cure: ({ why, set, service, wanted, has }) =>
      why === "selector"
        ? `把 Service 的 selector 改成 Pod 的标签${has ? `（${has}）` : ""}，之后 kubectl get endpoints ${service} 会列出它们。Pod 不必重启。`
        : why === "service"
          ? `把 server 行中的 ${wanted} 改成 ${has}，例如 ${set}-0.${has}。`
          : "设置 clusterIP: None；为此要删除并重建这个 Service（Pod 不受影响）。",
  },
  "id-twice": {
    what: ({ id, times }) => `server.${id} 写了${times === 2 ? "两" : ` ${times} `}次。`,
    effect: ({ alone }) =>
      alone
        ? "只有最后一行算数，而只有一台就不成集群：每台服务器各自单机运行，数据互不相通。"
        : "只有最后一行算数：其余的服务器不属于集群。",
    cure: ({ id, free, alone }) => {
      const fix =
        free !== undefined
          ? `把其中${free > id ? "第二" : "第一"}行改为 server.${free}，各台的配置保持一致，并在那台服务器的 myid 文件中写 ${free}。`
          : "每台服务器用自己的 ID（server.1、server.2……），各台的配置保持一致，并把这个数字写进它的 myid 文件。";
      return alone ? joinIfUsed(fix) : fix;
    },
  },
  "no-server-list": {
    what: ({ hosts, scaled }) =>
      scaled
        ? `${copiesOf(scaled)}各自单机运行：没有任何设置让它们知道彼此。`
        : `${list(hosts)} 各自单机运行：没有任何设置把其他服务器告诉它们的容器。`,
    effect: ({ scaled }) =>
      scaled
        ? "它们不是一个集群：各有各的数据，客户端有时连到这台，有时连到那台。"
        : "它们不是一个集群：各有各的数据。",
    cure: ({ hosts, id, list: variable, scaled }) =>
      joinIfUsed(
        scaled
          ? `${oneByOne(scaled, { id, list: variable })}如果只是试用，一台就够了。`
          : id === ""
            ? `这个镜像只能单机运行。换用支持集群的镜像，例如 zookeeper:3.9，为每个容器设置各自的 ZOO_MY_ID，并都设置 ZOO_SERVERS：${listFor("ZOO_MY_ID", hosts)}。如果只是试用，一台就够了。`
            : `为每个容器设置各自的 ${id}（1、2……），并都设置相同的 ${variable}：${listFor(id, hosts)}。如果只是试用，一台就够了。`,
      ),
  },
  "host-port": {
    what: ({ addresses, port }) => `${list(addresses)} 用的是主机上的端口：容器之间应当用 ${port}。`,
    effect: () => "其他容器中的客户端在那里会被拒绝。",
    cure: ({ addresses, port }) =>
      `改成 ${list(addresses.map((one) => one.replace(/:\d+$/, `:${port}`)))}；主机上的端口只供容器之外的客户端使用。`,
  },
  "ignored-variable": {
    what: ({ name, wanted, servers }) =>
      servers
        ? `这个镜像不读取 ${list(servers.names)}，所有服务器要一起写在 ${wanted} 中。`
        : `这个镜像不读取 ${name}，它用的是 ${wanted}。`,
    effect: ({ wanted }) =>
      wanted.endsWith("_ID") ? "每个容器的 ID 都是 1。" : "每个容器都以单机模式运行，没有其他成员。",
    cure: ({ name, wanted, servers }) => {
      if (servers)
        return joinIfUsed(`在每台上都设置 ${wanted}="${listFor(servers.id, servers.places)}"，各台的 ID 保持不变。`);
      const fix = `把 ${name} 改成 ${wanted}。如果卷中已有 myid 文件，也要改正：镜像不会重写它。`;
      return wanted.endsWith("_ID") ? fix : joinIfUsed(fix);
    },
  },
  "members-differ": {
    what: ({ ids, how, files, ports, renamed = [] }) => {
      const [one] = renamed;
      if (one && renamed.length === 1)
        return `${one.host} 在 ${list(files)} 中是 server.${one.id}，在别处是 server.${one.other}。`;
      if (how === "id")
        return `${list(renamed.map(({ host }) => host))} 在 ${list(files)} 中的 ID 是 ${list(renamed.map(({ id }) => String(id)))}，在别处是 ${list(renamed.map(({ other }) => String(other)))}。`;
      const lines = list(ids.map((id) => `server.${id}`));
      if (how === "missing") return `${list(files)} 中缺少 ${lines}。`;
      return `${lines} 在 ${list(files)} 中的${how === "role" ? "角色" : ports ? "端口" : "地址"}与别处不同。`;
    },
    effect: ({ ids, how, standing }) => {
      if (standing)
        return withStanding(`其他服务器连接 ${servers(standing.without)} 时用的端口无人监听，收不到它的消息`, standing);
      if (how === "missing") return `那些服务器不理会 ${servers(ids)} 的选票，按另一份成员名单计算过半。`;
      if (how === "id") return "服务器不理会自己名单中没有的 ID 投来的票；名单中没有自己的 ID 时，它无法启动。";
      return how === "role" ? "各台按不同的成员名单计算过半。" : `有的服务器会到错误的地址去找 ${servers(ids)}。`;
    },
    cure: ({ sids, files, right, how, renamed = [] }) => {
      const [one] = renamed;
      if (how === "id")
        return one && right !== undefined
          ? `把 ${list(files)} 中的这一行改为 ${right}，与其他文件一致；${one.host} 的 myid 文件也要写 ${one.other}。然后逐台重启改动过的服务器${oneAtATime}。`
          : `让所有文件中的 server 行一致，各台的 myid 文件写它在其中的编号，然后逐台重启改动过的服务器${oneAtATime}。`;
      return right === undefined
        ? "让所有文件中的 server 行一致。"
        : `把 ${list(files)} 中的这一行改为 ${right}，与其他文件一致，再${restart(sids)}；其他服务器不用重启。`;
    },
  },
  sidecar: {
    what: () =>
      "Pod 带有 Istio sidecar，而 zoo.cfg 中没有 quorumListenOnAllIPs=true：服务器之间连不上，很可能就是这个原因。",
    effect: () => "ZooKeeper 只在 Pod 的地址上等待其他服务器，而 sidecar（Istio 1.10 之前）转发到的是 127.0.0.1。",
    cure: () =>
      `在所有服务器的 zoo.cfg（ConfigMap）中加上 quorumListenOnAllIPs=true，并逐个重启 Pod${oneAtATime}；或让 sidecar 不处理这些端口：traffic.sidecar.istio.io/excludeInboundPorts 和 excludeOutboundPorts 设为 "2888,3888"。如果仍然如此，请给出一台服务器的日志。`,
  },
  "old-list": {
    what: ({ sids, strangers, how }) =>
      how === "unread"
        ? `${servers(sids)} 仍按旧的成员名单运行：还在连接 ${servers(strangers)}，而 zoo.cfg 中已经没有${strangers.length > 1 ? "它们" : "它"}。`
        : `${servers(sids)} 在连接 ${servers(strangers)}，而各个 zoo.cfg 中都没有${strangers.length > 1 ? "它们" : "它"}：旧的成员名单是其他服务器传给${sids.length > 1 ? "它们" : "它"}的。`,
    effect: ({ sids, strangers, isLed }) =>
      isLed
        ? `${servers(strangers)} 仍算作宕机的成员，其余服务器能容忍的故障因此更少。`
        : `${sids.length > 1 ? "它们" : "它"}把 ${servers(strangers)} 算作宕机的成员，过半就需要更多的其余服务器；新加入的服务器则被忽略。`,
    cure: ({ sids, strangers, how }) =>
      how === "unread"
        ? `${restart(sids)}，以读取新的 zoo.cfg。数据不用动。`
        : how === "dynamic"
          ? `在任一成员上用 zkCli.sh 移除 ${servers(strangers)}：reconfig -remove ${strangers.join(",")}。reconfigEnabled=true 时，只改 zoo.cfg 不起作用。`
          : "把所有服务器逐台升级到 3.5.9、3.6.2 或更新的版本，Leader 最后：在那之前，重启也去不掉旧名单（ZOOKEEPER-3829）。不用改数据，也不用改主机名。",
  },
  "short-ticks": {
    what: ({ tickMs }) => `tickTime 只有 ${tickMs} 毫秒：它的单位是毫秒，不是秒。`,
    effect: ({ ms }) => `Leader 和跟随者只要 ${ms} 毫秒收不到对方的消息，就会分开。`,
    cure: () => "在所有服务器上设置 tickTime=2000。",
  },
  "long-limit": {
    what: ({ key, ticks, ms, keys }) => `${list(keys)} 的单位是 tick，不是毫秒：${key}=${ticks} 就是 ${duration(ms)}。`,
    effect: () => "有服务器消失或卡住时，其余的要等这么久，才会重新选举。",
    cure: ({ keys }) =>
      `在所有服务器上设置 ${list(keys.map((key) => `${key}=${key === "initLimit" ? 10 : 5}`))}；数据很多时，initLimit 可以再大一些。`,
  },
  "shared-folder": {
    what: ({ sids, folder }) =>
      `${sids.length < 2 ? "几台服务器" : `${servers(sids)} `}在同一台主机上，数据却放在同一个目录：${folder}。`,
    effect: () => "它们共用一个 myid 文件，还会互相覆盖数据。",
    cure: ({ sids, folder }) =>
      `停止${sids.length < 2 ? "这些服务器" : ` ${servers(sids)}`}，把 ${folder} 备份到安全的位置。给每台服务器单独的 dataDir（如果设置了 dataLogDir，也要分开）和 myid 文件。只有不再需要这些数据，或其余服务器过半且存有数据时，才能用空目录启动。`,
  },
  "port-collision": {
    what: ({ host, port, uses: all, lines }) =>
      lines
        ? `${list(lines.map((id) => `server.${id}`))} ${lines.length > 1 ? "各自" : ""}把端口 ${port} 写了两次：跟随 Leader 和选举要各用一个端口。`
        : `${host} 的端口 ${port} 重复：${list(all.map(useText))}。`,
    effect: () => "只有一方能监听它；另一方无法启动，或不能参加选举。",
    cure: ({ lines, port }) =>
      lines
        ? `在所有服务器上写成 server.N=HOST:${twoPorts(port)}，在防火墙中放行这两个端口，然后逐台重启服务器${oneAtATime}。`
        : "改正其中一台的主机，或让它们各用各的端口。",
  },
  "tiny-ensemble": {
    what: ({ participants }) => `集群只有 ${participants} 台有投票权的服务器。`,
    effect: ({ participants }) =>
      participants === 2 ? "两台缺一不可：有一台出故障，就没有服务。" : "它出故障，就没有服务。",
    cure: () => "改用 3 台。",
  },
  "even-ensemble": {
    what: ({ participants }) => `集群有偶数台（${participants}）有投票权的服务器。`,
    effect: ({ participants: n }) =>
      `过半需要 ${n / 2 + 1} 台，所以只能有 ${n / 2 - 1} 台出故障：并不比 ${n - 1} 台时多。`,
    cure: ({ participants: n }) => `改用 ${n - 1} 台或 ${n + 1} 台，或把其中一台改为观察者。`,
  },
  "observer-votes": {
    what: () => "有一台服务器设置了 peerType=observer，但它的 server 行没有写 :observer。",
    effect: () => "以服务器列表为准：它会投票，也计入过半。",
    cure: () => "在每台服务器上，都在它的 server 行末尾加上 :observer。",
  },
  "observer-untold": {
    what: ({ sids }) => `按 server 行，${of(sids)}是观察者；但没有设置 peerType=observer。`,
    effect: () => "它照样是观察者；只是 ZooKeeper 每次启动都会警告。",
    cure: () => "在它的 zoo.cfg 中设置 peerType=observer。",
  },
  groupless: {
    what: ({ ids }) => `配置了分组，${servers(ids)} 却不属于任何组。`,
    effect: () => "ZooKeeper 无法用这样的文件启动：每台服务器都必须恰好属于一组。",
    cure: () => "把它们加入某一行 group.N。",
  },
  "weightless-group": {
    what: ({ group, ids }) => `组 ${group} 的服务器（${servers(ids)}）权重都是 0。`,
    effect: () => "这一组在选举中没有发言权，其中的服务器也都不能当选。",
    cure: () => "至少给其中一台权重，或把它们改为观察者。",
  },
  "setting-missing": {
    what: ({ keys }) => `没有设置 ${list(keys)}。`,
    effect: () => "缺了它，ZooKeeper 无法作为集群的一员启动。",
    cure: ({ keys }) => `写上 ${list(keys.map((key) => `${key}=${key === "initLimit" ? 10 : 5}`))}。`,
  },
  "commands-closed": {
    what: ({ allowed }) =>
      `4lw.commands.whitelist ${allowed.length === 0 ? "不允许任何命令" : `只允许 ${list(allowed)}`}。`,
    effect: () => "监控用来识别 Leader 的 srvr 和 mntr 得不到应答。",
    cure: () => "加上 srvr 和 mntr，或改用 AdminServer。",
  },
};

/** Everything a diagnosis says, in simplified Chinese. */
export const texts: DiagnoseMessages = {
  findings,
  nameless: (text, isFirst) =>
    text
      .replace(/Leader S-1\b/g, "Leader")
      .replace(/^S-1(?: (?=\p{Script=Han}))?/u, isFirst ? "某台服务器" : "它")
      .replace(/server\.-1\b/g, "server.N")
      .replace(/(?:(?<=\p{Script=Han}) )?S-1(?: (?=\p{Script=Han}))?/gu, "这台服务器"),
  past: {
    what: inPast,
    effect: serves,
    cure: "无需处理：问题已经解决。",
  },
  over: {
    effect: (sids) => `已经过去，最后${sids.length === 0 ? "各台服务器都" : ` ${servers(sids)} `}在提供服务。`,
    cure: (text) => `如果再次出现：${text}`,
  },
  effect: (text) => `影响：${text}`,
  cure: (text) => `处理：${text}`,
  notes: "提示",
  weight: (severity, seen, others) => {
    const weight = [{ error: "错误", warning: "警告", note: "提示" }[severity], seen].filter(Boolean).join("，");
    return others.length === 0 ? weight : `${weight}；${servers(others)} 也有`;
  },
  seen: (from, to, count) => (count === 1 ? `时间 ${from}` : `首次 ${from}，末次 ${to}，共 ${count} 次`),
  looked: (problems, { logs, configs, myids, answers, dataFiles, servers: sids, elections }) => {
    const parts = [
      ...(logs > 0 ? [`${sids.length > 0 ? `${sids.length} 台服务器的 ` : ""}${logs} 份日志`] : []),
      ...(configs > 0 ? [`${configs} 份配置`] : []),
      ...(myids > 0 ? [`${myids} 个 myid 文件`] : []),
      ...(answers > 0 ? [`${answers} 个应答`] : []),
      ...(dataFiles > 0 ? [`${dataFiles} 个数据文件`] : []),
    ];
    const what = problems === 0 ? "没有发现问题" : `发现 ${problems} 个问题`;
    if (problems === null) return `看过的有 ${list(parts)}。`;
    return `在 ${list(parts)}${elections > 0 ? `（${elections} 次选举）` : ""}中${what}。`;
  },
  ensembles: (names) => `这些日志来自 ${names.length} 个集群，下面分别说明：${list(names)}。`,
  ensemble: (name) => `集群 ${name}`,
  undecided: (why) => `无法判断：${why}`,
  space: "",
  service: ({ leader, elected, isSeen, following, missing, missingSince, unlogged }) => {
    const follow = following.length === 0 ? "" : `，${servers(following)} 跟随它`;
    const gone = missingSince === null ? "不在其中" : `自 ${timeOf(missingSince)} 起已不在`;
    const away = missing.length === 0 ? "" : `；${servers(missing)} ${gone}`;
    const led =
      leader === null
        ? elected === null
          ? isSeen
            ? "据服务器自己的应答，有一台是 Leader，其他的跟随它。"
            : "日志结束时，看不出哪个 Leader 有过半的跟随者。"
          : `日志结束时 S${elected} 已当选，但看不出有过半的服务器跟随它。`
        : `${isSeen ? "日志结束时" : "从它自己的日志看"}，S${leader} 是 Leader${follow}${away}。`;
    return `${led}${unlogged.length === 0 ? "" : `没有 ${servers(unlogged)} 的日志。`}`;
  },
  doubt: doubtText,
  changes: (count, from, to, longestMs) =>
    `从 ${from} 到 ${to}，Leader 换了 ${count} 次${longestMs === 0 ? "" : `；服务最长中断 ${duration(longestMs)}`}。--json 列出全部。`,
  change: (at, { leader, before: was, recoveryMs }) =>
    `${at}  ${was === null ? `S${leader} 当选` : was === leader ? `S${leader} 再次当选` : `Leader 变为 S${leader}`}${recoveryMs === null ? "" : `；${padBeforeChinese(recoveryMs < 10_000 ? `${recoveryMs} ms` : duration(recoveryMs))}后恢复服务`}。`,
};

export { texts as traditional } from "./index.ts" with { script: "traditional" };
