/** What is wrong by the logs of the programs that start servers. */

import type { LineContext } from "../../evidence/document/document.ts";
import type { SupervisorReport } from "../../evidence/processes/supervisor-logs.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import type { Finding } from "../../model/finding.ts";

/** A name that no other host knows a machine by. */
const nameless = /^(?:[A-Z]:)?\d+:(?:unavailable|localhost|127\.[\d.]+)$/;

export function supervisedFindings({ supervised }: Facts): Finding[] {
  const [first] = supervised;
  if (!first) return [];
  const { by } = first;
  const told = (
    seen: readonly SupervisorReport[],
    more: Partial<Pick<Known, "list" | "from" | "to">> & Pick<Known, "problem">,
  ) =>
    findingFromFiles(
      "error",
      [],
      seen.map(({ evidence }) => evidence),
      { kind: "supervised", by, servers: seen.length, list: "", from: "", to: "", ...more },
    );
  const list = supervised.find(
    (one) => one.event === "list" && one.list.split(",").every((each) => nameless.test(each)),
  );
  if (list) return [told([list], { problem: "nameless", list: list.list })];
  const logs = [...new Set(supervised.map(({ log }) => log))].map((log) => inOrder(supervised, log));
  const stops = logs.flatMap((log) => stopIn(log) ?? []);
  const gap = logs.length > 2 ? gapIn(stops, logs.length) : undefined;
  if (gap) {
    const [from, to] = gap.map(({ evidence }) => evidence.at ?? "");
    return [told(inTime(stops.map(({ stop }) => stop)), { problem: "together", from: from ?? "", to: to ?? "" })];
  }
  const down = logs.flatMap((log) => {
    const last = log.findLast(({ event }) => event === "down" || event === "serves");
    return last?.event === "down" ? [last] : [];
  });
  return down.length === 0 ? [] : [told(down, { problem: "down" })];
}

type Known = Extract<Finding, { kind: "supervised" }>;

/** The lines of one log from the oldest on: Exhibitor shows the newest first. */
function inOrder(all: readonly SupervisorReport[], log: LineContext): SupervisorReport[] {
  const own = all.filter((one) => one.log === log);
  const isReverse = (own[0]?.evidence.ms ?? 0) > (own.at(-1)?.evidence.ms ?? 0);
  return isReverse ? own.toReversed() : own;
}

function inTime(all: readonly SupervisorReport[]): SupervisorReport[] {
  return [...all].sort((a, b) => (a.evidence.ms ?? 0) - (b.evidence.ms ?? 0));
}

interface Stop {
  readonly stop: SupervisorReport;
  readonly serves: SupervisorReport;
}

/** From when to when no quorum of so many servers was there. */
function gapIn(stops: readonly Stop[], servers: number): readonly [SupervisorReport, SupervisorReport] | undefined {
  const msOf = ({ evidence }: SupervisorReport) => evidence.ms ?? 0;
  const isLed = (ms: number) =>
    stops.filter(({ stop, serves }) => msOf(stop) <= ms && ms < msOf(serves)).length * 2 < servers;
  const from = inTime(stops.map(({ stop }) => stop)).find((one) => !isLed(msOf(one)));
  const back = inTime(stops.map(({ serves }) => serves)).find(
    (one) => from && one.evidence.ms && msOf(one) > msOf(from) && isLed(msOf(one)),
  );
  return from && back && [from, back];
}

/** The last time that a server was stopped, and when it served again. */
function stopIn(log: readonly SupervisorReport[]): Stop | undefined {
  const at = log.findLastIndex(({ event }) => event === "stops");
  const serves = log.slice(at).find(({ event }) => event === "serves");
  const stop = log[at];
  return stop && serves && { stop, serves };
}
