/** Makes untrusted text safe to print on one terminal line. */
export function sanitize(text: string): string {
  return stripControlCharacters(text.replace(/\s+/g, " "));
}

export function stripControlCharacters(text: string): string {
  // Keep the zero-width joiner and non-joiner, which control how characters combine.
  return stripColours(text).replace(/(?![\u200c\u200d])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, "");
}

/** Removing only the ESC character would leave `[31m` visible. */
export function stripColours(text: string): string {
  return text.replace(/(?!\s)\p{Cc}\[[0-9;:?]*[ -/]*[@-~]/gu, "");
}
