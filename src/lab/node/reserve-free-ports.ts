/** Reserves free ports on loopback. */
import { randomInt } from "node:crypto";
import { createServer, type Server } from "node:net";
import { LabError } from "../error-types.ts";
import { loopback, type Ports } from "../server-config.ts";

/**
 * The port range for the real ZooKeeper servers that zk-elect starts. The operating system uses higher ports for
 * outgoing connections. So an outgoing connection cannot take a server's port while that server is stopped.
 */
const range = { first: 10_000, blocks: 200, blockSize: 100 };
const portsPerServer = 7;
const maxAttempts = 50;

export interface PortBlock {
  /** Returns the ports that are reserved for one lab server. `index` counts the servers from 0. */
  portsOf(index: number): Ports;
  release(): void;
}

/** Reserves a block of ports. It keeps the block's first port open as a lock, so that parallel runs skip this block. */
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

/** Listens on loopback, and returns whether that succeeded. */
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
