import type { ForeignProtocol } from "./connection-problems.ts";

/** A client's log shows a problem (`trouble`) with the listed `servers`. */
export interface ClientFinding {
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

/**
 * A finding that a client cannot reach running ZooKeeper servers. If the client uses wrong ports, `listens` has the
 * correct ones.
 */
export interface CutOffFinding {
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
export interface AheadFinding {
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
 * The kinds of log message that look like errors, but need no action:
 * - `hang-up`: a client disconnected
 * - `refusal`: a client's request was denied
 * - `expiry`: the session of a disconnected client expired
 * - `command`: a connection closed without a session, which is normal after a command such as `ruok`
 * - `early`: a server could not connect to a peer that had not started yet
 * - `admin`: the AdminServer (HTTP commands) did not start, which affects neither elections nor clients
 */
export type Harmless = "hang-up" | "refusal" | "expiry" | "command" | "early" | "admin";

export interface HarmlessFinding {
  readonly kind: "harmless";
  readonly what: Harmless;
}

/** A ZooKeeper port that receives connections without any data, typically from a health check. */
export type ProbedPort = "election" | "quorum" | "client";

export interface ProbeFinding {
  readonly kind: "probed";
  readonly ports: readonly ProbedPort[];
}
