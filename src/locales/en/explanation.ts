import { serverList } from "./grammar.ts";

/** What frames every explanation, whatever the protocol, in English. */
export const en = {
  happened: "What happened",
  whyNot: "Why not the others",
  whyNobody: "Why nobody was elected",
  unknown: "What the trace does not show",
  cut: (line: number) => `The trace is cut after line ${line}; this explanation covers only that part.`,
  /** Sentences of one paragraph. */
  sentences: (texts: readonly string[]) => texts.join(" "),
  /** Before what is said of them. */
  servers: serverList,
};

/** What a language must provide. */
export type ExplanationMessages = typeof en;
