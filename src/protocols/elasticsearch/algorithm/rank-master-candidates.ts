import type { PingAnswer } from "./ping-responses.ts";

interface Candidate {
  readonly sid: number;
  readonly version: number;
}

/**
 * Sorts the candidates for master, best first. `order` selects the rule:
 * - `version`: newest cluster state, then lowest id (ElectMasterService.MasterCandidate.compare, 5.0 to 6.8)
 * - `id`: lowest id only (ElectMasterService.electMaster, up to 1.3)
 */
export function rankCandidates(candidates: readonly Candidate[], order: "id" | "version"): Candidate[] {
  const byId = (a: Candidate, b: Candidate) => a.sid - b.sid;
  return [...candidates].sort(order === "id" ? byId : (a, b) => b.version - a.version || byId(a, b));
}

type Choice =
  | { readonly why: "named" | "unreachable" | "first"; readonly chosen: number }
  | { readonly why: "too-few"; readonly chosen: null };

/**
 * Chooses a master after pinging the other nodes.
 *
 * If they already have a master, it is chosen. If they have several, the lowest id wins
 * (ElectMasterService.tieBreakActiveMasters).
 *
 * If they have none, the best candidate wins. That takes at least `need` candidates
 * (ElectMasterService.hasEnoughCandidates, electMaster).
 *
 * @param masters the masters that other nodes report, in id order and excluding this node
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
