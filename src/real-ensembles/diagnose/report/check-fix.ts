/** Every printed fix passes through here, so that it agrees with the rest of the report. */

import type { Step } from "../messages/advice.ts";
import type { Names } from "../messages/names.ts";
import type { Situation } from "../model/diagnosis.ts";
import { includesAny } from "../model/finding.ts";
import { isKnownSid } from "../model/member.ts";
import type { DiagnoseMessages } from "./messages.en.ts";

export const unknownSituation: Situation = {
  running: [],
  needed: [],
  spare: [],
  isCertain: false,
  higherEpoch: [],
  unsettable: [],
};

export function findWarnings(
  steps: readonly Step[],
  { running, needed, spare, isCertain, higherEpoch, maySplit }: Situation,
  { checks }: DiagnoseMessages,
  names: Names,
): string[] {
  const stops = findStops(steps, running);
  const atRisk = needed.filter((sid) => stops.some(({ sids, isEach }) => isEach || sids.includes(sid)));
  const unsure = stops.find(
    ({ sids, isEach, isRestart }) => isRestart && !isEach && sids.length < 2 && !includesAny(spare, sids),
  );
  const stopsOthers = stops.some(({ sids }) => sids.length === 0 || sids.some((sid) => !higherEpoch.includes(sid)));
  const startsServer = steps.some(({ action, target }) => action !== "stop" && target !== "all");

  const warnings: string[] = [];
  if (maySplit && startsServer) warnings.push(checks.maySplit);
  else if (higherEpoch.length > 0 && stopsOthers) warnings.push(checks.higherEpoch(higherEpoch, names));
  if (atRisk.length > 0) warnings.push(checks.endsQuorum(atRisk, needed, isCertain, names));
  else if (unsure) warnings.push(checks.mayServe(unsure.sids, names));
  return warnings;
}

interface Stop {
  /** Empty if the step names no server by its id. */
  readonly sids: readonly number[];
  readonly isEach: boolean;
  readonly isRestart: boolean;
}

function findStops(steps: readonly Step[], running: readonly number[]): Stop[] {
  const stops: Stop[] = [];
  for (const { action, target } of steps) {
    // "Stop all servers" is plainly an outage, and needs no warning.
    if (target === "all") continue;
    const isEach = target === "each";
    const sids = isEach ? [] : target.filter(isKnownSid);
    const up = sids.filter((sid) => running.includes(sid));
    if (action !== "start") stops.push({ sids, isEach, isRestart: action === "restart" });
    else if (up.length > 0) stops.push({ sids: up, isEach, isRestart: true });
  }
  return stops;
}
