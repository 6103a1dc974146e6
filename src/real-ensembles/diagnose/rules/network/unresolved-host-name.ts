import { isNoteBesideOthers, isSameServer, peersUnlessBrief, sharesServer } from "../../analysis/causes.ts";
import {
  connectionFindings,
  findBriefFailures,
  findRepairedLinks,
  findUnresolvedHosts,
} from "../../analysis/failed-connections.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";
import { type Finding, includesAll, sidsAndPeers } from "../../model/finding.ts";

export const unresolvedRule: Rule<"unresolved"> = {
  kind: "unresolved",
  summary: "A server cannot resolve the host name of another server.",
  severities: ["error", "note"],
  needs: ["server logs"],
  basis: "observed",
  rank: "link",
  tags: ["link-broken", "symptom-only", "names-first-server"],
  endsBy: ["contact", "restart", "closing-status"],
  check: (facts) => [
    ...findingsOf("unresolved", connectionFindings, facts),
    ...findingsOf("unresolved", findBriefFailures, facts),
    ...findingsOf("unresolved", findRepairedLinks, facts),
    ...findUnresolvedHosts(facts),
  ],
  isRedundant: isNoteBesideOthers,
  servers: { involved: sidsAndPeers, absent: peersUnlessBrief },
  causedBy: [
    {
      kind: "killed",
      because: "A container that is not running has no name.",
      when: (_effect, cause) => cause.by !== "probe",
      forAll: (effect) => effect.peers,
    },
    {
      kind: "killed",
      because: "A StatefulSet does not create a pod until the previous ones are ready.",
      when: (effect, _cause, context) =>
        effect.hosts.length > 0 && effect.hosts.every((host) => waitsForPod(host, context.others)),
    },
    {
      kind: "cannot-bind",
      because: "The name is the server's own.",
      when: (effect, cause, context) =>
        effect.peers.length === 0 &&
        effect.hosts.length === 1 &&
        cause.why === "unresolved" &&
        isSameServer(effect, cause, context),
    },
    {
      anyOf: ["no-such-host", "pods-unnamed"],
      errorsOnly: true,
      because: "The deployment files show why the names do not exist.",
      when: (effect, _cause, context) =>
        effect.hosts.length > 0 && includesAll(undefinedHosts(context.others), effect.hosts),
    },
    { kind: "duplicate-sid", because: "The server runs under another server's id.", when: sharesServer },
  ],
};

function undefinedHosts(findings: readonly Finding[]): string[] {
  return findings.flatMap((one) => (one.kind === "no-such-host" || one.kind === "pods-unnamed" ? one.hosts : []));
}

/** A pod has no DNS name while it is down. A StatefulSet starts its pods in order, so earlier pods count too. */
function waitsForPod(host: string, findings: readonly Finding[]): boolean {
  const parsePodName = (name: string) => /^(.+)-(\d{1,4})(?=[. ]|$)/.exec(name.split(".")[0] ?? "") ?? [];
  const [, set, ordinal] = parsePodName(host);
  if (set === undefined) return false;
  return findings.some((one) => {
    if (one.kind !== "killed" || one.by === "probe") return false;
    const [, other, before] = parsePodName(one.pod ?? "");
    // Without a pod name, assume that server 1 runs in pod 0.
    if (other === undefined) return one.sids.some((sid) => sid - 1 <= Number(ordinal));
    return other === set && Number(before) <= Number(ordinal);
  });
}
