import { DialledPeerTracker } from "../../../logs/membership/dialled-peers.ts";
import type { ThreadAwareEntry } from "../../../logs/messages/define-message.ts";
import type { Entry, LogRecord } from "../../../logs/model/record.ts";
import { defaultTiming } from "../../../scenario/model/defaults.ts";
import type { PeerState } from "../../../trace/format/events.ts";
import type { Evidence } from "../../model/finding.ts";
import type { ConnectCause } from "../../model/findings/connections.ts";
import { countOccurrence, evidenceOf, type Occurrence } from "../../model/occurrence.ts";
import { classifyConnectError } from "../../parse/java-errors.ts";
import { stripPort, stripResolvedIp } from "../../parse/socket-address.ts";
import { isWildcard } from "../config/zoo-cfg.ts";
import {
  type LookingPeriod,
  longerPeriod,
  lookingDurationMs,
  recordVoteReceived,
  recordVoteSent,
} from "./looking-period.ts";
import { RoleTracker } from "./role-tracker.ts";
import { StallTracker } from "./stall-tracker.ts";
import type { LastError, TailSummary } from "./tail-summary.ts";
import { TlsTracker } from "./tls-tracker.ts";
import { UptimeTracker } from "./uptime-tracker.ts";

/** Connections to a peer that could not be opened, since something was last heard from it. */
export interface Unreachable {
  seen: Occurrence;
  cause: ConnectCause | "unresolved" | "tls";
  address: string;
}

/** When a peer was heard, since its process began, in ms since 1970. */
interface Heard {
  readonly first: number;
  readonly last: number;
  /** The last round in which it voted, and whether it looked for a leader then. */
  readonly round: number;
  readonly looks: boolean;
}

/** A line that says in which state a server is comes sooner, in ms, than others that only show it. */
const unsaidMs = 1000;

/** Longer than that, in ms, and than it waits, nobody is silent who looks for a leader. */
const silentMs = 20_000;

/** Who waits so long for votes, in ms, has looked for a leader for twice as long. */
const longWaitMs = 5000;

/** A broken log may name any number of peers; more than this are not kept. */
const maxPeers = 1000;

/** Lines that are compared with those of other logs of the same server. */
const maxLines = 500;

/** What servers say of themselves at level INFO. */
const speaking: ReadonlySet<string> = new Set(["state", "phase", "notification", "start"]);

/** What is kept of one server's log: as much for a line as for a million. */
export class ServerLog {
  readonly sid: number;
  readonly stream: number;
  readonly first: Evidence;
  last: Evidence;
  /** Its last line with a time, whatever it says, in ms since 1970. */
  until: number;
  start: Evidence | undefined;
  /** Whether it has the beginning of an election, in which a server calls all others. */
  callsAll = false;
  exit: Evidence | undefined;
  /** A line whose thread tells that no port is open for clients. */
  closed: Evidence | undefined;
  /** Whether it has lines below the level WARN, so that what it does not say did not happen. */
  isFull = true;
  /** Whether it says in which state it is, as servers do at level INFO: else that only follows from what it does. */
  saysState = false;
  /** Whether it is of 3.6 or later, by how it words what it hears. */
  isRecent = false;
  /** Whether lines are left out between others. */
  hasGaps = false;
  /** Whether its end is missing: what it says last is not what happened last. */
  isCut = false;
  /** Whether a word is in all of its messages. */
  isSought = false;
  /** Whether it gave up a leader for an exception that is left out: why it did may be a problem. */
  lacksCause = false;
  /** Of its container or pod, where it is one of several in a log. */
  name: string | undefined;
  /** Whether it ends among the lines about its environment, which come before it opens any port. */
  isStarting = false;
  /** How many lines it has, where these are few. */
  length: number | undefined;
  /** Of its last lines. */
  lastErrors: readonly LastError[] = [];
  errors: readonly LastError[] = [];
  state: PeerState | undefined;
  /** When it last found a leader, or became one, in ms since 1970. */
  foundMs = Number.NEGATIVE_INFINITY;
  /** Whether it was an observer when it last had a leader. */
  observes = false;
  /** While it is LOOKING. */
  looking: LookingPeriod | undefined;
  /** The longest time for which it was. */
  longest: LookingPeriod | undefined;
  /** The leader of which it was told while it looked, by a server that follows it or by the leader itself. */
  toldLeader: number | undefined;
  /** Those that had a leader by then, when it last looked for one, with that leader. */
  together: LookingPeriod["found"] = new Map();
  /** When it last opened a session for a client, which all servers are told, in ms since 1970. */
  servedMs = Number.NEGATIVE_INFINITY;
  readonly heard = new Map<number, Heard>();
  /** Where it listens for elections, and where it looks for its peers: host names, or addresses, with ports. */
  readonly hosts = new Map<number, string>();
  readonly unreachable = new Map<number, Unreachable>();
  /** When it last heard somebody whose name is cut off, in ms since 1970. */
  heardUnknownMs = Number.NEGATIVE_INFINITY;
  /** Where it called others last. */
  readonly called = new Map<number, { readonly address: string; readonly evidence: Evidence }>();
  /** Connections that broke, since something was last heard over them. */
  readonly broken = new Map<number, Occurrence>();
  readonly service: RoleTracker;
  readonly standstill = new StallTracker();
  readonly tls = new TlsTracker();
  readonly presence = new UptimeTracker();
  /** How many records it has, and the first of them by time and text. */
  records = 0;
  readonly lines = new Set<string>();
  readonly #peers = new Set<number>();
  readonly #calls = new DialledPeerTracker();
  /** Connections that it dropped before a line said in which state it is. */
  readonly #dropped = new Map<number, Occurrence>();
  /** The state that it has by its notifications, and since when, where the line is not there that says so. */
  #unsaid: { readonly state: PeerState; readonly ms: number } | undefined;
  /** Whether it has lines that are nothing but a state. */
  #hasStates = false;
  /** Whether it has said that it looks for a leader, and not yet that an election begins. */
  #saysLooking = false;

  /** @param before the log of the same server that ends where this one begins, as when logs are rolled */
  constructor(record: LogRecord, before?: ServerLog) {
    this.sid = record.sid;
    const isContinued = before !== undefined && record.entry.kind !== "start" && !before.exit;
    this.service = new RoleTracker(record.sid, isContinued ? before.service : undefined);
    if (isContinued) {
      this.state = before.state;
      this.observes = before.observes;
      this.#hasStates = before.#hasStates;
      this.looking = before.looking;
      this.toldLeader = before.toldLeader;
      before.looking = undefined;
    }
    this.stream = record.stream;
    this.first = evidenceOf(record);
    this.last = this.first;
    this.until = record.ms;
  }

  /** What its last lines show, known or not. */
  addSigns(signs: TailSummary): void {
    const { ms, isSought, beganMs } = signs;
    this.isStarting = signs.isStarting;
    this.servedMs = signs.servedMs;
    this.callsAll ||= signs.begins;
    this.name = signs.name;
    // The last piece of a rolled log may be short, and say the same in all its lines.
    const isRolled = this.first.file !== this.last.file;
    this.length = isRolled ? undefined : signs.length;
    this.until = Math.max(this.until, ms);
    this.isFull = signs.isFull || this.saysState;
    this.lastErrors = signs.lastErrors;
    this.errors = signs.errors;
    // A line that says what it has become comes no more.
    if (this.#unsaid && this.#unsaid.state !== "LOOKING") this.#found(this.#unsaid.state);
    const said = [this.start?.ms, this.looking?.since.ms, this.foundMs];
    if (this.state && said.every((at) => beganMs > (at ?? Number.NEGATIVE_INFINITY))) this.#beginsAgain(beganMs);
    this.isSought = isSought && !isRolled;
  }

  /** Somebody sought a word: that it found a leader is said in others. Long waits, and calls in vain, show that it did not. */
  leavesOut(): void {
    const { longestWaitMs = longWaitMs } = this.looking ?? {};
    this.hasGaps ||= longestWaitMs < longWaitMs && this.unreachable.size === 0;
  }

  /** The log ends soon after another process began, which says nothing yet of its part. */
  #beginsAgain(ms: number): void {
    this.isStarting = true;
    this.service.resigns(ms);
    this.#found(undefined);
  }

  add(record: LogRecord): void {
    const { entry } = record;
    const evidence = evidenceOf(record);
    this.presence.add(record);
    this.last = evidence;
    this.until = Math.max(this.until, record.ms);
    if ((entry as ThreadAwareEntry).isClosed) this.closed ??= evidence;
    if (entry.kind === "left" && record.cause === undefined && entry.reason.startsWith("Exception when ")) {
      this.lacksCause = true;
    }
    this.#keep(evidence);
    this.#takesUnsaid(record, evidence);
    this.#notesElection(record);
    this.#states(entry, evidence);
    this.#connections(record, evidence);
    this.#calls.add(entry);
    if (this.looking && !this.#unsaid) this.looking.until = record.ms;
    this.service.add(record, evidence);
    this.standstill.note(record);
    this.tls.add(record, evidence);
  }

  /** Every server that it names as one of its own ensemble. */
  get named(): ReadonlySet<number> {
    return this.#peers;
  }

  /** Those that it knows, and did not call when it looked for a leader: they have been removed. */
  get uncalled(): readonly number[] {
    return this.looking ? this.#calls.missing(this.#peers, lookingDurationMs(this.looking)) : [];
  }

  /** Whether it would say that a server ended: it has no connection to those that it has not met since the members changed. */
  wouldMiss(sid: number): boolean {
    return this.#calls.reaches(sid);
  }

  /** Keeps of its first lines what tells whether another log repeats them. */
  #keep({ at, text }: Evidence): void {
    this.records++;
    if (this.lines.size < maxLines) this.lines.add(`${at} ${text}`);
  }

  /** Two threads write of it, some ms apart; where the other line does not come, it is left out. */
  #takesUnsaid({ entry, ms }: LogRecord, evidence: Evidence): void {
    const unsaid = this.#unsaid;
    if (unsaid && ms - unsaid.ms > unsaidMs) {
      this.hasGaps = true;
      if (unsaid.state === "LOOKING") this.#looks(evidence);
      else this.#found(unsaid.state);
      this.#unsaid = undefined;
    }
    if (entry.kind !== "notification") return;
    const isSaid = this.state === undefined || entry.myState === this.state;
    this.#unsaid = isSaid ? undefined : (this.#unsaid ?? { state: entry.myState, ms });
  }

  /** Who begins an election has said before that it looks for a leader, and is not silent for long where there is a leader: else lines are left out. */
  #notesElection({ entry, ms }: LogRecord): void {
    if (entry.kind === "look" && entry.zxid !== null && !this.#saysLooking && this.records > 1) this.hasGaps = true;
    if ((entry.kind === "notification" || entry.kind === "state") && this.looking?.heard.size) {
      const { until, longestWaitMs, timeouts } = this.looking;
      // Each wait is twice as long as the one before; those before a log begins may have been long.
      const waitMs = timeouts || this.callsAll ? 2 * longestWaitMs : defaultTiming.maxNotificationInterval;
      if (ms - until > waitMs + silentMs) this.hasGaps = true;
    }
    if (entry.kind === "state" || entry.kind === "look" || entry.kind === "start") {
      this.#saysLooking = entry.kind === "state" && entry.state === "LOOKING";
    }
  }

  #states(entry: Entry, evidence: Evidence): void {
    this.saysState ||= speaking.has(entry.kind);
    switch (entry.kind) {
      case "start":
        this.callsAll = true;
        this.start = evidence;
        this.exit = undefined;
        this.unreachable.clear();
        this.broken.clear();
        this.#found(undefined);
        break;
      case "look":
        // Its state says the same.
        if (entry.zxid === null) break;
        this.callsAll = true;
        // Whom it has heard since it called them last is left out, too.
        if (this.hasGaps) this.unreachable.clear();
        this.#looks(evidence);
        break;
      case "timeout":
        // The first wait of an election is the shortest.
        this.callsAll ||= waitBefore(entry.next) <= defaultTiming.minNotificationInterval;
        // Only who looks for a leader waits like that: where its log begins later, it has looked for as long at least.
        if (!this.looking) this.#looks({ ...evidence, ms: (evidence.ms ?? 0) - waitBefore(entry.next) });
        break;
      case "phase":
        // Whoever searches a log for these lines leaves out those that are nothing but the state.
        if (!this.#hasStates && this.state !== entry.state) this.#turns(entry.state, evidence);
        break;
      case "state":
        this.#hasStates = true;
        this.#unsaid = undefined;
        this.#turns(entry.state, evidence);
        break;
      case "left":
        this.state = undefined;
        this.observes = entry.role === "OBSERVING";
        // It had a leader, though a log of warnings alone does not say so: what failed before that has nothing to do with what follows.
        if (!this.saysState) this.unreachable.clear();
        break;
      case "exit":
        this.exit = evidence;
        break;
    }
  }

  #turns(state: PeerState, evidence: Evidence): void {
    if (state === "LOOKING") this.#looks(evidence);
    else {
      this.#found(state);
      this.foundMs = evidence.ms ?? this.foundMs;
    }
  }

  #looks(evidence: Evidence): void {
    // A log that begins while it looked shows that by its first wait, which comes later.
    const isFirst = this.state === undefined;
    const before = isFirst ? [...this.broken] : [];
    this.state = "LOOKING";
    if (!this.looking) this.toldLeader = undefined;
    this.looking ??= {
      since: evidence,
      until: evidence.ms ?? 0,
      heard: new Map(),
      latest: new Map(),
      silent: new Map(),
      dropped: new Map(isFirst ? this.#dropped : []),
      lost: new Map(before.map(([peer, seen]) => [peer, { ...seen }])),
      longestWaitMs: 0,
      timeouts: undefined,
      hearsUnknown: false,
      found: new Map(),
      answered: new Set(),
      sentMs: undefined,
      longestGapMs: 0,
    };
  }

  /** It looks no longer. */
  #found(state: PeerState | undefined): void {
    this.longest = longerPeriod(this.longest, this.looking);
    this.together = this.looking?.found ?? this.together;
    this.looking = undefined;
    this.state = state;
    if (state) this.observes = state === "OBSERVING";
  }

  #connections({ entry, ms, cause = "" }: LogRecord, evidence: Evidence): void {
    switch (entry.kind) {
      case "notification":
        this.isRecent ||= entry.release === "3.6.0";
        // Where nothing says in which state it is, what it hears does.
        if (this.state === undefined && entry.myState === "LOOKING") this.#looks(evidence);
        if (entry.from === this.sid && this.looking) recordVoteSent(this.looking, ms);
        if (!this.#isPeer(entry.from)) break;
        this.#hears(entry.from, ms, entry);
        if (this.looking && entry.state !== "LOOKING") {
          this.toldLeader = entry.vote.leader ?? undefined;
          this.looking.found.set(entry.from, { leader: entry.vote.leader, round: entry.vote.electionEpoch });
          this.looking.answered.add(entry.from);
        } else this.looking?.found.delete(entry.from);
        break;
      case "learner":
        this.#leads();
        if (this.#isPeer(entry.sid)) this.#hears(entry.sid, ms);
        break;
      case "unreachable":
        if (this.#isPeer(entry.to)) this.#fails(entry.to, entry.address, cause, evidence);
        break;
      case "broken":
        // It closed that itself: for a newer one, or since members change.
        if (!this.#isPeer(entry.to) || /Socket (?:is )?closed/.test(cause)) break;
        for (const all of [this.broken, this.looking?.lost])
          all?.set(entry.to, countOccurrence(all.get(entry.to), evidence));
        break;
      case "timeout":
        if (!this.looking) break;
        this.looking.longestWaitMs = Math.max(this.looking.longestWaitMs, waitBefore(entry.next));
        this.looking.timeouts = countOccurrence(this.looking.timeouts, evidence);
        break;
      case "failure":
        if (entry.signature === "begins") {
          this.callsAll = true;
          this.unreachable.clear();
          this.broken.clear();
        }
        if (entry.signature === "in-office" && entry.args["state"] !== this.state) {
          // Right before it stands the line that is nothing but the state.
          this.hasGaps = true;
          this.#found(entry.args["state"] as PeerState);
        }
        if (entry.signature === "half-notification") this.#hearsHalf(entry.args["named"] ?? entry.args["listed"], ms);
        if (entry.signature === "no-secure-channel" && this.#isPeer(Number(entry.args["to"]))) {
          this.#fails(Number(entry.args["to"]), entry.args["address"] ?? "", cause || "SSLException", evidence);
        }
        if (entry.signature === "smaller-id") this.#drops(Number(entry.args["sid"] ?? entry.args["to"]), evidence);
        if (entry.signature === "learner-broken" || entry.signature === "learner-closed") this.#leads();
        if (entry.signature === "synchronised" && this.#isPeer(Number(entry.args["id"]))) {
          this.#hears(Number(entry.args["id"]), ms);
        }
        if (entry.signature === "listens") this.#place(this.sid, entry.args["address"] ?? "");
        break;
    }
  }

  /** Whom it heard may be cut off: then it may have been anybody. */
  #hearsHalf(from: string | undefined, ms: number): void {
    if (from !== undefined && this.#isPeer(Number(from))) this.#hears(Number(from), ms);
    if (from !== undefined) return;
    this.heardUnknownMs = ms;
    if (this.looking) this.looking.hearsUnknown = true;
  }

  /** Only a leader has learners: where its log begins later, this is how its role shows. */
  #leads(): void {
    if (!this.looking) this.state ??= "LEADING";
  }

  /** Whether it is another server, and one that is kept. */
  #isPeer(sid: number): boolean {
    if (sid === this.sid || (this.#peers.size >= maxPeers && !this.#peers.has(sid))) return false;
    this.#peers.add(sid);
    return true;
  }

  #fails(peer: number, address: string, cause: string, evidence: Evidence): void {
    const seen = countOccurrence(this.unreachable.get(peer)?.seen, evidence);
    if (this.called.get(peer)?.address !== address) this.#place(peer, address);
    this.called.set(peer, { address, evidence });
    this.unreachable.set(peer, { seen, cause: classifyConnectError(cause, address), address });
    this.looking?.latest.set(peer, evidence.ms ?? 0);
  }

  /** Notes where a server is; 0.0.0.0 is everywhere. */
  #place(sid: number, address: string): void {
    const place = stripResolvedIp(address);
    if (place !== "" && !isWildcard(stripPort(place))) this.hosts.set(sid, place);
  }

  #drops(peer: number, evidence: Evidence): void {
    if (!this.#isPeer(peer)) return;
    const dropped = this.looking?.dropped ?? (this.state === undefined ? this.#dropped : undefined);
    dropped?.set(peer, countOccurrence(dropped.get(peer), evidence));
  }

  #hears(peer: number, ms: number, said?: Extract<Entry, { kind: "notification" }>): void {
    const before = this.heard.get(peer);
    const round = said?.vote.electionEpoch ?? before?.round ?? 0;
    const looks = said ? said.state === "LOOKING" : (before?.looks ?? false);
    // Rounds go up while a process lives, and with each leader that it gives up.
    const isAnew = before !== undefined && looks && (round < before.round || (round === before.round && !before.looks));
    this.heard.set(peer, { first: before && !isAnew ? before.first : ms, last: ms, round, looks });
    if (this.looking) recordVoteReceived(this.looking, peer, ms);
    this.unreachable.delete(peer);
    this.broken.delete(peer);
    this.tls.hears(peer);
  }
}

/** The wait that is over where the next is known: each is twice as long as the one before, up to the longest. */
function waitBefore(nextMs: number): number {
  return nextMs === defaultTiming.maxNotificationInterval ? nextMs : nextMs / 2;
}
