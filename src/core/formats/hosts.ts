/** Tests for a host name or an IP address, without a port. An IPv6 address may be in brackets. */

const loopbackName = /^(?:localhost[46]?(?:\.localdomain[46]?)?|ip6-localhost)$/i;
/** `ss` prints the interface after `%`, and IPv4 addresses of an IPv6 socket after `::ffff:`. */
const loopbackIp = /^\[?(?:(?:::ffff:)?127\.[\d.]+|::1|0:0:0:0:0:0:0:1)(?:%\w+)?\]?$/i;

export function isLoopback(host: string): boolean {
  return loopbackName.test(host) || loopbackIp.test(host);
}

/** A server that listens on such a host accepts connections at all of its addresses. */
export function isWildcard(host: string): boolean {
  return /^(?:0\.0\.0\.0|\[[0:]+\])$/.test(host);
}

/** Whether a connection to `host` stays on the machine, or in the container, that opens it. */
export function isOwnHost(host: string): boolean {
  return isLoopback(host) || isWildcard(host);
}

/** For comparing hosts. Other loopback addresses, such as 127.0.0.2, are different hosts to a socket. */
export function normalizeHost(host: string): string {
  const name = host.toLowerCase();
  return name === "localhost" ? "127.0.0.1" : name;
}
