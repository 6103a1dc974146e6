import type { ServerLabel } from "../../render/animation.ts";
import { ownVoteAt } from "../../rounds/own-votes.ts";
import { trackLastWrites } from "../../timeline/history.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";
import { isEpochStart } from "../../zxid.ts";
import { type ElectionTableNotation, formatElectionTableZxid } from "../notation.ts";

/** One label per server, for the moment just before an event. Undefined for real logs, which do not record each write. */
export type LabelLookup = (moment: number) => ServerLabel[] | undefined;

/** A label shows what its server would vote with, as the table's rows `epoch` and `zxid` do. */
export function trackLabels(view: ZooKeeperView, notation: ElectionTableNotation): LabelLookup {
  const { source, cluster } = view.trace.header;
  if (source === "log") return () => undefined;
  const lastWrites = trackLastWrites(view);
  const labelOf = (sid: number, moment: number): ServerLabel => {
    const { zxid, peerEpoch } = ownVoteAt(view, sid, moment);
    const epoch = (notation.split || notation.hasEpochRows) && { epoch: peerEpoch };
    if (!isEpochStart(zxid)) return { zxid: formatElectionTableZxid(zxid, notation), ...epoch };
    if (notation.split) return { zxid: formatElectionTableZxid(zxid, notation), ...epoch, isEpochStart: true };
    // Without colons, 1:0 would read as 0. No vote uses it then, or the table would have colons.
    return { zxid: formatElectionTableZxid(lastWrites.of(sid, moment)?.zxid ?? 0n, notation), ...epoch };
  };
  return (moment) => cluster.servers.map(({ sid }) => labelOf(sid, moment));
}
