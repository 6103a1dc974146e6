import type { TraceEvent } from "../../core/trace/format/events.ts";
import type { ElectionSummary } from "../logs/election-summary.ts";
import type { Divergence } from "./context.ts";
import type { ElectionListener } from "./find-elections.ts";
import type { Misfit, OlderLists } from "./list-changes.ts";

interface Counts {
  notifications: number;
  votes: number;
  decisions: number;
  readonly divergences: Divergence[];
}

/** An election that cannot be judged, because `cause` shows that the member list has changed since. */
export interface SkippedElection {
  readonly election: number;
  readonly cause: Misfit;
}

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
  divergences: Divergence[] = [];
  readonly skipped: SkippedElection[] = [];
  /** The votes and decisions that could not be checked, for example because a log omits the received votes. */
  unknown = 0;
  readonly #wanted: (election: ElectionSummary) => boolean;
  readonly #onElection: (election: ElectionSummary) => void;
  #isLive = false;
  #lastReported = 0;
  /** The servers whose latest decision cannot be verified. It is left out of `decisions`. */
  readonly #uncheckable = new Set<number>();
  #current: Counts = { notifications: 0, votes: 0, decisions: 0, divergences: [] };
  readonly #countsByElection = new Map<ElectionSummary, Counts>();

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
    if (summary) this.#countsByElection.set(summary, this.#current);
  }

  /** Skips the elections that ran with an older member list, unless they have a divergence that no such list explains. */
  skipOlderLists(older: OlderLists): void {
    const explained = new Set(this.divergences.filter((each) => older.explainDivergence(each)));
    this.divergences = this.divergences.filter((each) => !explained.has(each));
    this.unknown += explained.size;
    for (const [election, counts] of this.#countsByElection) {
      const divergences = counts.divergences.filter(({ unknown }) => !unknown);
      if (!divergences.every((each) => explained.has(each))) continue;
      const cause = older.explainElection(election) ?? (divergences[0] && older.explainDivergence(divergences[0]));
      if (!cause) continue;
      this.skipped.push({ election: election.number, cause });
      this.notifications -= counts.notifications;
      this.votes -= counts.votes;
      this.decisions -= counts.decisions;
      this.unknown -= counts.divergences.length;
    }
  }

  divergence(divergence: Divergence): void {
    this.#current.divergences.push(divergence);
    if (divergence.unknown && divergence.found.kind === "decide") this.#uncheckable.add(divergence.sid);
  }
}
