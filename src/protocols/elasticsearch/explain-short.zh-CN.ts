import { texts as electionTable } from "../../messages/election-table.zh-CN.ts";
import { servers } from "../../messages/grammar.zh-CN.ts";
import { parseSidList } from "../../trace/trackers/leadership-tracker.ts";
import type { ShortFactMessages } from "../presenter.ts";
import { texts as inTable } from "./election-table.zh-CN.ts";
import type { ZenFact } from "./explain/explanation-types.ts";

export const texts: ShortFactMessages<ZenFact> = {
  ...inTable.reasons,
  master({ sid, sees, newest, alike, need, eligible }) {
    if (sees.length === 1) return `master 是 S${sid}：它看不到其他有 master 资格的节点，而 1 个节点就够。`;
    const rule =
      newest === undefined ? `${alike ? "集群状态同样新，" : ""}它的 id 最小` : `它的集群状态最新（版本 ${newest}）`;
    return `master 是 S${sid}：互相可见的 ${servers(sees)} 中，${rule}。${eligible} 个有 master 资格的节点中需要 ${need} 个。`;
  },
  stays: ({ sid }) => `master 仍是 S${sid}：有 master 时不会选举。`,
  two: ({ sides, need, majority }) =>
    `同时有 ${sides.length} 个 master：${servers(sides.map(({ master }) => master))}。${need < majority ? `网络分区后，每一边都有所需的 ${need} 个节点。` : "其中一个 master 还没有发现其他节点已不再跟随它。"}`,
  nobody: ({ most, need, eligible }) =>
    most >= need
      ? "没有 master：互相可见的节点够多，但到最后还没有选出来。"
      : need === 1
        ? "没有 master：没有在线的、有 master 资格的节点。"
        : `没有 master：${eligible} 个有 master 资格的节点中，需要 ${need} 个互相可见，而最多只有 ${most} 个。`,
  step: ({ action }) =>
    `${Array.isArray(action["partition"]) ? electionTable.sides(action["partition"].map(parseSidList)) : electionTable.step(action, undefined)}。`,
  started: () => undefined,
  removed: () => undefined,
  elected: ({ sid, have }) =>
    have === 1 ? `S${sid} 成为 master。` : `连它自己共 ${have} 个节点加入 S${sid}，它成为 master。`,
  joined: () => undefined,
  sides: () => undefined,
  today: () => "Elasticsearch 7 起改用另一种算法：每个节点在一个 term 里只投一票，master 须获得过半选票。",
  default: () => undefined,
  "left-out": () => undefined,
};
