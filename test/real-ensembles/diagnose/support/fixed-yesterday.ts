/** A problem that only log lines show is over if all servers restart a day later and serve. Faults in the data stay. */
import type { Diagnosis } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import type { Finding, Kind } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { describeFinding } from "../../../../src/real-ensembles/diagnose/report/describe-finding.ts";
import { diagnoseMessagesOf } from "../../../../src/real-ensembles/diagnose/report/translations.ts";

type Files = Readonly<Record<string, string>>;

/** A restart may continue a log or begin another, as when a different user starts the server. */
export const places = ["the same file", "a new file"] as const;
type Place = (typeof places)[number];

const dayMs = 86_400_000;
const logLine = /^(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d),\d{3} \[myid:\d*\] - /gm;

const numbersIn = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, digits]) => Number(digits));
const hex = (value: number) => `0x${value.toString(16)}`;

type Line = readonly [seconds: number, message: string];

interface Ensemble {
  readonly voters: readonly number[];
  /** Higher than any epoch in the old logs, so that no zxid goes back. */
  readonly epoch: number;
}

/** The messages of the last start in fixtures/logs/restarted-ensemble, for any ids. Times are in seconds. */
function restartOf(sid: number, { voters, epoch }: Ensemble): Line[] {
  const leader = Math.max(...voters);
  const zxid = `${hex(epoch)}00000003`;
  const role = sid === leader ? "leading" : voters.includes(sid) ? "following" : "observing";
  const vote = (from: number, to: number, state = "LOOKING") =>
    `Notification: my state:LOOKING; n.sid:${from}, n.state:${state}, n.leader:${to}, n.round:0x1, n.peerEpoch:${hex(epoch)}, n.zxid:${zxid}, message format version:0x2, n.config version:0x0`;
  const lastVote = (from: number) =>
    role === "observing" ? vote(from, leader, from === leader ? "LEADING" : "FOLLOWING") : vote(from, leader);
  const quorum = `Have quorum of supporters, sids: [[${voters.join(", ")}]]; starting up and setting last processed zxid: ${hex(epoch + 1)}00000000`;
  return [
    [0, "Reading configuration from: /conf/zoo.cfg"],
    [0.1, "clientPortAddress is 0.0.0.0:2181"],
    [0.2, `Starting quorum peer, myid=${sid}`],
    [1, "LOOKING"],
    [1, `New election. My id = ${sid}, proposed zxid=${zxid}`],
    ...voters.map((from) => [1.1, vote(from, from)] as const),
    ...voters.map((from) => [role === "observing" ? 1.4 : 1.2, lastVote(from)] as const),
    [1.4, `Peer state changed: ${role}`],
    [1.4, role.toUpperCase()],
    [1.5, `Peer state changed: ${role} - discovery`],
    [1.6, `Peer state changed: ${role} - synchronization`],
    sid === leader ? [1.8, quorum] : [1.7, `Getting a diff from the leader ${zxid}`],
    [2, `Peer state changed: ${role} - broadcast`],
    [600, "Committing global session 0x100000a1b2c0000"],
  ];
}

/** Returns undefined unless the input has logs in Apache's layout, each from one server with a known id. */
function readCase(files: Files) {
  const all = Object.values(files).join("\n");
  const times = [...all.matchAll(logLine)].map(([, day, time]) => Date.parse(`${day}T${time}Z`));
  const logs = Object.entries(files)
    .filter(([file, text]) => text.match(logLine) && !/\.log\.\d+$/.test(file))
    .map(([file, text]) => ({ file, text, sid: idOf(file, text) }));
  if (logs.length === 0 || logs.some(({ sid }) => Number.isNaN(sid))) return undefined;

  const named = [...logs.map(({ sid }) => sid), ...numbersIn(all, /(?:^server\.|n\.sid:|open channel to )(\d+)/gm)];
  const observers = logs.filter(({ text }) => text.includes("- OBSERVING")).map(({ sid }) => sid);
  const voters = [...new Set([1, 2, 3, ...named])].filter((sid) => !observers.includes(sid));
  const epochs = numbersIn(all, /(0x[\da-f]{1,4})[\da-f]{8}\b/g).concat(numbersIn(all, /[Ee]poch\W{1,4}(\d{1,4})\b/g));
  return { logs, times, voters, epochs };
}

function formatLines(sid: number, startMs: number, lines: readonly Line[]): string {
  const texts = lines.map(([seconds, message]) => {
    const time = new Date(startMs + seconds * 1000).toISOString().replace("T", " ").replace(".", ",").slice(0, -1);
    return `${time} [myid:${sid}] - INFO  [main:QuorumPeer@1] - ${message}\n`;
  });
  return texts.join("");
}

/** Returns undefined if `readCase` does. */
export function withRestart(files: Files, place: Place): Files | undefined {
  const read = readCase(files);
  if (!read) return undefined;
  const { logs, times, voters, epochs } = read;
  const ensemble = { voters, epoch: epochs.reduce((a, b) => Math.max(a, b), 0) + 1 };
  const startMs = times.reduce((a, b) => Math.max(a, b)) + dayMs;
  const changed = logs.map(({ file, text, sid }) => {
    const lines = formatLines(sid, startMs, restartOf(sid, ensemble));
    return place === "a new file" ? [file.replace(/\.\w+$/, "-root.out"), lines] : [file, text + lines];
  });
  return { ...files, ...Object.fromEntries(changed) };
}

const inUse = "java.net.BindException: Address already in use";

/** One start after another fails, each in its own way. */
function failedStartsOf(sid: number): Line[] {
  const start = `Starting quorum peer, myid=${sid}`;
  const aborted = "Unexpected exception, exiting abnormally";
  const invalid = "Invalid config, exiting abnormally\nCaused by: java.lang";
  const attempts = [
    [`${invalid}.IllegalArgumentException: myid file is missing`],
    [`${invalid}.NumberFormatException: For input string: "5s"`],
    [start, `Unable to start AdminServer, exiting abnormally\n${inUse}`],
    [start, "Unable to load database on disk\njava.io.IOException: CRC check failed", aborted],
    [
      start,
      `Exception while listening\n${inUse}`,
      "As I'm leaving the listener thread, I won't be able to participate in leader election any longer",
    ],
  ];
  return attempts.flatMap((messages, at) =>
    [...messages, "Exiting JVM with code 1"].map((message) => [60 * at, message] as const),
  );
}

/** Two days before the case, each server fails to start. An hour later it is repaired, and serves. */
export function withRepairedFailures(files: Files): Files | undefined {
  const read = readCase(files);
  if (!read) return undefined;
  const { logs, times, voters } = read;
  const failedMs = times.reduce((a, b) => Math.min(a, b)) - 2 * dayMs;
  const changed = logs.map(({ file, text, sid }) => {
    const failures = formatLines(sid, failedMs, failedStartsOf(sid));
    const repair = formatLines(sid, failedMs + 3_600_000, restartOf(sid, { voters, epoch: 0 }));
    return [file, failures + repair + text];
  });
  return { ...files, ...Object.fromEntries(changed) };
}

/** The kind of a finding, and what tells its variants apart. */
export function identify(finding: Finding): string {
  const { problem, port, why }: { problem?: unknown; port?: unknown; why?: unknown } = { ...finding };
  return [finding.kind, problem, port, why].filter((part) => typeof part === "string").join("/");
}

/** The file name comes first, because a wrong id is one of the faults that get fixed. */
function idOf(file: string, text: string): number {
  return Number(/(?:zk|zookeeper-)(\d)\b/.exec(file)?.[1] ?? /myid[:=](\d+)/.exec(text)?.[1]);
}

export function quotesOnlyLogs({ evidence }: Finding): boolean {
  return evidence.length > 0 && evidence.every(({ ms }) => ms !== null);
}

/** A restart neither brings writes back nor repairs data, so these errors stay, and so do their steps. */
const dataFaults: readonly Kind[] = ["overwritten", "data-lost", "two-leaders", "digest", "diverged"];

/** Returns a line for each way in which the diagnosis after the restart is wrong. */
export function findStaleClaims(before: Diagnosis, after: Diagnosis): string[] {
  const hasError = ({ findings }: Diagnosis, kind: Kind) =>
    findings.some((one) => one.kind === kind && one.severity === "error");
  const lasting = dataFaults.filter((kind) => hasError(before, kind));
  const forgotten = lasting.filter((kind) => !hasError(after, kind)).map((kind) => `${kind} is no longer reported`);
  const stale = after.findings.flatMap((finding) => {
    if (!quotesOnlyLogs(finding) || lasting.includes(finding.kind)) return [];
    const { fix } = describeFinding(finding, diagnoseMessagesOf("en"), after);
    const claims = {
      "is still an error": finding.severity === "error",
      "removes data": /^\d+\. .*\bremove (?:from )?those/m.test(fix),
      "stops a process": /\bstop (?:S\d|all|th|it\b|one|every)/i.test(fix),
    };
    return Object.entries(claims).flatMap(([claim, applies]) => (applies ? `${finding.kind} ${claim}` : []));
  });
  return [...new Set([...forgotten, ...stale])];
}
