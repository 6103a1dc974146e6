import { sidsOf } from "../../lists.ts";
import type { AnyEvent } from "../../trace/format/protocol-events.ts";
import { parseStep } from "../../trace/parse-step.ts";
import type { TraceView } from "../../trace/trace-view.ts";
import { NetworkSplit } from "../../trace/trackers/network-split.ts";
import { type CutLink, type ElectionTable, type ElectionTableCell, type NetworkState, showsData } from "./table.ts";

/** The partitions and cut links at the time of a row, or undefined if there are none. */
export type NetworkLookup = (cells: readonly ElectionTableCell[]) => NetworkState | undefined;

/** `hasZooKeeper`: the table's last column is the ZooKeeper service. */
export function trackNetwork<E extends AnyEvent>(view: TraceView<E>, hasZooKeeper = false): NetworkLookup {
  const { cluster } = view.trace.header;
  const sids = sidsOf(cluster.servers);
  let split = NetworkSplit.atFirst(cluster);
  const states = [{ line: 1, network: describeNetwork(split, sids, hasZooKeeper, false) }];
  for (const { step, from } of view.steps) {
    const before = split;
    split = split.after(step.action);
    if (split === before) continue;
    states.push({
      line: view.lineOf(from),
      network: describeNetwork(split, sids, hasZooKeeper, !parseStep(step.action).heal),
    });
  }
  return (cells) => {
    const shown = cells.reduce((last, { line = 0 }) => Math.max(last, line), 0);
    return states.findLast(({ line }) => line <= shown)?.network;
  };
}

export function addNetwork(electionTable: ElectionTable, networkAt: NetworkLookup): ElectionTable {
  let network: NetworkState | undefined;
  const rows = electionTable.rows.map((row) => {
    if (!showsData(row)) network = networkAt(row.cells);
    return network ? { ...row, network } : row;
  });
  return { ...electionTable, rows };
}

/** `from` and `to` are column indexes. */
export function isLinked(network: NetworkState | undefined, from: number, to: number): boolean {
  if (!network) return true;
  const isSplit = network.sides.some((side) => side.includes(from) !== side.includes(to));
  const blocks = (cut: CutLink) =>
    (cut.from === from && cut.to === to) || (!cut.isOneWay && cut.from === to && cut.to === from);
  return !isSplit && !network.cuts.some(blocks);
}

/**
 * The groups of a partition may overlap, such as {S1, S2} and {S2, S3}. They are then drawn as one group, with the link
 * between S1 and S3 cut.
 */
function describeNetwork(
  split: NetworkSplit,
  sids: readonly number[],
  hasZooKeeper: boolean,
  canHeal: boolean,
): NetworkState | undefined {
  if (split.isWhole) return undefined;
  const reached = sids.map((sid) => new Set(split.sideOf(sid) ?? sids));
  const sidAt = (column: number) => {
    const sid = sids[column];
    if (sid === undefined) throw new Error(`no server in column ${column}`);
    return sid;
  };
  const shareGroup = (a: number, b: number) => reached[a]?.has(sidAt(b)) === true;
  const carries = (a: number, b: number) => shareGroup(a, b) && !split.isCut(sidAt(a), sidAt(b));
  const unassigned = new Set(sids.keys());
  const sides: number[][] = [];
  for (const first of unassigned) {
    const side = new Set([first]);
    for (const member of side) {
      unassigned.delete(member);
      for (const other of unassigned) if (shareGroup(member, other)) side.add(other);
    }
    sides.push([...side].sort((a, b) => a - b));
  }
  const cuts = sides.flatMap((side) =>
    side.flatMap((a, at) =>
      side.slice(at + 1).flatMap((b): CutLink[] => {
        const carriesForward = carries(a, b);
        const carriesBackward = carries(b, a);
        if (carriesForward && carriesBackward) return [];
        return [carriesForward ? { from: b, to: a, isOneWay: true } : { from: a, to: b, isOneWay: carriesBackward }];
      }),
    ),
  );
  const isClient = (column: number) => split.reachesZooKeeper(sidAt(column));
  const zooKeeperSide = hasZooKeeper ? sides.find((side) => side.some(isClient)) : undefined;
  for (const from of zooKeeperSide ?? []) if (!isClient(from)) cuts.push({ from, to: sids.length, isOneWay: false });
  zooKeeperSide?.push(sids.length);
  return { sides: sides.length > 1 ? sides : [], cuts, canHeal };
}
