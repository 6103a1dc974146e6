import type { PageMessages } from "../../messages/page.en.ts";
import type { Animation } from "./animation-types.ts";

export type { PageMessages };

/** The data embedded in a web page, with all text in every language. */
export interface PageData {
  readonly language: string;
  /** The pre-rendered animation, keyed by language. If it is empty, the page runs the simulation in the browser. */
  readonly animations: Readonly<Record<string, Animation>>;
  readonly messages: Readonly<Record<string, PageMessages>>;
  /** The scenario. It is included only if the page can simulate it again in the browser. */
  readonly description?: unknown;
  /** The text that explains the election result, keyed by language. Its lines are not wrapped. */
  readonly why?: Readonly<Record<string, string>>;
  /** The scenarios that the user can choose from, with their titles by language. */
  readonly scenarios?: readonly { readonly name: string; readonly title: unknown; readonly description: unknown }[];
  readonly lessons?: Readonly<Record<string, readonly PageLesson[]>>;
  /** Number of the lesson that the page opens with, starting at 1. */
  readonly lesson?: number;
}

export interface PageLesson {
  readonly heading: string;
  readonly lines: readonly string[];
  /** Name of the scenario that the lesson shows. */
  readonly shows: string;
  readonly questions: readonly PageQuestion[];
}

export interface PageQuestion {
  /** The legend that explains how to read the votes in the election table. */
  readonly above: readonly string[];
  /** The part of the election table that is visible when the question is asked. */
  readonly electionTable?: {
    readonly columns: readonly string[];
    readonly rows: readonly { readonly label: string; readonly cells: readonly string[] }[];
  };
  readonly text: string;
  /** The possible answers. `feedback` is shown to the user who chooses that answer. */
  readonly choices: readonly { readonly text: string; readonly isRight: boolean; readonly feedback: string }[];
}
