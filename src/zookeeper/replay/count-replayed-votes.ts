import type { ElectionSummary } from "../../logs/election-summary.ts";
import type { TraceEvent } from "../../trace/format/events.ts";
import type { ElectionListener } from "./find-elections.ts";
import type { Divergence } from "./server/mismatch.ts";

/**
 * Counts the notifications, votes and decisions in real logs, and collects those that contradict the election
 * algorithm.
 */
export class ReplayCounters implements ElectionListener {
  /** Summaries of the logged elections that the user selected. */
  readonly elections: ElectionSummary[] = [];
  all = 0;
  notifications = 0;
  votes = 0;
  decisions = 0;
  readonly divergences: Divergence[] = [];
  /**
   * The number of logged votes and decisions that could not be checked against the election algorithm. For example, a
   * log may omit the votes that the server received.
   */
  unknown = 0;
  readonly #wanted: (election: ElectionSummary) => boolean;
  readonly #onElection: (election: ElectionSummary) => void;
  /** True once the logs are being read live, as the servers write them. */
  #isLive = false;
  #lastReported = 0;
  /**
   * The sids of the servers whose logs contain too little to verify their latest choice of leader. Such a choice is
   * left out of the total in `decisions`.
   */
  readonly #uncheckable = new Set<number>();
  #current = { notifications: 0, votes: 0, decisions: 0, divergences: [] as Divergence[] };

  /** @param onElection called with each selected election as soon as it ends; used only for live logs */
  constructor(
    wanted: (election: ElectionSummary) => boolean,
    onElection: (election: ElectionSummary) => void = () => {},
  ) {
    this.#wanted = wanted;
    this.#onElection = onElection;
  }

  pause(summary: ElectionSummary | undefined): void {
    this.#isLive = true;
    for (const each of [...this.elections, ...(summary && this.#wanted(summary) ? [summary] : [])]) this.#report(each);
  }

  #report(election: ElectionSummary): void {
    if (election.number <= this.#lastReported) return;
    this.#lastReported = election.number;
    this.#onElection(election);
  }

  begin(): void {
    this.#current = { notifications: 0, votes: 0, decisions: 0, divergences: [] };
  }

  event(event: TraceEvent): void {
    const { type } = event;
    if ((type !== "receive" && type !== "vote" && type !== "decide") || event.inferred) return;
    if (type === "receive") this.#current.notifications++;
    else if (type === "vote") this.#current.votes++;
    else if (!this.#uncheckable.delete(event.sid)) this.#current.decisions++;
  }

  end(summary: ElectionSummary | undefined): void {
    if (summary) this.all++;
    if (summary && !this.#wanted(summary)) return;
    if (summary) this.elections.push(summary);
    if (summary && this.#isLive) this.#report(summary);
    this.notifications += this.#current.notifications;
    this.votes += this.#current.votes;
    this.decisions += this.#current.decisions;
    this.divergences.push(...this.#current.divergences.filter(({ unknown }) => !unknown));
    this.unknown += this.#current.divergences.filter(({ unknown }) => unknown).length;
  }

  divergence(divergence: Divergence): void {
    this.#current.divergences.push(divergence);
    if (divergence.unknown && divergence.found.kind === "decide") this.#uncheckable.add(divergence.sid);
  }
}
