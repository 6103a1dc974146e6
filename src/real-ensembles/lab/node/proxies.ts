/** TCP proxies between the servers. They block traffic like a firewall, but do not need root. */
import { connect, createServer, type Server, type Socket } from "node:net";
import { type Channel, concat, parseSender, replaceSenderAddress } from "../jute.ts";
import { loopback, type Ports } from "../server-config.ts";
import { listen } from "./ports.ts";

/** Returns true if data from server `from` to server `to` must not be delivered yet. */
export type Hold = (channel: Channel, from: number, to: number) => boolean;

/** A follower often connects before the new leader opens its quorum port. */
const quorumRetryMs = 2000;
const retryEveryMs = 20;

/** Data that the proxy has not delivered yet. `isClosed`: the sender has disconnected. */
interface Pending {
  bytes: Uint8Array;
  isClosed: boolean;
}

interface Connection {
  readonly channel: Channel;
  /** The server that opened the connection. It is known once its first message has arrived. */
  from: number | undefined;
  readonly to: number;
  readonly port: number;
  readonly caller: Socket;
  callee: Socket | undefined;
  readonly forward: Pending;
  readonly backward: Pending;
  /** After a crash of either server, no data is forwarded, but the other still sees the connection close. */
  hasCrashedPeer: boolean;
}

export class Proxies {
  readonly #ports: ReadonlyMap<number, Ports>;
  /** The proxies of the running servers, by sid. A server that is down has none, so connections to it are refused. */
  readonly #listeners = new Map<number, readonly Server[]>();
  readonly #connections = new Set<Connection>();
  readonly #holds = new Set<Hold>();

  constructor(ports: ReadonlyMap<number, Ports>) {
    this.#ports = ports;
  }

  /** Resolves to false if a proxy's port is already in use. */
  async open(sid: number): Promise<boolean> {
    const ports = this.#ports.get(sid);
    if (!ports || this.#listeners.has(sid)) return true;
    const opened = (["election", "quorum"] as const).map((channel) => {
      const accept = (socket: Socket) => this.#accept(socket, channel, sid, ports[channel]);
      const listener = createServer({ noDelay: true }, accept);
      return { listener, isListening: listen(listener, ports.proxy[channel]) };
    });
    this.#listeners.set(
      sid,
      opened.map(({ listener }) => listener),
    );
    return !(await Promise.all(opened.map(({ isListening }) => isListening))).includes(false);
  }

  /** Returns a function that ends the hold and delivers the buffered data. */
  hold(hold: Hold): () => void {
    this.#holds.add(hold);
    return () => {
      this.#holds.delete(hold);
      for (const connection of this.#connections) this.#deliver(connection);
    };
  }

  /** Closes the proxies of a crashed server, and drops all undelivered data to and from that server. */
  crash(sid: number): void {
    for (const listener of this.#listeners.get(sid) ?? []) listener.close();
    this.#listeners.delete(sid);
    for (const connection of this.#connections) {
      if (connection.from !== sid && connection.to !== sid) continue;
      connection.hasCrashedPeer = true;
      if (!connection.callee) connection.backward.isClosed = true;
    }
  }

  close(): void {
    for (const sid of this.#ports.keys()) this.crash(sid);
    for (const connection of this.#connections) this.#remove(connection);
  }

  #accept(caller: Socket, channel: Channel, to: number, port: number): void {
    const pending = (): Pending => ({ bytes: new Uint8Array(), isClosed: false });
    const connection: Connection = {
      channel,
      from: undefined,
      to,
      port,
      caller,
      callee: undefined,
      forward: pending(),
      backward: pending(),
      hasCrashedPeer: false,
    };
    this.#connections.add(connection);
    this.#read(connection, caller, connection.forward);
  }

  #read(connection: Connection, socket: Socket, pending: Pending): void {
    // Errors need no handling here, because a "close" event always follows.
    socket.on("error", () => {});
    socket.on("data", (bytes: Buffer) => {
      pending.bytes = concat(pending.bytes, bytes);
      this.#deliver(connection);
    });
    socket.on("close", () => {
      pending.isClosed = true;
      this.#deliver(connection);
    });
  }

  #deliver(connection: Connection): void {
    const { channel, to, caller, forward, backward, hasCrashedPeer } = connection;
    const from = connection.from ?? this.#identifyCaller(connection);
    if (from === undefined) {
      if (forward.isClosed || backward.isClosed) this.#remove(connection);
      return;
    }
    const isHeld = (a: number, b: number) => [...this.#holds].some((hold) => hold(channel, a, b));
    const send = (pending: Pending, socket: Socket) => {
      if (socket.writable && !hasCrashedPeer && pending.bytes.length > 0) socket.write(pending.bytes);
      pending.bytes = new Uint8Array();
      if (pending.isClosed) socket.end();
    };
    if (!isHeld(from, to)) {
      if (!connection.callee && !hasCrashedPeer) this.#connect(connection, performance.now());
      else if (connection.callee?.pending === false) send(forward, connection.callee);
    }
    if (!isHeld(to, from)) send(backward, caller);
    if (forward.isClosed && backward.isClosed) this.#remove(connection);
  }

  #identifyCaller(connection: Connection): number | undefined {
    const { channel, forward } = connection;
    const from = parseSender(channel, forward.bytes);
    if (from === undefined) return undefined;
    connection.from = from;
    const proxy = this.#ports.get(from)?.proxy;
    if (channel === "election" && proxy) {
      forward.bytes = replaceSenderAddress(forward.bytes, `${loopback}:${proxy.election}`);
    }
    return from;
  }

  #connect(connection: Connection, since: number): void {
    const { channel, port, backward } = connection;
    const callee = connect({ host: loopback, port, noDelay: true });
    connection.callee = callee;
    const retry = () => {
      if (!this.#connections.has(connection)) return;
      if (channel === "quorum" && !connection.hasCrashedPeer && performance.now() - since < quorumRetryMs) {
        this.#connect(connection, since);
        return;
      }
      backward.isClosed = true;
      this.#deliver(connection);
    };
    const onRefused = () => setTimeout(retry, retryEveryMs);
    callee.once("error", onRefused).once("connect", () => {
      callee.off("error", onRefused);
      this.#read(connection, callee, backward);
      this.#deliver(connection);
    });
  }

  #remove(connection: Connection): void {
    this.#connections.delete(connection);
    connection.caller.destroy();
    connection.callee?.destroy();
  }
}
