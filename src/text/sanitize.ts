/**
 * A text from a file or a trace, fit for a terminal: control characters (and with them escape sequences, and the
 * invisible ones that reorder text) are dropped, line breaks become spaces.
 */
export function sanitize(text: string): string {
  return stripControlCharacters(text.replace(/\s+/g, " "));
}

/** The same, but what is blank stays as it is, where it sets a text apart. */
export function stripControlCharacters(text: string): string {
  // Joiners make one sign of several.
  return stripColours(text).replace(/(?![\u200c\u200d])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, "");
}

/** Removes whole terminal colour sequences. Dropping only their escape character would leave the rest visible. */
export function stripColours(text: string): string {
  return text.replace(/(?!\s)\p{Cc}\[[0-9;:?]*[ -/]*[@-~]/gu, "");
}
