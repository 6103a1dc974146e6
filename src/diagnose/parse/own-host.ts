/** Recognizes addresses that refer to the local host or container. */

/** Addresses that refer to the container itself. */
export const containerLocalAddress = /^(?:localhost$|127\.|0\.0\.0\.0$|\[::1?\]$)/;

/**
 * Addresses that Docker assigns to containers. A host can be in this range too, but rarely with 0 as the third byte.
 */
const dockerAddress = /^172\.(?:1[7-9]|2\d|3[01])\.0\./;

/** Returns whether a server line's host is another machine, not the container itself. */
export function isRemoteHost(host: string): boolean {
  return /^\d{1,3}(?:\.\d{1,3}){3}$/.test(host) && !containerLocalAddress.test(host) && !dockerAddress.test(host);
}

/** Returns whether an address in a client's log refers to the client's own host, pod or container. */
export function isOwnHost(address: string): boolean {
  return /^(?:localhost|ip6-localhost|127\.|\[?::1\b|\[?0:0:0:0:0:0:0:1\b)/.test(address);
}

export const loopbackPattern = /(?:^|\/)(?:127\.|localhost\b|\[?(?:0:0:0:0:0:0:0:1|::1)\]?:)/;
