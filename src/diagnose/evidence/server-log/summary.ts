import { ContactedPeerTracker } from "../../../logs/membership/trackers.ts";
import type { ThreadAwareEntry } from "../../../logs/patterns/define.ts";
import { isBeforeStart } from "../../../logs/patterns/startup-errors.ts";
import type { Entry, LogRecord } from "../../../logs/records.ts";
import { defaultTiming } from "../../../scenario/model/defaults.ts";
import type { PeerState } from "../../../trace/format/events.ts";
import type { Evidence } from "../../model/finding.ts";
import type { ConnectCause } from "../../model/finding-types/connection-problems.ts";
import { countOccurrence, evidenceOf, type Occurrence } from "../../model/occurrence.ts";
import { stripPort, stripResolvedIp } from "../../parse/addresses.ts";
import { classifyConnectError } from "../../parse/java-errors.ts";
import { isWildcard } from "../zoo-cfg.ts";
import type { LastError } from "./last-errors.ts";
import type { TailSummary } from "./log-end.ts";
import { LoopTracker } from "./loop-tracker.ts";
import {
  type LookingPeriod,
  longerPeriod,
  lookingDurationMs,
  recordVoteReceived,
  recordVoteSent,
  VoteTimes,
} from "./periods.ts";
import { RoleTracker } from "./role-tracker.ts";
import { StallTracker } from "./stall-tracker.ts";
import { TlsTracker } from "./tls-tracker.ts";

/** Since this server last heard from the peer. */
export interface FailedConnections {
  seen: Occurrence;
  cause: ConnectCause | "unresolved" | "tls";
  address: string;
}

/** In ms since 1970. `first` is reset when the peer restarts, or its connection breaks. */
interface PeerContact {
  readonly first: number;
  readonly last: number;
  /** The electionEpoch of the peer's last vote. */
  readonly round: number;
  readonly isLooking: boolean;
}

/** The longest normal delay between a state change and its log line. */
const stateLineDelayMs = 1000;

/** A LOOKING server logs each timeout. If that line is overdue by this much, lines are missing. */
const maxExtraSilenceMs = 20_000;

/** The wait for votes doubles after each timeout. At this length, the election is stuck. */
const longWaitMs = 5000;

/** Limits the memory used for a damaged log. */
const maxPeers = 1000;

/** Kept to detect duplicate logs. */
const maxLines = 500;

/** A log at level WARN does not have these. */
const infoLevelKinds: ReadonlySet<string> = new Set(["state", "phase", "notification", "start"]);

/** The summary of one server's log. Its size does not grow with the log. Times are in ms since 1970. */
export class ServerLog {
  readonly sid: number;
  readonly stream: number;
  readonly first: Evidence;
  last: Evidence;
  /** The time of the last line, even if it was not recognized. */
  until: number;
  start: Evidence | undefined;
  /** At the start of an election, a server tries to connect to every peer. */
  hasElectionStart = false;
  exit: Evidence | undefined;
  /** Its thread name contains "(plain=disabled)(secure=disabled)". */
  noClientPortLine: Evidence | undefined;
  /** Without INFO or DEBUG lines, an event may have happened without being logged. */
  hasInfoLines = true;
  /** Otherwise the state is inferred from warnings. */
  logsState = false;
  /** Judged by the format of "Notification" lines. */
  isAtLeast36 = false;
  hasGaps = false;
  isEndMissing = false;
  isGrepOutput = false;
  /** The log has a message such as "Exception when following the leader", but omits the exception. */
  lacksCause = false;
  /** The container or pod in a line prefix such as "zoo1 | ". */
  name: string | undefined;
  isStarting = false;
  /** In lines. Undefined if the log is too long to count, or was rotated. */
  length: number | undefined;
  /** The last burst of errors near the end of the log. */
  lastErrors: readonly LastError[] = [];
  errors: readonly LastError[] = [];
  state: PeerState | undefined;
  /** When the server last found a leader or became one. */
  leaderFoundMs = Number.NEGATIVE_INFINITY;
  /** Whether the server was an observer when it last had a leader. */
  observes = false;
  looking: LookingPeriod | undefined;
  /** The electionEpoch of the server's last vote. A restart resets it to 1. */
  round: number | undefined;
  /** The peerEpoch of the server's last vote. */
  votedEpoch: number | undefined;
  /** The longest finished period. */
  longestLooking: LookingPeriod | undefined;
  /** The leader that a peer reported while this server was LOOKING. */
  reportedLeader: number | undefined;
  /** From this server's last election. */
  peersWithLeader: LookingPeriod["peersWithLeader"] = new Map();
  /** Only the end of the log is searched for client sessions. */
  lastSessionMs = Number.NEGATIVE_INFINITY;
  readonly heard = new Map<number, PeerContact>();
  /** The election address (`host:port`) of each server, including this one. */
  readonly hosts = new Map<number, string>();
  readonly unreachable = new Map<number, FailedConnections>();
  /** The sender of a vote is unknown if the log line is cut off. */
  lastUnknownSenderMs = Number.NEGATIVE_INFINITY;
  readonly lastFailedAddresses = new Map<number, { readonly address: string; readonly evidence: Evidence }>();
  /** Since this server last heard from each peer. */
  readonly broken = new Map<number, Occurrence>();
  readonly roles: RoleTracker;
  readonly loops = new LoopTracker();
  readonly stalls = new StallTracker();
  readonly tls = new TlsTracker();
  readonly votes = new VoteTimes();
  recordCount = 0;
  readonly lines = new Set<string>();
  readonly #peers = new Set<number>();
  readonly #contactedPeers = new ContactedPeerTracker();
  /** "Have smaller server identifier" lines from while the state is unknown, as at the start of the log. */
  readonly #dropped = new Map<number, Occurrence>();
  /** A state that so far appears only in "Notification" lines, and when it first did. */
  #inferredState: { readonly state: PeerState; readonly ms: number } | undefined;
  #hasStateLines = false;
  /** True between LOOKING and "New election". */
  #hasLoggedLooking = false;

  /** @param before the same server's previous log. Its state carries over, unless the server exited or restarted. */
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

  addTailSummary(tailSummary: TailSummary): void {
    const { ms, isGrepOutput, lastStartMs } = tailSummary;
    this.isStarting = tailSummary.isStarting;
    this.lastSessionMs = tailSummary.lastSessionMs;
    this.hasElectionStart ||= tailSummary.hasStartBanner;
    this.name = tailSummary.name;
    // Only the lines of the last file were counted.
    const isRotated = this.first.file !== this.last.file;
    this.length = isRotated ? undefined : tailSummary.length;
    this.until = Math.max(this.until, ms);
    this.hasInfoLines = tailSummary.hasInfoLines || this.logsState;
    this.lastErrors = tailSummary.lastErrors;
    this.errors = tailSummary.errors;
    // The last notifications may show that the server found a leader, although no state line follows.
    if (this.#inferredState && this.#inferredState.state !== "LOOKING") this.#stopLooking(this.#inferredState.state);
    const said = [this.start?.ms, this.looking?.since.ms, this.leaderFoundMs];
    if (this.state && said.every((at) => lastStartMs > (at ?? Number.NEGATIVE_INFINITY)))
      this.#recordRestart(lastStartMs);
    this.isGrepOutput = isGrepOutput && !isRotated;
  }

  /** grep may have removed the result of the last election, unless that election really seems stuck. */
  markAsFiltered(): void {
    const { longestWaitMs = longWaitMs } = this.looking ?? {};
    this.hasGaps ||= longestWaitMs < longWaitMs && this.unreachable.size === 0;
  }

  /** The new process has not logged a state yet. */
  #recordRestart(ms: number): void {
    this.isStarting = true;
    this.roles.endTerm(ms);
    this.#stopLooking(undefined);
  }

  add(record: LogRecord): void {
    const { entry } = record;
    const evidence = evidenceOf(record);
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
    if (this.looking && !this.#inferredState && !isBeforeStart(entry)) this.looking.until = record.ms;
    this.roles.add(record, evidence);
    this.loops.add(record, evidence);
    this.stalls.add(record, evidence);
    this.tls.add(record, evidence);
  }

  /** The servers that this one heard from or tried to connect to. */
  get knownPeers(): ReadonlySet<number> {
    return this.#peers;
  }

  /** Peers that the current election did not contact were probably removed from the ensemble. */
  get uncontactedPeers(): readonly number[] {
    return this.looking ? this.#contactedPeers.findUncontacted(this.#peers, lookingDurationMs(this.looking)) : [];
  }

  /** That requires an open election connection to `sid`. */
  wouldNoticeExit(sid: number): boolean {
    return this.#contactedPeers.isConnectedTo(sid);
  }

  #rememberLine({ at, text }: Evidence): void {
    this.recordCount++;
    if (this.lines.size < maxLines) this.lines.add(`${at} ${text}`);
  }

  /** Takes the state from "Notification" lines, in case a line such as "FOLLOWING" is missing. */
  #inferState({ entry, ms }: LogRecord, evidence: Evidence): void {
    const inferred = this.#inferredState;
    if (inferred && ms - inferred.ms > stateLineDelayMs) {
      this.hasGaps = true;
      if (inferred.state === "LOOKING") this.#startLooking(evidence);
      else this.#stopLooking(inferred.state);
      this.#inferredState = undefined;
    }
    if (entry.kind !== "notification") return;
    // Another thread logs the notifications, so one may still say LOOKING just after the election has ended.
    if (entry.myState === "LOOKING" && ms - this.leaderFoundMs < stateLineDelayMs) return;
    const isLogged = this.state === undefined || entry.myState === this.state;
    this.#inferredState = isLogged ? undefined : (this.#inferredState ?? { state: entry.myState, ms });
  }

  /** The signs are "New election" without LOOKING before it or the reverse, or a long silence during an election. */
  #detectGaps({ entry, ms }: LogRecord): void {
    if (entry.kind === "look" && entry.zxid !== null && !this.#hasLoggedLooking && this.recordCount > 1)
      this.hasGaps = true;
    const isLaterElection = this.#hasLoggedLooking && Number.isFinite(this.leaderFoundMs);
    if (entry.kind === "look" && entry.isInferred && isLaterElection) this.hasGaps = true;
    if ((entry.kind === "notification" || entry.kind === "state") && this.looking?.firstVoteMs.size) {
      const { until, longestWaitMs, timeouts } = this.looking;
      // The notification timeout doubles each time it expires.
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
        // An entry without a zxid was inferred from a LOOKING line, which is handled as a state change.
        if (entry.zxid === null) break;
        this.hasElectionStart = true;
        // The peers may have reconnected during a gap.
        if (this.hasGaps) this.unreachable.clear();
        this.#startLooking(evidence);
        break;
      case "timeout":
        // If the wait was still the shortest one, the election has only just started.
        this.hasElectionStart ||= expiredTimeoutMs(entry.next) <= defaultTiming.minNotificationInterval;
        // Only a LOOKING server logs a timeout, so it was LOOKING when the wait began.
        if (!this.looking) this.#startLooking({ ...evidence, ms: (evidence.ms ?? 0) - expiredTimeoutMs(entry.next) });
        break;
      case "phase":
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
        // A log at level WARN does not show when a peer becomes reachable again.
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
        this.#trackNotification(entry, ms, evidence);
        break;
      case "learner":
        this.#inferLeading(ms, true);
        if (this.#registerPeer(entry.sid)) this.#recordMessage(entry.sid, ms);
        break;
      case "unreachable":
        if (this.#registerPeer(entry.to)) this.#recordFailedConnection(entry.to, entry.address, cause, evidence);
        break;
      case "broken":
        if (entry.to === this.sid || (this.broken.size >= maxPeers && !this.broken.has(entry.to))) break;
        // This server opens the connections to lower ids itself, so those are real members. An incoming connection can
        // claim any id (QuorumCnxManager.handleConnection).
        if (entry.to >= 0 && entry.to < this.sid) this.#registerPeer(entry.to);
        // The server closed the connection itself, to reconnect or to reconfigure.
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
        this.#trackFailure(entry, ms, cause, evidence);
        break;
    }
  }

  #trackNotification(entry: Extract<Entry, { kind: "notification" }>, ms: number, evidence: Evidence): void {
    this.isAtLeast36 ||= entry.release === "3.6.0";
    if (this.state === undefined && entry.myState === "LOOKING") this.#startLooking(evidence);
    if (entry.from === this.sid) {
      this.votes.add(entry.from, ms);
      this.round = entry.vote.electionEpoch;
      this.votedEpoch = entry.vote.peerEpoch;
      if (this.looking) recordVoteSent(this.looking, ms);
    }
    if (!this.#registerPeer(entry.from)) return;
    this.votes.add(entry.from, ms);
    this.#recordMessage(entry.from, ms, entry);
    if (this.looking && entry.state !== "LOOKING") {
      this.reportedLeader = entry.vote.leader ?? undefined;
      this.looking.peersWithLeader.set(entry.from, { leader: entry.vote.leader, round: entry.vote.electionEpoch });
      this.looking.peersThatHadLeader.add(entry.from);
      this.looking.leaderNamedMs ??= ms;
    } else this.looking?.peersWithLeader.delete(entry.from);
  }

  #trackFailure(entry: Extract<Entry, { kind: "failure" }>, ms: number, cause: string, evidence: Evidence): void {
    if (entry.signature === "begins") {
      this.hasElectionStart = true;
      this.unreachable.clear();
      this.broken.clear();
    }
    if (entry.signature === "in-office" && entry.args["state"] !== this.state) {
      // "LEADER ELECTION TOOK" should follow a line such as "FOLLOWING".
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
    if (entry.signature === "learner-broken" || entry.signature === "learner-closed")
      this.#inferLeading(ms, /Read timed out/.test(cause));
    if (entry.signature === "synchronised" && this.#registerPeer(Number(entry.args["id"]))) {
      this.#recordMessage(Number(entry.args["id"]), ms);
    }
    if (entry.signature === "listens") this.#recordAddress(this.sid, entry.args["address"] ?? "");
  }

  /** `from` is undefined if the sender's id was cut off too. */
  #recordTruncatedVote(from: string | undefined, ms: number): void {
    if (from !== undefined && this.#registerPeer(Number(from))) this.#recordMessage(Number(from), ms);
    if (from !== undefined) return;
    this.lastUnknownSenderMs = ms;
    if (this.looking) this.looking.hasUnknownSender = true;
  }

  /**
   * For lines that only a leader writes. A former leader still logs that its connections are closing.
   * @param isConnected whether the line shows that a follower's connection was still open
   */
  #inferLeading(ms: number, isConnected: boolean): void {
    const { looking } = this;
    if (!looking) {
      this.state ??= "LEADING";
      return;
    }
    const isTimeoutOverdue = ms - looking.until > 2 * looking.longestWaitMs + maxExtraSilenceMs;
    if (!isTimeoutOverdue && !(isConnected && ms - looking.until > stateLineDelayMs)) return;
    this.hasGaps = true;
    this.#stopLooking("LEADING");
  }

  /** Returns false for this server's own id, or if there are too many peers. */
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
    // A running peer raises its round for each election, but a restart resets it.
    const hasRestarted =
      before !== undefined && isLooking && (round < before.round || (round === before.round && !before.isLooking));
    const wasConnected = before && !this.broken.has(peer) && before.last >= (this.start?.ms ?? before.last);
    this.heard.set(peer, { first: wasConnected && !hasRestarted ? before.first : ms, last: ms, round, isLooking });
    if (this.looking) recordVoteReceived(this.looking, peer, ms);
    this.unreachable.delete(peer);
    this.broken.delete(peer);
    this.tls.clearPeer(peer);
  }
}

/** ZooKeeper doubles the timeout before logging it, so "Notification time out: 400" means a wait of 200 ms. */
function expiredTimeoutMs(nextMs: number): number {
  return nextMs === defaultTiming.maxNotificationInterval ? nextMs : nextMs / 2;
}

export const maxFragmentLines = 60;

/**
 * The user probably chose the lines of a short excerpt to show the problem, so even a single error is worth reporting.
 */
export function isFragment({ hasElectionStart, length }: ServerLog): boolean {
  return !hasElectionStart && length !== undefined && length <= maxFragmentLines;
}
