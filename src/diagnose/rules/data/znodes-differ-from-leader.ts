import { groupBy, sidsOf } from "../../../trace/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import type { StatusMode, StatusResponse } from "../../evidence/status-responses.ts";
import { findingFromFiles } from "../../facts/facts.ts";

export const znodesDifferRule: Rule<"znodes-differ"> = {
  kind: "znodes-differ",
  summary: "A server has a different number of znodes than its leader at the same zxid.",
  severities: ["error"],
  needs: ["status output"],
  basis: "observed",
  check({ answers }) {
    const counts = answers.flatMap(({ sid, host, mode, zxid, nodes }): ZnodeCount[] =>
      nodes && zxid !== null && memberModes.has(mode) ? [{ sid, host, mode, zxid, nodes }] : [],
    );
    return groupBy(counts, ({ zxid }) => zxid).flatMap((group) => {
      const usual = referenceCount(group);
      const differing = group.filter(({ nodes }) => nodes.count !== usual.nodes.count);
      return groupBy(differing, countOf).map((sameCount) => {
        const [{ nodes, zxid }] = sameCount;
        const sids = sidsOf(sameCount.flatMap(({ sid }) => (sid === undefined ? [] : [{ sid }])));
        const hosts = sameCount.flatMap(({ sid, host }) => (sid === undefined && host !== undefined ? [host] : []));
        const evidence = [...sameCount, usual].map((one) => one.nodes.evidence);
        const detail = { kind: "znodes-differ", hosts, nodes: nodes.count, usual: usual.nodes.count, zxid } as const;
        return findingFromFiles("error", sids, evidence, detail);
      });
    });
  },
};

interface ZnodeCount extends Pick<StatusResponse, "sid" | "host" | "mode"> {
  readonly zxid: string;
  readonly nodes: NonNullable<StatusResponse["nodes"]>;
}

const memberModes: ReadonlySet<StatusMode> = new Set<StatusMode>(["leader", "follower", "observer"]);

function referenceCount(group: readonly [ZnodeCount, ...ZnodeCount[]]): ZnodeCount {
  const alike = groupBy(group, countOf).toSorted((a, b) => b.length - a.length);
  return group.find(({ mode }) => mode === "leader") ?? alike[0]?.[0] ?? group[0];
}

function countOf({ nodes }: ZnodeCount): string {
  return String(nodes.count);
}
