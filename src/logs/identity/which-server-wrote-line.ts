/** Determines which server wrote each line of a log. */

import { parseSid } from "../layout/layouts.ts";
import type { Line } from "../model/parsed-line.ts";
import { YearAndZoneResolver } from "../time/year-and-zone.ts";
import type { Zone } from "../time/zone.ts";
import { serverLabelFromName, sidFromName } from "./id-from-name.ts";

/**
 * The maximum number of servers tracked in one log file. It is reached only if other text is mistaken for server names.
 */
export const maxServersPerLog = 1000;

/** A log line's timestamp: as written (`at`), in ms since 1970 (`ms`), and its resolution in ms (`tickMs`). */
export interface LineTime {
  readonly at: string;
  readonly ms: number;
  readonly tickMs: number;
}

/**
 * What is known about one server that wrote lines in a log file. The object stays the same when the server restarts.
 */
export interface LoggingServer {
  /**
   * The number that marks this server's log records (`LogRecord.stream`). Undefined until it is certain that this
   * server is different from the server `before`.
   */
  stream: number | undefined;
  readonly clock: YearAndZoneResolver;
  /** The server's id, or undefined until a line reveals it. */
  sid: number | undefined;
  /** The time of this server's last log line that had a timestamp. */
  last: LineTime | undefined;
  /** True if this server's log lines show a level, thread or class. A line without any is then a continuation line. */
  headed: boolean;
  /** The latest timestamp seen so far in this server's log lines, in ms since 1970. */
  latestMs: number;
  /**
   * The sids that this server failed to connect to while its own sid was unknown. They rule out wrong guesses, because
   * a server never connects to itself.
   */
  readonly called: Set<number>;
  /**
   * The first few log lines of this server. If one of these lines appears again later, the file contains the same log
   * twice.
   */
  readonly early: Set<string>;
  /**
   * A file may contain the same log twice. This is the time at which the first copy ends, in ms since 1970. The second
   * copy is skipped up to this time.
   */
  repeatedMs: number;
  /** If several logs were joined into one file, the server that wrote the preceding log. It may be this same server. */
  readonly before: LoggingServer | undefined;
  /**
   * True if this server is certainly different from the server `before`, because it started while that one still
   * logged.
   */
  readonly isOther: boolean;
  /** Set if this object turns out to be a duplicate. It points to the original object for the same server. */
  same: LoggingServer | undefined;
}

/** The servers whose log lines have the same prefix, such as a container name. `current` wrote the latest such line. */
interface PrefixGroup {
  readonly prefix: string;
  readonly pod: boolean;
  readonly servers: LoggingServer[];
  current: LoggingServer;
  /** The servers with this prefix whose id is still unknown. */
  nameless: LoggingServer[];
}

/** Matches a log message in which a server states its own id, such as "My id = 1", "3 (myid)" or "EXISTING_ID=3". */
const ownIdMessage =
  /\b(?:my ?id ?[=:] {0,2}|Detected Zookeeper ID |EXISTING_ID=)(\d{1,16})\b|\b(\d{1,16}) (?:\(myid\)|is accepting connections now)/i;
/**
 * Keywords of log lines that are read only to find out which server wrote the log.
 *
 * A short keyword slows the whole search, so keep these at least as long as the shortest keyword in `logs/patterns/`.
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
/** The first message that a server logs, before it knows its id (QuorumPeerConfig.parse). */
const firstMessage = "Reading configuration from: ";
/**
 * If a log's time jumps back by more than this many ms, the server's clock was changed. Smaller jumps are normal,
 * because threads log slightly out of order.
 */
export const maxClockJitterMs = 1000;
/** Matches the heading that `head` and `tail` print before each file: "==> zk1/zookeeper.log <==". */
const fileHeading = /^==> (\S.*) <==$/;
/** Keywords that find lines such as `==> zookeeper.log <==`, which `head` and `tail` print before each file. */
export const fileHeadingKeywords: readonly string[] = [".log <==", ".out <==", ".log.1 <=="];

/** Tracks the servers that write to one log, and attributes each line to one of them. */
export class ServerAttribution {
  private readonly groups = new Map<string, PrefixGroup>();
  private count = 0;
  private loose: LoggingServer | undefined;
  /** The file name from the latest `==> name <==` line, which `head` and `tail` print before each file. */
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
   * Returns the server that wrote a log line. A line without a server id belongs to the same server as the previous
   * line with that prefix (such as "zk1 |").
   */
  of(line: Line): LoggingServer {
    const group = this.groupOf(line);
    const sid = line.myid ?? idIn(line.message) ?? idOfThread(`${line.thread} ${line.message}`);
    if (sid === undefined && group.current.sid === undefined) recordFailedConnection(group.current, line.message);
    if (sid === undefined || group.current.sid === sid) return group.current;
    if (group.current.sid === undefined) {
      this.name(group, sid);
      return group.current;
    }
    const known = group.servers.find((server) => server.sid === sid);
    if (!known && this.count >= maxServersPerLog) return group.current;
    group.current = known ?? this.add(sid);
    if (!known) group.servers.push(group.current);
    return group.current;
  }

  /**
   * Detects where one server's log may end and another's begin: a process starts, or the time jumps back. Returns a new
   * server with an unknown id at such a line, and `server` at any other line.
   *
   * @param server the result of `of` for this line
   */
  next(server: LoggingServer, line: Line, ms: number | undefined): LoggingServer {
    if (line.myid !== undefined) return server;
    const backMs = ms === undefined ? 0 : server.latestMs - ms;
    const isBegin = line.message.startsWith(firstMessage);
    const isOther = isBegin && backMs > 0;
    if (!isOther && !(server.sid !== undefined && (isBegin || backMs > maxClockJitterMs))) return server;
    if (this.count >= maxServersPerLog) return server;
    const group = this.groupOf(line);
    const latestMs = backMs > 0 ? Number.NEGATIVE_INFINITY : server.latestMs;
    const fresh = { stream: undefined, sid: undefined, called: new Set<number>(), same: undefined };
    group.current = { ...server, ...fresh, latestMs, before: server, isOther };
    group.nameless.push(group.current);
    return group.current;
  }

  /** Returns a placeholder server for log lines that cannot be attributed to any real one. */
  nobody(): LoggingServer {
    if (!this.loose) {
      this.loose = this.add(undefined);
      this.groups.set("\n", { prefix: "", pod: false, servers: [this.loose], current: this.loose, nameless: [] });
    }
    return this.loose;
  }

  /**
   * Sets the id of `group.current`, which was unknown so far. If another server in `group` has this id, merges the two.
   */
  private name(group: PrefixGroup, sid: number): void {
    const { current } = group;
    const known = group.servers.find((server) => server.sid === sid);
    group.nameless = group.nameless.filter((one) => one !== current);
    if (known) this.unite(group, current, known);
    else {
      current.sid = sid;
      if (current.stream !== undefined) return;
      this.number(group, current);
    }
  }

  private number(group: PrefixGroup, server: LoggingServer): void {
    this.count++;
    server.stream = this.nextStream();
    group.servers.push(server);
  }

  private unite(group: PrefixGroup, server: LoggingServer, known: LoggingServer): void {
    server.same = known;
    known.last = server.last;
    // Keep the later timestamp, unless the same server's log just continues. An earlier time then means that its clock
    // was set back.
    known.latestMs = known === server.before ? server.latestMs : Math.max(known.latestMs, server.latestMs);
    known.repeatedMs = Math.max(known.repeatedMs, server.repeatedMs);
    if (group.current === server) group.current = known;
  }

  /**
   * Decides who wrote the log lines that never showed a server id. If possible, it picks the server that wrote the
   * lines above them. Otherwise it assumes a new server.
   */
  settle(): void {
    for (const group of this.groups.values()) this.settleIn(group);
    const all = [...this.groups.values()].flatMap(({ servers }) => servers).filter((server) => server !== this.loose);
    // If the log has only one server, that server also wrote the lines that could not be attributed.
    if (this.loose && all.length === 1) this.loose.same = all[0];
  }

  private settleIn(group: PrefixGroup): void {
    for (const server of group.nameless) {
      const before = server.before?.same ?? server.before;
      const isSame = !server.isOther && before && !(before.sid !== undefined && server.called.has(before.sid));
      if (isSame) this.unite(group, server, before);
      else this.number(group, server);
    }
    group.nameless = [];
  }

  /**
   * Guesses missing server ids from the file name or from a line prefix such as "zk2".
   *
   * @param isFromZero true if the files are numbered from 0, like pods
   * @param pods the names that are known to be pods
   * @param unnamed the id to use if the name has no number
   * @param said the servers that logged a known ZooKeeper message; only their ids are guessed
   * @returns each name that was tried, with the sid found in it, if any
   */
  resolve(
    file: string,
    isFromZero: boolean,
    pods: ReadonlySet<string>,
    unnamed: number | undefined,
    said: ReadonlySet<LoggingServer>,
  ): { name: string; sid: number | undefined }[] {
    const resolved = [];
    // If any line prefix has the number 0 (zk-0), assume that all prefixes are numbered from 0, like pods.
    const isZero = [...this.groups.values()].some(({ prefix }) => prefix !== "" && sidFromName(prefix, false) === 0);
    const all = [...this.groups.values()].flatMap((group) => group.servers.map((server) => ({ ...group, server })));
    for (const { prefix, pod, servers, server: current } of all) {
      if (current.sid !== undefined || !said.has(current)) continue;
      const name = prefix === "" ? file : prefix;
      const isPod = pods.has(serverLabelFromName(name) ?? "");
      const shown = sidFromName(name, isPod || (prefix === "" ? isFromZero : pod || isZero));
      // Detect names that are numbered from 0. If "zk-1" tries to connect to sid 1, its own sid must be 2, because a
      // server never connects to itself.
      const isNext = shown !== undefined && current.called.has(shown) && !current.called.has(shown + 1);
      const isCalled = shown !== undefined && current.called.has(shown);
      const sid = isNext ? shown + 1 : isCalled ? undefined : shown;
      // Use the sid from the file name only if no other server in this file already has that sid.
      const isFree = !servers.some((server) => server.sid === sid);
      current.sid = isFree ? (sid ?? unnamed) : unnamed;
      resolved.push({ name, sid: isFree ? sid : undefined });
    }
    return resolved;
  }

  private groupOf({ prefix: shown, pod, message }: Line): PrefixGroup {
    if (shown === "") this.heading = fileHeading.exec(message)?.[1] ?? this.heading;
    const prefix = shown === "" ? this.heading : shown;
    const known = this.groups.get(prefix);
    if (known) return known;
    if (this.count >= maxServersPerLog) return [...this.groups.values()].at(-1) as PrefixGroup;
    const current = this.add(undefined);
    const isPod = pod || prefix.startsWith("pod/");
    const group = { prefix, pod: isPod, servers: [current], current, nameless: [] };
    this.groups.set(prefix, group);
    return group;
  }

  private add(sid: number | undefined): LoggingServer {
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

/** The maximum number of unreachable peers that are remembered for one server. No real ensemble is larger. */
const maxFailedTargets = 100;

function recordFailedConnection({ called }: LoggingServer, message: string): void {
  const to = message.startsWith("Cannot open")
    ? /^Cannot open (?:secure )?channel to (\d{1,3})\b/.exec(message)?.[1]
    : "";
  if (to && called.size < maxFailedTargets) called.add(Number(to));
}

/** Returns the sid in a thread name such as "SyncThread:2". A standalone server's "SyncThread:0" is ignored. */
function idOfThread(text: string): number | undefined {
  const digits = /\bSyncThread:([1-9]\d{0,15})\b/.exec(text)?.[1];
  return digits ? parseSid(digits) : undefined;
}

function idIn(message: string): number | undefined {
  const match = ownIdMessage.exec(message);
  return match ? parseSid((match[1] ?? match[2]) as string) : undefined;
}
