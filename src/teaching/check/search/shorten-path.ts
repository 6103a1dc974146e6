import { IdOverflowError, type Model } from "./model.ts";

/**
 * Removes actions from a path for as long as the rest still reaches a state with the bit `label`. The result need not
 * be the shortest such path.
 */
export function shortenPath(model: Model, path: readonly number[], label: number): readonly number[] {
  let best = path;
  const tryWithout = (isRemoved: (action: number, at: number) => boolean) => {
    const rest = best.filter((action, at) => !isRemoved(action, at));
    best = replay(model, rest, label) ?? best;
  };
  try {
    for (let before = Number.POSITIVE_INFINITY; best.length < before;) {
      before = best.length;
      // The next repetition of an action can take the place of a removed one, so first remove them all together.
      for (const removed of new Set(best)) tryWithout((action) => action === removed);
      for (let removed = best.length - 1; removed >= 0; removed--) tryWithout((_, at) => at === removed);
    }
  } catch (error) {
    if (!(error instanceof IdOverflowError)) throw error;
  }
  return best;
}

/** Skips the actions that are not possible. Returns those that were taken, or undefined if `label` is not reached. */
function replay(model: Model, actions: readonly number[], label: number): number[] | undefined {
  let state = model.initial.slice();
  let next = model.initial.slice();
  const taken: number[] = [];
  for (const action of actions) {
    if (!model.apply(state, action, next)) continue;
    [state, next] = [next, state];
    taken.push(action);
    if ((model.labelsOf(state) & label) !== 0) return taken;
  }
  return undefined;
}
