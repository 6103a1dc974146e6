import type { Animation } from "../render/animation/animation.ts";
import type { Engine, PageData } from "../render/animation/page-data.ts";
import { applyPageChanges, type Change } from "./changes.ts";

declare global {
  var zkElectEngine: Engine | undefined;
}

export interface Animations {
  readonly animations: Readonly<Record<string, Animation>>;
  readonly error: string | undefined;
}

/** Supplies the page's animations: the embedded ones, or new ones simulated for a changed or different scenario. */
export class AnimationProvider {
  readonly #data: PageData;
  #last: PageData["animations"];

  constructor(data: PageData) {
    this.#data = data;
    this.#last = data.animations;
  }

  /** Returns the NDJSON trace of the changed scenario, for the user to download. */
  traceOf(description: unknown, changes: readonly Change[]): string {
    return globalThis.zkElectEngine?.trace(applyPageChanges(description, changes)) ?? "";
  }

  /**
   * Returns the animations of the changed scenario. If the simulation fails, returns the previous ones and the error.
   */
  animationsOf(description: unknown, changes: readonly Change[]): Animations {
    const engine = globalThis.zkElectEngine;
    if (!engine || (changes.length === 0 && !this.#data.scenarios))
      return { animations: this.#data.animations, error: undefined };
    try {
      this.#last = engine.animations(applyPageChanges(description, changes));
      return { animations: this.#last, error: undefined };
    } catch (error) {
      return { animations: this.#last, error: error instanceof Error ? error.message : String(error) };
    }
  }
}
