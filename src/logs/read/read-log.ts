import { isShellErrorReply } from "../../text/shell-prompt.ts";
import { type LineTime, type LoggingServer, maxClockJitterMs, ServerAttribution } from "../identity/server-of-line.ts";
import { sanitizeLine } from "../layout/layouts.ts";
import { isMessagePrefix, isTruncatedEntry } from "../messages/truncated-messages.ts";
import type { Line } from "../model/parsed-line.ts";
import type { Entry, LogRecord, LogWarning, Pattern } from "../model/record.ts";
import { repairLog } from "../repair/repair-log.ts";
import { isGeneratedHeadingName } from "../repair/server-headings.ts";
import { stripMarkup } from "../repair/strip-markup.ts";
import { toSearchableUtf8 } from "../repair/to-utf8.ts";
import type { KeywordIndex } from "../scan/keyword-index.ts";
import { chunkBytes, type FoundLine, LineScanner, maxLookaheadLines } from "../scan/line-scanner.ts";
import type { Timestamp } from "../time/timestamp.ts";
import { daysFromCivil, type Zone } from "../time/zone.ts";
import { addJoinProgress } from "./learner-connection-progress.ts";
import type { LineCache } from "./line-cache.ts";
import { isStackTraceLine, type LineReader, type ParsedLine } from "./line-parser.ts";
import { type LineParser, lineParserFor } from "./parser-tables.ts";
import { WarningCollector } from "./warnings.ts";

/** A log as a stream of chunks. Each chunk is consumed before the next is requested. */
export interface LogSource {
  /** The file as the user named it, or `-` for standard input. */
  readonly file: string;
  readonly chunks: AsyncIterable<Uint8Array>;
}

export interface ReadOptions {
  /** The messages to look for. If several patterns match a line, the first one wins. */
  readonly patterns: readonly Pattern[];
  /** The time zone for timestamps without one. Defaults to UTC. */
  readonly zone?: Zone;
  /** The year of the first line if the timestamps have none. Defaults to 2000. */
  readonly year?: number;
  /** The sid to use for log records whose server cannot be identified. If omitted, such records are dropped. */
  readonly unnamed?: number;
  /** If true, an otherwise unidentified log is attributed to the sender of its first vote. */
  readonly takesOwnVote?: boolean;
  /** True if file names number servers from 0. By default, they are numbered from 1. */
  readonly isFromZero?: boolean;
  /**
   * The names that are known to belong to Kubernetes pods. Pods are numbered from 0, so a pod's sid is its number plus
   * one.
   */
  readonly pods?: ReadonlySet<string>;
  /**
   * Returns a new unique number to identify one server's lines in one log. All logs that are read together share this
   * counter.
   */
  readonly nextStream: () => number;
  /** Called with the log's warnings, in line order, after it has been read. */
  readonly warn: (warning: LogWarning) => void;
}

/**
 * The maximum number of log records buffered while their server's id or time is unknown. Beyond it, ids are derived
 * from file names and line prefixes.
 */
const maxPendingRecords = 20_000;
/** How many of a server's first lines are remembered in order to detect a duplicate of its log. */
const maxRememberedLines = 50;

/**
 * Reads a log in constant memory and yields its records in batches, in line order. An empty chunk signals that the
 * input is idle, and is passed on as an empty batch.
 *
 * @throws any error from reading the chunks, or RangeError for an unknown time zone
 */
export async function* readLog(source: LogSource, options: ReadOptions): AsyncGenerator<LogRecord[]> {
  const parser = lineParserFor(options.patterns);
  const says = (line: string) => parser.lines.says(sanitizeLine(line));
  const { chunks, numberOf, isExcerpt } = await repairLog(
    stripMarkup(toSearchableUtf8(source.chunks)),
    says,
    source.file,
  );
  if (isExcerpt) options.warn({ file: source.file, kind: "excerpt", args: [] });
  const log = new LogReader(source.file, options, parser, numberOf);
  for await (const chunk of chunks) {
    for (let at = 0; at === 0 || at < chunk.length; at += chunkBytes) {
      if (chunk.length > 0) log.push(chunk.subarray(at, at + chunkBytes));
      else log.pause();
      const records = log.take();
      if (records.length > 0) yield records;
    }
    if (chunk.length === 0) yield [];
  }
  log.end();
  const records = log.take();
  if (records.length > 0) yield records;
}

/** A parsed log line that is buffered because its server or time may not be known yet. */
interface PendingRecord {
  readonly server: LoggingServer;
  readonly line: number;
  time: LineTime | undefined;
  readonly entry: Entry;
  readonly cause: string | undefined;
}

/**
 * The kinds of log message that can have an exception below them. An exception after any other kind belongs to a
 * different message.
 */
const kindsWithException: ReadonlySet<Entry["kind"]> = new Set(["left", "exit", "broken", "unreachable", "failure"]);

/**
 * The identifiers of failure messages that normally have no timestamp: output from scripts or the JVM, and lines within
 * a stack trace.
 */
const neverTimed: ReadonlySet<string> = new Set(["caused-by", "script-failed", "no-jvm"]);

/** The raw text of a line, with access to its neighbours. */
type RawLine = Pick<FoundLine, "text" | "ended" | "before" | "after" | "throws">;

/**
 * Stands in for the neighbouring lines of a log message that shares its line with a following message, and so has no
 * stack trace below it.
 */
const noNeighbouringLines = { ended: true, before: () => undefined, after: () => undefined, throws: () => false };

class LogReader {
  private readonly file: string;
  private readonly options: ReadOptions;
  private readonly attribution: ServerAttribution;
  private readonly finder: LineScanner;
  private readonly patterns: KeywordIndex;
  private readonly lines: LineReader;
  private readonly known: LineCache;
  /** The parsed log records that `take` has not returned yet, in line order. */
  private held: PendingRecord[] = [];
  private found = 0;
  private dropped = 0;
  /**
   * The number of the log's first line with an unknown layout, and the timestamp found in it, if any. Used for a
   * warning.
   */
  private guessed: { readonly number: number; readonly at: readonly string[] } | undefined;
  private readonly noTime: LineTime;
  private readonly warnings = new WarningCollector();
  /**
   * The log lines at which the time goes backwards. `known` is the server that wrote the line before, and `server` the
   * one that wrote this line.
   */
  private readonly backwards: { known: LoggingServer; server: LoggingServer; line: number; backMs: number }[] = [];

  /** @param numberOf maps a line number in the repaired log to its number in the original file */
  constructor(file: string, options: ReadOptions, parser: LineParser, numberOf: (line: number) => number) {
    this.file = file;
    this.lines = parser.lines;
    this.known = parser.known;
    this.options = options;
    const { year = 2000 } = options;
    this.attribution = new ServerAttribution(options.nextStream, options.zone ?? 0, year);
    this.noTime = { at: "", ms: daysFromCivil(year, 1, 1) * 86_400_000, tickMs: Number.POSITIVE_INFINITY };
    this.patterns = parser.patterns;
    this.finder = new LineScanner(
      this.patterns.words,
      (line) => this.read(line, numberOf(line.number)),
      (line) => this.warnings.count("long-line", numberOf(line)),
    );
  }

  push(chunk: Uint8Array): void {
    this.finder.push(chunk);
    if (this.held.length > maxPendingRecords) this.resolve();
  }

  /** Parses the complete lines received so far, because the input is idle. */
  pause(): void {
    this.finder.pause();
  }

  end(): void {
    this.finder.end();
    // Input with only member or state lines and no timestamps is not a log. It may be a table of servers.
    const isTable = ({ entry, time }: PendingRecord) => (entry.kind === "member" || entry.kind === "state") && !time;
    if (this.held.length === this.found && (this.held.every(isTable) || this.held.every(isOrphanCause))) {
      [this.held, this.found] = [[], 0];
    }
    this.resolve();
    if (this.dropped > 0) this.warnings.add("no-server", undefined, this.dropped);
    else if (this.found === 0 && !this.warnings.has("unknown-notification")) this.warnings.add("nothing", undefined);
    if (this.guessed && this.found > 0) this.warnings.add("guessed", this.guessed.number, ...this.guessed.at);
    this.noteClocks();
    for (const warning of this.warnings.inOrder()) this.options.warn({ file: this.file, ...warning });
  }

  /** Removes and returns the records up to the first one whose server or time is still unknown. */
  take(): LogRecord[] {
    const records: LogRecord[] = [];
    for (const { server, line, time, entry, cause } of this.held) {
      const { stream, sid } = resolveMergedServer(server);
      if (stream === undefined || sid === undefined || time === undefined) break;
      const { at, ms, tickMs } = time;
      records.push({
        file: this.file,
        line,
        stream,
        sid,
        at,
        ms,
        tickMs: tickMs === 1 ? undefined : tickMs,
        entry,
        cause,
      });
    }
    this.held = this.held.slice(records.length);
    return records;
  }

  private read(found: FoundLine, number: number): void {
    const read = this.known.read(found);
    if (read) {
      this.note(read, number, found);
      return;
    }
    const text = found.text();
    if (text.includes("\ufffd")) this.warnings.count("not-utf8", number);
    // Sanitizing or translating a line can reveal other keywords, so narrow the patterns only for plain ASCII.
    const patterns = found.isPlain() ? this.patterns.of(found.words) : undefined;
    const texts = this.lines.linesIn(sanitizeLine(text));
    for (const [at, one] of texts.entries()) {
      const around = at === texts.length - 1 ? found : noNeighbouringLines;
      this.note(this.lines.read(one, patterns), number, { ...around, text: () => one });
    }
  }

  private note({ line, entry, cause, isGuessed, below }: ParsedLine, number: number, found: RawLine): void {
    const { text, ended } = found;
    const isOfScript = entry?.kind === "failure" && entry.signature === "script-failed";
    if (isOfScript && isShellErrorReply(found.before(), text())) return;
    // Remember the first line with an unknown layout, for a warning. Skip a script's line that only prints the server's
    // id, because scripts have no log layout.
    if (isGuessed && !this.guessed && !isStackTraceLine(text()) && (entry || line.stamp))
      this.guessed = { number, at: line.stamp?.at ? [line.stamp.at] : [] };
    const isLoose = !line.stamp && isInSortedExceptions(text(), found.after(1));
    const { server, time } = isLoose ? this.writtenByNobody(line) : this.writtenBy(line, number, text);
    if (time && time.ms <= server.repeatedMs) return;
    if (!ended && this.lines.isHalf(line, entry)) this.warnings.count("half-line", number);
    else if (entry) {
      this.found++;
      if (isTruncatedEntry(entry)) this.warnings.count("half-line", number);
      const lines =
        kindsWithException.has(entry.kind) && !isLoose
          ? (below ?? (found.throws(line.prefix) ? found.after : undefined))
          : undefined;
      const threw = lines && this.lines.causeBelow(below ? "" : line.prefix, isGuessed, lines);
      this.held.push({ server, line: number, time, entry: addJoinProgress(entry, lines), cause: cause ?? threw });
    } else if (/\bNotification: /.test(line.message)) {
      this.warnings.count(isMessagePrefix(line.message) ? "half-line" : "unknown-notification", number);
    }
    for (let count = 1; below && count <= maxLookaheadLines; count++) {
      // Parse each line of a stack trace embedded in this log line, because it may hold a known message such as "Caused
      // by".
      const { entry: more } = this.lines.read(sanitizeLine(below(count) ?? ""));
      if (more) this.held.push({ server, line: number, time, entry: more, cause: undefined });
    }
  }

  /** Determines which server wrote a log line and when, and detects duplicated logs and backward clock jumps. */
  private writtenBy(line: Line, number: number, text: () => string): Pick<PendingRecord, "server" | "time"> {
    const known = this.attribution.of(line);
    const isPart = known.headed && !line.headed;
    const time = line.stamp && !isPart ? timeIn(line.stamp, known) : undefined;
    const backMs = time ? known.latestMs - time.ms : 0;
    const isBack = backMs > maxClockJitterMs && time !== undefined && time.ms > known.repeatedMs;
    const isRepeated = isBack && known.early.has(text());
    const server = isRepeated ? known : this.attribution.next(known, line, time?.ms);
    if (!time) return { server, time: server.last };
    if (!server.last) for (const held of this.held) if (held.server === server) held.time ??= time;
    server.last = time;
    server.headed ||= line.headed;
    if (isRepeated) {
      server.repeatedMs = server.latestMs;
      this.warnings.count("repeated", number);
    } else if (server.early.size < maxRememberedLines) server.early.add(text());
    const last = this.backwards.at(-1);
    if (isBack && !isRepeated && !(last?.known === known && last.server === server)) {
      this.backwards.push({ known, server, line: number, backMs });
    }
    server.latestMs = Math.max(server.latestMs, time.ms);
    return { server, time };
  }

  /**
   * Returns a placeholder server and a time for an exception line in a log that went through `sort`. Sorting separates
   * exceptions from their messages, so their server is unknown.
   */
  private writtenByNobody(line: Line): Pick<PendingRecord, "server" | "time"> {
    return { server: this.attribution.nobody(), time: this.attribution.of(line).last };
  }

  /** Warns once per server about a clock that went backwards. A jump between different servers is not reported. */
  private noteClocks(): void {
    const told = new Set<LoggingServer>();
    for (const { known, server, line, backMs } of this.backwards) {
      const own = resolveMergedServer(known);
      if (resolveMergedServer(server) !== own || told.has(own)) continue;
      told.add(own);
      this.warnings.add("clock-backwards", line, backMs);
    }
  }

  /**
   * Guesses a server's sid from the first notification in its log, if that is a vote of the sender for itself. A server
   * normally receives its own vote first, because that bypasses the network (FastLeaderElection.WorkerSender).
   */
  private ownVoteOf(server: LoggingServer): number | undefined {
    for (const { entry, server: other } of this.held) {
      if (resolveMergedServer(other) !== server || entry.kind !== "notification") continue;
      const { from, vote, state, myState } = entry;
      return myState === "LOOKING" && state === "LOOKING" && vote.leader === from ? from : undefined;
    }
    return undefined;
  }

  /**
   * Derives the missing server ids from file names and line prefixes, and drops the log records that still have no id
   * or time.
   */
  private resolve(): void {
    this.attribution.settle();
    const said = new Set(this.held.map(({ server }) => resolveMergedServer(server)));
    for (const { name, sid } of this.attribution.resolve(
      this.file,
      this.options.isFromZero ?? false,
      this.options.pods ?? new Set(),
      this.options.unnamed,
      said,
    )) {
      const server =
        sid === undefined && this.options.takesOwnVote
          ? [...said].find((one) => one.sid === this.options.unnamed)
          : undefined;
      const own = server && this.ownVoteOf(server);
      if (server && own !== undefined) {
        server.sid = own;
        this.warnings.add("voted-server", undefined, own);
      }
      const shown =
        isGeneratedHeadingName(name) && !this.file.endsWith(name) ? [] : [name.replace(/^pod\/(.*)\.log$/, "$1")];
      if (sid !== undefined) this.warnings.add("assumed-server", undefined, sid, ...shown);
    }
    // Script output before the server's first line gets the time of that line.
    const next = new Map<LoggingServer, LineTime>();
    for (const held of this.held.toReversed()) {
      const server = resolveMergedServer(held.server);
      if (held.time) next.set(server, held.time);
      else held.time = next.get(server);
    }
    // Input with only `server.N=` lines is a configuration file, not a log.
    const isLog = this.held.some(({ entry }) => entry.kind !== "member");
    for (const held of isLog ? this.held : []) {
      if (held.server.last || held.time) continue;
      held.time = this.noTime;
      if (held.entry.kind !== "failure" || !neverTimed.has(held.entry.signature))
        this.warnings.first("no-time", held.line);
    }
    const known = this.held.filter(
      ({ server, time }) => resolveMergedServer(server).sid !== undefined && time !== undefined,
    );
    this.dropped += this.held.length - known.length;
    this.held = known;
  }
}

function timeIn(stamp: Timestamp, { clock }: LoggingServer): LineTime {
  return { at: stamp.at, ms: clock.ms(stamp), tickMs: stamp.tickMs };
}

function resolveMergedServer(server: LoggingServer): LoggingServer {
  return server.same ?? server;
}

const exceptionName = /^(?:[a-z]\w*\.)+(?:[A-Z][\w$]*)?(?:Exception|Error)\b/;

/** Checks whether an exception line is directly followed by an unrelated exception, as in a sorted log. */
function isInSortedExceptions(text: string, next: string | undefined): boolean {
  return next !== undefined && exceptionName.test(next) && exceptionName.test(text.replace("Caused by: ", ""));
}

/** Checks for a "Caused by" line that means nothing on its own, such as one from a client's stack trace. */
function isOrphanCause({ entry }: PendingRecord): boolean {
  if (entry.kind !== "failure" || entry.signature !== "caused-by") return false;
  return !/ConfigException: /.test(entry.args["cause"] ?? "");
}
