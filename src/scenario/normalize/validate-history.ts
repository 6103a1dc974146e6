import type { Path } from "../../errors/field-path.ts";
import { majorityOf } from "../../trace/cluster/quorum.ts";
import { counterOf, epochOf, firstOfEpoch, readZxid, shortZxid } from "../../zxid.ts";
import type { Server } from "../model/cluster.ts";
import type { ValidationIssue } from "../model/description.ts";
import type { ServerData } from "../schema/cluster-schema.ts";

type Report = (finding: ValidationIssue) => void;

/** `written` is the same server before defaults were applied. */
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
  // The snapshot must reach the transaction before the log's first. Before an epoch's first, that one is unknown.
  if (first === undefined || counterOf(first) <= 1 || snapshot >= first - 1n) return;
  report({ path, fault: ["snapshotGap", shortZxid(first - 1n), shortZxid(first), shortZxid(snapshot)] });
}

/**
 * A majority of the participants must have the transaction (unless there are groups), and so must the initial leader.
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

/** Anything older than the log is assumed to be in a snapshot. */
function hasTransaction({ zxid, log }: Server, committed: bigint): boolean {
  const first = log?.[0];
  return log === undefined || first === undefined || committed < first ? zxid >= committed : log.includes(committed);
}
