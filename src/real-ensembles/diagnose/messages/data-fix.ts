/** Chooses the procedure that a fix offers. `analysis/data-advice.ts` has decided whether it may remove data. */

import type { FindingOf } from "../model/finding.ts";
import { classifyDiskError } from "../parse/java-errors.ts";
import type { Advised } from "./format.ts";

export function chooseDatabaseFix({ problem, leader, empty, dataAdvice }: FindingOf<"database">) {
  if (empty) return "remove-empty";
  if (problem === "too-long" || problem === "newer" || problem === "mixed-up" || problem === "other") return problem;
  if (problem === "gap" && dataAdvice?.action === "restore") return "load-with-gap";
  if (leader !== undefined && dataAdvice?.action === "replace") return "copy-from-leader";
  return problem === "no-snapshot" || problem === "cut-short" ? problem : "repair";
}

/** Null if the server with the highest zxid is no source, because it has served since the loss. */
export function findHolderToName({ holder, dataAdvice, copies = [] }: FindingOf<"data-lost">) {
  const isRuledOut = dataAdvice?.action === "restore" && !copies.some(({ sid }) => sid === holder?.sid);
  return isRuledOut ? null : holder;
}

/** If only one server is standalone, the others may already be an ensemble that it can join. */
export function chooseStandAloneFix({ meant, sids, hosts }: FindingOf<"stand-alone">) {
  if (!meant) return "none";
  return sids.length + hosts.length > 1 ? "rebuild" : "join-or-rebuild";
}

/** The leader logs the wrong epoch, but the fault is the sender's. A single line is no reason for a repair. */
export function findSenderToRepair(finding: FindingOf<"other-epoch">): Advised | undefined {
  return finding.count === 1 ? undefined : { ...finding, sids: [finding.from] };
}

/** For a file that could not be written, no other advice helps while the disk is full. */
export function needsSpace({ what, reason }: FindingOf<"mishap">): boolean {
  return (what === "epoch-unwritten" || what === "members-unwritten") && classifyDiskError(reason ?? "") === "full";
}
