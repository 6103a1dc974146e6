/** Chinese grammar helpers for lists, server names, and spacing between Chinese and Latin text. */
import type { Support } from "../trace/cluster/quorum.ts";
import { formatServerRanges } from "./format-server-lists.ts";

/** Joins items with the Chinese enumeration comma: 「1、2、4」. */
export function list(items: readonly (string | number)[]): string {
  return items.join("、");
}

/** Formats sids for a sentence: 「S1、S2、S4」, 「S1-S5」. */
export function servers(sids: readonly number[]): string {
  return list(formatServerRanges(sids, "-"));
}

/** Formats sids without sorting them: 「S3、S1、S2」. */
export function serversInOrder(sids: readonly number[]): string {
  return list(sids.map((sid) => `S${sid}`));
}

/** Returns a sentence that explains why the logs do not show the quorum size. */
export function explainUnknownQuorum(voters: number, guessed: NonNullable<Support["guessed"]>): string {
  return guessed === "weights"
    ? "各服务器的选票有权重，没有配置文件就无法确定需要多少票。"
    : `日志提到 ${voters} 台服务器，但实际可能更多，所以无法确定需要多少票。`;
}

/**
 * Formats a candidate's vote count in Chinese: 「3/5」, or 「3 票」 if the total is unknown. With hierarchical quorums, it
 * counts server groups instead: 「2/3 组」.
 */
export function formatSupport({ have, of, unit, guessed }: Support): string {
  if (guessed) return `${have} 票`;
  return unit === "votes" ? `${have}/${of}` : `${have}/${of} 组`;
}

/** Formats the votes or groups needed for a quorum: 「3/5」, or 「至少 3 票」 if the total is unknown. */
export function formatNeededSupport(support: Support): string {
  if (support.guessed) return `至少 ${support.need} 票`;
  return formatSupport({ ...support, have: support.need });
}

/** Formats a duration in ms, or in seconds from 1000 ms up: 「200 ms」, 「1.5 秒」. */
export function duration(ms: number): string {
  return ms < 1000 ? `${ms} ms` : `${Number((ms / 1000).toFixed(1))} 秒`;
}

// The following functions add the space that Chinese typography puts between Chinese characters and ASCII text.

/** Prepares a string to follow Chinese text: adds a leading space if it starts with an ASCII character. */
export function padAfterChinese(text: string): string {
  return /^[!-~]/.test(text) ? ` ${text}` : text;
}

/** Prepares a string to precede Chinese text: adds a trailing space if it ends with an ASCII character. */
export function padBeforeChinese(text: string): string {
  return /[!-~]$/.test(text) ? `${text} ` : text;
}

/**
 * Adds spaces around ASCII text that goes into a Chinese sentence: "S1" becomes " S1 ". A side with a Chinese character
 * gets no space.
 */
export function padWithinChinese(text: string): string {
  return padAfterChinese(padBeforeChinese(text));
}
