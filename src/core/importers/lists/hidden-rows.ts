/**
 * Nothing proves that a password stays in its column:
 *
 *   sid zxid password
 *   2   my   secret      has lost its zxid, and still has three cells
 *   hunter2              has lost its sid too, and looks like a comment
 *
 * So from a heading that names a secret down, errors and notes quote only the headings and our own words for states.
 */

import { formatProblem, InputError, type InputLocation, unlessRefused } from "../../errors/input-error.ts";
import { hiddenText } from "../../errors/quote-value.ts";
import { htmlTablesToText } from "../../formats/tables.ts";
import type { Description } from "../../scenario/model/description.ts";
import type { ImportNotice, UnreadText } from "../../scenario/model/import-notice.ts";
import { statusWords } from "../../scenario/model/server-states.ts";
import { namesSecret } from "../../text/mask-secrets.ts";
import { findTable } from "./find-table.ts";
import { isComment } from "./grid.ts";

/** Hides the rows in the errors and notices of `read`, and in the errors that validation adds. Throws `read` if it is an error. */
export function hideRows(read: Description | InputError, text: string, file: string): Description {
  if (!(read instanceof InputError) && !read.tableLines) return read;
  const lines = (htmlTablesToText(text) ?? text).split("\n");
  const firstLine = lines.findIndex(hasSecretHeading) + 1;
  if (firstLine === 0) {
    if (read instanceof InputError) throw read;
    return read;
  }

  const isHidden = (line: number) => line >= firstLine;
  const headings = unlessRefused(() => findTable(lines.join("\n"), file))?.header.cells.map(({ text }) => text) ?? [];
  // The error about a second leader makes no sense without the word "leader".
  const quotable = [...headings, ...statusWords];
  const limitQuotes = <T extends InputLocation>(location: T): T =>
    isHidden(location.line ?? 0) ? { ...location, quotable } : location;
  if (read instanceof InputError) throw new InputError(read.faults.map(limitQuotes));

  const unevenLines = (read.unevenRows ?? []).map(({ line = 0 }) => line).filter(isHidden);
  const unevenRows = unevenLines.map((line) => lines[line - 1]).join("\n");
  const hideInNotice = (notice: ImportNotice): ImportNotice[] => {
    if (notice.kind === "unread-fields")
      return [{ ...notice, unread: notice.unread.map((unread) => hideLine(unread, lines, isHidden, file)) }];
    if (notice.kind !== "renamed-servers") return [notice];
    // Under `host`, `hunter2` is a valid name.
    const servers = notice.servers.filter(({ name }) => !unevenRows.includes(name));
    return servers.length > 0 ? [{ ...notice, servers }] : [];
  };
  return {
    ...read,
    faults: read.faults.map(limitQuotes),
    ...(read.notices && { notices: read.notices.flatMap(hideInNotice) }),
    place: (path, key) => limitQuotes(read.place(path, key)),
  };
}

/** Bad rows can keep a table from being found, so the line alone decides. A setting with `:` or `=` is masked elsewhere. */
function hasSecretHeading(line: string): boolean {
  if (isComment(line) || /[:=]/.test(line)) return false;
  const words = line.match(/[\p{L}\d][\p{L}\d_.-]*/gu) ?? [];
  return words.length > 1 && words.flatMap((word) => [word, ...word.split("-")]).some(namesSecret);
}

type LineTest = (line: number) => boolean;

/** Replaces a hidden text with its place, such as `servers.csv:4: ***`. A caller in JavaScript may give no file. */
function hideLine(unread: UnreadText, lines: readonly string[], isHidden: LineTest, file = "-"): UnreadText {
  if (unread.text === undefined) return unread;
  // The text of a skipped row has commas between its cells.
  const parts = unread.text.split(", ");
  const line = lines.findIndex((text) => parts.every((part) => text.includes(part))) + 1;
  // A text that is in no line as written may come from any line.
  if (!isHidden(line || lines.length)) return unread;
  const place = line > 0 ? { file: file.replace(/.*[/\\]/, ""), line } : {};
  return { ...unread, text: formatProblem({ ...place, message: hiddenText }) };
}
