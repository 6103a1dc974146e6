import { groupBy, sidsOf, sortUnique } from "../../../../core/lists.ts";
import { isKnownSid } from "../../../logs/membership/member.ts";
import { sharesServer } from "../../analysis/causes.ts";
import { connectionFindings, findRepairedLinks } from "../../analysis/failed-connections.ts";
import { findCertificateRefusals, isCertificateProblem, type Refusal } from "../../analysis/handshake-failures.ts";
import type { Rule } from "../../engine/rule.ts";
import { type Facts, findingFromLogs, findingsOf } from "../../facts/facts.ts";
import { connectedSince } from "../../facts/history.ts";
import { listFailedConnections } from "../../facts/logs.ts";
import { type Finding, type FindingOf, includesAll, sidsAndPeers } from "../../model/finding.ts";
import type { Certificate } from "../../model/finding-types/handshake.ts";
import { classifyTlsError, isCutHandshake, parseValidityDate } from "../../parse/java-errors.ts";

export const tlsRule: Rule<"tls"> = {
  kind: "tls",
  summary: "TLS between servers fails.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "observed",
  rank: "link",
  tags: ["link-broken", "names-first-server"],
  endsBy: ["contact"],
  check: (facts) => {
    const outgoing = [...findingsOf("tls", connectionFindings, facts), ...findRejectedCertificates(facts)];
    const lasting = outgoing.length > 0 ? outgoing : findFailedIncomingHandshakes(facts);
    return [...lasting, ...findingsOf("tls", findRepairedLinks, facts)];
  },
  servers: {
    involved: ({ sids, peers, certificate }) => [...sids, ...peers, ...(certificate?.of ?? [])],
    absent: ({ certificate, peers }) => (certificate ? serversExcludedByCertificate(certificate) : peers),
  },
  causedBy: [
    { kind: "tls-differs", because: "Only some servers use TLS.", when: sharesServer },
    {
      kind: "key-store",
      because: "A server without a usable key aborts every handshake.",
      when: (effect, cause, context) =>
        /^(?:other|version)$/.test(effect.problem) && context.involves(cause, sidsAndPeers(effect)),
    },
  ],
  explains: [
    {
      kinds: [
        "unreachable",
        "tls",
        "cannot-follow",
        "no-quorum",
        "left-out",
        "one-way",
        "wildcard-address",
        "ends-at-once",
        "bad-greeting",
      ],
      because: "A server whose certificate is rejected cannot talk to the others.",
      when: isCausedByCertificate,
    },
  ],
};

function findRejectedCertificates(facts: Facts): FindingOf<"tls">[] {
  const all = facts.logs.flatMap(findCertificateRefusals).filter((one) => isOngoing(one, facts));
  const wrongHostName = all.filter(({ problem }) => problem === "name");
  // This message gives the host, but no server id.
  const unverified = facts.tallies.of("host-unverified").flatMap((tally): Refusal[] => {
    if (wrongHostName.some(({ loggedBy }) => loggedBy === tally.sid)) return [];
    // Since ZooKeeper 3.9.4, "Failed to verify host" can also be about a client's certificate.
    const clients = facts.logs.flatMap(({ stream, peers: { tls } }) => (stream === tally.stream ? tls.clients : []));
    if (clients.some(({ exceptionText }) => classifyTlsError(exceptionText) === "name")) return [];
    const { sid, args, cause } = tally;
    const address = args["host"];
    return [
      {
        problem: "name",
        certificateOwner: null,
        rejectedBy: sid,
        loggedBy: sid,
        to: null,
        address,
        exceptionText: cause,
        seen: tally,
        reasons: [],
      },
    ];
  });
  const known = addReasons([...all, ...unverified]);
  return groupBy([...known, ...findLostAlerts(known, facts)], ({ problem }) => problem).map((group) =>
    toTlsFinding(group, facts),
  );
}

/**
 * A server that rejects a certificate sends an alert, and closes the connection. With TLS 1.2, the caller is usually
 * still writing, and then logs only a broken pipe. That counts as a rejection if another handshake did get an alert.
 */
function findLostAlerts(refusals: readonly Refusal[], { logs }: Facts): Refusal[] {
  if (!refusals.some(({ problem }) => problem === "refused")) return [];
  return listFailedConnections(logs).flatMap(({ log: { sid }, peer, address, seen }): Refusal[] => {
    const isKnown = refusals.some(({ loggedBy, to }) => loggedBy === sid && to === peer);
    if (isKnown || !isCutHandshake(seen.last.text)) return [];
    const ends = { certificateOwner: sid, rejectedBy: peer, loggedBy: sid, to: peer };
    return [{ problem: "refused", ...ends, address, exceptionText: "", seen, reasons: [] }];
  });
}

/** A refusal that names no peer may be about any voter. Both ports use the same certificate. */
function isOngoing({ rejectedBy, certificateOwner, loggedBy, seen }: Refusal, facts: Facts): boolean {
  if (rejectedBy !== null && certificateOwner !== null) return true;
  const others = facts.members.participants.filter((sid) => sid !== loggedBy);
  return others.length === 0 || !others.every((peer) => connectedSince(loggedBy, peer, seen.last.ms ?? 0, facts));
}

/** Often only one end of a connection logs the reason, such as "expired", so it is copied to the other end. */
function addReasons(all: readonly Refusal[]): Refusal[] {
  const isReasonOf = (why: Refusal, one: Refusal) =>
    why.problem !== "refused" &&
    (why.certificateOwner === null || why.certificateOwner === one.certificateOwner) &&
    (why.rejectedBy === null ||
      one.rejectedBy === null ||
      why.rejectedBy === one.rejectedBy ||
      why.certificateOwner !== null);
  const reasonOf = (one: Refusal) => (one.problem === "refused" ? all.find((why) => isReasonOf(why, one)) : undefined);
  return all.map((one) => {
    const why = reasonOf(one);
    if (why) return { ...one, problem: why.problem, exceptionText: why.exceptionText };
    const refused = one.certificateOwner === null ? all.find((other) => reasonOf(other) === one) : undefined;
    return refused ? { ...one, certificateOwner: refused.certificateOwner } : one;
  });
}

function toTlsFinding(group: readonly [Refusal, ...Refusal[]], facts: Facts): FindingOf<"tls"> {
  const outgoing = group.filter(({ to }) => to !== null);
  const ordered = [...outgoing, ...group.filter(({ to }) => to === null)];
  const sids = sortUnique((outgoing.length > 0 ? outgoing : group).map(({ loggedBy }) => loggedBy));
  const peers = sortUnique(outgoing.flatMap(({ to }) => to ?? []));
  const [{ problem, address = "" }] = group;
  const certificate = summarizeCertificate(group);
  const standing = facts.members.standing(serversExcludedByCertificate(certificate));
  const detail = { kind: "tls", peer: peers[0] ?? null, peers, address, problem, certificate, standing } as const;
  const seen = ordered.map((one) => one.seen);
  const lines = ordered.flatMap((one) => [one.seen.first, ...one.reasons.map(({ first }) => first)]);
  return { ...findingFromLogs("error", sids, seen, detail), evidence: lines.slice(0, 3) };
}

function summarizeCertificate(group: readonly Refusal[]): Certificate {
  const isKnown = (sid: number | null): sid is number => sid !== null && isKnownSid(sid);
  const pairs = group.map(({ certificateOwner, rejectedBy }) => ({ of: certificateOwner, by: rejectedBy }));
  // The only server that is involved in all failures is probably the misconfigured one.
  const inEveryFailure = sortUnique(pairs.flatMap(({ of, by }) => [of, by]).filter(isKnown)).filter((sid) =>
    pairs.every(({ of, by }) => of === sid || by === sid),
  );
  const [suspect] = inEveryFailure.length === 1 && group[0]?.problem === "untrusted" ? inEveryFailure : [];
  const reported =
    suspect !== undefined && pairs.some(({ of }) => of === suspect) ? pairs.filter(({ of }) => of === suspect) : pairs;
  const times = group.map(({ exceptionText }) => parseValidityDate(exceptionText));
  return {
    of: sortUnique(reported.flatMap(({ of }) => of ?? []).filter(isKnown)),
    by: sortUnique(reported.flatMap(({ by }) => by ?? []).filter(isKnown)),
    ends: times.find(({ ends }) => ends !== null)?.ends ?? null,
    begins: times.find(({ begins }) => begins !== null)?.begins ?? null,
  };
}

function serversExcludedByCertificate({ of, by, ends }: Certificate): readonly number[] {
  // If one server rejects several certificates and no expiry is logged, blame that server instead of the owners.
  return by.length === 1 && of.length > 1 && ends === null ? by : of;
}

function isCausedByCertificate(one: Finding, other: FindingOf<"tls">): boolean {
  if (!other.certificate) return false;
  const excluded = serversExcludedByCertificate(other.certificate);
  const areExcluded = (sids: readonly number[]) => sids.length > 0 && includesAll(excluded, sids);
  if (one.kind === "unreachable") {
    // The peer is already reported as left out of the ensemble.
    if (one.cause === "refused") return areExcluded(one.peers);
    return one.cause === "other" && (areExcluded(one.sids) || areExcluded(one.peers));
  }
  if (one.kind === "tls" && one.problem !== "other") return false;
  if (one.kind === "cannot-follow") return one.cause === "tls" || (one.cause === "closed" && areExcluded(one.sids));
  // The logs may show who rejected a certificate, but not who owns it.
  const { of, by } = other.certificate;
  if (of.length === 0 && one.sids.length > 0 && includesAll(by, one.sids)) return true;
  return areExcluded(one.sids) || ("peers" in one && areExcluded(one.peers));
}

/** The log does not show which peer opened the connection. */
function findFailedIncomingHandshakes({ tallies, members }: Facts): FindingOf<"tls">[] {
  const refused = tallies
    .of("challenge")
    .filter(({ cause }) => /SSL|[Cc]ertificate/.test(cause) && !isCertificateProblem(classifyTlsError(cause)));
  return groupBy(refused, ({ cause }) => classifyTlsError(cause)).map((group) => {
    const detail = {
      peer: null,
      peers: [],
      address: "",
      problem: classifyTlsError(group[0].cause),
      certificate: null,
    } as const;
    return findingFromLogs("error", sidsOf(group), group, { kind: "tls", ...detail, standing: members.standing([]) });
  });
}
