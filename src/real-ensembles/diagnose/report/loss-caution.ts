/** Decides where a report warns of a wiped or restored server. `describeHiddenLoss` has decided that there may be one. */

import type { Diagnosis } from "../model/diagnosis.ts";
import { type Finding, includesAll } from "../model/finding.ts";
import { rules } from "../rules/index.ts";
import { describeFinding } from "./describe-finding.ts";
import { diagnoseMessagesOf } from "./translations.ts";

/**
 * The finding whose fix gets the caution: the first that brings a voter back. Undefined if the report needs none.
 * @param withFix the findings whose fixes the report prints, in that order
 */
export function findCautionedFix(withFix: readonly Finding[], diagnosis: Diagnosis): Finding | undefined {
  const observers = diagnosis.situation?.mayHideLoss?.observers;
  if (!observers) return undefined;
  const concernsVoter = (finding: Finding) => {
    // With `disksRead`, the fix itself saves and compares the data before any start.
    if (finding.past || finding.disksRead) return false;
    return finding.sids.length === 0 || !includesAll(observers, rules.involved(finding));
  };
  const bringsBack = (finding: Finding) => concernsVoter(finding) && bringsServerBack(finding, diagnosis);
  const mayBringBack = (finding: Finding) => concernsVoter(finding) && isWarningDuringAbsence(finding, diagnosis);
  if (!diagnosis.findings.some((finding) => bringsBack(finding) || mayBringBack(finding))) return undefined;
  return withFix.find(bringsBack) ?? withFix.find(mayBringBack) ?? withFix[0];
}

/** A repair need not start anything for that. Opening a firewall is enough. */
function bringsServerBack(finding: Finding, diagnosis: Diagnosis): boolean {
  if (finding.severity === "error" || rules.absent(finding).length > 0) return true;
  const { fixLines } = describeFinding(finding, diagnoseMessagesOf("en"), diagnosis);
  return fixLines.some(({ orders }) => orders.some(({ action }) => action === "start" || action === "launch"));
}

/** One log often shows no leader although there is one. A warning about it, such as of a slow disk, needs no caution. */
function isWarningDuringAbsence({ severity }: Finding, { service, incidents }: Diagnosis): boolean {
  const isAnyoneOut = service.isSeen || service.lastProof !== undefined || incidents.some(({ to }) => to === null);
  return severity === "warning" && isAnyoneOut;
}
