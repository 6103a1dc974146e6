import type { MemberTracker } from "../../logs/membership/member-tracker.ts";
import type { ElectionSummary } from "../../logs/model/election-summary.ts";
import type { ClientLog } from "../evidence/clients/client-log.ts";
import type { ExpiredSession } from "../evidence/clients/expired-sessions.ts";
import type { Container } from "../evidence/config/container-setup.ts";
import type { MyidFile } from "../evidence/config/myid.ts";
import type { ConfigFile } from "../evidence/config/zoo-cfg.ts";
import type { DataFile } from "../evidence/data-dir/data-files.ts";
import type { EpochFile } from "../evidence/data-dir/epoch-files.ts";
import type { ManifestFile } from "../evidence/kubernetes/manifests.ts";
import type { HostObservations, Observations } from "../evidence/readers.ts";
import type { FailureCounts } from "../evidence/server-log/failure-counts.ts";
import type { ProcessTracker } from "../evidence/server-log/process-tracker.ts";
import type { ServerLog } from "../evidence/server-log/server-log.ts";
import type { TailBuffer } from "../evidence/server-log/tail-summary.ts";
import type { ZxidTracker } from "../evidence/server-log/zxid-tracker.ts";
import type { StatusResponse } from "../evidence/status/status-response.ts";
import type { Assumed } from "../model/diagnosis.ts";
import type { Common, Detail, Evidence, Severity } from "../model/finding.ts";
import type { Occurrence } from "../model/occurrence.ts";
import { isKnownSid } from "../model/server-id.ts";
import type { Members } from "./membership.ts";

/** The last lines of a log, and its server if that is known. */
export interface LogTail {
  readonly file: string;
  readonly tail: TailBuffer;
  readonly sid: number | undefined;
}

/** Everything that findings are made from. */
export interface Facts extends Observations {
  /** One for each process that wrote, in the order in which they were first seen. */
  readonly logs: readonly ServerLog[];
  /** One for each process, those among them that never learn their sid. */
  readonly lives: readonly ProcessTracker[];
  readonly tallies: FailureCounts;
  /** What each server that logged anything holds, by sid. */
  readonly data: ReadonlyMap<number, ZxidTracker>;
  /** Logs that only repeat another one, and that one; they are not among `logs`. */
  readonly copies: readonly { readonly copy: ServerLog; readonly of: ServerLog }[];
  /** Ids that logs of several servers have by their names alone. */
  readonly misnamed: ReadonlySet<number>;
  /** Servers whose ids nothing but a name says. */
  readonly assumed: readonly Assumed[];
  readonly members: Members;
  /** What they say of each other's part in it. */
  readonly lists: MemberTracker;
  readonly configs: readonly ConfigFile[];
  /** Ids on lists of members that are no longer in force. */
  readonly formerMembers: ReadonlySet<number>;
  readonly myids: readonly MyidFile[];
  readonly containers: readonly Container[];
  /** Kubernetes objects, each file by itself. */
  readonly objects: readonly ManifestFile[];
  readonly elections: readonly ElectionSummary[];
  /** Those of `processes` among them. */
  readonly answers: readonly StatusResponse[];
  readonly epochs: readonly EpochFile[];
  readonly dataFiles: readonly DataFile[];
  readonly clients: readonly ClientLog[];
  /** Sessions that servers let go. */
  readonly expired: readonly ExpiredSession[];
  /** Whether logs have line ends of Windows. */
  readonly isFromWindows: boolean;
  readonly machines: HostObservations;
  /** Servers of which a log is here, and says nothing of elections. */
  readonly quiet: readonly number[];
  /** The ends of the logs that say nothing about elections. */
  readonly logsWithoutElections: readonly LogTail[];
  /** The ends of all other logs. */
  readonly logTails: readonly LogTail[];
  /** Whether lines are left out of some log, so that what is not there may have happened. */
  readonly isExcerpt: boolean;
  /** The last moment that any log shows, in ms since 1970. */
  readonly endMs: number;
}

/** Whether nothing is there that a server wrote, said or reads. */
export function hasNoServerEvidence({
  logs,
  lives,
  answers,
  clients,
  configs,
  objects,
  myids,
  epochs,
  dataFiles,
}: Facts): boolean {
  return [logs, lives, answers, clients, configs, objects, myids, epochs, dataFiles].every(
    ({ length }) => length === 0,
  );
}

/** Both sides of a network that breaks notice within syncLimit ticks, which are not known; in ms. */
export const partitionWindowMs = 60_000;
/** How long servers may take to find each other, in ms: what is over by then is not worth a word. */
export const graceMs = 10_000;

/** Lines that a finding shows at most. */
const mostLines = 4;

/** A finding from logs: where it was seen, and how often. */
export function findingFromLogs<D extends Detail>(
  severity: Severity,
  sids: readonly number[],
  seen: readonly Occurrence[],
  detail: D,
): Common & D {
  const lines = seen.map(({ first }) => first);
  const byTime = (a: Evidence, b: Evidence) => (a.ms ?? 0) - (b.ms ?? 0);
  const first = [...lines].sort(byTime)[0] ?? null;
  const last =
    seen
      .map((one) => one.last)
      .sort(byTime)
      .at(-1) ?? null;
  const count = seen.reduce((sum, one) => sum + one.count, 0);
  const known = sids.filter(isKnownSid);
  const evidence = distinct(lines).slice(0, mostLines);
  return { severity, sids: [...new Set(known)], evidence, first, last, count, ...detail };
}

/** Each line once, however much it shows. */
function distinct(lines: readonly Evidence[]): Evidence[] {
  return [...new Map(lines.map((line) => [`${line.file}:${line.line}`, line])).values()];
}

/** A finding from lines of configurations. */
export function findingFromFiles<D extends Detail>(
  severity: Severity,
  sids: readonly number[],
  evidence: readonly Evidence[],
  detail: D,
): Common & D {
  return {
    severity,
    sids,
    evidence: distinct(evidence).slice(0, mostLines),
    first: null,
    last: null,
    count: evidence.length,
    ...detail,
  };
}

/** One line as a sighting. */
export function singleOccurrence(evidence: Evidence): Occurrence {
  return { first: evidence, last: evidence, count: 1 };
}
