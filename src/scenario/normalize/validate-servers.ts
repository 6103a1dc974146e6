import type { MessagePart } from "../../errors/error-codes.ts";
import type { Path } from "../../errors/field-path.ts";
import { epochOf, readZxid } from "../../zxid.ts";
import type { Server } from "../model/cluster.ts";
import type { ValidationIssue } from "../model/description.ts";
import type { ClusterData, ServerData } from "../schema/cluster-schema.ts";
import { fillUnknownZxids } from "./default-zxids.ts";
import { checkHistory } from "./validate-history.ts";

function listServers(servers: ClusterData["servers"]): ServerData[] {
  return typeof servers === "number" ? Array.from({ length: servers }, (_, index) => ({ sid: index + 1 })) : servers;
}

/**
 * Returns the servers sorted by sid. Those that run under an initial leader have been through one election, so their
 * `electionEpoch` defaults to 1, and an epoch taken from the zxid is raised to the leader's.
 */
export function normalizeServers(
  description: Partial<ClusterData>,
  describePath: (path: Path) => MessagePart,
  report: (finding: ValidationIssue) => void,
): Server[] {
  const list = fillUnknownZxids(listServers(description.servers ?? []), report);
  checkSids(list, describePath, report);
  const hierarchical = checkGroups(list, report);
  if (!list.some(isVoter)) {
    report({ path: ["servers"], fault: ["onlyObservers"] });
  }
  const initialLeader = list.find(({ sid }) => sid === description.leader);
  const startedLater = new Set((description.steps ?? []).flatMap((step) => ("start" in step ? step.start : [])));
  const leaderEpoch = initialLeader
    ? (initialLeader.epoch ?? description.epoch ?? epochOf(diskOf(initialLeader).zxid))
    : 0;
  const defaults = { epoch: description.epoch, ...(hierarchical && { weight: 1 }) };
  const servers = list.map((written, index) => {
    const isUp = initialLeader !== undefined && !startedLater.has(written.sid);
    const server = normalizeServer(written, {
      ...defaults,
      electionEpoch: isUp ? 1 : 0,
      minEpoch: isUp ? leaderEpoch : 0,
    });
    checkHistory(server, written, ["servers", index], report);
    return server;
  });
  return servers.sort((a, b) => a.sid - b.sid);
}

interface Defaults {
  epoch: number | undefined;
  /** For an epoch that is taken from the zxid. */
  minEpoch: number;
  electionEpoch: number;
  weight?: number;
}

function normalizeServer(data: ServerData, defaults: Defaults): Server {
  const weight = data.weight ?? (data.group === undefined ? undefined : defaults.weight);
  const { log, zxid, snapshot } = diskOf(data);
  const epoch = data.epoch ?? defaults.epoch ?? Math.max(epochOf(zxid), defaults.minEpoch);
  return {
    sid: data.sid,
    zxid,
    epoch,
    acceptedEpoch: data.acceptedEpoch ?? epoch,
    ...(log && { log }),
    ...(snapshot !== undefined && { snapshot }),
    electionEpoch: data.electionEpoch ?? defaults.electionEpoch,
    role: data.role ?? "participant",
    ...(weight !== undefined && { weight }),
    ...(data.group !== undefined && { group: data.group }),
  };
}

/** An empty log means that all data is in the snapshot. */
function diskOf(data: ServerData): Pick<Server, "log" | "zxid" | "snapshot"> {
  const log = data.log?.map(readZxid);
  const snapshot = data.snapshot === undefined ? {} : { snapshot: readZxid(data.snapshot) };
  const last = log?.at(-1);
  if (log && last !== undefined) return { log, zxid: last, ...snapshot };
  if (!log) return { zxid: readZxid(data.zxid ?? 0), ...snapshot };
  const zxid = readZxid(data.snapshot ?? data.zxid ?? 0);
  return { zxid, ...(zxid > 0n && { snapshot: zxid }) };
}

function checkSids(
  list: readonly ServerData[],
  describePath: (path: Path) => MessagePart,
  report: (finding: ValidationIssue) => void,
): void {
  const firstIndex = new Map<number, number>();
  for (const [index, { sid }] of list.entries()) {
    const first = firstIndex.get(sid);
    if (first === undefined) firstIndex.set(sid, index);
    else report({ path: ["servers", index, "sid"], fault: ["sidTaken", sid, describePath(["servers", first])] });
  }
}

/** Follows QuorumHierarchical.parse. Returns true if there are groups. */
function checkGroups(list: readonly ServerData[], report: (finding: ValidationIssue) => void): boolean {
  const hierarchical = list.some((server) => isVoter(server) && server.group !== undefined);
  const sidsWithoutGroup = list
    .filter((server) => isVoter(server) && server.group === undefined)
    .map((server) => server.sid);
  for (const [index, server] of list.entries()) {
    const path = ["servers", index];
    if (!isVoter(server)) {
      for (const field of ["weight", "group"] as const) {
        if (server[field] === undefined) continue;
        report({ path: [...path, field], fault: ["observerWith", server.sid, field] });
      }
    } else if (hierarchical && server.sid === sidsWithoutGroup[0]) {
      report({ path, fault: ["groupless", sidsWithoutGroup] });
    } else if (!hierarchical && server.weight !== undefined) {
      report({ path: [...path, "weight"], fault: ["weightAlone"] });
    }
  }
  return hierarchical;
}

function isVoter(server: ServerData): boolean {
  return server.role !== "observer";
}
