import { sidsOf } from "../../../../core/lists.ts";
import { isKnownSid } from "../../../logs/membership/member.ts";
import { isSaslError, kerberosReason } from "../../analysis/handshake-failures.ts";
import type { Rule } from "../../engine/rule.ts";
import { type Facts, findingFromLogs } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";
import { ipOf } from "../../parse/addresses.ts";
import { exceptionMessageOf } from "../../parse/java-errors.ts";

export const saslRefusedRule: Rule<"sasl-refused"> = {
  kind: "sasl-refused",
  summary: "A server that requires SASL rejects another server.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "observed",
  rank: "link",
  tags: ["link-broken"],
  endsBy: ["contact"],
  check: findSaslRefusals,
  servers: { involved: ({ sids, peer }) => (peer === null ? sids : [...sids, peer]) },
};

function findSaslRefusals(facts: Facts): FindingOf<"sasl-refused">[] {
  const { tallies, logs, members } = facts;
  const refused = tallies.of("sasl-refused");
  if (refused.length === 0) return [];
  const addresses = tallies.of("sasl-refused", "turned-away").flatMap(({ args }) => args["address"] ?? []);
  const hosts = [...new Set(addresses.map(ipOf))];
  const refusing = sidsOf(refused);
  const misconfigured = findMisconfiguredServer(facts);
  // A server with wrong SASL settings can fail in both directions. The `sasl-failed` rule already reports it.
  const failed = tallies.of("sasl-failed").filter((one) => isSaslError(one) && one.sid === misconfigured);
  if (failed.length > 1 && refusing.every((sid) => sid === misconfigured)) return [];
  // A rejected server cannot join the ensemble, so it is still LOOKING.
  const candidates = logs.filter(({ sid, looking }) => looking !== undefined && !refusing.includes(sid));
  const onlyCandidate = new Set(sidsOf(candidates)).size === 1 ? (candidates[0]?.sid ?? null) : null;
  const peer = refusing.some((sid) => sid !== misconfigured) ? (misconfigured ?? onlyCandidate) : onlyCandidate;
  const observes = peer !== null && members.has(peer) && !members.participants.includes(peer);
  const unlistedPrincipals = tallies.of("sasl-stranger");
  const principal = unlistedPrincipals[0]?.args["principal"] ?? null;
  const authError = refused.map(({ cause }) => cause).find((cause) => /GSS|DIGEST-MD5/.test(cause));
  const reason = authError === undefined ? null : (kerberosReason(authError) ?? exceptionMessageOf(authError));
  const detail = { kind: "sasl-refused", peer, addresses: hosts, observes, principal, reason } as const;
  const refusalsByOthers = refused.filter(({ sid }) => sid !== peer);
  return [findingFromLogs("error", sidsOf(refusalsByOthers), [...unlistedPrincipals, ...refusalsByOthers], detail)];
}

function findMisconfiguredServer({ tallies, logs }: Facts): number | undefined {
  const pairs = tallies
    .of("sasl-failed")
    .filter(isSaslError)
    .map(({ sid, args }) => [sid, Number(args["to"])]);
  const inEveryFailure = [...new Set(pairs.flat())].filter(
    (sid) => isKnownSid(sid) && pairs.every((pair) => pair.includes(sid)),
  );
  const looking = sidsOf(logs.filter((log) => log.looking !== undefined));
  const hasLeader = logs.some(({ sid, state }) => state !== undefined && state !== "LOOKING" && !looking.includes(sid));
  const leftOut = hasLeader ? looking : [];
  const isAmbiguous = inEveryFailure.length > 1 || pairs.length === 0;
  const [first, ...others] = isAmbiguous ? leftOut : inEveryFailure;
  return others.length === 0 ? first : undefined;
}
