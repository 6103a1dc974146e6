import type { Protocol } from "../../../simulation/protocol-runner/protocol.ts";
import type { RaftEvent } from "./events.ts";
import { isAtRest, outcome, status } from "./final-election-result.ts";
import { step } from "./handle-server-event.ts";
import { createInitialServers } from "./initial-state.ts";
import { emptyLog } from "./log.ts";
import type { RaftMessage } from "./network-messages.ts";
import { crash, createDownServer, type RaftOptions, type Server } from "./server-state.ts";

/**
 * The Raft protocol. It follows the "Raft paper": "In Search of an Understandable Consensus Algorithm" (Ongaro and
 * Ousterhout, extended version, 2014).
 *
 * It covers §5.1 to §5.4, and the empty log entry that a new leader appends (§8). Pre-vote is optional (Ongaro's thesis
 * §9.6; etcd-io/raft).
 */
export const protocol: Protocol<Server, RaftMessage, RaftEvent, RaftOptions> = {
  name: "raft",
  begin: createInitialServers,
  step,
  crash,
  wipe: ({ sid, config }) => createDownServer(sid, config, { term: 0, log: emptyLog }),
  status,
  quietMs: ({ options }) => 2 * options.electionTimeout[1],
  outcome,
  atRest: isAtRest,
};
