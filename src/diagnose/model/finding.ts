/** The fields that all findings share. Findings are plain data; their messages are next to the rules. */

import type { AheadFinding, ClientFinding, CutOffFinding, HarmlessFinding, ProbeFinding } from "./findings/clients.ts";
import type { ConfigFinding } from "./findings/configs.ts";
import type { ConnectionFinding } from "./findings/connections.ts";
import type { DataFinding } from "./findings/data.ts";
import type { MachineFinding } from "./findings/hosts.ts";
import type { LeaderFinding } from "./findings/leaders.ts";
import type { ListenerOrAuthFinding } from "./findings/listeners-and-auth.ts";
import type { ProcessFinding, SupervisedFinding } from "./findings/processes.ts";
import type { ReplicationFinding } from "./findings/replication.ts";
import type { StartupFinding } from "./findings/startup.ts";
import type { StatusFinding } from "./findings/status.ts";

/** An input line that supports a finding. */
export interface Evidence {
  readonly file: string;
  /** The line number, starting at 1. */
  readonly line: number;
  /** The timestamp as written in the log, or null if the line has none. `ms` is the same time in ms since 1970. */
  readonly at: string | null;
  readonly ms: number | null;
  readonly text: string;
}

/**
 * How serious a finding is.
 * - `error`: a server or the ensemble cannot work
 * - `warning`: something went wrong, or will go wrong at the next failure
 * - `note`: information, not a problem
 */
export type Severity = "error" | "warning" | "note";

/**
 * How certain a finding is.
 * - `observed`: the quoted lines prove the fault
 * - `inferred`: the fault is the most likely cause, or is deduced from the absence of log lines
 */
export type Basis = "observed" | "inferred";

export interface Common {
  readonly severity: Severity;
  /** Whether the finding is observed or inferred. Absent only in JSON output from earlier zk-elect releases. */
  readonly basis?: Basis;
  /** The servers on which the finding was seen, earliest first. Empty if the input does not identify the server. */
  readonly sids: readonly number[];
  /** The input lines that the report quotes for this finding. */
  readonly evidence: readonly Evidence[];
  /**
   * The first log line that shows the problem, or null if the finding is not from a log. `last` is the last such line,
   * and `count` is the number of such lines.
   */
  readonly first: Evidence | null;
  readonly last: Evidence | null;
  readonly count: number;
  /** Present if the fault is over, and the servers work again at the end of the input. Such a finding is a note. */
  readonly past?: true;
}

export type Detail =
  | DataFinding
  | ConnectionFinding
  | StartupFinding
  | ReplicationFinding
  | ConfigFinding
  | ProcessFinding
  | MachineFinding
  | LeaderFinding
  | ListenerOrAuthFinding
  | AheadFinding
  | ClientFinding
  | CutOffFinding
  | StatusFinding
  | ProbeFinding
  | SupervisedFinding
  | HarmlessFinding;
export type Finding = Common & Detail;
