import type { TimeSpan } from "../../logs/timeline/state-context.ts";
import type { StateChange } from "../../logs/timeline/state-recorder.ts";
import { type Facts, graceMs } from "../facts/facts.ts";

/** A time without service. It ends at the end of the logs if `end` is undefined. */
export interface Gap extends TimeSpan {
  readonly start: StateChange;
  readonly end: StateChange | undefined;
  readonly isLowerBound: boolean;
  /** Whether the logs show service at some earlier time. */
  readonly followsService: boolean;
}

/** A gap continues through a short time in which `isServing` is unknown. A longer one ends it. */
export function findGaps(
  changes: readonly StateChange[],
  isServing: (change: StateChange) => boolean | undefined,
  { states, endMs }: Facts,
): Gap[] {
  const gaps: Gap[] = [];
  let open: Pick<Gap, "start" | "isLowerBound" | "followsService"> | undefined;
  let followsService = false;
  let wasServing = false;
  const close = (end: StateChange | undefined, isEndKnown: boolean) => {
    if (!open) return;
    const from = open.start.ms;
    const to = end?.ms ?? Math.max(endMs, from);
    gaps.push({ ...open, from, to, end, isLowerBound: open.isLowerBound || !isEndKnown });
    open = undefined;
  };
  const known = changes.filter(({ ms }) => ms >= states.completeSinceMs);
  let unknownSince: StateChange | undefined;
  for (const change of known) {
    const serves = isServing(change);
    if (unknownSince && change.ms - unknownSince.ms > graceMs) close(unknownSince, false);
    unknownSince = serves === undefined ? (unknownSince ?? change) : undefined;
    if (serves) close(change, true);
    else if (serves === false)
      open ??= { start: change, followsService, isLowerBound: !wasServing || change.bound === "latest" };
    wasServing = serves === true;
    followsService ||= wasServing;
  }
  close(unknownSince, false);
  return gaps;
}
