/** The response of a server to a status request. */
import type { ServerMode } from "../../../parsers/server-status-response.ts";
import type { Evidence } from "../../model/finding.ts";

/**
 * The state of a server: the mode that it reports, or "unreachable" if it does not respond. "running" and "unready"
 * come from a list of pods, containers or services.
 */
export type StatusMode = ServerMode | "unreachable" | "running" | "unready";

/** One server's response to a status command, such as `srvr` or `mntr`. */
export interface StatusResponse {
  /** The server id, guessed from the host name or the file name. Undefined if neither has a number. */
  readonly sid: number | undefined;
  /** The host that was asked, or "" if it is not named. */
  readonly host: string;
  /** The port that was asked, or null if it is not shown. */
  readonly port: number | null;
  /** The path in zkServer.sh's "Using config:" line, or "" if there is none. */
  readonly config: string;
  readonly mode: StatusMode;
  /** Present for a leader with `leaderServes=no`. Such a leader reports "not serving" although it is healthy. */
  readonly isNonServingLeader?: true;
  readonly zxid: string | null;
  /** The number of znodes, and the line that shows it. */
  readonly nodes: { readonly count: number; readonly evidence: Evidence } | null;
  /** The number of synchronized followers, from a leader's response to mntr. */
  readonly synced: number | null;
  /** The number of voting servers, from a leader's response to mntr. */
  readonly voters: number | null;
  /** The id of the leader, if the response contains it. */
  readonly leader: number | null;
  /** The four-letter word that the server refused to run, if any. */
  readonly command: string | null;
  readonly evidence: Evidence;
  /** The line number at which this server's output begins in a terminal session. Undefined for other kinds of input. */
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
