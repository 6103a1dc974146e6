/** A finite state machine whose states are short arrays of 16-bit ids. The search knows nothing else about it. */
export interface Model {
  /** Every state has this length. It must be even, because the search reads states as 32-bit words. */
  readonly initial: Uint16Array;
  readonly actionCount: number;
  /**
   * Computes the state that follows `state` when `action` happens, and writes it to `next`. Returns false if the action
   * is not possible in that state.
   *
   * @throws IdOverflowError if there are too many distinct values. A state refers to each value by a 16-bit id.
   */
  apply(state: Uint16Array, action: number, next: Uint16Array): boolean;
  /** Returns which conditions are true in a state, such as "two servers are leading". Each condition has one bit. */
  labelsOf(state: Uint16Array): number;
}

export interface Exploration {
  /** Undefined for random walks, which do not remember states. */
  readonly states?: number;
  readonly edges: number;
  readonly depth: number;
  readonly complete: boolean;
  /** For each bit of `Model.labelsOf` that was found, the shortest known list of actions that causes it. */
  readonly paths: ReadonlyMap<number, readonly number[]>;
}

/** Splits a bit mask into its bits: 5 becomes [1, 4]. */
export function splitBits(mask: number): number[] {
  return mask === 0 ? [] : [mask & -mask, ...splitBits(mask & (mask - 1))];
}

/** A state holds each id in 16 bits. */
export const maxIds = 65_536;

export class IdOverflowError extends Error {}

/** Gives each distinct value a 16-bit id, starting at 0. Values with the same key count as equal. */
export class IdTable<Value> {
  readonly #values: Value[] = [];
  readonly #ids = new Map<string, number>();

  /** @throws IdOverflowError if the value is new and all ids are taken */
  idOf(key: string, value: Value): number {
    const known = this.#ids.get(key);
    if (known !== undefined) return known;
    if (this.#values.length >= maxIds) throw new IdOverflowError();
    this.#ids.set(key, this.#values.length);
    return this.#values.push(value) - 1;
  }

  get(id: number | undefined): Value {
    return this.#values[id as number] as Value;
  }
}
