/**
 * No log line lists the voters. But a server calls each of its voters in an election, and logs votes only from them.
 * And a leader logs the first majority of its voters that is in sync, which limits their number.
 */

import { sortUnique } from "../../../core/lists.ts";
import type { PeerState } from "../../../core/trace/format/events.ts";
import type { LogRecord } from "../records.ts";
import { calledPeerOf, commitMs } from "./additions.ts";
import { connectMs } from "./members.ts";

/** The voters that one server's log shows between two starts or reconfigurations. Its list cannot change meanwhile. */
export interface OwnList {
  readonly first: LogRecord;
  /** A hung voter may be missing, and an observer may be included. */
  readonly sids: Set<number>;
  /** The known servers that the log would show if they were on the list. Empty unless `first` is a start. */
  readonly expected: readonly number[];
  /** The start of the server's latest election. */
  look: LogRecord | undefined;
  hasFoundLeader: boolean;
  /** When the server last took a step to join or become the leader. Infinity until a log with phases shows the end. */
  joiningMs: number;
}

/** A leader has got a quorum. */
interface Term {
  readonly list: OwnList;
  /** The start of the leader's election, or else the line about its quorum. */
  readonly record: LogRecord;
  /** A quorum of two proves at most three voters of equal weight. */
  readonly maxVoters: number;
}

/** All the voters of the leader whose election began at `record`. */
export interface ProvenList {
  readonly record: LogRecord;
  readonly voters: readonly number[];
}

/** A joining server gets its leader's list within this time of its last step. */
const joinMs = 1000;

/** A corrupt log could otherwise use up the memory. */
const maxSids = 1000;
const maxTerms = 1000;

export class VoterLists {
  /** By the sid of the server that has the list. */
  readonly #current = new Map<number, OwnList>();
  readonly #terms: Term[] = [];
  /** When each server first counted as a voter for another, or led. */
  readonly #firstMs = new Map<number, number>();
  /** When each server last counted as a voter, even if only for itself. */
  readonly #lastMs = new Map<number, number>();
  /** The servers whose connections have failed since their last vote. A call to one of them leaves a line. */
  readonly #lost = new Set<number>();
  readonly #isObserver: (sid: number) => boolean;

  /** The last reconfiguration, which can remove any server without a trace. */
  reconfiguredMs = Number.NEGATIVE_INFINITY;

  constructor(isObserver: (sid: number) => boolean) {
    this.#isObserver = isObserver;
  }

  /** `state` is that of the server that wrote the record. */
  add(record: LogRecord, state: PeerState | undefined): void {
    const { sid, entry, ms, cause = "" } = record;
    if (entry.kind === "reconfigured") this.#addReconfiguration(record, state);
    const list = this.#listFor(record);
    if (!list) return;
    switch (entry.kind) {
      case "look":
        list.look = record;
        list.sids.add(sid);
        this.#lost.delete(sid);
        break;
      case "state":
      case "phase":
        list.hasFoundLeader ||= list.look !== undefined && entry.state !== "LOOKING";
        list.joiningMs = entry.kind === "phase" && entry.phase !== "broadcast" ? Number.POSITIVE_INFINITY : ms;
        break;
      case "sync":
        list.joiningMs = Math.max(list.joiningMs, ms);
        break;
      case "notification":
        if (entry.from === sid) this.#lastMs.set(sid, ms);
        else if (entry.state !== "OBSERVING") this.#addVoter(list, entry.from, ms);
        this.#lost.delete(entry.from);
        break;
      case "learner":
        if (entry.role === "participant") this.#addVoter(list, entry.sid, ms);
        this.#lost.delete(entry.sid);
        break;
      case "quorum":
        list.joiningMs = Math.max(list.joiningMs, ms);
        this.#addTerm(list, entry.sids, record);
        break;
      case "broken":
        // With "Socket closed", this server closed the connection itself.
        if (this.#firstMs.has(entry.to) && !/Socket (?:is )?closed/.test(cause)) this.#lost.add(entry.to);
        break;
      default:
        this.#addCall(list, record, state);
    }
  }

  /** A server also logs a reconfiguration when it joins a leader whose list has another version than its own. */
  #addReconfiguration({ sid, ms }: LogRecord, state: PeerState | undefined): void {
    const joiningMs = this.#current.get(sid)?.joiningMs ?? Number.NEGATIVE_INFINITY;
    if (state === undefined || state === "LOOKING" || ms - joiningMs < joinMs) return;
    // A follower logs it a little later than its leader.
    this.reconfiguredMs = Math.max(this.reconfiguredMs, state === "LEADING" ? ms : ms - commitMs);
    if (state === "LEADING") this.#lastMs.set(sid, ms);
  }

  #listFor(record: LogRecord): OwnList | undefined {
    const { sid, entry } = record;
    const known = this.#current.get(sid);
    if (known && entry.kind !== "start" && entry.kind !== "reconfigured") return known;
    if (sid < 0 || (!known && this.#current.size >= maxSids)) return undefined;
    // A call to a hung server with a lower id leaves no line (QuorumCnxManager.startConnection).
    const wouldShow = (peer: number) => peer > sid || this.#lost.has(peer);
    const expected = entry.kind === "start" && !entry.isInferred ? [...this.#firstMs.keys()].filter(wouldShow) : [];
    const joiningMs = known?.joiningMs ?? Number.NEGATIVE_INFINITY;
    const list = {
      first: record,
      sids: new Set<number>(),
      expected,
      look: undefined,
      hasFoundLeader: false,
      joiningMs,
    };
    this.#current.set(sid, list);
    return list;
  }

  /** A server that has a leader calls only the servers that a reconfiguration is about to add. */
  #addCall(list: OwnList, { entry, ms, cause = "" }: LogRecord, state: PeerState | undefined): void {
    const peer = calledPeerOf(entry);
    if (peer === undefined) return;
    const isLateFailure = /timed out|NoRouteToHost/i.test(cause) || (list.look && ms - list.look.ms <= connectMs);
    if (state !== "LOOKING" && !(entry.kind === "unreachable" && isLateFailure)) return;
    this.#addVoter(list, peer, ms);
    if (entry.kind === "unreachable" && this.#firstMs.has(peer)) this.#lost.add(peer);
  }

  #addVoter(list: OwnList, sid: number, ms: number): void {
    if (!this.#firstMs.has(sid)) {
      if (this.#firstMs.size >= maxSids) return;
      this.#firstMs.set(sid, ms);
    }
    this.#lastMs.set(sid, ms);
    list.sids.add(sid);
  }

  #addTerm(list: OwnList, quorum: readonly number[], record: LogRecord): void {
    for (const sid of [record.sid, ...quorum]) this.#addVoter(list, sid, record.ms);
    if (quorum.length === 0 || this.#terms.at(-1)?.list === list) return;
    const size = new Set([record.sid, ...quorum]).size;
    this.#terms.push({ list, record: list.look ?? record, maxVoters: 2 * size - 1 });
    if (this.#terms.length > maxTerms) this.#terms.shift();
  }

  /** Whether a connection to the server has failed, and nothing has shown it at work since. */
  isLost(sid: number): boolean {
    return this.#lost.has(sid);
  }

  listOf(sid: number): OwnList | undefined {
    return this.#current.get(sid);
  }

  votersIn({ sids }: OwnList): number[] {
    return sortUnique([...sids].filter((sid) => !this.#isObserver(sid)));
  }

  /** In time order. A leader that shows as many voters as its quorum allows has no others. */
  findProvenLists(): ProvenList[] {
    return this.#terms.flatMap(({ list, record, maxVoters }) => {
      const voters = this.votersIn(list);
      return voters.length === maxVoters ? [{ record, voters }] : [];
    });
  }

  /** The former voters: a leader did without them, and none of its voters and no later leader lists them. */
  findRemoved(): number[] {
    const proven = this.findProvenLists().at(-1);
    if (!proven) return [];
    const lists = [...proven.voters.map((sid) => this.#current.get(sid)), this.#terms.at(-1)?.list];
    const isListed = (sid: number) => proven.voters.includes(sid) || lists.some((list) => list?.sids.has(sid));
    const earlier = [...this.#firstMs].flatMap(([sid, firstMs]) => (firstMs < proven.record.ms ? [sid] : []));
    return earlier.filter((sid) => !isListed(sid) && !this.#isObserver(sid));
  }

  /** Those of `voters` that may have been removed, although the logs do not prove it. */
  findDoubtful(voters: readonly number[]): number[] {
    const lists = voters.flatMap((sid) => this.#current.get(sid) ?? []).filter((list) => list.hasFoundLeader);
    const isSkipped = (sid: number) => lists.some(({ sids, expected }) => expected.includes(sid) && !sids.has(sid));
    const isUnconfirmed = (sid: number) => (this.#lastMs.get(sid) ?? Number.NEGATIVE_INFINITY) < this.reconfiguredMs;
    const beyondQuorum = this.#findBeyondQuorum(voters);
    return voters.filter((sid) => isSkipped(sid) || isUnconfirmed(sid) || beyondQuorum.includes(sid));
  }

  /** If the last quorum is too small for `voters`, returns the earlier voters that its leader does not show. */
  #findBeyondQuorum(voters: readonly number[]): number[] {
    const term = this.#terms.at(-1);
    if (!term || this.#current.get(term.record.sid) !== term.list || voters.length <= term.maxVoters) return [];
    const shown = this.votersIn(term.list);
    // With weights or groups, a quorum need not be a majority.
    return shown.length > term.maxVoters ? [] : voters.filter((sid) => this.#firstMs.has(sid) && !shown.includes(sid));
  }
}
