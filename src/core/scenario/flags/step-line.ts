import { findBySynonym, listSynonyms } from "../../errors/did-you-mean.ts";
import { type StepFlag, stepFlags, toAsciiPunctuation } from "./parse-flags.ts";

type Flag = StepFlag["flag"];

/** An English word must not be part of a name such as `backup` or `up.example`. Chinese needs no spaces. */
function anyOf(words: readonly string[]): RegExp {
  const patterns = words.map((word) =>
    /^\w/.test(word) ? String.raw`(?<![a-z.-])-*${word.replace("-", "[ -]")}(?![a-z-]|\.\w)` : word,
  );
  return new RegExp(`(${patterns.join("|")})`, "gi");
}

const stepWord = anyOf(stepFlags.flatMap((flag) => [flag, ...listSynonyms(flag)]));

/** Only words that cannot change a step belong here. Any other word stays in the value, which is then refused. */
const filler = anyOf([
  ..."please now let lets bring take shut off is are too again once the network client".split(" "),
  ..."请 請 让 讓 把 了 掉 一次 数据 資料 网络 網路 客户端 用戶端".split(" "),
  // On its own, "a" names S1.
  "a(?= client| follower)",
]);

/**
 * Finds the step flags in a typed line, where they need no dashes: `fail 3`, `S3 crashes` or `--fail 3 --start 3`.
 * Their values are left to `parseFlags`. `impliedFlag` is for a line that has only a value.
 */
export function parseStepLine(line: string, impliedFlag?: Flag): StepFlag[] {
  const steps: StepFlag[] = [];
  for (const clause of toAsciiPunctuation(line).split(/;|(?:--|\b)then\b|然[后後]/i)) {
    const parts = clause.split(stepWord);
    const flags = parts.filter((_, index) => index % 2 === 1).map(findFlag);
    const values = parts.filter((_, index) => index % 2 === 0).map(trimValue);
    // Without a step word, no word is a filler: "shut off S3" must not start S3.
    const isBareValue = flags.length === 0 && /\d/.test(clause) && !clause.match(filler);
    // Either every value follows its word, or every value precedes it.
    if (values[0] === "") values.shift();
    else if (values.at(-1) === "") values.pop();
    else if (isBareValue) flags.push(steps.at(-1)?.flag ?? impliedFlag);
    for (const [index, value] of values.entries()) {
      const flag = flags[index];
      if (!flag) return [];
      steps.push({ flag, text: toFlagValue(flag, value) });
    }
  }
  return steps;
}

function findFlag(word: string): Flag | undefined {
  return findBySynonym(word.replace(/^-+/, "").replace(" ", "-"), stepFlags);
}

function trimValue(text: string): string {
  return text.replace(filler, " ").replace(/^[\s,:="'`“]+|(?:[\s,.。"'`”]|\band)+$/gi, "");
}

/** Replaces the words between servers with the flag's signs. */
function toFlagValue(flag: Flag, typed: string): string {
  if (flag === "write") return typed || "1";
  // Before a final list, as in "1,2,3 and 4,5", "and" separates sides too.
  const sides =
    flag === "partition" ? typed.replace(/ from | vs |[与與]|(?: and |和)(?= ?\w+(?:, ?\w+)+$)/gi, "/") : typed;
  const list = sides.replace(/,? and | ?[&和] ?/gi, ",").replace(/\s+/g, " ");
  return list.endsWith(" together") ? list.replace(" together", "").replace(/[, ]+/g, "+") : list;
}

/** `parseStepLine` reads this back. */
export function formatStepLine(steps: readonly StepFlag[]): string {
  return steps.map(({ flag, text }) => (flag === "write" && text === "1" ? flag : `${flag} ${text}`)).join("; ");
}
