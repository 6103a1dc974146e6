import type { RenderedChoice } from "./question-text.ts";

/** The choice that a line names by its letter, its text or the start of its text. Undefined if that is unclear. */
export function findTypedChoice(line: string, choices: readonly RenderedChoice[]): RenderedChoice | undefined {
  const typed = toEssence(line);
  const exact = choices.find(({ key, text }) => key === typed || toEssence(text) === typed);
  if (exact) return exact;
  // `S2` names the vote `(2, 123)`, and `200ms` a wait. A bare `2` might mean the second choice.
  const start = typed.replace(/^s(\d+)$/, "$1,");
  const matches = choices.filter(({ text }) => /^\d+\D+$/.test(start) && toEssence(text).startsWith(start));
  return matches.length === 1 ? matches[0] : undefined;
}

const numberWords = "zero one two three four five six seven".split(" ");

function toEssence(text: string): string {
  return text
    .normalize("NFKC")
    .toLowerCase()
    .replace(/^(?:no one|none|no leader)\b/, "nobody")
    .replace(/^[a-z]+/, (word) => (numberWords.includes(word) ? String(numberWords.indexOf(word)) : word))
    .replace(/^(?:i think|election|epoch|zxid|我?[选選])|(?:votes|票|[.:。])$|[\s()]/g, "");
}
