/** Tracks membership across reconfigurations, based on what leaders and voters log about each other. */
import type { PeerState, TraceServer } from "../../trace/format/events.ts";
import type { LogRecord } from "../model/record.ts";

type Role = TraceServer["role"];

/** A server that is not in the ensemble's configuration, and the log record that shows it. */
export interface UnlistedServer {
  readonly sid: number;
  /**
   * The version of the leader's configuration that lacks the server; 0 for a static zoo.cfg. Null if the server is a
   * leader that had to hand over, because it was removed or its address changed.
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

/** The maximum number of sids to keep, because a corrupt log can name any number. */
const maxSids = 1000;

/** Tracks each server's membership. Records can be added in any order, and the latest one about a server wins. */
export class MemberTracker {
  readonly #listed = new Map<number, Listed>();
  readonly #unlisted = new Map<number, UnlistedServer>();
  /** The voters by sid, each with the leader that last accepted it. */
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
      // A logged notification shows that its sender is a member, because a server logs notifications only from servers
      // that it considers voters (FastLeaderElection.validVoter).
      const role = entry.state === "OBSERVING" ? "observer" : "participant";
      if (entry.from !== sid) this.#lists(entry.from, role, ms);
    } else if (tickMs === Number.POSITIVE_INFINITY) {
      // Ignore other records without a timestamp, because it is unknown which of them is the latest.
      return;
    } else if (entry.kind === "learner") {
      if (entry.role !== null) this.#lists(entry.sid, entry.role, ms);
      if (entry.role === "observer") this.#voters.delete(entry.sid);
      else if (entry.role !== null && this.#voters.size < maxSids)
        this.#voters.set(entry.sid, { sid: entry.sid, leader: sid, record });
      if (entry.unlisted !== undefined) this.#unlists(entry.sid, entry.unlisted, record);
    } else if (entry.kind === "failure" && entry.signature === "handed-over") {
      this.#unlists(sid, null, record);
    } else if (entry.kind === "reconfigured" && state !== undefined && state !== "LOOKING") {
      // A LOOKING server is only learning of an earlier change, so its records are excluded.
      this.changedMs = Math.max(this.changedMs, state === "LEADING" ? ms : ms - lagMs);
    }
  }

  /** Returns the server's role according to the latest record that shows it as a member. */
  roleOf(sid: number): Role | undefined {
    return this.#listed.get(sid)?.role;
  }

  /** Returns the last time that the server was seen as a member, in ms since 1970. */
  listedMs(sid: number): number {
    return this.#listed.get(sid)?.ms ?? Number.NEGATIVE_INFINITY;
  }

  /** The servers that a leader last reported as not configured, unless the membership has changed since. */
  get outsiders(): UnlistedServer[] {
    return [...this.#unlisted.values()].filter(({ sid, record: { ms } }) => {
      return ms >= this.changedMs && ms >= (this.#listed.get(sid)?.ms ?? ms);
    });
  }

  get voters(): Voter[] {
    return [...this.#voters.values()];
  }

  /** Checks whether the server is currently known not to be a member. */
  lacks(sid: number): boolean {
    return this.outsiders.some((one) => one.sid === sid);
  }

  #unlists(sid: number, version: bigint | null, record: LogRecord): void {
    const known = this.#unlisted.get(sid);
    if (known ? known.record.ms > record.ms : this.#unlisted.size >= maxSids) return;
    this.#unlisted.set(sid, { sid, version, record });
  }

  #lists(sid: number, role: Role, ms: number): void {
    const known = this.#listed.get(sid);
    if (known ? known.ms <= ms : this.#listed.size < maxSids) this.#listed.set(sid, { role, ms });
  }
}
