import { findBySynonym, listSynonyms } from "../../errors/did-you-mean.ts";
import { comeBackWords } from "../../text/step-words.ts";
import {
  countsWrites,
  parseSidList,
  parseStepFlag,
  type StepFlag,
  stepFlags,
  toAsciiPunctuation,
} from "./parse-flags.ts";

type Flag = StepFlag["flag"];

/** An English word must not be part of a name such as `backup` or `up.example`. Chinese needs no spaces. */
function anyOf(words: readonly string[]): RegExp {
  // 挂掉 must be tried before 挂.
  const longestFirst = words.toSorted((a, b) => b.length - a.length);
  const patterns = longestFirst.map((word) =>
    /^\w/.test(word) ? String.raw`(?<![a-z.-])-*${word.replaceAll("-", "[ -]")}(?![a-z-]|\.\w)` : word,
  );
  return new RegExp(`(${patterns.join("|")})`, "gi");
}

const stepWord = anyOf(stepFlags.flatMap((flag) => [flag, ...listSynonyms(flag)]));

/** Only words that cannot change a step belong here. Any other word stays in the value, which is then refused. */
const filler = anyOf([
  ..."please now let lets bring take shut off is are too again once the".split(" "),
  ..."请 請 让 讓 把 了 掉 一次".split(" "),
  // On its own, "a" names S1.
  "a(?= client| follower)",
]);

/** These are fillers too, but not in a name such as `数据节点1`, `节点1数据` or `client1`. */
const fillerNoun = new RegExp(
  [
    String.raw`(?<![\w.-])(?:network|client)(?![\w-]|\.\w)`,
    String.raw`(?:(?<!\d)(?:数据|資料|客户端|用戶端)|网络|網路)+(?=\d+ ?[次条條]|$|[^\p{L}\d_-])`,
  ].join("|"),
  "giu",
);

function removeFillers(text: string): string {
  return text.replace(filler, " ").replace(fillerNoun, " ");
}

/** The text that the table prints around a step: its number, and who joins the leader after it. */
const aroundLabel = /^\d+\. (?=\S)|(?: and|: S[^:]*) joins?$|,(?:S[^加]*)?加入$/g;

/** The servers of one step, as in the table's "S1 and S2 start" and "S1、S2 启动". "1,2 start" gives an order. */
const startedTogether = /^[^+]*(?: and |和)[^+]*$|^S\d+(?:[,-] ?S\d+)+$/i;

/** As in "cut S1 off from S5". */
const betweenSides = / from | vs |[与與]|(?: and |和)(?= ?\w+(?:, ?\w+)+$)/gi;

export interface TypedStep extends StepFlag {
  /** Words separate the sides of a partition, so the user means no further side. */
  readonly namesEverySide?: true;
}

/**
 * Finds the step flags in a typed line, where they need no dashes: `fail 3`, `S3 crashes` or `--fail 3 --start 3`.
 * Their values are left to `parseFlags`. `impliedFlag` is for a line that has only a value.
 */
export function parseStepLine(line: string, impliedFlag?: Flag): TypedStep[] {
  const steps: TypedStep[] = [];
  const text = toAsciiPunctuation(line).replace(aroundLabel, "");
  for (const clause of text.split(/;|(?:--|\b)then\b|然[后後]/i)) {
    const parts = clause.split(stepWord);
    const words = parts.filter((_, index) => index % 2 === 1);
    const flags = words.map(findFlag);
    const values = parts.filter((_, index) => index % 2 === 0).map(trimValue);
    // Without a step word, no word is a filler: "shut off S3" must not start S3.
    const isBareValue = flags.length === 0 && /\d/.test(clause) && removeFillers(clause) === clause;
    // Either every value follows its word, or every value precedes it.
    const areValuesFirst = values[0] !== "" && values.at(-1) === "";
    if (values[0] === "") values.shift();
    else if (areValuesFirst) values.pop();
    else if (isBareValue) flags.push(steps.at(-1)?.flag ?? impliedFlag);
    for (const [index, value] of values.entries()) {
      const flag = flags[index];
      if (!flag) return [];
      const step = toStep(flag, value, areValuesFirst);
      steps.push(bringsOneBack(words[index], step) ? { ...step, flag: "start" } : step);
    }
  }
  return steps;
}

/** "S3 is back" must not crash a running S3, as `restart 3` does. `start 3` only brings it back. */
function bringsOneBack(word: string | undefined, { text }: StepFlag): boolean {
  if (word === undefined || !comeBackWords.includes(word.toLowerCase())) return false;
  const targets = parseStepFlag("restart", text)?.flat() ?? [];
  return targets.length === 1 && targets[0] !== "all";
}

function findFlag(word: string): Flag | undefined {
  return findBySynonym(word.replace(/^-+/, "").replaceAll(" ", "-"), stepFlags);
}

function trimValue(text: string): string {
  return removeFillers(text).replace(/^[\s,:="'`“]+|(?:[\s,.。"'`”]|\band)+$/gi, "");
}

/** Replaces the words between servers with the flag's signs. */
function toStep(flag: Flag, value: string, isValueFirst: boolean): TypedStep {
  if (countsWrites(flag))
    return { flag, text: value.replace(/ ?(?:次|[条條个個笔筆](?:数据|資料|记录|記錄)?)$/, "") || "1" };
  const sides = flag === "partition" ? value.replace(betweenSides, "/") : value;
  const list = sides
    .replace(/,? and | ?[&和] ?/gi, ",")
    .replace(/\s+/g, " ")
    .replace(/ ?\/ ?/g, "/");
  if (list.endsWith(" together")) return { flag, text: list.replace(" together", "").replace(/[, ]+/g, "+") };
  if (flag === "start" && isValueFirst && startedTogether.test(value)) return { flag, text: joinTogether(list) };
  return { flag, text: list, ...(sides !== value && { namesEverySide: true }) };
}

function joinTogether(list: string): string {
  // `start` takes no range, such as the table's "S1-S5".
  const names = list.replace(/\bS\d+-S\d+\b/gi, (range) => parseSidList(range)?.join() ?? range);
  return names.replace(/ ?, ?/g, "+");
}

/** Returns a partition such as "S1 from S5" whose sides leave servers out. As a flag, it would put them on another side. */
export function findIncompleteSplit(steps: readonly TypedStep[], serverCount: number): TypedStep | undefined {
  return steps.find(({ text, namesEverySide }) => {
    // Equal numbers are the sizes of the sides.
    if (!namesEverySide || /^(\d+)\/\1$/.test(text)) return false;
    const named = parseStepFlag("partition", text)?.flat(2) ?? text.split(/[,/]/);
    return named.length < serverCount;
  });
}

/** `parseStepLine` reads this back. */
export function formatStepLine(steps: readonly StepFlag[]): string {
  return steps.map(({ flag, text }) => (flag === "write" && text === "1" ? flag : `${flag} ${text}`)).join("; ");
}
