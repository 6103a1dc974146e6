/** TCP proxies on loopback. A cut link holds bytes and closes back, as a partition does, and resets nothing. */
import { connect, createServer, type Server, type Socket } from "node:net";
import { listen } from "../../../../src/real-ensembles/lab/node/ports.ts";
import { loopback } from "../../../../src/real-ensembles/lab/server-config.ts";

/** Reads the traffic of one connection. `ends` returns its two servers, once they are known. */
export interface Tap {
  onRequest(bytes: Buffer): void;
  onResponse?(bytes: Buffer): void;
  ends(): readonly [number, number] | undefined;
}

interface Connection {
  readonly tap: Tap;
  readonly sockets: readonly Socket[];
  /** Deliveries that wait for the link to heal. */
  readonly held: (() => void)[];
}

export class Network {
  readonly #latencyMs: number;
  readonly #listeners: Server[] = [];
  readonly #connections = new Set<Connection>();
  #isCut = (_a: number, _b: number) => false;

  constructor(latencyMs = 0) {
    this.#latencyMs = latencyMs;
  }

  async forward(port: number, target: number, createTap: () => Tap): Promise<void> {
    const listener = createServer({ noDelay: true }, (caller) => {
      const callee = connect({ host: loopback, port: target, noDelay: true });
      const tap = createTap();
      const connection = { tap, sockets: [caller, callee], held: [] };
      this.#connections.add(connection);
      caller.on("data", (bytes) => tap.onRequest(bytes));
      callee.on("data", (bytes) => tap.onResponse?.(bytes));
      this.#pipe(connection, caller, callee);
      this.#pipe(connection, callee, caller);
    });
    this.#listeners.push(listener);
    if (!(await listen(listener, port))) throw new Error(`port ${port} is in use`);
  }

  cut(isCut: (a: number, b: number) => boolean): void {
    this.#isCut = isCut;
  }

  /** A connection that one end has given up delivers nothing more. */
  heal(): void {
    this.#isCut = () => false;
    for (const { sockets, held } of this.#connections) {
      const deliveries = held.splice(0);
      if (sockets.every((socket) => socket.readable)) for (const deliver of deliveries) deliver();
      else for (const socket of sockets) socket.destroy();
    }
  }

  close(): void {
    for (const listener of this.#listeners) listener.close();
    for (const { sockets } of this.#connections) for (const socket of sockets) socket.destroy();
  }

  #pipe({ tap, held }: Connection, from: Socket, to: Socket): void {
    const pass = (deliver: () => void) => {
      const ends = tap.ends();
      if (ends && this.#isCut(...ends)) held.push(deliver);
      else if (this.#latencyMs > 0) setTimeout(deliver, this.#latencyMs);
      else deliver();
    };
    // A "close" event follows every error.
    from.on("error", () => {});
    from.on("data", (bytes) => pass(() => to.writable && to.write(bytes)));
    from.on("close", () => pass(() => to.end()));
  }
}
