import type { ErrorCode } from "../../errors/error-codes.ts";
import { quote } from "../../errors/quote-value.ts";
import type { Cell, Row } from "../../formats/tables.ts";
import type { Description } from "../model/description.ts";
import { mergeNotices } from "../model/import-notice.ts";
import { sidFromName } from "../model/server-names.ts";
import { parseCellValue } from "./cell-values.ts";
import { type Column, matchColumnName } from "./table-column-names.ts";

export const voteNumberPattern = String.raw`(?:0x[\da-f]+|\d+(?::\d+)?)`;
const open = String.raw`[(<⟨[]\s*`;
const close = String.raw`\s*[)>⟩\]]`;

/** Two or three numbers in brackets. The text must be NFKC-normalized. */
export const votePattern = new RegExp(
  `${open}(${voteNumberPattern}(?:\\s*[,、]\\s*${voteNumberPattern}){1,2})${close}`,
  "giu",
);
const singleVote = new RegExp(`^${votePattern.source}$`, "iu");

const inHeading = String.raw`[^()<>⟨⟩[\]\d]`;
/** Names the numbers of a vote: `(EPOCH, ZXID, SID)`. A lookahead finds the comma, so that only one comma is tried. */
export const headingPattern = new RegExp(
  String.raw`[(<⟨[](?=${inHeading}+[,、]${inHeading})(${inHeading}+)[)>⟩\]]`,
  "gu",
);

export function parseVoteTuple(text: string): readonly string[] | undefined {
  return singleVote.exec(text.normalize("NFKC").trim())?.[1]?.split(/\s*[,、]\s*/);
}

export function parseTupleHeading(text: string): readonly Column[] | undefined {
  for (const [, names = ""] of text.normalize("NFKC").matchAll(headingPattern)) {
    const columns = names.split(/[,、]/).map((name) => matchColumnName(name)?.column);
    const known = columns.filter((column) => column !== undefined);
    if (known.length === columns.length && known.includes("zxid")) return known;
  }
  return undefined;
}

/** As articles about ZooKeeper write them. */
const commonOrders: readonly (readonly Column[])[] = [
  ["sid", "zxid"],
  ["zxid", "sid"],
  ["epoch", "zxid", "sid"],
  ["sid", "zxid", "epoch"],
];

/**
 * Works out which number of the votes is the sid, the zxid or the epoch. Returns undefined if that is unclear.
 * @param sids the sid of each vote, if known. Otherwise the sid must be a number that differs in every vote.
 * @param heading the order that the input states
 */
export function detectTupleOrder(
  votes: readonly (readonly string[])[],
  sids: readonly (string | undefined)[] | undefined,
  heading?: readonly Column[],
): readonly Column[] | undefined {
  const fitting = (heading ? [heading] : commonOrders).filter((order) => {
    const at = order.indexOf("sid");
    if (!votes.every(({ length }) => length === order.length)) return false;
    if (sids) return at === -1 || votes.every((vote, index) => vote[at] === sids[index]);
    return at !== -1 && new Set(votes.map((vote) => vote[at])).size === votes.length;
  });
  const [first, second] = fitting;
  // If the sids are known, every candidate already agrees with them.
  if (sids || !second) return first;
  if (first?.length !== 2) return undefined;
  // The votes could be (sid, zxid) or (zxid, sid). Prefer the order that gives the sids 1, 2, 3 and so on.
  const orderWithSidsOneToN = fitting.find((order) => {
    const own = votes.map((vote) => Number(vote[order.indexOf("sid")]));
    return own.every((sid) => sid >= 1 && sid <= own.length);
  });
  return orderWithSidsOneToN ?? first;
}

/** Adds a note that says how votes with three numbers were read. */
export function recordAssumedOrder(
  description: Description,
  vote: readonly string[],
  order: readonly Column[],
): Description {
  if (order.length !== 3) return description;
  const notice = { kind: "assumed-vote-order", vote: `(${vote.join(", ")})`, order: `(${order.join(", ")})` } as const;
  return { ...description, notices: mergeNotices(description.notices, [notice]) };
}

export function tupleOrderErrorCode(found: string): ErrorCode {
  return ["expected", ["columnNames", "(epoch, zxid, sid)"], ["written", quote(found)]];
}

interface Columns {
  readonly header: Row;
  readonly rows: readonly Row[];
}

/** Splits a column of votes such as `(1, 8)` into the columns that the table does not have yet. */
export function expandVoteColumns<Table extends Columns>(table: Table, sidAt: number): Table {
  const { header, rows } = table;
  // A vote outranks a column such as "initial zxid".
  const matches = header.cells.map(({ text }) => matchColumnName(text));
  const known = matches.map((match, at) => (match?.isLoose && at !== sidAt ? undefined : match?.column));
  const textAt = (row: Row, at: number) => row.cells[at]?.text ?? "";
  for (const [at, cell] of header.cells.entries()) {
    const heading = parseTupleHeading(cell.text);
    // Under "zxid", `(1, 3)` only looks like a vote: it means epoch 1, counter 3.
    const isZxid = known[at] === "zxid" && !heading;
    if (at === sidAt || (known.includes("zxid") && known.indexOf("zxid") !== at) || isZxid) continue;
    const given = rows.filter((row) => textAt(row, at) !== "");
    const votes = given.flatMap((row) => [parseVoteTuple(textAt(row, at)) ?? []]);
    const sids = given.map((row) => sidFromName(textAt(row, sidAt)));
    const order = votes.length > 0 && detectTupleOrder(votes, sids, heading);
    if (!order) continue;
    const added = order.flatMap((column, index) =>
      known.includes(column) && column !== known[at] ? [] : [{ column, index }],
    );
    const splitVoteCell = (row: Row, textOf: (one: (typeof added)[number]) => string): Row => {
      const vote = row.cells[at] ?? { line: row.line, column: 1 };
      const cells = added.map((one): Cell => ({ ...vote, text: textOf(one) }));
      return { ...row, cells: row.cells.toSpliced(at, 1, ...cells) };
    };
    return {
      ...table,
      header: splitVoteCell(header, ({ column }) => column),
      rows: rows.map((row) =>
        row.cells.length > at ? splitVoteCell(row, ({ index }) => parseVoteTuple(textAt(row, at))?.[index] ?? "") : row,
      ),
    };
  }
  return table;
}

const pair = /^[(<⟨]\s*(\d+)\s*[,:]\s*(\d+)\s*[)>⟩]$/;

/**
 * Converts the servers' zxids from bracket notation to plain zxids:
 * - `(1, 3)` normally means epoch 1, counter 3.
 * - If S1 has `(1, …)`, S2 has `(2, …)` and so on, the pairs mean (sid, zxid).
 * - Three numbers, such as `(1, 8, 3)`, are a vote with an epoch, a zxid and a sid.
 */
export function convertZxidPairs<Server extends Readonly<Record<string, unknown>>>(
  servers: readonly Server[],
): Server[] {
  const pairs = servers.map(({ zxid }) => (typeof zxid === "string" ? pair.exec(zxid) : null));
  const areVotes = servers.length > 1 && pairs.every((found, at) => Number(found?.[1]) === servers[at]?.["sid"]);
  const triples = servers.flatMap(({ zxid }) => {
    const numbers = typeof zxid === "string" ? parseVoteTuple(zxid) : undefined;
    return numbers?.length === 3 ? [numbers] : [];
  });
  const sids = servers.map(({ sid }) => String(sid));
  const order = triples.length === servers.length ? detectTupleOrder(triples, sids) : undefined;
  if (order) {
    return servers.map((server, at) => {
      const numberOf = (field: "zxid" | "epoch") => parseCellValue(field, triples[at]?.[order.indexOf(field)] ?? "");
      return { epoch: numberOf("epoch"), ...server, zxid: numberOf("zxid") };
    });
  }
  return servers.map((server, at) => {
    const [, first, second = ""] = pairs[at] ?? [];
    if (first === undefined) return server;
    return { ...server, zxid: areVotes ? parseCellValue("zxid", second) : `${first}:${second}` };
  });
}
