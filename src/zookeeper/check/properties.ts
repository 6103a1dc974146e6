import type { ElectionStart } from "./election-start.ts";
import { type PropertyName, propertyNames } from "./report.ts";
import type { ServerData, ServerEntry } from "./server-table.ts";

/** Returns the label bit of the states that violate a property. */
export function violationLabel(property: PropertyName): number {
  return 1 << propertyNames.indexOf(property);
}

/** Returns the label bit of the states in which the server with this index is LEADING. */
export function winnerLabel(server: number): number {
  return 1 << (propertyNames.length + server);
}

const [disagreement, twoLeaders, staleLeader] = propertyNames.map(violationLabel) as [number, number, number];

/**
 * Creates the function that labels a state with its leaders and its violations. It ignores decisions from before the
 * election, such as that of an old leader behind a partition. It does not use the election's code, which it checks.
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
  // A restart never makes a server's data newer, so data that passes in the first state passes in every state.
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
