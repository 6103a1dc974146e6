import type { Address, Effect } from "../../../simulation/protocol-runner/protocol.ts";
import type { RaftEvent } from "./events.ts";
import type { RaftMessage } from "./network-messages.ts";
import { isRetryingWithoutProgress, isVoter, type Role, type Server, stateOf } from "./server-state.ts";

type StateReason = Extract<RaftEvent, { type: "state" }>["reason"];

export class EffectCollector {
  server: Server;
  readonly effects: Effect<RaftMessage, RaftEvent>[] = [];
  /** Whether the input comes from a stuck candidate. A step does not wait for the replies, which may never stop. */
  #redundant: boolean;

  constructor(server: Server, redundant: boolean) {
    this.server = server;
    this.#redundant = redundant;
  }

  set(change: Partial<Server>): void {
    this.server = { ...this.server, ...change };
  }

  /** A pre-candidate and a candidate are both LOOKING, so a change between them emits no event. */
  become(role: Role, reason: StateReason, change: Partial<Server> = {}): void {
    const from = stateOf(this.server);
    this.set({ ...change, role });
    const to = stateOf(this.server);
    if (from === to) return;
    const { sid, currentTerm: term } = this.server;
    if (from === "LEADING" || to === "LEADING") this.#redundant = false;
    this.emitEvent({ type: "state", sid, from, to, reason, term });
  }

  emitEvent(event: RaftEvent): void {
    this.effects.push({ kind: "event", event, ...(this.redundant && { redundant: true }) });
  }

  send(to: Address, message: RaftMessage): void {
    if (this.redundant) this.effects.push({ kind: "send", to, message: { ...message, vain: true }, redundant: true });
    else this.effects.push({ kind: "send", to, message });
  }

  sendHeartbeat(to: Address, message: RaftMessage): void {
    this.effects.push({ kind: "send", to, message, heartbeat: true });
  }

  get redundant(): boolean {
    return this.#redundant || isRetryingWithoutProgress(this.server);
  }

  /** With a new random timeout (§5.2). */
  resetElectionTimer(): void {
    if (isVoter(this.server)) this.setTimer("election", this.server.config.options.electionTimeout);
  }

  setTimer(name: TimerName, ms: number | readonly [number, number]): void {
    this.effects.push({ kind: "timer", name, ms });
  }

  cancel(name: TimerName): void {
    this.effects.push({ kind: "cancel", name });
  }
}

export type TimerName = "election" | "heartbeat" | "lease" | "answers";
