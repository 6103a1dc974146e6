/** A minimal ZooKeeper client. It saves starting a JVM for zkCli.sh. */
import { connect, type Socket } from "node:net";
import {
  buildConnectRequest,
  buildPing,
  concat,
  int32,
  int64,
  isPingReply,
  pingIntervalMs,
  withLength,
} from "../../../src/real-ensembles/lab/jute.ts";
import { loopback } from "../../../src/real-ensembles/lab/server-config.ts";

/** ZooDefs.OpCode. */
const opCodes = { create: 1, getData: 4, getChildren: 8, sync: 9, reconfig: 16, closeSession: -11 };
/** A list with one ACL, which gives everyone all permissions. */
const openAcl = concat(int32(1), int32(31), withLength("world"), withLength("anyone"));
const noWatch = new Uint8Array(1);
const nullString = int32(-1);

/** The value of each node, by path. */
export type Tree = Record<string, string>;

/** A session with one server. It sends one request at a time, and does not reconnect. */
export class Client {
  readonly #socket: Socket;
  readonly #chunks: AsyncIterator<Buffer>;
  #received = Buffer.alloc(0);
  #xid = 0;

  /** Sends the request for a session, without waiting for the answer. */
  constructor(port: number, { acceptsReadOnly = false, seenZxid = 0n } = {}) {
    const request = buildConnectRequest();
    // The zxid follows the length and the protocol version.
    request.set(int64(seenZxid), 8);
    request[request.length - 1] = Number(acceptsReadOnly);
    this.#socket = connect({ host: loopback, port, noDelay: true });
    // Ignore the error event, because the next read reports the error.
    this.#socket.on("error", () => {}).write(request);
    this.#chunks = this.#socket[Symbol.asyncIterator]();
  }

  /** Opens a session, and waits until the server has accepted it. */
  static async open(port: number, options?: { acceptsReadOnly: boolean }): Promise<Client> {
    const client = new Client(port, options);
    await client.#receive();
    return client;
  }

  async create(path: string, value: string, { isEphemeral = false, isSequential = false } = {}): Promise<void> {
    const mode = (isEphemeral ? 1 : 0) + (isSequential ? 2 : 0);
    await this.#request("create", withLength(path), withLength(value), openAcl, int32(mode));
  }

  async read(path: string): Promise<string> {
    return parseStrings(await this.#request("getData", withLength(path), noWatch), 1).join();
  }

  /** Returns the server's own copy of all nodes outside /zookeeper, after the server has caught up with its leader. */
  async readTree(): Promise<Tree> {
    await this.#request("sync", withLength("/"));
    const tree: Tree = {};
    const parents = [""];
    for (const parent of parents) {
      const reply = await this.#request("getChildren", withLength(parent || "/"), noWatch);
      for (const name of parseStrings(reply.subarray(4), reply.readInt32BE())) {
        const path = `${parent}/${name}`;
        if (path === "/zookeeper") continue;
        tree[path] = await this.read(path);
        parents.push(path);
      }
    }
    return tree;
  }

  /** Changes the members. `joining` has `server.N=…` entries and `leaving` has sids, both separated by commas. */
  async reconfigure({ joining, leaving }: { joining?: string; leaving?: string }): Promise<void> {
    const lists = [joining, leaving].map((list) => (list === undefined ? nullString : withLength(list)));
    await this.#request("reconfig", ...lists, nullString, /* any version */ int64(-1));
  }

  /** Ends the session, which takes a zxid unless the session is local. */
  async close(): Promise<void> {
    await this.#request("closeSession");
    this.disconnect();
  }

  /** Closes the connection, and leaves the session to expire. */
  disconnect(): void {
    this.#socket.destroy();
  }

  /** Returns the reply without its header, which is the xid, a zxid and an error code. */
  async #request(name: keyof typeof opCodes, ...body: readonly Uint8Array[]): Promise<Buffer> {
    this.#socket.write(withLength(concat(int32(++this.#xid), int32(opCodes[name]), ...body)));
    const reply = await this.#waitForReply();
    const error = reply.readInt32BE(12);
    if (error !== 0) throw new Error(`${name} failed with the error code ${error}`);
    return reply.subarray(16);
  }

  async #waitForReply(): Promise<Buffer> {
    const pings = setInterval(() => this.#socket.write(buildPing()), pingIntervalMs);
    try {
      let packet = await this.#receive();
      while (isPingReply(packet)) packet = await this.#receive();
      return packet;
    } finally {
      clearInterval(pings);
    }
  }

  async #receive(): Promise<Buffer> {
    while (this.#received.length < 4 || this.#received.length < 4 + this.#received.readInt32BE()) {
      const { done, value } = await this.#chunks.next();
      if (done) throw new Error("the server closed the connection");
      this.#received = Buffer.concat([this.#received, value]);
    }
    const packet = this.#received.subarray(4, 4 + this.#received.readInt32BE());
    this.#received = this.#received.subarray(4 + packet.length);
    return packet;
  }
}

function parseStrings(bytes: Buffer, count: number): string[] {
  let offset = 0;
  return Array.from({ length: count }, () => {
    const start = offset + 4;
    offset = start + Math.max(0, bytes.readInt32BE(offset));
    return bytes.toString("utf8", start, offset);
  });
}
