import type { StepEvent } from "../../core/trace/format/events.ts";
import type { AnyEvent } from "../../core/trace/format/protocol-events.ts";
import { parseStep } from "../../core/trace/parse-step.ts";

/** Finds the write steps of a run in which no leader took the writes. */
export class RefusedWrites {
  /** The step numbers, from 1. The current step is listed until its writes are accepted. */
  readonly steps: number[] = [];
  #isWaiting = false;

  add(event: AnyEvent, isAcceptedWrite: boolean): void {
    if (event.type === "step") {
      const { index, action } = event as StepEvent;
      this.#isWaiting = parseStep(action).write !== undefined;
      if (this.#isWaiting) this.steps.push(index + 1);
    } else if (isAcceptedWrite && this.#isWaiting) {
      this.steps.pop();
      this.#isWaiting = false;
    }
  }
}
