import { shortenLongRuns } from "../../../logs/long-words.ts";
import { readLog } from "../../../logs/read/read-log.ts";
import type { Pattern } from "../../../logs/records.ts";
import type { Zone } from "../../../logs/time/time-zone.ts";
import { decodeBytes } from "../../../text/detect-encoding.ts";
import type { Evidence } from "../../model/finding.ts";
import { placeholderSid } from "../../model/member.ts";

const tailBytes = 32 << 10;

/** Errors that are at most this far apart are one incident. */
const burstGapMs = 1000;
const maxBurstErrors = 20;
const maxErrors = 200;

/** From Environment.logEnv. */
const releaseKey = "Server environment:zookeeper.version=";
const releaseLineBytes = 400;
const maxContainers = 1000;

/** `reason` is the innermost exception in the stack trace. */
export interface LastError {
  readonly errorLine: Evidence;
  readonly reason: string | null;
  /** Another program may write to the same log. */
  readonly isFromZooKeeper: boolean;
}

const zooKeeperMarker =
  /org\.apache\.zookeeper|\bo\.a\.z\.|\[myid[:=]|\b(?:Quorum|Leader|Learner|Follower|Observer|File|ZooKeeper|ZK)\w*[@:]\d/;

export function isZooKeeperLine(line: string): boolean {
  return zooKeeperMarker.test(line);
}

export interface TailSummary {
  /** The time of the last line. All times are in ms since 1970. */
  readonly ms: number;
  readonly hasInfoLines: boolean;
  readonly isStarting: boolean;
  readonly lastStartMs: number;
  /** The last burst of errors, oldest first. */
  readonly lastErrors: readonly LastError[];
  /** At most `maxErrors`. */
  readonly errors: readonly LastError[];
  /** The container or pod in a line prefix such as "zoo1_1 | ". */
  readonly name: string | undefined;
  /** In lines. Undefined if only the end of the log was kept. */
  readonly length: number | undefined;
  readonly hasStartBanner: boolean;
  readonly lastSessionMs: number;
  /** All messages contain the same word. */
  readonly isGrepOutput: boolean;
}

/** Keeps the end of a log while the log is being read. */
export class TailBuffer {
  #bytes = new Uint8Array(0);
  #text: string | undefined;
  /** Includes the bytes that are no longer in the buffer. */
  #length = 0;
  /** By line prefix, because the containers that share a file may run different releases. */
  readonly #releases = new Map<string, string>();

  async *watch(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      this.#add(chunk);
      yield chunk;
    }
  }

  #add(chunk: Uint8Array): void {
    // A line may begin in the previous chunk.
    this.#noteReleases(Buffer.concat([this.#bytes.subarray(-releaseLineBytes), chunk.subarray(0, releaseLineBytes)]));
    this.#noteReleases(Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length));
    this.#length += chunk.length;
    const end = chunk.subarray(-tailBytes);
    this.#text = undefined;
    const before = this.#bytes;
    const length = Math.min(this.#length, tailBytes);
    if (length > before.length) this.#bytes = new Uint8Array(length);
    this.#bytes.set(before.subarray(before.length - (length - end.length)));
    this.#bytes.set(end, length - end.length);
  }

  #noteReleases(bytes: Buffer): void {
    for (let at = bytes.indexOf(releaseKey); at >= 0; at = bytes.indexOf(releaseKey, at + 1)) {
      const lineStart = bytes.lastIndexOf("\n", at) + 1;
      const line = bytes.toString("latin1", Math.max(lineStart, at - releaseLineBytes), at + releaseKey.length + 12);
      const release = /version=(\d+\.\d+\.\d+)\D/.exec(line)?.[1];
      if (release && this.#releases.size < maxContainers) this.#releases.set(prefixOf(line), release);
    }
  }

  /** The ZooKeeper release that each server logged last, anywhere in the file. */
  get releases(): string[] {
    return [...this.#releases.values()];
  }

  /** Starts at a complete line. */
  get text(): string {
    if (this.#text === undefined) {
      const text = shortenLongRuns(decodeBytes(this.#bytes));
      this.#text = this.isWhole ? text : text.slice(text.indexOf("\n") + 1);
    }
    return this.#text;
  }

  /** Such as 100 after `--tail=100`. Null if the counts differ, and undefined if the log is too long to count. */
  get linesPerContainer(): number | null | undefined {
    if (!this.isWhole) return undefined;
    const counts = new Map<string, number>();
    for (const line of this.text.split("\n").filter(Boolean)) {
      const prefix = prefixOf(line);
      counts.set(prefix, (counts.get(prefix) ?? 0) + 1);
    }
    const [first, ...others] = new Set(counts.values());
    return others.length === 0 ? (first ?? null) : null;
  }

  get isWhole(): boolean {
    return this.#length <= tailBytes;
  }
}

/** ZooKeeperServer.finishSessionInit. */
const sessionEstablished = /\bEstablished session 0x[1-9a-f]/;

/** The first message of a starting server (QuorumPeerConfig.parse). */
const startMessage = /^Reading configuration from: /;

function prefixOf(line: string): string {
  return /^(?:\[pod\/[^\]]*\]|[\w.-]+ +\|)/.exec(line)?.[0] ?? "";
}

/** zkServer.sh and the Bitnami and Confluent images print these at any log level. */
const scriptStartMessage = /ZooKeeper JMX enabled by default|\*\* Starting ZooKeeper \*\*|===> Launching zookeeper/;

function hasStartBannerAbove(first: number, lines: readonly string[]): boolean {
  const prefix = prefixOf(lines[first - 1] ?? "");
  return lines.slice(0, first).some((line) => scriptStartMessage.test(line) && prefixOf(line) === prefix);
}

/** `last` is the last line that the parser recognized. */
interface KnownLog {
  readonly sid: number;
  readonly last: Evidence;
}

const anyLevelPattern: Pattern = {
  words: ["INFO", "WARN", "ERROR", "DEBUG", "TRACE", "FATAL"],
  parse: (text) => ({ kind: "failure", signature: "any", args: { text } }),
};

const anyLine = [anyLevelPattern];

interface TailLine {
  readonly sid: number;
  readonly ms: number;
  readonly at: string;
  /** Counted from 1 within the tail, not the file. */
  readonly line: number;
  readonly text: string;
}

/** Returns one summary for each server that logs to the file. */
export async function summarizeTail<K extends KnownLog>(
  file: string,
  tail: TailBuffer,
  zone: Zone,
  logs: readonly K[],
  aheadMs: ReadonlyMap<number, number>,
): Promise<{ readonly log: K; readonly signs: TailSummary }[]> {
  const { text, isWhole } = tail;
  const lines = text.split("\n");
  const tailLines: TailLine[] = [];
  let streams = 0;
  const chunks = (async function* () {
    yield new TextEncoder().encode(text);
  })();
  const reading = { patterns: anyLine, zone, unnamed: placeholderSid(), nextStream: () => streams++, warn: () => {} };
  for await (const records of readLog({ file, chunks }, reading)) {
    for (const { sid, ms, at, line, entry } of records) {
      if (entry.kind === "failure") tailLines.push({ sid, ms, at, line, text: entry.args["text"] ?? "" });
    }
  }
  return logs.flatMap((log) => {
    const serverLines = logs.length === 1 ? tailLines : tailLines.filter(({ sid }) => sid === log.sid);
    // No line has a level such as INFO if the user copied only the message texts.
    if (serverLines.length === 0)
      return isWhole && logs.length === 1 ? [{ log, signs: summarizeBareMessages(log.last, lines) }] : [];
    const offset = isWhole ? 0 : findLineOffset(log.last, lines);
    // The parsed records may be corrected for clock skew, but these lines are not. A line in both shows the correction.
    const known = serverLines.findLast(({ line, at }) => at === log.last.at && line + (offset ?? 0) === log.last.line);
    const clockSkewMs = known ? known.ms - (log.last.ms ?? known.ms) : (aheadMs.get(log.sid) ?? 0);
    const ms = serverLines.reduce((latest, one) => Math.max(latest, one.ms), Number.NEGATIVE_INFINITY) - clockSkewMs;
    const lastMs = (pattern: RegExp) =>
      (serverLines.findLast((one) => pattern.test(one.text))?.ms ?? Number.NEGATIVE_INFINITY) - clockSkewMs;
    const hasInfoLines = serverLines.some((one) => /\b(?:INFO|DEBUG|TRACE)\b/.test(textBeforeMessage(one, lines)));
    const errorLines = offset === undefined ? [] : serverLines.filter((one) => isError(one, lines));
    const read = (errors: readonly TailLine[]) =>
      errors.map((error) => readError(file, error, offset ?? 0, lines, clockSkewMs));
    return [
      {
        log,
        signs: {
          ms,
          hasInfoLines,
          isStarting: /^Server environment:/.test(serverLines.at(-1)?.text ?? ""),
          lastStartMs: lastMs(startMessage),
          lastErrors: read(lastBurst(errorLines)),
          errors: read(errorLines.slice(-maxErrors)),
          name: containerNameOf(log.last, offset, lines),
          length: isWhole ? countLogLines(logs.length, lines, serverLines) : undefined,
          lastSessionMs: lastMs(sessionEstablished),
          hasStartBanner: isWhole && hasStartBannerAbove(serverLines[0]?.line ?? 0, lines),
          isGrepOutput: haveCommonWord(serverLines.map((one) => one.text)),
        },
      },
    ];
  });
}

function lastBurst(errors: readonly TailLine[]): readonly TailLine[] {
  const startsBurst = ({ ms }: TailLine, at: number) => at === 0 || ms - (errors[at - 1]?.ms ?? ms) > burstGapMs;
  const begin = errors.findLastIndex(startsBurst);
  return begin < 0 ? [] : errors.slice(Math.max(begin, errors.length - maxBurstErrors));
}

function summarizeBareMessages({ ms }: Evidence, lines: readonly string[]): TailSummary {
  const length = countLogLines(1, lines, []);
  return {
    ms: ms ?? Number.NEGATIVE_INFINITY,
    hasInfoLines: false,
    isStarting: false,
    lastStartMs: Number.NEGATIVE_INFINITY,
    lastErrors: [],
    errors: [],
    name: undefined,
    length,
    hasStartBanner: false,
    lastSessionMs: Number.NEGATIVE_INFINITY,
    isGrepOutput: false,
  };
}

/** Ignores case and spaces. */
function haveCommonWord([first = "", ...others]: readonly string[]): boolean {
  const rest = others.map((text) => text.replace(/ /g, "").toLowerCase());
  const words = first.match(/[A-Z]?[a-z]{3,}|[A-Z]{4,}/g) ?? [];
  return rest.length > 0 && words.some((word) => rest.every((text) => text.includes(word.toLowerCase())));
}

function containerNameOf({ line }: Evidence, offset: number | undefined, lines: readonly string[]): string | undefined {
  const whole = offset === undefined ? "" : (lines[line - offset - 1] ?? "");
  const [, pod, container] = /^(?:\[pod\/([\w.-]+)\/|([\w.-]+) +\|)/.exec(whole) ?? [];
  return pod ?? container;
}

/** If several servers share the file, only lines with a log level can be assigned to one. */
function countLogLines(servers: number, lines: readonly string[], own: readonly TailLine[]): number {
  return servers === 1 ? lines.filter((line) => line !== "").length : own.length;
}

function textBeforeMessage({ line, text }: TailLine, lines: readonly string[]): string {
  const whole = lines[line - 1] ?? "";
  const at = whole.indexOf(text);
  return text === "" || at < 0 ? whole.slice(0, 200) : whole.slice(0, at);
}

/** "Exiting JVM" gives no reason. */
function isError(one: TailLine, lines: readonly string[]): boolean {
  return /\b(?:ERROR|FATAL)\b/.test(textBeforeMessage(one, lines)) && !/^Exiting JVM with code/.test(one.text);
}

function readError(
  file: string,
  { line, at, ms, text }: TailLine,
  offset: number,
  lines: readonly string[],
  clockSkewMs: number,
): LastError {
  let reason: string | null = null;
  for (const below of lines.slice(line, line + 100)) {
    if (/\b(?:INFO|WARN|ERROR|DEBUG)\b/.test(below)) break;
    reason =
      /(?<![\w$]\.?)((?:[\w$]+\.)+[\w$]*(?:Exception|Error)\b.*)$/.exec(
        /^\s*at |\(\w+\.java/.test(below) ? "" : below,
      )?.[1] ?? reason;
  }
  return {
    errorLine: { file, line: line + offset, at, ms: ms - clockSkewMs, text },
    reason,
    isFromZooKeeper: isZooKeeperLine(lines[line - 1] ?? ""),
  };
}

/** How many lines of the file come before `lines`, or undefined if unknown. */
function findLineOffset({ line, at, text }: Evidence, lines: readonly string[]): number | undefined {
  const here = lines.findLastIndex((one) => at !== null && one.includes(at) && one.includes(text.slice(0, 12)));
  return here < 0 ? undefined : line - (here + 1);
}
