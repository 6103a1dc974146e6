/** Masks secrets in the parts of the input that errors quote. */
import { createExcerptMasker, maskSecrets, maskSecretsIn } from "../text/mask-secrets.ts";
import { escapeControlCharacters } from "./quote-value.ts";

/** Returns a copy of an error code or a located error with its secrets masked. */
export function maskFault<T>(fault: T): T {
  return maskSecretsIn(fault, (text) => withinQuotes(text, maskSecrets) ?? maskSecrets(text));
}

/**
 * Masks secrets in the input excerpts that error messages quote. An excerpt is often a single token, without the key
 * (such as `password`) that marks it as a secret. This function therefore looks each excerpt up in the full input,
 * `source`.
 */
export function maskFaultsBySource<T extends { readonly line?: number; readonly column?: number }>(
  faults: readonly T[],
  source: string,
): readonly T[] {
  const maskExcerpt = faults.length === 0 ? undefined : createExcerptMasker(source);
  if (!maskExcerpt) return faults;
  const lineStarts = [0, ...Array.from(source.matchAll(/\n/g), ({ index }) => index + 1)];
  return faults.map((fault) => {
    const offset = (lineStarts[(fault.line ?? 1) - 1] ?? 0) + (fault.column ?? 1) - 1;
    const maskQuoted = (quoted: string) => quoted.replace(/^(.+?)(?=…?$)/s, (excerpt) => maskExcerpt(excerpt, offset));
    return maskSecretsIn(fault, (text) => withinQuotes(text, maskQuoted) ?? text);
  });
}

/**
 * Unquotes the JSON string `text`, applies `change` to its content, and quotes the result again. Returns undefined if
 * `text` is not a JSON string.
 */
function withinQuotes(text: string, change: (content: string) => string): string | undefined {
  if (!text.startsWith('"')) return undefined;
  let content: string;
  try {
    content = JSON.parse(text) as string;
  } catch {
    return undefined;
  }
  const changed = change(content);
  return changed === content ? text : escapeControlCharacters(JSON.stringify(changed));
}
