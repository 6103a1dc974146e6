/** What a past means for the servers' data when a run begins. The simulation, the lab and every view read it here. */

import { sidsOf, sortUnique } from "../../lists.ts";
import { compareZxids, epochOf, lowerZxid, makeZxid } from "../../zxid.ts";
import type { EpochBeginning, Past, TraceCluster, TraceServer, ZxidRange } from "../format/events.ts";
import { createQuorumTest } from "./start.ts";
import { findStatedBeginnings } from "./stated-past.ts";

export interface InitialDisk {
  /** In ascending order. No range spans two epochs. */
  readonly writes: readonly ZxidRange[];
  readonly acceptedEpoch: number;
}

export interface InitialData {
  readonly disks: ReadonlyMap<number, InitialDisk>;
  /** The last write that is known to be committed, or 0. */
  readonly committed: bigint;
}

type StartingValues = Pick<TraceCluster, "servers" | "leader" | "committed">;

export function readInitialData({ cluster, past }: { cluster: StartingValues; past?: Past }): InitialData {
  const { beginnings, accepted } = past ?? findUnrecordedPast(cluster);
  const epochs = listEpochs(cluster.servers, beginnings);
  const disks = new Map<number, InitialDisk>();
  for (const server of cluster.servers) {
    const given = server.acceptedEpoch ?? server.epoch;
    const acceptedEpoch = accepted?.sids.includes(server.sid) ? accepted.epoch : given;
    disks.set(server.sid, { writes: listWrites(server, epochs), acceptedEpoch });
  }
  return { disks, committed: cluster.committed ?? findCommitted(cluster, disks) };
}

/** Release 2.0.0 wrote no `past`. It marked the epochs that a run relied on with an empty `assumed`. */
function findUnrecordedPast(cluster: StartingValues): Past {
  return { beginnings: findStatedBeginnings(cluster, ({ assumed }) => assumed?.length === 0) };
}

interface Epoch {
  readonly start: bigint;
  /** Up to the highest zxid of this epoch that a server has. All servers that have these writes share this range. */
  readonly writes: ZxidRange;
  /** The last write before this epoch. Without it, the epoch kept all older writes. */
  readonly after: bigint | undefined;
}

/** The newest comes first. */
function listEpochs(servers: readonly TraceServer[], beginnings: readonly EpochBeginning[]): Epoch[] {
  const zxids = servers.map(lastSharedZxid).sort(compareZxids);
  const lasts = new Map(zxids.map((zxid) => [epochOf(zxid), zxid]));
  const afters = new Map(beginnings.map(({ epoch, after }) => [epoch, after]));
  const epochs = sortUnique([...lasts.keys(), ...afters.keys()]).reverse();
  return epochs.map((epoch) => ({
    start: makeZxid(epoch),
    writes: [makeZxid(epoch, 1), lasts.get(epoch) ?? 0n],
    after: afters.get(epoch),
  }));
}

/** Goes back from the server's zxid. Of each older epoch, it has the writes that the later ones began with. */
function listWrites(server: TraceServer, epochs: readonly Epoch[]): readonly ZxidRange[] {
  if (server.history) return server.history;
  const shared: ZxidRange[] = [];
  let limit = lastSharedZxid(server);
  for (const { start, writes, after } of epochs) {
    if (start > server.zxid) continue;
    const [first, last] = writes;
    const end = lowerZxid(limit, last);
    if (end >= first) shared.push(end === last ? writes : [first, end]);
    if (after !== undefined) limit = lowerZxid(limit, after);
  }
  const logged = (server.log ?? []).map((zxid): ZxidRange => [zxid, zxid]);
  return [...shared.reverse(), ...logged];
}

/** Up to this zxid, a server has the same writes as the others. Its `log` continues from there. */
export function lastSharedZxid({ zxid, log }: Pick<TraceServer, "zxid" | "log">): bigint {
  return log ? (log[0] ?? 1n) - 1n : zxid;
}

/** A leader has committed what a quorum of its members has, even if some are off now. Without a leader, all must have it. */
function findCommitted({ servers, leader }: StartingValues, disks: InitialData["disks"]): bigint {
  const { members } = servers.find(({ sid }) => sid === leader) ?? {};
  const ensemble = servers.filter(({ sid }) => members?.includes(sid) !== false);
  const isQuorum = createQuorumTest(ensemble);
  const voters = sidsOf(ensemble.filter(({ role }) => role === "participant"));
  const isCommitted = (zxid: bigint) => {
    const hasWrite = (sid: number) => disks.get(sid)?.writes.some(([first, last]) => first <= zxid && zxid <= last);
    return leader == null ? voters.every(hasWrite) : isQuorum(voters.filter(hasWrite));
  };
  const ends = new Set([...disks.values()].flatMap(({ writes }) => writes.map(([, last]) => last)));
  return [...ends].sort(compareZxids).findLast(isCommitted) ?? 0n;
}
