/** Parses hosts, ports and socket addresses such as Java's `zk1/10.0.0.1:3888`. */

/** ZooKeeper's usual ports by their names in /etc/services, which netstat, ss and lsof print by default. */
const portsByServiceName: Readonly<Record<string, number>> = { eforward: 2181, spcsdlobby: 2888, "ciphire-serv": 3888 };

/** Parses a port number or a service name. Returns undefined for the name of a port that ZooKeeper does not use. */
export function parsePort(text: string): number | undefined {
  return /^\d{1,5}$/.test(text) ? Number(text) : portsByServiceName[text];
}

/** Removes the port: `zk1/10.0.0.1:3888` becomes `zk1/10.0.0.1`. */
export function stripPort(address: string): string {
  return address.replace(/:\d+$/, "");
}

/** Removes the host name and the port: `zk1/10.0.0.1:3888` becomes `10.0.0.1`. Without a slash, the host remains. */
export function ipOf(address: string): string {
  return stripPort(address.replace(/^.*\//, ""));
}

/** Removes the resolved IP address if there is a host name: `zk1/10.0.0.1:3888` becomes `zk1:3888`. */
export function stripResolvedIp(address: string): string {
  return address.replace(/^([^/]+)\/.*?(:\d+)?$/, "$1$2").replace(/^\//, "");
}

/** Returns the IPv4 address of a socket address, unless it is a loopback address. */
export function remoteIpv4Of(address: string): string | undefined {
  return /\/((?!127\.)\d+(?:\.\d+){3}):\d+$/.exec(address)?.[1];
}

// The loopback tests below accept different spellings. Replacing one with another changes which findings are reported.

/** Returns whether an IP address is in 127.0.0.0/8. */
export function isIpv4Loopback(ip: string): boolean {
  return ip.startsWith("127.");
}

/** Returns whether a connection to this host stays on the local machine: `localhost`, `127.…`, `::1` or `0.0.0.0`. */
export function isLocalTarget(host: string): boolean {
  return /^(?:localhost$|127\.|::1$|0\.0\.0\.0$)/.test(host);
}
