import { createExcerptMasker, maskSecrets, maskSecretsIn } from "../text/mask-secrets.ts";
import { escapeControlCharacters } from "./quote-value.ts";

export function maskFault<T>(fault: T): T {
  return maskSecretsIn(fault, (text) => withinQuotes(text, maskSecrets) ?? maskSecrets(text));
}

/** Hides secrets that errors quote without their key, such as "abc" if the input contains `password=abc`. */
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

/** Returns undefined if `text` is not a JSON string. */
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
