import { IdTable } from "../../explorer/model.ts";
import { stepElection } from "../election/fast-leader-election.ts";
import type { ElectionInput } from "../election/inputs-and-effects.ts";
import type { Notification } from "../election/notification.ts";
import { newServer, proposalNotification, type ServerState } from "../election/server-state.ts";
import type { Vote } from "../election/vote.ts";

/** The data that a server votes with. */
export interface ServerData {
  readonly currentEpoch: number;
  readonly zxid: bigint;
}

/** One state of one server. */
export interface ServerEntry {
  readonly state: ServerState;
  readonly data: ServerData;
  /** The leader that the server has chosen in this election. Undefined if it has not, or chose before the election. */
  readonly leader: number | undefined;
}

/** The result of one input: the id of the server's new state, and the ids of the messages that it sends. */
export interface Transition {
  readonly server: number;
  /** `to` is a sid, or undefined for a broadcast. */
  readonly sends: readonly { readonly to: number | undefined; readonly message: number }[];
}

/** The id that stands for no message. As an input, it means that the server's timer expires. */
export const noMessage = 0;
/** The id that stands for the state of a crashed server. */
export const down = 0;

/**
 * Gives ids to server states and messages, and caches `stepElection` by those ids. A search has millions of global
 * states but only thousands of server states, so nearly every step is a lookup.
 */
export class ServerTable {
  readonly #servers = new IdTable<ServerEntry | undefined>();
  readonly #messages = new IdTable<Notification | undefined>();
  /** The known transitions, by server id and then by message id. */
  readonly #transitions: (Transition | undefined)[][] = [[]];

  constructor() {
    this.#servers.idOf("", undefined);
    this.#messages.idOf("", undefined);
  }

  get(server: number | undefined): ServerEntry | undefined {
    return this.#servers.get(server);
  }

  idOf(entry: ServerEntry): number {
    const { state, data, leader } = entry;
    const id = this.#servers.idOf(`${serverKey(state)}/${data.currentEpoch} ${data.zxid} ${leader}`, entry);
    this.#transitions[id] ??= [];
    return id;
  }

  idOfMessage(message: Notification | undefined): number {
    return this.#messages.idOf(messageKey(message), message);
  }

  /** Delivers a message to a server, or ends its wait if the message is `noMessage`. */
  step(server: number, message: number): Transition {
    const known = this.#transitions[server] ?? [];
    let transition = known[message];
    if (!transition) {
      const notification = this.#messages.get(message);
      const input: ElectionInput = notification ? { kind: "receive", notification } : timeout;
      transition = this.#run(this.get(server) as ServerEntry, input);
      known[message] = transition;
    }
    return transition;
  }

  /** Starts a new process of a server, which has only the data on its disk. */
  restart({ self }: ServerState, data: ServerData): Transition {
    return this.#run({ state: newServer(self, 0), data, leader: undefined }, { kind: "look", ...data });
  }

  /** Applies an input. As in the simulation, a server receives its own vote at once. */
  #run({ state, data, leader }: ServerEntry, input: ElectionInput): Transition {
    const sends: Transition["sends"][number][] = [];
    const inputs = [input];
    for (const next of inputs) {
      const result = stepElection(state, next);
      state = result.state;
      for (const effect of result.effects) {
        if (effect.kind === "decided") leader = state.current.vote.leader ?? undefined;
        if (effect.kind === "answer") sends.push({ to: effect.to, message: this.idOfMessage(effect.notification) });
        if (effect.kind !== "broadcast") continue;
        const notification = proposalNotification(state);
        sends.push({ to: undefined, message: this.idOfMessage(notification) });
        inputs.push({ kind: "receive", notification });
      }
    }
    return { server: this.idOf({ state, data, leader }), sends };
  }
}

const timeout: ElectionInput = { kind: "timeout", delivered: true };

/**
 * Returns a string that is equal for two states only if they react to other voters in the same way. It leaves out
 * rounds, the length of the timeout, and the votes that a server collected before it decided.
 */
export function serverKey(server: ServerState): string {
  const { self, peerState, logicalClock, current } = server;
  const common = `${self.sid} ${peerState} ${logicalClock}`;
  if (peerState !== "LOOKING") return `${common} ${voteKey(current.vote)} ${current.electionEpoch}`;
  // A VoteSet has only private fields, so its votes must be listed one by one.
  const votes = [server.recvset, server.outofelection].map((set) =>
    self.verifier.voters.map((_, voter) => messageKey(set.get(voter))),
  );
  return `${common} ${voteKey(server.initial)} ${voteKey(server.proposal)} ${server.finalizing} ${votes}`;
}

function messageKey(message: Notification | undefined): string {
  return message ? `${message.from} ${message.state} ${message.electionEpoch} ${voteKey(message.vote)}` : "";
}

function voteKey({ leader, zxid, peerEpoch }: Vote): string {
  return `${leader}:${zxid}:${peerEpoch}`;
}
