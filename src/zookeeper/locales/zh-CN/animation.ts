import { duration, servers } from "../../../locales/zh-CN/grammar.ts";
import type { AnimationMessages } from "../en/animation.ts";

export const zhCN: AnimationMessages = {
  first(leader, { behind, ahead, isSame, write }) {
    if (isSame) return `S${leader} 是 Leader，各服务器的写入相同。`;
    const lack = behind.length > 0 ? `${servers(behind)} 还没有它的最后一次写入 ${write}。` : "";
    return `S${leader} 是 Leader。${lack}${ahead.length > 0 ? `${servers(ahead)} 有更新的写入。` : ""}`;
  },
  enough: ({ have, need, unit }) =>
    `有 ${have} ${unit === "votes" ? "台在运行" : "组"}，需要 ${need} ${unit === "votes" ? "票" : "组"}。`,
  looking: (sids) => `${servers(sids)} 寻找 Leader，先各投自己。`,
  sent: "各自把选票发给其他服务器。",
  taken: (sids, to, vote, rule) => {
    const why = {
      peerEpoch: "epoch 更大",
      zxid: "最后一次写入较新",
      sid: "最后一次写入相同，sid 更大",
      restart: "加入较新的选举，重新开始",
    }[rule];
    return `${servers(sids)} 改投 S${to} 的选票 ${vote}：${why}。`;
  },
  refused: (keeps, sid, rule) =>
    `${servers(keeps)} 不改投：S${sid} 的${rule === "zxid" ? "最后一次写入较旧" : " epoch 较小"}；它的 sid 虽然更大，但不再比较。`,
  majority: (sids, vote, count) => `${servers(sids)} 都投 ${vote}：${count}，已经足够。`,
  wait: (ms) => `再等 ${duration(ms)}，没有收到更优的选票。`,
  leads: (leader, followers) =>
    followers.length === 0 ? `S${leader} 成为 Leader。` : `S${leader} 成为 Leader，${servers(followers)} 跟随。`,
  fields: { epoch: "epoch", zxid: "最后一次写入（zxid）", sid: "ID（sid）" },
  notCompared: "不比较",
};
