/** What a diagnosis comes to: its findings, what was looked at, who serves. */

import type { Unevaluated } from "../../deployment/image-entrypoints.ts";
import type { Finding } from "./finding.ts";
import type { Supervisor } from "./findings/processes.ts";

/** Everything found, and what was looked at. */
export interface Diagnosis {
  readonly looked: {
    readonly logs: number;
    readonly configs: number;
    readonly myids: number;
    /** Saved answers to srvr, stat and mntr. */
    readonly answers: number;
    /** Epoch files, snapshots and transaction logs of data directories. */
    readonly dataFiles: number;
    /** The servers that the logs are of. */
    readonly servers: readonly number[];
    readonly elections: number;
  };
  readonly verdict: Verdict;
  /** What people call servers of which nothing but their names says the ids. */
  readonly names: readonly ServerName[];
  /** Present where an image writes zoo.cfg: by its settings, the variables that it makes them from. */
  readonly variables?: Readonly<Record<string, string>>;
  /** Present if a deployment depends on something that was not evaluated. Findings that depend on it are left out. */
  readonly unchecked?: readonly Unevaluated[];
  /** Who leads at the end and who follows, where that is shown; `unlogged` are members without a log. */
  readonly service: Leadership;
  /** The cause first, then by severity, and in time. */
  readonly findings: readonly Finding[];
  /** What only follows from these: not told to people, since another cure would not help. */
  readonly explained: readonly Finding[];
  readonly changes: readonly LeaderChange[];
  /** Where the logs are of several ensembles, each by itself: all else is then what they have together. */
  readonly ensembles?: readonly EnsembleDiagnosis[];
}

export interface EnsembleDiagnosis extends Omit<Diagnosis, "ensembles"> {
  /** Its folder, a pattern that fits its logs alone, or their names. */
  readonly name: string;
  /** Its logs. */
  readonly files: readonly string[];
}

/** What it comes to. */
export type Verdict = { readonly kind: "healthy" | "problems" } | { readonly kind: "undecided"; readonly doubt: Doubt };

/** Why it cannot be said whether all is well. */
export type Doubt =
  /** All there is are a few lines from the middle of each log: `lines` of them where each has as many. */
  | { readonly why: "few-lines"; readonly lines: number | null }
  /** Lines are left out between others. */
  | { readonly why: "excerpt" }
  /** One server's log of several: it leads, or follows; `leader` is who leads by that. */
  | { readonly why: "one-view"; readonly leader: number | null }
  /** An election goes on as the logs end. */
  | { readonly why: "election" }
  /** The server has no configuration for its log, and writes none. */
  | { readonly why: "no-log" }
  /** The log ends before the server has started. */
  | { readonly why: "starting" }
  /** Only warnings and errors are logged, or nothing about elections. */
  | { readonly why: "no-states" }
  /** Logs of servers that have no time in common. */
  | { readonly why: "times" }
  /** Logs of clients alone. */
  | { readonly why: "client" }
  /** Answers to srvr or mntr, and no logs. */
  | { readonly why: "answers" }
  /** A leader serves, and these still look for it. */
  | { readonly why: "joining"; readonly sids: readonly number[] }
  /** The logs were cut off right after the start, when these could not be reached yet. */
  | { readonly why: "awaited"; readonly sids: readonly number[] }
  /** A client got a session from a server, which says nothing itself. */
  | { readonly why: "served" }
  /** Ports, processes or firewalls of machines, and nothing that a server says; `leader`: the one host with a quorum port. */
  | { readonly why: "machines"; readonly leader: string | null }
  /** The log of who starts the server, and not its own. */
  | { readonly why: "supervisor"; readonly by: Supervisor; readonly serves: boolean }
  /** Files of a data directory, and nothing that a server says. */
  | { readonly why: "data" }
  /** Nothing is wrong in configurations, and these files beside them were not understood. */
  | { readonly why: "unread"; readonly files: readonly string[] }
  /** Logs of several ensembles, in these groups of files. */
  | { readonly why: "mixed"; readonly groups: readonly (readonly string[])[] };

/** Who serves as the logs end. */
export interface Leadership {
  /** null where nobody is shown to lead with a quorum. */
  readonly leader: number | null;
  /** Where nobody is: who says that it was elected, while nobody looks for another leader. */
  readonly elected: number | null;
  /** Whether a quorum is shown to follow it to the end, by its own log or by others. */
  readonly isSeen: boolean;
  readonly following: readonly number[];
  /** The servers in `following` that are observers. Present only if there are any. */
  readonly observing?: readonly number[];
  /** Members that do neither by their own logs, or by those of the others. */
  readonly missing: readonly number[];
  /** Since when the first of them is gone, where the others' logs show it of all. */
  readonly missingSince: string | null;
  /** Members of which nothing was given. */
  readonly unlogged: readonly number[];
}

/** A change of leader: from the loss to the moment when a quorum was synchronised again, after several elections maybe. */
export interface LeaderChange {
  /** The last of the elections. */
  readonly election: number;
  /** When service was lost. */
  readonly at: string;
  readonly leader: number;
  /** Who led before; null where nobody did. */
  readonly before: number | null;
  /** null where the logs do not show when service was back. */
  readonly recoveryMs: number | null;
}

/** A server whose id was taken from the name of its pod, container, host or log. */
export interface ServerName {
  readonly sid: number;
  readonly name: string;
}

/** Lines that were taken for those of a server by a name alone; `name` is "" where it was only a number. */
export interface Assumed extends ServerName {
  readonly file: string;
}
