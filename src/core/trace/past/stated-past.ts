import { sortUnique } from "../../lists.ts";
import { epochOf } from "../../zxid.ts";
import type { EpochBeginning, TraceCluster, TraceServer } from "../format/events.ts";

/**
 * For a scenario that states its own past. Nothing is assumed: an epoch began without some writes only if its witnesses
 * agree on that, and nothing else in the scenario says otherwise.
 *
 * @param isEvidence whether the server's epoch was stated
 */
export function findStatedBeginnings(
  { servers, committed = 0n }: Pick<TraceCluster, "servers" | "committed">,
  isEvidence: (server: TraceServer) => boolean,
): EpochBeginning[] {
  return sortUnique(servers.map(({ epoch }) => epoch)).flatMap((epoch) => {
    const witnesses = servers.filter((server) => server.epoch === epoch && epochOf(server.zxid) < epoch);
    const after = witnesses.find(isEvidence)?.zxid;
    if (after === undefined || witnesses.some(({ zxid }) => zxid !== after)) return [];
    const isDropped = (zxid: bigint) => zxid > after && epochOf(zxid) < epoch;
    const owners = servers.filter(({ zxid, log = [] }) => isDropped(zxid) || log.some(isDropped));
    const isContradicted = isDropped(committed) || owners.some((owner) => owner.epoch >= epoch);
    return owners.length > 0 && !isContradicted ? [{ epoch, after }] : [];
  });
}
