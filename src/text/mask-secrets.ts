/**
 * Replaces passwords and other secrets with `***` before the user's input is printed. Always mask a text before
 * shortening or escaping it: without `password=` in front, a password is not detected.
 */
import { findSecrets, type Span } from "./find-secrets.ts";

/** The text that replaces a secret. Its length is fixed, so that it does not reveal the secret's length. */
const mask = "***";

/** Returns the text with each secret replaced by `***`. Line numbers stay the same. */
export function maskSecrets(text: string): string {
  return maskSpans(text, findSecrets(text));
}

/**
 * Returns a deep copy of plain data in which the secrets in every string are masked.
 *
 * @param maskText the function that masks one string; {@link maskSecrets} by default
 */
export function maskSecretsIn<T>(data: T, maskText: (text: string) => string = maskSecrets): T {
  if (typeof data === "string") return maskText(data) as T;
  if (Array.isArray(data)) return data.map((item) => maskSecretsIn(item, maskText)) as T;
  if (typeof data !== "object" || data === null) return data;
  return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, maskSecretsIn(value, maskText)])) as T;
}

/**
 * Returns a function that masks the secrets in any excerpt of `source`, or undefined if `source` has no secrets.
 *
 * Secrets are located in the full text. So `hunter2` from `password=hunter2` is masked even in an excerpt that lacks
 * `password=`.
 */
export function createExcerptMasker(source: string): ((excerpt: string, offset: number) => string) | undefined {
  const secrets = findSecrets(source);
  if (secrets.length === 0) return undefined;
  return (excerpt, offset) => {
    const later = source.indexOf(excerpt, offset);
    const start = later >= 0 ? later : source.lastIndexOf(excerpt, offset);
    if (start < 0) return excerpt;
    const overlaps = secrets
      .filter(({ from, to }) => to > start && from < start + excerpt.length)
      .map(({ from, to }) => ({ from: Math.max(0, from - start), to: to - start }));
    return maskSpans(excerpt, overlaps);
  };
}

function maskSpans(text: string, spans: readonly Span[]): string {
  let masked = "";
  let end = 0;
  for (const { from, to } of spans) {
    masked += text.slice(end, from) + text.slice(from, to).replace(/\S[^\r\n]*/g, mask);
    end = to;
  }
  return masked + text.slice(end);
}
