/** What must hold for any input, without a record of what really happened. */

import { expect } from "vitest";
import { type Answer, ask, type Finding, nameFindings, runOn } from "./answers.ts";
import {
  allTimes,
  dayMs,
  endOf,
  formatEntry,
  formatTime,
  hasApacheLayout,
  type Input,
  idOf,
  type Message,
  mapEntries,
  readRecording,
  stackTrace,
  standalone,
  timeOf,
} from "./inputs.ts";
import { allServe, type Way, ways } from "./ways.ts";

/** Returns a check, or undefined if the law does not apply to the input. */
export type Law = (input: Input, answer: Answer) => (() => Promise<void>) | undefined;

function keepsAnswer(way: Way): Law {
  return (input, answer) => {
    const changed = way(input, answer);
    return changed && (async () => expect((await ask(changed)).summary).toEqual(answer.summary));
  };
}

const isCurrentError = ({ severity, past }: Finding) => severity === "error" && !past;

function isOlder({ last, evidence }: Finding, ms: number): boolean {
  return [last, ...evidence].every((line) => (line?.ms ?? ms) < ms);
}

function changeFirstLog(input: Input, change: (entries: readonly string[]) => string[]): Input {
  return mapEntries(input, (entries, log) => (log === input.logs[0] ? change(entries) : entries));
}

const portClash: readonly Message[] = [
  ["INFO", "main:NIOServerCnxnFactory@660", "binding to port 0.0.0.0/0.0.0.0:2181"],
  [
    "ERROR",
    "main:QuorumPeerMain@114",
    `Unexpected exception, exiting abnormally${stackTrace("java.net.BindException: Address already in use")}`,
  ],
  ["ERROR", "main:ServiceUtils@42", "Exiting JVM with code 1"],
];

/** Twelve days before the recording, the first server failed to start. Since then it has served. */
const pastStart: Law = (input, answer) => {
  const [log] = input.logs;
  const [start = ""] = log?.entries ?? [];
  const serves = input === standalone || (log && answer.serving.includes(Number(idOf(log))));
  if (!hasApacheLayout(input) || !start.includes("Reading configuration from") || !serves) return undefined;
  const ms = timeOf(start) - 12 * dayMs;
  const failure = portClash.map((message, at) => formatEntry("", ms + 50 * (at + 1), message));
  const describe = ({ summary, findings }: Answer) => [summary.leader, nameFindings(findings.filter(isCurrentError))];
  const changed = changeFirstLog(input, (entries) => [formatTime(ms) + start.slice(23), ...failure, ...entries]);
  return async () => expect(describe(await ask(changed))).toEqual(describe(answer));
};

const healthyRecordings = ["15-none", "2010-none"].map((name) => readRecording(`fixtures/incidents/${name}`));
const lostData = ["overwritten", "two-leaders", "data-lost", "diverged"];

/** Twelve days later, the same servers are set up anew and work. Only lost data may still be an error. */
const pastRecording: Law = (input) => {
  const membersOf = ({ logs, others }: Input) =>
    `${logs.length} ${String(others["zk1/zoo.cfg"]).match(/^server\..*/gm)}`;
  const healthy = healthyRecordings.find((one) => membersOf(one) === membersOf(input));
  if (!healthy) return undefined;
  const fromMs = endOf(input) + 12 * dayMs;
  const shiftMs = fromMs - (allTimes(healthy)[0] ?? 0);
  const changed = mapEntries(input, (entries, log) => {
    const later = healthy.logs[input.logs.indexOf(log)]?.entries ?? [];
    return [...entries, ...later.map((entry) => formatTime(timeOf(entry) + shiftMs) + entry.slice(23))];
  });
  return async () => {
    const errors = (await ask(changed)).findings.filter((one) => isCurrentError(one) && isOlder(one, fromMs));
    expect(nameFindings(errors.filter(({ kind }) => !lostData.includes(kind)))).toEqual([]);
  };
};

const sinceOption = (ms: number) => ["--since", formatTime(ms).replace(",", ".")];

/** No finding lies wholly before `--since`, unless its server stays down. */
const since: Law = (input, { findings, serving }) => {
  const ends = findings.flatMap(({ last }) => last?.ms ?? []).sort((a, b) => a - b);
  const fromMs = Math.min((ends[ends.length >> 1] ?? 0) + 1000, endOf(input));
  if (!ends.some((ms) => ms < fromMs) || serving.length === 0) return undefined;
  return async () => {
    const older = (await ask({ ...input, options: sinceOption(fromMs) })).findings.filter((one) =>
      isOlder(one, fromMs),
    );
    expect(nameFindings(older.filter(({ sids }) => sids.every((sid) => serving.includes(sid))))).toEqual([]);
  };
};

/** A long pause before `--since` does not change what is said about a short one after it. */
const sinceOldPause: Law = (input, answer) => {
  const [log] = input.logs;
  if (!log || !hasApacheLayout(input) || !allServe(input, answer)) return undefined;
  const pause = (days: number, ms: number) => {
    const text = `Detected pause in JVM or host machine (eg GC): pause of approximately ${ms} ms`;
    return formatEntry(idOf(log), endOf(input) + days * dayMs, [
      "WARN",
      "JvmPauseMonitor:JvmPauseMonitor$JVMMonitor@200",
      text,
    ]);
  };
  const askWith = async (...pauses: string[]) => {
    const changed = changeFirstLog(input, (entries) => [...entries, ...pauses]);
    return (await ask({ ...changed, options: sinceOption(endOf(input) + 20 * dayMs) })).summary;
  };
  return async () => expect(await askWith(pause(1, 8000), pause(21, 1100))).toEqual(await askWith(pause(21, 1100)));
};

/** The commands name the same last leader, or none. `explain` does not deny the leader of `diagnose`. */
const agree: Law =
  (input, { summary }) =>
  async () => {
    const { json } = await runOn<{ answer?: { kind: string; leader?: number; unseen?: unknown } }>(input, "explain");
    const { kind, leader, unseen } = json?.answer ?? {};
    if (kind === "none" && !unseen) expect(summary.leader).toBeNull();
    const leaders = [summary.leader, leader, summary.elected.at(-1)].filter((sid) => typeof sid === "number");
    expect(leaders).toEqual(leaders.map(() => leaders[0]));
  };

export const laws: Readonly<Record<string, Law>> = {
  ...Object.fromEntries(Object.entries(ways).map(([name, way]) => [name, keepsAnswer(way)])),
  "past-start": pastStart,
  "past-recording": pastRecording,
  since,
  "since-old-pause": sinceOldPause,
  agree,
};
