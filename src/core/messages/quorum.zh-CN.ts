import { type GroupSupport, listHeavyVoters } from "../trace/cluster/quorum.ts";
import type { TraceServer } from "../trace/format/events.ts";
import type { Stuck } from "../trace/trackers/stuck-servers.ts";
import { formatShortfall, servers } from "./grammar.zh-CN.ts";

export function describeWeights(all: readonly TraceServer[]): string {
  const texts = listHeavyVoters(all).map(({ sids, weight }) => `${servers(sids)} 的权重为 ${weight}`);
  return texts.length === 0 ? "" : `${texts.join("，")}；默认权重为 1。`;
}

export function describeGroups(groups: readonly GroupSupport[] | undefined): string {
  if (!groups) return "";
  const whose = (group: number) => (groups.length > 1 ? `组 ${group} 的` : "");
  const texts = groups.map(({ group, have, need, of }) => `${whose(group)}权重为 ${have}/${of}，需要 ${need}`);
  return `（${texts.join("；")}）`;
}

export function describeStuck({ sids, obstacle }: Stuck, isPast = false): string {
  const stays = `${servers(sids)} ${isPast ? "当时" : "仍"}处于 LOOKING：`;
  switch (obstacle.kind) {
    case "unreachable":
      return `${stays}连不上 Leader S${obstacle.leader}。`;
    case "unconfirmed":
      return `${stays}须有过半的其他服务器确认 S${obstacle.leader} 是 Leader，而能连上的服务器不够。`;
    case "ahead":
      return `${stays}已接受的 epoch 比 Leader S${obstacle.leader} 的更大，所以无法跟随。`;
    case "not-joined":
      return `${stays}还没有跟随 Leader S${obstacle.leader}。`;
    case "too-few":
    case "side": {
      const { have, need, of } = obstacle.support;
      const who = `${obstacle.kind === "side" ? "所在一侧" : ""}正在运行的服务器`;
      if (obstacle.groups?.length === 1) return `${stays}${who}权重不足${describeGroups(obstacle.groups)}。`;
      return obstacle.groups
        ? `${stays}${who}在 ${of} 组中只有 ${have} 组的权重过半，需要 ${need} 组${describeGroups(obstacle.groups)}。`
        : `${stays}${who}${formatShortfall(obstacle.support)}，需要 ${need} 票。`;
    }
  }
}
