import type { ProtocolMeasurements } from "../../compare/measure.ts";
import type { Summary } from "../../compare/summary.ts";
import { initialServerStates } from "../../trace/cluster/initial-states.ts";
import type { Header, ResultEvent, TraceEvent } from "../../trace/format/events.ts";
import { OutageTracker } from "../../trace/trackers/outages.ts";
import { type Batch, batchOutcomeOf } from "../rounds/batch.ts";
import { HistoryTracker } from "../rounds/history-tracker.ts";

/** What ZooKeeper's own trace says beside what every trace does; of its events only the history they make is kept. */
export class ZooKeeperSummary {
  readonly #history: HistoryTracker;
  readonly #rounds = new RoundCounter();
  readonly #outages: OutageTracker;
  readonly #isServed: boolean;
  /** Whether it is known of what was there before the first event if it is committed. */
  readonly #knownBefore: boolean;
  #lostLeader = false;

  constructor(header: Header) {
    this.#history = new HistoryTracker(header);
    this.#outages = new OutageTracker(header.cluster, initialServerStates(header.cluster));
    // Of elections that are followed to the decisions alone nobody comes to serve.
    this.#isServed = header.cluster["until"] !== "elected";
    const { leader, committed } = header.cluster;
    this.#knownBefore = leader != null || committed !== undefined;
  }

  add(event: TraceEvent): void {
    this.#history.add(event);
    this.#rounds.add(event);
    this.#outages.add(event);
    if (event.type === "state" && event.from === "LEADING") this.#lostLeader = true;
  }

  finish({ leader }: ResultEvent): ProtocolMeasurements {
    return {
      // When every vote arrives, exactly one server can win: the one that is best by epoch, zxid and sid.
      eligible: leader === null ? [] : [leader],
      watches: null,
      attempts: { count: this.#rounds.finish(), unit: "round" },
      write: this.#write(leader),
      ...(this.#isServed && this.#withoutService()),
    };
  }

  #withoutService(): Pick<Summary, "withoutServiceMs" | "withoutServiceUntil"> {
    this.#outages.finish();
    const { outages, isServed } = this.#outages;
    if (!isServed) return { withoutServiceMs: null, withoutServiceUntil: null };
    return {
      withoutServiceMs: outages.reduce((sum, { ms }) => sum + ms, 0),
      withoutServiceUntil: outages.findLast(({ endedBy }) => endedBy !== null)?.endedBy ?? null,
    };
  }

  #write(leader: number | null): Summary["write"] {
    // What a server has too many, and drops for the leader that is there, no leader's loss has put in question.
    if (!this.#lostLeader) return "none";
    if (this.#history.committedLosses.length > 0) return "committed-lost";
    const known = this.#history.batches().filter(({ proposed }) => proposed !== undefined || this.#knownBefore);
    if (known.some((batch) => batchOutcomeOf(batch) === "committed-lost")) return "committed-lost";
    const lost = known.some((batch) => batchOutcomeOf(batch) === "lost");
    const kept = known.some(carriedOn);
    if (kept && lost) return "split";
    if (kept) return "kept";
    if (lost) return "lost";
    return leader === null && known.some((batch) => batchOutcomeOf(batch) === "open") ? "open" : "none";
  }
}

/** A later leader had it, and committed it by beginning to serve. */
function carriedOn({ committed }: Batch): boolean {
  return committed?.type === "phase";
}

/** A server that looks for a leader. */
interface Search {
  /** How many leaders had been elected when it began. */
  readonly after: number;
  /** The highest round in which it has voted. */
  round: number;
}

/**
 * Counts the rounds of votes of a whole run: of each election those of whoever needed most of them, also where it ends
 * without a leader. Who only joins a leader that is there already has elected nobody.
 */
class RoundCounter {
  readonly #searches = new Map<number, Search>();
  /** Rounds of each election, by how many leaders there had been before. */
  readonly #needed = new Map<number, number>();
  #elected = 0;

  add(event: TraceEvent): void {
    if (event.type === "vote") {
      const search = this.#searchOf(event.sid);
      search.round = Math.max(search.round, event.round);
    } else if (event.type === "state" && event.from === "LOOKING") {
      const search = this.#searchOf(event.sid);
      this.#searches.delete(event.sid);
      if (event.reason !== "joined" || search.after < this.#elected) this.#count(search);
      if (event.to === "LEADING") this.#elected++;
    }
  }

  finish(): number {
    for (const search of this.#searches.values()) this.#count(search);
    return [...this.#needed.values()].reduce((all, rounds) => all + rounds, 0);
  }

  #searchOf(sid: number): Search {
    const search = this.#searches.get(sid) ?? { after: this.#elected, round: 0 };
    this.#searches.set(sid, search);
    return search;
  }

  #count({ after, round }: Search): void {
    this.#needed.set(after, Math.max(round, this.#needed.get(after) ?? 0));
  }
}
