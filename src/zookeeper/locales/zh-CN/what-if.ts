import { padAfterChinese, servers } from "../../../locales/zh-CN/grammar.ts";
import type { NoChange } from "../../what-if/result-types.ts";
import type { ActionText, ChangeText, FirstDifferenceText, WhatIfMessages } from "../en/what-if.ts";

const leads = (leader: number | null) => (leader === null ? "没有 Leader" : `S${leader} 是 Leader`);

/**
 * What each scenario field is called in a Chinese sentence. English words such as "zxid" are padded with spaces, to
 * separate them from the Chinese characters around them.
 */
const names = {
  zxid: " zxid ",
  epoch: " epoch ",
  electionEpoch: " electionEpoch ",
  weight: "权重",
  group: "组",
};
const roles: Record<string, string> = { participant: "参与者", observer: "观察者" };

/** Describes a change to a scenario in Chinese. An example in translation: "its zxid is 8 (was 7)". */
function changeText({ field, other, value, was }: ChangeText): string {
  const who = other === undefined ? "它" : `S${other} `;
  const before = was === null ? "" : `（原为 ${was}）`;
  switch (field) {
    case "up":
      return `${who}在线`;
    case "stays":
      return `${who}一直在线`;
    case "down":
      return `${who}宕机`;
    case "role":
      return `${who}是${roles[value]}`;
    case "start":
      return `启动顺序为 ${value}${before}`;
    default:
      return `${who}的${names[field]}为 ${value}${before}`;
  }
}

function lesserText({ field, other, was }: ChangeText, instead: string | null): string {
  const who = other === undefined ? "它" : `S${other} `;
  switch (field) {
    case "up":
      return `如果${who}不在线`;
    case "stays":
      return `如果${who}宕机`;
    case "down":
      return `如果${who}不宕机`;
    case "role":
      return `如果${who}仍是${roles[String(was)]}`;
    case "start":
      return instead === null ? "按原来的顺序启动" : `按 ${instead} 的顺序启动`;
    default:
      return instead === null ? `${names[field].trimStart()}仍为 ${was}` : `${names[field].trimStart()}为 ${instead}`;
  }
}

function actionText(deed: ActionText): string {
  switch (deed.kind) {
    case "votes":
      return `投 ${deed.vote}`;
    case "changes":
      return `改投 ${deed.vote}${deed.sign === "" ? "" : `（${deed.sign}）`}`;
    case "election":
      return `加入选举轮次 ${deed.epoch}，并投 ${deed.vote}`;
    case "decides":
      return `选定 S${deed.leader}`;
    case "joins":
      return `加入 Leader S${deed.leader}`;
    case "keeps":
      return `仍投 S${deed.leader}`;
    case "down":
      return "已宕机";
    case "silent":
      return "没有投票";
    case "undecided":
      return "没有决定";
  }
}

function placeText({ step, afterMs, round }: FirstDifferenceText): string {
  const of = step === undefined ? (afterMs === undefined ? "" : `${afterMs} ms 之后的`) : `第 ${step} 步的`;
  return `${of}${round === undefined ? "决定" : `第 ${round} 轮交换`}`;
}

const noChange: Record<NoChange, string> = {
  log: "真实服务器的过程无法重新运行，因此无从得知。",
  "no-election": "怎么改都不能当选：没有选出新的 Leader，也就无从当选。",
  "cut-off": "怎么改都不能当选：它自己的数值再怎么变，别人也收不到它的选票。",
  "no-quorum": "怎么改都不能当选：它的选票会是最优的，但得不到过半支持。",
  limit: "怎么改都不能当选：当选者的 epoch 和 zxid 已经是最大值。",
  "not-found": "没有找到能让它当选的改动。已经尝试改变它的数值、角色、是否在线，以及启动顺序。",
};

/** The messages of `--what-if` and `--why-not`, in simplified Chinese. */
export const zhCN: WhatIfMessages = {
  began: (sid, vote) => `S${sid} 开始时是 ${vote}。`,
  had: (sid, vote) => `S${sid} 的选票是 ${vote}。`,
  leads: (sid) => `S${sid} 就是 Leader。`,
  lostTo: (leader, round, loss) => `它${round === undefined ? "" : `在第 ${round} 轮交换中`}输给 S${leader}：${loss}。`,
  lost: (loss) => `它没有当选。${loss}。`,
  wasDown: "它当时不在线。",
  cameBack: (leader) =>
    `S${leader} 当选时它不在线；它恢复时 S${leader} 已经是 Leader，只有 Leader 宕机，或它和跟随者合起来不再过半，才会重新选举。`,

  smallest: "最小的改动",
  changes: (changes) => `如果${changes.map(changeText).join("，并且")}，它就能当选。`,
  moreUp: (count) => `还需要 ${count} 台服务器在线。`,
  each: "这些缺一不可。",
  lesser: (change, instead, leader) => `${lesserText(change, instead)}，则${padAfterChinese(leads(leader))}。`,
  none: (reason) => noChange[reason],
  tried: (changes, loss) => `即使${changes.map(changeText).join("，并且")}，它仍不能当选：${loss}。`,

  outcome: (changes, before, after) => {
    if (before === after)
      return after === null ? `改为 ${changes}，还是没有 Leader。` : `改为 ${changes}，Leader 仍然是 S${after}。`;
    const was = before === null ? "原来没有 Leader" : `原来是 S${before}`;
    return after === null
      ? `改为 ${changes}，就没有 Leader 了；${was}。`
      : `改为 ${changes}，由 S${after} 当选 Leader；${was}。`;
  },
  differences: {
    all: (texts) => `变化：${texts.join("；")}。`,
    votes: (is, was) => `得票 ${is}，原来 ${was}`,
    by: (is, was) => `取决于 ${is}，原来取决于 ${was}`,
    state: (sids, is, was) => `${servers(sids)} 最终 ${is}，原来 ${was}`,
    rounds: (is, was) => `${is} 轮交换，原来 ${was}`,
    ms: (is, was) => `选举用时 ${is} ms，原来 ${was}`,
    noWrites: "没有写入丢失，也没有未定的写入。",
  },
  columns: {
    asItIs: "原来",
    changed: (changes) => `改为 ${changes}`,
    long: "改动之后",
  },
  rows: {
    leader: "Leader",
    by: "取决于",
    votes: "得票",
    rounds: "交换轮数",
    ms: "ms",
    server: (sid) => `S${sid}`,
  },
  by: { only: "没有对手", office: "开始时就是 Leader", told: "仍被跟随" },
  parting: (place, sid, here, there) =>
    `从${placeText(place)}开始不同：S${sid} ${actionText(here)}；改动之后，它${actionText(there)}。`,
  otherLeader: (here, there) =>
    `每台服务器的投票和决定都相同，但原来${padAfterChinese(leads(here))}，改动之后${padAfterChinese(leads(there))}。`,
  same: "没有不同：每台服务器的投票和决定都和原来一样。",
};
