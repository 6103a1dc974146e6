import { InputError } from "../../errors/input-error.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import { type Change, formatChanges } from "../../scenario/model/what-if-change.ts";
import { finalLeaderOf } from "../explain/first-divergence.ts";
import type { ExplainedRun } from "./facts.ts";

/** How a scenario is changed and run; handed in, so that nothing here knows how. */
export interface Runner {
  /** @throws {InputError} when there is no such cluster */
  change(cluster: Cluster, changes: readonly Change[]): Cluster;
  /** Simulates the cluster and explains what happens. */
  run(cluster: Cluster): ExplainedRun;
}

/** A scenario that has been run, and how to run it again. */
export interface RerunnableScenario extends Runner {
  readonly cluster: Cluster;
  readonly before: ExplainedRun;
}

/** A changed scenario and what it came to. */
interface Trial {
  readonly cluster: Cluster;
  readonly run: ExplainedRun;
}

/** Bounds the search of one server; the built-in scenarios take about ten. */
export const maxRuns = 300;

/** Runs a scenario with changes, each set of them once. */
export class Trials {
  readonly cluster: Cluster;
  readonly sid: number;
  readonly #runner: Runner;
  readonly #known = new Map<string, Trial | undefined>();

  /** @param before what the cluster comes to without changes */
  constructor({ cluster, before, ...runner }: RerunnableScenario, sid: number) {
    this.cluster = cluster;
    this.sid = sid;
    this.#runner = runner;
    this.#known.set("", { cluster, run: before });
  }

  /** What the changes come to; undefined when there is no such scenario, or too many have been run. */
  of(changes: readonly Change[]): Trial | undefined {
    const key = formatChanges(changes);
    if (!this.#known.has(key)) this.#known.set(key, this.#known.size < maxRuns ? this.#try(changes) : undefined);
    return this.#known.get(key);
  }

  /** Whether the server wins with these changes. */
  wins(changes: readonly Change[]): boolean {
    const trial = this.of(changes);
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
