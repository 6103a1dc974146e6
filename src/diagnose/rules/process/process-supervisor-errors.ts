import type { Rule } from "../../engine/rule.ts";
import type { LineContext } from "../../evidence/pasted-text/split-into-lines.ts";
import type { SupervisorReport } from "../../evidence/processes/process-supervisor-logs.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";

export const supervisedRule: Rule<"supervised"> = {
  kind: "supervised",
  summary:
    "The log of the program that starts the servers shows that it stopped too many at once, lists a host without " +
    "its name, or reports them as down.",
  severities: ["error"],
  needs: ["host output"],
  basis: "observed",
  check: checkSupervisorLogs,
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
const localName = /^(?:[A-Z]:)?\d+:(?:unavailable|localhost|127\.[\d.]+)$/;

function checkSupervisorLogs({ supervised }: Facts): FindingOf<"supervised">[] {
  const [first] = supervised;
  if (!first) return [];
  const { by } = first;
  const toFinding = (
    seen: readonly SupervisorReport[],
    more: Partial<Pick<Supervised, "list" | "from" | "to">> & Pick<Supervised, "problem">,
  ) =>
    findingFromFiles(
      "error",
      [],
      seen.map(({ evidence }) => evidence),
      { kind: "supervised", by, servers: seen.length, list: "", from: "", to: "", ...more },
    );
  const list = supervised.find(
    (one) => one.event === "list" && one.list.split(",").every((each) => localName.test(each)),
  );
  if (list) return [toFinding([list], { problem: "nameless", list: list.list })];
  const logs = [...new Set(supervised.map(({ log }) => log))].map((log) => linesOldestFirst(supervised, log));
  const stops = logs.flatMap((log) => lastStop(log) ?? []);
  const gap = logs.length > 2 ? findQuorumGap(stops, logs.length) : undefined;
  if (gap) {
    const [from, to] = gap.map(({ evidence }) => evidence.at ?? "");
    return [
      toFinding(sortByTime(stops.map(({ stop }) => stop)), { problem: "together", from: from ?? "", to: to ?? "" }),
    ];
  }
  const down = logs.flatMap((log) => {
    const last = log.findLast(({ event }) => event === "down" || event === "serves");
    return last?.event === "down" ? [last] : [];
  });
  return down.length === 0 ? [] : [toFinding(down, { problem: "down" })];
}

type Supervised = FindingOf<"supervised">;

function linesOldestFirst(all: readonly SupervisorReport[], log: LineContext): SupervisorReport[] {
  const own = all.filter((one) => one.log === log);
  const isReverse = (own[0]?.evidence.ms ?? 0) > (own.at(-1)?.evidence.ms ?? 0);
  return isReverse ? own.toReversed() : own;
}

function sortByTime(all: readonly SupervisorReport[]): SupervisorReport[] {
  return [...all].sort((a, b) => (a.evidence.ms ?? 0) - (b.evidence.ms ?? 0));
}

interface Stop {
  readonly stop: SupervisorReport;
  readonly serves: SupervisorReport;
}

function findQuorumGap(
  stops: readonly Stop[],
  servers: number,
): readonly [SupervisorReport, SupervisorReport] | undefined {
  const msOf = ({ evidence }: SupervisorReport) => evidence.ms ?? 0;
  const hasQuorumAt = (ms: number) =>
    stops.filter(({ stop, serves }) => msOf(stop) <= ms && ms < msOf(serves)).length * 2 < servers;
  const from = sortByTime(stops.map(({ stop }) => stop)).find((one) => !hasQuorumAt(msOf(one)));
  const back = sortByTime(stops.map(({ serves }) => serves)).find(
    (one) => from && one.evidence.ms && msOf(one) > msOf(from) && hasQuorumAt(msOf(one)),
  );
  return from && back && [from, back];
}

function lastStop(log: readonly SupervisorReport[]): Stop | undefined {
  const at = log.findLastIndex(({ event }) => event === "stops");
  const serves = log.slice(at).find(({ event }) => event === "serves");
  const stop = log[at];
  return stop && serves && { stop, serves };
}
