import { compareZxids } from "../../zxid.ts";
import type { Cluster } from "../model/cluster.ts";

export interface FollowersAhead {
  readonly sids: readonly number[];
  readonly leader: number;
  readonly by: "epoch" | "zxid";
}

/** An initial state that is impossible. Zxids are compared only if no follower has a higher epoch. */
export function findFollowersAhead({ leader, servers, steps }: Cluster): FollowersAhead | undefined {
  const initialLeader = servers.find(({ sid }) => sid === leader);
  if (!initialLeader) return undefined;
  const later = new Set(steps.flatMap(({ action }) => (action.kind === "start" ? action.sids : [])));
  const followers = servers.filter(({ sid, role }) => role === "participant" && !later.has(sid));
  const newerEpoch = followers.filter(({ epoch }) => epoch > initialLeader.epoch);
  const newerWrites = followers.filter(({ zxid }) => compareZxids(zxid, initialLeader.zxid) > 0);
  const ahead = newerEpoch.length > 0 ? newerEpoch : newerWrites;
  if (ahead.length === 0) return undefined;
  return { sids: ahead.map(({ sid }) => sid), leader: initialLeader.sid, by: newerEpoch.length > 0 ? "epoch" : "zxid" };
}
