import type { ErrorCode } from "../../errors/error-codes.ts";
import { describeValue, quote } from "../../errors/quote.ts";
import { TraceError } from "../../errors/trace-error.ts";
import { mayHavePasteArtifacts } from "../../text/pasted-text.ts";
import type { TraceLine } from "../format/events.ts";
import type { AnyLine } from "../format/protocol-events.ts";
import { type LineSchema, lineSchemas } from "../format/schema.ts";
import { zookeeperSchemas } from "../format/zookeeper-schemas.ts";
import { LineParser } from "./line-parser.ts";
import {
  arraySplitter,
  type JsonFragment,
  LineSplitter,
  objectSplitter,
  pastedTextSplitter,
  type Splitter,
} from "./split-json.ts";

/** For fewer, making quick checks takes longer than they save. */
const fewLines = 5000;

/** A line of a trace and its place. */
export interface NumberedTraceLine<Line extends AnyLine = TraceLine> {
  readonly line: Line;
  /** 1-based line of the text on which it begins; of several in one line the next counts on, for places tell their order. */
  readonly place: number;
}

/**
 * What a reader must be told of a protocol: the schemas of the lines that it has beside those that all share, or what is
 * wrong with its name.
 */
export type EventSchemas = (protocol: string) => Promise<{ own: readonly LineSchema[] } | { fault: ErrorCode }>;

/** Knows no other protocol. */
const onlyZooKeeper: EventSchemas = async (protocol) =>
  protocol === "zookeeper"
    ? { own: zookeeperSchemas }
    : { fault: ["expected", ["written", '"zookeeper"'], describeValue(protocol)] };

/**
 * Reads a trace, NDJSON or a JSON array, as it comes in. Lines of unknown type are skipped. The lines of a chunk are
 * handed out together: for a million of them, waiting for each would take longer than reading it.
 *
 * @param unwanted types of events that are validated, but not handed out: a third of a ZooKeeper trace are notifications
 *   sent
 * @param schemasOf tells what lines a protocol has; without it, there is none but ZooKeeper's
 * @returns the lines in order, some at a time, with their places; a batch may be empty
 * @throws TraceError at the first line that is no part of a trace, and at the end of one that is cut short; all lines
 *   before it have been handed out then
 */
export function readTraceInBatches(
  chunks: AsyncIterable<string> | Iterable<string>,
  unwanted?: ReadonlySet<string>,
): AsyncGenerator<readonly NumberedTraceLine[]>;
export function readTraceInBatches(
  chunks: AsyncIterable<string> | Iterable<string>,
  unwanted: ReadonlySet<string> | undefined,
  schemasOf: EventSchemas,
): AsyncGenerator<readonly NumberedTraceLine<AnyLine>[]>;
export async function* readTraceInBatches(
  chunks: AsyncIterable<string> | Iterable<string>,
  unwanted: ReadonlySet<string> = new Set(),
  schemasOf: EventSchemas = onlyZooKeeper,
): AsyncGenerator<readonly NumberedTraceLine<AnyLine>[]> {
  const reader = new LineReader();
  let count = 0;
  let place = 0;
  for await (const batch of pieces(chunks)) {
    if (count > fewLines) await reader.hurry();
    count += batch.length;
    const lines: NumberedTraceLine<AnyLine>[] = [];
    try {
      for (const piece of batch) {
        const line = reader.read(piece);
        place = Math.max(piece.line, place + 1);
        if (line?.type === "trace") {
          const known = await schemasOf(line.protocol);
          if ("fault" in known) throw new TraceError(piece.line, "protocol", known.fault);
          reader.expect(known.own);
        }
        if (line && !unwanted.has(line.type)) lines.push({ line, place });
      }
    } catch (error) {
      yield lines;
      throw error;
    }
    yield lines;
  }
  reader.end();
}

/** Reads line by line, and sees to it that they are one trace: a header, events, a result. */
class LineReader {
  #parser = new LineParser(lineSchemas([]));
  /** Type of the last line that is part of the trace. */
  #previous: TraceLine["type"] | undefined = undefined;
  #last = 0;

  /** After the header: the trace is of a protocol that has these lines of its own. */
  expect(own: readonly LineSchema[]): void {
    this.#parser = new LineParser(lineSchemas(own));
  }

  /** Many more lines are to come. */
  async hurry(): Promise<void> {
    await this.#parser.hurry();
  }

  /** Undefined for a type that this version does not know. */
  read(piece: JsonFragment): TraceLine | undefined {
    this.#last = piece.line;
    const previous = this.#previous;
    if (previous === undefined && !headerStart.test(piece.text)) throw withoutHeader(piece);
    const line = this.#parser.parse(piece, this.#endsBy(piece));
    if (previous === undefined && line?.type !== "trace") throw notATrace(piece.line);
    if (!line) return undefined;
    if (previous !== undefined && line.type === "trace") {
      throw new TraceError(piece.line, "", ["secondHeader"]);
    }
    if (previous === "result") throw new TraceError(piece.line, "", ["afterResult"]);
    this.#previous = line.type;
    return line;
  }

  /** The text has come to its end. */
  end(): void {
    if (this.#previous === undefined) {
      throw new TraceError(1, "", ["emptyTrace"]);
    }
    if (this.#previous !== "result") {
      throw new TraceError(this.#last, "", ["cutTrace"], true);
    }
  }

  /** Whether a trace that is cut short could end like this: not in its header, and after its result not in a line. */
  #endsBy({ text, open }: JsonFragment): boolean {
    return open && this.#previous !== undefined && (this.#previous !== "result" || text === "");
  }
}

/** What a header has in it, even one that is cut short. */
const headerStart = /^\s*\{.*"type"\s*:\s*"trace"/s;

const header = '{"type":"trace","version":1,…}';

function notATrace(line: number): TraceError {
  return new TraceError(line, "", ["notTrace", header]);
}

/** What begins with something else: other lines of a trace, another document, or anything. */
function withoutHeader({ text, line }: JsonFragment): TraceError {
  try {
    const { t, type } = JSON.parse(text) as { readonly t?: unknown; readonly type?: unknown };
    if (typeof t === "number") return new TraceError(line, "", ["headless", header]);
    if (typeof type === "string") return new TraceError(line, "", ["otherDocument", quote(type)]);
  } catch {
    // Not even JSON.
  }
  return notATrace(line);
}

async function* pieces(chunks: AsyncIterable<string> | Iterable<string>): AsyncGenerator<JsonFragment[]> {
  let begin = "";
  let splitter: Splitter | undefined;
  for await (const chunk of chunks) {
    if (splitter) {
      yield* splitter.take(chunk);
      continue;
    }
    begin += chunk;
    if (begin.trim() === "") continue;
    const isObject = /^\s*\{/.test(begin);
    if (!/^\s*[{[]/.test(begin) && begin.length < marginLength) continue;
    // The first line tells how the rest is laid out.
    if (isObject && !begin.trimStart().includes("\n") && begin.length < longLine) continue;
    splitter = splitterOf(withoutMark(begin));
    yield* splitter.take(withoutMark(begin));
    begin = "";
  }
  if (!splitter && begin.trim() !== "") {
    splitter = splitterOf(withoutMark(begin));
    yield* splitter.take(withoutMark(begin));
  }
  if (splitter) yield* splitter.end();
}

/** Within so many UTF-16 units of a text that begins with something else the trace must begin. */
const marginLength = 4096;
/** As long as a line may be that is waited for, in UTF-16 units. */
const longLine = 1 << 16;

function withoutMark(begin: string): string {
  return begin.replace(/^\uFEFF/, "");
}

function splitterOf(begin: string): Splitter {
  return mayHavePasteArtifacts(begin.slice(0, marginLength))
    ? pastedTextSplitter(plainSplitterOf)
    : plainSplitterOf(begin);
}

function plainSplitterOf(begin: string): Splitter {
  // Whatever else it is may have no lines, or no end.
  if (!/^\s*[{[]/.test(begin)) throw notATrace(1);
  if (begin.trimStart().startsWith("[")) return arraySplitter();
  return isWhole(begin.trimStart().split("\n", 1)[0] ?? "") ? new LineSplitter() : objectSplitter();
}

/** Whether a line has one object and nothing else; one that is longer than what is here is taken for such a line. */
function isWhole(line: string): boolean {
  if (line.length >= longLine) return true;
  try {
    JSON.parse(line);
    return true;
  } catch {
    return false;
  }
}
