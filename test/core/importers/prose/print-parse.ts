import { tokenize } from "../../../../src/core/importers/prose/sentence/tokenize.ts";
import {
  boundaryPatterns,
  readSentence,
  splitAtBoundaries,
  toSimplifiedChinese,
} from "../../../../src/core/importers/prose/sentences.ts";

/** One line with the tokens of each sentence, and below it one for each fact. Offsets and unset fields are left out. */
export function printParse(text: string): string {
  const parts = splitAtBoundaries(text.normalize("NFKC"), 0, boundaryPatterns.sentence);
  const lines = parts.flatMap((part) => {
    const tokens = tokenize(toSimplifiedChinese(part.text)).map((token) => `${token.text}/${token.kind}`);
    const facts = readSentence(part).parsed.facts.map(({ at, end, ...fact }) =>
      JSON.stringify(fact, (_, value) => (value === false ? undefined : value)),
    );
    return [tokens.join(" "), ...facts.map((fact) => `  ${fact}`)];
  });
  return lines.join("\n");
}
