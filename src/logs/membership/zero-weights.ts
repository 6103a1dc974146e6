import { isBetterVote } from "../../trace/cluster/compare-votes.ts";
import type { LoggedVote, LogRecord } from "../model/log-record-types.ts";

/** A vote that arrives this shortly before a decision may not have been counted. */
const lateMs = 100;

interface Ballots {
  readonly electionEpoch: number;
  own: LoggedVote | undefined;
  /** The first vote received for each candidate. */
  readonly heard: Map<number, { readonly vote: LoggedVote; readonly ms: number }>;
}

/**
 * A server with weight 0 can be the best candidate and still get no votes, because ZooKeeper never switches its vote to
 * it (FastLeaderElection.totalOrderPredicate). Each server's records must be in log order.
 */
export function findZeroWeightServers(records: Iterable<LogRecord>): Set<number> {
  const ballots = new Map<number, Ballots>();
  const ignoredCandidates = new Set<number>();
  const ruledOut = new Set<number>();
  for (const { sid, ms, tickMs = 1, entry } of records) {
    if (entry.kind === "failure" && entry.signature.endsWith("-stranger")) {
      // The vote was ignored for another reason: the server is not a member.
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
