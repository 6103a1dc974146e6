import type { Protocol } from "../../../simulation/actors/protocol.ts";
import type { RaftEvent } from "./events.ts";
import { createInitialServers } from "./initial-state.ts";
import { emptyLog } from "./log.ts";
import type { RaftMessage } from "./messages.ts";
import { isAtRest, outcome, status } from "./outcome.ts";
import { crash, createDownServer, type RaftOptions, type Server } from "./server.ts";
import { step } from "./step.ts";

/**
 * Raft (Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", extended version, 2014: §5.1 to
 * §5.4, and the entry of §8 with which a leader begins), with pre-vote (Ongaro's thesis, §9.6; etcd-io/raft) as an option.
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
