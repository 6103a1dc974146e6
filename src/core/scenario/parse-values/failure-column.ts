/**
 * Reads a column that says who failed, or the same field of each server in YAML or JSON. What a mark means depends on
 * the other cells:
 *
 *   failed: (empty), (empty), x    the third server is down
 *   failed: no, n/a, yes (disk)    the third server is down, and a note quotes the last two cells
 *   failed: ✓, ✓, ✗                either mark could mean the failure, so `unclear-values.ts` refuses the column
 *   failed: 0, 1, 4                counts, which say nothing about the present
 */

import type { CellDoubt, UnclearCell } from "../model/import-notice.ts";
import { parseStatusCell } from "../model/server-states.ts";
import { findAnswer } from "./labels.ts";
import type { Column } from "./table-column-names.ts";

/** Headed by a word such as "failed", or by one such as "alive". */
export type FailureColumn = "isDown" | "isUp";

export function isFailureColumn(column: Column | undefined): column is FailureColumn {
  return column === "isDown" || column === "isUp";
}

export interface Answer {
  /** The cell in words that `parseStatusCell` knows. Undefined if the cell says nothing about its server. */
  readonly value: string | undefined;
  readonly unclear?: Pick<UnclearCell, "text" | "doubt">;
}

/** False for counts and dates, and for a column "running" that lists programs. */
export function saysWhoFailed(column: FailureColumn, cells: readonly string[]): boolean {
  const given = cells.map((cell) => splitCell(column, cell).answer).filter((answer) => answer !== "");
  const areAllPlain = cells.every((cell) => cell !== "" && parseStatusCell(column, cell));
  if (areAllPlain || given.length === 0 || hasUnclearAliveMarks(column, cells)) return true;

  // Next to other numbers, 0 and 1 are no answers.
  const hasOtherNumbers = cells.some((cell) => /\d/.test(cell) && !parseStatusCell(column, cell));
  const answers = hasOtherNumbers ? given.filter((answer) => !/\d/.test(answer)) : given;
  if (column === "isUp") return answers.some((answer) => meansDown(column, answer) === false);
  return !hasOtherNumbers || answers.some((answer) => failureMark.test(answer) || meansDown(column, answer));
}

export function readFailureColumn(column: FailureColumn, cells: readonly string[]): Answer[] {
  if (hasUnclearAliveMarks(column, cells))
    return cells.map((text) => (text === "" ? { value: undefined } : leaveUnread(text, "unknown")));
  const answers = cells.map((cell) => splitCell(column, cell).answer);
  const emptyCell = column === "isUp" ? readEmptyUnderAlive(answers) : { value: undefined };
  const markDoubt = findMarkDoubt(answers);
  return cells.map((text): Answer => {
    const { answer, hasRemark } = splitCell(column, text);
    if (answer === "" || (column === "isUp" && answer === "*")) return emptyCell;
    let value = answer;
    if (column === "isDown" && isMark(answer)) {
      const isPlainTick = answer === tick && markDoubt !== "mixedMarks";
      if (markDoubt && !isPlainTick) return leaveUnread(text, "unknown");
      if (failureMark.test(answer)) value = "yes";
    }
    const isDown = meansDown(column, value);
    if (isDown === undefined) return leaveUnread(text, "unknown");
    if (!hasRemark) return { value };
    return { value, unclear: { text, doubt: isDown ? "readAsDown" : "readAsUp" } };
  });
}

/** Whether each cell is clear by itself, as yes and no are. Otherwise the column has "loose" marks. */
export function isPlainColumn(column: FailureColumn, cells: readonly string[]): boolean {
  if (!cells.every((text) => parseStatusCell(column, text))) return false;
  return readFailureColumn(column, cells).every(({ unclear }) => !unclear);
}

function leaveUnread(text: string, doubt: CellDoubt): Answer {
  return { value: undefined, unclear: { text, doubt } };
}

/** Undefined if the text is not understood. */
export function meansDown(column: FailureColumn, text: string | undefined): boolean | undefined {
  return text === undefined ? undefined : parseStatusCell(column, text)?.isDown;
}

function splitCell(column: FailureColumn, cell: string): { answer: string; hasRemark: boolean } {
  const text = cell.normalize("NFKC").trim();
  const start = findAnswer(text);
  // `1:30` is a time, and `crashed, now up` is one state.
  const hasRemark = start !== undefined && !/\d/.test(start) && !parseStatusCell(column, text);
  return { answer: unifyMark(hasRemark ? start.trim() : text), hasRemark };
}

const tick = "✓";
const cross = "×";

/** Other symbols, such as 🟢 or ○, may well mark the healthy servers. */
const failureMark = /^[×✓*★●•■+†💀☠🔴]$/u;

/** Gives all crosses one form, and all ticks. An empty checkbox is an empty cell. */
function unifyMark(written: string): string {
  // An emoji may end with an invisible variation selector.
  const text = written.replace(/[\ufe0e\ufe0f]$/, "");
  if (/^(?:[x✗✘✕✖❌❎☒]|\[x\])$/iu.test(text)) return cross;
  if (/^[✔✅√☑]$/u.test(text)) return tick;
  return /^(?:[☐□]|\[ ?\])$/u.test(text) ? "" : text;
}

/** One symbol, or the letter x or o. */
export function isMark(text: string): boolean {
  const mark = unifyMark(text);
  return failureMark.test(mark) || /^[\p{So}o]$/iu.test(mark);
}

/** Under "failed", a mark means yes only if it is what sets some servers apart. A cross can also mean no. */
function findMarkDoubt(answers: readonly string[]): "mixedMarks" | "markBesideYes" | "yesOrNo" | undefined {
  const marks = new Set(answers.filter(isMark));
  // Next to ticks, a star is a placeholder or a footnote.
  if (marks.has(tick)) marks.delete("*");
  if (marks.size > 1) return "mixedMarks";
  if (answers.some((answer) => meansDown("isDown", answer))) return "markBesideYes";
  return answers.every(isMark) ? "yesOrNo" : undefined;
}

/** Under "alive", a cross among empty cells may tick a server or cross it out. */
function hasUnclearAliveMarks(column: FailureColumn, cells: readonly string[]): boolean {
  if (column !== "isUp" || !cells.includes("")) return false;
  return cells.every((text) => text === "" || (isMark(text) && unifyMark(text) !== tick));
}

/** Under "alive", an empty cell means no, unless other cells say no explicitly. */
function readEmptyUnderAlive(answers: readonly string[]): Answer {
  const given = answers.filter((answer) => answer !== "");
  if (given.length === 0) return { value: undefined };
  return given.some((answer) => meansDown("isUp", answer)) ? leaveUnread("", "emptyBesideNo") : { value: "no" };
}
