const verbs: readonly (readonly [now: string, then: string])[] = [
  ["cannot", "could not"],
  ["can", "could"],
  ["do(?:es)? not", "did not"],
  ["is", "was"],
  ["are", "were"],
  ["ha(?:s|ve)", "had"],
  ["agrees", "agreed"],
  ["connects", "connected"],
  ["contains", "contained"],
  ["differ", "differed"],
  ["ends", "ended"],
  ["expects", "expected"],
  ["fails", "failed"],
  ["go", "went"],
  ["holds", "held"],
  ["needs", "needed"],
  ["reads", "read"],
  ["report", "reported"],
  ["requires", "required"],
  ["resolves", "resolved"],
  ["runs?", "ran"],
  ["selects", "selected"],
  ["sends", "sent"],
  ["times out", "timed out"],
  ["treats", "treated"],
  ["tries", "tried"],
  ["writes", "wrote"],
];

const patterns = verbs.map(
  ([now, then]) => [new RegExp(`(?<!\\b(?:not|to) )(?<![\\w./:@-])(?:${now})(?![\\w/@-]|[.:]\\w)`, "g"), then] as const,
);

/** Rewrites a finding's heading for a problem that is over. `quoted`, the part that quotes a log, is left unchanged. */
export function inPast(text: string, quoted: string): string {
  const at = quoted === "" ? -1 : text.indexOf(quoted);
  if (at >= 0) return `${inPast(text.slice(0, at), "")}${quoted}${inPast(text.slice(at + quoted.length), "")}`;
  return patterns.reduce((converted, [now, then]) => converted.replace(now, then), text);
}
