/** Compares a run on real servers with the simulation. */

type Leaders = readonly (number | null)[];

export interface Verdict {
  /**
   * `contradiction`: a logged vote or decision breaks the election algorithm. `unfinished`: the servers did not settle
   * in time. `agreement`: neither happened, although timing may have made another server win.
   */
  readonly kind: "agreement" | "contradiction" | "unfinished";
  readonly real: Leaders;
  readonly simulated: Leaders;
}

/**
 * Judges a run. Both lists have the leader before the first step, and then the leader after each step.
 *
 * @param real shorter than `simulated` if the run did not finish
 * @param divergences the number of logged actions that break the election algorithm
 */
export function judgeRun(real: Leaders, simulated: Leaders, divergences: number): Verdict {
  const kind = divergences > 0 ? "contradiction" : real.length < simulated.length ? "unfinished" : "agreement";
  return { kind, real, simulated };
}
