import { groupBy } from "../../../../core/lists.ts";
import { isCutOffFromHealthyServers } from "../../analysis/client-failures.ts";
import type { CauseContext, Rule } from "../../engine/rule.ts";
import { type ClientLog, matchExpiredSession } from "../../evidence/client-log.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import type { Finding, FindingOf } from "../../model/finding.ts";
import { isClientFault } from "../../model/finding-types/clients.ts";
import { isLoopbackAddress } from "../../parse/addresses.ts";

export const clientLogRule: Rule<"client-log"> = {
  kind: "client-log",
  summary: "The log of a client, such as Kafka, shows a problem with ZooKeeper.",
  severities: ["error", "warning", "note"],
  needs: ["client logs"],
  basis: "observed",
  check: (facts) => [...findClientErrors(facts.clients, facts), ...findEndedPauses(facts)],
  isRedundant: (finding, facts, reported) =>
    finding.severity === "note" &&
    !finding.past &&
    (isCutOffFromHealthyServers(finding, facts, reported) ||
      facts.logs.some(({ first }) => finding.evidence.some(({ file }) => file === first.file))),
  causedBy: [
    {
      anyOf: "all",
      because: "The servers report the fault that the client sees from outside.",
      when: isReportedByServer,
    },
  ],
};

function isReportedByServer(
  { trouble, severity }: FindingOf<"client-log">,
  cause: Finding,
  { hasTag }: CauseContext,
): boolean {
  if (cause.kind === "client-log") return false;
  // Of the other protocols, a ZooKeeper client can only speak TLS.
  if (cause.kind === "other-protocol" && cause.speaks !== "tls") return false;
  if (cause.kind === "fips-digest" && cause.onlyClients) return trouble === "unknown-user";
  if (trouble === "unknown-user")
    return cause.kind === "client-refused" || (cause.kind === "mishap" && isLoginError(cause));
  // Docker stops resolving a container's name when the container stops.
  if (trouble === "unresolved")
    return cause.severity === "error" && (hasTag(cause, "process-down") || cause.kind === "not-running");
  const affectsClients = cause.severity === "error" || cause.first !== null || cause.kind === "killed-by-hand";
  return severity === "note" && !isClientFault(trouble) && affectsClients;
}

function findEndedPauses(facts: Facts): FindingOf<"client-log">[] {
  return findClientErrors(facts.endedPauses, facts).map((finding) => ({ ...finding, severity: "note", past: true }));
}

function findClientErrors(clients: readonly ClientLog[], { expired }: Facts): FindingOf<"client-log">[] {
  return groupBy(withoutProxied(clients), ({ trouble, hadSession }) => `${trouble} ${hadSession}`).map((group) => {
    const servers = [...new Set(group.flatMap((one) => one.servers))];
    const expiredSession = group.map((one) => matchExpiredSession(one, expired)).find(Boolean);
    const evidence = [...group.map((one) => one.evidence), ...(expiredSession ? [expiredSession.evidence] : [])];
    const [{ trouble, speaks, hadSession }] = group;
    const isCauseKnown = isClientFault(trouble);
    const severityOfEffect = expiredSession ? "warning" : "note";
    const severity = isCauseKnown ? "error" : severityOfEffect;
    const durations = {
      ...(expiredSession && !isCauseKnown && { expiredMs: expiredSession.timeoutMs }),
      ...(trouble === "paused" && { pausedMs: Math.max(...group.map(({ pausedMs }) => pausedMs ?? 0)) }),
    };
    return findingFromFiles(severity, [], evidence, {
      kind: "client-log",
      trouble,
      servers,
      speaks,
      hadSession,
      ...durations,
    });
  });
}

/** In Strimzi's pods, a client connects through a proxy on localhost. Only the proxy's log shows why it fails. */
function withoutProxied(clients: readonly ClientLog[]): readonly ClientLog[] {
  const usesLocalProxy = ({ trouble, servers }: ClientLog) =>
    /^(?:silent|closed)$/.test(trouble) && servers.length > 0 && servers.every(isLoopbackAddress);
  const isProxy = ({ trouble, servers }: ClientLog) =>
    /^(?:refused|unreached|unresolved)$/.test(trouble) && servers.some((one) => !isLoopbackAddress(one));
  return clients.some(isProxy) ? clients.filter((one) => !usesLocalProxy(one)) : clients;
}

function isLoginError({ what }: FindingOf<"mishap">): boolean {
  return what === "user-unknown" || what === "no-login";
}
