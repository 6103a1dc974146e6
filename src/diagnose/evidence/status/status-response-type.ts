/** The response of a server to a status request. */
import type { ServerMode } from "../../../formats/server-status-response.ts";
import type { Evidence } from "../../model/finding.ts";

/**
 * The result of checking a server's status:
 * - a mode that the server reported itself, such as "leader"
 * - "unreachable": the server did not answer
 * - "running" or "unready": the state that a tool such as `kubectl` shows
 */
export type StatusMode = ServerMode | "unreachable" | "running" | "unready";

/** One server's response to a status command, such as `srvr` or `mntr`. */
export interface StatusResponse {
  /**
   * The id of the server that responded, or undefined if unknown. The id is looked up by host in the configurations and
   * logs, or guessed from a name such as zk1.
   */
  readonly sid: number | undefined;
  /** The host that the status command (such as `srvr`) was sent to, or "" if unknown. */
  readonly host: string;
  /** The port that the status command (such as `srvr`) was sent to, or null if unknown. */
  readonly port: number | null;
  /** The path in zkServer.sh's "Using config:" line, or "" if there is none. */
  readonly config: string;
  readonly mode: StatusMode;
  /** Present for a leader with `leaderServes=no`. Such a leader reports "not serving" although it is healthy. */
  readonly isNonServingLeader?: true;
  readonly zxid: string | null;
  /** The number of znodes that the server reported, with the line of its response that shows the number. */
  readonly nodes: { readonly count: number; readonly evidence: Evidence } | null;
  /** The number of synchronized followers, from a leader's response to mntr. */
  readonly synced: number | null;
  /** The number of voting servers, from the response to mntr. */
  readonly voters: number | null;
  /** The id of the leader, if the response contains it. */
  readonly leader: number | null;
  /** The four-letter word that the server refused to run, if any. */
  readonly command: string | null;
  readonly evidence: Evidence;
  /**
   * The line number at which this server's part of a pasted terminal session begins. That part may include other output
   * above the status response.
   */
  readonly since?: number;
}

/** Default values for the fields of a status response, used when only the mode is known. */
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
