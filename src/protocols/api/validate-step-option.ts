import { InputError } from "../../errors/input-error.ts";

/**
 * Checks that the scenario step requested with `--step` exists in the trace.
 *
 * @throws InputError if the trace has fewer steps than the requested number
 */
export function checkStep(step: number | undefined, { steps }: { readonly steps: readonly unknown[] }): void {
  if (step !== undefined && step > steps.length) {
    throw new InputError([{ path: "--step", fault: ["noStep", step, steps.length] }]);
  }
}
