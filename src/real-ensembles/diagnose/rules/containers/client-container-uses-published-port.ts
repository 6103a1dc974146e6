import { groupBy } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromFiles } from "../../facts/facts.ts";

export const hostPortRule: Rule<"host-port"> = {
  kind: "host-port",
  summary:
    "In a Compose file, a client connects to a ZooKeeper container at the port that is published on the Docker host.",
  severities: ["error"],
  needs: ["containers"],
  basis: "observed",
  // With the mapping `22181:2181`, another container must use 2181. Port 22181 exists only on the host.
  check({ containers }) {
    const all = containers.flatMap(({ wrongPortAddresses }) => wrongPortAddresses);
    return groupBy(all, ({ port }) => String(port)).map((group) => {
      const lines = group.map(({ evidence }) => evidence);
      const addresses = [...new Set(group.map(({ address }) => address))];
      return findingFromFiles("error", [], lines, { kind: "host-port", addresses, port: group[0].port });
    });
  },
};
