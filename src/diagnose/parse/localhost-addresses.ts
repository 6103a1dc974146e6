/** Each of the following tests for the local host accepts a slightly different set of addresses. */

export const containerLocalAddress = /^(?:localhost$|127\.|0\.0\.0\.0$|\[::1?\]$)/;

/** Docker usually assigns 172.17.0.x to 172.31.0.x. */
const dockerAddress = /^172\.(?:1[7-9]|2\d|3[01])\.0\./;

export function isRemoteHost(host: string): boolean {
  return /^\d{1,3}(?:\.\d{1,3}){3}$/.test(host) && !containerLocalAddress.test(host) && !dockerAddress.test(host);
}

/** For an address in a client's log. */
export function isOwnHost(address: string): boolean {
  return /^(?:localhost|ip6-localhost|127\.|\[?::1\b|\[?0:0:0:0:0:0:0:1\b)/.test(address);
}

export const loopbackPattern = /(?:^|\/)(?:127\.|localhost\b|\[?(?:0:0:0:0:0:0:0:1|::1)\]?:)/;

export function isIpv4Loopback(ip: string): boolean {
  return ip.startsWith("127.");
}

export function isLocalTarget(host: string): boolean {
  return /^(?:localhost$|127\.|::1$|0\.0\.0\.0$)/.test(host);
}

export function isLoopbackHost(host: string): boolean {
  return host === "localhost" || isIpv4Loopback(host);
}

/** As netstat, ss and lsof print it. */
export const loopbackListener = /^(?:127\.|\[?::1\]?$|localhost$|\[?::ffff:127\.)/;
