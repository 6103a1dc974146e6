/**
 * Makes untrusted text safe to print on one terminal line. Removes escape sequences and control characters, including
 * invisible ones that reorder text, and collapses whitespace into single spaces.
 */
export function sanitize(text: string): string {
  return stripControlCharacters(text.replace(/\s+/g, " "));
}

/** Removes escape sequences and control characters, but unlike {@link sanitize} does not collapse spaces. */
export function stripControlCharacters(text: string): string {
  // Keep the zero-width joiner and non-joiner, which control how characters combine.
  return stripColours(text).replace(/(?![\u200c\u200d])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, "");
}

/** Removes terminal colour codes such as `ESC[31m`. Removing only the ESC character would leave `[31m` visible. */
export function stripColours(text: string): string {
  return text.replace(/(?!\s)\p{Cc}\[[0-9;:?]*[ -/]*[@-~]/gu, "");
}
