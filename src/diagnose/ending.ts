/** Processes that end, by themselves or not: each end is told, whether or not its cause is one that is known here. */

import { sidsOf } from "../trace/cluster/sids.ts";
import { databaseFinding } from "./database-finding.ts";
import { diskFinding } from "./disk.ts";
import type { ProcessEnd, ProcessStart, ProcessTracker } from "./evidence/server-log/process-tracker.ts";
import { type Facts, findingFromLogs, singleOccurrence } from "./facts/facts.ts";
import type { Evidence, Finding } from "./model/finding.ts";
import type { ExitCause } from "./model/findings/processes.ts";
import type { Occurrence } from "./model/occurrence.ts";
import { unknownSid } from "./model/server-id.ts";
import {
  classifyDiskError,
  exceptionMessageOf,
  isDataError,
  isPortError,
  isUnreadableDataError,
} from "./parse/java-errors.ts";
import { classifyAbort, classifySettingError } from "./parse/startup-errors.ts";

/** Whoever stops a process that seems ill leaves it at least so long between two starts, in ms; and does so again. */
const shortestMs = 20_000;
const manyEnds = 3;
/** So many ends that come sooner are worth a note: a person who tries something starts a server less often. */
const notedEnds = 6;

const misfits = ["jars", "old-java"] as const;
/** What only a fault of the program throws: there is nothing that a user could mend. */
const bugs =
  /\b(?:NullPointer|BufferUnderflow|BufferOverflow|(?:Array|String)?IndexOutOfBounds|ClassCast|ConcurrentModification|NegativeArraySize)Exception\b|\bAssertionError\b/;

/** A configuration that a script does not find. */
const lackingFile = /(?<![^\s'"‘])([^\s'"‘]+\.(?:cfg|properties))['"’]?: No such file or directory$/;
/** What ends for want of one: the script, or the server that it starts all the same. */
const ofConfig: ReadonlySet<string> = new Set(["script-failed", "invalid-config"]);

/** Ends that `starting.ts` tells, by the line that goes before; and those that it may tell. */
const toldElsewhere: ReadonlySet<string> = new Set(["database", "not-in-list", "listener-left"]);
const ofStarting: ReadonlySet<string> = new Set(["invalid-config", "aborted", ""]);
/** Only the exception below says why. */
const unspoken: ReadonlySet<string> = new Set(["cannot-go-on", "aborted"]);

/** @param told streams of processes of which something else says why they do not start */
export function processExitFindings(about: Facts, told: ReadonlySet<number>): Finding[] {
  const isTold = ({ signature }: ProcessEnd, stream: number) =>
    toldElsewhere.has(signature) || (told.has(stream) && ofStarting.has(signature));
  const ended = about.lives.flatMap((lives) =>
    [...lives.ends.values()].flatMap((end) => (isTold(end, lives.stream) ? [] : [endFinding(lives, end, about)])),
  );
  return [...ended, ...stoppedFindings(about)];
}

function endFinding(lives: ProcessTracker, end: ProcessEnd, about: Facts): Finding {
  const finding = { ...detailOf(lives, end, about), count: end.seen.count };
  // What came once or twice, and is over, is less than what goes on.
  return end.isHealed && end.seen.count < manyEnds ? { ...finding, severity: "warning" } : finding;
}

/** The end of a process of which nothing is known but an exception, and what caused that. */
export function exitFindingFromException(said: Evidence, reason: string, about: Facts): Finding {
  const end = { seen: singleOccurrence(said), signature: "aborted", said, reason, code: null, isHealed: false };
  return detailOf({ sid: unknownSid, stream: unknownSid }, end, about);
}

/** The thread that starts the server, and does nothing later: without it no server comes to run. */
const ofStart = /^Thread Thread\[(?:#\d+,)?main,/;

function detailOf(lives: Pick<ProcessTracker, "sid" | "stream">, end: ProcessEnd, about: Facts): Finding {
  const isStart = end.signature === "thread-died" && ofStart.test(end.said?.text ?? "");
  return causeOf(lives, isStart ? { ...end, signature: "aborted" } : end, about);
}

function causeOf(lives: Pick<ProcessTracker, "sid" | "stream">, end: ProcessEnd, about: Facts): Finding {
  const { sid } = lives;
  const spoken = end.said
    ? {
        said: end.said,
        reason: end.reason ?? (unspoken.has(end.signature) ? findDetachedDiskError(end.seen, about) : null),
      }
    : lastErrorOf(lives, about);
  const said = spoken.said?.text ?? "";
  const reason = spoken.reason ?? said;
  const seen = end.said || !spoken.said ? [end.seen] : [singleOccurrence(spoken.said), end.seen];
  const text = exceptionMessageOf(reason);
  // The server itself says what it cannot do: this one never came to run.
  if (end.signature === "no-jvm" && /BindException|Port already in use/.test(reason)) {
    return findingFromLogs("error", [sid], seen, { kind: "aborted", reason: text, problem: "agent-port" });
  }
  if (isMemory(reason)) return findingFromLogs("error", [sid], seen, { kind: "out-of-memory", reason: text });
  const problem = end.signature === "invalid-config" ? undefined : classifyDiskError(reason);
  if (problem) {
    const isRead = end.signature === "aborted" && isUnreadableDataError(reason);
    return diskFinding([sid], seen, reason, isRead ? "unreadable" : problem, goesOn(lives, end, about));
  }
  if (/key ?store|trust ?store|KeyManager|TrustManager|SSLContext/i.test(`${said} ${reason}`)) {
    return findingFromLogs("error", [sid], seen, { kind: "key-store", reason: text });
  }
  if (
    /AdminServer/.test(said) ||
    /BindException|Failed to bind|already allocated|Ports are not available|Could not start ZK at requested port/.test(
      reason,
    ) ||
    (isPortError(reason) && classifyBindError(reason) === "denied")
  ) {
    const port = /AdminServer/.test(said) ? "admin" : /MetricsProvider/.test(said) ? "metrics" : "client";
    const detail = bindDetail(port, `${reason} ${said}`);
    const address = detail.address || (port === "client" ? addressOf(lives, about) : "");
    return findingFromLogs("error", [sid], seen, { ...detail, address });
  }
  const lacking = ofConfig.has(end.signature) ? lackingFile.exec(reason)?.[1] : undefined;
  if (lacking) {
    return findingFromLogs("error", [sid], seen, {
      ...{ kind: "invalid-config", reason: `${lacking} file is missing`, problem: "no-file" },
    });
  }
  if (end.signature === "invalid-config") {
    return findingFromLogs("error", [sid], seen, {
      kind: "invalid-config",
      reason: text,
      problem: classifySettingError(text),
    });
  }
  // A stand-alone server says it in no line of its own (ZooKeeperServer.loadData).
  const isOfStart = end.signature === "aborted" || end.signature === "packet-error";
  if (isOfStart && isDataError(`${said} ${reason}`))
    return databaseFinding(lives, seen, { said: `${said} ${reason}`, reason }, about);
  if (end.signature === "aborted" || end.signature === "no-jvm" || end.signature === "script-failed") {
    const program = programIn(reason, about);
    const problem = classifyAbort(reason);
    const unfit = about.unfitImages.find(({ file }) => seen.some(({ first }) => first.file === file));
    const detail = {
      kind: "aborted",
      reason: text,
      problem,
      ...(problem === "sources" && unfit && { unfit: { image: unfit.image, path: unfit.path } }),
      ...(program && { program }),
    } as const;
    return findingFromLogs("error", [sid], seen, detail);
  }
  const thread = end.signature === "thread-died" && end.code === null;
  const why = spoken.reason === null ? null : text;
  return findingFromLogs("error", [sid], seen, {
    ...{ kind: "ended", code: end.code, said: spoken.said?.text ?? null, reason: why, thread, flaw: flawIn(reason) },
  });
}

/** Who has the process id by which zkServer.sh takes a server for one that runs. */
function programIn(reason: string, { programs }: Facts): string | undefined {
  const pid = /already running as process (\d+)/.exec(reason)?.[1];
  const name = programs.findLast((one) => one.pid === pid)?.name;
  return name === undefined || /^(?:QuorumPeerMain|ZooKeeperServerMain)$/.test(name) ? undefined : name;
}

function flawIn(reason: string): ExitCause | null {
  if (/ but next pending txn /.test(reason)) return "out-of-step";
  return misfits.find((one) => one === classifyAbort(reason)) ?? (bugs.test(reason) ? "bug" : null);
}

/** For so long a server must go on, in ms: threads end one after another. */
const goesOnMs = 3000;

/** Whether the process is still there, without the thread that ended: it follows, and writes nothing. */
function goesOn({ stream }: Pick<ProcessTracker, "stream">, { seen }: ProcessEnd, { logs }: Facts): boolean {
  const endMs = seen.last.ms ?? 0;
  return logs.some(
    (log) =>
      log.stream === stream &&
      log.state !== undefined &&
      !log.exit &&
      log.until - endMs > goesOnMs &&
      (log.start?.ms ?? 0) < endMs,
  );
}

/** Where lines were sorted, what the disk said stands elsewhere in the log. */
export function findDetachedDiskError({ first: { file } }: Occurrence, { tallies }: Facts): string | null {
  return tallies.of("disk-error").find(({ first }) => first.file === file)?.first.text ?? null;
}

/** Where a server was about to listen for clients. */
function addressOf({ stream }: Pick<ProcessTracker, "stream">, { tallies }: Facts): string {
  const last = tallies.of("client-port").findLast((one) => one.stream === stream)?.last.text ?? "";
  return /binding to port (\S+)/.exec(last)?.[1] ?? "";
}

function bindDetail(port: "admin" | "metrics" | "client", reason: string) {
  const [, adminPort] = /AdminServer on address .*?port (\d+)/.exec(reason) ?? [];
  const address =
    adminPort ?? /(?:Failed to bind to|address|Bind for|listen tcp) (\/?[\w.:[\]-]*:\d+)/.exec(reason)?.[1] ?? "";
  const why = classifyBindError(reason);
  // That which Docker may not publish is no setting of the server.
  if (why === "denied" && /listen tcp/.test(reason))
    return { kind: "cannot-bind", port, address: "", inUse: false, why } as const;
  return { kind: "cannot-bind", port, address, inUse: why === "in-use", why } as const;
}

/** Why an address cannot be listened on; the JVM says it in the language of its machine. */
export function classifyBindError(cause: string): "in-use" | "foreign" | "denied" | "family" | "other" {
  if (/assign|not available|无法指定|无法分配|不能指定/i.test(cause)) return "foreign";
  if (/(?:Protocol|Address) family/.test(cause)) return "family";
  if (/denied|forbidden|权限/i.test(cause)) return "denied";
  return /BindException|Failed to bind|in use|already allocated|requested port/.test(cause) ? "in-use" : "other";
}

function isMemory(reason: string): boolean {
  return /OutOfMemoryError|insufficient memory|Could not reserve enough space|pthread_create failed/.test(reason);
}

/** The error that led to the end of a log, where no line of it is one that is looked for. */
function lastErrorOf(
  { stream }: Pick<ProcessTracker, "stream">,
  { logs }: Facts,
): { said: Evidence | null; reason: string | null } {
  const own = logs.find((log) => log.stream === stream);
  return own?.lastErrors[0] ?? { said: null, reason: null };
}

/** Processes that are started again and again though they said nothing of an end. */
function stoppedFindings({ lives, configs }: Facts): Finding[] {
  const isProbed = lives.some(isRepeatedlyStopped);
  const isNoted = lives.some(({ restarts }) => restarts.length > notedEnds);
  if (!isProbed && !isNoted) return [];
  const again = lives.filter(({ restarts }) => restarts.length >= manyEnds);
  const starts = again.flatMap(({ restarts }) => restarts);
  const times = starts.map(({ evidence }) => evidence.ms ?? 0);
  const mute = configs
    .flatMap(({ settings }) => settings.get("leaderServes") ?? [])
    .find(({ value }) => value === "no");
  const seen = starts.map(({ evidence }) => singleOccurrence(evidence));
  const finding = findingFromLogs(isProbed ? "error" : "note", sidsOf(again), seen, {
    kind: "stopped-outside",
    starts: starts.length,
    withinMs: Math.max(...times) - Math.min(...times),
    // The first of each had no process before it.
    led: starts.filter(({ led }) => led).length * 2 > starts.length - again.length,
    mute: mute !== undefined,
  });
  return [{ ...finding, evidence: [...(mute ? [mute.evidence] : []), ...finding.evidence].slice(0, 4) }];
}

/** Whether somebody ended it again and again, as long after its start as who watches a process waits. */
export function isRepeatedlyStopped({ restarts }: ProcessTracker): boolean {
  return gapsIn(restarts).filter((gap) => gap >= shortestMs).length >= manyEnds;
}

/** The time between each two starts, in ms. */
function gapsIn(starts: readonly ProcessStart[]): number[] {
  return starts.slice(1).map(({ evidence }, at) => (evidence.ms ?? 0) - (starts[at]?.evidence.ms ?? 0));
}
