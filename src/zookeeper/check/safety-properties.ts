import type { ServerData, ServerEntry } from "./deduplicate-server-states.ts";
import type { ElectionStart } from "./find-election.ts";
import { type PropertyName, propertyNames } from "./result-types.ts";

/** The bit that means "this property is violated". */
export function violationLabel(property: PropertyName): number {
  return 1 << propertyNames.indexOf(property);
}

/** The bit that means "the server with this index is LEADING". */
export function winnerLabel(server: number): number {
  return 1 << (propertyNames.length + server);
}

const [disagreement, twoLeaders, staleLeader] = propertyNames.map(violationLabel) as [number, number, number];

/**
 * The function returns the bits of the LEADING servers and of the violated properties. It does not reuse the election
 * code, so a bug in that code cannot hide a violation.
 */
export function createLabeller(
  { servers, absent, isQuorum }: ElectionStart,
  serverIn: (state: Uint16Array, server: number) => ServerEntry | undefined,
): (state: Uint16Array) => number {
  const hasNewestData = (state: Uint16Array, leader: ServerData): boolean => {
    const running = servers.map(({ state: { self }, dataOnDisk }, server) => ({
      sid: self.sid,
      data: serverIn(state, server)?.data ?? dataOnDisk,
    }));
    return isQuorum([...running, ...absent].filter(({ data }) => !isNewer(data, leader)).map(({ sid }) => sid));
  };
  // No server gets newer data during an election. So one that meets `best-vote` at the start needs no further test.
  const atStart = [...servers.map(({ state, data }) => ({ sid: state.self.sid, data })), ...absent];
  const alwaysPasses = servers.map(({ dataOnDisk }) =>
    isQuorum(atStart.filter(({ data }) => !isNewer(data, dataOnDisk)).map(({ sid }) => sid)),
  );

  return (state) => {
    let labels = 0;
    let leaders = 0;
    let chosen: number | undefined;
    for (let server = 0; server < servers.length; server++) {
      const entry = serverIn(state, server);
      if (entry?.leader === undefined) continue;
      chosen ??= entry.leader;
      if (entry.leader !== chosen) labels |= disagreement;
      if (entry.state.peerState !== "LEADING") continue;
      labels |= winnerLabel(server);
      if (++leaders > 1) labels |= twoLeaders;
      if (!alwaysPasses[server] && !hasNewestData(state, entry.data)) labels |= staleLeader;
    }
    return labels;
  };
}

function isNewer(a: ServerData, b: ServerData): boolean {
  return a.currentEpoch === b.currentEpoch ? a.zxid > b.zxid : a.currentEpoch > b.currentEpoch;
}
