/** Names the zxids and epochs that sentences give beside a list of servers, if the list does not have them. */
import { type Description, serversIn } from "../../scenario/model/description.ts";
import { findNotice, mergeNotices, type SkippedSentence } from "../../scenario/model/import-notice.ts";
import { epochOf, parseZxid } from "../../zxid.ts";
import { createQuoter } from "./as-written.ts";
import { notUnderstoodError } from "./sentence-errors.ts";
import {
  boundaryPatterns,
  listLines,
  maxProseLength,
  maxSentenceLength,
  type Prose,
  readSentence,
  type Sentence,
  splitAtBoundaries,
  type TextFragment,
} from "./sentences.ts";
import type { ValueFact } from "./value-flags.ts";

/** @param otherText the input without the table's rows, and without the sentences of `prose` */
export function noteSkippedValues(list: Description, otherText: string, prose: Prose): Description {
  const unread = findNotice(list.notices, "unread-fields")?.unread ?? [];
  const quotedRows = unread.map(({ text = "" }) => withoutSpaces(text.normalize("NFKC")));
  const sentences = [...prose.sentences, ...findOtherSentences(list, otherText, prose)]
    .sort((a, b) => a.at - b.at)
    .flatMap((sentence): SkippedSentence[] => {
      const flags = listValueFacts(sentence).flatMap((fact) => (isInList(fact, list) ? [] : fact.says));
      if (flags.length === 0 || quotedRows.some((row) => row.includes(withoutSpaces(sentence.text)))) return [];
      return [{ text: prose.asWritten(sentence), at: sentence.at, flags }];
    });
  if (sentences.length === 0) return list;
  return { ...list, notices: mergeNotices(list.notices, [{ kind: "skipped-values", sentences }]) };
}

/** The importer of HTML reads only the table. */
export function noteValuesBesideHtml(table: Description, html: string, file: string): Description {
  const written = html.replace(/<table\b[\s\S]*?(?:<\/table>|$)|<[^<>]*>/gi, "\n");
  if (!/<table\b/i.test(html) || written.length > maxProseLength) return table;
  const text = written.normalize("NFKC");
  const sentences = readSentencesWithNumbers({ text, at: 0 });
  return noteSkippedValues(table, "", { text, file, sentences, asWritten: createQuoter(written) });
}

const withoutSpaces = (text: string) => text.replace(/\s/g, "");

/** Throws an InputError if a table has taken "All zxids are 8." for the row of S8. */
function findOtherSentences({ tableLines }: Description, text: string, prose: Prose): Sentence[] {
  if (!tableLines) return [];
  const lines = listLines(text);
  // The entries of a free-form list are still in `text`, but the header of a table is not.
  const [firstLine = 1] = tableLines;
  const hasHeader = lines[firstLine - 1]?.text.trim() === "";
  return lines.flatMap((line, index) => {
    if (!tableLines.has(index + 1)) return readSentencesWithNumbers(line);
    const isOneCell = hasHeader && !/[,;|\t]/.test(line.text) && line.text.match(/\d+/g)?.length === 1;
    const misread = isOneCell && readSentencesWithNumbers(line).find((row) => listValueFacts(row).length > 0);
    if (misread) throw notUnderstoodError(misread, prose);
    return [];
  });
}

function readSentencesWithNumbers({ text, at }: TextFragment): Sentence[] {
  return splitAtBoundaries(text, at, boundaryPatterns.sentence)
    .filter((part) => part.text.length <= maxSentenceLength && /\d/.test(part.text))
    .map(readSentence);
}

function listValueFacts({ parsed }: Sentence): ValueFact[] {
  return parsed.facts.filter((fact) => fact.says === "zxid" || fact.says === "epoch");
}

function isInList({ says, of, values }: ValueFact, list: Description): boolean {
  const servers = serversIn(list.data);
  const meant = of.length > 0 ? of.map((sid) => servers.find((server) => Number(server.sid) === sid)) : servers;
  if (values.length > 1 && values.length !== meant.length) return false;
  return meant.every((server, index) => {
    const zxid = parseZxid(server?.zxid);
    const epoch = server?.epoch ?? (typeof zxid === "bigint" ? epochOf(zxid) : undefined);
    return String(says === "zxid" ? zxid : epoch) === String(values[index] ?? values[0]);
  });
}
