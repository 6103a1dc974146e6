import type { ChalkInstance } from "chalk";
import type { TableMessages } from "../messages/translations.ts";

/** The output style. It holds everything that depends on the user's language and terminal. */
export interface Style {
  readonly messages: TableMessages;
  /** The available width, in terminal columns. */
  readonly width: number;
  /** Whether to use only ASCII symbols. Text from the user is not converted. */
  readonly ascii: boolean;
  readonly chalk: ChalkInstance;
}

/** Symbols that have both a Unicode and an ASCII form. */
export interface Symbols {
  readonly arrow: string;
  readonly check: string;
  readonly dot: string;
  /** The dash between the two ends of a printed range, as in 3–5. */
  readonly to: string;
  /** The character that histogram bars are drawn with. */
  readonly bar: string;
  /** Other names for ZooKeeper's election epoch, such as "n.round in logs". They are printed as a hint for the user. */
  readonly electionEpoch: string;
}

export function symbolsFor(ascii: boolean): Symbols {
  return ascii
    ? { arrow: "->", check: "+", dot: "-", to: "-", bar: "#", electionEpoch: "n.round in logs" }
    : { arrow: "→", check: "✔", dot: "·", to: "–", bar: "█", electionEpoch: "n.round in logs; 选举轮次" };
}

const asciiBox = {
  top: "-",
  "top-mid": "+",
  "top-left": "+",
  "top-right": "+",
  bottom: "-",
  "bottom-mid": "+",
  "bottom-left": "+",
  "bottom-right": "+",
  left: "|",
  "left-mid": "+",
  mid: "-",
  "mid-mid": "+",
  right: "|",
  "right-mid": "+",
  middle: "|",
};

/** Returns the border characters for cli-table3. An empty object selects its default box-drawing characters. */
export function borderCharactersFor(ascii: boolean): Record<string, string> {
  return ascii ? asciiBox : {};
}
