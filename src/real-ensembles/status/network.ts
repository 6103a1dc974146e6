/** The network as `zk-elect status` sees it. It is implemented in `cli/node/network.ts`. */

/** A request to a server: a command such as `srvr`, or an HTTP GET to its AdminServer. Each opens a new connection. */
export type Request = {
  /** A name or an IP address. An IPv6 address has no brackets. */
  readonly host: string;
  /** The address to connect to. `host` is then only the name for TLS and HTTP. */
  readonly ip?: string | undefined;
  readonly port: number;
  readonly tls: boolean;
} & ({ readonly word: string } | { readonly path: string; readonly credentials: string | undefined });

/**
 * Why a request got no complete response. "connect": no connection was made. "silent": nothing arrived in time.
 * "closed": the server disconnected without answering. "incomplete": the response was cut off or did not end in time.
 * "too-long": the response exceeded the size limit. "tls": TLS failed, for example because a certificate was rejected.
 * "malformed": the response is not in ZooKeeper's format.
 */
export type RequestFailure = "connect" | "silent" | "closed" | "incomplete" | "too-long" | "tls" | "malformed";

export type Reply =
  | { readonly text: string; readonly httpStatus?: number }
  /** `code` is the system's error code, such as ECONNREFUSED. */
  | { readonly failure: RequestFailure; readonly code?: string };

/** Never throws, and never follows a redirect. */
export type Send = (request: Request) => Promise<Reply>;

export interface ClientOptions {
  /** The time limit for one request, from the name lookup to the last byte. */
  readonly timeoutMs: number;
  /** The contents of the PEM files for TLS. */
  readonly pem: { readonly ca?: string; readonly cert?: string; readonly key?: string };
}

export interface Network {
  /** Returns a function that sends requests, or an OpenSSL error code if the certificate or the key is unusable. */
  createClient(options: ClientOptions): Promise<Send | string>;
  /** Returns the IP addresses of a host, or none if the lookup fails or takes too long. */
  resolve(host: string, timeoutMs: number): Promise<string[]>;
  sleep(ms: number): Promise<void>;
  /** Returns the local time with its offset, such as 2026-11-22T09:54:13+08:00. */
  timestamp(): string;
}
