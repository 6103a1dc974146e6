import { findSecrets, type Span } from "./find-secrets.ts";

/** Its length is fixed, so that it does not reveal the secret's. */
const mask = "***";

/** Line numbers stay the same. Mask before shortening or escaping: without `password=`, a password is not detected. */
export function maskSecrets(text: string): string {
  return maskSpans(text, findSecrets(text));
}

/** Returns a deep copy of plain data. */
export function maskSecretsIn<T>(data: T, maskText: (text: string) => string = maskSecrets): T {
  if (typeof data === "string") return maskText(data) as T;
  if (Array.isArray(data)) return data.map((item) => maskSecretsIn(item, maskText)) as T;
  if (typeof data !== "object" || data === null) return data;
  return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, maskSecretsIn(value, maskText)])) as T;
}

/**
 * Locates the secrets in the whole source, so that `hunter2` is masked even in an excerpt that lacks `password=`.
 * Returns undefined if the source has no secrets.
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
