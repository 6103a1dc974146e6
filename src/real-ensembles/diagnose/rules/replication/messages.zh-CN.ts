import { advisedRelease } from "../../../../core/messages/advised-release.zh-CN.ts";
import { list, padAfterChinese, padWithinChinese } from "../../../../core/messages/grammar.zh-CN.ts";
import { type Advice, advice, command, setting } from "../../messages/advice.ts";
import type { Known, Messages } from "../../messages/catalog.ts";
import { chooseFollowFix } from "../../messages/connection-fix.ts";
import { type Names, serverKey } from "../../messages/names.ts";
import { findWhyStopped, reasonSuffix, repetition } from "../../messages/phrases.zh-CN.ts";
import { joinWithNewFolders, repairData, restart } from "../../messages/procedures.zh-CN.ts";
import { findStuckFollowers } from "../../messages/restart-fix.ts";
import { askMode, findNewestData } from "../../messages/steps.zh-CN.ts";
import type { FindingOf } from "../../model/finding.ts";
import type { FollowCause } from "../../model/finding-types/replication.ts";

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
  closed: "同步还没完成，连接就断开了",
  "too-long": "数据包超过 jute.maxbuffer",
  tls: "TLS 连接失败",
  gap: "Leader 发来的事务不完整",
  other: "同步没有完成",
};

/** ZooKeeper's list `synced` usually includes the leader itself. */
function syncedText(names: Names, synced: readonly number[] | null, leader: number | undefined): string {
  if (synced === null) return "";
  const others = synced.filter((sid) => sid !== leader);
  if (others.length === 0) return "没有跟随者处于同步状态";
  return `${others.length < synced.length ? "除 Leader 外，" : ""}只有 ${names.of(others)} 处于同步状态`;
}

const neededText = ({ need, synced }: { readonly need: number; readonly synced: readonly number[] | null }) =>
  need > 1 && (synced?.length ?? 0) < need ? `；过半需要 ${need} 台（含 Leader）` : "";

function newerEpochFix(names: Names, finding: FindingOf<"cannot-follow">): Advice {
  const name = names.affected(finding.sids);
  const choice = finding.sids.length === 1 ? "" : advice`保留${name}中最新的那份数据。${findNewestData("这些服务器")}`;
  return advice`暂时不要重启其他服务器：一旦选举，${name.trimStart()}可能当选并覆盖其他服务器的数据。\n先决定保留谁的数据。如果其他服务器被误清空或恢复成了旧数据，保留${name}的数据（方案 A）；如果其他服务器的数据是对的，保留它们的数据（方案 B）。\nA：${choice}${repairData(names, finding)}\nB：${joinWithNewFolders(names, finding)}`;
}

function lostFollowers(names: Names, sids: readonly number[], hosts: readonly string[], none: string): string {
  if (sids.length + hosts.length === 0) return none;
  const at = hosts.length === 0 ? "" : ` ${hosts.join("、")} 上的跟随者`;
  return sids.length === 0 ? at : ` ${names.of(sids)} ${at === "" ? "" : `以及${at}`}`;
}

function cannotFollowFix(finding: FindingOf<"cannot-follow">, names: Names, { mayHave }: Known): Advice {
  const { sids, leader, address, ports, refused } = finding;
  const causes =
    refused === "unknown"
      ? "连接被拒绝有两种可能：Leader 已经退位，或者其 quorum 端口不通。只有 Leader 才会打开该端口，所以先查看 Leader 的日志，确认当时是否仍是 Leader。\n如果仍是 Leader："
      : "";
  const fix = chooseFollowFix(finding);
  switch (fix.kind) {
    case "not-leading":
      return `当时 ${names.leader(leader)} 并不处于 LEADING 状态，而只有 Leader 才会打开 quorum 端口。请在 Leader 的日志中查看退位或退出的原因。`;
    case "open-all-ports":
      return `${causes}在所有服务器之间开放 ${ports?.length ? list(ports.map(String)) : "quorum 端口（默认 2888）"}（防火墙、安全组、网络策略），并确认每台服务器监听的都是自己 server 行中的地址。`;
    case "wrong-host":
      return `查明 ${fix.name} 的真实地址，改正不一致的记录（/etc/hosts 或 DNS，先查${padAfterChinese(names.of(sids))}）。\n然后${restart(names, sids)}。`;
    case "leader-wildcard":
      return `${address} 是${names.affected(sids)}的本机地址，不是 Leader 的地址。在所有服务器（包括 Leader）的 zoo.cfg 中，给 ${serverKey(leader)} 写上真实地址。\n然后逐台重启。${mayHave("announces-wildcard") ? "\n在 3.5.0 至 3.5.7 以及 3.6.0 中，如果服务器自己的 server 行写的是 0.0.0.0，就会让其他服务器去连接 0.0.0.0。" : ""}`;
    case "open-port":
      return `${causes}${address === "" ? "开放 Leader 的 quorum 端口（默认 2888）" : `对${names.affected(sids)}开放 ${address}（防火墙、安全组）`}。确认 Leader 的 server 行在 Leader 和跟随者上写得一样，并且其主机名在这些服务器上都解析到同一个地址。`;
    case "own-wildcard":
      return advice`在每台服务器自己的配置里，把 server 行中的 0.0.0.0 改成真实地址。如果服务器无法监听该地址，再设置 ${setting("quorumListenOnAllIPs", true)}。\n然后逐台重启。`;
    case "no-address":
      return `${mayHave("pings-leader") ? `在 3.6.0 中，跟随者只有 ping 通 Leader 才会连接。请升级到 ${advisedRelease}。在此之前放行 ping（ICMP），或用 -Dzookeeper.multiAddress.reachabilityCheckEnabled=false 启动。` : ""}如果某个 zoo.cfg 中的 ${serverKey(leader)} 是 0.0.0.0，请改成真实地址。`;
    case "unresolved":
      return `在${names.affected(sids)}上改正 zoo.cfg 中的 ${serverKey(leader)}，或它在 /etc/hosts 或 DNS 中的记录。`;
    case "closed":
      return advice`查看 ${names.leader(leader)} 在那些时刻的日志。如果 Leader 等待跟随者时超时了，就调大 ${setting("initLimit")}。如果没有错误，很可能是代理或 sidecar 断开了连接：让 quorum 端口（默认 2888）绕过代理。`;
    case "too-long":
      return "在所有服务器上把 jute.maxbuffer 调大，并保持一致。";
    case "tls":
      return "所有服务器的 sslQuorum 要一致，并比较它们的证书、主机名和信任库（ssl.quorum.*）。";
    case "gap":
      return `先确认除 Leader 外的服务器仍然过半。\n然后重启 ${names.leader(leader)}，使其从磁盘重新加载事务。ZooKeeper 3.9.3 有一个缺陷会导致事务缺失。如果有服务器运行该版本，请把所有服务器升级到 ${advisedRelease}。`;
    case "no-exception":
      return `输入中缺少该行下方的异常。请提供${names.affected(sids)}的完整日志，以及 ${names.leader(leader)} 在同一时刻的日志。`;
    case "other":
      return "解决异常所指的问题；并查看 Leader 在同一时刻的日志。";
    case "leader-older":
      return newerEpochFix(names, finding);
    case "read-timeout":
      return advice`快照很大时，调大 ${setting("initLimit")}；检查 Leader 的磁盘、网络和长时间停顿（GC）。如果小包能通过而大包不能（${command("ping -M do -s 1472")}），请改正 MTU。`;
  }
}

function restartWithNewLimit(stuck: readonly number[], names: Names): Advice {
  if (stuck.length === 0) return "逐台重启各服务器。";
  const whom = padAfterChinese(names.of(stuck));
  return advice`逐台重启正在提供服务的服务器，Leader 放在最后。每重启一台，都等这些服务器全部恢复服务（${askMode}），但不要等待${whom}。\n然后重启${whom}。`;
}

export const messages = {
  "cannot-commit": {
    what: ({ sids }, names) =>
      `${names.opening(sids)}${sids.length > 1 ? "都曾当选" : "是"} Leader，却不能提交任何写入：其配置指定了另一台服务器担任 Leader。`,
    effect: () => "客户端不能写入，也不能建立会话。",
    fix: ({ sids }, names) =>
      `等${names.affected(sids)}自己的主机名能解析之后，重启${padAfterChinese(names.of(sids))}；如果从不在运行期间增删服务器，再设置 reconfigEnabled=false。`,
  },
  "cannot-follow": {
    what: (finding, names) => {
      const { sids, leader, cause, reason, address, elsewhere, elected, ports, repeats } = finding;
      if (elected)
        return `无论谁当选，都没有服务器能跟随它：${names.of(elected)} 先后当选，它们的 quorum 端口${ports?.length ? `（${list(ports.map(String))}）` : ""}都连接不上。`;
      if (elsewhere)
        return `${names.subject(sids)}无法跟随 ${names.leader(leader)}：连接的地址是 ${address}，而在另一台主机上，${elsewhere.name} 解析为 ${elsewhere.address}。`;
      const howOften = repeats ? `同步反复中断（${repetition(finding)}）。` : "";
      return `${names.subject(sids)}无法跟随 ${names.leader(leader)}：${cause === "other" && reason !== "" ? reason : followProblem(cause, address)}。${howOften}`;
    },
    effect: ({ sids, observes, elected }, names) => {
      if (elected) return "每个 Leader 都得不到过半的跟随者，因此反复选举，集群无法提供服务。";
      if (observes)
        return `${names.subject(sids)}不提供服务。${names.subject(sids)}是观察者，不参与投票，所以其余服务器不受影响。`;
      return `${names.subject(sids)}重新开始寻找 Leader。如果剩下的跟随者不足以过半，Leader 就会退位。`;
    },
    fix: cannotFollowFix,
  },
  "follower-returns": {
    what: ({ sids, follower, count }, names) =>
      `${names.of(follower)} 反复与 ${names.leader(sids[0])} 断开连接，共加入了 ${count} 次。`,
    effect: ({ follower }, names) => `每次断开之后，${names.of(follower)} 都要重新与 Leader 同步，其间不可用。`,
    fix: ({ sids, follower, reason }, names) =>
      reason === undefined
        ? `请同时提供 ${names.of(follower)} 的日志，其中应当有 ${names.of(follower)} 退出或断开的原因。`
        : `${reason === "" ? `查看 ${names.of(follower)} 日志中的异常，以及` : `${names.of(follower)} 的日志写着：${reason}。查看`} ${names.leader(sids[0])} 在同一时刻的日志；如果那里没有错误，检查两者之间的代理或防火墙，并比较它们的版本。`,
  },
  "follower-silent": {
    what: ({ sids, followers, hosts, ended, late, loading, isLimitUnknown, mutual }, names) => {
      const whom = lostFollowers(names, followers, hosts, "一台跟随者");
      if (isLimitUnknown)
        return `${names.leader(sids[0])} 因超时断开了与${whom}的连接。从日志中看不出超时发生在同步期间（initLimit）还是同步之后（syncLimit）。`;
      if (loading) return `${names.leader(sids[0])} 等了 initLimit 个 tick，${whom.trim()} 还没有完成同步。`;
      if (mutual) return `${names.leader(sids[0])} 与${whom}在 syncLimit 个 tick 内都没有收到对方的消息。`;
      return ended
        ? `${names.leader(sids[0])} 与${whom}的连接断开了。`
        : `${names.leader(sids[0])} 在 syncLimit 个 tick 内没有收到${whom}${late ? "对写入的确认" : "的消息"}。`;
    },
    effect: () => "被断开的跟随者必须重新连接并同步。",
    fix: (finding, names, known) => {
      const { sids, followers, hosts, loading, isLimitUnknown, mutual } = finding;
      const whom = lostFollowers(names, followers, hosts, "该跟随者");
      if (isLimitUnknown)
        return advice`查看${whom}的日志，确认当时是否已经同步完。如果没有，调大 ${setting("initLimit")}；否则检查有没有长时间停顿（GC、进程被暂停）、慢磁盘或网络故障。`;
      if (loading)
        return advice`在所有服务器的 zoo.cfg 中调大 ${setting("initLimit")}：数据很多、网络或磁盘较慢时，同步需要更长时间。\n${restartWithNewLimit(findStuckFollowers(finding, known), names)}`;
      if (mutual)
        return advice`检查${padWithinChinese(names.of(sids[0]))}与${whom}之间的网络：有没有丢包，防火墙或 VPN 会不会断开连接；或调大 ${setting("syncLimit")}。`;
      return followers.length + hosts.length > 1
        ? `先检查${whom}到${padWithinChinese(names.of(sids[0]))}的网络：网络策略、防火墙或 NAT 会不会丢弃已建立的连接（是不是每隔同样的时间发生一次）。再看${padWithinChinese(names.of(sids[0]))}有没有长时间停顿（GC），以及跟随者是否被重启过。`
        : advice`检查${whom}有没有长时间停顿（GC、进程被暂停）、慢磁盘或网络故障；或调大 ${setting("syncLimit")}。`;
    },
  },
  "leader-lost": {
    what: ({ sids, leader, times, together }, names) =>
      together
        ? `${names.opening(sids)}与 ${names.leader(leader)} 断开连接，共 ${times} 次，每次都在同一时刻，所以很可能是 Leader 本身出了故障。`
        : `${names.opening(sids)}与 ${names.leader(leader)} 断开连接，共 ${times} 次。`,
    effect: () =>
      "每次失去 Leader 之后，都要等选出新的 Leader 才能恢复服务。这些日志只记录了警告，看不出新的 Leader 是谁。",
    fix: ({ leader, together }, names) =>
      advice`检查 ${names.leader(leader)} 在那些时刻是否退出或被重启；${together ? advice`请同时提供 Leader 的日志，包括重启之前的日志（${command("kubectl logs --previous POD")}，以及 ${command("kubectl describe pod")}）` : "把日志级别设为 INFO，才能看到选举"}。`,
  },
  "leader-silent": {
    what: ({ sids, leader, alone: isAlone }, names) =>
      isAlone
        ? `Leader ${names.of(leader)} 同时失去了所有跟随者：${names.subject(sids)}在 syncLimit 个 tick 内没有收到它的消息。`
        : `${names.subject(sids)}在 syncLimit 个 tick 内没有收到 ${names.leader(leader)} 的消息。`,
    effect: ({ observed }) =>
      observed ? "重新连上 Leader 之前，观察者不提供服务；其他服务器不受影响。" : "跟随者断开连接，开始新的选举。",
    fix: ({ leader, ticks }, names) =>
      advice`检查 ${names.leader(leader)} 有没有长时间停顿（GC、进程被暂停）、慢磁盘或网络故障；或调大 ${setting("syncLimit")}${ticks === undefined ? "" : `：现在是 ${ticks}，通常为 5，相距较远的机房之间还要更大`}。`,
  },
  "never-synchronised": {
    what: ({ sids, synced, count, deserted, late }, names) =>
      deserted
        ? `${names.first(sids)}当选，但${late.length === 0 ? "没有服务器" : `只有 ${names.of(late)} `}跟随它：选举结束时 ${names.of(deserted.by)} 改投了 ${names.of(deserted.to)}。`
        : `${names.first(sids)}当选${count === 1 ? "" : `了 ${count} 次`}，但在 initLimit 个 tick 内没有过半的服务器完成同步${reasonSuffix(syncedText(names, synced, sids[0]))}。`,
    effect: (finding, names) =>
      finding.deserted
        ? `经过 initLimit 个 tick，${names.subject(finding.sids[0])}才会退位，选举重新开始；在此之前没有服务${neededText(finding)}。`
        : `${names.subject(finding.sids[0])}退位，选举重新开始${neededText(finding)}。`,
    fix: ({ sids, deaf, late, deserted }, names, { mayBeAtLeast }) => {
      if (deserted)
        return advice`下一次选举后会自行恢复。想让下一次选举早些开始，可以调小 initLimit，但要给全量同步留足时间，通常 ${setting("initLimit", 10)} 就够了。${mayBeAtLeast("3.6.0") ? "从 3.6 起，也可以设置系统属性 zookeeper.leader.maxTimeToWaitForEpoch=5000（单位为毫秒）。" : ""}`;
      if (deaf.length > 0)
        return `先查明${padWithinChinese(names.of(sids[0]))}为什么收不到 ${names.of(deaf)} 的选票。缺少这些选票，${names.subject(sids[0])}就无法及时得知自己已经当选。`;
      if (late.length > 0)
        return advice`${names.of(late)} 已经连上，但没有及时完成数据同步：检查是否快照太大、磁盘或网络太慢，必要时调大 ${setting("initLimit")}。`;
      return advice`检查 quorum 端口是否被阻断，跟随者的磁盘是否太慢。快照很大时，调大 ${setting("initLimit")}。`;
    },
  },
  "quorum-lost": {
    what: ({ sids, synced }, names) =>
      `${names.leader(sids[0])} 失去了过半的跟随者${reasonSuffix(syncedText(names, synced, sids[0]))}。`,
    effect: ({ sids }, names) =>
      `${names.subject(sids[0])}不再担任 Leader，在重新当选或跟随新的 Leader 之前不为客户端提供服务。`,
    fix: ({ late, stopped }, names) => {
      if (stopped) return findWhyStopped(stopped, names);
      return late
        ? "跟随者没有在 syncLimit 个 tick 内确认写入：检查跟随者的磁盘和网络是否太慢。"
        : "在跟随者的日志中查明断开的原因，可能是停机、长时间停顿（GC）、网络，或 syncLimit 太小。";
    },
  },
} satisfies Partial<Messages>;
