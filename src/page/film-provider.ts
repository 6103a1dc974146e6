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

/** The films that came with the page; of a changed cluster, or another one, those of a new run. */
export class FilmProvider {
  readonly #data: PageData;
  #last: PageData["films"];

  constructor(data: PageData) {
    this.#data = data;
    this.#last = data.films;
  }

  /** What is shown, for the program's other commands. */
  traceOf(description: unknown, changes: readonly Change[]): string {
    return globalThis.zkElectEngine?.trace(applyPageChanges(description, changes)) ?? "";
  }

  /** Where no election can be run, the films of before, and why. */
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
