/** Simplified Chinese messages for the findings about leaders and their followers. */

import { list, servers } from "../../../locales/zh-CN/grammar.ts";
import type { FollowCause } from "../../model/finding-types/replication-problems.ts";
import { wildcardAddress } from "../../shared-messages/language-independent/format-addresses.ts";
import type { Messages } from "../../shared-messages/message-catalog-type.ts";
import {
  allServerNames,
  firstServerName,
  leaderName,
  reasonSuffix,
} from "../../shared-messages/zh-CN/common-phrases.ts";
import {
  nameServers,
  oneAtATime,
  rebuildFrom,
  restart,
  resyncFromLeader,
} from "../../shared-messages/zh-CN/data-recovery-procedures.ts";

const followProblem = (cause: FollowCause, address: string) => {
  if (address === "") return followProblems[cause];
  return cause === "unresolved" ? `主机名 ${address} 无法解析` : `连不上 quorum 端口 ${address}`;
};

const followProblems: Record<FollowCause, string> = {
  "read-timeout": "读取 Leader 的消息时超时",
  unreachable: "连不上 Leader 的 quorum 端口",
  "leader-older": "该 Leader 的 epoch 低于跟随者自己的",
  "no-address": "Leader 没有可以到达的地址（IllegalArgumentException）",
  unresolved: "Leader 的主机名无法解析",
  closed: "还没有同步，连接就断了",
  "too-long": "数据包超过 jute.maxbuffer",
  tls: "TLS 连接失败",
  gap: "Leader 发来的事务不完整",
  other: "还没有同步就放弃了",
};

const syncedText = (synced: readonly number[] | null) => {
  if (synced === null) return "";
  return synced.length === 0 ? "没有一台完成同步" : `只有 ${servers(synced)} 完成了同步`;
};

/**
 * Returns the Chinese suffix "; N servers are needed", where N is the quorum size. Returns "" if enough servers have
 * already synchronized with the leader.
 */
const neededText = ({ need, synced }: { readonly need: number; readonly synced: readonly number[] | null }) =>
  need > 1 && (synced?.length ?? 0) < need ? `；需要 ${need} 台` : "";

/**
 * Returns the fix for servers whose epoch is higher than the leader's. The user must choose whose data to keep: theirs
 * or the leader's.
 */
function newerEpochFix(sids: readonly number[]): string {
  const name = nameServers(sids);
  const [only] = sids.length === 1 ? sids : [];
  const rebuild = rebuildFrom(only ?? `在${name}中选出数据最新的一台，下面称为源服务器。`);
  return `暂时不要重启其他服务器：一旦选举，${name.trimStart()}可能当选并覆盖其他服务器的数据。如果其他服务器被误清空或恢复成了旧数据，按方案 A 处理；如果其他服务器的数据是对的，按方案 B。\nA：用${name}的数据重建集群：${rebuild}\nB：${resyncFromLeader(sids)}`;
}

/** Lists followers by id or address in Chinese. Returns the text `none` if there are none to list. */
function lostFollowers(sids: readonly number[], hosts: readonly string[], none: string): string {
  if (sids.length + hosts.length === 0) return none;
  const at = hosts.length === 0 ? "" : ` ${hosts.join("、")} 上的跟随者`;
  return sids.length === 0 ? at : ` ${servers(sids)} ${at === "" ? "" : `以及${at}`}`;
}

export const messages: Messages<
  | "cannot-commit"
  | "cannot-follow"
  | "follower-returns"
  | "follower-silent"
  | "leader-lost"
  | "leader-silent"
  | "never-synchronised"
  | "quorum-lost"
> = {
  "cannot-commit": {
    what: ({ sids }) => `${allServerNames(sids)}是 Leader，却不能提交任何写入：其配置指定了另一台服务器担任 Leader。`,
    effect: () => "客户端不能写入，也不能建立会话。",
    fix: ({ sids }) =>
      `等 ${servers(sids)} 自己的主机名能解析之后，重启 ${servers(sids)}；如果成员从不变化，设置 reconfigEnabled=false。`,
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
    fix: ({ sids, leader, cause, newer, wildcard, address, reason, elsewhere, elected, ports }) => {
      if (elected)
        return `在所有服务器之间开放 ${ports?.length ? list(ports.map(String)) : "quorum 端口（默认 2888）"}，就像选举端口那样（防火墙、安全组、网络策略），并确认每台服务器都在自己 server 行的地址上监听它。`;
      if (elsewhere)
        return `查明 ${elsewhere.name} 自己的地址，改正不一致的记录（/etc/hosts 或 DNS，先查 ${servers(sids)}），然后${restart(sids)}。`;
      if (cause === "no-address")
        return wildcard
          ? `在每台服务器自己的 zoo.cfg 里，把 server 行中的 0.0.0.0 改成真实地址（需要时加上 quorumListenOnAllIPs=true），然后逐台重启${oneAtATime}。`
          : `在 3.6.0 中，跟随者只有 ping 通 Leader 才会连接。请升级到 3.6.1 或更高版本。在此之前放行 ping（ICMP），或用 -Dzookeeper.multiAddress.reachabilityCheckEnabled=false 启动。如果某个 zoo.cfg 中的 server.${leader ?? "N"} 是 0.0.0.0，请改成真实地址。`;
      if (cause === "unresolved")
        return `在 ${servers(sids)} 上改正 zoo.cfg 中的 server.${leader ?? "N"}，或它在 /etc/hosts 或 DNS 中的记录。`;
      if (cause === "closed")
        return `查看 ${leaderName(leader)} 在那些时刻的日志；如果没有错误，很可能是代理或 sidecar 断开了连接：让 quorum 端口（默认 2888）绕过代理。`;
      if (cause === "too-long") return "在所有服务器上把 jute.maxbuffer 调大，并保持一致。";
      if (cause === "tls") return "所有服务器的 sslQuorum 要一致，并比较它们的证书、主机名和信任库（ssl.quorum.*）。";
      if (cause === "gap")
        return `先确认其余服务器过半在线，再重新启动 ${leaderName(leader)}：它内存中缺少的变更会从磁盘重新读取，或由另一台服务器当选。3.9.3 会留下这样的缺口：把所有服务器升级到 3.9.4 或更新的版本。`;
      if (cause === "other" && reason === "")
        return `输入中缺少该行下方的异常。请提供 ${servers(sids)} 的完整日志，以及 ${leaderName(leader)} 在同一时刻的日志。`;
      if (cause === "other") return "解决异常所指的问题；并查看 Leader 在同一时刻的日志。";
      if (cause === "leader-older" && newer)
        return `${nameServers(sids).trimStart()}的数据比 ${leaderName(leader)} 的新。${newerEpochFix(sids)}`;
      if (cause === "unreachable" && wildcardAddress.test(address))
        return `${address} 就是 ${servers(sids)} 自己：在所有服务器的 zoo.cfg 中，给 server.${leader ?? "N"} 写上真实地址。3.5.0 至 3.5.7 以及 3.6.0 的服务器，如果自己的 server 行写的是 0.0.0.0，会把它传给其他服务器：请升级到更新的版本，或在那里也写真实地址。`;
      if (cause === "unreachable")
        return address === ""
          ? "开放 Leader 的 quorum 端口（默认 2888），并核对双方的 server 行。"
          : `对 ${servers(sids)} 开放 ${address}（防火墙、安全组），并核对双方关于 Leader 的 server 行。`;
      if (cause === "leader-older") return newerEpochFix(sids);
      return "快照很大时，调大 initLimit；检查 Leader 的磁盘、网络和长时间停顿（GC）。如果小包能通过而大包不能（ping -M do -s 1472），请改正 MTU。";
    },
  },
  "follower-returns": {
    what: ({ sids, follower, count }) => `S${follower} 跟随 Leader S${sids[0]} 共 ${count} 次，每次又离开。`,
    effect: ({ follower }) => `每次都要等 S${follower} 重新同步，其间少一台服务器。`,
    fix: ({ sids, follower, reason }) =>
      reason === undefined
        ? `请同时提供 S${follower} 的日志，其中应当有 S${follower} 退出或断开的原因。`
        : `${reason === "" ? `查看 S${follower} 日志中的异常，以及` : `S${follower} 的日志写着：${reason}。查看`} Leader S${sids[0]} 在同一时刻的日志；如果那里没有错误，检查两者之间的代理或防火墙，并比较它们的版本。`,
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
    effect: () => "被断开的跟随者必须重新连接并同步。",
    fix: ({ sids, followers, hosts, loading, mutual }) => {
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
  "leader-lost": {
    what: ({ sids, leader, times, together }) =>
      together
        ? `${allServerNames(sids)}失去 ${leaderName(leader)}，共 ${times} 次，每次都在同一时刻，所以很可能是 Leader 本身出了故障。`
        : `${allServerNames(sids)}失去 ${leaderName(leader)}，共 ${times} 次。`,
    effect: () => "每次都要等新的选举结束才有服务。日志中只有警告：此后谁是 Leader，这些日志里没有。",
    fix: ({ leader, together }) =>
      `查明 ${leaderName(leader)} 在那些时刻为什么退出或重新启动；${together ? "请同时提供 Leader 的日志，包括上一个进程的（kubectl logs --previous POD，以及 kubectl describe pod）" : "把日志级别设为 INFO，才能看到选举"}。`,
  },
  "leader-silent": {
    what: ({ sids, leader, alone: isAlone }) =>
      isAlone
        ? `Leader S${leader} 同时失去了所有跟随者：${servers(sids)} 在 syncLimit 个 tick 内没有收到它的消息。`
        : `${servers(sids)} 在 syncLimit 个 tick 内没有收到 ${leaderName(leader)} 的消息。`,
    effect: ({ observed }) =>
      observed ? "重新连上 Leader 之前，观察者不提供服务；其他服务器不受影响。" : "跟随者断开连接，开始新的选举。",
    fix: ({ leader, ticks }) =>
      `检查 ${leaderName(leader)} 有没有长时间停顿（GC、进程被暂停）、慢磁盘或网络故障；或调大 syncLimit${ticks === undefined ? "" : `：现在是 ${ticks}，通常为 5，相距较远的机房之间还要更大`}。`,
  },
  "never-synchronised": {
    what: ({ sids, synced, count, deserted, late }) =>
      deserted
        ? `${firstServerName(sids)}当选，但${late.length === 0 ? "没有服务器" : `只有 ${servers(late)} `}跟随它：选举结束时 ${servers(deserted.by)} 改投了 S${deserted.to}。`
        : `${firstServerName(sids)}当选${count === 1 ? "" : `了 ${count} 次`}，但在 initLimit 个 tick 内没有过半的服务器完成同步${reasonSuffix(syncedText(synced))}。`,
    effect: (finding) =>
      finding.deserted
        ? `经过 initLimit 个 tick，S${finding.sids[0]} 才会退位，选举重新开始；在此之前没有服务${neededText(finding)}。`
        : `S${finding.sids[0]} 退位，选举重新开始${neededText(finding)}。`,
    fix: ({ sids, deaf, late, deserted }) =>
      deserted
        ? "下一次选举后会自行恢复。initLimit 不要超过跟随者同步全部数据所需的时间（通常为 10），或使用 3.6 及以后的版本，并设置系统属性 zookeeper.leader.maxTimeToWaitForEpoch=5000（ms）：这样的 Leader 会更早退位。"
        : deaf.length > 0
          ? `先解决 S${sids[0]} 收不到 ${servers(deaf)} 的消息的问题：否则 S${sids[0]} 太晚才知道自己当选。`
          : late.length > 0
            ? `${servers(late)} 已经连上，但没有及时完成数据同步：检查是否快照太大、磁盘或网络太慢，必要时调大 initLimit。`
            : "查明跟随者为什么没有来：quorum 端口被阻断、磁盘慢；快照很大时，调大 initLimit。",
  },
  "quorum-lost": {
    what: ({ sids, synced }) => `Leader S${sids[0]} 失去了过半的跟随者${reasonSuffix(syncedText(synced))}。`,
    effect: (finding) => `S${finding.sids[0]} 不再担任 Leader，在新的选举结束之前没有服务${neededText(finding)}。`,
    fix: ({ late }) =>
      late
        ? "跟随者没有在 syncLimit 个 tick 内确认写入：检查跟随者的磁盘和网络是否太慢。"
        : "在跟随者的日志中查明它们离开的原因：停机、长时间停顿（GC）、网络，或 syncLimit 太小。",
  },
};
