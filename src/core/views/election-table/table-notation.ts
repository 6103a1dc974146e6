import type { ZooKeeperView } from "../../trace/trace-view.ts";
import { chooseElectionTableNotation, type ElectionTableNotation } from "../notation.ts";
import { findRowsOfAllSteps } from "./build-rows.ts";
import { addDataRows, doEpochsCompete } from "./data-rows.ts";
import { type Row, votesIn, zxidsIn } from "./row.ts";
import { findSteps } from "./select-steps.ts";

/**
 * The one notation of a run: for its table, its slide, its page and the short explanation. `shown` are the rows that are
 * printed, if they may not be all.
 */
export function chooseTableNotation(view: ZooKeeperView, shown?: readonly Row[]): ElectionTableNotation {
  const rows = findRowsOfAllSteps(view).flatMap((step) => step.rows);
  if (view.trace.header.source === "log") return chooseElectionTableNotation(view, (shown ?? rows).map(votesIn));
  const withData = addDataRows(findSteps(view), view).flatMap((step) => step.rows);
  const zxids = [...withData, ...(shown ?? [])].flatMap(zxidsIn);
  const { split } = chooseElectionTableNotation(view, rows.map(votesIn), zxids);
  return { split, withEpoch: false, hasEpochRows: doEpochsCompete(view) };
}

/** For text without rows, where a vote must carry its epoch itself. */
export function chooseSentenceNotation(view: ZooKeeperView): ElectionTableNotation {
  const { split, withEpoch, hasEpochRows = false } = chooseTableNotation(view);
  return { split, withEpoch: withEpoch || hasEpochRows };
}
