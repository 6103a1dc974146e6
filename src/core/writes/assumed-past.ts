import type { EpochBeginning, Header, PhaseEvent } from "../trace/format/events.ts";
import { epochOf } from "../zxid.ts";

export interface AssumedPast {
  /** The beginnings that the run depends on, although the starting values do not prove them. */
  readonly beginnings: readonly EpochBeginning[];
  /** The first synchronization that depends on one of them. */
  readonly first: PhaseEvent;
}

/** The beginning of an epoch matters once a server from before it synchronizes with one from after it. */
export function findAssumedPast({ cluster, past }: Header, phases: readonly PhaseEvent[]): AssumedPast | undefined {
  const doubtful = past?.beginnings.filter(({ doubt }) => doubt !== undefined) ?? [];
  if (doubtful.length === 0) return undefined;
  const epochs = new Map(cluster.servers.map(({ sid, zxid }) => [sid, epochOf(zxid)]));
  const crosses = ({ sid, detail }: PhaseEvent, { epoch }: EpochBeginning) => {
    const isOlder = (server: number) => (epochs.get(server) ?? 0) < epoch;
    return detail.mode !== undefined && isOlder(sid) !== isOlder(detail.leader);
  };
  const beginnings = doubtful.filter((beginning) => phases.some((sync) => crosses(sync, beginning)));
  const first = phases.find((sync) => beginnings.some((beginning) => crosses(sync, beginning)));
  return first && { beginnings, first };
}
