import type { LogPoint } from "../election-summary.ts";
import { isBeforeStart } from "../patterns/startup-errors.ts";
import type { Entry, LogRecord } from "../records.ts";
import { outOfOrderMs } from "./timed-record.ts";

/**
 * - `starting`, `looking`, `synchronizing`, `serving`: from the server's own log
 * - `running`: its log has lines, but they do not show its state
 * - `down`: it logged its exit, or its log ends where a peer lost its connection
 * - `silent`: its leader or its followers timed out on it
 * - `cut-off`: it timed out on its leader
 * - `gone`: a peer failed to reach it, or its leader lost it, and nothing shows it at work afterwards
 */
export type RecordedState =
  "starting" | "looking" | "synchronizing" | "serving" | "running" | "down" | "silent" | "cut-off" | "gone" | "unknown";

/** A state lasts until the server's next change. */
export interface StateChange {
  readonly sid: number;
  readonly state: RecordedState;
  /** In ms since 1970. A silence begins before the line that reports it. */
  readonly ms: number;
  readonly evidence: LogPoint;
  readonly isLeader?: boolean;
  /** Set if `ms` is only the earliest or the latest time at which the state can have begun. */
  readonly bound?: "earliest" | "latest" | undefined;
  /** Whether the process logged its own end. One that gets a signal does not. */
  readonly isExit?: boolean;
}

export interface LoggedChange extends StateChange {
  /** The server's last line in this state. */
  last: LogPoint;
  /** Before 3.6, a log may not show the end of a synchronization, so the server may have been serving. */
  isDoubtful: boolean;
  /** Set on a stop that a failed start has followed. */
  isProven?: true;
}

/** Server `by` received nothing from its leader, or from `follower`, within syncLimit or initLimit. */
export interface Timeout {
  readonly by: number;
  readonly follower?: number;
  readonly evidence: LogPoint;
}

export interface RecordedServer {
  readonly changes: LoggedChange[];
  hasPhases: boolean;
  isLoadingSnapshot: boolean;
  /** True from the end of a role until the next line that shows a state. */
  hasJustLeft: boolean;
  /** Set if the first thing that the log shows is the end of a role in which the server served. */
  firstRole: { readonly isLeader: boolean; readonly end: LogPoint } | undefined;
  /** Whether the log shows another process than the one that is starting. */
  mayRunTwice: boolean;
  /** The line before the last "LOOKING", unless another state has been logged since. */
  beforeLooking: LogPoint | undefined;
}

/** The most changes of one server, and the most timeouts, that are kept. An election adds three changes. */
export const maxChanges = 4000;

/** Longer than any usual syncLimit. */
const longestSilenceMs = 60_000;

/** Limits the memory used for a damaged log. */
const maxServers = 100;

/** Reduces the merged records to the changes of each server's state. `ServerStates` interprets them. */
export class StateRecorder {
  readonly servers = new Map<number, RecordedServer>();
  readonly timeouts: Timeout[] = [];
  /** The last line of another server that shows each server at work. */
  readonly lastHeard = new Map<number, LogRecord>();
  /** In ms since 1970. In very long logs, earlier changes are dropped. */
  completeSinceMs = Number.NEGATIVE_INFINITY;
  #firstMs: number | undefined;

  /** @param died the servers that this record shows to have stopped */
  add(record: LogRecord, died?: readonly number[]): void {
    const { sid, entry } = record;
    if (died) for (const stopped of died) this.#recordStop(stopped, record);
    if (entry.kind === "broken") this.#confirmStop(entry.to, record);
    const server = this.servers.get(sid) ?? this.#addServer(sid);
    // The configuration is logged before the start, by the next process.
    if (!server || isBeforeStart(entry)) return;
    if (isFromSecondProcess(record, server)) return;
    if (entry.kind === "start" && entry.hasFailed) this.#recordFailedStart(record, server);
    else this.#recordOwnLine(record, server);
  }

  #recordOwnLine(record: LogRecord, server: RecordedServer): void {
    const { sid, entry } = record;
    if (entry.kind === "start" && entry.isInferred) forgetLooking(server);
    this.#firstMs ??= record.ms;
    if (server.changes.length <= 1) this.#inferFirstRole(record, server);
    const current = server.changes.at(-1);
    if (entry.kind === "state") server.beforeLooking = entry.state === "LOOKING" ? current?.last : undefined;
    const next = stateShownBy(entry, server) ?? (current ? undefined : running);
    if (next) server.hasJustLeft = entry.kind === "left";
    if (entry.kind === "left") this.#recordLeaving(current, entry, record);
    if (next && (next.state !== current?.state || entry.kind === "start")) this.#change(sid, server, record, next);
    else if (current && !precedesLooking(entry, current)) current.last = record;
    if (entry.kind === "notification") this.#recordHeard(entry.from, record);
    else if (entry.kind === "learner") this.#recordHeard(entry.sid, record);
  }

  changesOf(sid: number): readonly LoggedChange[] {
    const changes = this.servers.get(sid)?.changes ?? [];
    // Without a later start, a refusal may also come from a wrong address or a firewall.
    const final = changes.at(-1);
    return final?.state === "down" && final.bound === "latest" && !final.isProven ? changes.slice(0, -1) : changes;
  }

  addFollowerTimeout(follower: number, record: LogRecord): void {
    this.#addTimeout({ by: record.sid, follower, evidence: pointOf(record) });
  }

  #addServer(sid: number): RecordedServer | undefined {
    if (sid < 0 || this.servers.size >= maxServers) return undefined;
    const server = {
      changes: [],
      hasPhases: false,
      isLoadingSnapshot: false,
      hasJustLeft: false,
      firstRole: undefined,
      mayRunTwice: false,
      beforeLooking: undefined,
    };
    this.servers.set(sid, server);
    return server;
  }

  /**
   * A server that leaves a role has served since before the logs begin. This waits for the next LOOKING, because a log
   * at level WARN shows neither when a role began nor when the next one does.
   */
  #inferFirstRole(record: LogRecord, server: RecordedServer): void {
    const { entry, sid } = record;
    const [first] = server.changes;
    if (first && first.state !== "running") return;
    if (entry.kind === "left" && hasServed(entry))
      server.firstRole ??= { isLeader: entry.role === "LEADING", end: pointOf(record) };
    const isLooking = (entry.kind === "state" || entry.kind === "phase") && entry.state === "LOOKING";
    if (!first || !server.firstRole || !isLooking) return;
    const { isLeader, end } = server.firstRole;
    // It is early enough for the silence before a timeout.
    const ms = (this.#firstMs ?? first.ms) - longestSilenceMs;
    server.changes[0] = { ...first, state: "serving", isLeader, ms, bound: "latest", last: end };
    this.#change(sid, server, end, looking);
  }

  #recordHeard(peer: number, record: LogRecord): void {
    if (peer !== record.sid && this.servers.has(peer)) this.lastHeard.set(peer, record);
  }

  /** Without its own log, a server that stopped looks the same as one behind a firewall. */
  #recordStop(sid: number, record: LogRecord): void {
    const server = this.servers.get(sid);
    const current = server?.changes.at(-1);
    if (!server || !current || current.state === "running" || current.state === "down") return;
    if (record.entry.kind === "broken") this.#change(sid, server, record, down);
    // A server that does not serve logs often, so its last line is closer to the stop than a later refusal.
    else if (current.state === "serving") this.#change(sid, server, record, downByNow);
    else this.#change(sid, server, current.last, { state: "down", bound: "earliest" });
  }

  /** The new process never takes part. It only shows that the old one has ended by now. */
  #recordFailedStart(record: LogRecord, server: RecordedServer): void {
    if (server.changes.at(-1)?.state !== "down") this.#change(record.sid, server, record, downByNow);
    const stop = server.changes.at(-1);
    if (stop) stop.isProven = true;
  }

  /** A peer can begin the next election before its RecvWorker thread logs the disconnect, which dates the stop. */
  #confirmStop(sid: number, disconnect: LogRecord): void {
    const changes = this.servers.get(sid)?.changes ?? [];
    const stop = changes.at(-1);
    if (stop?.state !== "down" || stop.bound !== "latest" || disconnect.ms - stop.ms > outOfOrderMs) return;
    // A firewall can reset a connection, but does not close it.
    if (!/EOFException/.test(disconnect.cause ?? "")) return;
    changes[changes.length - 1] = { ...stop, bound: undefined, evidence: pointOf(disconnect) };
  }

  #recordLeaving(current: LoggedChange | undefined, entry: Extract<Entry, { kind: "left" }>, record: LogRecord): void {
    if (current && (entry.joining || entry.role === "LEADING")) current.isDoubtful = false;
    if (entry.role !== "LEADING" && /Read timed out/.test(record.cause ?? ""))
      this.#addTimeout({ by: record.sid, evidence: pointOf(record) });
  }

  #addTimeout(timeout: Timeout): void {
    this.timeouts.push(timeout);
    this.#dropOldest(this.timeouts);
  }

  #change(sid: number, { changes, hasPhases }: RecordedServer, line: LogPoint, shown: ShownState): void {
    const previous = changes.at(-1);
    if (previous) {
      previous.last = pointOf(previous.last);
      if (shown.state === "serving") previous.isDoubtful = false;
    }
    const evidence = pointOf(line);
    changes.push({
      sid,
      state: shown.state,
      ms: Math.max(line.ms, previous?.ms ?? line.ms),
      evidence,
      isLeader: shown.isLeader ?? false,
      bound: shown.bound,
      isExit: shown.isExit ?? false,
      last: evidence,
      isDoubtful: shown.state === "synchronizing" && !hasPhases,
    });
    this.#dropOldest(changes);
  }

  #dropOldest(list: { readonly evidence: LogPoint }[]): void {
    if (list.length <= maxChanges) return;
    list.splice(0, maxChanges / 4);
    this.completeSinceMs = Math.max(this.completeSinceMs, list[0]?.evidence.ms ?? this.completeSinceMs);
  }
}

/** A leader that never had a quorum gives another reason, and a learner that was not in sync has `joining`. */
function hasServed({ role, reason, joining }: Extract<Entry, { kind: "left" }>): boolean {
  if (role === "LEADING") return /Not sufficient followers|Only \d+ followers/.test(reason);
  return reason.startsWith("Exception when") && !joining;
}

/** Starting a server that already runs is neither a restart nor a stop. */
function isFromSecondProcess({ entry, mayBeSecondProcess }: LogRecord, server: RecordedServer): boolean {
  const state = server.changes.at(-1)?.state;
  if (entry.kind === "start") server.mayRunTwice = state !== undefined;
  else server.mayRunTwice ||= state !== "starting";
  return mayBeSecondProcess === true && server.mayRunTwice;
}

/** A new process may log a vote before its first "LOOKING". That line does not show the old process at work. */
function precedesLooking(entry: Entry, { state }: StateChange): boolean {
  return state === "serving" && entry.kind === "notification" && entry.myState === "LOOKING";
}

/** A restart that is inferred from votes shows only after the new process has logged "LOOKING". */
function forgetLooking(server: RecordedServer): void {
  const { changes, beforeLooking } = server;
  server.beforeLooking = undefined;
  if (!beforeLooking) return;
  while (changes.length > 1 && (changes.at(-1) as LoggedChange).ms > beforeLooking.ms) changes.pop();
  (changes.at(-1) as LoggedChange).last = beforeLooking;
}

type ShownState = Pick<StateChange, "state" | "isLeader" | "bound" | "isExit">;

const running: ShownState = { state: "running" };
const starting: ShownState = { state: "starting" };
const looking: ShownState = { state: "looking" };
const down: ShownState = { state: "down" };
const exited: ShownState = { state: "down", isExit: true };
const downByNow: ShownState = { state: "down", bound: "latest" };
const joining: ShownState = { state: "synchronizing" };
const elected: ShownState = { state: "synchronizing", isLeader: true };
const following: ShownState = { state: "serving" };
const leading: ShownState = { state: "serving", isLeader: true };

/** Undefined if the line does not change the state. */
function stateShownBy(entry: Entry, server: RecordedServer): ShownState | undefined {
  const state = server.changes.at(-1)?.state ?? "running";
  switch (entry.kind) {
    case "start":
      return starting;
    case "exit":
      return exited;
    case "look":
      return looking;
    case "timeout":
      // The election's thread can log on while the JVM exits.
      return state === "down" ? undefined : looking;
    case "left":
      // At level WARN, nothing shows when the server has a leader again.
      return state === "running" || state === "down" ? undefined : looking;
    case "state":
      server.isLoadingSnapshot = false;
      // A rotated file can begin with an inferred state that the server already has.
      if (entry.state !== "LOOKING" && entry.isInferred && state === "serving") return undefined;
      return stateOfRole(entry.state, false);
    case "phase":
      server.hasPhases = true;
      if (entry.session !== undefined) return { ...stateOfRole(entry.state, true), bound: "latest" };
      // If a reconfiguration changes the leader, the first line of the new role still names the old phase.
      return stateOfRole(entry.state, entry.phase === "broadcast" && !server.hasJustLeft);
    case "quorum":
      return server.hasPhases ? undefined : leading;
    case "sync":
      // Since 3.6, "Peer state changed" shows when a follower is in sync.
      if (server.hasPhases) return undefined;
      server.isLoadingSnapshot = entry.mode === "SNAP";
      return server.isLoadingSnapshot ? joining : following;
    case "failure":
      return stateShownByMessage(entry.signature, state, server);
    default:
      return undefined;
  }
}

function stateOfRole(role: Extract<Entry, { kind: "state" }>["state"], isServing: boolean): ShownState {
  if (role === "LOOKING") return looking;
  if (role === "LEADING") return isServing ? leading : elected;
  return isServing ? following : joining;
}

function stateShownByMessage(signature: string, state: RecordedState, server: RecordedServer): ShownState | undefined {
  if (signature === "up-to-date" || (signature === "snapshot" && server.isLoadingSnapshot)) {
    server.isLoadingSnapshot = false;
    return following;
  }
  if (signature === "half-quorum") return leading;
  // Some logs lack "Starting quorum peer".
  return signature === "begins" && state === "down" ? starting : undefined;
}

/** A copy, so that the rest of the record can be freed. */
function pointOf({ ms, at, file, line }: LogPoint): LogPoint {
  return { ms, at, file, line };
}
