/** Servers that have the addresses of others mixed up: only the logs of those tell, where each says where it listens. */
import { sortUnique } from "../../../trace/cluster/sids.ts";
import { isWildcard } from "../../evidence/config/zoo-cfg.ts";
import type { FailureCount } from "../../evidence/server-log/failure-counts.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import type { Finding } from "../../model/finding.ts";
import { isKnownSid } from "../../model/server-id.ts";

interface Place {
  readonly name: string;
  readonly number: string;
  readonly port: string;
}

interface Listener extends Place {
  readonly sid: number;
  readonly seen: FailureCount;
}

/** "zk1/10.0.0.1:3888", "/10.0.0.1:3888", "10.0.0.1:3888". */
const written = /^(?:([^/]*)\/)?([\d.]+|\[?[\da-f:]+\]?):(\d+)$/i;

/** @param address of several the first counts */
function placeOf(address: string): Place | undefined {
  const [, name = "", number = "", port = ""] = written.exec(address.split("|")[0] ?? "") ?? [];
  return number === "" || isWildcard(number) ? undefined : { name, number, port };
}

/** Whether both are one place: addresses are given anew, so that one with another name is not. */
function isSame(one: Place, other: Place): boolean {
  if (one.name !== "" && other.name !== "" && one.name !== other.name) return false;
  return one.number === other.number && one.port === other.port;
}

/** What comes of it: votes and connections go to the wrong server, and followers to one that does not lead. */
const consequences: ReadonlySet<Finding["kind"]> = new Set([
  ...(["unreachable", "one-way", "left-out", "no-quorum", "never-synchronised", "cannot-follow"] as const),
  ...(["leader-silent", "follower-silent", "quorum-lost", "leader-lost", "follower-returns"] as const),
  ...(["repeated-elections", "not-serving", "server-down", "partition", "ends-at-once"] as const),
]);

/** Whether a finding is about servers that are called, or call, at each other's addresses. */
export function isCausedBySwappedAddresses(one: Finding, other: Finding): boolean {
  if (other.kind !== "addresses-exchanged" || !consequences.has(one.kind)) return false;
  const all = [...other.sids, ...other.peers];
  return one.sids.every((sid) => all.includes(sid));
}

/** One finding for each server that calls others where, by their own logs, somebody else listens. */
export function swappedAddressFindings({ logs, tallies }: Facts): Finding[] {
  const listeners = new Map<number, Listener>();
  for (const seen of tallies.of("listens")) {
    const place = placeOf(seen.args["address"] ?? "");
    if (place && isKnownSid(seen.sid)) listeners.set(seen.sid, { ...place, sid: seen.sid, seen });
  }
  return logs.flatMap(({ sid, called }): Finding[] => {
    const wrong = [...called].flatMap(([peer, { address, evidence }]) => {
      const place = placeOf(address);
      const own = listeners.get(peer);
      if (!place || (own && isSame(place, own))) return [];
      const at = [...listeners.values()].find((one) => one.sid !== peer && one.sid !== sid && isSame(place, one));
      return at ? [{ peer, at, own, evidence }] : [];
    });
    // Addresses are given anew: where only one is that of another server, that one may have it since.
    const pairs = wrong.filter(({ peer, at }) => wrong.some((other) => other.peer === at.sid && other.at.sid === peer));
    // Where one of the two has no log, it must be called elsewhere, too: else one address stands there twice.
    const isElsewhere = (at: Listener) => {
      const place = placeOf(called.get(at.sid)?.address ?? "");
      return place !== undefined && !isSame(place, at);
    };
    const halves = pairs.length > 0 ? pairs : wrong.filter(({ at, own }) => !own && isElsewhere(at));
    const [first] = halves;
    if (!first) return [];
    const peers = sortUnique(new Set(halves.flatMap(({ peer, at }) => [peer, at.sid])));
    const lines = halves.flatMap(({ evidence, at }) => [singleOccurrence(evidence), singleOccurrence(at.seen.first)]);
    return [findingFromLogs("error", [sid], lines, { kind: "addresses-exchanged", peers })];
  });
}
