/** The texts that cannot say whether a server runs. Whatever is not listed here is read or refused. */

import { suggestsOtherStatus } from "../../scenario/model/server-states.ts";
import { withoutMarks } from "../../scenario/parse-values/labels.ts";
import { readRemark } from "../../scenario/parse-values/remarks.ts";

const unit =
  "(?:ms|s|sec|m|min|h|d|w|y|(?:second|minute|hour|day|week|time)s?|[kmgt]i?b?|[ap]m)(?![a-z])|" +
  "毫?秒|分[钟鐘]?|小[时時]|天|次";
/** `8`, `0x1f`, `3.8.4`, `1,024 MB` or `3d 4h` */
const number = new RegExp(String.raw`(?:(?:0x[\da-f]+|\d+(?:[.,:]\d+)*) ?(?:${unit})? ?)+`, "gi");
const yesOrNo = /^(?:[01](?:\.0+)?|(?:0|100) ?%)$/;
/** As in `READY 0/1`, but not in a date. */
const share = /(?<![\d./])\d+\/\d+(?![\d/])/;

/** True for equal cells, measurements, addresses, versions and dates. But 0 and 1, or `0/1`, may mean no and yes. */
export function differOnlyInNumbers(cells: readonly string[]): boolean {
  if (new Set(cells).size < 2) return true;
  if (cells.every((text) => yesOrNo.test(text)) || cells.some((text) => share.test(text))) return false;
  return new Set(cells.map((text) => text.replace(number, "0"))).size === 1;
}

/** As Docker and Kubernetes print them. A number without a unit belongs to a name, as in `online-1`. */
const uptime = new RegExp(String.raw`(?<!\d)\d+ ?(?:months?|years?|${unit})|about an? \w+|${share.source}`, "gi");

/** `Running` or `Up 3 hours` */
export function saysUp(text: string): boolean {
  return readRemark(text.replace(uptime, " ").trim()).status?.isDown === false;
}

/** `east` or `Ubuntu 24.04 (LTS)`, but not `east (powered off)` or `east 🔴`. */
export function isPlainText(text: string): boolean {
  const hasMark = text.split(/\s+/).some((word) => withoutMarks(word) === "");
  return !hasMark && !suggestsOtherStatus(text, {});
}

/** A note about the leader counts too, because voting decides who leads. */
export function isAboutVoting(note: string): boolean {
  return /vot(?:e|ing)|ballot|elect(?!r)|quorum|observ|learner|lead|read.?only|[领領][导導]|票|表[决決]|[选選][举舉]|[观觀]察|只[读讀]/i.test(
    note,
  );
}

const dataWords = [
  "(?:new|old|fresh|high|low|larg|small)e(?:r|st)|latest|most|recent|max|stale|behind|ahead|lag(?:s|ging)?",
  "up to date|in sync|synced|data|zxid|(?:my|s|server )?id|has|is|the|slightly",
];
const chineseDataWords =
  "[最较較][新旧舊大小高低全]|落[后後]|[滞滯][后後]|已同步|[数數][据據]|[编編][号號]|稍微?|略|的";
const dataWord = new RegExp(`(?<![a-z])(?:${dataWords.join("|")})(?![a-z])|${chineseDataWords}`, "gi");

/** `newest`, `(has the latest data)`, `← 数据最新` or `highest myid` */
export function isAboutData(remark: string): boolean {
  const rest = remark.normalize("NFKC").replace(dataWord, "");
  return remark.search(dataWord) !== -1 && /^[\s()[\]【】,.。!#/<←-]*$/.test(rest);
}
