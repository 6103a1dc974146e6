/** Chinese grammar: how a sentence lists and names things, and what stands between Chinese and Latin letters. */
import type { Support } from "../../trace/cluster/quorum.ts";
import { formatServerRanges } from "../shared/lists.ts";

/** 「1、2、4」 */
export function list(items: readonly (string | number)[]): string {
  return items.join("、");
}

/** 「S1、S2、S4」, 「S1-S5」 */
export function servers(sids: readonly number[]): string {
  return list(formatServerRanges(sids, "-"));
}

/** Servers whose order matters, in that order: 「S3、S1、S2」. */
export function serversInOrder(sids: readonly number[]): string {
  return list(sids.map((sid) => `S${sid}`));
}

/** Why it is not known how many votes are needed: a sentence. */
export function explainUnknownQuorum(voters: number, guessed: NonNullable<Support["guessed"]>): string {
  return guessed === "weights"
    ? "服务器设有权重，需要多少票只有配置才能说明。"
    : `日志提到 ${voters} 台服务器；是否还有别的、需要多少票，日志没有说明。`;
}

/** The votes that there are, or the groups: 「3/5」, 「2/3 组」 */
export function formatSupport({ have, of, unit, guessed }: Support): string {
  if (guessed) return `${have} 票`;
  return unit === "votes" ? `${have}/${of}` : `${have}/${of} 组`;
}

/** The same of those that are needed. */
export function formatNeededSupport(support: Support): string {
  if (support.guessed) return `至少 ${support.need} 票`;
  return formatSupport({ ...support, have: support.need });
}

/** Milliseconds as a person says them, from a second on in seconds: 「200 ms」, 「1.5 秒」. */
export function duration(ms: number): string {
  return ms < 1000 ? `${ms} ms` : `${Number((ms / 1000).toFixed(1))} 秒`;
}

// A blank stands between Chinese and what begins or ends with a letter, a digit or a mark of another script.

/** What follows Chinese text. */
export function padAfterChinese(text: string): string {
  return /^[!-~]/.test(text) ? ` ${text}` : text;
}

/** What Chinese text follows. */
export function padBeforeChinese(text: string): string {
  return /[!-~]$/.test(text) ? `${text} ` : text;
}

/** What stands within Chinese text. */
export function padWithinChinese(text: string): string {
  return padAfterChinese(padBeforeChinese(text));
}
