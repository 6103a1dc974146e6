import { type Exploration, IdOverflowError, type Model, splitBits } from "./model-interface.ts";

/**
 * Explores a state machine with `walks` random walks. Each walk starts at the initial state and takes random actions
 * until none is possible. The state machine must have no cycles, or a walk may never end.
 *
 * @param createModel creates the state machine. One instance can number only 65,536 distinct values, so a fresh one is
 *   created whenever it throws IdOverflowError.
 * @param random returns numbers in [0, 1)
 */
export function walkRandomly(
  createModel: () => Model,
  walks: number,
  random: () => number,
  onProgress?: (walksDone: number) => void,
): Exploration {
  const paths = new Map<number, readonly number[]>();
  let model = createModel();
  let [edges, depth] = [0, 0];
  for (let done = 0; done < walks; ) {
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

/**
 * Runs one random walk from the initial state of `model`, until no action is possible. Returns the number of actions
 * taken.
 */
function walkOnce(model: Model, random: () => number, paths: Map<number, readonly number[]>): number {
  let [state, next] = [model.initial.slice(), model.initial.slice()];
  const actions = Array.from({ length: model.actionCount }, (_, action) => action);
  const path: number[] = [];
  let labelsSeen = 0;
  // In each state, try the actions in random order and take the first one that is possible. The walk ends when all of
  // them fail.
  for (let untried = actions.length; untried > 0; ) {
    const at = Math.floor(random() * untried--);
    const action = actions[at] as number;
    actions[at] = actions[untried] as number;
    actions[untried] = action;
    if (!model.apply(state, action, next)) continue;
    [state, next, untried] = [next, state, actions.length];
    path.push(action);
    const labels = model.labelsOf(state) & ~labelsSeen;
    labelsSeen |= labels;
    for (const bit of splitBits(labels)) {
      if (path.length < (paths.get(bit)?.length ?? Number.POSITIVE_INFINITY)) paths.set(bit, [...path]);
    }
  }
  return path.length;
}
