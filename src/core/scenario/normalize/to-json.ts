import { hexZxid } from "../../zxid.ts";
import type {
  Cluster,
  CrashPoint,
  LinkEnds,
  LocalizedText,
  Network,
  Server,
  SlowLink,
  Step,
  Timing,
} from "../model/cluster.ts";
import { defaultCommitLogCount, defaultNetwork, defaultTiming } from "../model/defaults.ts";

export interface CompactServer extends Omit<Server, "acceptedEpoch"> {
  /** The highest epoch that the server has accepted from a leader. Present only if it differs from `epoch`. */
  acceptedEpoch?: number;
}

/** A server in JSON form. Its zxids are lower-case hexadecimal strings, `0x…`. */
interface ServerJson extends Omit<CompactServer, "zxid" | "log" | "history" | "snapshot"> {
  zxid: string;
  log?: string[];
  history?: string[][];
  snapshot?: string;
}

type LatencyJson = number | [number, number];

/** One scenario step: an action, and `for` (in ms) if the step has a time limit. */
export type StepJson = (
  | { start: number[]; failed?: number[]; members?: number[] }
  | { fail: number[]; at?: CrashPoint }
  | { restart: number[]; members?: number[] }
  | { wipe: number[] }
  | { pause: number[] }
  | { resume: number[] }
  | { partition: number[][] }
  | { heal: true }
  | { cut: LinkEnds[] }
  | { write: number | { n: number; reach: number[]; via?: number } | { n: number; via: number } }
  | { wait: number }
  | { command: Record<string, unknown> }
) & { for?: number };

/** A scenario as plain JSON data, with the defaults of each server filled in. */
export interface ClusterJson {
  title?: LocalizedText;
  source?: string;
  protocol?: string;
  preset?: string;
  servers: ServerJson[];
  leader: number | null;
  /** The last zxid committed before the first step, as `0x…`. */
  committed?: string;
  /** The number of committed proposals that a leader keeps in memory. Omitted if it is the default, 500. */
  commitLogCount?: number;
  /** The simulated ZooKeeper release. Omitted if it is the default, 3.8.0. */
  release?: Cluster["release"];
  until: Cluster["until"];
  steps: StepJson[];
  /** The network settings that differ from the defaults. */
  network?: Partial<Omit<Network, "latency" | "slow">> & {
    latency?: LatencyJson;
    slow?: (Omit<SlowLink, "latency"> & { latency?: LatencyJson })[];
  };
  /** The timing settings that differ from the defaults. */
  timing?: Partial<Timing>;
  expect?: { leader: number | null };
  /** Protocol-specific options, keyed by protocol name. */
  [part: string]: unknown;
}

/** Reading the JSON back gives an equal cluster, except for `renamed`. The result shares no objects with the argument. */
export function serializeCluster(cluster: Cluster): ClusterJson {
  const { title, source, protocol, preset, committed, commitLogCount, release, expect, parts } = cluster;
  const network = serializeNetwork(cluster.network);
  const timing = omitDefaults(cluster.timing, defaultTiming);
  return {
    ...(title !== undefined && { title: typeof title === "string" ? title : { ...title } }),
    ...(source !== undefined && { source }),
    ...(protocol !== undefined && { protocol }),
    ...(preset !== undefined && { preset }),
    servers: cluster.servers.map(serverJson),
    leader: cluster.leader,
    ...(committed !== undefined && { committed: hexZxid(committed) }),
    ...(commitLogCount !== defaultCommitLogCount && { commitLogCount }),
    ...(release !== undefined && { release }),
    until: cluster.until,
    steps: cluster.steps.map(serializeStep),
    ...(Object.keys(network).length > 0 && { network }),
    ...(Object.keys(timing).length > 0 && { timing }),
    ...(expect && { expect: { ...expect } }),
    ...structuredClone(parts),
  };
}

/** Returns a deep copy of the server, without `acceptedEpoch` if that equals `epoch`. */
export function omitServerDefaults(server: Server): CompactServer {
  const { sid, zxid, epoch, electionEpoch, acceptedEpoch, log, history, snapshot, members, assumed, ...others } =
    server;
  return {
    sid,
    zxid,
    epoch,
    electionEpoch,
    ...(acceptedEpoch !== epoch && { acceptedEpoch }),
    ...(log && { log: [...log] }),
    ...(history && { history: structuredClone(history) }),
    ...(snapshot !== undefined && { snapshot }),
    ...others,
    ...(assumed && { assumed: [...assumed] }),
    ...copyMembers(server),
  };
}

function serverJson(server: Server): ServerJson {
  const { log, history, snapshot, ...others } = omitServerDefaults(server);
  return {
    ...others,
    zxid: hexZxid(server.zxid),
    ...(log && { log: log.map(hexZxid) }),
    ...(history && { history: history.map((range) => range.map(hexZxid)) }),
    ...(snapshot !== undefined && { snapshot: hexZxid(snapshot) }),
  };
}

export function serializeStep(step: Step): StepJson {
  const { action, forMs } = step;
  return { ...serializeAction(action), ...(forMs !== undefined && { for: forMs }) };
}

function serializeAction(action: Step["action"]): StepJson {
  switch (action.kind) {
    case "start":
      return { start: [...action.sids], ...(action.failed && { failed: [...action.failed] }), ...copyMembers(action) };
    case "fail":
      return { fail: [...action.sids], ...(action.at && { at: action.at }) };
    case "restart":
      return { restart: [...action.sids], ...copyMembers(action) };
    case "wipe":
      return { wipe: [...action.sids] };
    case "pause":
      return { pause: [...action.sids] };
    case "resume":
      return { resume: [...action.sids] };
    case "partition":
      return { partition: action.groups.map((group) => [...group]) };
    case "heal":
      return { heal: true };
    case "cut":
      return { cut: structuredClone(action.links) };
    case "write": {
      const { count: n, reach, via } = action;
      if (reach) return { write: { n, reach: [...reach], ...(via !== undefined && { via }) } };
      return { write: via === undefined ? n : { n, via } };
    }
    case "wait":
      return { wait: action.ms };
    case "command":
      return { command: { [action.name]: structuredClone(action.argument) } };
  }
}

function copyMembers({ members }: { members?: number[] }): { members?: number[] } {
  return members ? { members: [...members] } : {};
}

function serializeNetwork({ latency, slow, cut, ...others }: Network): NonNullable<ClusterJson["network"]> {
  const { latency: defaultLatency, loss, seed } = defaultNetwork;
  const isDefaultLatency = latency.min === defaultLatency.min && latency.max === defaultLatency.max;
  return {
    ...(!isDefaultLatency && { latency: latencyJson(latency) }),
    ...omitDefaults(others, { loss, seed }),
    ...(slow && { slow: slow.map(slowJson) }),
    ...(cut && { cut: structuredClone(cut) }),
  };
}

function latencyJson({ min, max }: Network["latency"]): LatencyJson {
  return min === max ? min : [min, max];
}

function slowJson({ latency, ...others }: SlowLink) {
  return { ...others, ...(latency && { latency: latencyJson(latency) }) };
}

function omitDefaults<Values extends object>(values: Values, defaults: Values): Partial<Values> {
  const keys = Object.keys(values) as (keyof Values)[];
  const changed = keys.filter((key) => values[key] !== defaults[key]);
  return Object.fromEntries(changed.map((key) => [key, values[key]])) as Partial<Values>;
}
