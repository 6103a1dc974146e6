/** A minimal ZooKeeper client, for servers on this machine. */
import { connect, type Socket } from "node:net";
import { buildConnectRequest, buildWriteRequests } from "../jute.ts";
import { loopback } from "../server-config.ts";

const answerTimeoutMs = 2000;

export function sendFourLetterWord(port: number, word: string): Promise<string> {
  return new Promise((resolve) => {
    let answer = "";
    const socket = connect({ host: loopback, port, timeout: answerTimeoutMs }, () => socket.write(word));
    socket.on("data", (bytes) => {
      answer += bytes.toString();
    });
    socket.on("timeout", () => socket.destroy());
    socket.on("error", () => {}).on("close", () => resolve(answer));
  });
}

/** A ZooKeeper client session that sends `count` writes at once. */
export class Writer {
  readonly #socket: Socket;
  readonly #count: number;
  #received = Buffer.alloc(0);
  #replies = 0;

  constructor(port: number, count: number) {
    this.#count = count;
    this.#socket = connect({ host: loopback, port }, () => this.#socket.write(buildConnectRequest()));
    // Ignore socket errors. The writes then never complete, and the caller reports a timeout.
    this.#socket.on("error", () => {}).on("data", (bytes) => this.#receive(bytes));
  }

  /** Whether the ConnectRequest and all `count` writes have a reply. */
  get isAnswered(): boolean {
    return this.#replies > this.#count;
  }

  close(): void {
    this.#socket.destroy();
  }

  #receive(bytes: Buffer): void {
    this.#received = Buffer.concat([this.#received, bytes]);
    while (this.#received.length >= 4 && this.#received.length >= 4 + this.#received.readUInt32BE()) {
      this.#received = this.#received.subarray(4 + this.#received.readUInt32BE());
      if (++this.#replies === 1) this.#socket.write(buildWriteRequests(this.#count));
    }
  }
}
