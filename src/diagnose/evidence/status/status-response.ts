/** What a server said when it was asked how it is. */
import type { Evidence } from "../../model/finding.ts";

/**
 * `refused`: the command is not allowed; `alive`: it runs, and says no more; `unreachable`: nobody answers. `running` and
 * `unready` are not its own words: a list of processes has it.
 */
export type StatusMode =
  | ("leader" | "follower" | "observer" | "standalone" | "read-only")
  | ("not-serving" | "refused" | "alive" | "unreachable" | "running" | "unready");

/** One answer. */
export interface StatusResponse {
  /** As the line before it or the name of the file says; undefined where neither does. */
  readonly sid: number | undefined;
  /** Where it was asked, "" where nothing says. */
  readonly host: string;
  /** null where nothing says. */
  readonly port: number | null;
  /** The file that zkServer.sh says it uses, "" where it does not. */
  readonly config: string;
  readonly mode: StatusMode;
  /** Present where it leads by what the others say, and itself says that it does not serve. */
  readonly isMute?: true;
  readonly zxid: string | null;
  /** How many znodes it holds, and the line that says so. */
  readonly nodes: { readonly count: number; readonly evidence: Evidence } | null;
  /** Of a leader that answered mntr: how many followers are synchronised with it. */
  readonly synced: number | null;
  /** And how many servers vote. */
  readonly voters: number | null;
  /** Whom it follows, where it says so. */
  readonly leader: number | null;
  /** The command that was refused. */
  readonly command: string | null;
  readonly evidence: Evidence;
  /** The line from which on a terminal shows nothing else than that server; undefined where it is not of a terminal. */
  readonly since?: number;
}

/** What an answer leaves open that says no more than how a server is. */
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
