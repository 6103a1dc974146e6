/** Builds simulated servers for tests of one part of the simulator. */
import type { ElectionState } from "../../../src/core/election/election-state.ts";
import { defaultTiming } from "../../../src/core/scenario/model/defaults.ts";
import { emptyHistory } from "../../../src/core/simulation/initial-history.ts";
import { type Node, newNode, startProcess } from "../../../src/core/simulation/simulated-server.ts";
import { majority } from "../zab/builders.ts";

/** Returns a running server that votes for itself in election 1. The voters are S1 to S3, and any other observes. */
export function runningNode(sid: number, state: Partial<ElectionState> = {}, more: Partial<Node> = {}): Node {
  const role = sid <= 3 ? "participant" : "observer";
  const server = { sid, role, zxid: 0n, epoch: 0, acceptedEpoch: 0, electionEpoch: 1 } as const;
  const node = newNode(sid - 1, server, emptyHistory(500), majority(3), defaultTiming);
  const proposal = { leader: sid, zxid: 0n, peerEpoch: 0 };
  return { ...node, electionState: { ...startProcess(node), proposal, ...state }, ...more };
}
