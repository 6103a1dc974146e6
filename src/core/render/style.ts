import { Chalk, type ChalkInstance } from "chalk";
import type { Language } from "../messages/languages.ts";
import { type TableMessages, tableMessagesOf } from "../messages/translations.ts";

export interface Style {
  readonly messages: TableMessages;
  /** In terminal columns. */
  readonly width: number;
  /** Text from the user is not converted. */
  readonly ascii: boolean;
  readonly chalk: ChalkInstance;
  /** How the user started the program. Suggested commands keep its `--lang`. */
  readonly program?: string;
}

export interface Symbols {
  readonly arrow: string;
  readonly check: string;
  readonly dot: string;
  /** The dash in a range such as 3–5. */
  readonly to: string;
  readonly bar: string;
  /** Other names for the election epoch. */
  readonly electionEpoch: string;
}

export function symbolsFor(ascii: boolean): Symbols {
  return ascii
    ? { arrow: "->", check: "+", dot: "-", to: "-", bar: "#", electionEpoch: "n.round in logs" }
    : { arrow: "→", check: "✔", dot: "·", to: "–", bar: "█", electionEpoch: "n.round in logs; 选举轮次" };
}

export function plainStyle(language: Language = "en", width = 80, ascii = false): Style {
  return { messages: tableMessagesOf(language), width, ascii, chalk: new Chalk({ level: 0 }) };
}
