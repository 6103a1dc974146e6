import type { Action } from "../scenario/model/cluster.ts";
import { loadDatabase } from "../zab/transaction-history.ts";
import { epochOf } from "../zxid.ts";
import { emptyHistory } from "./initial-history.ts";
import type { SimulatedEnsemble } from "./simulated-ensemble.ts";
import { type Node, startProcess } from "./simulated-server.ts";

/**
 * Performs a step's action, and releases the packets that a partial write of the step before has left. A crash or
 * partition comes before the release, so that it can drop them.
 */
export function beginStep(ensemble: SimulatedEnsemble, action: Action): void {
  ensemble.resetForStep(action);
  if (action.kind === "write") {
    ensemble.connections.release();
    ensemble.runDueEvents();
    performAction(ensemble, action);
  } else {
    performAction(ensemble, action);
    ensemble.connections.release();
  }
  // After a write too: a leader must step down when a write uses the last zxid of its epoch.
  ensemble.connectionsNeedUpdate = true;
}

/** Does not simulate how the servers react. */
export function performAction(ensemble: SimulatedEnsemble, action: Action): void {
  const { network, elections, connections } = ensemble;
  const nodeOf = (sid: number) => ensemble.node(sid);
  // A server that the scenario started may have exited at once.
  const running = (sids: readonly number[]) => sids.map(nodeOf).filter(({ electionState }) => electionState !== null);
  switch (action.kind) {
    case "start":
    case "restart":
      for (const sid of action.sids) start(ensemble, nodeOf(sid), action.kind, action.members);
      break;
    case "fail":
      for (const node of running(action.sids)) crash(ensemble, node);
      break;
    case "wipe":
      for (const sid of action.sids) wipe(ensemble, nodeOf(sid));
      break;
    case "pause":
      for (const node of running(action.sids)) elections.pause(node);
      break;
    case "resume":
      for (const node of running(action.sids)) elections.resume(node);
      break;
    case "partition":
      network.partition(action.groups.map((group) => new Set(group.map((sid) => nodeOf(sid).index))));
      break;
    case "cut":
      network.cut(action.links);
      break;
    case "heal":
      network.heal();
      break;
    case "write":
      connections.write(action.count, action.reach, action.via === undefined ? undefined : nodeOf(action.via));
      break;
    case "wait":
    // `command` steps, such as Kafka's `shut-down`, have no effect on a simulated ZooKeeper server.
    case "command":
      break;
    default:
      action satisfies never;
  }
}

function start(
  ensemble: SimulatedEnsemble,
  node: Node,
  reason: "start" | "restart",
  members: readonly number[] | undefined,
): void {
  // The server can still be running after Kafka's `shut-down` step, which does nothing here.
  if (node.electionState) crash(ensemble, node);
  if (members) ensemble.setMembers(node, members);
  const { zxid, currentEpoch } = node.history;
  if (ensemble.cluster.until === "established" && epochOf(zxid) > currentEpoch) {
    // QuorumPeer.loadDataBase fails with "The current epoch, 1, is older than the last zxid, …" and the process exits.
    ensemble.report?.state(ensemble.clock.now, node, node.startClock, "DOWN", "epoch-behind", zxid);
    return;
  }
  startProcess(node);
  ensemble.network.open(node.index);
  ensemble.startElection(node, reason);
}

function crash({ connections, elections, cluster }: SimulatedEnsemble, node: Node): void {
  connections.closeConnections(node);
  elections.crash(node);
  node.history = loadDatabase(node.history, cluster.commitLogCount);
}

function wipe(ensemble: SimulatedEnsemble, node: Node): void {
  if (node.electionState) crash(ensemble, node);
  node.history = emptyHistory(ensemble.cluster.commitLogCount);
  node.decided = null;
  node.startClock = 0;
}
