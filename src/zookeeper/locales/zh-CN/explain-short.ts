import { formatSpan, formatThousands } from "../../../locales/shared/numbers.ts";
import { parseWriteStep } from "../../../locales/shared/steps.ts";
import { zhCN as frame } from "../../../locales/zh-CN/explanation.ts";
import { explainUnknownQuorum, list, servers } from "../../../locales/zh-CN/grammar.ts";
import { zhCN as service } from "../../../locales/zh-CN/outages.ts";
import type { Support } from "../../../trace/cluster/quorum.ts";
import type { LossReason, ShortExplanationMessages } from "../en/explain-short.ts";

const votes = ({ have, of, unit, guessed }: Support) =>
  guessed ? `${have} 票` : unit === "votes" ? `${of} 票中的 ${have} 票` : `${of} 组中的 ${have} 组`;

function whyText({ criterion, own, winner, isWrite, ahead, better, latency, isEarly, side }: LossReason): string {
  const sign = own === undefined || winner === undefined ? "" : `（${own} < ${winner}）`;
  const aside = ahead ? `；${ahead === "sid" ? "ID 再大" : "写入再新"}也不比较` : "";
  switch (criterion) {
    case "down":
      return "已宕机";
    case "observer":
      return "观察者，没有投票权，也不能当选";
    case "member":
      return "不是成员";
    case "weight":
      return "权重为 0，不能当选";
    case "peerEpoch":
      return `epoch 较小${sign}${aside}`;
    case "zxid":
      return `${isWrite ? "写入较旧" : "zxid 较小"}${sign}${aside}`;
    case "sid":
      return `${isWrite ? "写入" : "zxid "}相同，ID 较小${sign}`;
    case "late":
      if (isEarly) return "投得太早：其他服务器还有 Leader，不统计选票";
      if (latency) return `选票更优，但途中用了 ${formatSpan(latency, " 至 ")} ms，那时 Leader 已选出`;
      return better === undefined
        ? "来时 Leader 已选出"
        : `${betterText(better, isWrite)}${sign.replace("<", ">")}，但来时 Leader 已选出`;
    case "follows":
      return "选举时已宕机；此后重启，跟随 Leader";
    case "partition":
      return "网络不通，其他服务器收不到选票";
    case "side":
      return side ? `所在一侧只有 ${votes(side)}` : "所在一侧票数不够";
    case "link":
      return "发给 Leader 的消息无法送达";
    case "pause":
      return "暂停中，其他服务器收不到选票";
    case "loss":
      return "选票在途中丢失";
    case "away":
      return "当时跟随另一个 Leader";
    case "silent":
      return "无响应，其他服务器收不到它的消息";
    case "led":
      return "当时仍以为自己是 Leader";
    case "short":
      return "票数不够";
    case "unknown":
      return "trace 中没有它的选票";
    case "looking":
      return "trace 结束时还在寻找 Leader";
    case "follower":
      return "跟随 Leader；trace 中没有它此前的选票";
    case "no-election":
      return "没有选举";
  }
}

function betterText(better: NonNullable<LossReason["better"]>, isWrite: boolean): string {
  if (better === "peerEpoch") return "epoch 更大";
  if (better === "zxid") return isWrite ? "写入较新" : "zxid 更大";
  return `${isWrite ? "写入" : "zxid "}相同，ID 更大`;
}

/** The words of a short explanation, in simplified Chinese. */
export const zhCN: ShortExplanationMessages = {
  ...frame,
  leftOut: (steps) => `此处略去 ${steps} 步；--step 可按编号查看一步，--full 可查看全部。`,

  leads: (leader, voters, support, all) => {
    const others = voters.filter((sid) => sid !== leader);
    const who = others.length === 0 ? "它投自己" : `${all ? `${voters.length} 台` : `${servers(voters)} `}都投给它`;
    const enough =
      support.have > support.need && !support.guessed
        ? `；${support.need} ${support.unit === "votes" ? "票" : "组"}就够`
        : "";
    return `S${leader} 当选 Leader：${who}${all || support.guessed ? "" : `，${votes(support)}`}${enough}。`;
  },
  best: (best) => {
    switch (best.by) {
      case "peerEpoch":
        return `它的 epoch 最大（${best.epoch}）。`;
      case "zxid":
        return `它的${best.isWrite ? "写入最新" : " zxid 最大"}（${best.zxid}）。`;
      case "sid":
        if (best.zxid === undefined) return "大家都没有写入，这时服务器 ID 大者胜出。";
        if (best.all)
          return `大家${best.isWrite ? "最后的写入" : "的 zxid "}相同（${best.zxid}），相同时服务器 ID 大者胜出。`;
        return `${servers(best.among)} 的${best.isWrite ? "写入最新" : " zxid 最大"}（${best.zxid}），相同时服务器 ID 大者胜出。`;
      case "only":
        return "没有其他服务器可以当选。";
    }
  },
  wasLeader: (leader, ofLog) =>
    ofLog ? `这段日志开始时 S${leader} 已是 Leader；其中没有选举。` : `S${leader} 一开始就是 Leader，现在仍是。`,
  returned: (leader) => `S${leader} 是 Leader：它回来时，其他服务器仍跟随它。`,
  unseen: (leader) => `S${leader} 是 Leader；trace 中没有它当选的经过。`,
  tookOver: (leader) => `S${leader} 是 Leader：成员变更时由它接任，没有经过选举。`,
  nobody: ({ have, need, of, unit }) =>
    unit === "votes"
      ? `没有 Leader：${of} 票中需要 ${need} 票，而只有 ${have} 台服务器在线。`
      : `没有 Leader：${of} 组中需要 ${need} 组，而只有 ${have} 组能达成一致。`,
  nobodyYet: "没有 Leader。",
  nobodyAtCut: "trace 中断时还没有 Leader。",
  open: "日志结束时选举还在进行。",
  nobodySplit: ({ have, need, of }) => `没有 Leader：得票最多的只有 ${have}/${of}，需要 ${need} 票。`,
  undecided: (leader, { have, of, unit }, isLong) => {
    const agreed = `${of} ${unit === "votes" ? "票" : "组"}中有 ${have} ${unit === "votes" ? "票" : "组"}投给 S${leader}`;
    return isLong
      ? `没有 Leader：${agreed}，但没有服务器作出决定。票数可能按组或权重计算：请把 zoo.cfg 和日志一起给出。`
      : `还没有 Leader：${agreed}，日志结束时还在等待更好的选票。`;
  },
  whyMajority:
    "剩下的服务器无法知道其他服务器是宕机了，还是只是网络不通。如果两边都继续服务，就可能各自接受不同的写入；而只有一边能过半。",

  writes: (write, leader) => {
    const { count, reach } = parseWriteStep(write);
    if (leader === undefined) return `客户端发来 ${count} 次写入，但没有 Leader，什么也没有写入。`;
    if (!reach) return `客户端发来 ${count} 次写入，S${leader} 转发给跟随它的服务器。`;
    return reach.length === 0
      ? `S${leader} 记录了 ${count} 次写入，其他服务器都没有收到。`
      : `S${leader} 记录了 ${count} 次写入，只有 ${servers(reach)} 收到。`;
  },
  step: (text) => `${text}。`,
  becauseSilent: (text) => `${text}：其他服务器收不到它的消息。`,
  becauseUnheard: (text, silent) => `${text}：它收不到 ${servers(silent)} 的消息，它们停顿了，或网络不通。`,
  noVotes: "这些日志中没有选票，也看不出谁是 Leader。",
  seen: (sids, state) => {
    if (state === "LOOKING") return `${servers(sids)} 在寻找 Leader。`;
    return state === "DOWN" ? `${servers(sids)} 已退出。` : `${servers(sids)} 跟随某个 Leader，日志没有说是哪个。`;
  },
  diagnose: "zk-elect diagnose 会说明日志中还有什么，哪里有问题。",
  later: (ms, sids) => `${ms} ${servers(sids)} 开始寻找 Leader。`,
  ahead: (sids, leader, known) => {
    const whom = leader === undefined ? "Leader" : `S${leader}`;
    if (known) return `${servers(sids)} 仍然不能跟随。`;
    return `但 ${servers(sids)} 接受过比 ${whom} 更新的 epoch，不能跟随它，于是重新寻找；只要 ${whom} 还是 Leader，就一直如此。`;
  },
  needed: ({ need, of, unit, guessed }, up, others) => {
    if (guessed) return explainUnknownQuorum(of, guessed);
    if (unit === "groups") return `${of} 组中需要 ${need} 组的票。`;
    if (of === 1) return "只配置了一台服务器，它自己的一票就够了。";
    const count = `${up < need ? "只" : up === need ? "正好" : ""}有 ${up} 台`;
    const left = `${count}${others ? "投票" : "在线"}`;
    return `集群配置了 ${of} 台服务器，需要 ${need} 票，${left}。`;
  },
  firstVotes: (votes) => {
    const [first, second] = votes;
    if (first && !second) return `S${first.sid} 先投自己：${first.text}。`;
    return `各自先投自己：${list(votes.map(({ text }) => text))}。`;
  },
  eachItself: "各自先投自己。",
  changes: (sids, vote, rule, sign, known, isWrite) => {
    const why = {
      peerEpoch: "epoch 更大",
      zxid: isWrite ? "写入较新" : "zxid 更大",
      sid: known ? "ID 更大" : `${isWrite ? "写入" : "zxid "}相同，ID 更大`,
      restart: "加入较新的选举，重新开始",
    }[rule];
    return `${servers(sids)} 改投 ${vote ?? "更优的选票"}：${why}${sign === undefined || known ? "" : `，${sign}`}。`;
  },
  waits: (ms, count) => `${count === 1 ? "它" : "它们"}等待 ${formatThousands(ms)} ms，没有收到更优的选票。`,
  broken: (ms) => `选票本已过半，但等待了 ${formatThousands(ms)} ms 后来了更优的选票：等待正是为此。`,
  astray: (sids, leader, looksAgain) =>
    `${servers(sids)} 统计到 S${leader} 过半，但 S${leader} 不是 Leader，${looksAgain ? "于是重新寻找" : "只好等它"}。`,
  elected: (leader) => `S${leader} 成为 Leader。`,
  startsAndJoins: (subject, _servers, leader, known) => {
    const whom = leader === undefined ? "Leader" : ` S${leader}`;
    if (known) return `${subject}，跟随${whom}。`;
    return `${subject}，得知${leader === undefined ? "已有 Leader" : `${whom} 是 Leader`}，便跟随它，没有重新选举。`;
  },
  joins: (sids, leader) =>
    `${servers(sids)} 得知${leader === undefined ? "已有 Leader" : ` S${leader} 是 Leader`}，便跟随它，没有重新选举。`,
  members: (at, sids, leader) =>
    `${at === undefined ? "随后" : `${at} `}成员变为 ${servers(sids)}${leader === undefined ? "" : `，由 S${leader} 接任 Leader`}。`,
  tooFew: (support) =>
    support.guessed ? `得票最多的有 ${votes(support)}，无人当选。` : `${votes(support)}不够，无人当选。`,
  outage: (outage, patience) => `${service.outage(outage, patience)}。`,
  inTime: (outage, { syncLimit, tickTime }) =>
    `${service.noService([outage])}。没有服务器去找新的 Leader：要 ${formatThousands(syncLimit * tickTime)} ms 没有消息才会（syncLimit ${syncLimit} × tickTime ${tickTime}）。`,
  why: whyText,
};
