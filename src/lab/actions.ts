import type { Action, Cluster } from "../scenario/model/cluster.ts";
import { defaultTiming } from "../scenario/model/defaults.ts";
import { buildInitialHistories } from "../zookeeper/simulation/initial-transaction-logs.ts";
import type { History } from "../zookeeper/zab/transaction-history.ts";
import type { Disk } from "./data-files.ts";
import { checkLabRun, simulateEachStep } from "./dry-run.ts";
import { LabError } from "./error-types.ts";
import { checkInitialLeader, type Prelude, planPrelude } from "./initial-leader.ts";
import { labTicks, type Member, type Ticks } from "./server-config.ts";
import { findUnsupported } from "./unsupported-scenarios.ts";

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
  readonly actions: readonly Action[];
  /** The simulation's leader before the first step, and after each step. */
  readonly simulatedLeaders: readonly (number | null)[];
}

/** @throws LabError with the reasons why real servers cannot run the scenario */
export function planLab(cluster: Cluster): Plan {
  const leader = cluster.servers.find(({ sid }) => sid === cluster.leader);
  const unsupported = findUnsupported(cluster);
  if (unsupported.length === 0 && leader) unsupported.push(...checkInitialLeader(cluster, leader));
  if (unsupported.length > 0) throw new LabError(...unsupported);

  const { prelude, servers = cluster.servers } = leader ? planPrelude(cluster, leader) : {};
  const results = simulateEachStep(cluster);
  const problem = checkLabRun(cluster, servers, results);
  if (problem) throw new LabError(problem);

  const histories = [...buildInitialHistories({ ...cluster, servers })].filter(([, history]) => !isEmpty(history));
  const { tickTime, initLimit, syncLimit, minNotificationInterval, maxNotificationInterval } = cluster.timing;
  const hasOwnTicks = (["tickTime", "initLimit", "syncLimit"] as const).some(
    (name) => cluster.timing[name] !== defaultTiming[name],
  );
  // A short syncLimit notices a pause or a partition quickly. A long one avoids false timeouts on a busy machine.
  const needsTimeout = cluster.steps.some(({ action }) => action.kind === "pause" || action.kind === "partition");
  const defaultTicks = needsTimeout ? labTicks : { ...labTicks, syncLimit: labTicks.initLimit };
  const isChanged = servers.some(({ zxid }, index) => zxid !== cluster.servers[index]?.zxid);
  return {
    members: servers,
    ticks: hasOwnTicks ? { tickTime, initLimit, syncLimit } : defaultTicks,
    settings: [
      `fastleader.minNotificationInterval=${minNotificationInterval}`,
      `fastleader.maxNotificationInterval=${maxNotificationInterval}`,
      "# The data files that the lab writes have no digests.",
      "digest.enabled=false",
    ],
    disks: new Map([...histories.map(([sid, history]) => [sid, toDisk(history)] as const), ...(prelude?.disks ?? [])]),
    ...(prelude && { prelude }),
    changedZxids: isChanged ? servers.map(({ sid, zxid }) => ({ sid, zxid })) : [],
    actions: cluster.steps.map(({ action }) => action),
    simulatedLeaders: [cluster.leader, ...results.map((result) => result.leader)],
  };
}

function isEmpty({ zxid, acceptedEpoch }: History): boolean {
  return zxid === 0n && acceptedEpoch === 0;
}

/** Older transactions are treated as part of the snapshot. */
const maxLoggedTransactions = 10_000;

function toDisk({ currentEpoch, acceptedEpoch, snapshot, log: runs }: History): Disk {
  const log: bigint[] = [];
  for (const { first, last } of runs.toReversed()) {
    for (let zxid = last; zxid >= first && log.length <= maxLoggedTransactions; zxid--) log.push(zxid);
  }
  const omitted = log.length > maxLoggedTransactions ? (log.pop() ?? 0n) : 0n;
  return { currentEpoch, acceptedEpoch, snapshot: omitted > snapshot ? omitted : snapshot, log: log.reverse() };
}
