import { majorityOf } from "../../../core/trace/cluster/quorum.ts";
import type { PeerState } from "../../../core/trace/format/events.ts";
import type { LogRecord } from "../records.ts";
import type { OwnList, ProvenList, VoterLists } from "./voter-lists.ts";

/** A leader got a quorum, while a `rival` that its list omits still had one too. */
interface Split {
  readonly leader: number;
  readonly list: OwnList;
  readonly rival: number;
  /** Set if the rival lost its quorum first: the next election record of any server. */
  end?: LogRecord;
}

/** A shorter list is not a removal while an omitted server still leads. */
export class SplitLists {
  readonly #lists: VoterLists;
  readonly #states: ReadonlyMap<number, PeerState | undefined>;
  /** The time that each server's log has covered so far. */
  readonly #covered = new Map<number, { readonly fromMs: number; readonly toMs: number }>();
  /** By the record at which the new leader's election began. */
  readonly #splits = new Map<LogRecord, Split>();
  readonly #open = new Set<Split>();

  /** The caller updates `lists` and `states` before each `add`. */
  constructor(lists: VoterLists, states: ReadonlyMap<number, PeerState | undefined>) {
    this.#lists = lists;
    this.#states = states;
  }

  add(record: LogRecord): void {
    const { sid, entry, ms } = record;
    this.#covered.set(sid, { fromMs: this.#covered.get(sid)?.fromMs ?? ms, toMs: ms });
    if (entry.kind === "look") this.#endSplits(record);
    const list = this.#lists.listOf(sid);
    if (entry.kind !== "quorum" || !list) return;
    const rival = this.#findRival(list, entry.sids);
    if (rival === undefined) return;
    const split = { leader: sid, list, rival };
    this.#splits.set(list.look ?? record, split);
    this.#open.add(split);
  }

  /** The list of a split holds from its end on, and only if the rival was really removed. */
  correct(proven: readonly ProvenList[], removed: readonly number[]): ProvenList[] {
    return proven.flatMap((one) => {
      const split = this.#splits.get(one.record);
      // A leader that is cut off from the rival may show only later that its list has the rival.
      if (!split || one.voters.includes(split.rival)) return one;
      return split.end && removed.includes(split.rival) ? { ...one, record: split.end } : [];
    });
  }

  #endSplits(record: LogRecord): void {
    for (const split of this.#open) {
      const { leader, list, rival } = split;
      const goesOn = this.#lists.listOf(leader) === list && this.#states.get(leader) === "LEADING";
      if (goesOn && this.#mayHaveQuorum(rival, [leader])) continue;
      if (goesOn) split.end = record;
      this.#open.delete(split);
    }
  }

  #findRival(list: OwnList, quorum: readonly number[]): number | undefined {
    // Only a log that had begun by then would show that the rival has stopped.
    const watchedMs = Math.min(
      ...Array.from(list.sids, (sid) => this.#covered.get(sid)?.fromMs ?? Number.POSITIVE_INFINITY),
    );
    for (const [sid, { toMs }] of this.#covered) {
      if (!list.sids.has(sid) && watchedMs < toMs && this.#mayHaveQuorum(sid, quorum)) return sid;
    }
    return undefined;
  }

  /** If all servers are killed at once, the old leader's log also ends in LEADING. But its followers have restarted. */
  #mayHaveQuorum(leader: number, without: readonly number[]): boolean {
    const list = this.#lists.listOf(leader);
    if (!list || this.#states.get(leader) !== "LEADING" || this.#lists.isLost(leader)) return false;
    const hasLeft = (sid: number) => this.#states.has(sid) && this.#states.get(sid) !== "FOLLOWING";
    const others = this.#lists.votersIn(list).filter((sid) => sid !== leader);
    const followers = others.filter((sid) => !without.includes(sid) && !this.#lists.isLost(sid) && !hasLeft(sid));
    return followers.length + 1 >= majorityOf(others.length + 1);
  }
}
