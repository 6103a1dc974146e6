/**
 * A model of one leader in one epoch, from when it proposes that epoch: its transactions, its followers and its Zab
 * phase.
 */
import { highest, type ServerModel, zxidOf } from "./server-model.ts";
import type { View } from "./sync.ts";

export class Term {
  readonly leader: ServerModel;
  readonly epoch: number;
  stage: "discovery" | "synchronization" | "broadcast" = "discovery";
  /** The leader's transactions: those that it began with, followed by all that it proposes later. */
  readonly history: bigint[];
  /** The number of transactions that the leader had when it began. */
  readonly begunWith: number;
  /** The last zxid that the leader has committed. */
  committed = 0n;
  /** The servers that have written the leader's epoch as their acceptedEpoch. */
  readonly accepted: Set<number>;
  readonly joined: Set<number>;
  /** For each server, the last zxid that it has logged from this leader's proposals or received by synchronization. */
  readonly logged = new Map<number, bigint>();
  readonly #views: { readonly t: number; readonly view: View }[] = [];

  constructor(leader: ServerModel, epoch: number) {
    this.leader = leader;
    this.epoch = epoch;
    this.history = [...leader.txns];
    this.begunWith = leader.txns.length;
    this.accepted = new Set([leader.sid]);
    this.joined = new Set([leader.sid]);
  }

  get begin(): readonly bigint[] {
    return this.history.slice(0, this.begunWith);
  }

  /** Records the leader's data as of time `t`, which applies to the learners that connect from then on. */
  look(t: number, commitLogCount: number): void {
    const serves = this.stage === "broadcast";
    const { leader, committed, epoch } = this;
    const upTo = serves ? committed : leader.last;
    this.#views.push({
      t,
      view: {
        processed: serves ? highest(committed, leader.floor) : leader.last,
        kept: leader.kept(upTo, commitLogCount),
        files: [...leader.files],
        logged: leader.logged,
        committed: leader.txns.filter((zxid) => zxid <= upTo),
        inTree: leader.inTree,
        outstanding: leader.txns.filter((zxid) => zxid > upTo && zxid > zxidOf(epoch, 0n)),
      },
    });
  }

  /** Returns each version of the leader's data that a learner may have found between two times, latest first. */
  viewsBetween(from: number, to: number): View[] {
    const views = this.#views.filter(({ t }, at) => t <= to && (this.#views[at + 1]?.t ?? to) >= from);
    return views.map(({ view }) => view).reverse();
  }
}
