import { groupBy } from "../../../trace/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";

export const hostPortRule: Rule<"host-port"> = {
  kind: "host-port",
  summary: "In a Compose file, a client connects to another container at a port of the host.",
  severities: ["error"],
  needs: ["containers"],
  basis: "observed",
  check: findHostPortUses,
};

/** With the mapping `22181:2181`, another container must use 2181. Port 22181 exists only on the host. */
function findHostPortUses({ containers }: Facts): FindingOf<"host-port">[] {
  const all = containers.flatMap(({ wrongPortAddresses }) => wrongPortAddresses);
  return groupBy(all, ({ port }) => String(port)).map((group) => {
    const lines = group.map(({ evidence }) => evidence);
    const addresses = [...new Set(group.map(({ address }) => address))];
    return findingFromFiles("error", [], lines, { kind: "host-port", addresses, port: group[0].port });
  });
}
