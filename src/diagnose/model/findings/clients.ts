/** Clients, and whoever else comes to a port. */
import type { ForeignProtocol } from "./connections.ts";

/** The log of a client, and what it says of these servers. */
export interface ClientFinding {
  readonly kind: "client-log";
  readonly trouble: ClientTrouble;
  readonly servers: readonly string[];
  /** What these speak, where it is another protocol; else null. */
  readonly speaks: ForeignProtocol | null;
  /** Whether it had a session, and may keep it if it finds another server in time. */
  readonly hadSession: boolean;
  /** Present where it stood still: for how long, in ms. */
  readonly pausedMs?: number;
  /** Present where it did not, as the log of a server shows: how long a session lasts without its client, in ms. */
  readonly expiredMs?: number;
}

/**
 * `closed`: the server took the connection and ended it, as one does that has no leader; `silent`: it said nothing; `unreached`:
 * there was no connection, and no refusal. Why, only the servers know, or what stands between. All others the log of the client explains by itself: its answers are `too-long` for it, its port is one of
 * a `foreign` program, it is an `unknown-user`, it may not do what it asks (`forbidden`), only newer servers know that
 * (`too-new`), the name of its server is `unresolved`, or it stood still (`paused`).
 */
export type ClientTrouble = "leaderless" | "refused" | "unreached" | "closed" | "silent" | "none" | ClientFault;

const clientFaults = ["too-long", "foreign", "unknown-user", "forbidden", "too-new", "unresolved", "paused"] as const;

export type ClientFault = (typeof clientFaults)[number];

/** Whether the log of a client says what is wrong, and not only that something is: then it is a problem. */
export function isClientFault(trouble: ClientTrouble): trouble is ClientFault {
  return clientFaults.some((one) => one === trouble);
}

/** A client that does not get to servers though they run; `listens`: their ports, where it calls others; else none. */
export interface CutOffFinding {
  readonly kind: "client-cut-off";
  readonly trouble: ClientTrouble;
  /** As the client calls them. */
  readonly servers: readonly string[];
  readonly listens: readonly number[];
}

/** Clients that have seen newer data than the server has to which they come: both zxids of the first. */
export interface AheadFinding {
  readonly kind: "client-ahead";
  readonly seen: string;
  readonly own: string;
  /** Present where that is the zxid at which an epoch begins: only a new leader has it. */
  readonly begun?: true;
  /** Whether the server runs alone, so that it never gets what they have seen. */
  readonly alone?: true;
  /** Whether it began with empty data. */
  readonly fresh?: true;
}

/**
 * Clients that hang up; what a client asked for and does not get; sessions of clients that are gone; commands without a
 * session; calls to servers that had not started yet; an AdminServer that does not start, in an ensemble.
 */
export type Harmless = "hang-up" | "refusal" | "expiry" | "command" | "early" | "admin";

export interface HarmlessFinding {
  readonly kind: "harmless";
  readonly what: Harmless;
}

/** Ports at which somebody connects and hangs up; that for clients where Netty logs it, before a server has a leader. */
export type ProbedPort = "election" | "quorum" | "client";

export interface ProbeFinding {
  readonly kind: "probed";
  readonly ports: readonly ProbedPort[];
}
