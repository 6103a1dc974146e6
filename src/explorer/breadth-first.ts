import { type Exploration, IdOverflowError, type Model, splitBits } from "./model.ts";

export interface SearchProgress {
  readonly states: number;
  readonly depth: number;
  /** The memory that the stored states use. */
  readonly bytes: number;
}

export interface SearchOptions {
  readonly maxStates: number;
  /** The search stops at the first state that has one of these label bits. */
  readonly stopAt?: number;
  readonly onProgress?: ((progress: SearchProgress) => void) | undefined;
}

/** Hash table slots per state when the store is full. */
const slotsPerState = 1.4;

/** Returns the memory for one state of a model: the state, the index of its parent and its share of the hash table. */
export function bytesPerState({ initial }: Model): number {
  return initial.byteLength + 4 + 4 * slotsPerState;
}

/**
 * Visits every reachable state, nearest first, so the paths in the result are the shortest. States are compared
 * exactly, not by their hash. The result is incomplete if there are more than `maxStates`, or the model runs out of ids.
 */
export function searchBreadthFirst(model: Model, { maxStates, stopAt = 0, onProgress }: SearchOptions): Exploration {
  const [state, next] = [model.initial.slice(), model.initial.slice()];
  const [stateWords, nextWords] = [new Uint32Array(state.buffer), new Uint32Array(next.buffer)];
  const store = new StateStore(stateWords.length, maxStates);
  const firstWithLabel = new Map<number, number>();
  let [labelsSeen, edges, depth] = [0, 0, 0];

  // `visit` and `expandAll` return false if the search must stop.
  const visit = (parent: number): boolean => {
    const outcome = store.add(nextWords, parent);
    if (outcome !== "added") return outcome === "known";
    const labels = model.labelsOf(next) & ~labelsSeen;
    if (labels !== 0) for (const bit of splitBits(labels)) firstWithLabel.set(bit, store.size - 1);
    labelsSeen |= labels;
    return (labels & stopAt) === 0;
  };

  const expandAll = (): boolean => {
    for (let index = 0, levelEnd = 1; index < store.size; index++) {
      if (index === levelEnd) [levelEnd, depth] = [store.size, depth + 1];
      if (index % 0x4000 === 0) onProgress?.({ states: store.size, depth, bytes: store.size * bytesPerState(model) });
      store.read(index, stateWords);
      for (let action = 0; action < model.actionCount; action++) {
        if (!model.apply(state, action, next)) continue;
        if (!visit(index)) return false;
        edges++;
      }
    }
    return true;
  };

  // Actions are not stored. The first one that leads from the parent to the state is the one that the search took.
  const pathTo = (index: number): number[] => {
    if (index === 0) return [];
    const path = pathTo(store.parentOf(index));
    store.read(store.parentOf(index), stateWords);
    let action = 0;
    while (!(model.apply(state, action, next) && store.equals(index, nextWords))) action++;
    return [...path, action];
  };

  let complete = false;
  try {
    complete = visit(0) && expandAll();
  } catch (error) {
    if (!(error instanceof IdOverflowError)) throw error;
  }
  const paths = new Map([...firstWithLabel].map(([bit, index]) => [bit, pathTo(index)]));
  return { states: store.size, edges, depth: pathTo(store.size - 1).length, complete, paths };
}

/**
 * A set of states in insertion order, with the parent of each. It allocates its arrays once. The operating system
 * provides the memory only when it is first written, so a small search stays small.
 */
class StateStore {
  size = 0;
  readonly #width: number;
  readonly #words: Uint32Array;
  readonly #parents: Uint32Array;
  /** A hash table with linear probing. A slot holds the index of a state plus one, or 0 if it is free. */
  readonly #slots: Uint32Array;
  /** The number of slots in use. It grows with the set. */
  #slotCount: number;

  /** @param width the number of 32-bit words in a state */
  constructor(width: number, capacity: number) {
    this.#width = width;
    this.#words = new Uint32Array(width * capacity);
    this.#parents = new Uint32Array(capacity);
    this.#slots = new Uint32Array(Math.ceil(capacity * slotsPerState));
    this.#slotCount = Math.min(1 << 16, this.#slots.length);
  }

  add(state: Uint32Array, parent: number): "added" | "known" | "full" {
    const slot = this.#findSlot(state);
    if (this.#slots[slot] !== 0) return "known";
    if (this.size === this.#parents.length) return "full";
    const start = this.size * this.#width;
    for (let at = 0; at < this.#width; at++) this.#words[start + at] = state[at] as number;
    this.#parents[this.size] = parent;
    this.#slots[slot] = ++this.size;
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

  /** Returns the slot that holds a state, or else the free slot where it belongs. */
  #findSlot(state: Uint32Array): number {
    let hash = 0;
    for (let at = 0; at < this.#width; at++) {
      hash = Math.imul(hash ^ (state[at] as number), 0x9e3779b1);
      hash ^= hash >>> 15;
    }
    let slot = (Math.imul(hash, 0x85ebca6b) >>> 1) % this.#slotCount;
    for (let entry = this.#slots[slot]; entry && !this.equals(entry - 1, state); entry = this.#slots[slot]) {
      if (++slot === this.#slotCount) slot = 0;
    }
    return slot;
  }

  #grow(): void {
    this.#slots.fill(0, 0, this.#slotCount);
    this.#slotCount = Math.min(4 * this.#slotCount, this.#slots.length);
    const state = new Uint32Array(this.#width);
    for (let index = 0; index < this.size; index++) {
      this.read(index, state);
      this.#slots[this.#findSlot(state)] = index + 1;
    }
  }
}
