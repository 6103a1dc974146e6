import { serverList } from "./grammar.en.ts";

/** English headings and helpers that the explanations of all protocols share. */
export const texts = {
  happened: "What happened",
  whyNot: "Why not the others",
  whyNobody: "Why nobody was elected",
  unknown: "What the trace does not show",
  cut: (line: number) => `The trace is cut off after line ${line}, so this explanation stops there.`,
  /** Joins sentences into a paragraph. */
  sentences: (texts: readonly string[]) => texts.join(" "),
  servers: serverList,
};

/** The shared explanation messages that every language must define. */
export type ExplanationMessages = typeof texts;
