/** Votes as articles print them: the numbers of a server in brackets, `(1, 8)` or `（1，8，1）`, and above them perhaps what each is. */

import type { ErrorCode } from "../../errors/error-codes.ts";
import { quote } from "../../errors/quote.ts";
import type { Cell, Row } from "../../parsers/table-rows.ts";
import type { Description } from "../model/description.ts";
import { mergeNotices } from "../model/notice.ts";
import { sidFromName } from "../model/server-names.ts";
import { type Column, matchColumnName } from "./field-names.ts";

/** A number of a vote: a zxid may have its epoch before it. */
export const voteNumberPattern = String.raw`(?:0x[\da-f]+|\d+(?::\d+)?)`;
const open = String.raw`[(<⟨[]\s*`;
const close = String.raw`\s*[)>⟩\]]`;

/** Two or three numbers in brackets, in a text with plain signs. */
export const votePattern = new RegExp(
  `${open}(${voteNumberPattern}(?:\\s*[,、]\\s*${voteNumberPattern}){1,2})${close}`,
  "giu",
);
const alone = new RegExp(`^${votePattern.source}$`, "iu");

/** Names in brackets: `(EPOCH, ZXID, SID)`. */
export const headingPattern = /[(<⟨[]([^()<>⟨⟩[\]\d]+(?:[,、][^()<>⟨⟩[\]\d]+){1,2})[)>⟩\]]/gu;

/** The numbers of a vote that is all there is in the text. */
export function parseVoteTuple(text: string): readonly string[] | undefined {
  return alone.exec(text.normalize("NFKC").trim())?.[1]?.split(/\s*[,、]\s*/);
}

/** What the numbers below are, where the text says it in brackets: `vote (myid, ZXID)`. */
export function parseTupleHeading(text: string): readonly Column[] | undefined {
  for (const [, names = ""] of text.normalize("NFKC").matchAll(headingPattern)) {
    const columns = names.split(/[,、]/).map((name) => matchColumnName(name.trim())?.column);
    const known = columns.filter((column) => column !== undefined);
    if (known.length === columns.length && known.includes("zxid")) return known;
  }
  return undefined;
}

/** Votes in the orders that articles have. */
const usual: readonly (readonly Column[])[] = [
  ["sid", "zxid"],
  ["zxid", "sid"],
  ["epoch", "zxid", "sid"],
  ["sid", "zxid", "epoch"],
];

/**
 * What each number of the votes is: as their heading says, else told by where the sids stand. Undefined where that is not clear.
 *
 * @param sids of the servers whose votes these are; without them the numbers must tell the servers apart
 */
export function detectTupleOrder(
  votes: readonly (readonly string[])[],
  sids: readonly string[] | undefined,
  heading?: readonly Column[],
): readonly Column[] | undefined {
  const fitting = (heading ? [heading] : usual).filter((order) => {
    const at = order.indexOf("sid");
    if (!votes.every(({ length }) => length === order.length)) return false;
    if (sids) return at === -1 ? heading !== undefined : votes.every((vote, index) => vote[at] === sids[index]);
    return at !== -1 && new Set(votes.map((vote) => vote[at])).size === votes.length;
  });
  const [first, second] = fitting;
  // With sids, two orders that fit say the same.
  if (sids || !second) return first;
  if (first?.length !== 2 || first[0] !== "sid") return undefined;
  // Of pairs alone the sids count from 1, or else stand first, as this program writes them, too.
  const counted = fitting.find((order) => {
    const own = votes.map((vote) => Number(vote[order.indexOf("sid")]));
    return own.every((sid) => sid >= 1 && sid <= own.length);
  });
  return counted ?? first;
}

/** Adds a notice of how votes of three numbers were read, for input that has no heading above them. */
export function recordAssumedOrder(
  description: Description,
  vote: readonly string[],
  order: readonly Column[],
): Description {
  if (order.length !== 3) return description;
  const notice = { kind: "assumed-vote-order", vote: `(${vote.join(", ")})`, order: `(${order.join(", ")})` } as const;
  return { ...description, notices: mergeNotices(description.notices, [notice]) };
}

/** Of a text with votes for which there is no such order. */
export function tupleOrderErrorCode(found: string): ErrorCode {
  return ["expected", ["columnNames", "(epoch, zxid, sid)"], ["written", quote(found)]];
}

interface Columns {
  readonly header: Row;
  readonly rows: readonly Row[];
}

/** The same table with a column for each number in a column of votes, where it has no such column yet. */
export function expandVoteColumns<Table extends Columns>(table: Table, sidAt: number): Table {
  const { header, rows } = table;
  const known = header.cells.map(({ text }) => matchColumnName(text)?.column);
  const textAt = (row: Row, at: number) => row.cells[at]?.text ?? "";
  for (const [at, cell] of header.cells.entries()) {
    const heading = parseTupleHeading(cell.text);
    // `(1, 3)` under the name zxid is write 3 of epoch 1.
    const isZxid = known[at] === "zxid" && !heading;
    if (sidAt === -1 || at === sidAt || (known.includes("zxid") && known.indexOf("zxid") !== at) || isZxid) continue;
    const given = rows.filter((row) => textAt(row, at) !== "");
    const votes = given.flatMap((row) => [parseVoteTuple(textAt(row, at)) ?? []]);
    const sids = given.map((row) => sidFromName(textAt(row, sidAt)) ?? "");
    const order = votes.length > 0 && detectTupleOrder(votes, sids, heading);
    if (!order) continue;
    const added = order.flatMap((column, index) =>
      known.includes(column) && column !== known[at] ? [] : [{ column, index }],
    );
    const spread = (row: Row, textOf: (one: (typeof added)[number]) => string): Row => {
      const { line, column } = row.cells[at] ?? { line: row.line, column: 1 };
      const cells = added.map((one): Cell => ({ text: textOf(one), line, column }));
      return { ...row, cells: row.cells.toSpliced(at, 1, ...cells) };
    };
    return {
      ...table,
      header: spread(header, ({ column }) => column),
      rows: rows.map((row) =>
        row.cells.length > at ? spread(row, ({ index }) => parseVoteTuple(textAt(row, at))?.[index] ?? "") : row,
      ),
    };
  }
  return table;
}
