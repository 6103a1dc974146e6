import { serverList } from "./grammar.en.ts";

export const messages = {
  happened: "What happened",
  whyNot: "Why not the others",
  whyNobody: "Why nobody was elected",
  eachServer: "What the logs show about each server",
  unknown: "What the trace does not show",
  cut: (line: number) => `The trace is cut off after line ${line}, so this explanation stops there.`,
  sentences: (texts: readonly string[]) => texts.join(" "),
  servers: serverList,
};

export type ExplanationMessages = typeof messages;
