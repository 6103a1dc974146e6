import { sidsOf } from "../../core/lists.ts";
import type { Action, Cluster, Server } from "../../core/scenario/model/cluster.ts";
import { defaultCommitLogCount, defaultNetwork, defaultTiming } from "../../core/scenario/model/defaults.ts";
import { buildInitialHistories } from "../../core/simulation/initial-history.ts";
import { buildResult } from "../../core/simulation/result.ts";
import { runStep } from "../../core/simulation/simulate.ts";
import { SimulatedEnsemble } from "../../core/simulation/simulated-ensemble.ts";
import { hasOwnLists } from "../../core/trace/cluster/member-lists.ts";
import type { ResultEvent, TraceEvent } from "../../core/trace/format/events.ts";
import type { StepKind } from "../../core/trace/parse-step.ts";
import type { History } from "../../core/zab/transaction-history.ts";
import { emptyLog, lastZxidOf, logUpTo } from "../../core/zab/transaction-log.ts";
import { epochOf, makeZxid } from "../../core/zxid.ts";
import type { Disk } from "./data-files.ts";
import { LabError, type LabProblem } from "./errors.ts";
import { checkInitialLeader, hasFollowerThatCatchesUp, maxWrites, type Prelude, planPrelude } from "./prelude.ts";
import { labTicks, type Member, type Ticks, withList } from "./server-config.ts";
import { findSettledLeaders, type Partition } from "./settled.ts";
import { type InitialWrites, trackWrites, type WriteReport } from "./writes.ts";

export interface Plan {
  readonly members: readonly Member[];
  readonly ticks: Ticks;
  /** Extra lines for every zoo.cfg. */
  readonly settings: readonly string[];
  /** By sid. Servers without an entry start with no data. */
  readonly disks: ReadonlyMap<number, Disk>;
  /** Absent if the scenario starts without a leader. */
  readonly prelude?: Prelude;
  /** The zxid of each server, if real servers cannot start with those of the scenario. Otherwise empty. */
  readonly changedZxids: readonly { readonly sid: number; readonly zxid: bigint }[];
  /** With those zxids, the simulation has another result than `simulate` shows. The lab compares with the former. */
  readonly zxidsChangeResult: boolean;
  readonly actions: readonly Action[];
  /** The simulation's leaders before the first step, and after each step. */
  readonly simulatedLeaders: readonly (readonly number[])[];
  /** Set if own member lists or a `wipe` may lose writes. The lab then tracks the real writes too. */
  readonly simulatedWrites?: WriteReport;
}

/** @throws LabError with the reasons why real servers cannot run the scenario */
export function planLab(cluster: Cluster): Plan {
  const leader = cluster.servers.find(({ sid }) => sid === cluster.leader);
  const unsupported = findUnsupported(cluster);
  if (unsupported.length === 0 && leader) unsupported.push(...checkInitialLeader(cluster, leader));
  if (unsupported.length > 0) throw new LabError(...unsupported);

  const { prelude, servers = cluster.servers } = leader ? planPrelude(cluster, leader) : {};
  // Real servers that had a leader beat a new, empty one. A plan that omits the zxids does not mean to prevent that.
  const omitsZxids = hasOwnLists(cluster) && cluster.servers.every(({ zxid }) => zxid === 0n);
  const expected = omitsZxids ? { ...cluster, servers } : cluster;
  const asWritten = simulateEachStep(cluster);
  const results = omitsZxids ? simulateEachStep(expected) : asWritten;
  const problem = checkLabRun(expected, servers, results);
  if (problem) throw new LabError(problem);

  const { tickTime, initLimit, syncLimit, minNotificationInterval, maxNotificationInterval } = cluster.timing;
  const hasOwnTicks = (["tickTime", "initLimit", "syncLimit"] as const).some(
    (name) => cluster.timing[name] !== defaultTiming[name],
  );
  // A short syncLimit notices a pause or a partition quickly. A long one avoids false timeouts on a busy machine.
  const needsTimeout = cluster.steps.some(({ action }) => action.kind === "pause" || action.kind === "partition");
  const defaultTicks = needsTimeout ? labTicks : { ...labTicks, syncLimit: labTicks.initLimit };
  const isChanged = servers.some(({ zxid }, index) => zxid !== cluster.servers[index]?.zxid);
  const initialWrites = prelude && listInitialWrites(cluster, prelude);
  const trackable = countWrites(cluster) + (initialWrites?.writes.length ?? 0);
  const tracksWrites = hasOwnLists(cluster) || (hasWipe(cluster) && trackable > 0 && trackable <= maxWrites);
  return {
    members: servers,
    ticks: hasOwnTicks ? { tickTime, initLimit, syncLimit } : defaultTicks,
    settings: [
      `fastleader.minNotificationInterval=${minNotificationInterval}`,
      `fastleader.maxNotificationInterval=${maxNotificationInterval}`,
      "# The data files that the lab writes have no digests.",
      "digest.enabled=false",
    ],
    disks: planDisks({ ...cluster, servers }, prelude),
    ...(prelude && { prelude }),
    changedZxids: isChanged ? servers.map(({ sid, zxid }) => ({ sid, zxid })) : [],
    zxidsChangeResult: results.some((result, index) => rolesOf(result) !== rolesOf(asWritten[index])),
    actions: cluster.steps.map(({ action }) => action),
    simulatedLeaders: [cluster, ...results].map(leadersOf),
    ...(tracksWrites && { simulatedWrites: simulateWrites({ ...cluster, servers }, initialWrites) }),
  };
}

function leadersOf({ leader, leaders }: Pick<ResultEvent, "leader" | "leaders">): readonly number[] {
  return leaders ?? (leader === null ? [] : [leader]);
}

function hasWipe({ steps }: Cluster): boolean {
  return steps.some(({ action }) => action.kind === "wipe");
}

function countWrites({ steps }: Cluster): number {
  return steps.reduce((sum, { action }) => sum + (action.kind === "write" ? action.count : 0), 0);
}

/** Returns the prelude's first batch, which all running servers get, if a `wipe` may lose it and the lab can track it. */
function listInitialWrites(cluster: Cluster, { leader, epoch, writes: [batch] }: Prelude): InitialWrites | undefined {
  if (!batch || !hasWipe(cluster) || batch.count + countWrites(cluster) > maxWrites) return undefined;
  const withData = cluster.servers.filter(({ zxid }) => zxid > 0n);
  // A server that starts later gets its data from generated files, which have no znodes.
  if (withData.length === 0 || withData.some(({ sid }) => !batch.reach.includes(sid))) return undefined;
  const writes = Array.from({ length: batch.count }, (_, index) => {
    return { step: 0, index, leader, zxid: makeZxid(epoch, index + 1) };
  });
  return { writes, holders: batch.reach };
}

function simulateWrites(cluster: Cluster, initial: InitialWrites | undefined): WriteReport {
  const events: TraceEvent[] = [];
  const result = simulateEachStep(withoutDurations(cluster), (event) => events.push(event)).at(-1);
  const active = findActiveServers(cluster, cluster.steps.length - 1);
  const serving = result?.servers.filter(({ sid, state }) => active.includes(sid) && state !== "LOOKING");
  return trackWrites(events, sidsOf(serving ?? []), initial);
}

/** An empty server gets no files. */
function planDisks(cluster: Cluster, prelude: Prelude | undefined): Map<number, Disk> {
  const histories = buildInitialHistories(cluster);
  const disks = new Map<number, Disk>();
  for (const [sid, history] of histories) if (!isEmpty(history)) disks.set(sid, toDisk(history));
  if (!prelude) return disks;

  // The leader's epoch must begin with the writes of its past, or a server that joins later would delete them.
  const earlier = logUpTo(histories.get(prelude.leader)?.log ?? emptyLog, makeZxid(prelude.epoch));
  for (const [sid, disk] of prelude.disks) {
    // The others lack the last of these writes, so that the leader wins the prelude's election.
    const log = sid === prelude.leader ? earlier : logUpTo(earlier, lastZxidOf(earlier) - 1n);
    disks.set(sid, earlier.length === 0 ? disk : toDisk({ ...disk, snapshot: 0n, log }));
  }
  return disks;
}

function isEmpty({ zxid, acceptedEpoch }: History): boolean {
  return zxid === 0n && acceptedEpoch === 0;
}

/** Older transactions are treated as part of the snapshot. */
const maxLoggedTransactions = 10_000;

function toDisk({ currentEpoch, acceptedEpoch, snapshot, log: runs }: Pick<History, keyof Disk>): Disk {
  const log: bigint[] = [];
  for (const { first, last } of runs.toReversed()) {
    for (let zxid = last; zxid >= first && log.length <= maxLoggedTransactions; zxid--) log.push(zxid);
  }
  const omitted = log.length > maxLoggedTransactions ? (log.pop() ?? 0n) : 0n;
  return { currentEpoch, acceptedEpoch, snapshot: omitted > snapshot ? omitted : snapshot, log: log.reverse() };
}

/** Each server is a JVM that needs about 100 MB of memory. */
export const maxServers = 12;
export const maxSteps = 100;
/** From epoch 2^31 on, a zxid would be negative in Java. */
export const maxEpoch = 2 ** 30;

function findUnsupported(cluster: Cluster): LabProblem[] {
  const { protocol = "zookeeper", servers, steps, network, timing } = cluster;
  if (protocol !== "zookeeper") return [{ path: "protocol", kind: "other-protocol", protocol }];
  if (servers.length > maxServers) return [{ path: "servers", kind: "too-many", of: "servers", max: maxServers }];
  if (steps.length > maxSteps) return [{ path: "steps", kind: "too-many", of: "steps", max: maxSteps }];
  if (hasOwnLists(cluster) && countWrites(cluster) > maxWrites)
    return [{ path: "steps", kind: "too-many-tracked", max: maxWrites }];
  const requireDefault = (path: string, found: string | number, value: string | number): LabProblem[] =>
    found === value ? [] : [{ path, kind: "fixed-setting", value }];
  const { latency, loss, slow = [], cut = [] } = network;
  const hasDefaultNetwork = latency.max <= defaultNetwork.latency.max && loss === 0 && slow.length + cut.length === 0;
  return [
    ...requireDefault("until", cluster.until, "established"),
    ...requireDefault("timing.finalizeWait", timing.finalizeWait, defaultTiming.finalizeWait),
    ...requireDefault("commitLogCount", cluster.commitLogCount, defaultCommitLogCount),
    ...(hasDefaultNetwork ? [] : [{ path: "network", kind: "network" } as const]),
    ...servers.flatMap((server) => checkServer(server, cluster.leader !== null)),
    ...steps.flatMap(({ action }, index) => checkStep(action, index + 1)),
  ];
}

function checkServer({ sid, zxid, acceptedEpoch, electionEpoch }: Server, hasLeader: boolean): LabProblem[] {
  if (Math.max(epochOf(zxid), acceptedEpoch) > maxEpoch) return [{ path: "servers", kind: "large-epoch", sid }];
  // ZooKeeper keeps the electionEpoch only in memory, so it cannot be preset.
  return electionEpoch > (hasLeader ? 1 : 0) ? [{ path: "servers", kind: "election-epoch", sid }] : [];
}

const runsInLab: Record<StepKind, boolean> = {
  start: true,
  fail: true,
  restart: true,
  wipe: true,
  pause: true,
  resume: true,
  partition: true,
  heal: true,
  write: true,
  wait: true,
  cut: false,
  command: false,
};

function checkStep(action: Action, step: number): LabProblem[] {
  if (!runsInLab[action.kind]) return [{ step, kind: "other-step" }];
  if (action.kind === "fail" && action.at) return [{ step, kind: "crash-point" }];
  const isTooMany = action.kind === "write" && action.count > maxWrites;
  return isTooMany ? [{ step, kind: "too-many", of: "writes", max: maxWrites }] : [];
}

function withoutDurations(cluster: Cluster): Cluster {
  return { ...cluster, steps: cluster.steps.map(({ action }) => ({ action })) };
}

function simulateEachStep(cluster: Cluster, emit?: (event: TraceEvent) => void): ResultEvent[] {
  const ensemble = new SimulatedEnsemble(cluster, emit);
  return cluster.steps.map((step, index) => {
    runStep(ensemble, step, index);
    return buildResult(ensemble);
  });
}

/**
 * A real run differs in two ways: its steps have no fixed duration, and its servers may start with other zxids.
 * Simulates both changes, and returns the first problem. `servers` have the zxids of the real run, and `expected` is
 * the state after each step of the unchanged scenario.
 */
function checkLabRun(cluster: Cluster, servers: Server[], expected: readonly ResultEvent[]): LabProblem | undefined {
  const untimed = withoutDurations(cluster);
  const settled = simulateEachStep(untimed);
  const withLabZxids = simulateEachStep({ ...untimed, servers });
  let members: readonly Member[] = cluster.servers;
  let partition: Partition;
  let lastTimed: LabProblem | undefined;
  for (const [index, { action, forMs }] of cluster.steps.entries()) {
    const step = index + 1;
    if (action.kind === "partition" || action.kind === "heal")
      partition = "groups" in action ? action.groups : undefined;
    if ("members" in action && action.members) members = withList(members, action.sids, action.members);
    if (forMs !== undefined) {
      lastTimed = { step, kind: "exact-time", ms: forMs };
      if (forMs < (settled[index]?.t ?? 0) - (settled[index - 1]?.t ?? 0)) return lastTimed;
    }
    if (rolesOf(settled[index]) !== rolesOf(expected[index])) return lastTimed;
    if (rolesOf(withLabZxids[index]) !== rolesOf(expected[index])) {
      return { step, kind: "zxids-change-result", followerCatchesUp: hasFollowerThatCatchesUp(cluster) };
    }
    const active = findActiveServers(cluster, index);
    if (!isSettled(members, active, withLabZxids[index], partition)) return { step, kind: "never-settles" };
  }
  return undefined;
}

function rolesOf(result: ResultEvent | undefined): string {
  const roles = result?.servers.map(({ state, leader }) => [state, state !== "LOOKING" && state !== "DOWN" && leader]);
  return JSON.stringify(roles);
}

/** Returns the servers that should be running, and not paused, after the step at `index`. */
function findActiveServers({ leader, servers, steps }: Cluster, index: number): number[] {
  return sidsOf(servers).filter((sid) => {
    const kinds = steps.map(({ action }) => ("sids" in action && action.sids.includes(sid) ? action.kind : undefined));
    const last = kinds.slice(0, index + 1).findLast((kind) => kind !== undefined);
    if (last === undefined) return leader !== null && !kinds.includes("start");
    return last === "start" || last === "restart" || last === "resume";
  });
}

/** `active` lists the servers that should be running. If one of them is down, the result is false. */
function isSettled(
  members: readonly Member[],
  active: readonly number[],
  result: ResultEvent | undefined,
  partition: Partition,
) {
  const servers = (result?.servers ?? []).filter(({ sid }) => active.includes(sid));
  const learners = servers.filter(({ state }) => state === "FOLLOWING" || state === "OBSERVING");
  const statuses = servers.map(({ sid, state, leader, zxid, peerEpoch }) => ({
    sid,
    state: state === "DOWN" ? undefined : state,
    vote: { leader, zxid, peerEpoch },
    learners: sidsOf(learners.filter((learner) => learner.leader === sid)),
  }));
  return findSettledLeaders(members, statuses, partition) !== undefined;
}
