import { duration, padBeforeChinese, servers } from "./grammar.zh-CN.ts";
import type { RepetitionMessages } from "./repetition.en.ts";

export const messages: RepetitionMessages = {
  resendsForever: (ms, sids, isPast = false) =>
    isPast
      ? `当时同样的选票大约每 ${padBeforeChinese(duration(ms))}重发一次，${servers(sids)} 一直没能确定 Leader。`
      : `同样的选票大约每 ${padBeforeChinese(duration(ms))}重发一次，没有尽头，${servers(sids)} 始终无法确定 Leader。`,
};
