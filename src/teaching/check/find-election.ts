/** The state of the cluster when the election that `check` explores begins. */

import type { ElectionState } from "../../core/election/election-state.ts";
import type { Notification } from "../../core/election/vote.ts";
import { InputError } from "../../core/errors/input-error.ts";
import type { Cluster, Network } from "../../core/scenario/model/cluster.ts";
import { defaultNetwork } from "../../core/scenario/model/defaults.ts";
import { SimulatedEnsemble } from "../../core/simulation/simulated-ensemble.ts";
import { traceHeader } from "../../core/simulation/trace-header.ts";
import { refuseOwnLists } from "../../core/trace/cluster/member-lists.ts";
import { isQuorum, supportOf } from "../../core/trace/cluster/quorum.ts";
import type { TraceEvent } from "../../core/trace/format/events.ts";
import { loadDatabase } from "../../core/zab/transaction-history.ts";
import { type ElectionPosition, runWithFastLastStep, runWithManualElection } from "./manual-election.ts";
import type { ServerData } from "./server-table.ts";

export interface ElectionStart {
  readonly position: ElectionPosition;
  /** The voters that are running and not paused. Observers are left out, because they cannot affect a voter. */
  readonly servers: readonly {
    readonly state: ElectionState;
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
 * @param allowsAnyDelay whether votes may be so slow that they wait for servers that enter the election much later
 * @throws InputError if the scenario has no election
 */
export function findElectionStart(cluster: Cluster, allowsAnyDelay: boolean): ElectionStart {
  refuseOwnLists(cluster, "check");
  const position = findLastElection(cluster, allowsAnyDelay);
  const members = traceHeader(cluster).cluster;
  const dataOf = ({ currentEpoch, zxid }: ServerData): ServerData => ({ currentEpoch, zxid });
  return runWithManualElection(cluster, position, (election) => {
    const { nodes, network } = election.ensemble;
    const voters = nodes.filter(({ self, electionState, paused }) => self.canVote && electionState && !paused);
    return {
      position,
      servers: voters.map(({ electionState, history }) => ({
        state: electionState as ElectionState,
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

/**
 * An election without a winner counts, but joining a leader does not. If the last step with an election has several,
 * the first one with a winner is chosen.
 *
 * Suppose that S3 enters the election later than S1 and S2. With `allowsAnyDelay` (`--wait any`), the search begins
 * once S3 has entered, and the others resend the votes that it missed. Otherwise it begins before that, so S1 and S2
 * can decide without S3.
 */
function findLastElection(cluster: Cluster, allowsAnyDelay: boolean): ElectionPosition {
  const lastStep = cluster.steps.length - 1;
  const wholeRun = simulateWithFastStep(cluster, lastStep);
  const starts = wholeRun.flatMap(({ type }, at) => (type === "step" ? [at] : []));
  let continuesInNextStep = false;
  for (let step = lastStep; step >= 0; step--) {
    const from = starts[step] ?? 0;
    const to = starts[step + 1];
    const isCandidate = wholeRun.slice(from, to).some(isElected) || !hasLeaderAtEnd(cluster, wholeRun.slice(0, to));
    if (!isCandidate && !continuesInNextStep) continue;

    const needsOwnRun = step < lastStep && hasOwnConditions(cluster.network);
    const events = needsOwnRun ? simulateWithFastStep(cluster, step) : wholeRun.slice(0, to);
    const ofStep = events.slice(from);
    const elected = ofStep.findIndex(isElected);
    const before = elected < 0 ? ofStep : ofStep.slice(0, elected);
    const entered = before.findLastIndex(isEntering);
    if (elected < 0 && !continuesInNextStep && (entered < 0 || hasLeaderAtEnd(cluster, events))) continue;

    const kind = cluster.steps[step]?.action.kind;
    continuesInNextStep = entered < 0 && step > 0 && (kind === "wait" || kind === "write");
    if (continuesInNextStep) continue;
    // A write happens only after the step's first events, and the search must not start before it.
    const waitsForAll = allowsAnyDelay && kind !== "write";
    const last = waitsForAll ? findAbandonedDecision(before) : entered;
    return { step, events: from + Math.max(last, 0) + 1, waitsForAll };
  }
  throw new InputError([{ fault: ["nothingToCheck"] }]);
}

const isElected = (event: TraceEvent) => event.type === "state" && event.to === "LEADING";
const isEntering = (event: TraceEvent) => event.type === "state" && event.to === "LOOKING";

/** True if the network has a latency or a loss rate, on all links or on some. */
export function hasOwnConditions({ latency, loss, slow }: Network): boolean {
  const usual = defaultNetwork.latency;
  return loss > 0 || slow !== undefined || latency.min !== usual.min || latency.max !== usual.max;
}

function simulateWithFastStep(cluster: Cluster, step: number): TraceEvent[] {
  const events: TraceEvent[] = [];
  runWithFastLastStep(new SimulatedEnsemble(cluster, (event) => events.push(event)), cluster.steps.slice(0, step + 1));
  return events;
}

/** Finds the last choice of a leader that its server gave up again. It ends an earlier election of the same step. */
function findAbandonedDecision(events: readonly TraceEvent[]): number {
  const lastEntry = new Map<number, number>();
  events.forEach((event, at) => {
    if (event.type === "state" && event.to === "LOOKING") lastEntry.set(event.sid, at);
  });
  return events.findLastIndex((event, at) => event.type === "decide" && at < (lastEntry.get(event.sid) ?? 0));
}

function hasLeaderAtEnd(cluster: Cluster, events: readonly TraceEvent[]): boolean {
  const end = events.findLast(({ type }) => type === "settled" || type === "step");
  return end?.type === "settled" ? end.leader !== null : isAnyLeading(cluster, events);
}

function isAnyLeading({ leader }: Cluster, events: readonly TraceEvent[]): boolean {
  const isLeading = new Map(leader === null ? [] : [[leader, true]]);
  for (const event of events) if (event.type === "state") isLeading.set(event.sid, event.to === "LEADING");
  return [...isLeading.values()].includes(true);
}
