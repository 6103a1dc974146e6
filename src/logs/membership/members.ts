import type { TraceServer } from "../../trace/format/events.ts";
import type { LogRecord } from "../model/record.ts";

/** A server of the ensemble, as far as it matters to an election. */
export type Member = Pick<TraceServer, "sid" | "role" | "weight" | "group" | "member"> & {
  /** Whether it was only seen in what servers told each other, and there may be others that were not. */
  readonly inferred: boolean;
};

/** What only a member logs. A server whose id is in no list of members says that it starts, and no more. */
const takesPart: ReadonlySet<LogRecord["entry"]["kind"]> = new Set([
  "look",
  "notification",
  "timeout",
  "state",
  "phase",
  "sync",
  "quorum",
  "left",
  "broken",
  "unreachable",
] as const);

/** What shows that a server looks for a leader, or has one, or ends. */
const tellsState: ReadonlySet<LogRecord["entry"]["kind"]> = new Set([
  "look",
  "notification",
  "state",
  "phase",
  "quorum",
  "left",
  "exit",
] as const);

/** A server that starts sends its vote to all others, and gives up on those that do not answer after 5 s, in ms. */
const connectMs = 6000;

/** Who belongs to the ensemble: from a configuration, or else from what servers told each other. */
export class Members {
  readonly #configured: ReadonlyMap<number, Member>;
  readonly #echoed = new Map<number, Member>();
  readonly #seen = new Set<number>();
  readonly #observers = new Set<number>();
  /** Who turned a connection away: a machine is there, and no server on it. */
  readonly refused = new Set<number>();
  /** Whom others have heard. */
  readonly heard = new Set<number>();
  /** Whose own log is among those that are read. */
  readonly logged = new Set<number>();
  /** Whose own log says what they are. */
  readonly #told = new Set<number>();
  /** When servers started, in ms since 1970. */
  readonly #started = new Map<number, number>();
  /** Whether a log goes from a start to when its server has reached every other, or found that it cannot. */
  #isWhole = false;

  /** @param configured the servers of a configuration file; empty without one */
  constructor(configured: readonly Omit<Member, "inferred">[]) {
    this.#configured = new Map(configured.map((member) => [member.sid, { ...member, inferred: false }]));
  }

  note({ sid, entry, ms, cause = "" }: LogRecord): void {
    this.logged.add(sid);
    if (entry.kind === "start") this.#started.set(sid, ms);
    this.#isWhole ||= ms - (this.#started.get(sid) ?? ms) > connectMs;
    if (takesPart.has(entry.kind)) this.#seen.add(sid);
    if (tellsState.has(entry.kind)) this.#told.add(sid);
    switch (entry.kind) {
      case "notification":
        this.#seen.add(entry.from);
        this.heard.add(entry.from);
        if (entry.vote.leader !== null) this.#seen.add(entry.vote.leader);
        if (entry.state === "OBSERVING") this.#observers.add(entry.from);
        break;
      case "state":
      case "phase":
        if (entry.state === "OBSERVING") this.#observers.add(sid);
        break;
      case "broken":
        this.#seen.add(entry.to);
        break;
      case "failure":
        // Those with the smaller id leave it to the other to connect.
        if (entry.signature === "smaller-id") this.#seen.add(Number(entry.args["sid"] ?? entry.args["to"]));
        break;
      case "unreachable":
        this.#seen.add(entry.to);
        if (/refused/i.test(cause)) this.refused.add(entry.to);
        break;
      case "sending":
        this.#seen.add(entry.to);
        break;
      case "quorum":
        for (const member of entry.sids) this.#seen.add(member);
        break;
      case "learner":
        if (entry.role !== null) this.#seen.add(entry.sid);
        if (entry.role === "observer") this.#observers.add(entry.sid);
        break;
      case "member": {
        const role = /:observer\b/.test(entry.value) ? "observer" : "participant";
        this.#echoed.set(entry.sid, { sid: entry.sid, role, inferred: false });
        break;
      }
    }
  }

  /** Whether anything tells what a server is: its own log, others that heard it, or that found nobody there. */
  isKnown(sid: number): boolean {
    return this.#told.has(sid) || this.heard.has(sid) || this.refused.has(sid);
  }

  /** Whether anybody takes part in an ensemble. */
  get hasAny(): boolean {
    return this.#seen.size > 0;
  }

  /**
   * In sid order. Where nothing configures the ensemble, everybody that was ever named is a member.
   *
   * @param weightless who has weight 0, as far as votes show it
   */
  list(weightless: ReadonlySet<number>): Member[] {
    if (this.#configured.size > 0) return sorted([...this.#configured.values()]);
    const members = new Map(this.#echoed);
    // Who only starts may not be one: a server whose id is in no list says no more.
    for (const sid of this.#seen.size > 0 ? this.#seen : this.logged) {
      const role = this.#observers.has(sid) ? "observer" : "participant";
      if (!members.has(sid)) members.set(sid, { sid, role, inferred: !this.#isWhole });
    }
    return sorted([...members.values()].map((one) => (weightless.has(one.sid) ? { ...one, weight: 0 } : one)));
  }
}

function sorted(members: Member[]): Member[] {
  return members.sort((a, b) => a.sid - b.sid);
}
