import type { PageMessages } from "../../locales/en/page.ts";
import type { Film } from "./film.ts";

export type { PageMessages };

/** Everything that a page shows, by language. */
export interface PageData {
  readonly language: string;
  readonly films: Readonly<Record<string, Film>>;
  readonly words: Readonly<Record<string, PageMessages>>;
  /** The cluster's description, where the page can run it again. */
  readonly description?: unknown;
  /** An explanation of the whole, by language; its lines are not broken. */
  readonly why?: Readonly<Record<string, string>>;
  /** Scenarios to choose from, with their titles by language. */
  readonly scenarios?: readonly { readonly name: string; readonly title: unknown; readonly description: unknown }[];
  /** By language. */
  readonly lessons?: Readonly<Record<string, readonly PageLesson[]>>;
  /** The one with which the page opens, from 1. */
  readonly lesson?: number;
}

export interface PageLesson {
  readonly heading: string;
  readonly lines: readonly string[];
  /** The scenario that it shows. */
  readonly shows: string;
  readonly questions: readonly PageQuestion[];
}

export interface PageQuestion {
  /** How the votes of the board are to be read. */
  readonly above: readonly string[];
  /** What is known when it is asked. */
  readonly board?: {
    readonly columns: readonly string[];
    readonly rows: readonly { readonly label: string; readonly cells: readonly string[] }[];
  };
  readonly text: string;
  /** `feedback`: what whoever chooses it is told. */
  readonly choices: readonly { readonly text: string; readonly isRight: boolean; readonly feedback: string }[];
}

/** What runs an election in the page. */
export interface Engine {
  /** @throws Error with a message for the reader where there is no such cluster */
  films(description: unknown): Readonly<Record<string, Film>>;
  /** The same run as a trace, as `simulate --json` writes it. */
  trace(description: unknown): string;
}
