import type { ProtocolMeasurements } from "../../compare/measure-run.ts";
import type { Summary } from "../../compare/run-summary-type.ts";
import { initialServerStates } from "../../trace/cluster/initial-states.ts";
import type { Header, ResultEvent, TraceEvent } from "../../trace/format/events.ts";
import { OutageTracker } from "../../trace/trackers/outages.ts";
import { type Batch, batchOutcomeOf } from "../rounds/transaction-batch.ts";
import { HistoryTracker } from "../rounds/zxid-and-epoch-tracker.ts";

/**
 * Collects the ZooKeeper-specific measurements for `compare`: rounds, the outcome of writes, and the time without
 * service.
 */
export class ZooKeeperSummary {
  readonly #history: HistoryTracker;
  readonly #rounds = new RoundCounter();
  readonly #outages: OutageTracker;
  readonly #isServed: boolean;
  /** True if the scenario makes clear which writes were already committed before the trace began. */
  readonly #knownBefore: boolean;
  #lostLeader = false;

  constructor(header: Header) {
    this.#history = new HistoryTracker(header);
    this.#outages = new OutageTracker(header.cluster, initialServerStates(header.cluster));
    // With `until: elected`, the simulation stops before any server serves clients, so downtime cannot be measured.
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
      // No other server could have won: if every vote arrives, ZooKeeper's choice is deterministic.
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
    // Report what happened to writes only if a leader was lost. Writes that a joining server discards do not count.
    if (!this.#lostLeader) return "none";
    if (this.#history.committedLosses.length > 0) return "committed-lost";
    const known = this.#history.batches().filter(({ proposed }) => proposed !== undefined || this.#knownBefore);
    if (known.some((batch) => batchOutcomeOf(batch) === "committed-lost")) return "committed-lost";
    const lost = known.some((batch) => batchOutcomeOf(batch) === "lost");
    const kept = known.some(isCommittedByNewLeader);
    if (kept && lost) return "split";
    if (kept) return "kept";
    if (lost) return "lost";
    return leader === null && known.some((batch) => batchOutcomeOf(batch) === "open") ? "open" : "none";
  }
}

/** Checks whether these transactions stayed uncommitted until a new leader started serving and committed them. */
function isCommittedByNewLeader({ committed }: Batch): boolean {
  return committed?.type === "phase";
}

/** One period in which a server is LOOKING. */
interface Search {
  /** The number of leaders that had been elected before this period began. */
  readonly after: number;
  /** The highest round in which the server has voted. */
  round: number;
}

/**
 * Counts the voting rounds of a run, by adding up the highest round of each election. An election without a winner
 * counts, but joining an existing leader does not.
 */
class RoundCounter {
  readonly #searches = new Map<number, Search>();
  /** The number of voting rounds of each election. The key is the number of leaders elected before that election. */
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
