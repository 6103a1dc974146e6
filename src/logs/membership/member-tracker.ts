/** Who belongs to the ensemble, by what leaders and voters say of each other: a reconfiguration changes it while they run. */
import type { PeerState, TraceServer } from "../../trace/format/events.ts";
import type { LogRecord } from "../model/record.ts";

type Role = TraceServer["role"];

/** A server that is on no list, and the line that says so. */
export interface UnlistedServer {
  readonly sid: number;
  /**
   * Of the leader's configuration, which does not have it; 0 where members are what zoo.cfg says. Null of a leader that had
   * to hand over: it was removed, or its address changed.
   */
  readonly version: bigint | null;
  readonly record: LogRecord;
}

/** A server that a leader takes for a voting member, and the line that says so. */
interface Voter {
  readonly sid: number;
  readonly leader: number;
  readonly record: LogRecord;
}

interface Listed {
  readonly role: Role;
  readonly ms: number;
}

/** A follower takes a new configuration so long after its leader, in ms. */
const lagMs = 2000;

/** A broken log may name any number of servers; more than this are not kept. */
const maxSids = 1000;

/** Logs come in any order: of each server the latest word counts. */
export class MemberTracker {
  readonly #listed = new Map<number, Listed>();
  readonly #unlisted = new Map<number, UnlistedServer>();
  /** By the leader that last took each of them. */
  readonly #voters = new Map<number, Voter>();
  /** When the members last changed, in ms since 1970. */
  changedMs = Number.NEGATIVE_INFINITY;

  /** @param state that of the server that wrote it */
  add(record: LogRecord, state: PeerState | undefined): void {
    const { entry, sid, ms, tickMs } = record;
    if (entry.kind === "notification") {
      // Of those that it does not take for voters a server logs none (FastLeaderElection, validVoter).
      const role = entry.state === "OBSERVING" ? "observer" : "participant";
      if (entry.from !== sid) this.#lists(entry.from, role, ms);
    } else if (tickMs === Number.POSITIVE_INFINITY) {
      // Without times nobody knows which word is the last.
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
      // Who looks for a leader only learns of a change that was made before.
      this.changedMs = Math.max(this.changedMs, state === "LEADING" ? ms : ms - lagMs);
    }
  }

  /** What it is by the list of those that last named it. */
  roleOf(sid: number): Role | undefined {
    return this.#listed.get(sid)?.role;
  }

  /** When a list last had it, in ms since 1970. */
  listedMs(sid: number): number {
    return this.#listed.get(sid)?.ms ?? Number.NEGATIVE_INFINITY;
  }

  /** Those that were in no list when a leader last said so, unless the members have changed since. */
  get outsiders(): UnlistedServer[] {
    return [...this.#unlisted.values()].filter(({ sid, record: { ms } }) => {
      return ms >= this.changedMs && ms >= (this.#listed.get(sid)?.ms ?? ms);
    });
  }

  get voters(): Voter[] {
    return [...this.#voters.values()];
  }

  /** Whether nobody has it in a list any more. */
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
