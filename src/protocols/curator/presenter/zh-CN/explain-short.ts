import { formatThousands } from "../../../../locales/message-helpers/format-numbers.ts";
import { servers, serversInOrder } from "../../../../locales/zh-CN/grammar.ts";
import { zhCN as sessions } from "../../../zookeeper-clients/presenter/zh-CN/explain-short.ts";
import type { CuratorShortMessages } from "../en/explain-short.ts";

export const zhCN: CuratorShortMessages = {
  command: closes,
  facts: {
    ...sessions.facts,
    step: ({ action }) => sessions.step(action, closes(action.command)),
    leads: ({ leader, inTurns }) =>
      inTurns
        ? `S${leader} 是 Leader：现在轮到它。排在队首的担任 Leader，任期结束后${inTurns === "again" ? "重新排到队尾" : "离开队列"}。`
        : `S${leader} 是 Leader：它排在队首。先来的就是 Leader；这里不投票，也不比较 sid 和 zxid。`,
    line: ({ sids }, isNew) =>
      isNew("line")
        ? `原来的队列是 ${serversInOrder(sids)}${sids.length === 1 ? "" : "：队首是 Leader，其余的各自只 watch 前面那一台"}。`
        : undefined,
    woken({ gone, woken, asleep }, isNew) {
      if (woken.length === 0) return `S${gone} 后面没有服务器，所以不会唤醒任何服务器。`;
      const rest = asleep === 0 || !isNew("herd") ? "" : `，其余 ${asleep} 台不受打扰：没有羊群效应`;
      return `S${gone} 的 znode 消失，只唤醒排在其后的 ${servers(woken)}${rest}。`;
    },
    first: ({ sid }) => `S${sid} 现在排在队首，成为 Leader。`,
    behind: ({ sid, behind }) => `S${sid} 从此 watch S${behind}。`,
    stopped: ({ sid, silence }) =>
      `S${sid} 已有 ${formatThousands(silence)} ms（会话超时的三分之二）没有收到 ZooKeeper 的消息，于是主动放弃 Leader 身份（SUSPENDED）。`,
    "led-on": ({ sid }) => `S${sid} 仍自认为是 Leader，直到 Curator 通知它连接已断开（SUSPENDED）；要多久取决于机器。`,
    closed: ({ sid, led }) =>
      led ? `S${sid} 的 znode 立即删除，不必等会话过期。` : `S${sid} 的 znode 立即删除，它离开队列。`,
    turns: ({ order, ms, inTurns }, isNew) =>
      isNew("turns")
        ? `${serversInOrder(order)} 依次担任 Leader，每任 ${formatThousands(ms)} ms；任期结束后${inTurns === "again" ? "重新排到队尾" : "离开队列"}。`
        : `${serversInOrder(order)} 依次担任 Leader。`,
    keeps: () => undefined,
    policy: () => undefined,
    listener: ({ interrupted }) =>
      interrupted
        ? "只有当 listener 抛出 CancelLeadershipException（如 LeaderSelectorListenerAdapter），并且 takeLeadership 响应中断时，selector 才会这样退位；否则它会继续当 Leader，与下一任并存。"
        : undefined,
    timeout: () => undefined,
    names: () => undefined,
    container: () => undefined,
    rounds: () => undefined,
  },
  why: (why) => {
    switch (why) {
      case "behind":
        return "在候选队列里，但不是第一个";
      case "back":
        return "曾是 Leader；会话过期后重新排到队尾";
      case "waits":
        return "在队列里等待再次轮到自己";
      case "gone":
        return "已离开队列";
      case "outside":
        return "不在候选队列里";
      default:
        return sessions.away(why);
    }
  },
};

function closes(command: unknown): string | undefined {
  const { close } = (command ?? {}) as { readonly close?: readonly number[] };
  return close && `${servers(close)} 退出选举`;
}
