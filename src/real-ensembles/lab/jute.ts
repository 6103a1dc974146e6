/** Jute, the big-endian binary format of ZooKeeper's files and packets. */

export function concat(...parts: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let offset = 0;
  for (const part of parts) {
    bytes.set(part, offset);
    offset += part.length;
  }
  return bytes;
}

export function int32(value: number): Uint8Array {
  const bytes = new Uint8Array(4);
  viewOf(bytes).setInt32(0, value);
  return bytes;
}

export function int64(value: bigint | number): Uint8Array {
  const bytes = new Uint8Array(8);
  viewOf(bytes).setBigInt64(0, BigInt(value));
  return bytes;
}

/** Has no length in front, as needed for a file signature such as "ZKSN". */
export function utf8(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

/** Encodes a string, a buffer or a packet: its length, then its bytes. */
export function withLength(value: string | Uint8Array): Uint8Array {
  const bytes = typeof value === "string" ? utf8(value) : value;
  return concat(int32(bytes.length), bytes);
}

export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

/** ZooDefs.OpCode */
export const setDataType = 5;
const createType = 1;
const getChildrenType = 8;
const syncType = 9;
const pingType = 11;

/** ClientCnxn.PING_XID. A ping and its reply have this in place of a request's number. */
const pingXid = -2;

/**
 * A client that waits for a reply must send pings. ZooKeeper 3.8.0 can overlook a request until the next one arrives
 * (ZOOKEEPER-4537).
 */
export const pingIntervalMs = 500;

export function buildPing(): Uint8Array {
  return withLength(concat(int32(pingXid), int32(pingType)));
}

export function isPingReply(packet: Uint8Array): boolean {
  return viewOf(packet).getInt32(0) === pingXid;
}

export function buildConnectRequest(): Uint8Array {
  const version = int32(0);
  const lastZxid = int64(0);
  const timeoutMs = int32(30_000);
  const session = int64(0);
  const password = withLength(new Uint8Array(16));
  const isReadOnly = new Uint8Array(1);
  return withLength(concat(version, lastZxid, timeoutMs, session, password, isReadOnly));
}

/** Each kind of write uses exactly one zxid. The expected znode version -1 makes ZooKeeper skip the version check. */
export function buildSetRootRequest(): Uint8Array {
  return concat(int32(setDataType), withLength("/"), withLength(""), int32(-1));
}

export function buildCreateRequest(child: string): Uint8Array {
  const openAcl = concat(int32(1), /* all permissions */ int32(31), withLength("world"), withLength("anyone"));
  return concat(int32(createType), withLength(`/${child}`), withLength(""), openAcl, /* persistent */ int32(0));
}

/** The sync makes the server apply all that its leader has committed. The second reply has the root's children. */
export function buildListRequests(): Uint8Array[] {
  const noWatch = new Uint8Array(1);
  return [concat(int32(syncType), withLength("/")), concat(int32(getChildrenType), withLength("/"), noWatch)];
}

export interface Reply {
  readonly zxid: bigint;
  readonly isOk: boolean;
  readonly body: Uint8Array;
}

/** A ReplyHeader has the request's number, a zxid and an error code. */
export function parseReply(packet: Uint8Array): Reply {
  const view = viewOf(packet);
  return { zxid: view.getBigUint64(4), isOk: view.getInt32(12) === 0, body: packet.subarray(16) };
}

export function parseStrings(bytes: Uint8Array): string[] {
  let end = 4;
  return Array.from({ length: viewOf(bytes).getInt32(0) }, () => {
    const start = end + 4;
    end = start + viewOf(bytes).getInt32(end);
    return new TextDecoder().decode(bytes.subarray(start, end));
  });
}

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

/** The receiver of an InitialMessage may connect back to its address, which must thus be the sender's proxy. */
export function replaceSenderAddress(bytes: Uint8Array, address: string): Uint8Array {
  return concat(bytes.subarray(0, addressOffset), withLength(address), bytes.subarray(initialMessageLength(bytes)));
}
