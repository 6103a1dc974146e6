/** Recognizes addresses of the local host or container. Each function accepts a slightly different set of addresses. */

/** Addresses that refer to the container itself. */
export const containerLocalAddress = /^(?:localhost$|127\.|0\.0\.0\.0$|\[::1?\]$)/;

/** Matches the addresses that Docker usually assigns to containers, 172.17.0.x to 172.31.0.x. */
const dockerAddress = /^172\.(?:1[7-9]|2\d|3[01])\.0\./;

/**
 * Returns whether `host` is the IPv4 address of another machine. Local addresses and Docker's own addresses do not
 * count.
 */
export function isRemoteHost(host: string): boolean {
  return /^\d{1,3}(?:\.\d{1,3}){3}$/.test(host) && !containerLocalAddress.test(host) && !dockerAddress.test(host);
}

/** Returns whether an address in a client's log refers to the client's own host, pod or container. */
export function isOwnHost(address: string): boolean {
  return /^(?:localhost|ip6-localhost|127\.|\[?::1\b|\[?0:0:0:0:0:0:0:1\b)/.test(address);
}

export const loopbackPattern = /(?:^|\/)(?:127\.|localhost\b|\[?(?:0:0:0:0:0:0:0:1|::1)\]?:)/;

export function isIpv4Loopback(ip: string): boolean {
  return ip.startsWith("127.");
}

/** Returns whether a connection to this host stays on the local machine: `localhost`, `127.…`, `::1` or `0.0.0.0`. */
export function isLocalTarget(host: string): boolean {
  return /^(?:localhost$|127\.|::1$|0\.0\.0\.0$)/.test(host);
}

/** Returns whether the host of a server line is `localhost` or an IPv4 loopback address. */
export function isLoopbackHost(host: string): boolean {
  return host === "localhost" || isIpv4Loopback(host);
}

/** Matches a loopback address as netstat, ss and lsof print it. */
export const loopbackListener = /^(?:127\.|\[?::1\]?$|localhost$|\[?::ffff:127\.)/;
