import type { StepAction, StepEvent } from "../format/events.ts";
import type { AnyEvent, RoleEvent } from "../format/protocol-events.ts";
import { parseStep } from "../parse-step.ts";

/** The paused servers at one moment. A pause ends when the server resumes, goes down or restarts. Immutable. */
export class Pauses {
  static readonly none = new Pauses(new Map());
  readonly #lineBySid: ReadonlyMap<number, number>;

  private constructor(lineBySid: ReadonlyMap<number, number>) {
    this.#lineBySid = lineBySid;
  }

  /** Steps do not show when a server goes down, so one that failed during its pause is still listed. */
  static afterSteps(actions: readonly StepAction[]): Pauses {
    return actions.reduce((pauses, action) => pauses.#afterStep(action, 0), Pauses.none);
  }

  /** Returns this same object if the event changes nothing. */
  after(event: AnyEvent, line = 0): Pauses {
    if (event.type === "step") return this.#afterStep((event as StepEvent).action, line);
    if (event.type !== "state") return this;
    const { sid, to } = event as RoleEvent;
    return to === "DOWN" ? this.#without([sid]) : this;
  }

  has(sid: number): boolean {
    return this.#lineBySid.has(sid);
  }

  /** The trace line of the step that paused the server. */
  lineOf(sid: number): number | undefined {
    return this.#lineBySid.get(sid);
  }

  #afterStep(action: StepAction, line: number): Pauses {
    const { pause, resume = [], restart = [] } = parseStep(action);
    if (!pause) return this.#without([...resume, ...restart]);
    return new Pauses(new Map([...this.#lineBySid, ...pause.map((sid) => [sid, line] as const)]));
  }

  #without(sids: readonly number[]): Pauses {
    if (!sids.some((sid) => this.has(sid))) return this;
    return new Pauses(new Map([...this.#lineBySid].filter(([sid]) => !sids.includes(sid))));
  }
}
