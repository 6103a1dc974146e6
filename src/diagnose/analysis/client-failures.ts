/** Finds clients that cannot reach running servers, by comparing client logs with server logs. */

import { findTimestamps } from "../../logs/time/parse-timestamp.ts";
import { sortUnique } from "../../trace/lists.ts";
import type { Facts } from "../facts/facts.ts";
import { determineLeadership } from "../facts/leadership.ts";
import type { Evidence, Finding } from "../model/finding.ts";
import { areAllNotes, type FindingOf } from "../model/read-finding-fields.ts";
import { portOf } from "../parse/socket-address.ts";

export function isCutOffFromHealthyServers(
  client: FindingOf<"client-log">,
  facts: Facts,
  reported: readonly Finding[],
): boolean {
  // True if the client's failure cannot be blamed on an election. Any one of these is enough:
  // - The client used the wrong port.
  // - The connection timed out. Servers still accept TCP connections during an election.
  // - The servers have a leader, or run standalone.
  const shouldConnect =
    findCorrectClientPorts(client, loggedClientPorts(facts)).length > 0 ||
    client.trouble === "unreached" ||
    isServed(facts);
  return areAllNotes(reported) && neverConnected(client, facts) && shouldConnect;
}

type ClientLogFinding = FindingOf<"client-log">;

/** Returns the client ports on which the servers listen, according to their logs. */
export function loggedClientPorts({ tallies }: Facts): number[] {
  const ports = tallies.of("client-port").map(({ args }) => Number(/\d+$/.exec(args["address"] ?? "")?.[0]));
  return sortUnique(new Set(ports));
}

function neverConnected({ trouble, hadSession, evidence }: ClientLogFinding, { tallies }: Facts): boolean {
  const [line] = evidence;
  if (hadSession || !line || !/^(?:refused|unreached|silent)$/.test(trouble)) return false;
  const listenLines = tallies.of("client-port").map(({ last }) => last);
  // A connection naturally fails while a server is still starting. So return true only if the client failed after every
  // server had opened its client port.
  return listenLines.length > 0 && listenLines.every((one) => isAfter(line, one));
}

/**
 * Detects a client that was refused because it used the wrong port. Returns the correct ports, or else an empty list.
 */
export function findCorrectClientPorts(
  { servers, trouble }: ClientLogFinding,
  serverPorts: readonly number[],
): readonly number[] {
  const triedPorts = servers.flatMap((one) => portOf(one) ?? []);
  const usedWrongPort =
    trouble === "refused" && triedPorts.length > 0 && !triedPorts.some((port) => serverPorts.includes(Number(port)));
  return usedWrongPort ? serverPorts : [];
}

function isServed(facts: Facts): boolean {
  return determineLeadership(facts).isSeen || facts.tallies.of("stand-alone").length > 0;
}

/**
 * Returns whether `line` was logged after `bound`. Returns true if the order is unknown. Compares line numbers within
 * one file, and timestamps across files.
 */
function isAfter(line: Evidence, bound: Evidence): boolean {
  if (line.file === bound.file) return line.line > bound.line;
  const [one, other] = [line.at, bound.at].map((at) => findTimestamps(at ?? "")[0]?.stamp);
  return !one || !other || one.yearless !== other.yearless || one.local >= other.local;
}

/**
 * A server rejects a client that has seen newer data than the server has. That is normal while the server is catching
 * up, for at most this many ms.
 */
export const maxLagMs = 60_000;
