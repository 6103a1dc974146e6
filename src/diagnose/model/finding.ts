/** What a diagnosis finds, as data: which server, what, since when, shown by which lines. The words are elsewhere. */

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

/** A line that shows something. */
export interface Evidence {
  readonly file: string;
  /** 1-based. */
  readonly line: number;
  /** The log's own timestamp and the same in ms since 1970; null in a configuration. */
  readonly at: string | null;
  readonly ms: number | null;
  /** What it says. */
  readonly text: string;
}

/**
 * `error`: servers cannot do their work, or the ensemble cannot. `warning`: something went wrong, or will at the next
 * failure. `note`: worth knowing, no problem.
 */
export type Severity = "error" | "warning" | "note";

/**
 * `observed`: the quoted lines show the finding, or it follows from them by ZooKeeper's rules. `inferred`: it is
 * concluded from missing lines, or is only the likeliest cause.
 */
export type Basis = "observed" | "inferred";

export interface Common {
  readonly severity: Severity;
  /** How the finding is known. Every reported finding has it, except in documents from earlier releases. */
  readonly basis?: Basis;
  /** On which servers it was seen, the first one first; empty where a configuration does not say whose it is. */
  readonly sids: readonly number[];
  /** Lines that show it: the first of each server, and one of each kind. */
  readonly evidence: readonly Evidence[];
  /** The first and last line of all, and how many there are; null where it is not in logs. */
  readonly first: Evidence | null;
  readonly last: Evidence | null;
  readonly count: number;
  /** Present if the fault is over, and the servers serve when the logs end. Such a finding is a note. */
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
