import { respondingSids, unidentifiedResponders } from "../../analysis/status-responses.ts";
import { compareZnodeCounts } from "../../analysis/znode-counts.ts";
import type { Rule } from "../../engine/rule.ts";
import type { StatusMode } from "../../evidence/status-responses.ts";
import { findingFromFiles } from "../../facts/facts.ts";

export const znodesDifferRule: Rule<"znodes-differ"> = {
  kind: "znodes-differ",
  summary:
    "A server has a different number of znodes than most other servers, although they all report the same zxid. If " +
    "no number is the most common, the leader's number counts as right.",
  severities: ["error"],
  needs: ["status output"],
  basis: "observed",
  check({ answers }) {
    const counts = answers.flatMap(({ sid, host, mode, zxid, nodes, release }) =>
      nodes && zxid !== null && memberModes.has(mode)
        ? [{ sid, host, zxid, ...nodes, release, isLeader: mode === "leader" }]
        : [],
    );
    return compareZnodeCounts(counts).map(({ differing, usual }) => {
      const [{ count, zxid }] = differing;
      const hosts = unidentifiedResponders(differing);
      const evidence = [...differing, usual].map((one) => one.evidence);
      const detail = { kind: "znodes-differ", hosts, nodes: count, usual: usual.count, zxid } as const;
      return findingFromFiles("error", respondingSids(differing), evidence, detail);
    });
  },
};

const memberModes: ReadonlySet<StatusMode> = new Set<StatusMode>(["leader", "follower", "observer"]);
