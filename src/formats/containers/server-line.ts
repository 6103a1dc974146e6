/** Parses the value of a `server.N` line of zoo.cfg (QuorumPeer.QuorumServer, initializeWithAddressString). */

/** The syntax of a `server.N` line's value, as shown in error messages. */
export const serverAddressForm = "host:port:port[:participant|observer][;[address:]clientPort]";

/** One of the addresses of a server; an IPv6 host is in brackets. */
export interface Endpoint {
  readonly host: string;
  readonly quorumPort: number;
  readonly electionPort: number;
}

export interface ServerAddress {
  readonly role: "participant" | "observer";
  /** The server's addresses. There is at least one. */
  readonly endpoints: readonly Endpoint[];
  /** The client port after the `;` in a `server.N` line, or null if there is none. */
  readonly clientPort: number | null;
  /** The address before the client port in a `server.N` line (`;0.0.0.0:2181`), if there is one. */
  readonly clientHost?: string;
}

const maxPort = 65535;
/** Matches `host:quorumPort:electionPort[:role]`. The host may be an IPv6 address in brackets. */
const address = /^(\[[0-9a-fA-F:.%\w]+\]|[^\s:;|[\]]+):(\d+):(\d+)(?::(\w+))?$/;
const client = /^(?:(\[[0-9a-fA-F:.%\w]+\]|[^\s:;|[\]]+):)?(\d+)$/;

/**
 * Parses the value of a `server.N` line, such as `host:2888:3888:observer;2181`. Returns undefined if it is malformed.
 */
export function parseServerAddress(value: string): ServerAddress | undefined {
  // Ignore semicolons at the end of the value, as Java's `split` does.
  const [quorum = "", ...clients] = value
    .replace(/(?<!;);+$/, "")
    .split(";")
    .map((part) => part.trim());
  const [, clientHost, port] = client.exec(clients[0] ?? "") ?? [];
  const clientPort = clients.length === 0 ? null : Number(port);
  if (clients.length > 1 || (clientPort !== null && !isPort(clientPort))) return undefined;
  const parts = quorum.split("|").map((part) => readPart(part.trim()));
  const [role = "participant", ...otherRoles] = new Set(parts.flatMap((part) => part?.role ?? []));
  if (otherRoles.length > 0 || parts.includes(undefined)) return undefined;
  const endpoints = parts.flatMap((part) => part?.endpoint ?? []);
  return { role, endpoints, clientPort, ...(clientHost !== undefined && { clientHost }) };
}

export function parseServerRole(value: string): "participant" | "observer" | undefined {
  return parseServerAddress(value)?.role;
}

function readPart(value: string): { role: ServerAddress["role"] | undefined; endpoint: Endpoint } | undefined {
  const [, host = "", quorum, election, type] = address.exec(value) ?? [];
  const [quorumPort, electionPort] = [Number(quorum ?? Number.NaN), Number(election ?? Number.NaN)];
  const role = type?.toLowerCase();
  if (!isPort(quorumPort) || !isPort(electionPort)) return undefined;
  return role === undefined || role === "participant" || role === "observer"
    ? { role, endpoint: { host, quorumPort, electionPort } }
    : undefined;
}

function isPort(port: number): boolean {
  return port <= maxPort;
}

/** Returns whether a value starts with an IPv6 address that lacks its brackets, as in `2001:db8::1:2888:3888`. */
export function isBareIpv6(value: string): boolean {
  return /^[\da-f]{0,4}(?::[\da-f]{0,4}){4,}/i.test(value);
}
