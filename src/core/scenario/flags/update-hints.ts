import type { ImportHints } from "../model/description.ts";
import { keepsStartOrder, type StepOrigin } from "./apply-steps.ts";
import type { FlagValues } from "./parse-flags.ts";
import type { StepWithFlag } from "./step-flags.ts";

/** Each hint of the importer holds unless a flag overrides it. */
export function updateHints(
  ofFile: ImportHints | undefined,
  values: FlagValues,
  steps: readonly StepWithFlag[],
  [firstOrigin]: readonly StepOrigin[],
): ImportHints {
  const hints = { ...ofFile };
  // After step flags, `steps` no longer holds only what the notes generated.
  if (values.steps) delete hints.notes;
  if (values.servers) delete hints.isTable;
  if (!keepsStartOrder(values.leader, steps)) delete hints.pods;
  if (!keepsContainers(values, steps)) delete hints.off;
  if (firstOrigin) {
    hints.describesFailure = firstOrigin === "fail" || firstOrigin === "stop";
    hints.beginsWithSetup = firstOrigin === "setup";
  }
  return hints;
}

export function keepsContainers(values: FlagValues, steps: readonly StepWithFlag[]): boolean {
  return keepsStartOrder(values.leader, steps) && !values.servers;
}
