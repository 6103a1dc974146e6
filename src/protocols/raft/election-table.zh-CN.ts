import { servers } from "../../messages/grammar.zh-CN.ts";
import type { RaftElectionTableMessages } from "./election-table.en.ts";
import type { Answer, Entries } from "./explain/explanation-types.ts";

export const entries = ({ first, last }: Pick<Entries, "first" | "last">) =>
  first === last ? `条目 ${first}` : `条目 ${first} 到 ${last}`;

export function describeOlderLog({ sids, end, candidate }: Answer): string {
  if (candidate.index === 0) return `它的日志为空，而 ${servers(sids)} 的日志里已有条目`;
  return end.term === candidate.term
    ? `它的日志只到条目 ${candidate.index}，而 ${servers(sids)} 已到条目 ${end.index}`
    : `它的最后条目属于 term ${candidate.term}，${servers(sids)} 的属于 term ${end.term}`;
}

export const texts: RaftElectionTableMessages = {
  votes: "得票",
  count: (have, of, check) => `${have}/${of}${check === undefined ? "" : " 过半"}`,
  term: (term) => `term ${term}`,
  terms: (first, last) => (first === last ? `term ${first}` : `term ${first} 到 ${last}`),
  before: (term) => `term ${term} 之前`,

  leads: (term) => `LEADER t${term}`,
  stands: "竞选",
  votesFor: (sid) => `投 S${sid}`,
  refuses: "拒绝",
  asks: "询问",
  would: "愿意",
  waits: "等待",

  needed: (voters, need, term) =>
    `${voters} 台服务器，需要 ${need} 票。LEADER t${term} 表示它是 term ${term} 的 Leader。`,
  rule: "服务器在随机的选举超时内没有收到 Leader 的消息，就在新的 term 竞选。每个 term 每台只投一票，投给最先来拉票的，除非对方的日志比自己的旧。",
  preVote: "预投票（pre-vote）：服务器在竞选之前，先问其他服务器是否愿意投给自己。",

  reasons: {
    candidacy({ sid, term, pre, encouraged, ms, no, votes, need, won, first, rivals, silent, of }, isNew) {
      if (pre) {
        const [alive] = no.filter(({ why }) => why === "leader-alive");
        if (alive && votes < need && isNew(`alive ${sid}`))
          return `S${alive.leader} 仍是 Leader，所以 S${sid} 没有通过预投票（pre-vote），不开始新的 term。`;
        return silent.length > of - need && isNew(`alone ${sid}`)
          ? `S${sid} 联系不到过半的服务器，所以不开始新的 term，重新连上时也就不会干扰其他服务器。`
          : undefined;
      }
      if (won) {
        if (encouraged) return `S${sid} 在 term ${term} 当选：过半的服务器事先表示愿意投给它。`;
        return `S${sid} 在 term ${term} 当选：${ms} ms 后，它的选举超时${first ? "最先" : "接着"}到期，而且日志够新，能获得过半选票。`;
      }
      const behind = no.find(({ why }) => why === "log-behind");
      if (behind) {
        return isNew(`behind ${sid}`)
          ? `${ms} ms 后，S${sid} ${first ? "最先" : "也来"}竞选，但日志较旧：${describeOlderLog(behind)}。`
          : undefined;
      }
      if (votes >= need) return `S${sid} 得到了 term ${term} 的过半选票，但选票到达之前，已经开始了更高的 term。`;
      if (rivals.length > 0 && isNew("split")) {
        return `term ${term} 无人当选：${servers([sid, ...rivals])} 同时竞选，选票被瓜分。`;
      }
      if (silent.length > of - need && isNew("silent")) {
        return `S${sid} 联系不到 ${need} 台服务器，一个 term 接一个 term 地竞选，都没有结果。`;
      }
      return undefined;
    },
    "won-late": ({ sid, term }) => `S${sid} 在 term ${term} 当选：先前拉的票现在才到齐。`,
    "led-on": ({ sid, beside }) =>
      `S${sid} 仍自认为是 Leader，与 ${servers(beside)} 并存，直到读到暂停期间收到的消息。它什么也提交不了，但可能用旧数据回答读请求。`,
    "steps-down": ({ sid, from }) => `S${sid} 退位：S${from} 的 term 更高，总是以 term 高的为准。`,
    written({ leader, entries: written, on, of, need, committed, later }) {
      const what = `Leader S${leader} 的${entries(written)}`;
      if (committed) return `${what}：已提交，${servers(on)} 都有，${on.length}/${of}。`;
      const why =
        on.length < need
          ? `只有 ${servers(on)} 有，${on.length}/${of}`
          : `${servers(on)} 都有，${on.length}/${of}，但 S${leader} 没有收到足够的确认`;
      return later === undefined ? `${what}：没有提交，${why}。` : `${what}：到第 ${later} 步才提交；起初，${why}。`;
    },
    "not-written": () => "没有 Leader，客户端无法写入。",
    discards: ({ sids, entries: lost, leader, wiped }, isNew) => {
      if (!isNew(`log ${sids}`)) return undefined;
      return wiped
        ? `${servers(sids)} 删除${entries(lost)}，以便与 Leader S${leader} 的日志一致。${servers(wiped)} 的磁盘被清空过，所以已提交的条目也可能丢失。`
        : `${servers(sids)} 删除从未提交的${entries(lost)}，以便与 Leader S${leader} 的日志一致。`;
    },
    "caught-up": ({ sids }, isNew) => (!isNew(`log ${sids}`) ? undefined : `${servers(sids)} 补齐了缺少的条目。`),
  },
};
