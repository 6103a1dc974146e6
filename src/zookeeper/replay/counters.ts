import type { ElectionSummary } from "../../logs/election-summary.ts";
import type { TraceEvent } from "../../trace/format/events.ts";
import type { Divergence } from "./context.ts";
import type { ElectionListener } from "./find-elections.ts";

/**
 * Counts the notifications, votes and decisions in real logs, and collects those that contradict the election
 * algorithm.
 */
export class ReplayCounters implements ElectionListener {
  readonly elections: ElectionSummary[] = [];
  all = 0;
  notifications = 0;
  votes = 0;
  decisions = 0;
  readonly divergences: Divergence[] = [];
  /** The votes and decisions that could not be checked, for example because a log omits the received votes. */
  unknown = 0;
  readonly #wanted: (election: ElectionSummary) => boolean;
  readonly #onElection: (election: ElectionSummary) => void;
  #isLive = false;
  #lastReported = 0;
  /** The servers whose latest decision cannot be verified. It is left out of `decisions`. */
  readonly #uncheckable = new Set<number>();
  #current = { notifications: 0, votes: 0, decisions: 0, divergences: [] as Divergence[] };

  /** `onElection` gets each selected election as soon as it ends, but only for live logs. */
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
