import type {
  Address,
  Effect,
  Ensemble,
  Input,
  Message,
  Protocol,
  UntimedEvent,
} from "../../../src/other-systems/protocol-runner/protocol.ts";
import type { Reply, Request } from "../../../src/other-systems/zookeeper-clients/model.ts";

/** Returns a cluster of three servers without a leader, for a protocol that uses the ZooKeeper service. */
export function threeServers<O>(options: O): Ensemble<O> {
  const servers = [1, 2, 3].map((sid) => ({ sid, zxid: 0n, epoch: 0, role: "participant" as const }));
  return { servers, leader: null, options };
}

/**
 * A test harness that feeds inputs to one of three servers, or to the ZooKeeper service, and keeps the effects of the
 * last input.
 */
export class ActorHarness<S, M extends Message, E extends UntimedEvent, O> {
  state: S;
  effects: readonly Effect<M, E>[] = [];
  readonly #protocol: Protocol<S, M, E, O>;

  constructor(protocol: Protocol<S, M, E, O>, options: O, address: Address) {
    const state = protocol.begin(threeServers(options)).get(address);
    if (!state) throw new Error(`no ${address}`);
    this.#protocol = protocol;
    this.state = state;
  }

  give(input: Input<M>): this {
    const { state, effects } = this.#protocol.step(this.state, input);
    this.state = state;
    this.effects = effects;
    return this;
  }

  hear(...messages: (Reply & M)[]): this {
    for (const message of messages) this.give({ kind: "message", from: "zookeeper", message });
    return this;
  }

  get sent(): { to: Address; message: M }[] {
    return this.effects.flatMap((effect) =>
      effect.kind === "send" ? [{ to: effect.to, message: effect.message }] : [],
    );
  }

  /** The requests that the last input made the server send to ZooKeeper, except for `connect` and `ping`. */
  get asked(): Request[] {
    const requests = this.sent.map(({ message }) => message as unknown as Request);
    return requests.filter(({ kind }) => kind !== "connect" && kind !== "ping");
  }
}
