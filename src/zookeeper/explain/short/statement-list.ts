import { firstDifference, isBetterVote } from "../../../trace/cluster/compare-votes.ts";
import type { Vote, VoteEvent } from "../../../trace/format/events.ts";
import type { Occurrence } from "../../../trace/leaderships.ts";
import { groupBy, sidsOf } from "../../../trace/lists.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import { type StepClaim, type StepStatement, timeOf, type VoteRule } from "./statements.ts";

/** Similar events within this time may share an item. */
export const mergeWindowMs = 100;

type Writable<T> = { -readonly [Field in keyof T]: T[Field] extends readonly (infer Item)[] ? Item[] : T[Field] };

export type DraftItem<Kind extends StepClaim["kind"] = StepClaim["kind"]> = Writable<
  Extract<StepStatement, { kind: Kind }>
>;

export class StatementList {
  readonly statements: StepStatement[] = [];
  readonly #step: number;

  constructor(step: number) {
    this.#step = step;
  }

  /** Returns the item, so that later events can be merged into it. `lines` are the trace lines that prove it. */
  add<Claim extends StepClaim>(claim: Claim, first: Occurrence, lines: readonly number[] = [first.line]) {
    const statement = { ...claim, ...timeOf(first), until: timeOf(first), step: this.#step, events: [...lines] };
    this.statements.push(statement);
    return statement as unknown as DraftItem<Claim["kind"]>;
  }

  /** Finds a recent item that reports the same event for other servers. */
  findMergeTarget<Kind extends StepClaim["kind"]>(
    kind: Kind,
    { sid, t }: { readonly sid: number; readonly t: number },
    fits: (statement: DraftItem<Kind>) => boolean,
  ): DraftItem<Kind> | undefined {
    for (let at = this.statements.length - 1; at >= 0; at--) {
      const statement = this.statements[at];
      if (statement?.kind !== kind || t - statement.t > mergeWindowMs) break;
      if ("sids" in statement && statement.sids.includes(sid)) break;
      if (fits(statement as unknown as DraftItem<Kind>)) return statement as unknown as DraftItem<Kind>;
    }
    return undefined;
  }
}

export function mergeInto(item: Pick<DraftItem, "events" | "until">, later: Occurrence): void {
  item.events.push(later.line);
  item.until = timeOf(later);
}

/** With more different vote changes in a row, all but the last are merged into one item. */
const maxGroups = 5;

/** Buffers vote changes, so that only each server's latest vote is listed. */
export class VoteChanges {
  readonly #view: ZooKeeperView;
  /** The event index of each server's latest vote that is not listed yet. */
  readonly #pending = new Map<number, number>();
  readonly #lastListed = new Map<number, Vote>();

  constructor(view: ZooKeeperView) {
    this.#view = view;
  }

  add({ sid }: VoteEvent, index: number): void {
    this.#pending.set(sid, index);
  }

  /** Discards a server's buffered change. `vote` is its current vote, if that is already listed. */
  reset(sid: number, vote?: Vote): void {
    this.#pending.delete(sid);
    if (vote) this.#lastListed.set(sid, vote);
    else this.#lastListed.delete(sid);
  }

  flush(list: StatementList): void {
    if (this.#pending.size === 0) return;
    const indexes = [...this.#pending.values()].sort((a, b) => a - b);
    const changes = indexes.flatMap((index) => {
      const cast = this.#view.occurrence(index);
      const { sid, vote } = cast.event as VoteEvent;
      const was = this.#lastListed.get(sid);
      const rule = was && findVoteRule(was, vote);
      this.reset(sid, vote);
      return was && !rule ? [] : [{ cast, sid, vote, was, rule }];
    });
    const groups = groupBy(changes, ({ vote, was, rule }) =>
      [vote.leader, vote.zxid, vote.peerEpoch, was === undefined, rule].join(" "),
    );
    const summarized = groups.length > maxGroups ? groups.splice(0, groups.length - 1).flat() : [];
    const add = (claim: StepClaim, some: typeof changes) => {
      const [first, ...later] = some.map(({ cast }) => cast).sort((a, b) => a.index - b.index);
      if (!first) return;
      const item = list.add(claim, first);
      for (const cast of later) mergeInto(item, cast);
    };
    add({ kind: "votes-changed", sids: sidsOf(summarized) }, summarized);
    for (const group of groups) {
      const [{ vote, rule }] = group;
      const was = [...group].sort((a, b) => a.sid - b.sid).flatMap((change) => change.was ?? []);
      add({ kind: "vote-changed", sids: sidsOf(group), vote, was, rule }, group);
    }
  }
}

function findVoteRule(was: Vote, vote: Vote): VoteRule | undefined {
  const field = firstDifference(vote, was);
  if (field === "equal") return undefined;
  return isBetterVote(vote, was) ? field : "restart";
}
