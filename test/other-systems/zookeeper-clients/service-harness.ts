import type { Effect } from "../../../src/other-systems/protocol-runner/protocol.ts";
import type { Reply, Request, ZnodeEvent } from "../../../src/other-systems/zookeeper-clients/model.ts";
import { emptyStore, storeStep } from "../../../src/other-systems/zookeeper-clients/service.ts";
import type { Store } from "../../../src/other-systems/zookeeper-clients/store.ts";

/**
 * A test harness that sends requests to the simulated ZooKeeper service one by one, and keeps the effects of the last
 * one.
 */
export class Service {
  store: Store;
  effects: readonly Effect<Reply, ZnodeEvent>[] = [];

  constructor(paths: readonly string[] = []) {
    this.store = emptyStore(paths);
  }

  ask(from: number, message: Request): this {
    return this.#took(storeStep(this.store, { kind: "message", from, message }));
  }

  timer(name: string): this {
    return this.#took(storeStep<Request>(this.store, { kind: "timer", name }));
  }

  disconnected(from: number): this {
    return this.#took(storeStep<Request>(this.store, { kind: "disconnected", from }));
  }

  #took(step: { state: Store; effects: readonly Effect<Reply, ZnodeEvent>[] }): this {
    this.store = step.state;
    this.effects = step.effects;
    return this;
  }

  /** The messages that the service sent in response to the last input, each with its receiver. */
  get said(): [number | "zookeeper", Reply][] {
    return this.effects.flatMap((effect) =>
      effect.kind === "send" ? [[effect.to, effect.message] as [number, Reply]] : [],
    );
  }

  get told(): ZnodeEvent[] {
    return this.effects.flatMap((effect) => (effect.kind === "event" ? [effect.event] : []));
  }

  /** The sids of the servers whose watches the last input fired, in order. */
  get woken(): number[] {
    return this.told.flatMap((event) => (event.type === "watch" && event.change === "fired" ? [event.sid] : []));
  }
}

export function create(session: number, path: string, more: { sequential?: true; lasting?: true } = {}): Request {
  const { sequential = false, lasting = false } = more;
  return { kind: "create", session, path, data: `of ${session}`, ephemeral: !lasting, sequential };
}
