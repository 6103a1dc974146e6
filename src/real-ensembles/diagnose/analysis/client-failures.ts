import { sortUnique } from "../../../core/lists.ts";
import { findTimestamps } from "../../logs/time/parse-timestamp.ts";
import type { Facts } from "../facts/facts.ts";
import { determineLeadership } from "../facts/leadership.ts";
import { areAllNotes, type Evidence, type Finding, type FindingOf } from "../model/finding.ts";
import { portOf } from "../parse/addresses.ts";

export function isCutOffFromHealthyServers(
  client: FindingOf<"client-log">,
  facts: Facts,
  reported: readonly Finding[],
): boolean {
  // An election cannot be blamed for a wrong port, nor for a timeout: servers accept TCP connections during it.
  const shouldConnect =
    findCorrectClientPorts(client, loggedClientPorts(facts)).length > 0 ||
    client.trouble === "unreached" ||
    isServed(facts);
  return areAllNotes(reported) && neverConnected(client, facts) && shouldConnect;
}

type ClientLogFinding = FindingOf<"client-log">;

export function loggedClientPorts({ tallies }: Facts): number[] {
  const ports = tallies.of("client-port").map(({ args }) => Number(/\d+$/.exec(args["address"] ?? "")?.[0]));
  return sortUnique(ports);
}

function neverConnected({ trouble, hadSession, evidence }: ClientLogFinding, { tallies }: Facts): boolean {
  const [line] = evidence;
  if (hadSession || !line || !/^(?:refused|unreached|silent)$/.test(trouble)) return false;
  const listenLines = tallies.of("client-port").map(({ last }) => last);
  // A connection naturally fails while a server is still starting.
  return listenLines.length > 0 && listenLines.every((one) => isAfter(line, one));
}

/** Returns [] unless the client was refused because it used the wrong port. */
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

/** Returns true if the order is unknown. */
function isAfter(line: Evidence, bound: Evidence): boolean {
  if (line.file === bound.file) return line.line > bound.line;
  const [one, other] = [line.at, bound.at].map((at) => findTimestamps(at ?? "")[0]?.stamp);
  return !one || !other || one.yearless !== other.yearless || one.local >= other.local;
}
