/** Determines which server wrote each line of a log. */

import { parseSid } from "../layout/layouts.ts";
import type { Line } from "../model/parsed-line.ts";
import { YearAndZoneResolver } from "../time/year-and-zone.ts";
import type { Zone } from "../time/zone.ts";
import { serverLabelFromName, sidFromName } from "./id-from-name.ts";

/**
 * The maximum number of servers tracked in one log. The limit is reached only if text at the start of the lines was
 * mistaken for server names.
 */
export const maxServersPerLog = 1000;

/** A log line's timestamp: as written (`at`), in ms since 1970 (`ms`), and its resolution in ms (`tickMs`). */
export interface LineTime {
  readonly at: string;
  readonly ms: number;
  readonly tickMs: number;
}

/**
 * What the log reader knows about one of the servers that write to a log file. A restart of the server does not create
 * a new object.
 */
export interface LoggingServer {
  /**
   * A number that identifies this server's lines in this log (`LogRecord.stream`). Undefined until it is certain that a
   * different server wrote these lines than the lines before them.
   */
  stream: number | undefined;
  readonly clock: YearAndZoneResolver;
  /** The server's id, or undefined until a line reveals it. */
  sid: number | undefined;
  /** The time of this server's last log line that had a timestamp. */
  last: LineTime | undefined;
  /**
   * True if this server's log lines have a header (level, thread or class). In such a log, a line without a header
   * continues the previous log message.
   */
  headed: boolean;
  /** The latest timestamp seen so far in this server's log lines, in ms since 1970. */
  latestMs: number;
  /**
   * The sids of the peers that this server failed to connect to. They help to find the server's own id, because a
   * server never connects to itself. Collected only while that id is unknown.
   */
  readonly called: Set<number>;
  /**
   * The first few log lines of this server. If one of these lines appears again later, the file contains the same log
   * twice.
   */
  readonly early: Set<string>;
  /**
   * Used if the file contains the same log twice: the time of the first copy's last line, in ms since 1970. Later lines
   * with a time up to this one are skipped as duplicates.
   */
  repeatedMs: number;
  /**
   * The server that wrote the log lines just before this server's first line. Set if another server's log may begin
   * there, because a process starts or the time jumps backwards.
   */
  readonly before: LoggingServer | undefined;
  /**
   * True if this server is certainly not the server that wrote the preceding log lines. This is the case if its startup
   * message has an earlier time than those lines.
   */
  readonly isOther: boolean;
  /** Set if this object turns out to be a duplicate: the already known server that really wrote these log lines. */
  same: LoggingServer | undefined;
}

/**
 * A group of servers whose log lines start with the same prefix, such as a container name. `current` is the server that
 * wrote the group's most recent line.
 */
interface PrefixGroup {
  readonly prefix: string;
  readonly pod: boolean;
  readonly servers: LoggingServer[];
  current: LoggingServer;
  /** The servers in this group whose id is still unknown. One is added wherever another server's log may begin. */
  nameless: LoggingServer[];
}

/**
 * Matches a log message in which a server states its own id: "My id = 1", "my id = 5", "myId: 1", "(myId:1 --> sid:3)",
 * "myid=1", "3 (myid)", "Zookeeper ID 3" or "EXISTING_ID=3".
 */
const ownIdMessage =
  /\b(?:my ?id ?[=:] {0,2}|Detected Zookeeper ID |EXISTING_ID=)(\d{1,16})\b|\b(\d{1,16}) (?:\(myid\)|is accepting connections now)/i;
/**
 * Search keywords for log lines that are read only to learn which server wrote the log. Most of these lines contain the
 * server's id. The others supply the server and the time for an exception below them.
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
/** Search keywords that find the `==> zookeeper.log <==` lines which `head` and `tail` print before each file. */
export const fileHeadingKeywords: readonly string[] = [".log <==", ".out <==", ".log.1 <=="];

/** Tracks the servers that write to one log, and attributes each line to one of them. */
export class ServerAttribution {
  private readonly groups = new Map<string, PrefixGroup>();
  private count = 0;
  private loose: LoggingServer | undefined;
  /**
   * The file name in the last `==> name <==` line, which `head` and `tail` print when they concatenate several logs.
   */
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
   * Returns the server that wrote a log line. If the line shows no server id, returns the server of the previous line
   * with the same prefix (such as a container name). Lines at the start of a log belong to the first id that appears.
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
   * Handles files in which the logs of several servers were concatenated. If a process starts at this line or the time
   * jumps backwards, another server's log may begin here. In that case, returns a new server whose id is still unknown.
   * Otherwise returns `server`.
   *
   * @param server the result of `of` for this line
   * @param ms the line's time, if it has one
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
   * Assigns `sid` to the server that wrote the latest log lines, whose id was unknown until now. If the group already
   * has a server with that sid, the two are merged.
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
    // Update the server's latest timestamp. If the server's clock was set back, use the new, earlier time.
    known.latestMs = known === server.before ? server.latestMs : Math.max(known.latestMs, server.latestMs);
    known.repeatedMs = Math.max(known.repeatedMs, server.repeatedMs);
    if (group.current === server) group.current = known;
  }

  /**
   * Decides who wrote the log lines whose server id never appeared. By default, the server that wrote the lines before
   * them is assumed. If the log rules that out, they count as a separate server.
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
   * Guesses the ids of servers whose log lines never show one. The id is taken from the file name or the line prefix,
   * such as "zk2".
   *
   * @param file the name of the log
   * @param isFromZero true if the server numbers in the file names start at 0, as in pod names
   * @param pods the names that are known to be pods
   * @param unnamed the id to use if the name has no number
   * @param said the servers that wrote a recognized message; all other servers are skipped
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
