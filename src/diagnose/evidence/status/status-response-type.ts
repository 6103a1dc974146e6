import type { ServerMode } from "../../../formats/server-status-response.ts";
import type { Evidence } from "../../model/finding.ts";

/** "running" and "unready" are states that a tool such as kubectl shows. */
export type StatusMode = ServerMode | "unreachable" | "running" | "unready";

export interface StatusResponse {
  /** Looked up by host in the configurations and logs, or guessed from a name such as zk1. */
  readonly sid: number | undefined;
  /** "" if unknown. */
  readonly host: string;
  readonly port: number | null;
  /** The path in zkServer.sh's "Using config:" line, or "". */
  readonly config: string;
  readonly mode: StatusMode;
  /** A healthy leader with `leaderServes=no` reports "not serving". */
  readonly isNonServingLeader?: true;
  readonly zxid: string | null;
  readonly nodes: { readonly count: number; readonly evidence: Evidence } | null;
  /** The number of synchronized followers, from a leader's mntr. */
  readonly synced: number | null;
  /** From mntr. */
  readonly voters: number | null;
  readonly leader: number | null;
  /** The four-letter word that the server refused to run. */
  readonly command: string | null;
  readonly evidence: Evidence;
  /** The line at which this server's part of a terminal session begins. */
  readonly since?: number;
}

export const emptyStatusDetails = {
  port: null,
  config: "",
  zxid: null,
  nodes: null,
  synced: null,
  voters: null,
  leader: null,
  command: null,
};
