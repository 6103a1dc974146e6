/**
 * Under a heading that says who runs, leads or votes, a value that is not understood could pick the leader. So it is
 * refused, unless it cannot set a server apart:
 *
 *   alive: ja, ja, nein    refused
 *   alive: ja, ja, ja      the same for all servers
 *   leader: S1, S1, S1     refused, because it sets S1 apart
 *   alive: yes, n/a, yes   no value
 *   up: 3d, 4d, 1h         a measurement, and not an answer
 */

import type { ErrorCode } from "../../errors/error-codes.ts";
import { quote } from "../../errors/quote-value.ts";
import { sidFromName } from "../model/server-names.ts";
import { parseStatusCell, parseStatusWords, type ReportedStatus, statusWords } from "../model/server-states.ts";
import { isUnknown } from "./cell-values.ts";
import { type FailureColumn, isFailureColumn, readFailureColumn } from "./failure-column.ts";
import { isStatusColumn } from "./server-fields.ts";
import { type Column, isWholeName, matchColumnName } from "./table-column-names.ts";

export interface UnclearValue {
  readonly row: number;
  readonly fault: ErrorCode;
}

/**
 * Returns the first such value of a column, or of one field of all servers.
 * @param statuses what the input is understood to say of each server. Where that answers the question, the cell is not needed.
 */
export function findUnclearValue(
  heading: string,
  cells: readonly string[],
  statuses: readonly ReportedStatus[],
): UnclearValue | undefined {
  const column = matchColumnName(heading)?.column;
  if (!isWholeName(heading) || treatsAllAlike(column, cells)) return undefined;

  const findFirst = (answers: readonly unknown[], words: readonly string[], isSettled: IsSettled) => {
    const row = cells.findIndex((text, at) => !answers[at] && !isUnknown(text) && !isSettled(statuses[at] ?? {}));
    const fault: ErrorCode = ["expected", ["oneOf", words], ["written", quote(cells[row] ?? "")]];
    return row === -1 ? undefined : { row, fault };
  };

  if (isFailureColumn(column)) {
    if (areMeasurements(column, cells)) return undefined;
    const answers = readFailureColumn(column, cells).map(({ value }) => value);
    // A column that is read can overrule the state "up", so an odd cell in it matters even then.
    const isRead = answers.some((answer) => answer !== undefined);
    return findFirst(answers, ["yes", "no"], isRead ? isDown : isUpOrDown);
  }
  if (column === "role" || column === "type") {
    const states = cells.map(parseStatusWords);
    if (/stat|[状狀][态態]/i.test(heading)) return findFirst(states, statusWords, isUpOrDown);
    // A machine has a type and a role too, such as "vm" or "worker".
    return states.some((state) => state !== undefined) ? findFirst(states, statusWords, hasRoleOrIsDown) : undefined;
  }
  if (!isStatusColumn(column) || areVotes(column, cells)) return undefined;
  const answers = cells.map((text) => parseStatusCell(column, text));
  return findFirst(answers, ["yes", "no"], hasRoleOrIsDown);
}

type IsSettled = (status: ReportedStatus) => boolean;

const isDown: IsSettled = (status) => status.isDown === true;
const isUpOrDown: IsSettled = (status) => status.isDown !== undefined;
const hasRoleOrIsDown: IsSettled = (status) => status.role !== undefined || isDown(status);

/** Whether the cells are equal, and do not name a server. Under "leader", any text may be the name of a host. */
function treatsAllAlike(column: Column | undefined, cells: readonly string[]): boolean {
  const [first = ""] = cells;
  if (cells.some((text) => text !== first)) return false;
  if (first === "0" || column === "role" || column === "type") return true;
  return column !== "isLeader" && sidFromName(first) === undefined;
}

/** Counts of crashes, or uptimes. But under "failed", a date or a time may say when the server went down. */
function areMeasurements(column: FailureColumn, cells: readonly string[]): boolean {
  const measurement = column === "isUp" ? /^\d/ : /^\d+(?![\d:/年月点-])/;
  return cells.every((text) => isUnknown(text) || measurement.test(text));
}

/**
 * Under "voting", servers are what each row votes for. But 0 and 1 alone may mean no and yes.
 * Under "leader", they are votes only if they differ.
 */
function areVotes(column: Column, cells: readonly string[]): boolean {
  const given = cells.filter((text) => !isUnknown(text));
  if (given.some((text) => sidFromName(text) === undefined)) return false;
  if (given.every((text) => /^[01]$/.test(text))) return false;
  return column === "isVoter" || (column === "isLeader" && new Set(given).size > 1);
}
