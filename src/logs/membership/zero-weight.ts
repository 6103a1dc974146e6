/** Servers of weight 0, as the votes of the others show them where no configuration does. */
import { isBetterVote } from "../../trace/cluster/vote-order.ts";
import type { LoggedVote, LogRecord } from "../model/record.ts";

/** A vote that came sooner before a decision may have been too late for it, in ms. */
const lateMs = 100;

/** What a server that looks for a leader has voted and heard in this election. */
interface Ballots {
  readonly electionEpoch: number;
  own: LoggedVote | undefined;
  /** By the server that is voted for: the first vote for it, and when it came. */
  readonly heard: Map<number, { readonly vote: LoggedVote; readonly ms: number }>;
}

/**
 * Those for whom nobody else votes though a vote for them was better: FastLeaderElection.totalOrderPredicate passes over
 * whoever has weight 0.
 *
 * @param records of all servers, each server's in its own order
 */
export function findZeroWeightServers(records: Iterable<LogRecord>): Set<number> {
  const ballots = new Map<number, Ballots>();
  const passedOver = new Set<number>();
  const chosen = new Set<number>();
  for (const { sid, ms, tickMs = 1, entry } of records) {
    if (entry.kind === "failure" && entry.signature.endsWith("-stranger")) {
      // To that server it is no member at all.
      chosen.add(Number(entry.args["leader"] ?? entry.args["from"]));
    } else if (entry.kind === "notification" && entry.state === "LOOKING" && entry.myState === "LOOKING") {
      const { from, vote } = entry;
      const { leader, electionEpoch } = vote;
      const known = ballots.get(sid);
      const now = known?.electionEpoch === electionEpoch ? known : { electionEpoch, own: undefined, heard: new Map() };
      if (leader === null || electionEpoch < (known?.electionEpoch ?? 0)) continue;
      ballots.set(sid, now);
      if (from === sid) now.own = vote;
      else if (!now.heard.has(leader)) now.heard.set(leader, { vote, ms });
      if (from !== leader) chosen.add(leader);
    } else if (entry.kind === "state" && entry.state !== "LOOKING") {
      if (entry.state === "LEADING") chosen.add(sid);
      const { own, heard = new Map<number, never>() } = ballots.get(sid) ?? {};
      ballots.delete(sid);
      if (!own || tickMs > 1) continue;
      for (const [leader, { vote, ms: heardMs }] of heard as Ballots["heard"])
        if (isBetterVote(vote, own) && ms - heardMs > lateMs) passedOver.add(leader);
    }
  }
  for (const sid of chosen) passedOver.delete(sid);
  return passedOver;
}
