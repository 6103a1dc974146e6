/**
 * Sets up a scenario that starts with a leader. The zxids of lagging followers cannot be prepared on disk, because
 * followers catch up right after the election. So the election comes first, and real writes then produce the zxids.
 */
import type { Cluster, Server } from "../scenario/model/cluster.ts";
import { sidsOf } from "../trace/lists.ts";
import { counterOf, epochOf, makeZxid } from "../zxid.ts";
import type { Disk } from "./data-files.ts";
import type { LabProblem } from "./errors.ts";
import { canReach, formsQuorum } from "./settled.ts";

/** A larger batch of writes could take longer than the syncLimit timeout. */
export const maxWrites = 2000;

/** The setup before a scenario's first step: an election, followed by some writes. */
export interface Prelude {
  readonly leader: number;
  /** The data before the election, by sid. Only these servers are started. */
  readonly disks: ReadonlyMap<number, Disk>;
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
  const isQuorum = (servers: readonly Server[]) => formsQuorum(cluster.servers, sidsOf(servers));
  if (!isQuorum(running)) return [{ path: "leader", kind: "leader-without-quorum" }];
  if (counterOf(leader.zxid) > maxWrites) return [{ path: "leader", kind: "large-counter", max: maxWrites }];
  const canFollow = ({ role, zxid, epoch, acceptedEpoch, log, snapshot }: Server) =>
    epoch === leader.epoch &&
    acceptedEpoch === epoch &&
    zxid <= leader.zxid &&
    (zxid === 0n || epochOf(zxid) === epochOf(leader.zxid)) &&
    log === undefined &&
    snapshot === undefined &&
    // An observer receives a write only after a quorum has it, so it cannot be ahead of the quorum.
    (role === "participant" || isQuorum(running.filter((other) => other.zxid >= zxid)));
  const impossible = running.filter((server) => !canFollow(server));
  return impossible.map(({ sid }) => ({ path: "servers", kind: "not-a-follower", sid, leader: leader.sid }));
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
    const [current, accepted] = [Math.max(server.epoch, epoch), Math.max(server.acceptedEpoch, epoch)];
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
  return { prelude: { leader: leader.sid, disks, writes }, servers };
}

function isCutOffByFirstStep({ steps }: Cluster, sid: number, leader: number): boolean {
  const action = steps[0]?.action;
  if (action?.kind === "fail") return action.sids.includes(sid) || action.sids.includes(leader);
  return action?.kind === "partition" && !canReach(action.groups, sid, leader);
}
