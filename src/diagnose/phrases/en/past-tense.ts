/** Sentences about findings in the past tense, for what is over. */

const verbs: readonly (readonly [now: string, then: string])[] = [
  ["cannot", "could not"],
  ["do(?:es)? not", "did not"],
  ["may not have", "was not allowed"],
  ["may not", "was not allowed to"],
  ["is", "was"],
  ["are", "were"],
  ["ha(?:s|ve)", "had"],
  ["finds", "found"],
  ["holds", "held"],
  ["comes", "came"],
  ["ends", "ended"],
  ["fails", "failed"],
  ["gives up", "gave up"],
  ["sends", "sent"],
  ["lie", "lay"],
  ["differ", "differed"],
  ["runs?", "ran"],
  ["never hears", "never heard"],
  ["(?<!not )hears?", "heard"],
];

/** Words that stand by themselves: hosts and paths may have the same in them. */
const patterns = verbs.map(
  ([now, then]) => [new RegExp(`(?<![\\w./:@-])(?:${now})(?![\\w/@-]|[.:]\\w)`, "g"), then] as const,
);

/** @param quoted what the log says, which stays as it is */
export function inPast(text: string, quoted: string): string {
  const at = quoted === "" ? -1 : text.indexOf(quoted);
  if (at >= 0) return `${inPast(text.slice(0, at), "")}${quoted}${inPast(text.slice(at + quoted.length), "")}`;
  return patterns.reduce((told, [now, then]) => told.replace(now, then), text);
}
