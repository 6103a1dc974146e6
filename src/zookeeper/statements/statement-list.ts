import type { Occurrence } from "../../trace/view/event-position.ts";
import type { StepClaim, StepStatement } from "./step-statement.ts";

/** Events within this time may be described by one statement. */
export const togetherMs = 100;

type Writable<T> = { -readonly [Field in keyof T]: T[Field] extends readonly (infer Item)[] ? Item[] : T[Field] };

/** A statement that later events can still be added to. */
export type Draft<Kind extends StepClaim["kind"] = StepClaim["kind"]> = Writable<
  Extract<StepStatement, { kind: Kind }>
>;

/** The statements of one step. New events are added only at the end, so the order of events is kept. */
export class StatementList {
  readonly statements: StepStatement[] = [];
  readonly #step: number;

  constructor(step: number) {
    this.#step = step;
  }

  /** @param lines the lines that prove the claim, if they are not just the line of `first` */
  add<Claim extends StepClaim>(claim: Claim, first: Occurrence, lines: readonly number[] = [first.line]) {
    const { t, at } = first.event as { t: number; at?: string };
    const statement = { ...claim, t, at, step: this.#step, events: [...lines] };
    this.statements.push(statement);
    return statement as unknown as Draft<Claim["kind"]>;
  }

  /**
   * Returns a statement that an event at time `t` can be added to. It must be recent, and only statements of the same kind
   * about other servers may come after it.
   */
  findOpen<Kind extends StepClaim["kind"]>(
    kind: Kind,
    { sid, t }: { readonly sid: number; readonly t: number },
    fits: (statement: Draft<Kind>) => boolean,
  ): Draft<Kind> | undefined {
    for (let at = this.statements.length - 1; at >= 0; at--) {
      const statement = this.statements[at];
      if (statement?.kind !== kind || t - statement.t > togetherMs) break;
      if ("sids" in statement && statement.sids.includes(sid)) break;
      if (fits(statement as unknown as Draft<Kind>)) return statement as unknown as Draft<Kind>;
    }
    return undefined;
  }
}
