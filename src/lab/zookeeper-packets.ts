/** Builds and parses the few ZooKeeper network packets that are needed to run a scenario on real servers. */
import { concat, int32, int64, viewOf, withLength } from "./jute.ts";

/** The type code of a setData request (ZooDefs.OpCode.setData). */
export const setDataType = 5;

/** Builds the ConnectRequest that opens a new session. */
export function buildConnectRequest(): Uint8Array {
  const [version, lastZxid, timeoutMs, session] = [int32(0), int64(0), int32(30_000), int64(0)];
  const [password, isReadOnly] = [withLength(new Uint8Array(16)), new Uint8Array(1)];
  return withLength(concat(version, lastZxid, timeoutMs, session, password, isReadOnly));
}

/** Builds `count` requests that write to the root znode. Each request uses exactly one zxid. */
export function buildWriteRequests(count: number): Uint8Array {
  // The final -1 is the expected znode version. It makes ZooKeeper skip the version check.
  const request = concat(int32(setDataType), withLength("/"), withLength(""), int32(-1));
  return concat(...Array.from({ length: count }, (_, index) => withLength(concat(int32(index + 1), request))));
}

/** The two ports on which the servers of an ensemble connect to each other. */
export type Channel = "election" | "quorum";

/**
 * Reads the sender's sid from the first bytes of a connection. Returns undefined if too few bytes have arrived.
 *
 * The first packet is a QuorumCnxManager.InitialMessage on the election port, and FOLLOWERINFO or OBSERVERINFO on the
 * quorum port.
 */
export function parseSender(channel: Channel, bytes: Uint8Array): number | undefined {
  if (channel === "election" && bytes.length < initialMessageLength(bytes)) return undefined;
  const offset = channel === "election" ? 8 : 16;
  return bytes.length < offset + 8 ? undefined : Number(viewOf(bytes).getBigInt64(offset));
}

/** In an InitialMessage, the sender's address follows the 8-byte protocol version and the 8-byte sid. */
const addressOffset = 16;

function initialMessageLength(bytes: Uint8Array): number {
  const start = addressOffset + 4;
  return bytes.length < start ? start : start + viewOf(bytes).getUint32(addressOffset);
}

/**
 * Rewrites the sender's address in the first packet on ZooKeeper's election port (InitialMessage).
 *
 * The receiver may connect back to that address. zk-elect routes all traffic between servers through TCP proxies, so
 * the address must point to the sender's proxy.
 */
export function replaceSenderAddress(bytes: Uint8Array, address: string): Uint8Array {
  return concat(bytes.subarray(0, addressOffset), withLength(address), bytes.subarray(initialMessageLength(bytes)));
}
