import type { PingAnswer } from "./ping-responses.ts";

interface Candidate {
  readonly sid: number;
  readonly version: number;
}

/** Best first: ElectMasterService.MasterCandidate.compare (5.0 to 6.8), or for `id` electMaster (up to 1.3). */
export function rankCandidates(candidates: readonly Candidate[], order: "id" | "version"): Candidate[] {
  const byId = (a: Candidate, b: Candidate) => a.sid - b.sid;
  return [...candidates].sort(order === "id" ? byId : (a, b) => b.version - a.version || byId(a, b));
}

type Choice =
  | { readonly why: "named" | "unreachable" | "first"; readonly chosen: number }
  | { readonly why: "too-few"; readonly chosen: null };

/**
 * A master that the replies name wins, and of several the lowest id (ElectMasterService.tieBreakActiveMasters).
 * Otherwise the best candidate does, if there are enough (hasEnoughCandidates, electMaster). `masters` must be sorted
 * by id, and exclude this node.
 */
export function chooseMaster(
  masters: readonly number[],
  answers: readonly PingAnswer[],
  candidates: readonly Candidate[],
  need: number,
): Choice {
  const [reportedMaster] = masters;
  if (reportedMaster !== undefined) {
    return { why: answers.some(({ sid }) => sid === reportedMaster) ? "named" : "unreachable", chosen: reportedMaster };
  }
  const [first] = candidates;
  if (first === undefined || candidates.length < need) return { why: "too-few", chosen: null };
  return { why: "first", chosen: first.sid };
}
