import type { ErrorCode } from "../../errors/error-codes.ts";

/**
 * What is wrong with a name that is no file but an address: the program asks no server and loads no page. Undefined for any
 * other name.
 */
export function urlErrorCode(name: string): ErrorCode | undefined {
  if (/^(?:https?|ftp):\/\/\S+$/i.test(name)) return ["isAddress", `curl -O ${name}`];
  const [, host, port] = /^(?:zk:\/\/)?([a-z\d][\w.-]*|\[[\da-f:]+\]):(\d{2,5})$/i.exec(name) ?? [];
  return host === undefined ? undefined : ["isAddress", `echo srvr | nc ${host} ${port} > srvr.txt`];
}
