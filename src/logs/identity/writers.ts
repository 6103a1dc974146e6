/** Which server wrote a line. */

import { parseSid } from "../layout/layouts.ts";
import type { Line } from "../model/line.ts";
import { YearAndZoneResolver } from "../time/year-and-zone.ts";
import type { Zone } from "../time/zone.ts";
import { serverLabelFromName, sidFromName } from "./id-from-name.ts";

/** More streams in one log are not told apart: so many names are junk. */
export const maxWriters = 1000;

/** When a line was written: as it shows it, and as in `LogRecord`. */
export interface LineTime {
  readonly at: string;
  readonly ms: number;
  readonly tickMs: number;
}

/** One server that writes into a log; a server that starts again in the same log is the same one. */
export interface Writer {
  /** As `LogRecord.stream`; undefined while it may be the one before. */
  stream: number | undefined;
  readonly clock: YearAndZoneResolver;
  /** Undefined until a line tells it. */
  sid: number | undefined;
  /** The time of its last line that showed one. */
  last: LineTime | undefined;
  /** Whether its lines have a layout, so that one without is a part of the line before. */
  headed: boolean;
  /** The latest time so far, in ms. */
  latestMs: number;
  /** Whom it could not call, as long as its own id is not known: it is none of them. */
  readonly called: Set<number>;
  /** Its first lines: where one of them comes again, a copy of the log begins. */
  readonly early: Set<string>;
  /** Up to this time, in ms, a copy says again what was said. */
  repeatedMs: number;
  /** Who wrote before it, where a process begins, or another log that was joined to the first. */
  readonly before: Writer | undefined;
  /** Whether it is surely not that one: it began before that ended. */
  readonly isOther: boolean;
  /** The one that it turned out to be. */
  same: Writer | undefined;
}

/** The lines of one log with one prefix: the servers in it, and whose the last line was. */
interface Group {
  readonly prefix: string;
  readonly pod: boolean;
  readonly writers: Writer[];
  current: Writer;
  /** Those that have told no id so far, but for the first. */
  nameless: Writer[];
}

/** Where it says its own id: "My id = 1", "my id = 5", "myId: 1", "(myId:1 --> sid:3)", "myid=1", "3 (myid)", "Zookeeper ID 3", "EXISTING_ID=3". */
const told =
  /\b(?:my ?id ?[=:] {0,2}|Detected Zookeeper ID |EXISTING_ID=)(\d{1,16})\b|\b(\d{1,16}) (?:\(myid\)|is accepting connections now)/i;
/**
 * Texts of which no pattern need know, longer than the shortest of theirs: with an id, or above an exception that is sought, whose
 * server and time they tell.
 */
export const idKeywords: readonly string[] = [
  "my id = ",
  ". myId: ",
  " --> sid:",
  "Close of session 0x",
  "Detected Zookeeper ID ",
  "EXISTING_ID=",
  "Writing myid: ",
  "Reading configuration from: ",
];
/** The first that a server says (QuorumPeerConfig.parse), before it knows its id. */
const beginning = "Reading configuration from: ";
/** Threads of a server log some ms out of order, so that only more than this is a clock that went backwards. */
export const maxClockJitterMs = 1000;
/** What `head` and `tail` write before the lines of each of several files: "==> zk1/zookeeper.log <==". */
const fileHeading = /^==> (\S.*) <==$/;
/** Parts of it that are long enough to be sought. */
export const fileHeadingKeywords: readonly string[] = [".log <==", ".out <==", ".log.1 <=="];

/** The servers that write into one log. */
export class Writers {
  private readonly groups = new Map<string, Group>();
  private count = 0;
  private loose: Writer | undefined;
  /** The file whose lines follow, where several are in one. */
  private heading = "";
  private readonly nextStream: () => number;
  private readonly zone: Zone;
  private readonly year: number;

  constructor(nextStream: () => number, zone: Zone, year: number) {
    this.nextStream = nextStream;
    this.zone = zone;
    this.year = year;
  }

  /**
   * Who wrote a line: the server with the id that it shows, else the one that last wrote with the same prefix. Until
   * an id is seen the lines of a prefix are one server's; the first id is then theirs.
   */
  of(line: Line): Writer {
    const group = this.groupOf(line);
    const sid = line.myid ?? idIn(line.message) ?? idOfThread(`${line.thread} ${line.message}`);
    if (sid === undefined && group.current.sid === undefined) noteCalled(group.current, line.message);
    if (sid === undefined || group.current.sid === sid) return group.current;
    if (group.current.sid === undefined) {
      this.name(group, sid);
      return group.current;
    }
    const known = group.writers.find((writer) => writer.sid === sid);
    if (!known && this.count >= maxWriters) return group.current;
    group.current = known ?? this.add(sid);
    if (!known) group.writers.push(group.current);
    return group.current;
  }

  /**
   * Who wrote a line after all, where it may be another server than the one above it: a process begins, or times go back, as
   * where logs were joined. The next id tells.
   *
   * @param writer as `of` has it
   * @param ms when it was written; undefined where it shows no time
   */
  next(writer: Writer, line: Line, ms: number | undefined): Writer {
    if (line.myid !== undefined) return writer;
    const backMs = ms === undefined ? 0 : writer.latestMs - ms;
    const isBegin = line.message.startsWith(beginning);
    const isOther = isBegin && backMs > 0;
    if (!isOther && !(writer.sid !== undefined && (isBegin || backMs > maxClockJitterMs))) return writer;
    if (this.count >= maxWriters) return writer;
    const group = this.groupOf(line);
    const latestMs = backMs > 0 ? Number.NEGATIVE_INFINITY : writer.latestMs;
    const fresh = { stream: undefined, sid: undefined, called: new Set<number>(), same: undefined };
    group.current = { ...writer, ...fresh, latestMs, before: writer, isOther };
    group.nameless.push(group.current);
    return group.current;
  }

  /** One that has no id, and nothing to do with the others. */
  nobody(): Writer {
    if (!this.loose) {
      this.loose = this.add(undefined);
      this.groups.set("\n", { prefix: "", pod: false, writers: [this.loose], current: this.loose, nameless: [] });
    }
    return this.loose;
  }

  /** Gives the one that writes the id that it has told: it may be one that is known. */
  private name(group: Group, sid: number): void {
    const { current } = group;
    const known = group.writers.find((writer) => writer.sid === sid);
    group.nameless = group.nameless.filter((one) => one !== current);
    if (known) this.unite(group, current, known);
    else {
      current.sid = sid;
      if (current.stream !== undefined) return;
      this.number(group, current);
    }
  }

  private number(group: Group, writer: Writer): void {
    this.count++;
    writer.stream = this.nextStream();
    group.writers.push(writer);
  }

  private unite(group: Group, writer: Writer, known: Writer): void {
    writer.same = known;
    known.last = writer.last;
    // Where its clock was put back, it goes on from there.
    known.latestMs = known === writer.before ? writer.latestMs : Math.max(known.latestMs, writer.latestMs);
    known.repeatedMs = Math.max(known.repeatedMs, writer.repeatedMs);
    if (group.current === writer) group.current = known;
  }

  /** Takes those that have told no id for the ones before them, unless that cannot be. */
  settle(): void {
    for (const group of this.groups.values()) this.settleIn(group);
    const all = [...this.groups.values()].flatMap(({ writers }) => writers).filter((writer) => writer !== this.loose);
    // Of a log of one server all is its own.
    if (this.loose && all.length === 1) this.loose.same = all[0];
  }

  private settleIn(group: Group): void {
    for (const writer of group.nameless) {
      const before = writer.before?.same ?? writer.before;
      const isSame = !writer.isOther && before && !(before.sid !== undefined && writer.called.has(before.sid));
      if (isSame) this.unite(group, writer, before);
      else this.number(group, writer);
    }
    group.nameless = [];
  }

  /**
   * Gives those whose lines never showed an id the one of their name, as a last resort.
   *
   * @param file the name of the log
   * @param isFromZero whether the names of all logs count from 0, as those of pods do
   * @param pods what is known to be one, by its name
   * @param unnamed the id of those whose names have none either, if they are to have one
   * @param said those who said anything; the others are left alone
   * @returns each with the name it was taken from; `sid` is undefined where the name has none either
   */
  resolve(
    file: string,
    isFromZero: boolean,
    pods: ReadonlySet<string>,
    unnamed: number | undefined,
    said: ReadonlySet<Writer>,
  ): { name: string; sid: number | undefined }[] {
    const resolved = [];
    // Where one is called 0, they are counted from there, as pods are.
    const isZero = [...this.groups.values()].some(({ prefix }) => prefix !== "" && sidFromName(prefix, false) === 0);
    const all = [...this.groups.values()].flatMap((group) => group.writers.map((writer) => ({ ...group, writer })));
    for (const { prefix, pod, writers, writer: current } of all) {
      if (current.sid !== undefined || !said.has(current)) continue;
      const name = prefix === "" ? file : prefix;
      const isPod = pods.has(serverLabelFromName(name) ?? "");
      const shown = sidFromName(name, isPod || (prefix === "" ? isFromZero : pod || isZero));
      // A pod whose log stands alone does not show that pods count from 0, unless it calls the one of that number.
      const isNext = shown !== undefined && current.called.has(shown) && !current.called.has(shown + 1);
      const isCalled = shown !== undefined && current.called.has(shown);
      const sid = isNext ? shown + 1 : isCalled ? undefined : shown;
      // The name of a log is that of one of those in it.
      const isFree = !writers.some((writer) => writer.sid === sid);
      current.sid = isFree ? (sid ?? unnamed) : unnamed;
      resolved.push({ name, sid: isFree ? sid : undefined });
    }
    return resolved;
  }

  private groupOf({ prefix: shown, pod, message }: Line): Group {
    if (shown === "") this.heading = fileHeading.exec(message)?.[1] ?? this.heading;
    const prefix = shown === "" ? this.heading : shown;
    const known = this.groups.get(prefix);
    if (known) return known;
    if (this.count >= maxWriters) return [...this.groups.values()].at(-1) as Group;
    const current = this.add(undefined);
    const isPod = pod || prefix.startsWith("pod/");
    const group = { prefix, pod: isPod, writers: [current], current, nameless: [] };
    this.groups.set(prefix, group);
    return group;
  }

  private add(sid: number | undefined): Writer {
    this.count++;
    const clock = new YearAndZoneResolver(this.zone, this.year);
    return {
      stream: this.nextStream(),
      clock,
      sid,
      last: undefined,
      headed: false,
      latestMs: Number.NEGATIVE_INFINITY,
      called: new Set(),
      early: new Set(),
      repeatedMs: Number.NEGATIVE_INFINITY,
      before: undefined,
      isOther: false,
      same: undefined,
    };
  }
}

/** An ensemble has no more servers than that. */
const maxCalled = 100;

function noteCalled({ called }: Writer, message: string): void {
  const to = message.startsWith("Cannot open")
    ? /^Cannot open (?:secure )?channel to (\d{1,3})\b/.exec(message)?.[1]
    : "";
  if (to && called.size < maxCalled) called.add(Number(to));
}

/** The thread that writes to the disk has the id of its server behind it; a stand-alone server's has 0. */
function idOfThread(text: string): number | undefined {
  const digits = /\bSyncThread:([1-9]\d{0,15})\b/.exec(text)?.[1];
  return digits ? parseSid(digits) : undefined;
}

function idIn(message: string): number | undefined {
  const match = told.exec(message);
  return match ? parseSid((match[1] ?? match[2]) as string) : undefined;
}
