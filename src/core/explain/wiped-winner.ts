/**
 * Servers that run under an initial leader have epoch 0 by default, which no real follower has. A wiped server has epoch
 * 0 too, so it can win an election that it would lose in a real ensemble.
 */

import { sidsOf } from "../lists.ts";
import type { WipedWinner } from "../messages/election-table.en.ts";
import { initialServerStates } from "../trace/cluster/servers.ts";
import type { DecideEvent, Header, TraceEvent } from "../trace/format/events.ts";
import { parseStep } from "../trace/parse-step.ts";
import type { ZooKeeperView } from "../trace/trace-view.ts";
import { canWin } from "./why-leader-won.ts";

/** Finds only the first such election, because a real ensemble would continue differently after it. */
export class WipedWinnerTracker {
  #found: WipedWinner | undefined;
  #step = 0;
  readonly #applies: boolean;
  readonly #electable: readonly number[];
  /** Wiped, and not synchronized since. */
  readonly #empty = new Set<number>();
  /** These have led or followed since their last wipe. */
  readonly #established = new Set<number>();

  constructor({ source, cluster }: Pick<Header, "source" | "cluster">) {
    const { servers, leader } = cluster;
    this.#applies = source === "simulation" && leader != null && servers.every(({ epoch }) => epoch === 0);
    this.#electable = sidsOf(servers.filter(canWin));
    for (const [sid, state] of initialServerStates(cluster)) {
      if (state === "LEADING" || state === "FOLLOWING") this.#established.add(sid);
    }
  }

  get found(): WipedWinner | undefined {
    return this.#found;
  }

  add(event: TraceEvent): void {
    if (!this.#applies || this.#found) return;
    if (event.type === "step") {
      this.#step++;
      for (const sid of parseStep(event.action).wipe ?? []) {
        this.#empty.add(sid);
        this.#established.delete(sid);
      }
    } else if (event.type === "phase" && event.phase === "broadcast") {
      this.#empty.delete(event.sid);
      this.#established.add(event.sid);
    } else if (event.type === "decide") this.#found = this.#checkDecision(event);
  }

  #checkDecision({ sid, leader, vote, supporters }: DecideEvent): WipedWinner | undefined {
    if (sid !== leader || vote.peerEpoch > 0 || !this.#empty.has(sid)) return undefined;
    const rival = supporters.findLast((voter) => this.#established.has(voter) && this.#electable.includes(voter));
    return rival === undefined ? undefined : { sid, rival, step: this.#step };
  }
}

export function findWipedWinner({ trace: { header, events } }: ZooKeeperView): WipedWinner | undefined {
  const tracker = new WipedWinnerTracker(header);
  for (const event of events) tracker.add(event);
  return tracker.found;
}
