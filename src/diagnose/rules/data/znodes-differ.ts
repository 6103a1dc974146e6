import { sidsOf } from "../../../trace/cluster/sids.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import type { StatusMode, StatusResponse } from "../../evidence/status/status-response.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import type { Finding } from "../../model/finding.ts";

/** What an answer says of how many znodes a server holds, and after which write. */
interface Count extends Pick<StatusResponse, "sid" | "host" | "mode"> {
  readonly zxid: string;
  readonly nodes: NonNullable<StatusResponse["nodes"]>;
}

const members: ReadonlySet<StatusMode> = new Set<StatusMode>(["leader", "follower", "observer"]);

/** Servers that hold more or fewer znodes than their leader after the same last write: their data are not the same. */
export function znodeCountFindings({ answers }: Facts): Finding[] {
  const counts = answers.flatMap(({ sid, host, mode, zxid, nodes }): Count[] =>
    nodes && zxid !== null && members.has(mode) ? [{ sid, host, mode, zxid, nodes }] : [],
  );
  return groupBy(counts, ({ zxid }) => zxid).flatMap((group) => {
    const usual = usualOf(group);
    const odd = group.filter(({ nodes }) => nodes.count !== usual.nodes.count);
    return groupBy(odd, countOf).map((alike) => {
      const [{ nodes, zxid }] = alike;
      const sids = sidsOf(alike.flatMap(({ sid }) => (sid === undefined ? [] : [{ sid }])));
      const hosts = alike.flatMap(({ sid, host }) => (sid === undefined && host !== "" ? [host] : []));
      const evidence = [...alike, usual].map((one) => one.nodes.evidence);
      const detail = { kind: "znodes-differ", hosts, nodes: nodes.count, usual: usual.nodes.count, zxid } as const;
      return findingFromFiles("error", sids, evidence, detail);
    });
  });
}

/** That of the leader, or one that most have. */
function usualOf(group: readonly [Count, ...Count[]]): Count {
  const alike = groupBy(group, countOf).toSorted((a, b) => b.length - a.length);
  return group.find(({ mode }) => mode === "leader") ?? alike[0]?.[0] ?? group[0];
}

function countOf({ nodes }: Count): string {
  return String(nodes.count);
}
