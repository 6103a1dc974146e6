import { randomInt } from "node:crypto";
import { createServer, type Server } from "node:net";
import { LabError } from "../errors.ts";
import { loopback, type Ports } from "../server-config.ts";

/** The system uses higher ports for outgoing connections, so those cannot take the port of a stopped server. */
const range = { first: 10_000, blocks: 200, blockSize: 100 };
const portsPerServer = 7;
const maxAttempts = 50;

export interface PortBlock {
  portsOf(index: number): Ports;
  release(): void;
}

/** Keeps the block's first port open as a lock, so that parallel runs skip this block. */
export async function reservePorts(servers: number): Promise<PortBlock> {
  const count = servers * portsPerServer;
  if (count >= range.blockSize) throw new RangeError(`a block of ports is too small for ${servers} servers`);
  for (let attempt = 0; attempt < maxAttempts; attempt++) {
    const first = range.first + randomInt(range.blocks) * range.blockSize;
    const lock = createServer((socket) => socket.destroy());
    if (!(await listen(lock, first))) continue;
    const free = await Promise.all(Array.from({ length: count }, (_, index) => isFree(first + 1 + index)));
    if (!free.includes(false)) {
      const portsOf = (index: number) => {
        const client = first + 1 + index * portsPerServer;
        const proxy = { quorum: client + 5, election: client + 6 };
        return { client, quorum: client + 1, election: client + 2, admin: client + 3, secure: client + 4, proxy };
      };
      return { portsOf, release: () => lock.close() };
    }
    lock.close();
  }
  throw new LabError({ kind: "no-ports" });
}

export function listen(server: Server, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    server.on("error", () => resolve(false)).listen(port, loopback, () => resolve(true));
  });
}

async function isFree(port: number): Promise<boolean> {
  const probe = createServer((socket) => socket.destroy());
  if (!(await listen(probe, port))) return false;
  await new Promise((resolve) => probe.close(resolve));
  return true;
}
