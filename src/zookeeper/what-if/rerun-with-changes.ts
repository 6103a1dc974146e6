import { InputError } from "../../errors/input-error.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import { type Change, formatChanges } from "../../scenario/model/what-if-change.ts";
import { finalLeaderOf } from "../explain/first-difference.ts";
import type { ExplainedRun } from "./result-types.ts";

/** Passed in, so that the search does not import the simulator. */
export interface Runner {
  /** @throws InputError if the changed cluster is invalid */
  change(cluster: Cluster, changes: readonly Change[]): Cluster;
  run(cluster: Cluster): ExplainedRun;
}

export interface RerunnableScenario extends Runner {
  readonly cluster: Cluster;
  readonly before: ExplainedRun;
}

interface Trial {
  readonly cluster: Cluster;
  readonly run: ExplainedRun;
}

/** The built-in scenarios need about ten. */
export const maxRuns = 300;

/** Simulates and caches variants of a scenario, to find one in which server `sid` wins. */
export class Trials {
  readonly cluster: Cluster;
  readonly sid: number;
  readonly #runner: Runner;
  readonly #known = new Map<string, Trial | undefined>();

  constructor({ cluster, before, ...runner }: RerunnableScenario, sid: number) {
    this.cluster = cluster;
    this.sid = sid;
    this.#runner = runner;
    this.#known.set("", { cluster, run: before });
  }

  /** Undefined if the changes make the scenario invalid, or if `maxRuns` is reached. */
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
