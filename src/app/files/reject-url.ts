import type { ErrorCode } from "../../errors/error-codes.ts";

/** zk-elect does not download input, so a URL or `host:port` is an error. */
export function urlErrorCode(name: string): ErrorCode | undefined {
  if (/^(?:https?|ftp):\/\/\S+$/i.test(name)) return ["isAddress", `curl -O ${name}`];
  const [, host, port] = /^(?:zk:\/\/)?([a-z\d][\w.-]*|\[[\da-f:]+\]):(\d{2,5})$/i.exec(name) ?? [];
  return host === undefined ? undefined : ["isAddress", `echo srvr | nc ${host} ${port} > srvr.txt`];
}
