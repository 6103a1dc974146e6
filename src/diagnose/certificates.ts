/** Certificates that servers do not accept from each other: one finding for all who suffer from the same. */

import { sortUnique } from "../trace/cluster/sids.ts";
import { groupBy } from "../trace/view/group-by.ts";
import type { ServerLog } from "./evidence/server-log/server-log.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "./facts/facts.ts";
import type { Finding } from "./model/finding.ts";
import type { Certificate, TlsProblem } from "./model/findings/connections.ts";
import type { Occurrence } from "./model/occurrence.ts";
import { isKnownSid } from "./model/server-id.ts";
import { classifyTlsError, isKeyStoreError, parseValidityDate } from "./parse/tls-errors.ts";

const ofCertificates: ReadonlySet<TlsProblem> = new Set<TlsProblem>(["time", "name", "untrusted", "refused"]);

export function isCertificateProblem(problem: TlsProblem): boolean {
  return ofCertificates.has(problem);
}

/** That a server refuses the certificate of another one. */
interface Refusal {
  readonly problem: TlsProblem;
  /** Whose it is, and who refuses it; null where nothing tells. */
  readonly of: number | null;
  readonly by: number | null;
  /** Whose log has it, and whom that one called; null where it was called. */
  readonly teller: number;
  readonly to: number | null;
  readonly address: string;
  readonly said: string;
  readonly seen: Occurrence;
  readonly reasons: readonly Occurrence[];
}

export function findCertificateRefusals({ sid, tls }: ServerLog): Refusal[] {
  return tls.all.flatMap(({ peer, address, said, seen, reason }): Refusal[] => {
    const problem = classifyTlsError(said);
    if (isKeyStoreError(said) || !isCertificateProblem(problem)) return [];
    // An alert is what the other one says, of the certificate that it got.
    const [of, by] = /fatal alert/i.test(said) ? [sid, peer] : [peer, sid];
    const to = address === "" ? null : peer;
    const reasons = reason ? [singleOccurrence(reason)] : [];
    return [{ problem, of, by, teller: sid, to, address, said, seen, reasons }];
  });
}

export function certificateFindings(about: Facts): Finding[] {
  const all = about.logs.flatMap((log) => findCertificateRefusals(log).filter((one) => lasts(one, log, about)));
  const named = all.filter(({ problem }) => problem === "name");
  // It names the host, and not the server.
  const unverified = about.tallies.of("host-unverified").flatMap((tally): Refusal[] => {
    if (named.some(({ teller }) => teller === tally.sid)) return [];
    // From 3.9.4 those of clients can be looked at, too.
    const clients = about.logs.flatMap(({ stream, tls }) => (stream === tally.stream ? tls.clients : []));
    if (clients.some(({ said }) => classifyTlsError(said) === "name")) return [];
    const { sid, args, cause } = tally;
    const address = args["host"] ?? "";
    return [
      { problem: "name", of: null, by: sid, teller: sid, to: null, address, said: cause, seen: tally, reasons: [] },
    ];
  });
  const known = explained([...all, ...unverified]);
  return groupBy(known, ({ problem }) => problem).map((group) => findingOf(group, about));
}

/** Who called is not told: where all others were heard since, it was one of these. */
function lasts({ by, of, seen }: Refusal, { sid, heard }: ServerLog, { members }: Facts): boolean {
  if (by !== null && of !== null) return true;
  const others = members.participants.filter((one) => one !== sid);
  return others.length === 0 || others.some((one) => (heard.get(one)?.last ?? 0) <= (seen.last.ms ?? 0));
}

/** Who is refused learns no more than that: the other one says why, and may not know whom it refuses. */
function explained(all: readonly Refusal[]): Refusal[] {
  const isReasonOf = (why: Refusal, one: Refusal) =>
    why.problem !== "refused" &&
    (why.of === null || why.of === one.of) &&
    (why.by === null || one.by === null || why.by === one.by || why.of !== null);
  const reasonOf = (one: Refusal) => (one.problem === "refused" ? all.find((why) => isReasonOf(why, one)) : undefined);
  return all.map((one) => {
    const why = reasonOf(one);
    if (why) return { ...one, problem: why.problem, said: why.said };
    const refused = one.of === null ? all.find((other) => reasonOf(other) === one) : undefined;
    return refused ? { ...one, of: refused.of } : one;
  });
}

function findingOf(group: readonly [Refusal, ...Refusal[]], about: Facts): Finding {
  const calls = group.filter(({ to }) => to !== null);
  const ordered = [...calls, ...group.filter(({ to }) => to === null)];
  const sids = sortUnique(new Set((calls.length > 0 ? calls : group).map(({ teller }) => teller)));
  const peers = sortUnique(new Set(calls.flatMap(({ to }) => to ?? [])));
  const [{ problem, address }] = group;
  const certificate = certificateOf(group);
  const standing = about.members.standing(serversExcludedByCertificate(certificate));
  const detail = { kind: "tls", peer: peers[0] ?? null, peers, address, problem, certificate, standing } as const;
  const seen = ordered.map((one) => one.seen);
  const lines = ordered.flatMap((one) => [one.seen.first, ...one.reasons.map(({ first }) => first)]);
  return { ...findingFromLogs("error", sids, seen, detail), evidence: lines.slice(0, 3) };
}

function certificateOf(group: readonly Refusal[]): Certificate {
  const isKnown = (sid: number | null): sid is number => sid !== null && isKnownSid(sid);
  const pairs = group.map(({ of, by }) => ({ of, by }));
  // One with whom all others have the same trouble is the odd one, whoever refuses whom.
  const inAll = sortUnique(new Set(pairs.flatMap(({ of, by }) => [of, by]).filter(isKnown))).filter((sid) =>
    pairs.every(({ of, by }) => of === sid || by === sid),
  );
  const [odd] = inAll.length === 1 && group[0]?.problem === "untrusted" ? inAll : [];
  const told = odd !== undefined && pairs.some(({ of }) => of === odd) ? pairs.filter(({ of }) => of === odd) : pairs;
  const times = group.map(({ said }) => parseValidityDate(said));
  return {
    of: sortUnique(new Set(told.flatMap(({ of }) => of ?? []).filter(isKnown))),
    by: sortUnique(new Set(told.flatMap(({ by }) => by ?? []).filter(isKnown))),
    ends: times.find(({ ends }) => ends !== null)?.ends ?? null,
    begins: times.find(({ begins }) => begins !== null)?.begins ?? null,
  };
}

/** Those that are alone with it. */
export function serversExcludedByCertificate({ of, by, ends }: Certificate): readonly number[] {
  // Who accepts none of several is the odd one, unless time itself has ended them.
  return by.length === 1 && of.length > 1 && ends === null ? by : of;
}

/** What comes of it when servers cannot talk to each other. */
const ofSilence: ReadonlySet<Finding["kind"]> = new Set<Finding["kind"]>([
  ...(["no-quorum", "left-out", "one-way", "wildcard-address", "ends-at-once", "bad-greeting"] as const),
]);

/** Whether a finding is of servers whose certificates others do not accept, and of nothing else. */
export function isCausedByCertificate(one: Finding, other: Finding): boolean {
  if (other.kind !== "tls" || !other.certificate) return false;
  const out = serversExcludedByCertificate(other.certificate);
  const areOut = (sids: readonly number[]) => sids.length > 0 && sids.every((sid) => out.includes(sid));
  if (one.kind === "unreachable") {
    // Whom others refuse has been started by then.
    if (one.cause === "refused") return areOut(one.peers);
    return one.cause === "other" && (areOut(one.sids) || areOut(one.peers));
  }
  if (one.kind === "tls") return !one.certificate && one.problem === "other" && (areOut(one.sids) || areOut(one.peers));
  if (one.kind === "cannot-follow") return one.cause === "tls" || (one.cause === "closed" && areOut(one.sids));
  if (!ofSilence.has(one.kind)) return false;
  // Whose it is may not be known: then it is of somebody whom they do not hear.
  const { of, by } = other.certificate;
  if (of.length === 0 && one.sids.length > 0 && one.sids.every((sid) => by.includes(sid))) return true;
  return areOut(one.sids) || ("peers" in one && areOut(one.peers));
}
