import { InputError } from "../../errors/input-error.ts";

/**
 * Validates the `--step` option.
 *
 * @throws InputError if the trace does not have that many scenario steps
 */
export function checkStep(step: number | undefined, { steps }: { readonly steps: readonly unknown[] }): void {
  if (step !== undefined && step > steps.length) {
    throw new InputError([{ path: "--step", fault: ["noStep", step, steps.length] }]);
  }
}
