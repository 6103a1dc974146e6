import { sortUnique } from "../../lists.ts";
import type { DecideEvent, StateEvent } from "../../trace/format/events.ts";
import type { Occurrence } from "../../trace/leaderships.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";
import { type StepClaim, type StepStatement, timeOf } from "./statements.ts";
import { VoteChanges } from "./vote-changes.ts";

/** Similar events within this time may share an item. */
export const mergeWindowMs = 100;

type Writable<T> = { -readonly [Field in keyof T]: T[Field] extends readonly (infer Item)[] ? Item[] : T[Field] };

/** A statement into which later events may still be merged. */
export type DraftItem<Kind extends StepClaim["kind"] = StepClaim["kind"]> = Writable<
  Extract<StepStatement, { kind: Kind }>
>;

/**
 * Collects the statements of one step after another, in the order of their events. Vote changes wait in a buffer until
 * something else is added.
 */
export class StatementList {
  /** Those of the current step. */
  statements: StepStatement[] = [];
  readonly voteChanges: VoteChanges;
  #step = 0;

  constructor(view: ZooKeeperView) {
    this.voteChanges = new VoteChanges(view);
  }

  beginStep(step: number): void {
    this.#step = step;
    this.statements = [];
  }

  /** Returns the step's finished statements. */
  endStep(): StepStatement[] {
    return this.statements.map(sortServers);
  }

  /** The item gets the time of `first`. `lines` are the trace lines that prove it. */
  add<Claim extends StepClaim>(claim: Claim, first: Occurrence, lines: readonly number[] = [first.line]) {
    this.flushVoteChanges();
    return this.#push(claim, first, lines);
  }

  /** "S1 is down" and "S2 is down" become one item, if all their fields except the lists are equal. */
  addOrMerge<Claim extends Extract<StepClaim, { sids: unknown }>>(
    claim: Claim,
    occurrence: Occurrence<StateEvent | DecideEvent>,
  ): DraftItem<Claim["kind"]> {
    this.flushVoteChanges();
    const fields = Object.entries(claim).filter(([, value]) => !Array.isArray(value));
    const saysTheSame = (other: object) => fields.every(([name, value]) => Reflect.get(other, name) === value);
    const target = this.findMergeTarget<Claim["kind"]>(claim.kind, occurrence.event, saysTheSame);
    if (!target) return this.add(claim, occurrence);
    const item = target as DraftItem<"seen">;
    item.sids.push(occurrence.event.sid);
    mergeInto(item, occurrence);
    return target;
  }

  flushVoteChanges(): void {
    for (const { claim, casts } of this.voteChanges.takeGroups()) {
      const [first, ...later] = casts;
      if (!first) throw new Error("a group of vote changes has no vote");
      const item = this.#push(claim, first, [first.line]);
      for (const cast of later) mergeInto(item, cast);
    }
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

  #push<Claim extends StepClaim>(claim: Claim, first: Occurrence, lines: readonly number[]) {
    const statement = { ...claim, ...timeOf(first), until: timeOf(first), step: this.#step, events: [...lines] };
    this.statements.push(statement);
    return statement as unknown as DraftItem<Claim["kind"]>;
  }
}

export function mergeInto(item: Pick<DraftItem, "events" | "until">, later: Occurrence): void {
  item.events.push(later.line);
  item.until = timeOf(later);
}

/** Merging adds servers in the order of their events, but sentences name them in sid order. */
function sortServers(statement: StepStatement): StepStatement {
  const sorted = { ...statement, events: sortUnique(statement.events) };
  if (sorted.kind === "elected") return { ...sorted, followers: sortUnique(sorted.followers) };
  if (sorted.kind === "looking") {
    const votes = sorted.votes.toSorted((a, b) => Number(a.leader) - Number(b.leader));
    return { ...sorted, sids: sortUnique(sorted.sids), votes };
  }
  return "sids" in sorted ? { ...sorted, sids: sortUnique(sorted.sids) } : sorted;
}
