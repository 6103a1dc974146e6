/** Finds the fields and steps of a scenario that cannot be run on real servers. */
import type { Action, Cluster, Server } from "../scenario/model/cluster.ts";
import { defaultCommitLogCount, defaultNetwork, defaultTiming } from "../scenario/model/defaults.ts";
import { epochOf } from "../zxid.ts";
import type { LabProblem } from "./error-types.ts";
import { maxWrites } from "./set-up-initial-leader.ts";

/** The maximum number of servers in a lab. Each server is a JVM that needs about 100 MB of memory. */
const maxServers = 12;
const maxSteps = 100;
/** The epoch is the upper half of a zxid, which is a signed number in Java. So an epoch must stay well below 2^31. */
const maxEpoch = 2 ** 30;

/** Returns one problem for each unsupported field or step. */
export function findUnsupported(cluster: Cluster): LabProblem[] {
  const { protocol = "zookeeper", servers, steps, network, timing } = cluster;
  if (protocol !== "zookeeper") return [{ path: "protocol", kind: "other-protocol", protocol }];
  if (servers.length > maxServers) return [{ path: "servers", kind: "too-many", of: "servers", max: maxServers }];
  if (steps.length > maxSteps) return [{ path: "steps", kind: "too-many", of: "steps", max: maxSteps }];
  const fixed = (path: string, found: string | number, value: string | number): LabProblem[] =>
    found === value ? [] : [{ path, kind: "fixed-setting", value }];
  const { latency, loss, slow = [], cut = [] } = network;
  const isPlain = latency.max <= defaultNetwork.latency.max && loss === 0 && slow.length + cut.length === 0;
  return [
    ...fixed("until", cluster.until, "established"),
    ...fixed("timing.finalizeWait", timing.finalizeWait, defaultTiming.finalizeWait),
    ...fixed("commitLogCount", cluster.commitLogCount, defaultCommitLogCount),
    ...(isPlain ? [] : [{ path: "network", kind: "network" } as const]),
    ...servers.flatMap((server) => checkServer(server, cluster.leader !== null)),
    ...steps.flatMap(({ action }, index) => checkStep(action, index + 1)),
  ];
}

function checkServer({ sid, zxid, acceptedEpoch, electionEpoch }: Server, hasLeader: boolean): LabProblem[] {
  if (Math.max(epochOf(zxid), acceptedEpoch) > maxEpoch) return [{ path: "servers", kind: "large-epoch", sid }];
  // The lab cannot choose a real server's electionEpoch. It is 0, or 1 if an initial leader was elected.
  return electionEpoch > (hasLeader ? 1 : 0) ? [{ path: "servers", kind: "election-epoch", sid }] : [];
}

function checkStep(action: Action, step: number): LabProblem[] {
  if (action.kind === "cut" || action.kind === "command") return [{ step, kind: "other-step" }];
  if (action.kind === "fail" && action.at) return [{ step, kind: "crash-point" }];
  const isTooMany = action.kind === "write" && action.count > maxWrites;
  return isTooMany ? [{ step, kind: "too-many", of: "writes", max: maxWrites }] : [];
}
