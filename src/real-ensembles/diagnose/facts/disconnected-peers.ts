import { msOf } from "../model/occurrence.ts";
import type { Facts } from "./facts.ts";
import { findServingServers } from "./leadership.ts";
import { lastLogs } from "./logs.ts";

/**
 * The voters that closed their connection to a server that is now LOOKING, and have shown no sign of life since. That
 * does not prove them down, but no quorum can count on them.
 */
export function findDisconnectedVoters(facts: Facts): number[] {
  // A log at level WARN does not show the votes of a peer that is back.
  const looking = lastLogs(facts.logs).filter((log) => log.looking && log.hasInfoLines);
  const serving = findServingServers(facts);
  return facts.members.participants.filter((sid) => {
    const seenMs = facts.states.lastSeenMs(sid) ?? Number.NEGATIVE_INFINITY;
    const breaks = looking.flatMap(({ peers }) => peers.broken.get(sid) ?? []);
    return !serving.includes(sid) && breaks.some(({ last }) => msOf(last) >= seenMs);
  });
}
