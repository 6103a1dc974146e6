/** What the user should do with an ensemble that is down, if simply starting it can lose writes. */

import { sidsOf, sortUnique } from "../../core/lists.ts";
import { isQuorum, supportOf } from "../../core/trace/cluster/quorum.ts";
import type { TraceCluster } from "../../core/trace/format/events.ts";
import { subtractLog } from "../../core/zab/transaction-log.ts";
import { counterOf } from "../../core/zxid.ts";
import { lacksLogs } from "./data-files/startup.ts";
import { type DiskServer, findDoubt, uniteWrites } from "./disk-servers.ts";

/**
 * Servers that start together form a quorum in the order in which they load their data, and an empty server loads
 * fastest. So `first` has no quorum without the wanted leader.
 */
export interface StartOrder {
  readonly kind: "order";
  /** These must not run while `first` elects its leader. */
  readonly stopped: readonly number[];
  readonly first: readonly number[];
  /** These start once there is a leader. */
  readonly later: readonly number[];
}

/** `source` has every write, but no start order makes sure that it leads. So every server gets its data. */
export interface Rescue {
  readonly kind: "rescue";
  readonly source: number;
  /** Empty if the source is an observer, or the weights are against it. */
  readonly withHigherEpoch: readonly number[];
}

/** No server is shown to have every write. Only the user knows which data to keep. */
export interface SourceChoice {
  readonly kind: "choose-source";
  /** How to start if the user gives up the writes that the best leader lacks. */
  readonly order: StartOrder | undefined;
}

/** `others` have other writes than `sid` under the same zxids. Only the user knows which data to keep. */
export interface SideChoice {
  readonly kind: "choose-side";
  readonly sid: number;
  readonly others: readonly number[];
}

export type StartPlan = StartOrder | Rescue | SourceChoice | SideChoice;

export interface Candidates {
  readonly cluster: TraceCluster;
  /** All members that can start. */
  readonly servers: readonly DiskServer[];
  /** Those that the user wants to start. */
  readonly started: readonly DiskServer[];
  /** The voters among those, with the best vote first. */
  readonly ranked: readonly DiskServer[];
}

export function findSideChoice({ servers, ranked }: Candidates): SideChoice | undefined {
  for (const server of ranked) {
    const others = findDoubt(server, servers)?.conflicting ?? [];
    if (others.length > 0) return { kind: "choose-side", sid: server.sid, others };
  }
  return undefined;
}

export function findRescue({ servers, started, ranked }: Candidates): Rescue | undefined {
  const source = [...ranked, ...started].find((server) => isShownToHaveEverything(server, servers));
  if (!source) return undefined;
  const rivals = ranked.includes(source) ? ranked.filter(({ epoch }) => epoch > source.epoch) : [];
  return { kind: "rescue", source: source.sid, withHigherEpoch: sidsOf(rivals) };
}

/**
 * Wiped servers that elect a leader send each other an empty snapshot, whose name is the start of an epoch. A new server
 * of an idle ensemble gets a snapshot with such a name too, but then a quorum has writes and the same epoch.
 */
export function mayBeWiped({ cluster, servers }: Candidates, leader: number): boolean {
  const withWrites = servers.filter(({ zxid, startup }) => counterOf(zxid) > 0 || startup.timedRuns.length > 0);
  const own = servers.find(({ sid }) => sid === leader);
  if (!own || withWrites.length === 0 || withWrites.includes(own)) return false;
  return !isQuorum(supportOf(cluster, sidsOf(withWrites.filter(({ epoch }) => epoch >= own.epoch))));
}

function isShownToHaveEverything(server: DiskServer, servers: readonly DiskServer[]): boolean {
  if (server.hasHole || lacksLogs(server.startup) || findDoubt(server, servers)) return false;
  return subtractLog(uniteWrites(servers), server.writes).length === 0;
}

/** Leaves out the servers with a hole, which must be repaired before they start. */
export function findStartOrder({ cluster, started, ranked }: Candidates, leader: number): StartOrder | undefined {
  const beaten = ranked.slice(ranked.findIndex(({ sid }) => sid === leader) + 1).filter(({ hasHole }) => !hasHole);
  // The new epoch is above those that the first quorum has accepted. A later server with a higher one cannot join.
  const followers = beaten.sort((a, b) => b.acceptedEpoch - a.acceptedEpoch || a.sid - b.sid).map(({ sid }) => sid);
  return orderServers(cluster, leader, followers, started);
}

/** @param followers the servers that would vote for `leader`, with the preferred one first */
function orderServers(
  cluster: TraceCluster,
  leader: number,
  followers: readonly number[],
  all: readonly DiskServer[],
): StartOrder | undefined {
  const formQuorum = (sids: readonly number[]) => isQuorum(supportOf(cluster, sids));
  if (!formQuorum([leader, ...followers])) return undefined;
  let needed = followers;
  for (const follower of followers.toReversed()) {
    const others = needed.filter((sid) => sid !== follower);
    if (formQuorum([leader, ...others])) needed = others;
  }
  // With weights, the leader's vote may not be needed.
  if (formQuorum(needed)) return undefined;
  const first = sortUnique([leader, ...needed]);
  const rest = all.filter(({ sid }) => !first.includes(sid));
  // A voter whose disk was not read may be running too.
  const otherVoters = cluster.servers.filter(({ sid, role }) => role === "participant" && !first.includes(sid));
  const stopped = sortUnique([...sidsOf(rest), ...sidsOf(otherVoters)]);
  return { kind: "order", stopped, first, later: sidsOf(rest.filter(({ hasHole }) => !hasHole)) };
}
