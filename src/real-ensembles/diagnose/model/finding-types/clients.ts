import type { ForeignProtocol, TlsProblem } from "./handshake.ts";

export type ClientDetail =
  | ClientFinding
  | CutOffFinding
  | AheadFinding
  /**
   * A server rejects clients. The reason is one of:
   * - `plain` is true: the clients do not use the required TLS
   * - `tls` is present: their TLS handshake fails
   * - otherwise: the clients do not authenticate
   */
  | { readonly kind: "client-refused"; readonly plain: boolean; readonly tls?: ClientTls }
  /** The clients at each of these addresses open more connections than `limit` (maxClientCnxns). */
  | { readonly kind: "too-many-connections"; readonly clients: readonly string[]; readonly limit: number };

/** A client's log shows a problem (`trouble`) with the listed `servers`. */
interface ClientFinding {
  readonly kind: "client-log";
  readonly trouble: ClientTrouble;
  readonly servers: readonly string[];
  /**
   * The protocol of the reply, such as "http", if the client connected to something other than ZooKeeper. Otherwise
   * null.
   */
  readonly speaks: ForeignProtocol | null;
  /** Whether the client had a session. A session survives if the client reconnects in time. */
  readonly hadSession: boolean;
  /** How long the client paused, in ms. Present only for a pause. */
  readonly pausedMs?: number;
  /** The session timeout in ms. Present if a server's log shows that the session expired. */
  readonly expiredMs?: number;
}

/**
 * A finding that a client cannot reach running ZooKeeper servers. If the client uses wrong ports, `listens` has the
 * correct ones.
 */
interface CutOffFinding {
  readonly kind: "client-cut-off";
  readonly trouble: ClientTrouble;
  /** The server addresses that the client uses. */
  readonly servers: readonly string[];
  readonly listens: readonly number[];
}

/**
 * A server rejects clients that have seen a newer zxid (`seen`) than the server has (`own`). Both values are from the
 * first rejection.
 */
interface AheadFinding {
  readonly kind: "client-ahead";
  readonly seen: string;
  readonly own: string;
  /**
   * Present if the rejected client has seen the first zxid of a newer epoch, such as 0x500000000. A new leader has
   * started that epoch, but this server has no data from it yet.
   */
  readonly begun?: true;
  /**
   * Present if the server that rejects the clients probably runs standalone: the zxids have epoch 0, and its log shows
   * no later election. Without a leader, it cannot get the newer data that those clients have seen.
   */
  readonly alone?: true;
  /** Present if the server started with empty data. */
  readonly fresh?: true;
}

/**
 * The problem that a client's log shows, or `none`.
 *
 * Problems whose cause the log does not show:
 * - `leaderless`: there is no leader
 * - `refused`: the connection was refused
 * - `unreached`: the connection was neither accepted nor refused
 * - `closed`: the server closed the connection, as a server without a leader does
 * - `silent`: the server did not respond
 *
 * Problems with a known cause:
 * - `too-long`: a response exceeds jute.maxbuffer
 * - `foreign`: the port belongs to another protocol
 * - `unknown-user`: authentication failed
 * - `forbidden`: an ACL denies the request
 * - `too-new`: the request needs a newer server
 * - `unresolved`: the server's name does not resolve
 * - `paused`: the client itself paused
 */
export type ClientTrouble = "leaderless" | "refused" | "unreached" | "closed" | "silent" | "none" | ClientFault;

const clientFaults = ["too-long", "foreign", "unknown-user", "forbidden", "too-new", "unresolved", "paused"] as const;

export type ClientFault = (typeof clientFaults)[number];

export function isClientFault(trouble: ClientTrouble): trouble is ClientFault {
  return clientFaults.some((one) => one === trouble);
}

/** Why TLS with clients fails. */
export interface ClientTls {
  readonly problem: TlsProblem;
  /** The side that ended the TLS handshake, for example because it rejected the other side's certificate. */
  readonly by: "server" | "client";
  /**
   * The expiry date of a TLS certificate that was rejected as expired.
   * For a certificate that is not yet valid, `begins` has the start date instead.
   */
  readonly ends: string | null;
  readonly begins: string | null;
  /** The innermost exception, or null if the log has none. */
  readonly reason: string | null;
}
