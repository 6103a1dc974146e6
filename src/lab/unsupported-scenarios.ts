import type { Action, Cluster, Server } from "../scenario/model/cluster.ts";
import { defaultCommitLogCount, defaultNetwork, defaultTiming } from "../scenario/model/defaults.ts";
import { epochOf } from "../zxid.ts";
import type { LabProblem } from "./error-types.ts";
import { maxWrites } from "./initial-leader.ts";

/** Each server is a JVM that needs about 100 MB of memory. */
const maxServers = 12;
const maxSteps = 100;
/** From epoch 2^31 on, a zxid would be negative in Java. */
const maxEpoch = 2 ** 30;

export function findUnsupported(cluster: Cluster): LabProblem[] {
  const { protocol = "zookeeper", servers, steps, network, timing } = cluster;
  if (protocol !== "zookeeper") return [{ path: "protocol", kind: "other-protocol", protocol }];
  if (servers.length > maxServers) return [{ path: "servers", kind: "too-many", of: "servers", max: maxServers }];
  if (steps.length > maxSteps) return [{ path: "steps", kind: "too-many", of: "steps", max: maxSteps }];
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

function checkStep(action: Action, step: number): LabProblem[] {
  if (action.kind === "cut" || action.kind === "command") return [{ step, kind: "other-step" }];
  if (action.kind === "fail" && action.at) return [{ step, kind: "crash-point" }];
  const isTooMany = action.kind === "write" && action.count > maxWrites;
  return isTooMany ? [{ step, kind: "too-many", of: "writes", max: maxWrites }] : [];
}
