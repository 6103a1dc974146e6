/** Helpers that simulate scenarios in the form in which a user writes them. */

import { simulate } from "../../../src/core/simulation/simulate.ts";
import type { ResultEvent, TraceEvent } from "../../../src/core/trace/format/events.ts";
import { readScenario } from "../../../src/wiring/protocols/parse-scenario.ts";

type Of<T extends TraceEvent["type"]> = Extract<TraceEvent, { type: T }>;

/** The events and the result of a simulation, with helpers for querying them. */
export class SimulationRun {
  readonly events: readonly TraceEvent[];
  readonly result: ResultEvent;

  constructor(events: readonly TraceEvent[], result: ResultEvent) {
    this.events = events;
    this.result = result;
  }

  of<T extends TraceEvent["type"]>(type: T, holds: (event: Of<T>) => boolean = () => true): Of<T>[] {
    return this.events.filter((event): event is Of<T> => event.type === type && holds(event as Of<T>));
  }

  /** Each server's final state and leader as text, for example `1 FOLLOWING 3`. */
  get servers(): string[] {
    return this.result.servers.map(
      ({ sid, state, leader }) => `${sid} ${state}${state === "DOWN" ? "" : ` ${leader}`}`,
    );
  }

  /** Formats each state change from the scenario step with this index onwards, for example `202 2 LEADING elected`. */
  changes(step = 0): string[] {
    const begin = this.events.findIndex((event) => event.type === "step" && event.index === step);
    return this.events.slice(begin).flatMap((event) => {
      return event.type === "state" ? [`${event.t} ${event.sid} ${event.to} ${event.reason}`] : [];
    });
  }

  /** Returns the simulated time in ms at which the scenario step with this index began. */
  began(step: number): number {
    return this.of("step", ({ index }) => index === step)[0]?.t ?? -1;
  }
}

/**
 * Simulates a scenario.
 *
 * @param description the contents of a scenario file; `servers` may be a number
 */
export async function runScenario(description: object): Promise<SimulationRun> {
  const cluster = await readScenario(JSON.stringify(description), "cluster.json");
  const events: TraceEvent[] = [];
  const result = simulate(cluster, (event) => events.push(event));
  return new SimulationRun(events, result);
}
