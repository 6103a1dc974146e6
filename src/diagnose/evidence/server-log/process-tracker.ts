/** How the processes of one server ended, one after another. */
import type { LogRecord } from "../../../logs/model/record.ts";
import type { Evidence } from "../../model/finding.ts";
import { countOccurrence, evidenceOf, type Occurrence } from "../../model/occurrence.ts";
import { classifyDiskError } from "../../parse/java-errors.ts";

/** An end that was logged, or something after which a process does not go on as before. */
export interface ProcessEnd {
  /** The lines that say so. */
  seen: Occurrence;
  /** What was said last before it, by its signature; "" where no line is known. */
  readonly signature: string;
  readonly said: Evidence | null;
  /** The innermost exception below it. */
  readonly reason: string | null;
  code: number | null;
  /** Whether a process after it came to serve. */
  isHealed: boolean;
}

/** A start; `led`: the process before was a leader when it was last heard of. */
export interface ProcessStart {
  readonly evidence: Evidence;
  readonly led: boolean;
}

/** Starts further apart than this have nothing to do with each other, in ms. */
const nearMs = 3_600_000;

/** Threads that fail of one cause do so sooner after each other, in ms. */
const againMs = 30_000;

const mostTwins = 10;

/** Threads of one process log some ms out of order. */
const overlapMs = 1000;

/** After these messages a process ends, or one of its threads. */
const fatal: ReadonlySet<string> = new Set([
  ...["invalid-config", "aborted", "database", "cannot-go-on", "thread-died", "packet-error", "out-of-memory"],
  ...["listener-left", "not-in-list", "no-jvm", "jvm-crashed", "script-failed"],
]);

/** What a JVM says whatever the reason, and zkServer.sh. */
const vague =
  /^Command \[\S*ub ensure |Could not create the Java Virtual Machine|during initialization of VM|insufficient memory for the Java|FAILED TO START$/;
/** What ends a process that has not looked for a leader yet. */
const beforeLooking: ReadonlySet<string> = new Set(["invalid-config", "not-in-list", "no-jvm", "script-failed"]);
const beforeStart: ReadonlySet<string> = new Set(["no-jvm", "script-failed"]);

/** What only a server says that has started; the last three are signatures. */
const running: ReadonlySet<string> = new Set([
  ...["start", "state", "look", "notification", "phase", "timeout", "stand-alone", "listens", "begins"],
]);

/** A broken log may have any number of reasons, or starts; more than this are not kept. */
const most = 100;

/** What a process said of its end so far. */
interface Last {
  readonly signature: string;
  readonly said: Evidence;
  reason: string | null;
  /** Where it said the same later on, and was still there. */
  again?: Occurrence;
}

export class ProcessTracker {
  readonly sid: number;
  readonly stream: number;
  readonly ends = new Map<string, ProcessEnd>();
  /** The most starts in a row of which each came soon, and without a word of how the process before had ended. */
  restarts: readonly ProcessStart[] = [];
  /** Whether its last process has ended, by its own words. */
  isOver = false;
  /** Starts of which each came while the process before still wrote, so that logs of several were joined; else none. */
  twins: readonly Evidence[] = [];
  /** By how much those overlap at least, in ms. */
  twinMs = 0;
  #start: Evidence | undefined;
  #latestMs = Number.NEGATIVE_INFINITY;
  /** When that was, in ms since 1970: who gives up later is the next process. */
  #overMs = Number.NEGATIVE_INFINITY;
  /** Whether it has said why. */
  #isExplained = false;
  #last: Last | undefined;
  /** What is no end, and says why a configuration is not accepted after it. */
  #hint: Last | undefined;
  #hasRun = false;
  /** Whether it has the line with which a server starts, which logs with warnings alone lack. */
  #saysStarts = false;
  #row: readonly ProcessStart[] = [];
  #leads = false;

  constructor({ sid, stream }: LogRecord) {
    this.sid = sid;
    this.stream = stream;
  }

  add(record: LogRecord): void {
    const { entry } = record;
    // A script that goes on after an error has started the server all the same.
    const isRunning = running.has(entry.kind === "failure" ? entry.signature : entry.kind);
    if (entry.kind === "look") this.#hasStarted();
    if (isRunning && this.#last?.signature === "script-failed") this.#last = undefined;
    switch (entry.kind) {
      case "start":
        this.#saysStarts = true;
        this.#starts(evidenceOf(record));
        break;
      case "state":
        this.#leads = entry.state === "LEADING";
        break;
      case "phase":
        if (entry.phase === "broadcast") this.#serves();
        break;
      case "sync":
      case "quorum":
        this.#serves();
        break;
      case "exit":
        this.#exits(entry.code, evidenceOf(record));
        break;
      case "failure":
        this.#fails(entry.signature, record);
        break;
    }
    this.#hasRun ||= running.has(entry.kind);
    this.#latestMs = Math.max(this.#latestMs, record.ms);
  }

  /** Counts an end that is said, and after which the log has no more. */
  finish(): void {
    if (this.#last) this.#ends(null, this.#last.said);
  }

  /** Who looks for a leader has a configuration, and its ports for clients. */
  #hasStarted(): void {
    if (this.#last) return;
    for (const end of this.ends.values()) end.isHealed ||= beforeLooking.has(end.signature);
  }

  #serves(): void {
    if (!this.#last) for (const end of this.ends.values()) end.isHealed = true;
  }

  #starts(evidence: Evidence): void {
    if (this.#last) this.#ends(null, this.#last.said);
    const ms = evidence.ms ?? 0;
    if (this.#start && ms > (this.#start.ms ?? 0) && ms < this.#latestMs - overlapMs) {
      const together = this.#latestMs - ms;
      this.twinMs = this.twins.length === 0 ? together : Math.min(this.twinMs, together);
      if (this.twins.length < mostTwins)
        this.twins = [...(this.twins.length === 0 ? [this.#start] : this.twins), evidence];
    }
    this.#start = evidence;
    const isSilent = !this.isOver && this.#hasRun;
    const before = this.#row.at(-1)?.evidence.ms ?? Number.NEGATIVE_INFINITY;
    const isNext = isSilent && (evidence.ms ?? 0) - before <= nearMs;
    const start = { evidence, led: isNext && this.#leads };
    this.#row = isNext && this.#row.length < most ? [...this.#row, start] : [start];
    if (this.#row.length > this.restarts.length) this.restarts = this.#row;
    this.isOver = false;
    this.#leads = false;
  }

  #exits(code: number | null, evidence: Evidence): void {
    // What ends by itself says 0, or only that its main thread is over; so does who has failed, and says that before.
    if (code !== null && code !== 0) this.#ends(code, evidence);
    else if (this.#last) this.#ends(null, evidence);
    else if (!this.isOver) this.#isExplained = false;
    this.#last = undefined;
    this.#over(evidence);
  }

  #over({ ms }: Evidence): void {
    this.isOver = true;
    this.#overMs = ms ?? this.#latestMs;
  }

  #fails(signature: string, record: LogRecord): void {
    const args = record.entry.kind === "failure" ? record.entry.args : {};
    if (signature === "begins" && !this.#saysStarts) {
      this.#starts(evidenceOf(record));
      this.#hasRun = true;
    }
    if (signature === "config-hint") this.#hint = { signature, said: evidenceOf(record), reason: args["text"] ?? null };
    if (signature === "caused-by" && !this.#last && !this.isOver && /ConfigException: /.test(args["cause"] ?? "")) {
      // Within another program nobody says before it that the server gives up.
      this.#last = { signature: "invalid-config", said: evidenceOf(record), reason: args["cause"] ?? null };
    } else if (signature === "caused-by" && this.#hint && plainly(args["cause"] ?? null) === null) {
      // What was said above says more.
    } else if (signature === "caused-by") {
      // That a class is not found says less than the line above it.
      if (this.#last?.reason && !(this.#last.signature === "no-jvm" && /ClassNotFound/.test(args["cause"] ?? "")))
        this.#last.reason = args["cause"] ?? this.#last.reason;
    } else if (
      fatal.has(signature) &&
      (!this.isOver || record.ms - this.#overMs > overlapMs || (!this.#isExplained && isOfMain(args["text"])))
    ) {
      const own = exceptionIn(args["text"] ?? "", signature);
      const thrown = beforeStart.has(signature) ? own : (record.cause ?? own);
      const hint = signature === "invalid-config" && plainly(thrown) === null ? this.#hint : undefined;
      const reason = hint?.reason ?? thrown;
      const before = reason === null ? this.#last : undefined;
      const isNamed = signature === "invalid-config" && before?.reason && !vague.test(before.reason);
      // The line that names the cause is shown, and not that it is the end.
      const shown = (hint ?? (isNamed ? before : undefined))?.said ?? evidenceOf(record);
      // Of an exception below another line the line is known already.
      if (signature === "out-of-memory" && this.#last) this.#last.reason = reason;
      // A file that a script could not write is missing later on.
      else if (this.#last?.signature === "script-failed" && classifyDiskError(this.#last.reason ?? "")) return;
      // Why it gives up is said before that it does.
      else if (beforeStart.has(this.#last?.signature ?? "") && vague.test(reason ?? "")) return;
      // Several threads may say the same: the first is nearest to the cause.
      else if (!this.#last || (reason === null ? signature !== this.#last.signature : reason !== this.#last.reason))
        this.#last = { signature, said: shown, reason: reason ?? before?.reason ?? null };
      else if (record.ms - ((this.#last.again?.last ?? this.#last.said).ms ?? record.ms) > againMs)
        this.#last.again = countOccurrence(this.#last.again, shown);
    }
  }

  #ends(code: number | null, evidence: Evidence): void {
    const { signature = "", said = null, reason = null, again } = this.#last ?? {};
    // Of which transaction it speaks differs from one time to the next.
    const key = JSON.stringify([signature, (reason ?? said?.text)?.replace(/0x[0-9a-f]+/g, "0x")]);
    const known = this.ends.get(key);
    this.#last = undefined;
    this.#hint = undefined;
    this.#isExplained = said !== null;
    this.#over(evidence);
    const seen = countOccurrence(known?.seen, said ?? evidence);
    if (again) [seen.last, seen.count] = [again.last, seen.count + again.count];
    if (known) {
      known.code ??= code;
      known.isHealed = false;
    } else if (this.ends.size < most) {
      this.ends.set(key, {
        seen,
        signature,
        said,
        reason,
        code,
        isHealed: false,
      });
    }
  }
}

/** Why the main thread is over stands behind that it is (QuorumPeer.run). */
function isOfMain(text = ""): boolean {
  return text.startsWith("Exception occurred from thread QuorumPeer");
}

/** An exception that says more than that the program did not expect it. */
function plainly(reason: string | null): string | null {
  return /(?:NullPointer|IndexOutOfBounds)Exception|^[\w.$]+ConfigException: Error processing \S+$/.test(reason ?? "")
    ? null
    : reason;
}

/** Messages that say themselves why. */
const spoken: ReadonlySet<string> = new Set(["out-of-memory", "no-jvm", "jvm-crashed", "script-failed"]);

/** The exception in the message itself: that of a line which is one, or behind it where line ends were lost. */
function exceptionIn(text: string, signature: string): string | null {
  if (spoken.has(signature))
    return text.replace(/^(?:Error: |# |keytool error: |ERROR +==> |Exception in thread "[^"]*" )/, "");
  return (
    /((?:[a-z_]\w*\.)+(?:[A-Z][\w$]*)?(?:Exception|Error)\b.*?)(?= ?\bat (?:[a-z_]\w*\.)+|(?<=[.)])at (?:[a-z_]\w*\.)+|$)/.exec(
      text,
    )?.[1] ?? null
  );
}
