import { duration, servers } from "../../messages/grammar.zh-CN.ts";
import type { ZenElectionTableMessages } from "./election-table.en.ts";

const lostMasterReasons = {
  "master-crashed": () => "连接断开",
  "master-silent": (tries: number) => `${tries === 1 ? "一次 ping " : `连续 ${tries} 次 ping `}都没有得到应答`,
  "no-longer-master": () => "对方说自己已不是 master",
  "not-in-cluster": () => "对方已把它移出集群",
};

export const steppedDown = {
  "not-enough-nodes": (have: number, need: number) => `连它自己，有 master 资格的节点只剩 ${have} 个，需要 ${need} 个`,
  "failed-to-publish": (have: number, need: number) => `只有 ${have} 个节点确认了它的集群状态，需要 ${need} 个`,
  "older-state": () => "另一个 master 的集群状态较新",
  "told-to": () => "另一个 master 要求它退位",
};

export const texts: ZenElectionTableMessages = {
  seen: "可见",
  count: (have, of, check) => `${have}/${of}${check === undefined ? "" : " 足够"}`,
  attempts: (first, last) => (first === last ? `第 ${first} 次` : `第 ${first} 到 ${last} 次`),

  master: "MASTER",
  follows: "跟随",
  followsWhom: (master) => `跟随 S${master}`,
  pings: "ping",
  chooses: (sid) => `选 S${sid}`,
  nobody: "不够",

  needed: (eligible, need, byVersion) =>
    `${eligible} 个有 master 资格的节点，${need === 1 ? "只要 1 个就够" : `需要 ${need} 个互相可见`}（minimum_master_nodes）。没有 master 的节点 ping 其他节点：${byVersion ? "集群状态最新者当选；相同时，id 最小者当选" : "id 最小者当选"}。`,

  reasons: {
    lost: ({ sids, master, why, afterMs, tries }) =>
      why === "no-longer-master"
        ? undefined
        : `${servers(sids)} ${afterMs === 0 ? "" : `在 ${duration(afterMs)}后`}放弃 master S${master}：${lostMasterReasons[why](tries)}。`,
    "stepped-down"({ sid, why, have, need }, isNew) {
      if (why === "not-enough-nodes") isNew("too few");
      return `S${sid} 不再是 master：${steppedDown[why](have, need)}。`;
    },
    round({ sids, sees, versions, chosen, why, need }, isNew) {
      if (why === "too-few" && !isNew("too few")) return undefined;
      if (why === "too-few") {
        const dataOnly = sids.filter((sid) => !sees.includes(sid));
        return `${servers(sids)} 只看到 ${sees.length} 个有 master 资格的节点，需要 ${need} 个：选不出 master。${dataOnly.length === 0 ? "" : `${servers(dataOnly)} 没有 master 资格。`}`;
      }
      if (chosen === null || why === "unreachable" || !isNew(`${why} ${chosen}`)) return undefined;
      if (why === "named") return `${servers(sids)} 得知 master 是 S${chosen}，于是加入。`;
      if (sees.length === 1) return `S${chosen} 看不到其他有 master 资格的节点，于是选自己：1 个节点就够。`;
      const newest = versions[sees.indexOf(chosen)] ?? 0;
      const isLowest = chosen === Math.min(...sees);
      if (isLowest && newest === Math.max(...versions) && newest > Math.min(...versions))
        return `互相可见的 ${servers(sees)} 中，S${chosen} 的集群状态最新（版本 ${newest}），id 也最小。`;
      return isLowest
        ? `互相可见的 ${servers(sees)} 中，S${chosen} 的 id 最小（选举需要 ${need} 个节点）。`
        : `互相可见的 ${servers(sees)} 中，S${chosen} 的集群状态最新，版本 ${newest}。`;
    },
    "another-master": ({ sid, other, yields }) => `master S${sid} 和 S${other} 发现了对方：S${yields} 必须退位。`,
    unaware: ({ masters }) => `${servers(masters)} 始终不知道对方：master 只 ping 自己集群里的节点。`,
    overlap: ({ need, majority, eligible }, isNew) =>
      need < majority && isNew("split brain")
        ? `minimum_master_nodes 只有 ${need}，网络分区的两边都能有 master。设为 ${majority}（${eligible} 个节点的过半数）即可避免。`
        : undefined,
  },
};
