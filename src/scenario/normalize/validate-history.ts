/** Checks that the servers' epochs, logs and snapshots, and the committed zxid, are consistent. */

import type { Path } from "../../errors/field-path.ts";
import { majorityOf } from "../../trace/cluster/quorum.ts";
import { counterOf, epochOf, firstOfEpoch, readZxid, shortZxid } from "../../zxid.ts";
import type { Server } from "../model/cluster.ts";
import type { ValidationIssue } from "../model/description.ts";
import type { ServerData } from "../schema/cluster-schema.ts";

type Report = (finding: ValidationIssue) => void;

/**
 * Checks that one server's epochs, log and snapshot are consistent with each other.
 *
 * @param written the same server before defaults were applied
 * @param path the server's position in the scenario, for error messages
 */
export function checkHistory(server: Server, written: ServerData, path: Path, report: Report): void {
  const { zxid, epoch, acceptedEpoch, log, snapshot } = server;
  // A real server refuses to start if its acceptedEpoch is lower than its currentEpoch (QuorumPeer.loadDataBase).
  if (acceptedEpoch < epoch)
    report({ path: [...path, "acceptedEpoch"], fault: ["acceptedBehind", acceptedEpoch, epoch] });
  if (log) checkLog(log, [...path, "log"], report);
  if (written.log && written.zxid !== undefined && readZxid(written.zxid) !== zxid) {
    const fault = ["otherThanLog", shortZxid(readZxid(written.zxid)), shortZxid(zxid)] as const;
    report({ path: [...path, "zxid"], fault });
  }
  if (snapshot !== undefined) checkSnapshot(snapshot, server, [...path, "snapshot"], report);
}

/** Checks that the log's zxids ascend without gaps, and that each new epoch starts at counter 1. */
function checkLog(log: readonly bigint[], path: Path, report: Report): void {
  for (const [index, zxid] of log.entries()) {
    const before = log[index - 1];
    const at = [...path, index];
    const epoch = epochOf(zxid);
    if (counterOf(zxid) === 0) {
      report({ path: at, fault: ["noTransaction", shortZxid(zxid)] });
    } else if (before === undefined) {
      // The log does not have to begin at counter 1, because the earlier transactions may be in a snapshot.
    } else if (zxid <= before) {
      report({ path: at, fault: ["logDescends", shortZxid(zxid), shortZxid(before)] });
    } else if (epoch === epochOf(before)) {
      if (zxid !== before + 1n) {
        report({ path: at, fault: ["logGap", shortZxid(before + 1n), shortZxid(before), shortZxid(zxid)] });
      }
    } else if (counterOf(zxid) !== 1) {
      report({ path: at, fault: ["epochBegins", epoch, shortZxid(firstOfEpoch(zxid)), shortZxid(zxid)] });
    }
  }
}

function checkSnapshot(snapshot: bigint, { zxid, log }: Server, path: Path, report: Report): void {
  if (snapshot > zxid) {
    report({ path, fault: ["snapshotAhead", shortZxid(snapshot), shortZxid(zxid)] });
    return;
  }
  const first = log?.[0];
  // The snapshot must include the transaction just before the log's first entry. If that entry is the first of its
  // epoch, the previous zxid cannot be calculated, so skip the check.
  if (first === undefined || counterOf(first) <= 1 || snapshot >= first - 1n) return;
  report({ path, fault: ["snapshotGap", shortZxid(first - 1n), shortZxid(first), shortZxid(snapshot)] });
}

/**
 * Validates a scenario's `committed` zxid. A majority of the participants must have that transaction, and so must the
 * initial leader. The majority check is skipped for hierarchical quorums.
 */
export function checkCommitted(
  committed: bigint,
  servers: readonly Server[],
  leader: number | null,
  report: Report,
): void {
  const zxid = shortZxid(committed);
  const lacks = (server: Server) => !hasTransaction(server, committed);
  const voters = servers.filter(({ role }) => role === "participant");
  const votersWithTransaction = voters.length - voters.filter(lacks).length;
  const majority = majorityOf(voters.length);
  const path = ["committed"];
  if (servers.every(lacks)) {
    report({ path, fault: ["committedNowhere", zxid] });
  } else if (votersWithTransaction < majority && voters.every(({ group }) => group === undefined)) {
    report({ path, fault: ["committedShort", zxid, votersWithTransaction, voters.length, majority] });
  } else if (servers.some((server) => server.sid === leader && lacks(server))) {
    report({ path, fault: ["committedAhead", zxid, leader ?? 0] });
  }
}

/** Returns true if the server has the transaction. Anything older than its log is assumed to be in a snapshot. */
function hasTransaction({ zxid, log }: Server, committed: bigint): boolean {
  const first = log?.[0];
  return log === undefined || first === undefined || committed < first ? zxid >= committed : log.includes(committed);
}
