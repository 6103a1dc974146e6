/** Infers from the logged votes which servers have weight 0, for use when there is no configuration. */
import { isBetterVote } from "../../trace/cluster/compare-votes.ts";
import type { LoggedVote, LogRecord } from "../model/log-record-types.ts";

/** If a vote arrives less than this many ms before a server decides, the server may not have counted it. */
const lateMs = 100;

/** The votes that a LOOKING server has cast and received in one election. */
interface Ballots {
  readonly electionEpoch: number;
  own: LoggedVote | undefined;
  /** For each candidate's sid, the first vote for it that this server received, and when it arrived. */
  readonly heard: Map<number, { readonly vote: LoggedVote; readonly ms: number }>;
}

/**
 * Infers from the logs which servers have weight 0. Such a server can be the best candidate and still get no votes from
 * others. ZooKeeper never switches its vote to a server with weight 0 (FastLeaderElection.totalOrderPredicate).
 *
 * @param records the records of all servers, each server's in log order
 */
export function findZeroWeightServers(records: Iterable<LogRecord>): Set<number> {
  const ballots = new Map<number, Ballots>();
  const ignoredCandidates = new Set<number>();
  const ruledOut = new Set<number>();
  for (const { sid, ms, tickMs = 1, entry } of records) {
    if (entry.kind === "failure" && entry.signature.endsWith("-stranger")) {
      // An ignored vote normally hints that its candidate has weight 0. But this log message gives another reason: the
      // server is not a member.
      ruledOut.add(Number(entry.args["leader"] ?? entry.args["from"]));
    } else if (entry.kind === "notification" && entry.state === "LOOKING" && entry.myState === "LOOKING") {
      const { from, vote } = entry;
      const { leader, electionEpoch } = vote;
      const known = ballots.get(sid);
      const now = known?.electionEpoch === electionEpoch ? known : { electionEpoch, own: undefined, heard: new Map() };
      if (leader === null || electionEpoch < (known?.electionEpoch ?? 0)) continue;
      ballots.set(sid, now);
      if (from === sid) now.own = vote;
      else if (!now.heard.has(leader)) now.heard.set(leader, { vote, ms });
      if (from !== leader) ruledOut.add(leader);
    } else if (entry.kind === "state" && entry.state !== "LOOKING") {
      if (entry.state === "LEADING") ruledOut.add(sid);
      const { own, heard = new Map<number, never>() } = ballots.get(sid) ?? {};
      ballots.delete(sid);
      if (!own || tickMs > 1) continue;
      for (const [leader, { vote, ms: heardMs }] of heard as Ballots["heard"])
        if (isBetterVote(vote, own) && ms - heardMs > lateMs) ignoredCandidates.add(leader);
    }
  }
  for (const sid of ruledOut) ignoredCandidates.delete(sid);
  return ignoredCandidates;
}
