import {
  findCorrectClientPorts,
  isCutOffFromHealthyServers,
  loggedClientPorts,
} from "../../analysis/client-failures.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromFiles } from "../../facts/facts.ts";
import { ofKind } from "../../model/finding.ts";

export const clientCutOffRule: Rule<"client-cut-off"> = {
  kind: "client-cut-off",
  summary: "A client cannot connect, although the servers are healthy.",
  severities: ["error"],
  needs: ["client logs"],
  basis: "inferred",
  stage: "late",
  check: (facts, { reported }) =>
    ofKind("client-log", reported)
      .filter((client) => isCutOffFromHealthyServers(client, facts, reported))
      .map((client) => {
        const { trouble, servers, evidence } = client;
        const listens = findCorrectClientPorts(client, loggedClientPorts(facts));
        return findingFromFiles("error", [], evidence, { kind: "client-cut-off", trouble, servers, listens });
      }),
};
