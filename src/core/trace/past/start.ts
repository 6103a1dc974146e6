import { epochOf } from "../../zxid.ts";
import { isQuorum, supportOf } from "../cluster/quorum.ts";
import type { TraceCluster, TraceServer } from "../format/events.ts";

/** The part of a scenario that its past depends on. */
export interface Start extends Pick<TraceCluster, "servers" | "leader" | "committed"> {
  readonly until?: string;
  readonly steps?: readonly {
    readonly action: { readonly kind: string; readonly sids?: readonly number[] };
    readonly forMs?: number;
  }[];
  readonly network?: { readonly loss: number; readonly slow?: readonly unknown[]; readonly cut?: readonly unknown[] };
}

export function createQuorumTest(servers: readonly TraceServer[]): (sids: readonly number[]) => boolean {
  const cluster = { servers };
  return (sids) => isQuorum(supportOf(cluster, sids));
}

export function hasVote({ role, weight }: TraceServer): boolean {
  return role === "participant" && weight !== 0;
}

/** Such a scenario is taken as it is. With `until: elected`, only the votes count, so no past is needed. */
export function statesOwnPast({ servers, committed, until }: Start): boolean {
  return committed !== undefined || until === "elected" || servers.some(hasOwnPast);
}

/** A server with its own list of members has other quorums. One with an epoch behind its zxid has a broken disk. */
function hasOwnPast({ zxid, epoch, log, history, damaged, members }: TraceServer): boolean {
  return Boolean(log ?? history ?? damaged ?? members) || epoch < epochOf(zxid);
}
