/**
 * Sets up a scenario that starts with a leader. The zxids of lagging followers cannot be prepared on disk, because
 * followers catch up right after the election. So the election comes first, and real writes then produce the zxids.
 */

import { sidsOf } from "../../core/lists.ts";
import type { Cluster, Server } from "../../core/scenario/model/cluster.ts";
import { counterOf, epochOf, makeZxid } from "../../core/zxid.ts";
import type { Disk } from "./data-files.ts";
import type { DataField, LabProblem } from "./errors.ts";
import { canReach, formsQuorum } from "./settled.ts";

/** A larger batch of writes could take longer than the syncLimit timeout. */
export const maxWrites = 2000;

/** The setup before a scenario's first step: an election, followed by some writes. */
export interface Prelude {
  readonly leader: number;
  /** The epoch in which `leader` writes. */
  readonly epoch: number;
  /** The data before the election, by sid. Only these servers are started. */
  readonly disks: ReadonlyMap<number, Disk>;
  /** The other servers that are a quorum by themselves, for example by their weight. */
  readonly rivals: readonly number[];
  /** Only the servers in `reach` get a batch, so the rest lag behind. */
  readonly writes: readonly { readonly count: number; readonly reach: readonly number[] }[];
}

/** Returns the servers that run when the scenario begins. */
function findRunningServers({ servers, steps }: Cluster): Server[] {
  const late = steps.flatMap(({ action }) => (action.kind === "start" ? action.sids : []));
  return servers.filter(({ sid }) => !late.includes(sid));
}

export function checkInitialLeader(cluster: Cluster, leader: Server): LabProblem[] {
  const running = findRunningServers(cluster);
  const isQuorum = (servers: readonly Server[]) => formsQuorum(cluster.servers, leader.sid, sidsOf(servers));
  const canAllJoin = running.every(({ sid }) => formsQuorum(cluster.servers, sid, sidsOf(running)));
  if (!canAllJoin) return [{ path: "leader", kind: "leader-without-quorum" }];
  if (counterOf(leader.zxid) > maxWrites) return [{ path: "leader", kind: "large-counter", max: maxWrites }];
  const findImpossibleField = ({
    role,
    zxid,
    epoch,
    acceptedEpoch,
    log,
    history,
    snapshot,
  }: Server): DataField | undefined => {
    if (log !== undefined || history !== undefined) return "log";
    if (snapshot !== undefined) return "snapshot";
    if (epoch !== leader.epoch) return "epoch";
    if (acceptedEpoch !== epoch) return "acceptedEpoch";
    const isFromLeader = zxid <= leader.zxid && (zxid === 0n || epochOf(zxid) === epochOf(leader.zxid));
    // An observer receives a write only after a quorum has it, so it cannot be ahead of the quorum.
    const isDelivered = role === "participant" || isQuorum(running.filter((other) => other.zxid >= zxid));
    return isFromLeader && isDelivered ? undefined : "zxid";
  };
  return running.flatMap((server): LabProblem[] => {
    const field = findImpossibleField(server);
    return field ? [{ path: "servers", kind: "not-a-follower", sid: server.sid, leader: leader.sid, field }] : [];
  });
}

/** Whether a follower lags in the scenario, but not on real servers. A failure of the leader in the first step avoids that. */
export function hasFollowerThatCatchesUp(cluster: Cluster): boolean {
  const leader = cluster.servers.find(({ sid }) => sid === cluster.leader);
  if (!leader) return false;
  const lagging = findRunningServers(cluster).filter(({ zxid }) => zxid < leader.zxid);
  return lagging.some(({ sid }) => !isCutOffByFirstStep(cluster, sid, leader.sid));
}

/** The returned `servers` have the zxids and epochs that result from the prelude. */
export function planPrelude(cluster: Cluster, leader: Server): { prelude: Prelude; servers: Server[] } {
  const running = findRunningServers(cluster);
  // An elected leader's epoch is at least 1.
  const epoch = Math.max(leader.epoch, 1);
  // Until the first write, a follower's zxid depends on when it synchronized, so counter 0 is not reliable. If the
  // scenario asks for it, one extra write raises the counter of every running server by 1.
  const extraWrites = running.some(({ zxid }) => counterOf(zxid) === 0) ? 1 : 0;
  const counterFor = (server: Server) => {
    const catchesUp = running.includes(server) && !isCutOffByFirstStep(cluster, server.sid, leader.sid);
    return counterOf(catchesUp ? leader.zxid : server.zxid) + extraWrites;
  };
  const servers = cluster.servers.map((server): Server => {
    const hasLeadersData = server.zxid !== 0n && epochOf(server.zxid) === epochOf(leader.zxid) && !server.log;
    if (!running.includes(server) && !hasLeadersData) return server;
    const current = Math.max(server.epoch, epoch);
    const accepted = Math.max(server.acceptedEpoch, epoch);
    return { ...server, zxid: makeZxid(epoch, counterFor(server)), epoch: current, acceptedEpoch: accepted };
  });

  const counters = [...new Set(running.map(counterFor))].sort((a, b) => a - b);
  const writes = counters.map((counter, index) => ({
    count: counter - (counters[index - 1] ?? 0),
    reach: running.filter((server) => counterFor(server) >= counter).map(({ sid }) => sid),
  }));
  const previousEpoch = epoch - 1;
  const diskOf = (sid: number): Disk => ({
    currentEpoch: previousEpoch,
    acceptedEpoch: previousEpoch,
    snapshot: makeZxid(previousEpoch, sid === leader.sid ? 1 : 0),
    log: [],
  });
  const disks = new Map(running.map(({ sid }) => [sid, diskOf(sid)]));
  const rivals = sidsOf(running).filter((sid) => sid !== leader.sid && formsQuorum(cluster.servers, sid, [sid]));
  return { prelude: { leader: leader.sid, epoch, disks, rivals, writes }, servers };
}

function isCutOffByFirstStep({ steps }: Cluster, sid: number, leader: number): boolean {
  const action = steps[0]?.action;
  if (action?.kind === "fail") return action.sids.includes(sid) || action.sids.includes(leader);
  return action?.kind === "partition" && !canReach(action.groups, sid, leader);
}
