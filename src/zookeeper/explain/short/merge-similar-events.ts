import type { Occurrence } from "../../../trace/query/numbered-event.ts";
import type { StepClaim, StepStatement } from "./item-types.ts";

/** Similar events within this many ms of each other may be merged into one item of the "What happened" list. */
export const mergeWindowMs = 100;

type Writable<T> = { -readonly [Field in keyof T]: T[Field] extends readonly (infer Item)[] ? Item[] : T[Field] };

/**
 * A mutable item of the explanation's "What happened" list. More servers and trace lines can still be merged into it.
 */
export type DraftItem<Kind extends StepClaim["kind"] = StepClaim["kind"]> = Writable<
  Extract<StepStatement, { kind: Kind }>
>;

/** Builds the "What happened" list for one scenario step, in the order of events. */
export class StatementList {
  readonly statements: StepStatement[] = [];
  readonly #step: number;

  constructor(step: number) {
    this.#step = step;
  }

  /**
   * Appends an item to the "What happened" list, and returns it so that later events can be merged into it.
   *
   * @param lines the trace lines that prove the item; by default, the line of `first`
   */
  add<Claim extends StepClaim>(claim: Claim, first: Occurrence, lines: readonly number[] = [first.line]) {
    const { t, at } = first.event as { t: number; at?: string };
    const statement = { ...claim, t, at, step: this.#step, events: [...lines] };
    this.statements.push(statement);
    return statement as unknown as DraftItem<Claim["kind"]>;
  }

  /**
   * Finds a recent item in the explanation that reports the same event for other servers. The caller can then extend
   * it: "S1 is down" becomes "S1 and S2 are down".
   */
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
