import type { ChalkInstance } from "chalk";
import type { TableMessages } from "../locales/index.ts";

/** How a text is to look; everything that depends on where it goes comes in here. */
export interface Style {
  readonly messages: TableMessages;
  /** Columns to use. */
  readonly width: number;
  /** Nothing but ASCII, apart from what the user's own texts hold. */
  readonly ascii: boolean;
  readonly chalk: ChalkInstance;
}

/** Signs for which plain ASCII has only a stand-in. */
export interface Symbols {
  readonly arrow: string;
  readonly check: string;
  readonly dot: string;
  /** Between the first and the last of a range. */
  readonly to: string;
  /** A piece of a bar in a histogram. */
  readonly bar: string;
  /** What ZooKeeper's logs, and texts in Chinese, call the election epoch. */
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

/** Border characters for cli-table3; its own are box drawing. */
export function borderCharactersFor(ascii: boolean): Record<string, string> {
  return ascii ? asciiBox : {};
}
