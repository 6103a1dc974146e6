/** Tracks membership across reconfigurations, based on what leaders and voters log about each other. */
import type { PeerState, TraceServer } from "../../trace/format/events.ts";
import type { LogRecord } from "../model/log-record-types.ts";

type Role = TraceServer["role"];

/** A server that is not in the ensemble's configuration, and the log record that shows it. */
export interface UnlistedServer {
  readonly sid: number;
  /**
   * The version of the configuration that lacks this server, or 0 for a static zoo.cfg. Null if this server was the
   * leader and resigned because of a reconfiguration.
   */
  readonly version: bigint | null;
  readonly record: LogRecord;
}

/** A server that a leader treats as a voting member, and the record that shows it. */
interface Voter {
  readonly sid: number;
  readonly leader: number;
  readonly record: LogRecord;
}

interface Listed {
  readonly role: Role;
  readonly ms: number;
}

/** The maximum delay before a follower applies its leader's new configuration, in ms. */
const lagMs = 2000;

/** The maximum number of servers to track, so that a corrupt log cannot use up the memory. */
const maxSids = 1000;

/**
 * Tracks which servers are members of the ensemble. Log records can be added in any order: if two disagree, the one
 * with the later timestamp wins.
 */
export class MemberTracker {
  readonly #listed = new Map<number, Listed>();
  readonly #unlisted = new Map<number, UnlistedServer>();
  /** The voting members, keyed by sid. Each entry names the leader that the member last connected to. */
  readonly #voters = new Map<number, Voter>();
  /** The time of the last membership change, in ms since 1970. */
  changedMs = Number.NEGATIVE_INFINITY;

  /**
   * Updates what is known about membership from one log record.
   *
   * @param state the state of the server that wrote the record
   */
  add(record: LogRecord, state: PeerState | undefined): void {
    const { entry, sid, ms, tickMs } = record;
    if (entry.kind === "notification") {
      // The sender of a logged vote is a member, because servers log only votes from members
      // (FastLeaderElection.validVoter).
      const role = entry.state === "OBSERVING" ? "observer" : "participant";
      if (entry.from !== sid) this.#markMember(entry.from, role, ms);
    } else if (tickMs === Number.POSITIVE_INFINITY) {
      // Skip a record without a timestamp, because it is unknown whether it is newer than other records.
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
      // A follower logs a reconfiguration up to `lagMs` after its leader. A LOOKING server is ignored, because it may
      // be logging an old one.
      this.changedMs = Math.max(this.changedMs, state === "LEADING" ? ms : ms - lagMs);
    }
  }

  /** Returns the server's role according to the latest record that shows it as a member. */
  roleOf(sid: number): Role | undefined {
    return this.#listed.get(sid)?.role;
  }

  /** Returns the last time that the server was seen as a member, in ms since 1970. */
  lastSeenAsMemberMs(sid: number): number {
    return this.#listed.get(sid)?.ms ?? Number.NEGATIVE_INFINITY;
  }

  /**
   * The servers that a leader logged as non-members. Such a log message expires at the next reconfiguration, or when
   * the server is seen as a member.
   */
  get outsiders(): UnlistedServer[] {
    return [...this.#unlisted.values()].filter(({ sid, record: { ms } }) => {
      return ms >= this.changedMs && ms >= (this.#listed.get(sid)?.ms ?? ms);
    });
  }

  get voters(): Voter[] {
    return [...this.#voters.values()];
  }

  /** Returns true if the logs show that server `sid` is currently not a member. */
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
