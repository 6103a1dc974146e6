import { isShellErrorReply } from "../../text/shell-prompt.ts";
import { type LineTime, maxClockJitterMs, type Writer, Writers } from "../identity/writers.ts";
import { sanitizeLine } from "../layout/layouts.ts";
import { isMessagePrefix, isTruncatedEntry } from "../messages/truncated.ts";
import type { Line } from "../model/line.ts";
import type { Entry, LogRecord, LogWarning, Pattern } from "../model/record.ts";
import { repairLog } from "../repair/detect.ts";
import { isGeneratedHeadingName } from "../repair/server-headings.ts";
import { stripMarkup } from "../repair/strip-markup.ts";
import { toSearchableUtf8 } from "../repair/to-utf8.ts";
import type { KeywordIndex } from "../scan/keyword-index.ts";
import { chunkBytes, type FoundLine, LineScanner, maxLookaheadLines } from "../scan/line-scanner.ts";
import type { Timestamp } from "../time/timestamp.ts";
import { daysFromCivil, type Zone } from "../time/zone.ts";
import { addJoinProgress } from "./join-progress.ts";
import type { LineCache } from "./line-cache.ts";
import { isStackTraceLine, type LineReader, type ParsedLine } from "./line-parser.ts";
import { type LineParser, lineParserFor } from "./parser-tables.ts";
import { WarningCollector } from "./warnings.ts";

/** A log whose bytes come in pieces; each is used before the next is asked for. */
export interface LogSource {
  /** As the user named it, `-` for standard input. */
  readonly file: string;
  readonly chunks: AsyncIterable<Uint8Array>;
}

export interface ReadOptions {
  /** What to find; of those that know a line the first one tells what it says. */
  readonly patterns: readonly Pattern[];
  /** Of the times that show no zone; UTC without it. */
  readonly zone?: Zone;
  /** Of the first line, where a log shows no year; 2000 without it. */
  readonly year?: number;
  /** The sid of records of which nothing tells whose they are; without it they are dropped. */
  readonly unnamed?: number;
  /** Whether a log that nothing else tells the server of is that of the one whose vote it has first. */
  readonly takesOwnVote?: boolean;
  /** Whether names of files count servers from 0; without it they count from 1. */
  readonly isFromZero?: boolean;
  /** Names that are known to be those of pods, which count from 0. */
  readonly pods?: ReadonlySet<string>;
  /** Numbers the streams, of all logs that are read together. */
  readonly nextStream: () => number;
  /** Told, when a log has been read, what was odd about it, in the order of its lines. */
  readonly warn: (warning: LogWarning) => void;
}

/** Records that wait for the id of their server, or for a time; when there are more, names must do. */
const maxHeld = 20_000;
/** So many lines of a server are remembered, to know a copy of its log by. */
const maxEarly = 50;

/**
 * Reads a log in constant memory: its records in the order of its lines, in batches as they become known. An empty piece says that
 * nothing more comes for now, and so does an empty batch.
 *
 * @throws what reading the chunks throws; RangeError when there is no zone of that name
 */
export async function* readLog(source: LogSource, options: ReadOptions): AsyncGenerator<LogRecord[]> {
  const parser = lineParserFor(options.patterns);
  const says = (line: string) => parser.lines.says(sanitizeLine(line));
  const { pieces, numberOf, isExcerpt } = await repairLog(
    stripMarkup(toSearchableUtf8(source.chunks)),
    says,
    source.file,
  );
  if (isExcerpt) options.warn({ file: source.file, kind: "excerpt", args: [] });
  const log = new LogReader(source.file, options, parser, numberOf);
  for await (const piece of pieces) {
    for (let at = 0; at === 0 || at < piece.length; at += chunkBytes) {
      if (piece.length > 0) log.push(piece.subarray(at, at + chunkBytes));
      else log.pause();
      const records = log.take();
      if (records.length > 0) yield records;
    }
    if (piece.length === 0) yield [];
  }
  log.end();
  const records = log.take();
  if (records.length > 0) yield records;
}

/** A record of which id and time may not be known yet. */
interface Held {
  readonly writer: Writer;
  readonly line: number;
  time: LineTime | undefined;
  readonly entry: Entry;
  readonly cause: string | undefined;
}

/** Of these an exception may stand below the line, or behind it; what stands below others is something else's. */
const thrown: ReadonlySet<Entry["kind"]> = new Set(["left", "exit", "broken", "unreachable", "failure"]);

/** Scripts and the JVM itself write no times; and an exception belongs to a line above it, which may have one. */
const neverTimed: ReadonlySet<string> = new Set(["caused-by", "script-failed", "no-jvm"]);

/** A line as it stands in the log. */
type Written = Pick<FoundLine, "text" | "ended" | "before" | "after" | "throws">;

/** Of a line behind which another one follows without a break. */
const nothingAround = { ended: true, before: () => undefined, after: () => undefined, throws: () => false };

class LogReader {
  private readonly file: string;
  private readonly options: ReadOptions;
  private readonly writers: Writers;
  private readonly finder: LineScanner;
  private readonly patterns: KeywordIndex;
  private readonly lines: LineReader;
  private readonly known: LineCache;
  /** In the order of the lines. */
  private held: Held[] = [];
  private found = 0;
  private dropped = 0;
  /** The first line of which the layout is not known, and the time that was found in it, if any. */
  private guessed: { readonly number: number; readonly at: readonly string[] } | undefined;
  private readonly noTime: LineTime;
  private readonly oddities = new WarningCollector();
  /** Where times go back: whose line was before, and whose this one is. */
  private readonly backwards: { known: Writer; writer: Writer; line: number; backMs: number }[] = [];

  /** @param numberOf the number of a line in the log, by that among those which are given to it */
  constructor(file: string, options: ReadOptions, parser: LineParser, numberOf: (line: number) => number) {
    this.file = file;
    this.lines = parser.lines;
    this.known = parser.known;
    this.options = options;
    const { year = 2000 } = options;
    this.writers = new Writers(options.nextStream, options.zone ?? 0, year);
    this.noTime = { at: "", ms: daysFromCivil(year, 1, 1) * 86_400_000, tickMs: Number.POSITIVE_INFINITY };
    this.patterns = parser.patterns;
    this.finder = new LineScanner(
      this.patterns.words,
      (line) => this.read(line, numberOf(line.number)),
      (line) => this.oddities.count("long-line", numberOf(line)),
    );
  }

  push(chunk: Uint8Array): void {
    this.finder.push(chunk);
    if (this.held.length > maxHeld) this.resolve();
  }

  /** Nothing more comes for now. */
  pause(): void {
    this.finder.pause();
  }

  end(): void {
    this.finder.end();
    // What names members or states and says nothing else, at no time, is no log: it may be a table of servers.
    const isTable = ({ entry, time }: Held) => (entry.kind === "member" || entry.kind === "state") && !time;
    if (this.held.length === this.found && (this.held.every(isTable) || this.held.every(isLoose))) {
      [this.held, this.found] = [[], 0];
    }
    this.resolve();
    if (this.dropped > 0) this.oddities.add("no-server", undefined, this.dropped);
    else if (this.found === 0 && !this.oddities.has("unknown-notification")) this.oddities.add("nothing", undefined);
    if (this.guessed && this.found > 0) this.oddities.add("guessed", this.guessed.number, ...this.guessed.at);
    this.noteClocks();
    for (const oddity of this.oddities.inOrder()) this.options.warn({ file: this.file, ...oddity });
  }

  /** The records that are known up to the first that is not. */
  take(): LogRecord[] {
    const records: LogRecord[] = [];
    for (const { writer, line, time, entry, cause } of this.held) {
      const { stream, sid } = knownAs(writer);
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
    if (text.includes("\ufffd")) this.oddities.count("not-utf8", number);
    // Without what is no text, or is in another language, a line may have other words.
    const patterns = found.isPlain() ? this.patterns.of(found.words) : undefined;
    const texts = this.lines.linesIn(sanitizeLine(text));
    for (const [at, one] of texts.entries()) {
      const around = at === texts.length - 1 ? found : nothingAround;
      this.note(this.lines.read(one, patterns), number, { ...around, text: () => one });
    }
  }

  private note({ line, entry, cause, isGuessed, below }: ParsedLine, number: number, found: Written): void {
    const { text, ended } = found;
    const isOfScript = entry?.kind === "failure" && entry.signature === "script-failed";
    if (isOfScript && isShellErrorReply(found.before(), text())) return;
    // A script that says the id has no layout.
    if (isGuessed && !this.guessed && !isStackTraceLine(text()) && (entry || line.stamp))
      this.guessed = { number, at: line.stamp?.at ? [line.stamp.at] : [] };
    const isLoose = !line.stamp && isGathered(text(), found.after(1));
    const { writer, time } = isLoose ? this.writtenByNobody(line) : this.writtenBy(line, number, text);
    if (time && time.ms <= writer.repeatedMs) return;
    if (!ended && this.lines.isHalf(line, entry)) this.oddities.count("half-line", number);
    else if (entry) {
      this.found++;
      if (isTruncatedEntry(entry)) this.oddities.count("half-line", number);
      const lines =
        thrown.has(entry.kind) && !isLoose
          ? (below ?? (found.throws(line.prefix) ? found.after : undefined))
          : undefined;
      const threw = lines && this.lines.causeBelow(below ? "" : line.prefix, isGuessed, lines);
      this.held.push({ writer, line: number, time, entry: addJoinProgress(entry, lines), cause: cause ?? threw });
    } else if (/\bNotification: /.test(line.message)) {
      this.oddities.count(isMessagePrefix(line.message) ? "half-line" : "unknown-notification", number);
    }
    for (let count = 1; below && count <= maxLookaheadLines; count++) {
      // An exception may say more than the message above it, where both are in one object.
      const { entry: more } = this.lines.read(sanitizeLine(below(count) ?? ""));
      if (more) this.held.push({ writer, line: number, time, entry: more, cause: undefined });
    }
  }

  /** Who wrote a line, and when. */
  private writtenBy(line: Line, number: number, text: () => string): Pick<Held, "writer" | "time"> {
    const known = this.writers.of(line);
    const isPart = known.headed && !line.headed;
    const time = line.stamp && !isPart ? timeIn(line.stamp, known) : undefined;
    const backMs = time ? known.latestMs - time.ms : 0;
    const isBack = backMs > maxClockJitterMs && time !== undefined && time.ms > known.repeatedMs;
    const isRepeated = isBack && known.early.has(text());
    const writer = isRepeated ? known : this.writers.next(known, line, time?.ms);
    if (!time) return { writer, time: writer.last };
    if (!writer.last) for (const held of this.held) if (held.writer === writer) held.time ??= time;
    writer.last = time;
    writer.headed ||= line.headed;
    if (isRepeated) {
      writer.repeatedMs = writer.latestMs;
      this.oddities.count("repeated", number);
    } else if (writer.early.size < maxEarly) writer.early.add(text());
    const last = this.backwards.at(-1);
    if (isBack && !isRepeated && !(last?.known === known && last.writer === writer)) {
      this.backwards.push({ known, writer, line: number, backMs });
    }
    writer.latestMs = Math.max(writer.latestMs, time.ms);
    return { writer, time };
  }

  /** Where lines were sorted, exceptions stand together, and nothing tells whose they are. */
  private writtenByNobody(line: Line): Pick<Held, "writer" | "time"> {
    return { writer: this.writers.nobody(), time: this.writers.of(line).last };
  }

  /** Tells of clocks that went backwards, once for each server; where another one begins, it has a clock of its own. */
  private noteClocks(): void {
    const told = new Set<Writer>();
    for (const { known, writer, line, backMs } of this.backwards) {
      const own = knownAs(known);
      if (knownAs(writer) !== own || told.has(own)) continue;
      told.add(own);
      this.oddities.add("clock-backwards", line, backMs);
    }
  }

  /** Whose vote for itself a server that looks hears first: its own, which goes over no network (FastLeaderElection.WorkerSender). */
  private ownVoteOf(writer: Writer): number | undefined {
    for (const { entry, writer: other } of this.held) {
      if (knownAs(other) !== writer || entry.kind !== "notification") continue;
      const { from, vote, state, myState } = entry;
      return myState === "LOOKING" && state === "LOOKING" && vote.leader === from ? from : undefined;
    }
    return undefined;
  }

  /** Takes ids from names, and drops what still has no id or no time. */
  private resolve(): void {
    this.writers.settle();
    const said = new Set(this.held.map(({ writer }) => knownAs(writer)));
    for (const { name, sid } of this.writers.resolve(
      this.file,
      this.options.isFromZero ?? false,
      this.options.pods ?? new Set(),
      this.options.unnamed,
      said,
    )) {
      const writer =
        sid === undefined && this.options.takesOwnVote
          ? [...said].find((one) => one.sid === this.options.unnamed)
          : undefined;
      const own = writer && this.ownVoteOf(writer);
      if (writer && own !== undefined) {
        writer.sid = own;
        this.oddities.add("voted-server", undefined, own);
      }
      const shown =
        isGeneratedHeadingName(name) && !this.file.endsWith(name) ? [] : [name.replace(/^pod\/(.*)\.log$/, "$1")];
      if (sid !== undefined) this.oddities.add("assumed-server", undefined, sid, ...shown);
    }
    // What a script says before the server's first line was written then.
    const next = new Map<Writer, LineTime>();
    for (const held of this.held.toReversed()) {
      const writer = knownAs(held.writer);
      if (held.time) next.set(writer, held.time);
      else held.time = next.get(writer);
    }
    // What only names members is a configuration.
    const isLog = this.held.some(({ entry }) => entry.kind !== "member");
    for (const held of isLog ? this.held : []) {
      if (held.writer.last || held.time) continue;
      held.time = this.noTime;
      if (held.entry.kind !== "failure" || !neverTimed.has(held.entry.signature))
        this.oddities.first("no-time", held.line);
    }
    const known = this.held.filter(({ writer, time }) => knownAs(writer).sid !== undefined && time !== undefined);
    this.dropped += this.held.length - known.length;
    this.held = known;
  }
}

function timeIn(stamp: Timestamp, { clock }: Writer): LineTime {
  return { at: stamp.at, ms: clock.ms(stamp), tickMs: stamp.tickMs };
}

function knownAs(writer: Writer): Writer {
  return writer.same ?? writer;
}

const exceptionName = /^(?:[a-z]\w*\.)+(?:[A-Z][\w$]*)?(?:Exception|Error)\b/;

/** Whether an exception is followed by another that did not cause it, with no frame and no message between them. */
function isGathered(text: string, next: string | undefined): boolean {
  return next !== undefined && exceptionName.test(next) && exceptionName.test(text.replace("Caused by: ", ""));
}

/** Whether it is a cause of something that is not here, as below the exceptions of clients. */
function isLoose({ entry }: Held): boolean {
  if (entry.kind !== "failure" || entry.signature !== "caused-by") return false;
  return !/ConfigException: /.test(entry.args["cause"] ?? "");
}
