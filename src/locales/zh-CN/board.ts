import type { StepAction } from "../../trace/format/events.ts";
import type { BoardMessages } from "../en/board.ts";
import { parseLinkNames } from "../shared/links.ts";
import { serverLabel } from "../shared/lists.ts";
import { formatSpan, isEnough } from "../shared/numbers.ts";
import { extractNumbers, formatCrashPoint, parseWriteStep } from "../shared/steps.ts";
import { duration, explainUnknownQuorum, list, servers } from "./grammar.ts";
import { linksText, networkText } from "./links.ts";
import { zhCN as service } from "./outages.ts";

const moments = {
  "epoch-accepted": "刚接受新 epoch 就",
  "transactions-written": "刚写完数据就",
  "epoch-written": "刚写入 epoch 就",
  acknowledged: "刚同步完就",
};

function stepText(action: StepAction, leader: number | undefined): string {
  const { start, fail, at, restart, pause, resume, wipe, partition, cut, heal, wait, write } = action;
  if (start) return `${servers(extractNumbers(start))} 启动`;
  if (fail) return `${servers(extractNumbers(fail))} ${formatCrashPoint(at, moments)}宕机`;
  if (restart) return `${servers(extractNumbers(restart))} 重启`;
  if (pause) return `${servers(extractNumbers(pause))} 暂停`;
  if (resume) return `${servers(extractNumbers(resume))} 继续运行`;
  if (wipe) return `${servers(extractNumbers(wipe))} 换上空磁盘`;
  if (cut) return `${linksText(parseLinkNames(cut))}的消息中断`;
  if (heal) return "网络恢复";
  if (wait !== undefined) return `等待 ${Number(wait)} ms`;
  if (write !== undefined) {
    const { count, reach } = parseWriteStep(write);
    if (!reach || leader === undefined) return `${count} 次写入`;
    return `${count} 次写入，仅 ${servers([leader, ...reach])} 有`;
  }
  return Array.isArray(partition) ? "网络分区" : "一个步骤";
}

function vainText({ sids, leader, reason, isCutOff }: Parameters<BoardMessages["repeats"]>[1][number]): string {
  const who = servers(sids);
  if (leader === undefined) return `${who} 重新寻找 Leader`;
  if (sids.includes(leader)) return `${who} 当选，但跟随它的服务器不够`;
  if (reason !== "leader-unreachable") return `${who} 跟随 S${leader}，又失去它，于是重新选举`;
  const why = isCutOff ? "但它收到的票不够，不能当 Leader" : "但它没有以 Leader 的身份应答";
  return `${who} 数到足够的票投给 S${leader}，${why}，于是重新选举`;
}

function doubtText({ why, empty, isOddStart }: NonNullable<Parameters<BoardMessages["lost"]>[2]>): string {
  switch (why) {
    case "observer":
      return "观察者只会收到已提交的写入，所以客户端已得到确认：正常运行的集群不会有这样的起点。";
    case "quorum":
      return `过半服务器都有，所以可能已向客户端确认过。${isOddStart ? "除非遇到 ZOOKEEPER-4643 这类缺陷，正常运行的集群不会有这样的起点。" : ""}`;
    case "members":
      return `如果没有数据的 ${servers(empty)} 是新加入的，那么在它们加入之前就已提交，并向客户端确认过。`;
  }
}

/** The words of the board, in simplified Chinese. */
export const zhCN: BoardMessages = {
  server: (sid) => `S${sid}`,
  columns: (sids) => serverLabel(sids),
  holding: {
    vote: "",
    looking: "无选票",
    follows: "跟随",
    observes: "观察",
    leads: "Leader",
    elected: "当选",
    off: "未启动",
    stopped: "已停止",
    down: "宕机",
    paused: "暂停",
    silent: "无响应",
  },
  followsWhom: (leader) => `跟随 S${leader}`,
  itself: "投自己",
  mostVotes: "最高得票",
  count: (sides) => {
    const isDecided = sides.some(isEnough);
    const texts = sides.map((support, at) => {
      const { have, of, unit, guessed } = support;
      if (guessed || (!isDecided && at < sides.length - 1)) return String(have);
      const whole = `${have}/${of}`;
      if (unit === "groups") return `${whole} 组${isEnough(support) ? "过半" : ""}`;
      return `${whole}${isEnough(support) ? " 过半" : ""}`;
    });
    return texts.join(" | ");
  },

  votes: ({ have, of, unit, guessed }) => (guessed ? `${have} 票` : `${have}/${of} ${unit === "votes" ? "票" : "组"}`),
  waited: (ms) => [`再等 ${duration(ms)}：`, "没有更优的选票"],

  first: "起初",
  step: stepText,
  joins: (text, sids, same) => `${text}，${same ? "" : `${servers(sids)} `}加入`,
  looking: (afterMs, at) => at ?? `${duration(afterMs)}后`,
  ahead: (sids) => `${servers(sids)} 比 Leader 还新`,
  wins: (text, leader) => `${text}：S${leader} 当选`,
  moreSteps: (from, to) => `第 ${from === to ? from : `${from} 到 ${to}`} 步从略（--full 可全部显示）`,
  round: (round, anewIn) => `第 ${round} 轮交换${anewIn === undefined ? "" : `，选举 ${anewIn}`}`,
  elected: (leader) => `S${leader} 当选`,
  joined: (sids, leader) => `${servers(sids)} ${leader === undefined ? "作出决定" : `选定 S${leader}`}`,
  again: (ms) => `每隔 ${duration(ms)}重复`,
  nobody: "无人当选",
  logsEnd: "日志结束",
  lastWrite: "最后写入",
  epoch: "epoch",
  shortVote: (leader) => `下表中，“S${leader}”表示投给 S${leader}。`,
  shortestVote: (leader) => `下表中，“S${leader}”表示投给 S${leader}；在它成为 Leader 之后，表示跟随它。`,
  sides: (sides) => `网络分区：${sides.map((side) => serverLabel(side)).join(" | ")}`,

  headline: (subject, outcome) =>
    subject === undefined
      ? `${outcome}。`
      : `${subject.replace(/[。：.:]\s*$/, "")}${/[？！?!]$/.test(subject) ? "" : "："}${outcome}。`,
  subject: (text) => text,
  sentences: (texts) => texts.join(""),
  failsWithLeader: (leader, others) =>
    others.length === 0 ? `Leader S${leader} 宕机` : `Leader S${leader} 宕机，${servers(others)} 也宕机`,
  startsUp: (sids, again) => `${servers(sids)} ${again ? "重启" : "启动"}`,
  leaderLeaves: (leader, how) =>
    `Leader S${leader} ${{ exits: "退出", down: "停止运行", silent: "无响应", "gives-up": "放弃领导" }[how]}`,
  leaderDeserted: (leader) => `Leader S${leader} 失去过半的跟随者`,
  nothingHappens: (leader) =>
    `这里什么也没有发生；只有 Leader 宕机或失去过半的跟随者，才会重新选举。想看选举，可以让它宕机：--fail ${leader}`,
  becomes: (leader) => `S${leader} 当选 Leader`,
  becomesAgain: (leader) => `S${leader} 再次当选`,
  becomesAndStays: (leader) => `S${leader} 当选 Leader，之后没有再换`,
  stays: (leader) => `Leader 仍是 S${leader}`,
  leadsAtTheEnd: (leader) => `最后的 Leader 是 S${leader}`,
  nobodyLeads: "没有 Leader",
  endsOpen: "日志结束时选举还在进行",
  members: (at, sids) => `${at === undefined ? "" : `${at} `}成员变为 ${servers(sids)}`,
  neededSince: (voters, { need }) => `成员变更后，由 ${servers(voters)} 投票，需要 ${need} 票。`,
  strangers: (sids) => `${servers(sids)} 不是成员，没有投票权。`,
  needed: (voters, { observers, weightless }, { need, unit, of, guessed }, groups) => {
    if (guessed) return explainUnknownQuorum(voters, guessed);
    const others = [
      ...(observers > 0 ? [`${observers} 台观察者，没有投票权`] : []),
      ...(weightless.length > 0 ? [`${servers(weightless)} 权重为 0，既不能当选，选票也不计`] : []),
    ];
    const aside = others.length > 0 ? `（另有 ${others.join("；")}）` : "";
    if (unit === "groups") {
      const which = groups.map((sids) => serverLabel(sids)).join(" | ");
      return `${voters} 台服务器分 ${of} 组（${which}）${aside}：需要 ${need} 组的票，每组的得票权重须过半。`;
    }
    return `${voters} 台服务器${aside}，需要 ${need} 票。`;
  },
  vote: (vote, leader, zxid, epoch, isWrite) =>
    `${vote} 是投给 S${leader} 的选票，S${leader} ${epoch === undefined ? "" : `的 epoch 是 ${epoch}，`}${zxid === undefined ? "还没有写入" : `${isWrite ? "最后一次写入" : `${epoch === undefined ? "的 " : ""}zxid `}是 ${zxid}`}。`,
  split: (epoch, counter) =>
    counter === 0n
      ? `${epoch}:0 是 epoch ${epoch} 的起点，不是写入。`
      : epoch === 0n
        ? `0:${counter} 是第 ${counter} 次写入；每换一任 Leader，冒号前的数就增大。`
        : `${epoch}:${counter} 是 epoch ${epoch} 的第 ${counter} 次写入；每换一任 Leader，epoch 加 1。`,
  network: networkText,
  rule: (withEpoch) =>
    withEpoch
      ? "epoch 较大者胜；相同时，最后一次写入（zxid）较新者胜；再相同时，服务器 ID（sid）较大者胜。"
      : "最后一次写入（zxid）较新者胜；相同时，服务器 ID（sid）较大者胜。",

  changed: "* 改投的原因",
  reason: (rule, sids, to, sign, held) => {
    const why = {
      peerEpoch: "epoch 更大",
      zxid: held === "epoch" ? "zxid 更大" : "写入较新",
      sid: { writes: "写入相同，ID 更大", nothing: "都没有写入，ID 更大", epoch: "zxid 相同，ID 更大" }[held],
      restart: "加入较新的选举，重新开始",
    }[rule];
    return `${servers(sids)} 改投 ${to === undefined ? "更优的选票" : `S${to}`}：${why}${sign === undefined ? "" : `（${sign}）`}`;
  },
  always: (rule, held) =>
    ({
      peerEpoch: "每次都改投 epoch 较大的",
      zxid: held === "epoch" ? "每次都改投 zxid 较大的" : "每次都改投写入较新的",
      sid: `${{ writes: "写入都相同", nothing: "都没有写入", epoch: "zxid 都相同" }[held]}，每次都改投 ID 较大的`,
      restart: "每次都改投较新选举中的选票",
    })[rule],
  and: (texts) => list(texts),
  range: (from, to) => `${from} 到 ${to}`,
  sends: (leader, sids, { text }, snapshot) =>
    `${servers(sids)} 缺少写入 ${text}，由 S${leader} 补上${snapshot ? "（以快照的形式）" : ""}。`,
  sendsAll: (leader, sids, most) => `${servers(sids)} 最多缺少 ${most} 次写入，由 S${leader} 补上。`,
  newerElection: (sids, epoch, there) =>
    `${there === undefined ? "有服务器" : `S${there} `}已在选举 ${epoch} 中，${servers(sids)} 便加入它，重新投票。${epoch} 是选举轮次（日志中的 n.round），不决定谁胜出。`,
  repeats: (ms, choices) =>
    `如果不加干预，每隔 ${duration(ms)}就会重复一次，没有尽头：${choices.map(vainText).join("；")}。`,
  fromSnapshot: (zxid, sids, leader) =>
    `没有哪次写入的 zxid 是 ${zxid}：${servers(sids)} 加入时收到 S${leader} 的快照，zxid 由此而来。`,
  afterAnyWrite: (epoch, wins, isSame) =>
    `如果客户端在 epoch ${epoch} 中写入过任何数据，大家最后的写入就会相同，那时 S${wins} ${isSame ? "同样" : ""}会因 ID 更大而当选。`,
  deleted: ({ text, count }, sids, doubt) =>
    doubt
      ? `${servers(sids)} 删除写入 ${text}。${doubtText(doubt)}`
      : `${servers(sids)} 删除写入 ${text}：其他服务器都没有，这${count > 1 ? "些" : "次"}写入也从未向客户端确认过。`,
  staysInTree: ({ text }, sids) =>
    `${servers(sids)} 把写入 ${text} 从日志中截掉，数据里却一直留着：最近的快照里有（ZOOKEEPER-1549）。从 ${servers(sids)} 读的客户端会一直看到。`,
  cannotStart: (sid, zxid) =>
    `S${sid} 无法启动：最后的写入是 ${zxid}，而它的 epoch（文件 currentEpoch）比这更旧。它会立即退出，不参加投票。`,
  comesBack: ({ text }, leader, sids) =>
    `从未提交的写入 ${text} 又回来了：S${leader} 的数据里还留着，并以快照发给 ${servers(sids)}。`,
  lost: ({ text }, sids, doubt) =>
    `写入 ${text} 丢失：只有 ${servers(sids)} 有${doubt ? `。${doubtText(doubt)}` : "，也从未向客户端确认过。"}`,
  undone: ({ text }, leader, left) =>
    `写入 ${text} 丢失，尽管已向客户端确认过：S${leader} 没有它也当选，因为先比 epoch。有服务器写入了新的 epoch，还没写数据就崩溃了；3.8.4、3.9.1 及以前的版本会这样（ZOOKEEPER-4643）。${left.length > 0 ? `只有 ${servers(left)} 还留着。` : ""}`,
  survived: ({ text }, leader, sids) =>
    `写入 ${text} 没有丢失：此前 ${servers(sids)} 都已记录，当选的 S${leader} 就是其中之一。`,
  open: ({ text }, sids) => `写入 ${text} 尚未提交：只有 ${servers(sids)} 有，也没有向客户端确认。`,
  committedLost: ({ text }, wiped) => `写入 ${text} 丢失，尽管已向客户端确认过：${servers(wiped)} 有，但换上了空磁盘。`,
  kept: "过半服务器已有的写入，都没有丢失。",
  late: (sid, leader, isNewer) =>
    `S${sid} ${isNewer ? "启动时写入最新" : "的 ID 最大"}，为什么没有当选？它启动时 S${leader} 已经是 Leader；只有 Leader 宕机，或它和跟随者合起来不再过半，才会重新选举。`,
  ledBefore: (sid, leader) =>
    `S${sid} 恢复后，为什么没有重新成为 Leader？那时 S${leader} 已经是 Leader；只有 Leader 宕机，或它和跟随者合起来不再过半，才会重新选举。`,
  back: (sid, leader, isNewer) =>
    `S${sid} ${isNewer ? "恢复时写入最新" : "的 ID 最大"}，为什么没有当选？它恢复时 S${leader} 已经是 Leader；只有 Leader 宕机，或它和跟随者合起来不再过半，才会重新选举。`,
  slowVote: (sid, leader, isNewer, latency) =>
    `S${sid} ${isNewer ? "的写入最新" : "的 ID 最大"}，为什么没有当选？它的选票要 ${formatSpan(latency, " 至 ")} ms 才送到 S${leader}，而那时 S${leader} 已经当选。`,
  earlyVote: (sid, leader, isNewer) =>
    `S${sid} ${isNewer ? "的写入最新" : "的 ID 最大"}，为什么没有当选？它投票时其他服务器还有 Leader，不统计选票；它要等一段时间才重发，而那时 S${leader} 已经当选。`,
  cutOff: (sid, isNewer, { have, of, unit }) =>
    `S${sid} ${isNewer ? "的写入最新" : "的 ID 最大"}，为什么没有当选？网络把它隔开了，它那一侧只有 ${have}/${of} ${unit === "votes" ? "票" : "组"}。`,
  weightless: (sid, isNewer) =>
    `S${sid} ${isNewer ? "的写入最新" : "的 ID 最大"}，为什么没有当选？它的权重为 0，不能当选。`,
  ends: (text) => `${text}。`,
  expected: (leader) => `预期的是${leader === null ? "没有 Leader" : ` S${leader}`}。`,
  noService: (outages) => `${service.noService(outages)}。`,
  noServiceNow: "此时客户端无法写入。",
  noServiceAnyMore: "此后客户端一直无法写入。",
};
