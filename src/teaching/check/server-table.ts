import type { ElectionInput } from "../../core/election/effects.ts";
import { type ElectionState, newServer, proposalNotification } from "../../core/election/election-state.ts";
import { stepElection } from "../../core/election/fast-leader-election.ts";
import type { Notification, Vote } from "../../core/election/vote.ts";
import { IdTable } from "./search/model.ts";

/** The epoch and last zxid that a server puts in its initial vote. */
export interface ServerData {
  readonly currentEpoch: number;
  readonly zxid: bigint;
}

/** The state of one server in the model checker: its election state, its data and its chosen leader. */
export interface ServerEntry {
  readonly state: ElectionState;
  readonly data: ServerData;
  /** The leader that the server chose in this election, or undefined if it has not decided. */
  readonly leader: number | undefined;
}

/** The result of passing a message or timeout to a server: the id of its new state, and the messages that it sends. */
export interface Transition {
  readonly server: number;
  /** The messages that the server sends. `to` is the receiver's sid, or undefined for a broadcast. */
  readonly sends: readonly { readonly to: number | undefined; readonly message: number }[];
}

/** Delivering this message id stands for a timeout. */
export const noMessage = 0;
/** The state id of a crashed server. */
export const down = 0;

/**
 * Gives each server state and each message a numeric id, and caches the results of `stepElection`. Caching pays off
 * because millions of cluster states share a few thousand server states.
 */
export class ServerTable {
  readonly #servers = new IdTable<ServerEntry | undefined>();
  readonly #messages = new IdTable<Notification | undefined>();
  /** By server state id, then by message id. */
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

  /** Delivers a message to a server. If the message is `noMessage`, the server's timer expires instead. */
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

  /** Restarts a server with the data from its disk, and begins a new election. */
  restart({ self }: ElectionState, data: ServerData): Transition {
    return this.#run({ state: newServer(self, 0), data, leader: undefined }, { kind: "look", ...data });
  }

  /** A server that broadcasts receives its own copy at once. */
  #run(before: ServerEntry, input: ElectionInput): Transition {
    const { data } = before;
    let { state, leader } = before;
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
 * Returns a string that identifies a server's election state, so that the model checker can detect duplicates.
 *
 * It leaves out details that cannot affect the result, such as round numbers and the duration of the resend timer. Once
 * the server has chosen a leader, the votes that it received are left out too.
 */
export function serverKey(server: ElectionState): string {
  const { self, peerState, logicalClock, current } = server;
  const common = `${self.sid} ${peerState} ${logicalClock}`;
  if (peerState !== "LOOKING") return `${common} ${voteKey(current.vote)} ${current.electionEpoch}`;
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
