import type { PeerState, TraceServer } from "../../../core/trace/format/events.ts";
import type { Entry, LogRecord } from "../records.ts";

type Role = TraceServer["role"];

export interface UnlistedServer {
  readonly sid: number;
  /**
   * The configuration version that lacks this server, or 0 for a static zoo.cfg. Null if the only evidence is that the
   * server gave up leadership during a reconfiguration.
   */
  readonly version: bigint | null;
  readonly record: LogRecord;
}

interface Voter {
  readonly sid: number;
  readonly leader: number;
  readonly record: LogRecord;
}

interface Listed {
  readonly role: Role;
  readonly ms: number;
}

/** How much later than its leader a follower may apply a new configuration. */
const lagMs = 2000;

/** A corrupt log could otherwise use up the memory. */
const maxSids = 1000;

/** If one record shows a server as a member and another does not, the later one wins. */
export class MemberTracker {
  readonly #listed = new Map<number, Listed>();
  readonly #unlisted = new Map<number, UnlistedServer>();
  readonly #voters = new Map<number, Voter>();
  /** The time of the last membership change, in ms since 1970. */
  changedMs = Number.NEGATIVE_INFINITY;

  /** `state` is that of the server that wrote the record. */
  add(record: LogRecord, state: PeerState | undefined): void {
    const { entry, sid, ms, tickMs } = record;
    if (entry.kind === "notification") {
      // ZooKeeper logs votes only from members (FastLeaderElection.validVoter).
      const role = entry.state === "OBSERVING" ? "observer" : "participant";
      if (entry.from !== sid) this.#markMember(entry.from, role, ms);
    } else if (tickMs === Number.POSITIVE_INFINITY) {
      // Without a timestamp, the record may be from before or after a membership change.
      return;
    } else if (entry.kind === "learner") {
      if (entry.role !== null) this.#markMember(entry.sid, entry.role, ms);
      if (entry.role === "observer") this.#voters.delete(entry.sid);
      else if (entry.role !== null && this.#voters.size < maxSids)
        this.#voters.set(entry.sid, { sid: entry.sid, leader: sid, record });
      if (entry.unlisted !== undefined) this.#markNonMember(entry.sid, entry.unlisted, record);
    } else if (entry.kind === "failure" && entry.signature === "handed-over") {
      this.#markNonMember(sid, null, record);
    } else if (entry.kind === "reconfigured" && state !== undefined && state !== "LOOKING") {
      this.changedMs = Math.max(this.changedMs, state === "LEADING" ? ms : ms - lagMs);
    }
  }

  roleOf(sid: number): Role | undefined {
    return this.#listed.get(sid)?.role;
  }

  lastSeenAsMemberMs(sid: number): number {
    return this.#listed.get(sid)?.ms ?? Number.NEGATIVE_INFINITY;
  }

  /** The servers that are not members now, according to a leader's log. */
  get outsiders(): UnlistedServer[] {
    return [...this.#unlisted.values()].filter(({ sid, record: { ms } }) => {
      return ms >= this.changedMs && ms >= (this.#listed.get(sid)?.ms ?? ms);
    });
  }

  get voters(): Voter[] {
    return [...this.#voters.values()];
  }

  isNonMember(sid: number): boolean {
    return this.outsiders.some((one) => one.sid === sid);
  }

  #markNonMember(sid: number, version: bigint | null, record: LogRecord): void {
    const known = this.#unlisted.get(sid);
    if (known ? known.record.ms > record.ms : this.#unlisted.size >= maxSids) return;
    this.#unlisted.set(sid, { sid, version, record });
  }

  #markMember(sid: number, role: Role, ms: number): void {
    const known = this.#listed.get(sid);
    if (known ? known.ms <= ms : this.#listed.size < maxSids) this.#listed.set(sid, { role, ms });
  }
}

/** The time that a LOOKING server needs to try all its peers. One attempt can take 5 s. */
const connectAllMs = 10_000;

/** Tracks which peers a server has contacted since a reconfiguration closed all its election connections. */
export class ContactedPeerTracker {
  /** Undefined if the server has not been reconfigured since it started. */
  #contacted: Set<number> | undefined;

  add(entry: Entry): void {
    if (entry.kind === "start") this.#contacted = undefined;
    else if (entry.kind === "reconfigured") this.#contacted = new Set();
    else if (entry.kind === "notification") this.#addContact(entry.from);
    else if (entry.kind === "unreachable") this.#addContact(entry.to);
    else if (entry.kind === "failure" && (entry.signature === "smaller-id" || entry.signature === "no-secure-channel"))
      this.#addContact(Number(entry.args["sid"] ?? entry.args["to"]));
  }

  /**
   * A LOOKING server contacts every voter. So the reconfiguration probably removed the peers that it has not contacted.
   */
  findUncontacted(known: Iterable<number>, lookingMs: number): number[] {
    const contacted = this.#contacted;
    return contacted && lookingMs >= connectAllMs ? [...known].filter((sid) => !contacted.has(sid)) : [];
  }

  /**
   * Without a connection, the server cannot notice when the peer stops. After a reconfiguration, a peer counts as
   * connected only once the log shows contact with it, even a failed attempt.
   */
  isConnectedTo(sid: number): boolean {
    return this.#contacted?.has(sid) ?? true;
  }

  #addContact(sid: number): void {
    if (this.#contacted && this.#contacted.size < maxSids) this.#contacted.add(sid);
  }
}
