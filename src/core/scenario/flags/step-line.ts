import { findBySynonym, listSynonyms } from "../../errors/did-you-mean.ts";
import { parseStepFlag, type StepFlag, stepFlags, toAsciiPunctuation } from "./parse-flags.ts";

const stepWords = stepFlags.flatMap((flag) => [flag, ...listSynonyms(flag)]);

/** An English word must not be part of a name such as `backup` or `up.example`. Chinese needs no spaces. */
const toPattern = (word: string) => (/^\w/.test(word) ? String.raw`(?<![a-z.-])-*${word}s?(?![a-z-]|\.\w)` : word);

const stepWord = new RegExp(`(${stepWords.map(toPattern).join("|")})`, "i");

/**
 * Finds the step flags in a typed line, where they need no dashes: `fail 3`, `crash S3` or `--fail 3 --start 3`. Their
 * values are left to `parseFlags`. `impliedFlag` is for a line that has only a value.
 */
export function parseStepLine(line: string, impliedFlag?: StepFlag["flag"]): StepFlag[] {
  const [opening = "", ...parts] = toAsciiPunctuation(line).split(stepWord).map(trimValue);
  if (parts.length === 0) {
    const isValue = impliedFlag && /\d/.test(opening) && parseStepFlag(impliedFlag, opening);
    return isValue ? [{ flag: impliedFlag, text: opening }] : [];
  }
  const words = parts.filter((_, index) => index % 2 === 0);
  const values = parts.filter((_, index) => index % 2 === 1);
  if (opening !== "") {
    // Either every value follows its word, or every value precedes it, as in "S3 fails".
    if (values.at(-1) !== "") return [];
    values.unshift(opening);
  }
  return words.flatMap((word, index) => {
    const name = word.replace(/^-+/, "");
    const flag = findBySynonym(name, stepFlags) ?? findBySynonym(name.replace(/s$/i, ""), stepFlags);
    return flag ? [{ flag, text: toFlagValue(flag, values[index] ?? "") }] : [];
  });
}

function toFlagValue(flag: StepFlag["flag"], typed: string): string {
  if (flag === "write") return typed || "1";
  // In a partition, "and" could join two servers or two sides.
  return flag === "partition" ? typed : typed.replace(/,? and | ?和 ?/gi, ",");
}

/** Drops quotes, and what joins one step to the next. */
function trimValue(text: string): string {
  return text.replace(/(?:--|\b)(?:and then|then|and)\s*$/i, "").replace(/^[\s,;:="'`“让讓]+|[\s,;.。"'`”]+$/g, "");
}

/** `parseStepLine` reads this back. */
export function formatStepLine(steps: readonly StepFlag[]): string {
  return steps.map(({ flag, text }) => `${flag} ${text}`).join("; ");
}
