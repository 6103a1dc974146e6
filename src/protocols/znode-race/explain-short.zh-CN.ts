import { formatThousands } from "../../messages/format-numbers.ts";
import { servers } from "../../messages/grammar.zh-CN.ts";
import { texts as sessions } from "../zookeeper-clients/explain-short.zh-CN.ts";
import type { RaceShortMessages } from "./explain-short.en.ts";

export const texts: RaceShortMessages = {
  facts: {
    ...sessions.facts,
    leads({ leader, tried, partitions, led }) {
      const what = partitions === 1 ? "是 Leader" : `是分区 1 的 Leader，${partitions} 个分区中共领导 ${led} 个`;
      if (tried === 0) return `S${leader} ${what}：它的 znode 从未消失。`;
      if (tried === 1) return `S${leader} ${what}：只有它尝试创建 znode。`;
      return `S${leader} ${what}：${formatThousands(tried)} 台服务器争抢创建 Leader 的 znode，它的请求最先到达。结果是随机的：换一个 --seed，可能是另一台。`;
    },
    herd({ fired, partitions, woken }, isNew) {
      const many =
        partitions === 1 || fired !== partitions * woken.length
          ? ""
          : `（${partitions} 个分区 × ${woken.length} 台服务器）`;
      const name = fired > 1 && isNew("herd") ? "，这就是羊群效应（惊群）" : "";
      return `${formatThousands(fired)} 个 watch ${fired === 1 ? "触发" : "同时触发"}${many}，唤醒 ${servers(woken)}${name}。`;
    },
    race({ order, winner }) {
      const late = order.filter((sid) => sid !== winner);
      if (winner === null) return `${servers(order)} 尝试创建 znode，但它已经存在。`;
      if (late.length === 0) return `S${winner} 创建了 znode。`;
      return `S${winner} 的请求最先到达，创建了 znode；${servers(late)} 晚了（NodeExists）。`;
    },
    spread({ won, tried, refused }) {
      if (won.length === 0) return undefined;
      const shares = won.map(([sid, partitions]) => `S${sid} 抢到 ${partitions} 个分区`).join("，");
      return `${shares}。${formatThousands(tried)} 个创建请求中，有 ${formatThousands(refused)} 个因 znode 已存在而失败。`;
    },
    views: () => undefined,
    load: ({ messages, replicas, partitions }) =>
      partitions === 1
        ? undefined
        : `这次争抢共产生 ${formatThousands(messages)} 条消息，各服务器重新设置了 ${formatThousands(partitions * replicas)} 个 watch。`,
    choice: () => "如何避免羊群效应：各自只 watch 排在前面的那一台，Curator 就是这样（--protocol curator）。",
    kafka: () => undefined,
  },
  why: (why) => {
    switch (why) {
      case "late":
        return "请求到得晚";
      case "before":
        return "曾是 Leader，直到会话过期";
      case "taken":
        return "znode 已被其他服务器创建";
      default:
        return sessions.away(why);
    }
  },
};
