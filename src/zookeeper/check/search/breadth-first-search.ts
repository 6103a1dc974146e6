import { type Exploration, IdOverflowError, type Model, splitBits } from "./model-interface.ts";
import { hashOf, StateStore, slotsPerState } from "./visited-states.ts";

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
  const [state, next] = [createState(), createState()];
  const successors = Array.from({ length: model.actionCount }, createState);
  const store = new StateStore(state.words.length, maxStates);
  const firstWithLabel = new Map<number, number>();
  let [labelsSeen, edges, depth] = [0, 0, 0];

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
      if (index === levelEnd) [levelEnd, depth] = [store.size, depth + 1];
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
