import { InputError } from "../../errors/input-error.ts";

export function checkStep(step: number | undefined, { steps }: { readonly steps: readonly unknown[] }): void {
  if (step !== undefined && step > steps.length) {
    throw new InputError([{ path: "--step", fault: ["noStep", step, steps.length] }]);
  }
}
