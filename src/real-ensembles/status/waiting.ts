/** Decides whether `status --wait` should ask again. */
import type { EnsembleView } from "./ensemble.ts";
import type { StatusDocument } from "./json-types.ts";
import { isServing, type ServerReport } from "./query-servers.ts";

/**
 * - `data`: the servers have different znodes, and the next write would only hide that
 * - `setup`: exit code 0 needs other arguments or another configuration of the servers
 */
export function findReasonNotToWait(status: StatusDocument, view: EnsembleView): "data" | "setup" | undefined {
  if (status.notes.some(({ kind }) => kind === "znodes-differ")) return "data";
  return canWaitingHelp(status, view) ? undefined : "setup";
}

function canWaitingHelp({ without, notes }: StatusDocument, view: EnsembleView): boolean {
  const { reports } = view;
  if (notes.some(({ kind }) => kind === "different-ensembles")) return false;
  if (!without) return !reports.some(({ error }) => error?.kind === "refused");
  if (view.isKeeper || reports.every(({ state }) => state === "STANDALONE")) return false;
  if (reports.some(hidesSid)) return false;
  return without.doubts.includes("conflict") || !hasSeenEverything(view);
}

function hidesSid(report: ServerReport): boolean {
  return isServing(report) && report.sid === undefined && report.isConfRefused === true;
}

function hasSeenEverything({ reports, leader, followers, notAsked }: EnsembleView): boolean {
  const hasAnswered = (report: ServerReport) =>
    isServing(report) && (report.membership !== undefined || report.isConfRefused);
  // A headless service has no address for a pod that is not ready yet.
  const mayFindMore = notAsked > 0 && reports.some(({ target }) => target.sharedAddress !== undefined);
  if (!leader || mayFindMore || !reports.every(hasAnswered)) return false;
  return leader.synced === undefined || leader.synced >= followers.length;
}
