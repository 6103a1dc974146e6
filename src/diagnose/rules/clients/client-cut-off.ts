/** Clients that do not get to servers which run: neither says so by itself. */
import { findTimestamps } from "../../../logs/time/timestamp.ts";
import { sortUnique } from "../../../trace/cluster/sids.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";
import type { Evidence, Finding } from "../../model/finding.ts";

type View = Extract<Finding, { kind: "client-log" }>;

/**
 * The findings with those of clients as what they are beside servers: a problem of its own where the servers are well, and
 * else no news.
 */
export function withCutOff(findings: readonly Finding[], about: Facts): Finding[] {
  const isCalm = findings.every(({ severity }) => severity === "note");
  return findings.flatMap((one): Finding[] => {
    if (one.kind !== "client-log" || one.severity !== "note") return [one];
    const listens = othersThan(one, portsOf(about));
    // A server takes connections with or without a leader.
    const isKnown = listens.length > 0 || one.trouble === "unreached" || isServed(about);
    if (isCalm && isCutOff(one, about) && isKnown) {
      const { trouble, servers, evidence } = one;
      return [findingFromFiles("error", [], evidence, { kind: "client-cut-off", trouble, servers, listens })];
    }
    const isBeside = about.logs.some(({ first }) => one.evidence.some(({ file }) => file === first.file));
    return isBeside ? [] : [one];
  });
}

/** Where servers listen for clients, by their logs. */
function portsOf({ tallies }: Facts): number[] {
  const ports = tallies.of("client-port").map(({ args }) => Number(/\d+$/.exec(args["address"] ?? "")?.[0]));
  return sortUnique(new Set(ports));
}

function isCutOff({ trouble, hadSession, evidence }: View, { tallies }: Facts): boolean {
  const [line] = evidence;
  if (hadSession || !line || !/^(?:refused|unreached|silent)$/.test(trouble)) return false;
  const bound = tallies.of("client-port").map(({ last }) => last);
  // Whoever called before the servers listened may have got there since.
  return bound.length > 0 && bound.every((one) => isAfter(line, one));
}

/** The ports at which servers listen, where a client is refused at another; at one that is merely silent somebody may listen. */
function othersThan({ servers, trouble }: View, listens: readonly number[]): readonly number[] {
  const called = servers.flatMap((one) => /:(\d+)$/.exec(one)?.[1] ?? []);
  const isOther = trouble === "refused" && called.length > 0 && !called.some((port) => listens.includes(Number(port)));
  return isOther ? listens : [];
}

function isServed(about: Facts): boolean {
  return determineLeadership(about).isSeen || about.tallies.of("stand-alone").length > 0;
}

/** Lines of one file are in their order; of others the times tell, where both have one. */
function isAfter(line: Evidence, bound: Evidence): boolean {
  if (line.file === bound.file) return line.line > bound.line;
  const [one, other] = [line.at, bound.at].map((at) => findTimestamps(at ?? "")[0]?.stamp);
  return !one || !other || one.yearless !== other.yearless || one.local >= other.local;
}
