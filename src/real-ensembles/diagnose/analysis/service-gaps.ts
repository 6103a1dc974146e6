import type { TimeSpan } from "../../logs/server-states/state-context.ts";
import type { StateChange } from "../../logs/server-states/state-recorder.ts";
import { type Facts, graceMs, mayLackTimeout } from "../facts/facts.ts";

/** A time without service. It ends at the end of the logs if `end` is undefined. */
export interface Gap extends TimeSpan {
  readonly start: StateChange;
  readonly end: StateChange | undefined;
  /** Whether the logs do not show the start or the end, so that the gap may have been longer. */
  readonly isLowerBound: boolean;
  /** Whether the logs show service at some earlier time. */
  readonly followsService: boolean;
}

/** A time in which the answer to "does it serve?" stays the same. */
interface Period {
  /** Undefined if the logs do not show it. */
  readonly serves: boolean | undefined;
  readonly start: StateChange;
}

/** `changes` are in time order. `isServing` says whether there is service after a change. */
export function findGaps(
  changes: readonly StateChange[],
  isServing: (change: StateChange) => boolean | undefined,
  facts: Facts,
): Gap[] {
  const { states, endMs } = facts;
  const mayLackCause = mayLackTimeout(facts);
  const complete = changes.filter(({ ms }) => ms >= states.completeSinceMs);
  const periods = splitIntoPeriods(complete, isServing);
  const gaps: Gap[] = [];
  let followsService = false;
  for (const [index, { serves, start }] of periods.entries()) {
    if (serves) followsService = true;
    if (serves !== false) continue;
    const next = periods[index + 1];
    // A start only shows an earlier stop.
    const mayBeEarlier = start.bound === "latest" || start.state === "starting" || mayLackCause;
    const isStartKnown = periods[index - 1]?.serves === true && !mayBeEarlier;
    const isEndKnown = next?.serves === true;
    gaps.push({
      start,
      end: next?.start,
      from: start.ms,
      to: next?.start.ms ?? Math.max(endMs, start.ms),
      isLowerBound: !isStartKnown || !isEndKnown,
      followsService,
    });
  }
  return gaps;
}

function splitIntoPeriods(
  changes: readonly StateChange[],
  isServing: (change: StateChange) => boolean | undefined,
): Period[] {
  const periods: Period[] = [];
  for (const change of changes) {
    const serves = isServing(change);
    // A gap continues through a short doubt. A longer one ends it.
    if (serves !== undefined && endsInShortDoubt(periods, change.ms)) periods.pop();
    const current = periods.at(-1);
    if (!current || current.serves !== serves) periods.push({ serves, start: change });
  }
  return periods;
}

/** Whether the service has been unknown since a gap, but only for a short time before `ms`. */
function endsInShortDoubt(periods: readonly Period[], ms: number): boolean {
  const current = periods.at(-1);
  if (!current || current.serves !== undefined) return false;
  return periods.at(-2)?.serves === false && ms - current.start.ms <= graceMs;
}
