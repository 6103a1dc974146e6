import { isLoopback } from "../../../../core/formats/hosts.ts";
import { majorityOf } from "../../../../core/trace/cluster/quorum.ts";
import type { Rule } from "../../engine/rule.ts";
import type { SupervisorReport } from "../../evidence/processes/supervisors.ts";
import { findingFromFiles } from "../../facts/facts.ts";

export const supervisedRule: Rule<"supervised"> = {
  kind: "supervised",
  summary: "The log of a program that manages the servers, such as Exhibitor or Monit, shows a problem.",
  severities: ["error"],
  needs: ["host output"],
  basis: "observed",
  check({ supervised }) {
    const found = findLocalList(supervised) ?? findQuorumGap(supervised) ?? findDownServers(supervised);
    if (!found || !supervised[0]) return [];
    const { seen, ...problem } = found;
    const lines = seen.map(({ evidence }) => evidence);
    const defaults = {
      kind: "supervised",
      by: supervised[0].by,
      servers: seen.length,
      list: "",
      from: "",
      to: "",
    } as const;
    return [findingFromFiles("error", [], lines, { ...defaults, ...problem })];
  },
  causedBy: [
    {
      anyOf: "all",
      errorsOnly: true,
      because: "Another error says why the servers are down.",
      when: (effect, cause) => effect.problem === "down" && cause.kind !== "supervised",
    },
  ],
};

/** An entry of Exhibitor's server list that other hosts cannot use, such as `S:1:localhost`. */
function isLocalEntry(entry: string): boolean {
  const host = /^(?:[A-Z]:)?\d+:(.+)$/.exec(entry)?.[1] ?? "";
  return host === "unavailable" || isLoopback(host);
}

function findLocalList(reports: readonly SupervisorReport[]) {
  const report = reports.find(({ list }) => list?.split(",").every(isLocalEntry));
  return report?.list ? ({ seen: [report], problem: "nameless", list: report.list } as const) : undefined;
}

/** Finds the first period in which the supervisor had stopped too many servers for a quorum. */
function findQuorumGap(reports: readonly SupervisorReport[]) {
  const logs = splitIntoLogs(reports);
  if (logs.length < 3) return undefined;
  const outages = logs.flatMap((log) => {
    const stop = log.findLast(({ event }) => event === "stops");
    const back = stop && log.slice(log.indexOf(stop)).find(({ event }) => event === "serves");
    return stop && back ? { stop, back } : [];
  });
  const hasQuorumAt = (ms: number) => {
    const stopped = outages.filter(({ stop, back }) => msOf(stop) <= ms && ms < msOf(back));
    return logs.length - stopped.length >= majorityOf(logs.length);
  };
  const stops = outages.map(({ stop }) => stop).sort(byTime);
  const returns = outages.map(({ back }) => back).sort(byTime);
  const from = stops.find((one) => !hasQuorumAt(msOf(one)));
  const to = from && returns.find((one) => msOf(one) > msOf(from) && hasQuorumAt(msOf(one)));
  return to && ({ seen: stops, problem: "together", from: from.evidence.at ?? "", to: to.evidence.at ?? "" } as const);
}

function findDownServers(reports: readonly SupervisorReport[]) {
  const seen = splitIntoLogs(reports)
    .flatMap((log) => log.findLast(({ event }) => event === "down" || event === "serves") ?? [])
    .filter(({ event }) => event === "down");
  return seen.length > 0 ? ({ seen, problem: "down" } as const) : undefined;
}

/** Returns each log with its oldest line first. Exhibitor prints the newest line first. */
function splitIntoLogs(reports: readonly SupervisorReport[]): SupervisorReport[][] {
  return [...new Set(reports.map(({ log }) => log))].map((log) => {
    const lines = reports.filter((one) => one.log === log);
    return msOf(lines[0]) > msOf(lines.at(-1)) ? lines.reverse() : lines;
  });
}

const msOf = (report: SupervisorReport | undefined) => report?.evidence.ms ?? 0;
const byTime = (a: SupervisorReport, b: SupervisorReport) => msOf(a) - msOf(b);
