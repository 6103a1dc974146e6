/** The interface through which `status` reaches servers. `cli/node/network.ts` implements it. */

/** One request on its own connection: a four-letter word, or a GET to an AdminServer. */
export type Request = {
  /** A name or an IP address. An IPv6 address has no brackets. */
  readonly host: string;
  readonly port: number;
  readonly tls: boolean;
} & ({ readonly word: string } | { readonly path: string; readonly credentials: string | undefined });

/**
 * Why a request got no complete response. "connect": no connection was made. "silent": no byte arrived in time.
 * "closed": the server closed the connection without a byte. "incomplete": the response did not end in time.
 * "too-long": the response exceeded the size limit. "tls": the TLS handshake failed. "malformed": the response is not
 * one of ZooKeeper.
 */
export type RequestFailure = "connect" | "silent" | "closed" | "incomplete" | "too-long" | "tls" | "malformed";

export type Reply =
  | { readonly text: string; readonly httpStatus?: number }
  /** `code` is the system's error code, such as ECONNREFUSED. */
  | { readonly failure: RequestFailure; readonly code?: string };

/** Sends a request and returns the reply. It never throws, and never follows a redirect. */
export type Send = (request: Request) => Promise<Reply>;

export interface ClientOptions {
  /** The time limit for one request, from the name lookup to the last byte. */
  readonly timeoutMs: number;
  /** The contents of the PEM files for TLS. */
  readonly pem: { readonly ca?: string; readonly cert?: string; readonly key?: string };
}

export interface Network {
  /** Creates a client. Returns an error code of OpenSSL instead if the certificate or the key cannot be used. */
  createClient(options: ClientOptions): Promise<Send | string>;
  sleep(ms: number): Promise<void>;
  /** Returns the local time with its offset, such as 2026-11-22T09:54:13+08:00. */
  timestamp(): string;
}
