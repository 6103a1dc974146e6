/** Decides whether a report warns of a wiped or restored server. `describeHiddenLoss` has decided that there may be one. */

import type { Diagnosis } from "../model/diagnosis.ts";
import { type Finding, includesAll } from "../model/finding.ts";
import { rules } from "../rules/index.ts";
import { describeFinding } from "./describe-finding.ts";
import { diagnoseMessagesOf } from "./translations.ts";

export function needsLossCaution(diagnosis: Diagnosis): boolean {
  const observers = diagnosis.situation?.mayHideLoss?.observers;
  if (!observers) return false;
  return diagnosis.findings.some((finding) => {
    // With `disksRead`, the fix itself saves and compares the data before any start.
    if (finding.past || finding.disksRead) return false;
    const isAboutObservers = finding.sids.length > 0 && includesAll(observers, rules.involved(finding));
    return !isAboutObservers && mayBringVoterBack(finding, diagnosis);
  });
}

/** A repair need not start anything for that. Opening a firewall is enough. */
function mayBringVoterBack(finding: Finding, diagnosis: Diagnosis): boolean {
  if (finding.severity === "error" || rules.absent(finding).length > 0) return true;
  const { service, incidents } = diagnosis;
  // One log often shows no leader although there is one. A warning about it, such as of a slow disk, needs no caution.
  const isAnyoneOut = service.isSeen || incidents.some(({ to }) => to === null);
  if (finding.severity === "warning" && isAnyoneOut) return true;
  const { fixLines } = describeFinding(finding, diagnoseMessagesOf("en"), diagnosis);
  return fixLines.some(({ orders }) => orders.some(({ action }) => action === "start" || action === "launch"));
}
