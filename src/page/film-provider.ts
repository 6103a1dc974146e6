import type { Film } from "../render/film/film.ts";
import type { Engine, PageData } from "../render/film/page-data.ts";
import { applyPageChanges, type Change } from "./changes.ts";

declare global {
  var zkElectEngine: Engine | undefined;
}

export interface Films {
  readonly films: Readonly<Record<string, Film>>;
  readonly error: string | undefined;
}

/** Supplies the page's animations: the embedded ones, or new ones simulated for a changed or different scenario. */
export class FilmProvider {
  readonly #data: PageData;
  #last: PageData["films"];

  constructor(data: PageData) {
    this.#data = data;
    this.#last = data.films;
  }

  /** Returns the NDJSON trace of the changed scenario, for the user to download. */
  traceOf(description: unknown, changes: readonly Change[]): string {
    return globalThis.zkElectEngine?.trace(applyPageChanges(description, changes)) ?? "";
  }

  /**
   * Returns the animations of the changed scenario. If the simulation fails, returns the previous ones and the error.
   */
  filmsOf(description: unknown, changes: readonly Change[]): Films {
    const engine = globalThis.zkElectEngine;
    if (!engine || (changes.length === 0 && !this.#data.scenarios))
      return { films: this.#data.films, error: undefined };
    try {
      this.#last = engine.films(applyPageChanges(description, changes));
      return { films: this.#last, error: undefined };
    } catch (error) {
      return { films: this.#last, error: error instanceof Error ? error.message : String(error) };
    }
  }
}
