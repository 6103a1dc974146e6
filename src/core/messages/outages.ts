import { parseStep } from "../trace/parse-step.ts";
import type { Outage } from "../trace/trackers/outages.ts";
import { formatThousands } from "./format-numbers.ts";

/** `start` is a first start. `return`: servers resumed or restarted. `running`: some started, and others returned. */
type Remedy = "start" | "restart" | "return" | "running" | "network";

/** Outages that lasted until a scenario step brought servers back or repaired the network. */
export interface RevivedOutages {
  /** The servers whose return ended the outage. Empty if there were several outages. */
  readonly sids: readonly number[];
  readonly endedBy: Remedy;
  /** How long the outage continued after that step. For several outages, the longest such time. */
  readonly ms: string;
  readonly times: number;
  readonly areAllEqual: boolean;
  /** Whether clients could read in any of the outages: before that step, and after it. */
  readonly hadReadsBefore: boolean;
  readonly hadReadsAfter: boolean;
}

export function splitOutages(outages: readonly Outage[]) {
  return { timed: outages.filter(({ revival }) => !revival), revived: summarizeRevivedOutages(outages) };
}

function summarizeRevivedOutages(outages: readonly Outage[]): RevivedOutages | undefined {
  const all = outages.flatMap(({ revival }) => revival ?? []);
  const [first, second] = all;
  if (!first) return undefined;
  const broughtBack = all.map(({ action }) => {
    const { start, restart, resume } = parseStep(action);
    return start ?? restart ?? resume ?? [];
  });
  return {
    sids: second ? [] : broughtBack.flat(),
    endedBy: findRemedy(all.map(({ action }) => parseStep(action).kind)),
    ms: formatThousands(Math.max(...all.map(({ ms }) => ms))),
    times: all.length,
    areAllEqual: all.every(({ ms }) => ms === first.ms),
    hadReadsBefore: all.some(({ hadReadsBefore }) => hadReadsBefore),
    hadReadsAfter: all.some(({ hadReadsAfter }) => hadReadsAfter),
  };
}

function findRemedy(stepKinds: readonly string[]): Remedy {
  const areAllAmong = (...kinds: string[]) => stepKinds.every((kind) => kinds.includes(kind));
  if (areAllAmong("start")) return "start";
  if (areAllAmong("restart")) return "restart";
  if (areAllAmong("restart", "resume")) return "return";
  return areAllAmong("start", "restart", "resume") ? "running" : "network";
}

export interface OutageTotal {
  /** The length of one outage if all were equally long, and otherwise their sum. */
  readonly ms: string;
  readonly times: number;
  readonly areAllEqual: boolean;
  readonly isLowerBound: boolean;
}

export function sumOutages(outages: readonly Outage[]): OutageTotal {
  const [first = 0, ...others] = outages.map(({ ms }) => ms);
  const areAllEqual = others.every((ms) => ms === first);
  return {
    ms: formatThousands(areAllEqual ? first : others.reduce((sum, ms) => sum + ms, first)),
    times: outages.length,
    areAllEqual,
    isLowerBound: outages.some(({ isLowerBound }) => isLowerBound),
  };
}
