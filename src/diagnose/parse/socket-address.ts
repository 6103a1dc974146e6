/** Parses hosts, ports and socket addresses such as Java's `zk1/10.0.0.1:3888`. */

/**
 * Maps names from /etc/services to ZooKeeper's usual ports. By default, netstat, ss and lsof print these names instead
 * of numbers.
 */
const portsByServiceName: Readonly<Record<string, number>> = { eforward: 2181, spcsdlobby: 2888, "ciphire-serv": 3888 };

/** Parses a port as netstat prints it: `2181`, or a name such as `eforward`. Returns undefined for an unknown name. */
export function parsePort(text: string): number | undefined {
  return /^\d{1,5}$/.test(text) ? Number(text) : portsByServiceName[text];
}

/** Removes the port: `zk1/10.0.0.1:3888` becomes `zk1/10.0.0.1`. */
export function stripPort(address: string): string {
  return address.replace(/:\d+$/, "");
}

/**
 * Returns the IP address: `zk1/10.0.0.1:3888` becomes `10.0.0.1`. If there is only a host name, returns that:
 * `zk1:3888` becomes `zk1`.
 */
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

/** Returns the port: `zk1:3888` becomes "3888". Returns undefined if there is no port. */
export function portOf(address: string): string | undefined {
  return /:(\d+)$/.exec(address)?.[1];
}

/** Removes the resolved IP address and the port: `zk1/10.0.0.1:3888` becomes `zk1`. */
export function hostNameOf(address: string): string {
  return stripPort(address.replace(/\/.*$/, ""));
}

/** Returns the IPv4 address just before the port. */
export function ipv4Of(address: string): string | undefined {
  return /(\d+(?:\.\d+){3}):\d+$/.exec(address)?.[1];
}

/** Matches `name/ip:port` with an IPv4 address. The groups are the name and the IP address. */
export const resolvedIpv4Address = /^([^/]+)\/([\d.]+):\d+$/;
/** Matches `name/ip:port` with an IPv4 or IPv6 address. The groups are the name, the IP address and the port. */
export const resolvedAddress = /^([^/]+)\/([\d.]+|\[?[\da-f:]+\]?):(\d+)$/i;
/** Matches `name/ip:port` or `ip:port`. The groups are the optional name, the IP address and the port. */
export const ipSocketAddress = /^(?:([^/]*)\/)?([\d.]+|\[?[\da-f:]+\]?):(\d+)$/i;
