/** The grammar that error messages need. `messages/grammar.zh-CN.ts` has the rest, and offers both to all other messages. */

import { formatServerRanges } from "./format-lists.ts";

export function list(items: readonly (string | number)[]): string {
  return items.join("、");
}

export function servers(sids: readonly number[]): string {
  return list(formatServerRanges(sids, "-"));
}

// Chinese typography puts a space between Chinese characters and ASCII text.

/** For text that follows Chinese. */
export function padAfterChinese(text: string): string {
  return /^[!-~]/.test(text) ? ` ${text}` : text;
}

/** For text that precedes Chinese. */
export function padBeforeChinese(text: string): string {
  return /[!-~]$/.test(text) ? `${text} ` : text;
}

export function padWithinChinese(text: string): string {
  return padAfterChinese(padBeforeChinese(text));
}
