import { InputError } from "../../errors/input-error.ts";

/** @throws InputError where a trace has no such step */
export function checkStep(step: number | undefined, { steps }: { readonly steps: readonly unknown[] }): void {
  if (step !== undefined && step > steps.length) {
    throw new InputError([{ path: "--step", fault: ["noStep", step, steps.length] }]);
  }
}
