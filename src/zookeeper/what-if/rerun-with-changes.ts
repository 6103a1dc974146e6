import { InputError } from "../../errors/input-error.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import { type Change, formatChanges } from "../../scenario/model/what-if-change.ts";
import { finalLeaderOf } from "../explain/first-difference.ts";
import type { ExplainedRun } from "./result-types.ts";

/**
 * Functions that modify and simulate a scenario. They are passed in, so that the what-if code does not import the
 * simulator.
 */
export interface Runner {
  /**
   * Returns the cluster with the changes applied.
   *
   * @throws {InputError} if the changed cluster is invalid
   */
  change(cluster: Cluster, changes: readonly Change[]): Cluster;
  /** Simulates the cluster and explains what happens. */
  run(cluster: Cluster): ExplainedRun;
}

/** A scenario, the result of its original run (`before`), and the functions to run it again. */
export interface RerunnableScenario extends Runner {
  readonly cluster: Cluster;
  readonly before: ExplainedRun;
}

interface Trial {
  readonly cluster: Cluster;
  readonly run: ExplainedRun;
}

/**
 * Maximum number of simulations that `--why-not` runs to find a change that makes a server win. The built-in scenarios
 * need about ten.
 */
export const maxRuns = 300;

/**
 * Simulates variants of a scenario to find one in which server `sid` wins the election. Caches the result of each
 * variant.
 */
export class Trials {
  readonly cluster: Cluster;
  readonly sid: number;
  readonly #runner: Runner;
  readonly #known = new Map<string, Trial | undefined>();

  /** @param sid the server that should win the election */
  constructor({ cluster, before, ...runner }: RerunnableScenario, sid: number) {
    this.cluster = cluster;
    this.sid = sid;
    this.#runner = runner;
    this.#known.set("", { cluster, run: before });
  }

  /** Runs the scenario with these changes. Returns undefined if they make it invalid, or if `maxRuns` is reached. */
  runWith(changes: readonly Change[]): Trial | undefined {
    const key = formatChanges(changes);
    if (!this.#known.has(key)) this.#known.set(key, this.#known.size < maxRuns ? this.#try(changes) : undefined);
    return this.#known.get(key);
  }

  wins(changes: readonly Change[]): boolean {
    const trial = this.runWith(changes);
    return trial !== undefined && finalLeaderOf(trial.run.explanation) === this.sid;
  }

  #try(changes: readonly Change[]): Trial | undefined {
    try {
      const cluster = this.#runner.change(this.cluster, changes);
      return { cluster, run: this.#runner.run(cluster) };
    } catch (error) {
      if (error instanceof InputError) return undefined;
      throw error;
    }
  }
}
