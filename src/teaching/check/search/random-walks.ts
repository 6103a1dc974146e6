import { type Exploration, IdOverflowError, type Model, splitBits } from "./model.ts";

/**
 * Each walk takes random actions until none is possible, so the model must have no cycles. A model can number only
 * 65,536 values, so a fresh one is created whenever it throws IdOverflowError. `random` returns numbers in [0, 1).
 */
export function walkRandomly(
  createModel: () => Model,
  walks: number,
  random: () => number,
  onProgress?: (walksDone: number) => void,
): Exploration {
  const paths = new Map<number, readonly number[]>();
  let model = createModel();
  let edges = 0;
  let depth = 0;
  for (let done = 0; done < walks;) {
    try {
      const steps = walkOnce(model, random, paths);
      edges += steps;
      depth = Math.max(depth, steps);
      if (++done % 64 === 0) onProgress?.(done);
    } catch (error) {
      if (!(error instanceof IdOverflowError)) throw error;
      model = createModel();
    }
  }
  return { edges, depth, complete: false, paths };
}

/** Returns the number of actions taken. */
function walkOnce(model: Model, random: () => number, paths: Map<number, readonly number[]>): number {
  let state = model.initial.slice();
  let next = model.initial.slice();
  const actions = Array.from({ length: model.actionCount }, (_, action) => action);
  const path: number[] = [];
  let labelsSeen = 0;
  // Try the actions in random order, and take the first that is possible.
  for (let untried = actions.length; untried > 0;) {
    const at = Math.floor(random() * untried--);
    const action = actions[at] as number;
    actions[at] = actions[untried] as number;
    actions[untried] = action;
    if (!model.apply(state, action, next)) continue;
    [state, next] = [next, state];
    untried = actions.length;
    path.push(action);
    const labels = model.labelsOf(state) & ~labelsSeen;
    labelsSeen |= labels;
    for (const bit of splitBits(labels)) {
      if (path.length < (paths.get(bit)?.length ?? Number.POSITIVE_INFINITY)) paths.set(bit, [...path]);
    }
  }
  return path.length;
}
