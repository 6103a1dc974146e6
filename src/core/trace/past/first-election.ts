import { sidsOf } from "../../lists.ts";
import { isBetterVote } from "../cluster/compare-votes.ts";
import type { TraceServer } from "../format/events.ts";
import { createQuorumTest, hasVote, type Start } from "./start.ts";

/** The simulation needs the past, so this is decided without a run. If it is not clear who votes, any quorum may. */
export function mayWinFirstElection(server: TraceServer, start: Start): boolean {
  if (start.leader != null || !hasVote(server)) return false;
  const rivals = start.servers.filter((other) => hasVote(other) && isBetterVote(voteOf(other), voteOf(server)));
  const voters = findFirstVoters(start);
  if (voters) return voters.includes(server.sid) && !rivals.some(({ sid }) => voters.includes(sid));
  const isQuorum = createQuorumTest(start.servers);
  return isQuorum(sidsOf(start.servers.filter((other) => !rivals.includes(other))));
}

/** The servers that have started when a quorum is first up. Undefined if something may keep their votes apart. */
function findFirstVoters(start: Start): number[] | undefined {
  const { loss = 0, slow = [], cut = [] } = start.network ?? {};
  if (loss > 0 || slow.length > 0 || cut.length > 0) return undefined;
  const isQuorum = createQuorumTest(start.servers);
  const started: number[] = [];
  for (const { action, forMs } of start.steps ?? []) {
    if (action.kind !== "start" || forMs !== undefined) return undefined;
    started.push(...(action.sids ?? []));
    if (isQuorum(started)) return started;
  }
  return [];
}

function voteOf({ sid, zxid, epoch }: TraceServer) {
  return { leader: sid, zxid, peerEpoch: epoch };
}
