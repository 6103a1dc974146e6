import type { Entry, LoggedVote } from "../../../logs/records.ts";
import { maxServers } from "./bounded-lists.ts";

/** Reads from one server's log when each server, including its own, had a leader or was one. */
export class JoinTracker {
  /** When the log first shows each server with a leader, or as one. */
  readonly firstMs = new Map<number, number>();
  /** When the log last shows each server joining a leader, or getting a follower. A vote does not show that. */
  readonly lastMs = new Map<number, number>();
  /** The candidate of the server's own latest vote. */
  #candidate: number | null = null;

  /** `leaderVote` is set if the server found a leader that was already elected. */
  add(entry: Entry, sid: number, ms: number, leaderVote: LoggedVote | undefined): void {
    switch (entry.kind) {
      case "sync":
        this.#recordJoin(sid, ms);
        this.#recordJoin(leaderVote?.leader ?? this.#candidate, ms);
        break;
      case "quorum":
        for (const supporter of [sid, ...entry.sids]) this.#recordJoin(supporter, ms);
        break;
      case "learner":
        if (entry.isAccepted) this.#recordJoin(entry.sid, ms);
        else this.#recordFirstJoin(entry.sid, ms);
        break;
      case "notification":
        if (entry.from === sid) this.#candidate = entry.vote.leader;
        if (entry.state !== "LOOKING") this.#recordFirstJoin(entry.from, ms);
        break;
    }
  }

  #recordJoin(sid: number | null, ms: number): void {
    if (sid === null) return;
    this.#recordFirstJoin(sid, ms);
    if (this.firstMs.has(sid)) this.lastMs.set(sid, ms);
  }

  #recordFirstJoin(sid: number, ms: number): void {
    if (!this.firstMs.has(sid) && this.firstMs.size < maxServers) this.firstMs.set(sid, ms);
  }
}
