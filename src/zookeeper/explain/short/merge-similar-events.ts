import type { Occurrence } from "../../../trace/leaderships.ts";
import type { StepClaim, StepStatement } from "./item-types.ts";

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
    const { t, at } = first.event as { t: number; at?: string };
    const statement = { ...claim, t, at, step: this.#step, events: [...lines] };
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
