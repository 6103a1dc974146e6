import { list, padAfterChinese, padBeforeChinese, padWithinChinese, servers } from "../text/words.zh-CN.ts";
import type { ShownSupport, Support } from "../trace/cluster/quorum.ts";
import { formatDuration, formatDurationSpan, type Span } from "./format-numbers.ts";

export { list, padAfterChinese, padBeforeChinese, padWithinChinese, servers };

export function serversInOrder(sids: readonly number[]): string {
  return list(sids.map((sid) => `S${sid}`));
}

/** "写入 8" would read as an order to write the number 8. */
export function nameWrites(zxids: string): string {
  return `zxid 为 ${padBeforeChinese(zxids)}的写入`;
}

export function explainUnknownQuorum(voters: number, guessed: NonNullable<Support["guessed"]>): string {
  return guessed === "weights"
    ? "各服务器的选票有权重，没有配置文件就无法确定需要多少票。"
    : `日志提到 ${voters} 台服务器，但实际可能更多，所以无法确定需要多少票。`;
}

export function formatSupport({ have, of, unit, guessed }: ShownSupport): string {
  if (guessed) return `${have} 票`;
  if (unit === "weight") return `权重 ${have}/${of}`;
  if (unit === "groups" && of === 1) return have === 1 ? "过半的权重" : "不过半的权重";
  return unit === "votes" ? `${have}/${of}` : `${have}/${of} 组`;
}

/** "1/3 票" would read as a third of the votes. */
export function formatShare({ have, of, unit, guessed }: ShownSupport): string {
  if (unit === "weight") return `权重 ${have}（共 ${of}）`;
  const noun = unit === "votes" ? "票" : "组";
  return guessed ? `${have} 票` : `${have} ${noun}（共 ${of} ${noun}）`;
}

/** Such as "在 3 票中只有 1 票". It follows its subject. */
export function formatShortfall({ have, of, unit, guessed }: Support): string {
  if (unit === "groups" && of === 1) return "权重不足";
  const noun = unit === "votes" ? "票" : "组";
  return guessed ? `只有 ${have} 票` : `在 ${of} ${noun}中只有 ${have} ${noun}`;
}

export function formatNeededSupport(support: Support): string {
  if (support.guessed) return `至少 ${support.need} 票`;
  return formatSupport({ ...support, have: support.need });
}

export function duration(ms: number): string {
  return formatDuration(ms, "秒");
}

export function durationSpan(ms: Span): string {
  return formatDurationSpan(ms, "秒");
}
