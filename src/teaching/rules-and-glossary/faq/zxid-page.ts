/** Explains a zxid that the user has seen in a table or a log, such as `1:0` or `0x300000002`. */
import type { Language } from "../../../core/messages/languages.ts";
import { parseTypedZxid } from "../../../core/scenario/parse-values/cell-values.ts";
import { counterOf, epochOf, hexZxid, isEpochStart, pairZxid, parseZxid } from "../../../core/zxid.ts";
import { glossaryMessagesOf } from "../../translations.ts";
import { type Entry, getGlossaryEntry } from "../glossary-entries.ts";
import { buildPageForTerms, type FaqPage } from "./answer-page.ts";

/** Not a part of a time or an address, such as 12:00:00 or 10.0.0.1:0. */
const zxidInText = /(?<![\w:.])(?:0x[\da-f]+|\d+:\d+)(?![\w:])/i;

/** As in zoo.cfg's 2888:3888, or Docker's 2181:2181. */
const portPair = /^\d{4,5}:\d{4,5}$/;

/** The zxid, if the phrase is nothing else: `1:0`, or `zxid 1:0`. */
export function parseZxidTerm(phrase: string): bigint | undefined {
  const plain = phrase.normalize("NFKC").trim();
  if (portPair.test(plain)) return undefined;
  const text = plain.replace(/^zxid\s*=?\s*/i, "");
  // Without the word "zxid", `2181` may be a port, `3.8` a release, and `2-2` a split of the network.
  const zxid = parseZxid(text === plain ? text : parseTypedZxid(text));
  return typeof zxid === "bigint" ? zxid : undefined;
}

/** In a question, `2:2` may be a split of the network. Only a zxid such as `2:0` is unmistakable. */
export function findEpochStartIn(question: string): bigint | undefined {
  const [text] = zxidInText.exec(question.normalize("NFKC")) ?? [];
  const zxid = parseZxid(text);
  return typeof zxid === "bigint" && isEpochStart(zxid) ? zxid : undefined;
}

export function buildZxidPage(zxid: bigint, language: Language): FaqPage {
  const messages = glossaryMessagesOf(language);
  const entry: Entry = {
    ...getGlossaryEntry("zxid", messages, []),
    term: `zxid ${pairZxid(zxid)}`,
    text: describeZxid(zxid, language),
    names: [hexZxid(zxid)],
    ...(isEpochStart(zxid) && { command: "zk-elect simulate late-joiners-win" }),
  };
  return buildPageForTerms([entry], language);
}

function describeZxid(zxid: bigint, language: Language): string {
  const { zxids } = glossaryMessagesOf(language);
  if (zxid === 0n) return zxids.empty;
  return isEpochStart(zxid) ? zxids.epochStart(epochOf(zxid)) : zxids.write(epochOf(zxid), counterOf(zxid));
}
