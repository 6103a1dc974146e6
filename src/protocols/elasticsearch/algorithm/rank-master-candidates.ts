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
 * Decides which master an Elasticsearch node chooses after it has pinged the other nodes.
 *
 * If the replies name an existing master, the node chooses that master. If they name several, it chooses the lowest id
 * (ElectMasterService.tieBreakActiveMasters).
 *
 * Otherwise, the node chooses the best of `candidates`. With fewer than `need` candidates, it chooses nobody
 * (ElectMasterService.hasEnoughCandidates, electMaster).
 *
 * @param masters the masters that the replies name, sorted by id and excluding this node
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
