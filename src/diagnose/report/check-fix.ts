/**
 * Every printed fix passes through here, so that it agrees with the rest of the report.
 *
 * The steps of a fix are read from its English text. So a rule declares nothing, and all languages get the same warnings.
 */

import type { Situation } from "../model/diagnosis.ts";
import { includesAny } from "../model/finding.ts";
import type { DiagnoseMessages } from "./messages.en.ts";
import { diagnoseMessagesOf } from "./translations.ts";

export const unknownSituation: Situation = {
  running: [],
  needed: [],
  spare: [],
  isCertain: false,
  higherEpoch: [],
  unsettable: [],
};

/** As in "S1, S2 and S4 to S7", in any language. */
const serverList = String.raw`S\d+(?:(?:, | and | to |、|-)S\d+)*`;

/** "Stop all servers" is not matched, because that step is plainly an outage. */
const stopStep = new RegExp(
  String.raw`(?<!not )\b(?:(restart)|stop|recreate|delete the pod of|upgrade(?= all)) (?:only |leader )?` +
    String.raw`(?:(${serverList})|(the (?:changed )?(?:servers|pods|containers)|(?<=upgrade )all)|the (?:affected )?server\b|the leader\b)`,
  "gi",
);

/** @param write returns the unchecked fix in a language */
export function checkFix(
  write: (words: DiagnoseMessages) => string,
  situation: Situation,
  words: DiagnoseMessages,
): string {
  const english = diagnoseMessagesOf("en");
  const { running, needed, spare, isCertain, higherEpoch, unsettable } = situation;
  // A server that an earlier step stops must be started again.
  const stopsFirst = /(?<!not )\bstop (?:S\d|all|the (?:affected )?server)/i.test(write(english));
  const writeChecked = (language: DiagnoseMessages) =>
    stopsFirst ? write(language) : restartIfRunning(write(language), running, language);
  const steps = findStopSteps(writeChecked(english));
  const fix = writeChecked(words);

  const atRisk = needed.filter((sid) => steps.some(({ sids, isAll }) => isAll || sids.includes(sid)));
  const unsure = steps.find(
    ({ sids, isAll, isRestart }) => isRestart && !isAll && sids.length < 2 && !includesAny(spare, sids),
  );
  const restartsOthers = steps.some(({ sids }) => sids.length === 0 || sids.some((sid) => !higherEpoch.includes(sid)));
  const warnings = [
    higherEpoch.length > 0 && restartsOthers ? words.checks.higherEpoch(higherEpoch) : "",
    atRisk.length > 0 ? words.checks.endsQuorum(atRisk, isCertain) : unsure ? words.checks.mayServe(unsure.sids) : "",
  ];
  const lacking = unsettable.filter((setting) => fix.includes(setting)).map(words.checks.unsettable);
  const before = warnings.filter((warning) => warning !== "");
  return [...before, before.length > 0 ? fix.replace(/^\n/, "") : fix, ...lacking].join("\n");
}

/** `sids` is empty if the step names no server by its id. */
function findStopSteps(fix: string) {
  return Array.from(fix.matchAll(stopStep), ([, restart, list = "", all]) => ({
    sids: parseServerList(list),
    isAll: all !== undefined,
    isRestart: restart !== undefined,
  }));
}

/** A server that already runs needs a restart for a change to take effect. */
function restartIfRunning(fix: string, running: readonly number[], { checks }: DiagnoseMessages): string {
  return fix.replace(new RegExp(checks.startStep(serverList), "g"), (step, list: string) => {
    const sids = parseServerList(list);
    const [up, down] = [sids.filter((sid) => running.includes(sid)), sids.filter((sid) => !running.includes(sid))];
    return up.length === 0 ? step : checks.restartInstead(step, up, down);
  });
}

function parseServerList(list: string): number[] {
  return [...list.matchAll(/S(\d+)(?:(?: to |-)S(\d+))?/g)].flatMap(([, from, to = from]) =>
    Array.from({ length: Number(to) - Number(from) + 1 }, (_, index) => Number(from) + index),
  );
}
