/** Compares a run on real servers with the simulation. */

type Leaders = readonly (number | null)[];

export interface Verdict {
  /**
   * The result of comparing real servers with the simulation:
   *
   * - `contradiction`: a real server's vote or decision breaks the election algorithm.
   * - `unfinished`: the real servers did not reach a stable state in time.
   * - `agreement`: no problem was found. The leaders may still differ because of timing.
   */
  readonly kind: "agreement" | "contradiction" | "unfinished";
  readonly real: Leaders;
  readonly simulated: Leaders;
}

/**
 * Decides whether a run on real ZooKeeper servers agrees with the simulation.
 *
 * @param real the leaders of the real run: one entry for the start and one per scenario step. The list ends early if
 *   the run timed out.
 * @param divergences how often the real logs break the rules of the election
 */
export function judgeRun(real: Leaders, simulated: Leaders, divergences: number): Verdict {
  const kind = divergences > 0 ? "contradiction" : real.length < simulated.length ? "unfinished" : "agreement";
  return { kind, real, simulated };
}
