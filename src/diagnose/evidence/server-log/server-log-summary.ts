import { ContactedPeerTracker } from "../../../logs/membership/trackers.ts";
import type { ThreadAwareEntry } from "../../../logs/patterns/define.ts";
import type { Entry, LogRecord } from "../../../logs/records.ts";
import { defaultTiming } from "../../../scenario/model/defaults.ts";
import type { PeerState } from "../../../trace/format/events.ts";
import type { Evidence } from "../../model/finding.ts";
import type { ConnectCause } from "../../model/finding-types/connection-problems.ts";
import { countOccurrence, evidenceOf, type Occurrence } from "../../model/occurrence.ts";
import { stripPort, stripResolvedIp } from "../../parse/addresses.ts";
import { classifyConnectError } from "../../parse/java-errors.ts";
import { isWildcard } from "../config/zoo-cfg.ts";
import type { LastError, TailSummary } from "./log-end.ts";
import {
  type LookingPeriod,
  longerPeriod,
  lookingDurationMs,
  recordVoteReceived,
  recordVoteSent,
} from "./looking-time.ts";
import { RoleTracker } from "./role-tracker.ts";
import { StallTracker } from "./slow-step-tracker.ts";
import { TlsTracker } from "./tls-failure-tracker.ts";
import { UptimeTracker } from "./uptime-tracker.ts";

/** The failed attempts to connect to a peer since this server last heard from it. */
export interface FailedConnections {
  seen: Occurrence;
  cause: ConnectCause | "unresolved" | "tls";
  address: string;
}

/** When this server first and last heard from a peer, in ms since 1970. `first` is reset when the peer restarts. */
interface PeerContact {
  readonly first: number;
  readonly last: number;
  /** The election round (electionEpoch) of the last vote received from the peer. */
  readonly round: number;
  readonly isLooking: boolean;
}

/** The longest normal delay, in ms, between a server's state change and its log line, such as "FOLLOWING". */
const stateLineDelayMs = 1000;

/**
 * A LOOKING server logs a line whenever its wait for votes times out. If that line is overdue by more than this many
 * ms, lines are assumed to be missing from the log.
 */
const maxExtraSilenceMs = 20_000;

/**
 * A LOOKING server doubles its wait for votes after each timeout. If the wait reaches this many ms, the election is
 * considered stuck.
 */
const longWaitMs = 5000;

/** Maximum number of peers that are tracked, which limits the memory used for a damaged log. */
const maxPeers = 1000;

/** Number of lines that are kept to detect duplicate logs. */
const maxLines = 500;

/** The kinds of log entry that are written at level INFO. A log at level WARN does not have them. */
const infoLevelKinds: ReadonlySet<string> = new Set(["state", "phase", "notification", "start"]);

/** The summary of one server's log. Its size does not grow with the log. */
export class ServerLog {
  readonly sid: number;
  readonly stream: number;
  readonly first: Evidence;
  last: Evidence;
  /** The timestamp of the last line in the server's log, whether or not the line was recognized, in ms since 1970. */
  until: number;
  start: Evidence | undefined;
  /** Whether the log includes the start of an election, when a server tries to connect to every peer. */
  hasElectionStart = false;
  exit: Evidence | undefined;
  /**
   * A log line that shows that the server has no client port. The thread name in such a line contains
   * "(plain=disabled)(secure=disabled)".
   */
  noClientPortLine: Evidence | undefined;
  /** Whether the log includes INFO or DEBUG lines. Without them, an event may have happened without being logged. */
  hasInfoLines = true;
  /** Whether the log has the INFO lines that show the server's state. Otherwise the state is inferred from warnings. */
  logsState = false;
  /** Whether the server runs ZooKeeper 3.6 or later, judging by the format of its "Notification" lines. */
  isAtLeast36 = false;
  /** Whether lines are missing in the middle of the log. */
  hasGaps = false;
  /** Whether the end of the log is missing, so that the server may have done more after the last line. */
  isEndMissing = false;
  /** Whether the log looks like grep output, because all of its messages contain the same word. */
  isGrepOutput = false;
  /**
   * Whether the log shows "Exception when following the leader" or a similar message, but omits the exception itself.
   */
  lacksCause = false;
  /** The container or pod that wrote this log, if a line prefix such as "zoo1 | " names it. */
  name: string | undefined;
  /** Whether the log ends while the server is still starting. */
  isStarting = false;
  /**
   * The number of lines in the log. Undefined if the log is too long to be counted, or was rotated into several files.
   */
  length: number | undefined;
  /** The last error near the end of the log, and the errors logged just before it. */
  lastErrors: readonly LastError[] = [];
  errors: readonly LastError[] = [];
  state: PeerState | undefined;
  /** When the server last found a leader or became one, in ms since 1970. */
  leaderFoundMs = Number.NEGATIVE_INFINITY;
  /** Whether the server was an observer when it last had a leader. */
  observes = false;
  /** The current LOOKING period, or undefined if the server is not LOOKING. */
  looking: LookingPeriod | undefined;
  /** The election round (electionEpoch) in which this server last voted. A restart resets the round to 1. */
  round: number | undefined;
  /** The peerEpoch in the server's own last vote, or undefined if the log has no such vote. */
  votedEpoch: number | undefined;
  /** The longest finished period in which the server was LOOKING. */
  longestLooking: LookingPeriod | undefined;
  /** The existing leader that a peer reported to this server while this server was LOOKING. */
  reportedLeader: number | undefined;
  /**
   * The peers that already had a leader during this server's last election. Maps each peer's id to the leader and the
   * election round that the peer reported.
   */
  peersWithLeader: LookingPeriod["peersWithLeader"] = new Map();
  /** When the server last established a client session, in ms since 1970. Only the end of the log is searched. */
  lastSessionMs = Number.NEGATIVE_INFINITY;
  readonly heard = new Map<number, PeerContact>();
  /** Maps each server id, including this server's own, to its election address (`host:port`). */
  readonly hosts = new Map<number, string>();
  readonly unreachable = new Map<number, FailedConnections>();
  /**
   * When the server last received a vote from an unknown sender, in ms since 1970. The sender is unknown if the log
   * line is cut off.
   */
  lastUnknownSenderMs = Number.NEGATIVE_INFINITY;
  /** The address of the last failed connection attempt to each peer. */
  readonly lastFailedAddresses = new Map<number, { readonly address: string; readonly evidence: Evidence }>();
  /** For each peer, how often the connection broke since this server last heard from the peer. */
  readonly broken = new Map<number, Occurrence>();
  readonly roles: RoleTracker;
  readonly stalls = new StallTracker();
  readonly tls = new TlsTracker();
  readonly uptime = new UptimeTracker();
  /** The number of recognized log entries. */
  recordCount = 0;
  readonly lines = new Set<string>();
  readonly #peers = new Set<number>();
  readonly #contactedPeers = new ContactedPeerTracker();
  /**
   * How often this server logged "Have smaller server identifier, so dropping the connection" for each peer. Counts
   * only the lines logged while the server's state is unknown, as at the start of the log.
   */
  readonly #dropped = new Map<number, Occurrence>();
  /**
   * A state change that so far appears only in "Notification" lines, without a line such as "FOLLOWING". `ms` is the
   * time of the first notification with the new state.
   */
  #inferredState: { readonly state: PeerState; readonly ms: number } | undefined;
  /** Whether the log has lines that contain only a state, such as "LOOKING". */
  #hasStateLines = false;
  /** Whether the server has logged LOOKING, but not yet "New election". */
  #hasLoggedLooking = false;

  /**
   * Starts the summary of a server's log from its first record.
   *
   * @param before the summary of the same server's previous log. The server's state is carried over from it, unless the
   *   server exited or restarted in between.
   */
  constructor(record: LogRecord, before?: ServerLog) {
    this.sid = record.sid;
    const isContinued = before !== undefined && record.entry.kind !== "start" && !before.exit;
    this.roles = new RoleTracker(record.sid, isContinued ? before.roles : undefined);
    if (isContinued) {
      this.state = before.state;
      this.observes = before.observes;
      this.#hasStateLines = before.#hasStateLines;
      this.looking = before.looking;
      this.reportedLeader = before.reportedLeader;
      before.looking = undefined;
    }
    this.stream = record.stream;
    this.first = evidenceOf(record);
    this.last = this.first;
    this.until = record.ms;
  }

  /** Copies what was found in the last lines of the log, such as the final errors, into this server's log summary. */
  addTailSummary(tailSummary: TailSummary): void {
    const { ms, isGrepOutput, lastStartMs } = tailSummary;
    this.isStarting = tailSummary.isStarting;
    this.lastSessionMs = tailSummary.lastSessionMs;
    this.hasElectionStart ||= tailSummary.hasStartBanner;
    this.name = tailSummary.name;
    // True if the server's log was rotated into several files. Only the lines of the last file were counted, so the
    // length of the whole log is unknown.
    const isRotated = this.first.file !== this.last.file;
    this.length = isRotated ? undefined : tailSummary.length;
    this.until = Math.max(this.until, ms);
    this.hasInfoLines = tailSummary.hasInfoLines || this.logsState;
    this.lastErrors = tailSummary.lastErrors;
    this.errors = tailSummary.errors;
    // The last "Notification" lines may show that the server found a leader, although the log ends without a
    // "FOLLOWING" or "LEADING" line. In that case, take the state from the notifications.
    if (this.#inferredState && this.#inferredState.state !== "LOOKING") this.#stopLooking(this.#inferredState.state);
    const said = [this.start?.ms, this.looking?.since.ms, this.leaderFoundMs];
    if (this.state && said.every((at) => lastStartMs > (at ?? Number.NEGATIVE_INFINITY)))
      this.#recordRestart(lastStartMs);
    this.isGrepOutput = isGrepOutput && !isRotated;
  }

  /**
   * Marks a log that looks like grep output as incomplete if it ends in an election. grep may have removed the result
   * of that election.
   *
   * Does nothing if the election really seems stuck, because the log shows a long wait for votes or a failed
   * connection.
   */
  markAsFiltered(): void {
    const { longestWaitMs = longWaitMs } = this.looking ?? {};
    this.hasGaps ||= longestWaitMs < longWaitMs && this.unreachable.size === 0;
  }

  /**
   * Records a restart in the last lines of the log. The new process has not logged a state yet, so the server's state
   * becomes unknown.
   */
  #recordRestart(ms: number): void {
    this.isStarting = true;
    this.roles.endTerm(ms);
    this.#stopLooking(undefined);
  }

  add(record: LogRecord): void {
    const { entry } = record;
    const evidence = evidenceOf(record);
    this.uptime.add(record);
    this.last = evidence;
    this.until = Math.max(this.until, record.ms);
    if ((entry as ThreadAwareEntry).isClosed) this.noClientPortLine ??= evidence;
    if (entry.kind === "left" && record.cause === undefined && entry.reason.startsWith("Exception when ")) {
      this.lacksCause = true;
    }
    this.#rememberLine(evidence);
    this.#inferState(record, evidence);
    this.#detectGaps(record);
    this.#trackState(entry, evidence);
    this.#trackConnections(record, evidence);
    this.#contactedPeers.add(entry);
    if (this.looking && !this.#inferredState) this.looking.until = record.ms;
    this.roles.add(record, evidence);
    this.stalls.add(record);
    this.tls.add(record, evidence);
  }

  /** The ids of the other servers that this server heard from or tried to connect to. */
  get knownPeers(): ReadonlySet<number> {
    return this.#peers;
  }

  /**
   * The known peers that this server did not contact in its current election. They were probably removed from the
   * ensemble.
   */
  get uncontactedPeers(): readonly number[] {
    return this.looking ? this.#contactedPeers.findUncontacted(this.#peers, lookingDurationMs(this.looking)) : [];
  }

  /**
   * Returns whether this server would log an error if the peer `sid` stopped. That requires an open election connection
   * between the two.
   */
  wouldNoticeExit(sid: number): boolean {
    return this.#contactedPeers.isConnectedTo(sid);
  }

  /** Counts a log entry, and stores the first `maxLines` entries so that a copy of this log can be detected. */
  #rememberLine({ at, text }: Evidence): void {
    this.recordCount++;
    if (this.lines.size < maxLines) this.lines.add(`${at} ${text}`);
  }

  /** Infers the server's state from its "Notification" log lines, in case a line such as "FOLLOWING" is missing. */
  #inferState({ entry, ms }: LogRecord, evidence: Evidence): void {
    const inferred = this.#inferredState;
    if (inferred && ms - inferred.ms > stateLineDelayMs) {
      this.hasGaps = true;
      if (inferred.state === "LOOKING") this.#startLooking(evidence);
      else this.#stopLooking(inferred.state);
      this.#inferredState = undefined;
    }
    if (entry.kind !== "notification") return;
    const isLogged = this.state === undefined || entry.myState === this.state;
    this.#inferredState = isLogged ? undefined : (this.#inferredState ?? { state: entry.myState, ms });
  }

  /**
   * Detects missing log lines. The signs are a "New election" line without a LOOKING line before it, or a long silence
   * during an election.
   */
  #detectGaps({ entry, ms }: LogRecord): void {
    if (entry.kind === "look" && entry.zxid !== null && !this.#hasLoggedLooking && this.recordCount > 1)
      this.hasGaps = true;
    if ((entry.kind === "notification" || entry.kind === "state") && this.looking?.firstVoteMs.size) {
      const { until, longestWaitMs, timeouts } = this.looking;
      // Estimate the server's current notification timeout, which doubles each time it expires.
      const waitMs = timeouts || this.hasElectionStart ? 2 * longestWaitMs : defaultTiming.maxNotificationInterval;
      if (ms - until > waitMs + maxExtraSilenceMs) this.hasGaps = true;
    }
    if (entry.kind === "state" || entry.kind === "look" || entry.kind === "start") {
      this.#hasLoggedLooking = entry.kind === "state" && entry.state === "LOOKING";
    }
  }

  #trackState(entry: Entry, evidence: Evidence): void {
    this.logsState ||= infoLevelKinds.has(entry.kind);
    switch (entry.kind) {
      case "start":
        this.hasElectionStart = true;
        this.start = evidence;
        this.exit = undefined;
        this.unreachable.clear();
        this.broken.clear();
        this.#stopLooking(undefined);
        break;
      case "look":
        // An entry without a zxid was inferred from a log line that only shows the state LOOKING. Skip the entry,
        // because that line is already handled as a state change.
        if (entry.zxid === null) break;
        this.hasElectionStart = true;
        // Forget earlier connection failures if the log has gaps, because the peers may have reconnected during a gap.
        if (this.hasGaps) this.unreachable.clear();
        this.#startLooking(evidence);
        break;
      case "timeout":
        // The wait for votes starts short and doubles after each timeout. If this wait was still the shortest one, the
        // election has only just started.
        this.hasElectionStart ||= expiredTimeoutMs(entry.next) <= defaultTiming.minNotificationInterval;
        // Only a LOOKING server logs that its wait for votes timed out. So the server was already LOOKING when the wait
        // began.
        if (!this.looking) this.#startLooking({ ...evidence, ms: (evidence.ms ?? 0) - expiredTimeoutMs(entry.next) });
        break;
      case "phase":
        // If the log has no lines such as "FOLLOWING", take the state from the "Peer state changed" lines.
        if (!this.#hasStateLines && this.state !== entry.state) this.#changeState(entry.state, evidence);
        break;
      case "state":
        this.#hasStateLines = true;
        this.#inferredState = undefined;
        this.#changeState(entry.state, evidence);
        break;
      case "left":
        this.state = undefined;
        this.observes = entry.role === "OBSERVING";
        // A log at level WARN does not show when a peer becomes reachable again. So assume that the earlier connection
        // failures are over.
        if (!this.logsState) this.unreachable.clear();
        break;
      case "exit":
        this.exit = evidence;
        break;
    }
  }

  #changeState(state: PeerState, evidence: Evidence): void {
    if (state === "LOOKING") this.#startLooking(evidence);
    else {
      this.#stopLooking(state);
      this.leaderFoundMs = evidence.ms ?? this.leaderFoundMs;
    }
  }

  #startLooking(evidence: Evidence): void {
    // True if the server's previous state is unknown. That is the case at the start of the log, after a restart, and
    // after the server stopped leading or following.
    const isFirst = this.state === undefined;
    const before = isFirst ? [...this.broken] : [];
    this.state = "LOOKING";
    if (!this.looking) this.reportedLeader = undefined;
    this.looking ??= {
      since: evidence,
      until: evidence.ms ?? 0,
      firstVoteMs: new Map(),
      lastContactMs: new Map(),
      longestSilences: new Map(),
      droppedConnections: new Map(isFirst ? this.#dropped : []),
      brokenConnections: new Map(before.map(([peer, seen]) => [peer, { ...seen }])),
      longestWaitMs: 0,
      timeouts: undefined,
      hasUnknownSender: false,
      peersWithLeader: new Map(),
      peersThatHadLeader: new Set(),
      sentMs: undefined,
      longestGapMs: 0,
    };
  }

  #stopLooking(state: PeerState | undefined): void {
    this.longestLooking = longerPeriod(this.longestLooking, this.looking);
    this.peersWithLeader = this.looking?.peersWithLeader ?? this.peersWithLeader;
    this.looking = undefined;
    this.state = state;
    if (state) this.observes = state === "OBSERVING";
  }

  #trackConnections({ entry, ms, cause = "" }: LogRecord, evidence: Evidence): void {
    switch (entry.kind) {
      case "notification":
        this.isAtLeast36 ||= entry.release === "3.6.0";
        // A "Notification" line also shows the state of the server that logs it. If no state is known yet and the line
        // says LOOKING, use that state.
        if (this.state === undefined && entry.myState === "LOOKING") this.#startLooking(evidence);
        if (entry.from === this.sid) {
          this.round = entry.vote.electionEpoch;
          this.votedEpoch = entry.vote.peerEpoch;
          if (this.looking) recordVoteSent(this.looking, ms);
        }
        if (!this.#registerPeer(entry.from)) break;
        this.#recordMessage(entry.from, ms, entry);
        if (this.looking && entry.state !== "LOOKING") {
          this.reportedLeader = entry.vote.leader ?? undefined;
          this.looking.peersWithLeader.set(entry.from, { leader: entry.vote.leader, round: entry.vote.electionEpoch });
          this.looking.peersThatHadLeader.add(entry.from);
        } else this.looking?.peersWithLeader.delete(entry.from);
        break;
      case "learner":
        this.#inferLeading();
        if (this.#registerPeer(entry.sid)) this.#recordMessage(entry.sid, ms);
        break;
      case "unreachable":
        if (this.#registerPeer(entry.to)) this.#recordFailedConnection(entry.to, entry.address, cause, evidence);
        break;
      case "broken":
        if (entry.to === this.sid || (this.broken.size >= maxPeers && !this.broken.has(entry.to))) break;
        // This server opens the election connections to lower ids itself, so a lower id is a real member. A higher id
        // comes from an incoming connection, where any program can claim any id (QuorumCnxManager.handleConnection).
        if (entry.to >= 0 && entry.to < this.sid) this.#registerPeer(entry.to);
        // "Socket closed" is not a failure. The server closed the connection itself, to reconnect or to reconfigure.
        if (/Socket (?:is )?closed/.test(cause)) break;
        for (const all of [this.broken, this.looking?.brokenConnections])
          all?.set(entry.to, countOccurrence(all.get(entry.to), evidence));
        break;
      case "timeout":
        if (!this.looking) break;
        this.looking.longestWaitMs = Math.max(this.looking.longestWaitMs, expiredTimeoutMs(entry.next));
        this.looking.timeouts = countOccurrence(this.looking.timeouts, evidence);
        break;
      case "failure":
        if (entry.signature === "begins") {
          this.hasElectionStart = true;
          this.unreachable.clear();
          this.broken.clear();
        }
        if (entry.signature === "in-office" && entry.args["state"] !== this.state) {
          // "LEADER ELECTION TOOK" should follow a line such as "FOLLOWING". That line did not appear, so the log is
          // incomplete.
          this.hasGaps = true;
          this.#stopLooking(entry.args["state"] as PeerState);
        }
        if (entry.signature === "half-notification")
          this.#recordTruncatedVote(entry.args["named"] ?? entry.args["listed"], ms);
        if (entry.signature === "no-secure-channel" && this.#registerPeer(Number(entry.args["to"]))) {
          this.#recordFailedConnection(
            Number(entry.args["to"]),
            entry.args["address"] ?? "",
            cause || "SSLException",
            evidence,
          );
        }
        if (entry.signature === "smaller-id")
          this.#recordDroppedConnection(Number(entry.args["sid"] ?? entry.args["to"]), evidence);
        if (entry.signature === "learner-broken" || entry.signature === "learner-closed") this.#inferLeading();
        if (entry.signature === "synchronised" && this.#registerPeer(Number(entry.args["id"]))) {
          this.#recordMessage(Number(entry.args["id"]), ms);
        }
        if (entry.signature === "listens") this.#recordAddress(this.sid, entry.args["address"] ?? "");
        break;
    }
  }

  /** Records a received vote whose log line is cut off. `from` is undefined if the sender's id was cut off too. */
  #recordTruncatedVote(from: string | undefined, ms: number): void {
    if (from !== undefined && this.#registerPeer(Number(from))) this.#recordMessage(Number(from), ms);
    if (from !== undefined) return;
    this.lastUnknownSenderMs = ms;
    if (this.looking) this.looking.hasUnknownSender = true;
  }

  /** Sets the state to LEADING if it is still unknown. Call this for log lines that only a leader writes. */
  #inferLeading(): void {
    if (!this.looking) this.state ??= "LEADING";
  }

  /** Adds `sid` to the known peers. Returns false if it is this server's own id or there are too many peers. */
  #registerPeer(sid: number): boolean {
    if (sid === this.sid || (this.#peers.size >= maxPeers && !this.#peers.has(sid))) return false;
    this.#peers.add(sid);
    return true;
  }

  #recordFailedConnection(peer: number, address: string, cause: string, evidence: Evidence): void {
    const seen = countOccurrence(this.unreachable.get(peer)?.seen, evidence);
    if (this.lastFailedAddresses.get(peer)?.address !== address) this.#recordAddress(peer, address);
    this.lastFailedAddresses.set(peer, { address, evidence });
    this.unreachable.set(peer, { seen, cause: classifyConnectError(cause, address), address });
    this.looking?.lastContactMs.set(peer, evidence.ms ?? 0);
  }

  /** Records the address of a server, unless it is 0.0.0.0 or [::]. */
  #recordAddress(sid: number, address: string): void {
    const hostAndPort = stripResolvedIp(address);
    if (hostAndPort !== "" && !isWildcard(stripPort(hostAndPort))) this.hosts.set(sid, hostAndPort);
  }

  #recordDroppedConnection(peer: number, evidence: Evidence): void {
    if (!this.#registerPeer(peer)) return;
    const dropped = this.looking?.droppedConnections ?? (this.state === undefined ? this.#dropped : undefined);
    dropped?.set(peer, countOccurrence(dropped.get(peer), evidence));
  }

  #recordMessage(peer: number, ms: number, said?: Extract<Entry, { kind: "notification" }>): void {
    const before = this.heard.get(peer);
    const round = said?.vote.electionEpoch ?? before?.round ?? 0;
    const isLooking = said ? said.state === "LOOKING" : (before?.isLooking ?? false);
    // Detect a restart of the peer. A running peer raises its round for each new election, but a restart resets the
    // round.
    const hasRestarted =
      before !== undefined && isLooking && (round < before.round || (round === before.round && !before.isLooking));
    this.heard.set(peer, { first: before && !hasRestarted ? before.first : ms, last: ms, round, isLooking });
    if (this.looking) recordVoteReceived(this.looking, peer, ms);
    this.unreachable.delete(peer);
    this.broken.delete(peer);
    this.tls.clearPeer(peer);
  }
}

/**
 * Returns how long a LOOKING server has just waited for votes, in ms. ZooKeeper doubles the timeout before logging it,
 * so "Notification time out: 400" means a wait of 200 ms.
 */
function expiredTimeoutMs(nextMs: number): number {
  return nextMs === defaultTiming.maxNotificationInterval ? nextMs : nextMs / 2;
}
