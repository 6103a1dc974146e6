/** Health checks and scanners that connect and hang up: ZooKeeper logs an exception for each, and takes no harm. */

import { sidsOf } from "../../../trace/cluster/sids.ts";
import { groupBy } from "../../../trace/view/group-by.ts";
import { type Facts, findingFromLogs } from "../../facts/facts.ts";
import type { Finding } from "../../model/finding.ts";
import type { ProbedPort } from "../../model/findings/clients.ts";
import type { Occurrence } from "../../model/occurrence.ts";

/** Whoever comes once may be a person, or a server that is just starting. */
const manyTimes = 3;

interface Probed extends Occurrence {
  readonly sid: number;
  readonly port: ProbedPort;
}

export function probeFindings({ tallies, logs }: Facts): Finding[] {
  const hangsUp = ({ cause }: { readonly cause: string }) => /EOFException|Connection reset/.test(cause);
  const elections = tallies.of("challenge").filter(hangsUp);
  const clients = tallies.of("netty-exception").filter(({ cause }) => /NullPointerException/.test(cause));
  // Without their stacks logs of warnings alone do not tell followers from strangers.
  const quorums = logs.flatMap(({ sid, service: { strangers }, saysState }) =>
    strangers && (saysState || strangers.areSure) ? [{ ...strangers, sid }] : [],
  );
  const at = (port: ProbedPort, seen: readonly (Occurrence & { sid: number })[]): Probed[] =>
    seen.map((one) => ({ ...one, port }));
  const all = [...at("election", elections), ...at("quorum", quorums), ...at("client", clients)];
  const many = groupBy(all, ({ port, sid }) => `${port} ${sid}`).filter(
    (group) => group.reduce((sum, { count }) => sum + count, 0) >= manyTimes,
  );
  const isOfClients = ({ port }: Probed) => port === "client";
  return groupBy(many.flat(), (one) => String(isOfClients(one))).map((group) => {
    const ports = [...new Set(group.map(({ port }) => port))];
    return findingFromLogs("note", sidsOf(group), group, { kind: "probed", ports });
  });
}
