import { type Exploration, IdOverflowError, type Model, splitBits } from "./model.ts";

export interface SearchProgress {
  readonly states: number;
  readonly depth: number;
  readonly bytes: number;
}

export interface SearchOptions {
  readonly maxStates: number;
  /** A mask of `Model.labelsOf`: the search stops as soon as it finds one of these conditions. */
  readonly stopAt?: number;
  readonly onProgress?: ((progress: SearchProgress) => void) | undefined;
}

/** The state itself, the index of its parent, and its share of the hash table. */
export function bytesPerState({ initial }: Model): number {
  return initial.byteLength + 4 + 4 * slotsPerState;
}

/**
 * Visits every reachable state of a model breadth-first, so the paths in the result are shortest paths. A hash
 * collision cannot hide a state, because whole states are compared.
 *
 * The search stops early after `maxStates` states, at a condition in `stopAt`, or if the model throws IdOverflowError.
 */
export function searchBreadthFirst(model: Model, { maxStates, stopAt = 0, onProgress }: SearchOptions): Exploration {
  const createState = () => {
    const ids = model.initial.slice();
    return { ids, words: new Uint32Array(ids.buffer), hash: 0 };
  };
  const state = createState();
  const next = createState();
  const successors = Array.from({ length: model.actionCount }, createState);
  const store = new StateStore(state.words.length, maxStates);
  const firstWithLabel = new Map<number, number>();
  let labelsSeen = 0;
  let edges = 0;
  let depth = 0;

  // Returns whether the search should continue.
  const visit = ({ ids, words, hash }: typeof state, parent: number): boolean => {
    const outcome = store.add(words, hash, parent);
    if (outcome !== "added") return outcome === "known";
    const labels = model.labelsOf(ids) & ~labelsSeen;
    if (labels !== 0) for (const bit of splitBits(labels)) firstWithLabel.set(bit, store.size - 1);
    labelsSeen |= labels;
    return (labels & stopAt) === 0;
  };

  const expandAll = (): boolean => {
    for (let index = 0, levelEnd = 1; index < store.size; index++) {
      if (index === levelEnd) {
        levelEnd = store.size;
        depth = depth + 1;
      }
      if (index % 0x4000 === 0) onProgress?.({ states: store.size, depth, bytes: store.size * bytesPerState(model) });
      store.read(index, state.words);
      let count = 0;
      for (let action = 0; action < model.actionCount; action++) {
        const successor = successors[count] as typeof state;
        if (!model.apply(state.ids, action, successor.ids)) continue;
        successor.hash = hashOf(successor.words);
        count++;
      }
      for (let at = 0; at < count; at++) store.prefetch((successors[at] as typeof state).hash);
      for (let at = 0; at < count; at++, edges++) if (!visit(successors[at] as typeof state, index)) return false;
    }
    return true;
  };

  // Actions are not stored, so each one is found again by trying all actions on the parent state.
  const pathTo = (index: number): number[] => {
    if (index === 0) return [];
    const path = pathTo(store.parentOf(index));
    store.read(store.parentOf(index), state.words);
    let action = 0;
    while (!(model.apply(state.ids, action, next.ids) && store.equals(index, next.words))) action++;
    return [...path, action];
  };

  let complete = false;
  try {
    complete = visit({ ...state, hash: hashOf(state.words) }, 0) && expandAll();
  } catch (error) {
    if (!(error instanceof IdOverflowError)) throw error;
  }
  const paths = new Map([...firstWithLabel].map(([bit, index]) => [bit, pathTo(index)]));
  return { states: store.size, edges, depth: pathTo(store.size - 1).length, complete, paths };
}

/** The size of the hash table at full capacity. */
const slotsPerState = 1.4;

/** Returns a 30-bit hash of a state. */
function hashOf(state: Uint32Array): number {
  let hash = 0;
  for (let at = 0; at < state.length; at++) {
    hash = Math.imul(hash ^ (state[at] as number), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return Math.imul(hash, 0x85ebca6b) >>> 2;
}

/** The visited states, each with its parent. The arrays have their full size, but use memory only where written. */
class StateStore {
  size = 0;
  /** `prefetch` writes here, so that the engine cannot optimize its reads away. */
  prefetched = 0;
  readonly #width: number;
  readonly #words: Uint32Array;
  readonly #parents: Uint32Array;
  /**
   * A hash table with linear probing. A free slot is 0. A used slot has the state's index plus one in its low bits, and
   * part of the hash in its high bits, so that most mismatches are rejected without comparing states.
   */
  readonly #slots: Int32Array;
  readonly #indexMask: number;
  #slotCount: number;

  /** @param width the number of 32-bit words in a state */
  constructor(width: number, capacity: number) {
    this.#width = width;
    this.#words = new Uint32Array(width * capacity);
    this.#parents = new Uint32Array(capacity);
    this.#slots = new Int32Array(Math.ceil(capacity * slotsPerState));
    this.#indexMask = -1 >>> Math.clz32(capacity);
    this.#slotCount = Math.min(1 << 16, this.#slots.length);
  }

  /** Loads a slot into the CPU cache. Call it for several hashes in a row, so that they load in parallel. */
  prefetch(hash: number): void {
    this.prefetched |= (this.#slots[hash % this.#slotCount] as number) & 1;
  }

  add(state: Uint32Array, hash: number, parent: number): "added" | "known" | "full" {
    const slot = this.#findSlot(state, hash);
    if (this.#slots[slot] !== 0) return "known";
    if (this.size === this.#parents.length) return "full";
    const start = this.size * this.#width;
    for (let at = 0; at < this.#width; at++) this.#words[start + at] = state[at] as number;
    this.#parents[this.size] = parent;
    this.#slots[slot] = this.#tagOf(hash) | ++this.size;
    if (2 * this.size > this.#slotCount && this.#slotCount < this.#slots.length) this.#grow();
    return "added";
  }

  read(index: number, state: Uint32Array): void {
    const start = index * this.#width;
    for (let at = 0; at < this.#width; at++) state[at] = this.#words[start + at] as number;
  }

  equals(index: number, state: Uint32Array): boolean {
    const start = index * this.#width;
    for (let at = 0; at < this.#width; at++) if (state[at] !== this.#words[start + at]) return false;
    return true;
  }

  parentOf(index: number): number {
    return this.#parents[index] as number;
  }

  #tagOf(hash: number): number {
    return (hash << 2) & ~this.#indexMask;
  }

  /** Returns the slot that holds `state`, or else the free slot where it belongs. */
  #findSlot(state: Uint32Array, hash: number): number {
    const tag = this.#tagOf(hash);
    for (let slot = hash % this.#slotCount; ; slot = slot + 1 === this.#slotCount ? 0 : slot + 1) {
      const entry = this.#slots[slot] as number;
      if (entry === 0) return slot;
      if ((entry & ~this.#indexMask) === tag && this.equals((entry & this.#indexMask) - 1, state)) return slot;
    }
  }

  #grow(): void {
    this.#slots.fill(0, 0, this.#slotCount);
    this.#slotCount = Math.min(4 * this.#slotCount, this.#slots.length);
    const state = new Uint32Array(this.#width);
    for (let index = 0; index < this.size; index++) {
      this.read(index, state);
      const hash = hashOf(state);
      this.#slots[this.#findSlot(state, hash)] = this.#tagOf(hash) | (index + 1);
    }
  }
}
