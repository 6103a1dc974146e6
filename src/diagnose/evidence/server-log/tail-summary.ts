/** What the last lines of a log show, whatever they say: until when a server wrote, and what went wrong last. */

import { shortenLongRuns } from "../../../logs/model/long-runs.ts";
import type { Pattern } from "../../../logs/model/record.ts";
import { readLog } from "../../../logs/read/read-log.ts";
import type { Zone } from "../../../logs/time/zone.ts";
import { decodeBytes } from "../../../text/encoding.ts";
import type { Evidence } from "../../model/finding.ts";
import { unknownSid } from "../../model/server-id.ts";

/** Bytes of the end of a log that are kept. */
const tailBytes = 32 << 10;

/** So soon one error comes of another, in ms; and so many of them are kept, of all so many. */
const soonMs = 1000;
const mostErrors = 20;
const mostOfAll = 200;

/** One of the last errors before a log ends, and the innermost exception below it. */
export interface LastError {
  readonly said: Evidence;
  readonly reason: string | null;
  /** Whether ZooKeeper said it, and not another program that writes into the same log. */
  readonly isOurs: boolean;
}

/** Its packages, short or long, its classes before a line number, or the id that its layouts have. */
const ours =
  /org\.apache\.zookeeper|\bo\.a\.z\.|\[myid[:=]|\b(?:Quorum|Leader|Learner|Follower|Observer|File|ZooKeeper|ZK)\w*[@:]\d/;

export function isZooKeeperLine(line: string): boolean {
  return ours.test(line);
}

export interface TailSummary {
  /** The last time, in ms since 1970. */
  readonly ms: number;
  /** Whether it has lines below the level WARN. */
  readonly isFull: boolean;
  /** Whether its last line is one about the environment of a server that starts. */
  readonly isStarting: boolean;
  /** When a process last read its configuration, which is the first that it does, in ms since 1970. */
  readonly beganMs: number;
  /** The last, and before it those of which it may come: the first is nearest to the cause. */
  readonly lastErrors: readonly LastError[];
  /** All of them that stand in the end of the log. */
  readonly errors: readonly LastError[];
  /** What stands before its lines to tell it from others in one log ("zoo1_1  | "). */
  readonly name: string | undefined;
  /** How many lines the log has; undefined where it is long. */
  readonly length: number | undefined;
  /** Whether a start stands above its lines, as the script or the image tells it. */
  readonly begins: boolean;
  /** When it last opened a session for a client, in ms since 1970. */
  readonly servedMs: number;
  /** Whether a word is in all of its messages, as where somebody sought it. */
  readonly isSought: boolean;
}

/** The end of a log whose bytes pass by. */
export class TailBuffer {
  /** The last bytes, at most `tailBytes`. */
  #bytes = new Uint8Array(0);
  #text: string | undefined;
  /** How many bytes there were in all. */
  #length = 0;

  async *watch(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      this.#add(chunk);
      yield chunk;
    }
  }

  #add(chunk: Uint8Array): void {
    this.#length += chunk.length;
    const end = chunk.subarray(-tailBytes);
    this.#text = undefined;
    const before = this.#bytes;
    const length = Math.min(this.#length, tailBytes);
    if (length > before.length) this.#bytes = new Uint8Array(length);
    this.#bytes.set(before.subarray(before.length - (length - end.length)));
    this.#bytes.set(end, length - end.length);
  }

  /** Its whole lines; all of a short log. */
  get text(): string {
    if (this.#text === undefined) {
      const text = shortenLongRuns(decodeBytes(this.#bytes));
      this.#text = this.isWhole ? text : text.slice(text.indexOf("\n") + 1);
    }
    return this.#text;
  }

  /**
   * How many lines a short log has of each server, by what stands before them: null where they differ, undefined where the
   * log is long.
   */
  get linesOfEach(): number | null | undefined {
    if (!this.isWhole) return undefined;
    const counts = new Map<string, number>();
    for (const line of this.text.split("\n").filter(Boolean)) {
      const prefix = prefixOf(line);
      counts.set(prefix, (counts.get(prefix) ?? 0) + 1);
    }
    const [first, ...others] = new Set(counts.values());
    return others.length === 0 ? (first ?? null) : null;
  }

  /** Whether all of the log is here. */
  get isWhole(): boolean {
    return this.#length <= tailBytes;
  }
}

/** ZooKeeperServer.finishSessionInit. */
const served = /\bEstablished session 0x[1-9a-f]/;

/** QuorumPeerConfig.parse. */
const begins = /^Reading configuration from: /;

/** What docker compose or kubectl put before a line. */
function prefixOf(line: string): string {
  return /^(?:\[pod\/[^\]]*\]|[\w.-]+ +\|)/.exec(line)?.[0] ?? "";
}

/** zkServer.sh, and the images of Bitnami and Confluent: they say it whatever the level of the server's own log is. */
const starts = /ZooKeeper JMX enabled by default|\*\* Starting ZooKeeper \*\*|===> Launching zookeeper/;

/** @param first the number of the first line of a server */
function beginsAbove(first: number, lines: readonly string[]): boolean {
  const prefix = prefixOf(lines[first - 1] ?? "");
  return lines.slice(0, first).some((line) => starts.test(line) && prefixOf(line) === prefix);
}

/** A log whose end is looked at: its server, and the last of its lines that said something of elections. */
interface Known {
  readonly sid: number;
  readonly last: Evidence;
}

/** Every line that has a level is one of these. */
const any: Pattern = {
  words: ["INFO", "WARN", "ERROR", "DEBUG", "TRACE", "FATAL"],
  parse: (text) => ({ kind: "failure", signature: "any", args: { text } }),
};

const anyLine = [any];

interface Said {
  readonly sid: number;
  readonly ms: number;
  readonly at: string;
  /** 1-based, within the end of the log. */
  readonly line: number;
  readonly text: string;
}

/** What the end of a log shows of each server that writes into it. */
export async function summarizeTail<K extends Known>(
  file: string,
  tail: TailBuffer,
  zone: Zone,
  logs: readonly K[],
): Promise<{ readonly log: K; readonly signs: TailSummary }[]> {
  const { text, isWhole } = tail;
  const lines = text.split("\n");
  const said: Said[] = [];
  let streams = 0;
  const chunks = (async function* () {
    yield new TextEncoder().encode(text);
  })();
  const reading = { patterns: anyLine, zone, unnamed: unknownSid, nextStream: () => streams++, warn: () => {} };
  for await (const records of readLog({ file, chunks }, reading)) {
    for (const { sid, ms, at, line, entry } of records) {
      if (entry.kind === "failure") said.push({ sid, ms, at, line, text: entry.args["text"] ?? "" });
    }
  }
  return logs.flatMap((log) => {
    const own = logs.length === 1 ? said : said.filter(({ sid }) => sid === log.sid);
    // Messages may have been copied alone, without their levels.
    if (own.length === 0) return isWhole && logs.length === 1 ? [{ log, signs: ofMessages(log.last, lines) }] : [];
    const offset = isWhole ? 0 : offsetBy(log.last, lines);
    // The clock of this server may differ from the one by which all logs are put in order.
    const known = own.findLast(({ line, at }) => at === log.last.at && line + (offset ?? 0) === log.last.line);
    const aheadMs = known ? known.ms - (log.last.ms ?? known.ms) : 0;
    const ms = own.reduce((latest, one) => Math.max(latest, one.ms), Number.NEGATIVE_INFINITY) - aheadMs;
    const lastMs = (pattern: RegExp) =>
      (own.findLast((one) => pattern.test(one.text))?.ms ?? Number.NEGATIVE_INFINITY) - aheadMs;
    const isFull = own.some((one) => /\b(?:INFO|DEBUG|TRACE)\b/.test(headOf(one, lines)));
    const all = offset === undefined ? [] : own.filter((one) => isError(one, lines));
    const read = (errors: readonly Said[]) => errors.map((error) => errorIn(file, error, offset ?? 0, lines, aheadMs));
    return [
      {
        log,
        signs: {
          ms,
          isFull,
          isStarting: /^Server environment:/.test(own.at(-1)?.text ?? ""),
          beganMs: lastMs(begins),
          lastErrors: read(lastOf(all)),
          errors: read(all.slice(-mostOfAll)),
          name: nameOf(log.last, offset, lines),
          length: isWhole ? lengthOf(logs.length, lines, own) : undefined,
          servedMs: lastMs(served),
          begins: isWhole && beginsAbove(own[0]?.line ?? 0, lines),
          isSought: haveWord(own.map((one) => one.text)),
        },
      },
    ];
  });
}

/** The last of these, and those that go before it without a break. */
function lastOf(errors: readonly Said[]): readonly Said[] {
  const isBegin = ({ ms }: Said, at: number) => at === 0 || ms - (errors[at - 1]?.ms ?? ms) > soonMs;
  const begin = errors.findLastIndex(isBegin);
  return begin < 0 ? [] : errors.slice(Math.max(begin, errors.length - mostErrors));
}

function ofMessages({ ms }: Evidence, lines: readonly string[]): TailSummary {
  const length = lengthOf(1, lines, []);
  return {
    ms: ms ?? Number.NEGATIVE_INFINITY,
    isFull: false,
    isStarting: false,
    beganMs: Number.NEGATIVE_INFINITY,
    lastErrors: [],
    errors: [],
    name: undefined,
    length,
    begins: false,
    servedMs: Number.NEGATIVE_INFINITY,
    isSought: false,
  };
}

/** Whether all of several messages have a word in common, as `grep -i` finds it: "time out" and "timeoutMs" are one. */
function haveWord([first = "", ...others]: readonly string[]): boolean {
  const rest = others.map((text) => text.replace(/ /g, "").toLowerCase());
  const words = first.match(/[A-Z]?[a-z]{3,}|[A-Z]{4,}/g) ?? [];
  return rest.length > 0 && words.some((word) => rest.every((text) => text.includes(word.toLowerCase())));
}

/** As docker compose and kubectl name it. */
function nameOf({ line }: Evidence, offset: number | undefined, lines: readonly string[]): string | undefined {
  const whole = offset === undefined ? "" : (lines[line - offset - 1] ?? "");
  const [, pod, container] = /^(?:\[pod\/([\w.-]+)\/|([\w.-]+) +\|)/.exec(whole) ?? [];
  return pod ?? container;
}

/** Of several servers in one log only the lines with a level are known to be of each. */
function lengthOf(servers: number, lines: readonly string[], own: readonly Said[]): number {
  return servers === 1 ? lines.filter((line) => line !== "").length : own.length;
}

/** What stands before a message: its level is there. */
function headOf({ line, text }: Said, lines: readonly string[]): string {
  const whole = lines[line - 1] ?? "";
  const at = text === "" ? -1 : whole.indexOf(text);
  return at < 0 ? whole.slice(0, 200) : whole.slice(0, at);
}

/** That a process ends is an error, too, but not why. */
function isError(one: Said, lines: readonly string[]): boolean {
  return /\b(?:ERROR|FATAL)\b/.test(headOf(one, lines)) && !/^Exiting JVM with code/.test(one.text);
}

function errorIn(
  file: string,
  { line, at, ms, text }: Said,
  offset: number,
  lines: readonly string[],
  aheadMs: number,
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
    said: { file, line: line + offset, at, ms: ms - aheadMs, text },
    reason,
    isOurs: isZooKeeperLine(lines[line - 1] ?? ""),
  };
}

/** By how much line numbers are greater in the whole log: a line of which both are known tells. */
function offsetBy({ line, at, text }: Evidence, lines: readonly string[]): number | undefined {
  const here = lines.findLastIndex((one) => at !== null && one.includes(at) && one.includes(text.slice(0, 12)));
  return here < 0 ? undefined : line - (here + 1);
}
