import { hexZxid } from "../../core/zxid.ts";
import { compareZnodeCounts } from "../diagnose/analysis/znode-counts.ts";
import type { StatusNote } from "./json-types.ts";
import type { Send } from "./network.ts";
import { isServing, queryStates, type ServerReport } from "./query-servers.ts";

/** A busy server does not read its zxid and its znode count at one instant, so a difference needs a second answer. */
export async function recountZnodes(reports: readonly ServerReport[], send: Send): Promise<readonly ServerReport[]> {
  if (compareCounts(reports).length === 0) return reports;
  const targets = reports.filter(isServing).map(({ target }) => target);
  const answers = await queryStates(targets, send);
  return reports.map((report) => ({ ...report, recount: answers.find(({ target }) => target === report.target) }));
}

/** Reports the servers that were off by the same number of znodes in both answers. */
export function findZnodeDifferences(reports: readonly ServerReport[]): StatusNote[] {
  const firstOffsets = new Map(
    compareCounts(reports).flatMap(({ differing, usual }) =>
      differing.map(({ address, count }) => [address, count - usual.count]),
    ),
  );
  const recounts = reports.flatMap(({ recount }) => recount ?? []);
  return compareCounts(recounts).flatMap(({ differing, usual }) => {
    const [{ count, zxid }] = differing;
    const addresses = differing.map(({ address }) => address);
    const confirmed = addresses.filter((address) => firstOffsets.get(address) === count - usual.count);
    if (confirmed.length === 0) return [];
    return { kind: "znodes-differ", addresses: confirmed, nodes: count, usual: usual.count, zxid };
  });
}

function compareCounts(reports: readonly ServerReport[]) {
  const counts = reports.filter(isServing).flatMap(({ target, state, zxid, nodes, isKeeper, release }) => {
    if (zxid === undefined || nodes === undefined || isKeeper) return [];
    return { address: target.address, zxid: hexZxid(zxid), count: nodes, release, isLeader: state === "LEADING" };
  });
  return compareZnodeCounts(counts);
}
