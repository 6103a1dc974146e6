import { epochOf } from "../../core/zxid.ts";
import { mergeAliases } from "./aliases.ts";
import type { LeaderGap, StatusChange } from "./json-types.ts";
import type { ServerReport } from "./query-servers.ts";

/** One round of queries to all servers. Each server answered at some time between `startMs` and `endMs`. */
interface Poll {
  readonly reports: readonly ServerReport[];
  readonly startMs: number;
  readonly endMs: number;
}

export class ChangeTracker {
  #previous: Poll | undefined;
  #lastWithLeader: Poll | undefined;
  /** Undefined while there is a leader. */
  #firstWithoutLeader: Poll | undefined;

  /** Every poll must list the servers in the same order. */
  add(poll: Poll): StatusChange[] {
    const previous = this.#previous;
    const changes = previous ? [...findStateChanges(previous, poll), ...this.#findLeaderChange(previous, poll)] : [];
    this.#previous = poll;
    if (listLeaders(poll).length === 0) this.#firstWithoutLeader ??= poll;
    else {
      this.#lastWithLeader = poll;
      this.#firstWithoutLeader = undefined;
    }
    return changes;
  }

  #findLeaderChange(previous: Poll, poll: Poll): StatusChange[] {
    const before = listLeaders(previous);
    const now = listLeaders(poll);
    if (before.join() === now.join()) return [];
    if (now.length !== 1) return [{ kind: now.length === 0 ? "no-leader" : "several-leaders" }];
    return [{ kind: "leader", gap: before.length > 1 ? null : this.#measureGap(previous, poll) }];
  }

  #measureGap(previous: Poll, poll: Poll): LeaderGap {
    const first = this.#firstWithoutLeader;
    const last = this.#lastWithLeader;
    return {
      minMs: first ? Math.max(0, Math.floor(previous.startMs - first.endMs)) : 0,
      maxMs: last ? Math.ceil(poll.endMs - last.startMs) : null,
    };
  }
}

function findStateChanges(previous: Poll, poll: Poll): StatusChange[] {
  return poll.reports.flatMap(({ target, state }, index): StatusChange[] => {
    const from = previous.reports[index]?.state ?? null;
    return from === state ? [] : [{ kind: "state", address: target.address, from, to: state }];
  });
}

/** The epoch is included to detect that a server was elected again. */
function listLeaders({ reports }: Poll): string[] {
  return mergeAliases(reports).flatMap(({ target, state, zxid = 0n }) =>
    state === "LEADING" ? `${target.address} ${epochOf(zxid)}` : [],
  );
}
