/** Converts the heading of a resolved finding to the past tense. */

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

/** Matches whole words only, because host names and paths may contain the same letters. */
const patterns = verbs.map(
  ([now, then]) => [new RegExp(`(?<![\\w./:@-])(?:${now})(?![\\w/@-]|[.:]\\w)`, "g"), then] as const,
);

/**
 * Returns the text in the past tense.
 *
 * @param quoted text from the log, which is left unchanged
 */
export function inPast(text: string, quoted: string): string {
  const at = quoted === "" ? -1 : text.indexOf(quoted);
  if (at >= 0) return `${inPast(text.slice(0, at), "")}${quoted}${inPast(text.slice(at + quoted.length), "")}`;
  return patterns.reduce((told, [now, then]) => told.replace(now, then), text);
}
