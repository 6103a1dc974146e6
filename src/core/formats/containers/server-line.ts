export const serverAddressForm = "host:port:port[:participant|observer][;[address:]clientPort]";

/** An IPv6 host is in brackets. */
export interface Endpoint {
  readonly host: string;
  readonly quorumPort: number;
  readonly electionPort: number;
}

export interface ServerAddress {
  readonly role: "participant" | "observer";
  /** At least one. */
  readonly endpoints: readonly Endpoint[];
  readonly clientPort: number | null;
  /** As in `;0.0.0.0:2181`. */
  readonly clientHost?: string;
  /** The client address for TLS, as in `;2181;2281` or `;;2281`. Since ZooKeeper 3.10 (ZOOKEEPER-4276). */
  readonly secure?: ClientAddress;
}

interface ClientAddress {
  readonly host: string | undefined;
  readonly port: number;
}

const maxPort = 65535;
const address = /^(\[[0-9a-fA-F:.%\w]+\]|[^\s:;|[\]]+):(\d+):(\d+)(?::(\w+))?$/;
const client = /^(?:(\[[0-9a-fA-F:.%\w]+\]|[^\s:;|[\]]+):)?(\d+)$/;

/** Parses a value such as `host:2888:3888:observer;2181` (QuorumPeer.QuorumServer, initializeWithAddressString). */
export function parseServerAddress(value: string): ServerAddress | undefined {
  // Java's `split` ignores semicolons at the end.
  const [quorum = "", plainPart, securePart, ...extraParts] = value.replace(/(?<!;);+$/, "").split(";");
  const plain = readClientAddress(plainPart);
  const secure = readClientAddress(securePart);
  if ((plainPart && !plain) || (securePart && !secure) || extraParts.length > 0) return undefined;
  const parts = quorum.split("|").map((part) => readPart(part.trim()));
  const [role = "participant", ...otherRoles] = new Set(parts.flatMap((part) => part?.role ?? []));
  if (otherRoles.length > 0 || parts.includes(undefined)) return undefined;
  const endpoints = parts.flatMap((part) => part?.endpoint ?? []);
  return {
    role,
    endpoints,
    clientPort: plain?.port ?? null,
    ...(plain?.host !== undefined && { clientHost: plain.host }),
    ...(secure && { secure }),
  };
}

function readClientAddress(value = ""): ClientAddress | undefined {
  const [, host, digits] = client.exec(value.trim()) ?? [];
  const port = Number(digits);
  return isPort(port) ? { host, port } : undefined;
}

export function parseServerRole(value: string): "participant" | "observer" | undefined {
  return parseServerAddress(value)?.role;
}

function readPart(value: string): { role: ServerAddress["role"] | undefined; endpoint: Endpoint } | undefined {
  const [, host = "", quorum, election, type] = address.exec(value) ?? [];
  const quorumPort = Number(quorum ?? Number.NaN);
  const electionPort = Number(election ?? Number.NaN);
  const role = type?.toLowerCase();
  if (!isPort(quorumPort) || !isPort(electionPort)) return undefined;
  return role === undefined || role === "participant" || role === "observer"
    ? { role, endpoint: { host, quorumPort, electionPort } }
    : undefined;
}

function isPort(port: number): boolean {
  return port <= maxPort;
}

/** As in `2001:db8::1:2888:3888`. */
export function isBareIpv6(value: string): boolean {
  return /^[\da-f]{0,4}(?::[\da-f]{0,4}){4,}/i.test(value);
}

export function isServerLine({ key }: { readonly key: string }): boolean {
  return key.startsWith("server.");
}

/** Returns 2 for `zk-2.zk-hs` or `zk-2:2888:3888`, if the StatefulSet is `zk`. Undefined for any other host. */
export function podNumberIn(address: string, statefulSet: string): number | undefined {
  const [, name, number] = /^([^.:]+)-(\d{1,4})(?:[.:]|$)/.exec(address) ?? [];
  return name === statefulSet ? Number(number) : undefined;
}
