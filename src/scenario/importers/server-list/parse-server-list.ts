import type { ErrorCode } from "../../../errors/error-codes.ts";
import { InputError } from "../../../errors/input-error.ts";
import { quote } from "../../../errors/quote-value.ts";
import { rowFromCells } from "../../../formats/text-table-rows.ts";
import { positionAt } from "../../../text/line-and-column.ts";
import type { Description } from "../../model/description.ts";
import { sidFromName } from "../../model/server-names.ts";
import { statusWords } from "../../model/server-states.ts";
import { detectTupleOrder, recordAssumedOrder, tupleOrderErrorCode } from "../../parse-values/parse-vote-tuples.ts";
import { tableToDescription } from "../table/rows-to-servers.ts";
import { parseServerEntry, type ServerEntry } from "./parse-server-entry.ts";

const scenarioSyntax = /[{}[\]]|^[^\S\n]*servers["']?\s*[:=]/m;
export const maxLength = 100_000;

/** Most reliable first. */
const separators = [/\n/, /[\n;]/, /[\n;。]|\.(?=\s|$)/, /[\n;,、]|\s(?:and|和|以及)\s/] as const;

interface ListFragment {
  readonly text: string;
  readonly at: number;
}

interface ParsedFragment extends ListFragment {
  readonly phrase: ServerEntry;
}

/**
 * Reads `S1 (1, 8), S2 (2, 8) leader` or `myid=1 zxid=8; myid=2 zxid=8 down`, with an optional title. Returns undefined
 * for other input, and throws an InputError if a part of such a list cannot be parsed.
 */
export function readServerList(text: string, file: string): Description | undefined {
  if (text.length > maxLength) return undefined;
  const plain = text.normalize("NFKC");
  if (scenarioSyntax.test(plain)) return undefined;
  const candidateSplits = [
    ...separators.map((separator) => splitAtSeparator(plain, separator)),
    splitBeforeNames(plain),
  ]
    .map(parseFragments)
    .filter((reading) => reading !== undefined);
  const entries =
    candidateSplits.find((reading) => reading.every(({ phrase }) => !phrase.unknown)) ?? candidateSplits[0];
  const [first] = entries ?? [];
  if (!entries || !first) return undefined;
  const refusal = (at: number, fault: ErrorCode) => new InputError([{ file, ...positionAt(plain, at), fault }]);
  const unclearEntry = entries.find(({ phrase }) => phrase.unknown);
  if (unclearEntry?.phrase.unknown) {
    const { text: found, at } = unclearEntry.phrase.unknown;
    throw refusal(unclearEntry.at + at, ["expected", ["oneOf", statusWords], ["written", quote(found)]]);
  }
  const entriesWithVotes = entries.map(({ phrase }) => phrase).filter(({ numbers }) => numbers.length > 0);
  const sids = entriesWithVotes.map(({ values }) => sidFromName(values.get("sid") ?? "") ?? "");
  const order = detectTupleOrder(
    entriesWithVotes.map(({ numbers }) => numbers),
    sids,
  );
  if (!order) throw refusal(first.at, tupleOrderErrorCode(first.text));
  const lines = entries.map(({ phrase: { values, numbers } }) => {
    const voted = numbers.flatMap((one, at) => (order[at] && order[at] !== "sid" ? [[order[at], one] as const] : []));
    return new Map<string, string>([...values, ...voted]);
  });
  const names = [...new Set(lines.flatMap((line) => [...line.keys()]))];
  const rows = lines.map((line, index) => {
    const cells = names.map((name) => line.get(name) ?? "");
    return rowFromCells(plain, entries[index]?.at ?? first.at, cells);
  });
  const description = tableToDescription({ header: rowFromCells(plain, first.at, names), rows }, file);
  return recordAssumedOrder(description, entriesWithVotes[0]?.numbers ?? [], order);
}

function splitAtSeparator(text: string, separator: RegExp): readonly ListFragment[] {
  const parts: ListFragment[] = [];
  let begin = 0;
  for (const { 0: found, index } of text.matchAll(new RegExp(String.raw`\([^()\n]*\)|${separator.source}`, "giu"))) {
    if (found.startsWith("(")) continue;
    parts.push({ text: text.slice(begin, index), at: begin });
    begin = index + found.length;
  }
  return [...parts, { text: text.slice(begin), at: begin }];
}

/** Matches the first server name in a list, such as `sid=1`, and captures its prefix (`sid`). */
const firstName = /^(?:[^\n\d:]*[:\n])?\W*?(?:(\p{L}{1,20})[\s_=:#-]*\d|[a-j](?=\s*[(:=]))/iu;

/** For input such as `sid=1, zxid=8, sid=2, zxid=8`. */
function splitBeforeNames(text: string): readonly ListFragment[] {
  const [first, word] = firstName.exec(text) ?? [];
  if (first === undefined) return [];
  const name = word === undefined ? String.raw`[a-j]\s*[(:=]` : String.raw`${word}[\s_=:#-]*\d`;
  // With separators, an item may have a word before the name: `S1 (1, 8), leader S2 (2, 8)`.
  const hasSeparators = /[,;、]/.test(text.replace(/\([^()]*\)/g, ""));
  const before = hasSeparators ? String.raw`(?<=^|[,;、:)\n]\s*|\d\s+|\sand\s+)` : String.raw`(?<![\p{L}\d])`;
  // The lookahead is only for speed.
  const begins = [...text.matchAll(new RegExp(`(?=${name})${before}${name}`, "giu"))].map(({ index }) => index);
  const ends = [0, ...begins.slice(1), text.length];
  return begins.map((_, index) => ({ text: text.slice(ends[index], ends[index + 1]), at: ends[index] ?? 0 }));
}

/** Returns undefined if too few items look like servers. */
function parseFragments(parts: readonly ListFragment[]): readonly ParsedFragment[] | undefined {
  const all = parts.flatMap(({ text, at }): readonly ListFragment[] => {
    const indent = text.length - text.trimStart().length;
    return text.trim() === "" ? [] : [{ text: text.trim(), at: at + indent }];
  });
  const [first] = all;
  const entries: (ListFragment & { readonly phrase: ServerEntry | undefined })[] = [];
  for (const part of all) {
    const phrase = parseServerEntry(part.text);
    // Only the first item may be a title such as `Servers:`.
    if (!phrase && entries.length > 0) return undefined;
    entries.push({ ...part, phrase });
  }
  if (first && (!entries[0]?.phrase || entries[0].phrase.unknown)) entries.splice(0, 1, ...withoutTitle(first));
  const servers = entries.flatMap(({ phrase, ...part }) => (phrase ? [{ ...part, phrase }] : []));
  const clear = servers.filter(
    ({ phrase }) => !phrase.unknown && (phrase.values.has("zxid") || phrase.numbers.length > 0),
  );
  const isList = servers.length > 1 && servers.length === entries.length && clear.length * 2 >= servers.length;
  return isList ? servers : undefined;
}

/** `Servers: S1 (1, 8)` is parsed as `S1 (1, 8)`. An item without digits is only a title. */
function withoutTitle(part: ListFragment): readonly (ListFragment & { readonly phrase: ServerEntry | undefined })[] {
  if (!/\d/.test(part.text)) return [];
  const [title = ""] = /^[^\d:]*:\s*/.exec(part.text) ?? [];
  const text = part.text.slice(title.length);
  return [{ text, at: part.at + title.length, phrase: parseServerEntry(text) }];
}
