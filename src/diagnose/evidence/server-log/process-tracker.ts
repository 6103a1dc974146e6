/** Tracks the starts and exits of one server's process across restarts. */
import type { LogRecord } from "../../../logs/model/record.ts";
import type { Evidence } from "../../model/finding.ts";
import { countOccurrence, evidenceOf, type Occurrence } from "../../model/repeated-log-message.ts";
import { classifyDiskError } from "../../parse/java-errors.ts";

/** A logged exit, or an error after which a process cannot continue normally. */
export interface ProcessEnd {
  /** The log lines that report this exit or error. */
  seen: Occurrence;
  /** The signature (kind of message) of the last error before the process ended, or "" if there is none. */
  readonly signature: string;
  readonly said: Evidence | null;
  /** The innermost exception of the last error, or null if there is none. */
  readonly reason: string | null;
  code: number | null;
  /** Whether the server later ran without this problem. */
  isHealed: boolean;
  /** Whether only a thread ended, and the same process then joined a quorum again. */
  isSurvived?: boolean;
}

/** The start of a process. `led` is true if the previous process was last seen as the leader. */
export interface ProcessStart {
  readonly evidence: Evidence;
  readonly led: boolean;
}

/** Maximum time between two starts that count as one series of restarts, in ms. */
const maxRestartGapMs = 3_600_000;

/** Repeats of an error within this time, in ms, count once, because several threads may log the same failure. */
const relatedErrorMs = 30_000;

const maxOverlappingStarts = 10;

/** The log timestamps of different threads in one process may be out of order by up to this many ms. */
const overlapMs = 1000;

/** Signatures of the messages after which a process, or one of its threads, ends. */
const fatal: ReadonlySet<string> = new Set([
  ...["invalid-config", "aborted", "database", "cannot-go-on", "thread-died", "packet-error", "out-of-memory"],
  ...["listener-left", "not-in-list", "no-jvm", "jvm-crashed", "script-failed"],
]);

/** Matches messages of the JVM and of start scripts that do not give the reason. */
const genericError =
  /^Command \[\S*ub ensure |Could not create the Java Virtual Machine|during initialization of VM|insufficient memory for the Java|FAILED TO START$/;
/** Signatures of the errors that end a process before its first election. */
const beforeLooking: ReadonlySet<string> = new Set(["invalid-config", "not-in-list", "no-jvm", "script-failed"]);
const beforeStart: ReadonlySet<string> = new Set(["no-jvm", "script-failed"]);

/** The record kinds and message signatures that show that a server has started. */
const running: ReadonlySet<string> = new Set([
  ...["start", "state", "look", "notification", "phase", "timeout", "stand-alone", "listens", "begins"],
]);

/** Maximum number of exits and restarts that are tracked, which limits the memory used for a damaged log. */
const maxEntries = 100;

/** The fatal error that the current process has logged so far. */
interface PendingError {
  readonly signature: string;
  readonly said: Evidence;
  reason: string | null;
  /** Later repetitions of the error, which show that the process was still running. */
  again?: Occurrence;
  /**
   * Whether the server has become a leader or follower since the error. A change of role replaces the request processor
   * threads.
   */
  hasNewRole?: boolean;
}

export class ProcessTracker {
  readonly sid: number;
  readonly stream: number;
  readonly ends = new Map<string, ProcessEnd>();
  /** The longest series of starts that follow each other closely, with no logged exit between them. */
  restarts: readonly ProcessStart[] = [];
  /** Whether the last process has logged its exit. */
  isOver = false;
  /**
   * The start lines of processes that ran at the same time. An overlap means that one file combines the logs of several
   * servers with the same id.
   */
  twins: readonly Evidence[] = [];
  /** The length of the shortest overlap between two processes in this log, in ms. */
  twinMs = 0;
  #start: Evidence | undefined;
  #latestMs = Number.NEGATIVE_INFINITY;
  /** When the last process ended, in ms since 1970. */
  #overMs = Number.NEGATIVE_INFINITY;
  /** Whether the last process logged why it ended. */
  #isExplained = false;
  #pending: PendingError | undefined;
  /** A warning that is not fatal itself, but explains a later "Invalid config". */
  #hint: PendingError | undefined;
  #hasRun = false;
  /** Whether the log contains "Starting quorum peer". That message is missing if the log level is WARN. */
  #saysStarts = false;
  #series: readonly ProcessStart[] = [];
  #leads = false;

  constructor({ sid, stream }: LogRecord) {
    this.sid = sid;
    this.stream = stream;
  }

  add(record: LogRecord): void {
    const { entry } = record;
    // If the server is running, an earlier error of its start script was not fatal.
    const isRunning = running.has(entry.kind === "failure" ? entry.signature : entry.kind);
    if (entry.kind === "look") this.#markStartupHealed();
    if (isRunning && this.#pending?.signature === "script-failed") this.#pending = undefined;
    switch (entry.kind) {
      case "start":
        this.#saysStarts = true;
        this.#recordStart(evidenceOf(record));
        break;
      case "state":
        this.#leads = entry.state === "LEADING";
        if (this.#pending) this.#pending.hasNewRole = entry.state !== "LOOKING";
        break;
      case "phase":
        if (entry.phase === "broadcast") this.#recordServing();
        break;
      case "sync":
        this.#markAllHealed();
        break;
      case "quorum":
        this.#recordServing();
        break;
      case "exit":
        this.#recordExit(entry.code, evidenceOf(record));
        break;
      case "failure":
        this.#recordFailure(entry.signature, record);
        break;
    }
    this.#hasRun ||= running.has(entry.kind);
    this.#latestMs = Math.max(this.#latestMs, record.ms);
  }

  /**
   * Handles the end of the log. If the last process logged a fatal error but no exit, records that error as its exit.
   */
  finish(): void {
    if (this.#pending) this.#recordEnd(null, this.#pending.said);
  }

  /** Marks earlier startup errors as over, because a server that starts an election has accepted its configuration. */
  #markStartupHealed(): void {
    if (this.#pending) return;
    for (const end of this.ends.values()) end.isHealed ||= beforeLooking.has(end.signature);
  }

  /**
   * Records that the server leads or follows with a quorum. If a thread died before the server took this role, records
   * that the process survived the failure.
   */
  #recordServing(): void {
    const pending = this.#pending;
    // Disk errors and memory errors persist after the thread is replaced, so do not mark them as survived.
    const isLasting = classifyDiskError(pending?.reason ?? "") || /OutOfMemoryError/.test(pending?.reason ?? "");
    if (pending?.signature === "cannot-go-on" && pending.hasNewRole && !isLasting) {
      const end = this.#recordEnd(null, pending.said);
      if (end) end.isSurvived = true;
      this.isOver = false;
    }
    this.#markAllHealed();
  }

  #markAllHealed(): void {
    if (!this.#pending) for (const end of this.ends.values()) end.isHealed = true;
  }

  #recordStart(evidence: Evidence): void {
    if (this.#pending) this.#recordEnd(null, this.#pending.said);
    const ms = evidence.ms ?? 0;
    if (this.#start && ms > (this.#start.ms ?? 0) && ms < this.#latestMs - overlapMs) {
      const together = this.#latestMs - ms;
      this.twinMs = this.twins.length === 0 ? together : Math.min(this.twinMs, together);
      if (this.twins.length < maxOverlappingStarts)
        this.twins = [...(this.twins.length === 0 ? [this.#start] : this.twins), evidence];
    }
    this.#start = evidence;
    const isSilent = !this.isOver && this.#hasRun;
    const before = this.#series.at(-1)?.evidence.ms ?? Number.NEGATIVE_INFINITY;
    const isNext = isSilent && (evidence.ms ?? 0) - before <= maxRestartGapMs;
    const start = { evidence, led: isNext && this.#leads };
    this.#series = isNext && this.#series.length < maxEntries ? [...this.#series, start] : [start];
    if (this.#series.length > this.restarts.length) this.restarts = this.#series;
    this.isOver = false;
    this.#leads = false;
  }

  #recordExit(code: number | null, evidence: Evidence): void {
    // Exit code 0 or no code usually means a normal exit. Treat it as a failure only if the process logged a fatal
    // error first.
    if (code !== null && code !== 0) this.#recordEnd(code, evidence);
    else if (this.#pending) this.#recordEnd(null, evidence);
    else if (!this.isOver) this.#isExplained = false;
    this.#pending = undefined;
    this.#markOver(evidence);
  }

  #markOver({ ms }: Evidence): void {
    this.isOver = true;
    this.#overMs = ms ?? this.#latestMs;
  }

  #recordFailure(signature: string, record: LogRecord): void {
    const args = record.entry.kind === "failure" ? record.entry.args : {};
    if (signature === "begins" && !this.#saysStarts) {
      this.#recordStart(evidenceOf(record));
      this.#hasRun = true;
    }
    if (signature === "up-to-date" && this.#pending) this.#recordServing();
    if (signature === "config-hint") this.#hint = { signature, said: evidenceOf(record), reason: args["text"] ?? null };
    if (signature === "caused-by" && !this.#pending && !this.isOver && /ConfigException: /.test(args["cause"] ?? "")) {
      // An embedded server logs a configuration exception without a preceding "Invalid config" line.
      this.#pending = { signature: "invalid-config", said: evidenceOf(record), reason: args["cause"] ?? null };
    } else if (signature === "caused-by" && this.#hint && informativeReason(args["cause"] ?? null) === null) {
      // Keep the earlier warning about the configuration, because it says more than this generic exception.
    } else if (signature === "caused-by") {
      // After a JVM error, ClassNotFoundException is less informative than the line above it.
      if (this.#pending?.reason && !(this.#pending.signature === "no-jvm" && /ClassNotFound/.test(args["cause"] ?? "")))
        this.#pending.reason = args["cause"] ?? this.#pending.reason;
    } else if (
      fatal.has(signature) &&
      (!this.isOver || record.ms - this.#overMs > overlapMs || (!this.#isExplained && isMainThreadError(args["text"])))
    ) {
      const own = parseException(args["text"] ?? "", signature);
      const thrown = beforeStart.has(signature) ? own : (record.cause ?? own);
      const hint = signature === "invalid-config" && informativeReason(thrown) === null ? this.#hint : undefined;
      const reason = hint?.reason ?? thrown;
      const before = reason === null ? this.#pending : undefined;
      const isNamed = signature === "invalid-config" && before?.reason && !genericError.test(before.reason);
      // Quote the line that names the cause, not the one that announces the exit.
      const shown = (hint ?? (isNamed ? before : undefined))?.said ?? evidenceOf(record);
      // An OutOfMemoryError below an error that is already recorded is the reason for that error.
      if (signature === "out-of-memory" && this.#pending) this.#pending.reason = reason;
      // Keep the start script's disk error. Later errors only result from the file that the script could not write.
      else if (this.#pending?.signature === "script-failed" && classifyDiskError(this.#pending.reason ?? "")) return;
      // Keep a specific error of the JVM or the start script if only a generic one follows it.
      else if (beforeStart.has(this.#pending?.signature ?? "") && genericError.test(reason ?? "")) return;
      // Record the error only if it differs from the pending one. Several threads may log the same error, and the first
      // line is closest to the cause.
      else if (
        !this.#pending ||
        (reason === null ? signature !== this.#pending.signature : reason !== this.#pending.reason)
      )
        this.#pending = { signature, said: shown, reason: reason ?? before?.reason ?? null };
      else if (record.ms - ((this.#pending.again?.last ?? this.#pending.said).ms ?? record.ms) > relatedErrorMs)
        this.#pending.again = countOccurrence(this.#pending.again, shown);
    }
  }

  #recordEnd(code: number | null, evidence: Evidence): ProcessEnd | undefined {
    const { signature = "", said = null, reason = null, again } = this.#pending ?? {};
    // Ignore zxids, which differ each time the same error occurs.
    const key = JSON.stringify([signature, (reason ?? said?.text)?.replace(/0x[0-9a-f]+/g, "0x")]);
    const known = this.ends.get(key);
    this.#pending = undefined;
    this.#hint = undefined;
    this.#isExplained = said !== null;
    this.#markOver(evidence);
    const seen = countOccurrence(known?.seen, said ?? evidence);
    if (again) [seen.last, seen.count] = [again.last, seen.count + again.count];
    if (known) {
      known.code ??= code;
      known.isHealed = false;
      known.isSurvived = false;
    } else if (this.ends.size < maxEntries) {
      this.ends.set(key, {
        seen,
        signature,
        said,
        reason,
        code,
        isHealed: false,
      });
    }
    return this.ends.get(key);
  }
}

/**
 * Returns whether a message reports the exception that ended the QuorumPeer thread. It is logged after "main thread
 * exited".
 */
function isMainThreadError(text = ""): boolean {
  return text.startsWith("Exception occurred from thread QuorumPeer");
}

/** Returns the reason, or null if it is a generic exception that explains nothing. */
function informativeReason(reason: string | null): string | null {
  return /(?:NullPointer|IndexOutOfBounds)Exception|^[\w.$]+ConfigException: Error processing \S+$/.test(reason ?? "")
    ? null
    : reason;
}

/** Signatures of the messages that contain the reason themselves, without an exception below them. */
const selfExplanatory: ReadonlySet<string> = new Set(["out-of-memory", "no-jvm", "jvm-crashed", "script-failed"]);

/**
 * Extracts the exception from a log message. The exception may be the whole message, or may follow the message text if
 * line breaks were lost.
 */
function parseException(text: string, signature: string): string | null {
  if (selfExplanatory.has(signature))
    return text.replace(/^(?:Error: |# |keytool error: |ERROR +==> |Exception in thread "[^"]*" )/, "");
  return (
    /((?:[a-z_]\w*\.)+(?:[A-Z][\w$]*)?(?:Exception|Error)\b.*?)(?= ?\bat (?:[a-z_]\w*\.)+|(?<=[.)])at (?:[a-z_]\w*\.)+|$)/.exec(
      text,
    )?.[1] ?? null
  );
}
