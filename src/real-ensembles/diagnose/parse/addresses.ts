import { isLoopback, isOwnHost, isWildcard } from "../../../core/formats/hosts.ts";

/** By default, netstat, ss and lsof print these names from /etc/services instead of ZooKeeper's ports. */
const portsByServiceName: Readonly<Record<string, number>> = { eforward: 2181, spcsdlobby: 2888, "ciphire-serv": 3888 };

export function parsePort(text: string): number | undefined {
  return /^\d{1,5}$/.test(text) ? Number(text) : portsByServiceName[text];
}

export function stripPort(address: string): string {
  return address.replace(/:\d+$/, "");
}

/** `zk1/10.0.0.1:3888` becomes `10.0.0.1`, and `zk1:3888` becomes `zk1`. */
export function ipOf(address: string): string {
  return stripPort(address.replace(/^.*\//, ""));
}

/** `zk1/10.0.0.1:3888` becomes `zk1:3888`. */
export function stripResolvedIp(address: string): string {
  return address.replace(/^([^/]+)\/.*?(:\d+)?$/, "$1$2").replace(/^\//, "");
}

export function remoteIpv4Of(address: string): string | undefined {
  const ip = /\/(\d+(?:\.\d+){3}):\d+$/.exec(address)?.[1];
  return ip === undefined || isLoopback(ip) ? undefined : ip;
}

export function portOf(address: string): string | undefined {
  return /:(\d+)$/.exec(address)?.[1];
}

/** `zk1/10.0.0.1:3888` becomes `zk1`. */
export function hostNameOf(address: string): string {
  return stripPort(address.replace(/\/.*$/, ""));
}

export function ipv4Of(address: string): string | undefined {
  return /(\d+(?:\.\d+){3}):\d+$/.exec(address)?.[1];
}

/** Captures the name and the IP address of `name/ip:port`. */
export const resolvedIpv4Address = /^([^/]+)\/([\d.]+):\d+$/;
/** Captures the three parts of `name/ip:port`. */
export const resolvedAddress = /^([^/]+)\/([\d.]+|\[?[\da-f:]+\]?):(\d+)$/i;
/** Like `resolvedAddress`, but the name is optional. */
export const ipSocketAddress = /^(?:([^/]*)\/)?([\d.]+|\[?[\da-f:]+\]?):(\d+)$/i;

/** Docker usually assigns 172.17.0.x to 172.31.0.x. */
const dockerAddress = /^172\.(?:1[7-9]|2\d|3[01])\.0\./;

export function isIpAddress(host: string): boolean {
  return /^(?:[\d.]+|\[.*\])$/.test(host);
}

export function isRemoteHost(host: string): boolean {
  return /^\d{1,3}(?:\.\d{1,3}){3}$/.test(host) && !isOwnHost(host) && !dockerAddress.test(host);
}

/** For an address in a log, such as `zk2/127.0.1.1:3888`, `localhost/<unresolved>:3888` or `zk2(127.0.1.1):2181`. */
export function isLoopbackAddress(address: string): boolean {
  return stripPort(address).split(/[/()]/).some(isLoopback);
}

export function isWildcardAddress(address: string): boolean {
  return isWildcard(ipOf(address));
}

/** A host name without a domain may be the name of a Docker container. */
export function mayBeContainerName(host: string): boolean {
  return /^[a-z][\w-]*$/i.test(host);
}

/** Returns "127.0.1.1" for "zk2/127.0.1.1:3888", and undefined for localhost. */
export function resolvedLoopbackOf(address: string): string | undefined {
  const [, name = "", ip = ""] = /^([a-z][^/]*)\/([\d.]+)/i.exec(address) ?? [];
  return isLoopback(ip) && !isLoopback(name) ? ip : undefined;
}

export function isPodHost(host: string): boolean {
  return /\.svc\b|-headless\b/.test(host);
}
