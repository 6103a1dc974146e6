/** Validates a scenario's servers and applies their defaults. */

import type { MessagePart } from "../../errors/error-codes.ts";
import type { Path } from "../../errors/field-path.ts";
import { epochOf, readZxid } from "../../zxid.ts";
import type { Server } from "../model/cluster.ts";
import type { ValidationIssue } from "../model/description.ts";
import type { ClusterData, ServerData } from "../schema/cluster-schema.ts";
import { fillUnknownZxids } from "./default-zxids.ts";
import { checkHistory } from "./validate-history.ts";

/** Expands a server count to a list: `5` means sids 1 to 5. */
function listServers(servers: ClusterData["servers"]): ServerData[] {
  return typeof servers === "number" ? Array.from({ length: servers }, (_, index) => ({ sid: index + 1 })) : servers;
}

/**
 * Validates a scenario's servers, fills in their defaults, and sorts them by sid. The defaults are:
 * - `epoch`: the scenario's `epoch`, or else the upper 32 bits of the zxid
 * - `electionEpoch`: 0 (FastLeaderElection.logicalclock)
 *
 * If the scenario begins with a leader, the running servers have already been through one election. Their
 * `electionEpoch` then defaults to 1. An epoch taken from the zxid is raised to at least the leader's epoch.
 *
 * @param describePath describes a path in the scenario, for use in an error message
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
  /**
   * The lowest default epoch. A server with no configured epoch gets the epoch of its zxid, but at least this value.
   */
  minEpoch: number;
  electionEpoch: number;
  /** The default voting weight of a server that belongs to a quorum group (`group.N`). */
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

/** Returns the server's log, last zxid and snapshot. An empty log means that all of its data is in the snapshot. */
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

/**
 * Validates the servers' groups and weights. Returns true if there are groups (a hierarchical quorum).
 *
 * The rules come from QuorumHierarchical.parse. A server with a weight needs a group. If one participant has a group,
 * all need one.
 */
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
