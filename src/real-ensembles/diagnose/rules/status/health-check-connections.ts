import { groupBy, sidsOf } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { type Facts, findingFromLogs } from "../../facts/facts.ts";
import { areAllNotes, type FindingOf } from "../../model/finding.ts";
import type { ProbedPort } from "../../model/finding-types/status.ts";
import type { Occurrence } from "../../model/occurrence.ts";

export const probedRule: Rule<"probed"> = {
  kind: "probed",
  summary:
    "A program, probably a health check, connects to a server's port and disconnects without sending data. " +
    "`diagnose` reports this only if it finds no error and no warning.",
  severities: ["note"],
  needs: ["server logs"],
  basis: "inferred",
  stage: "late",
  // Health checks are harmless, and must not distract from a real problem.
  check: (facts, { all }) => (areAllNotes(all) ? findProbes(facts) : []),
};

const minProbes = 3;

interface Probed extends Occurrence {
  readonly sid: number;
  readonly port: ProbedPort;
}

function findProbes({ tallies, logs }: Facts): FindingOf<"probed">[] {
  const hangsUp = ({ cause }: { readonly cause: string }) => /EOFException|Connection reset/.test(cause);
  const elections = tallies.of("challenge").filter(hangsUp);
  const clients = tallies.of("netty-exception").filter(({ cause }) => /NullPointerException/.test(cause));
  // A log at level WARN does not record received ids, so its stack traces must show that none arrived (`areSure`).
  const quorums = logs.flatMap(({ sid, roles, logsState }) => {
    const seen = roles.followers.unidentifiedConnections;
    return seen && (logsState || seen.areSure) ? [{ ...seen, sid }] : [];
  });
  const at = (port: ProbedPort, seen: readonly (Occurrence & { sid: number })[]): Probed[] =>
    seen.map((one) => ({ ...one, port }));
  const all = [...at("election", elections), ...at("quorum", quorums), ...at("client", clients)];
  const frequent = groupBy(all, ({ port, sid }) => `${port} ${sid}`).filter(
    // On the client port, even one check logs a NullPointerException, which worries users.
    (group) => group[0].port === "client" || group.reduce((sum, { count }) => sum + count, 0) >= minProbes,
  );
  const isOfClients = ({ port }: Probed) => port === "client";
  return groupBy(frequent.flat(), (one) => String(isOfClients(one))).map((group) => {
    const ports = [...new Set(group.map(({ port }) => port))];
    return findingFromLogs("note", sidsOf(group), group, { kind: "probed", ports });
  });
}
