import type { Reply, Request } from "../../../src/protocols/znodes/rules/messages.ts";
import type {
  Address,
  Effect,
  Ensemble,
  Input,
  Message,
  Protocol,
  UntimedEvent,
} from "../../../src/simulation/actors/protocol.ts";

/** Three servers of a protocol that asks ZooKeeper, nobody in office. */
export function ofThree<O>(options: O): Ensemble<O> {
  const servers = [1, 2, 3].map((sid) => ({ sid, zxid: 0n, epoch: 0, role: "participant" as const }));
  return { servers, leader: null, timing: { tickTime: 2000 }, options };
}

/** One of three servers, or the service, and what it wanted done last. */
export class One<S, M extends Message, E extends UntimedEvent, O> {
  state: S;
  effects: readonly Effect<M, E>[] = [];
  readonly #protocol: Protocol<S, M, E, O>;

  constructor(protocol: Protocol<S, M, E, O>, options: O, address: Address) {
    const state = protocol.begin(ofThree(options)).get(address);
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

  /** What it asks of the service, but for its session. */
  get asked(): Request[] {
    const requests = this.sent.map(({ message }) => message as unknown as Request);
    return requests.filter(({ kind }) => kind !== "connect" && kind !== "ping");
  }
}
