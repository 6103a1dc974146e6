/** The state of the cluster when the election that `check` explores begins. */

import { InputError } from "../../errors/input-error.ts";
import type { Cluster } from "../../scenario/model/cluster.ts";
import { traceHeader } from "../../simulation/trace-header.ts";
import { refuseOwnLists } from "../../trace/cluster/member-lists.ts";
import { isQuorum, supportOf } from "../../trace/cluster/quorum.ts";
import type { TraceEvent } from "../../trace/format/events.ts";
import type { ServerState } from "../election/server-state.ts";
import type { Notification } from "../election/vote.ts";
import { simulate } from "../simulation/simulate.ts";
import { loadDatabase } from "../zab/transaction-history.ts";
import { type ElectionPosition, runWithManualElection } from "./manual-election.ts";
import type { ServerData } from "./server-table.ts";

export interface ElectionStart {
  readonly position: ElectionPosition;
  /** The voters that are running and not paused. Observers are left out, because they cannot affect a voter. */
  readonly servers: readonly {
    readonly state: ServerState;
    readonly data: ServerData;
    /** The epoch and zxid that the server would load from disk after a restart. */
    readonly dataOnDisk: ServerData;
  }[];
  /** The servers that do not vote in this election: observers, and servers that are down or paused. */
  readonly absent: readonly { readonly sid: number; readonly data: ServerData }[];
  /**
   * The working one-way connections, sorted by sender and then by receiver. `from` and `to` are indexes in `servers`.
   */
  readonly connections: readonly {
    readonly from: number;
    readonly to: number;
    readonly inFlight: readonly Notification[];
    readonly lastSent: Notification | undefined;
  }[];
  isQuorum(sids: readonly number[]): boolean;
}

/**
 * Returns the state of the servers and connections at the start of a scenario's last election.
 *
 * @throws InputError if the scenario has no election
 */
export function findElectionStart(cluster: Cluster): ElectionStart {
  refuseOwnLists(cluster, "check");
  const position = findLastElection(cluster);
  const members = traceHeader(cluster).cluster;
  const dataOf = ({ currentEpoch, zxid }: ServerData): ServerData => ({ currentEpoch, zxid });
  return runWithManualElection(cluster, position, (election) => {
    const { nodes, network } = election.parts;
    const voters = nodes.filter(({ self, fle, paused }) => self.canVote && fle && !paused);
    return {
      position,
      servers: voters.map(({ fle, history }) => ({
        state: fle as ServerState,
        data: dataOf(history),
        dataOnDisk: dataOf(loadDatabase(history, cluster.commitLogCount)),
      })),
      absent: nodes
        .filter((node) => !voters.includes(node))
        .map(({ sid, history }) => ({ sid, data: dataOf(history) })),
      connections: voters.flatMap((sender, from) =>
        voters.flatMap((receiver, to) => {
          if (from === to || !network.isLinkIntact(sender.index, receiver.index)) return [];
          const inFlight = election.inFlight(sender.sid, receiver.sid);
          return [{ from, to, inFlight, lastSent: network.lastSent(sender.index, receiver.index) }];
        }),
      ),
      isQuorum: (sids: readonly number[]) => isQuorum(supportOf(members, sids)),
    };
  }).value;
}

/** An election starts when all its servers are LOOKING. One without a leader counts, but joining a leader does not. */
function findLastElection(cluster: Cluster): ElectionPosition {
  const events: TraceEvent[] = [];
  simulate(cluster, (event) => events.push(event));
  const starts = events.flatMap(({ type }, at) => (type === "step" ? [at] : []));
  for (let step = starts.length - 1; step >= 0; step--) {
    const from = starts[step] ?? 0;
    const ofStep = events.slice(from, starts[step + 1]);
    const elected = ofStep.findIndex((event) => event.type === "state" && event.to === "LEADING");
    const before = elected < 0 ? ofStep : ofStep.slice(0, elected);
    const entered = before.findLastIndex((event) => event.type === "state" && event.to === "LOOKING");
    const settled = ofStep.find((event) => event.type === "settled");
    const hasLeader = settled ? settled.leader !== null : isAnyLeading(cluster, events.slice(0, starts[step + 1]));
    if (elected >= 0 || (entered >= 0 && !hasLeader)) return { step, events: from + Math.max(entered, 0) + 1 };
  }
  throw new InputError([{ fault: ["nothingToCheck"] }]);
}

function isAnyLeading({ leader }: Cluster, events: readonly TraceEvent[]): boolean {
  const isLeading = new Map(leader === null ? [] : [[leader, true]]);
  for (const event of events) if (event.type === "state") isLeading.set(event.sid, event.to === "LEADING");
  return [...isLeading.values()].includes(true);
}
