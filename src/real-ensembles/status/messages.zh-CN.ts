import { duration, list } from "../../core/messages/grammar.zh-CN.ts";
import type { ResponseError } from "./json-types.ts";
import type { StatusMessages } from "./messages.en.ts";

const connectErrors: Readonly<Record<string, string>> = {
  ECONNREFUSED: "连接被拒绝",
  ETIMEDOUT: "连接超时",
  ENOTFOUND: "找不到这个主机",
  EAI_AGAIN: "无法解析主机名",
};

const errors: Record<ResponseError["kind"], (detail: string) => string> = {
  connect: (code) => `${connectErrors[code] ?? `无法连接（${code}）`}。`,
  silent: () => "已连接，但超时前没有应答。进程可能已暂停或负载过高。",
  closed: () => "连接被关闭，没有应答。本机的连接数可能已达到该服务器的 maxClientCnxns 上限。",
  incomplete: () => "只收到一部分应答。",
  "too-long": () => "应答超过 1 MiB 的上限。",
  tls: (code) => `TLS 握手失败（${code}）。请检查端口以及 --ca、--cert 和 --key。`,
  malformed: (start) => `应答不是 ZooKeeper 的状态${start ? `，开头是 "${start}"` : ""}。请检查端口。`,
  http: (status) => `HTTP 状态码 ${status}。${status.startsWith("3") ? "不会跟随重定向。" : ""}`,
  refused: () => "srvr 不在 4lw.commands.whitelist 中。",
};

const assumptions = { members: "如果给出的就是全部成员，", majority: "按简单过半计算，" };

const showMembers = "请给出这些服务器的 zoo.cfg，或把 conf 加入 4lw.commands.whitelist 并给出客户端端口。";

const reasons = {
  zxid: "它的 zxid 最大",
  sid: "zxid 相同，它的 sid 最大",
  lists: "按每台服务器自己的成员列表模拟，它会胜出",
};

export const messages = (program: string): StatusMessages => ({
  columns: { sid: "sid", state: "状态", zxid: "zxid", address: "地址" },
  space: "",

  leader: (name, epoch) => `${name} 是 Leader${epoch === null ? "" : `（epoch ${epoch}）`}。`,
  noLeader: "没有服务器报告自己是 Leader。",
  severalLeaders: (names) => `${list(names)} 都报告自己是 Leader。`,
  standalone: (name) => `${name} 以单机模式运行，没有选举。`,
  nothingRead: "没有服务器报告自己的状态。",
  serving: (serving, given) => {
    if (given === 1) return "";
    return serving === given
      ? `${given} 台服务器都在提供服务。`
      : `${given} 台服务器中有 ${serving} 台报告正在提供服务。`;
  },

  error: (names, { kind, detail }) => `${list(names)}：${errors[kind](detail ?? "")}`,
  tls: {
    unknownCa: (names, code) => `${list(names)}：签发服务器证书的 CA 未知（${code}）。请用 --ca 给出该 CA 的证书。`,
    clientCertificate: (names, code) =>
      `${list(names)}：服务器要求出示它信任的客户端证书（${code}）。请用 --cert 和 --key 给出。`,
  },
  adminServerOff:
    "从 ZooKeeper 3.10 起，AdminServer 默认关闭。如果服务器正在运行，请改用它的客户端端口，或在 zoo.cfg 中设置 admin.enableServer=true 并重启服务器。",
  isScenario: (name, command) => `找不到主机 ${name}，但有一个同名的内置场景。要查看它的选举过程，请运行：${command}`,
  notServing: (names) => `${list(names)}：正在运行，但不提供服务。选举期间或无法过半时会这样。`,
  readOnly: (names) => `${list(names)}：没有加入多数派，只为只读客户端提供服务。`,

  quorum: ({ voters, serving, mayFail, assumes }) => {
    if (serving === null) return `共有 ${voters} 个投票成员，不知道其中几个在提供服务。`;
    if (mayFail === null) return `${voters} 个投票成员中已知有 ${serving} 个在提供服务，无法确认是否过半。`;
    const spare = mayFail === 0 ? "不能再有投票成员宕机" : `还能容忍 ${mayFail} 个投票成员宕机`;
    return `${assumes ? assumptions[assumes] : ""}${spare}（${voters} 个中有 ${serving} 个在提供服务）。`;
  },
  countedByLeader: "这是 Leader 的统计，其中可能包括已暂停或仍在同步的 Follower。",
  elected: (leader, next, by, isDoubtful) =>
    `如果 ${leader} 现在宕机，${next} ${isDoubtful ? "可能" : "应该会"}当选：${reasons[by]}。`,
  tie: (leader, names) => `如果 ${leader} 现在宕机，${list(names)} 的 zxid 相同，其中 sid 最大的胜出。`,
  noQuorum: (leader) => `如果 ${leader} 现在宕机，剩下的服务器无法过半，选不出 Leader。`,
  noWinner: (leader) => `如果 ${leader} 现在宕机，预计没有服务器能在自己的成员列表中得票过半，选不出 Leader。`,
  noPrediction: "无法预测下一任 Leader。",
  uncertain: "这个预测不确定。",
  doubts: {
    writes: "可能正在写入，查询到的 zxid 可能已经过时。",
    sids: "不知道各台服务器的 sid。",
    members: "可能还有未给出的成员。",
    "not-asked": "有的投票成员未给出地址，因此没有查询；它们可能已宕机或数据落后。",
    "not-serving": "有的投票成员未见提供服务；预测时没有计入它们，但它们仍可能参与投票。",
    unsynced: "有的 Follower 没有与 Leader 同步。",
    majority: "看不到权重，因此按简单过半计算。",
    "silent-voter": "没有报告角色的服务器按投票成员计算。",
    aliases: "两个地址可能指向同一台服务器。",
    "lines-differ": "各台服务器的 server.N 不一致，有的服务器可能连不上新 Leader。",
    lists: "有的投票成员没有给出自己的成员列表，它可能与其他服务器的不同。",
    "zoo-cfg": "这里假定每台服务器都使用你给出的 zoo.cfg。",
    "files-differ": "有的投票成员可能在使用你给出的另一份成员列表。",
    "non-voter-weight": "有分组把权重给了不参与投票的服务器，所以过半所需的投票成员可能比看上去的多。",
  },

  stop: {
    noElection: (names) => `如果现在停止 ${list(names)}，集群会继续提供服务，不需要选举。`,
    election: (names) => `如果现在停止 ${list(names)}，集群会在选举后继续提供服务。客户端需要重新连接。`,
    outage: (names) => `如果现在停止 ${list(names)}，剩下的服务器无法过半，集群会停止服务。`,
    notServing: "集群现在没有提供服务，请不要停止任何服务器。",
    unknown: (names) => `无法判断现在停止 ${list(names)} 后集群能否继续提供服务。`,
    missing: (voters) =>
      `未见提供服务的投票成员：${voters.map(({ sid, host }) => (host === null ? `S${sid}` : `S${sid}（${host}）`)).join("、")}。`,
    filesDiffer: (files) =>
      `如果有服务器在使用 ${list(files)}，结论可能不同。请在每个投票成员上把 conf 加入 4lw.commands.whitelist，或去掉运行中的服务器都不使用的文件。`,
    doubts: {
      "not-asked": "有的投票成员没有查询，而只有应答的成员才计入。",
      "not-serving": "有的投票成员未见提供服务，但它们仍可能参与投票。",
      "no-leader": "没有找到 Leader。",
      conflict: "各台服务器的应答互相矛盾。",
      keeper: "--without 只支持 ZooKeeper。",
    },
    remedies: {
      sids: "请用 sid 指定服务器，并在每台服务器上把 conf 加入 4lw.commands.whitelist。",
      members: showMembers,
      majority: showMembers,
      lists: showMembers,
      "not-asked": "请给出每个成员的地址。",
      "not-serving": "请等它们恢复服务。如果它们已宕机，请在 4lw.commands.whitelist 中允许 mntr，以便由 Leader 确认。",
      unsynced: "请等到所有 Follower 都已同步。",
      "lines-differ": `请让每台服务器使用相同的 server.N；可以用 ${program} diagnose 比较它们的 zoo.cfg。`,
      "non-voter-weight": "请从 group.N 和 weight.N 中去掉 Observer 和已移除的成员。",
      "no-leader": "请给出每个成员的地址，或等选举结束。",
      conflict: "请先解决上面的问题。",
    },
  },
  waiting: (seconds, obstacle) => `最多再等 ${seconds} 秒。${obstacle}`,
  notWaiting: {
    data: "不再等待：各服务器的 znode 不一致。下一次写入只会掩盖这个差异，不会修复它。",
    setup: "不再等待：结论取决于参数或服务器的配置，等待不会改变它。",
  },

  severalLeadersHint:
    "旧 Leader 会在 syncLimit 个 tick 内退位。如果之后仍有多个 Leader，说明它们的成员列表不一致，或给出的地址属于不同的集群，或其中几个指向同一台服务器。",
  notInEnsemble: (names) => `${list(names)}：以单机模式运行，不属于任何集群。请检查 zoo.cfg 中的 server.N。`,
  otherLeader: (names) =>
    `${list(names)}：跟随另一个 Leader，或 epoch 更大。可能刚换了 Leader，或者它们属于不同的集群。`,
  membersDiffer: `各台服务器列出的投票成员、分组或权重不一致。请用 ${program} diagnose 比较它们的配置。`,
  twoLeaders: (areAllowed) =>
    areAllowed
      ? "这些列表可以各自过半而没有共同的服务器，所以可能出现两个 Leader，已确认的写入可能因此丢失。"
      : "正在运行的投票成员的列表各自过半时必有共同的服务器，所以不会出现两个 Leader。",
  differentEnsembles: (addresses) =>
    `${list(addresses)} 属于不同的集群：它们的成员没有共同的主机。请只给出一个集群的服务器。`,
  keeperAndZooKeeper: (addresses) => `${list(addresses)} 属于不同的集群：只有前者是 ClickHouse Keeper。`,
  linesDiffer: (sid, names, lines) =>
    `各台服务器的 server.${sid} 不一致：${names.map((name, index) => `${name} ${lines[index] ? `是 ${lines[index]}` : "没有这一行"}`).join("，")}。`,
  sameServer: (addresses) => `${list(addresses)} 是同一台服务器，只计算一次。`,
  keeper: "ClickHouse Keeper 用 Raft 选举 Leader，所以不做预测。",
  membersMismatch: "应答与成员列表不符。请确认这些地址和 zoo.cfg 属于同一个集群。",
  duplicateSid: (addresses) =>
    `${list(addresses)} 的 sid 有重复。可能是同一台服务器给了两次，或两台服务器的 myid 相同。`,
  followersMissing: (synced, followers) => `据 Leader 统计，${followers} 个 Follower 中只有 ${synced} 个已同步。`,
  znodesDiffer: (names, nodes, usual, zxid) =>
    `${list(names)} 有 ${nodes} 个 znode，而另一台服务器在相同的 zxid（${zxid}）下有 ${usual} 个。客户端可能读到不同的数据。要查看修复方法，请保存每台服务器的 srvr 输出，再把这些文件交给 ${program} diagnose。`,
  leaderNotSeen: (sid) =>
    `提供服务的服务器仍在跟随 Leader${sid === null ? "" : `（S${sid}）`}，但没有查询到这个 Leader。可能是没有给出它的地址；如果已经给出，则是它没有应答或刚刚宕机。`,
  leaderServesNo: "也可能是 Leader 设置了 leaderServes=no：这时它的客户端端口总是回答没有提供服务。",
  filesDiffer: (files) => `${list(files)} 中的成员列表不同，有的投票成员可能在使用它。`,
  skipped: (sid, file) =>
    `已跳过 S${sid}，因为它在 ${file} 中的主机是 0.0.0.0 这样的通配地址。请再给出另一台服务器的 zoo.cfg。如果 S${sid} 允许 conf，给出它的 host:port 即可。`,
  notAsked: (count) => `有 ${count} 个成员没有查询：只会连接你给出的地址。`,
  noSids: (refused) =>
    refused
      ? "要查看 sid，请把 conf 加入 4lw.commands.whitelist，或给出 zoo.cfg 或 AdminServer 的 URL。"
      : "有的服务器没有报告自己的 sid。要查看 sid，请给出 zoo.cfg。",
  newEpoch: "这个 epoch 还没有写入，所以 zxid 较小不代表落后。",
  partitionDelay: (ms) =>
    `发生网络分区后，大约要过 ${ms === null ? "syncLimit 个 tick " : `${duration(ms)}（syncLimit）`}才能在这里看出来。`,
  maybeTls: "该端口可能要求 TLS。如果是这样，请使用 --tls 或 https。",

  watching: (intervalMs) => `查询间隔：${duration(intervalMs)}。按 Ctrl-C 停止。`,
  gap: (min, max) => {
    if (max === null) return min > 0 ? `至少有 ${min} 秒没有看到 Leader。` : "";
    return min > 0 ? `有 ${min} 到 ${max} 秒没有看到 Leader。` : `切换最多用了 ${max} 秒。`;
  },

  yaml: {
    numbered: "不知道 sid，所以按给出的顺序编号。zxid 相同时，真实集群可能选出另一台服务器。",
    assumedSid: "sid 是假定的",
    assumedZxid: "zxid 是假定的",
    impossible:
      "无法生成场景：需要唯一的 Leader 和每个成员的状态；要查看各服务器报告了什么，请去掉 --format 再运行 status",
  },
});
