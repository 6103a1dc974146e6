import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import { chooseElectionTableNotation, type ElectionTableNotation } from "../../notation.ts";
import { findRowsOfAllSteps } from "../rows/build-rows.ts";
import { doEpochsCompete } from "../rows/data-rows.ts";
import { type Row, votesIn } from "../rows/row.ts";
import { usesEpochStart } from "../rows/shown-values.ts";

/**
 * The one notation of a run: for its table, its slide, its page and the short explanation. `shown` are the rows that are
 * printed, if they may not be all.
 */
export function chooseTableNotation(view: ZooKeeperView, shown?: readonly Row[]): ElectionTableNotation {
  if (view.trace.header.source === "log") {
    const rows = shown ?? findRowsOfAllSteps(view).flatMap((step) => step.rows);
    return chooseElectionTableNotation(view, rows.map(votesIn));
  }
  const split = usesEpochStart(view) || chooseElectionTableNotation(view, []).split;
  return { split, withEpoch: false, hasEpochRows: doEpochsCompete(view) };
}

/** For text without rows, where a vote must carry its epoch itself. */
export function chooseSentenceNotation(view: ZooKeeperView): ElectionTableNotation {
  const { split, withEpoch, hasEpochRows = false } = chooseTableNotation(view);
  return { split, withEpoch: withEpoch || hasEpochRows };
}
