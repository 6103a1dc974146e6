import type { ElectionSummary } from "../../logs/election-summary.ts";
import type { MemberTracker } from "../../logs/membership/trackers.ts";
import type { ClientLog } from "../evidence/clients/client-log.ts";
import type { ExpiredSession } from "../evidence/clients/expired-sessions.ts";
import type { Container } from "../evidence/config/container-definitions.ts";
import type { MyidFile } from "../evidence/config/myid-file.ts";
import type { ConfigFile } from "../evidence/config/zoo-cfg.ts";
import type { DataFile } from "../evidence/data-dir/data-files.ts";
import type { EpochFile } from "../evidence/data-dir/epoch-files.ts";
import type { ManifestFile } from "../evidence/kubernetes/manifests.ts";
import type { HostObservations, Observations } from "../evidence/parsers.ts";
import type { FailureCounts } from "../evidence/server-log/count-error-messages.ts";
import type { TailBuffer } from "../evidence/server-log/log-end.ts";
import type { ProcessTracker } from "../evidence/server-log/process-tracker.ts";
import type { ServerLog } from "../evidence/server-log/server-log-summary.ts";
import type { ZxidTracker } from "../evidence/server-log/zxid-tracker.ts";
import type { StatusResponse } from "../evidence/status/status-response-type.ts";
import type { Assumed } from "../model/diagnosis.ts";
import type { Common, Detail, Evidence, Severity } from "../model/finding.ts";
import type { Occurrence } from "../model/repeated-log-message.ts";
import { isKnownSid } from "../model/unknown-sid.ts";
import type { Members } from "./membership.ts";

/** The last lines of a log, and its server if that is known. */
export interface LogTail {
  readonly file: string;
  readonly tail: TailBuffer;
  readonly sid: number | undefined;
}

/** Everything that is known from the input. Each rule receives this, and turns it into findings. */
export interface Facts extends Observations {
  /** A summary of each server log, in order of first appearance. One log can cover several restarts of its server. */
  readonly logs: readonly ServerLog[];
  /** The starts and exits of the server processes in each log, including logs whose server id is unknown. */
  readonly lives: readonly ProcessTracker[];
  readonly tallies: FailureCounts;
  /** The zxids that appear in each server's text log, by server id. */
  readonly data: ReadonlyMap<number, ZxidTracker>;
  /** Logs that are copies of another log, each with its original. The copies are not in `logs`. */
  readonly copies: readonly { readonly copy: ServerLog; readonly of: ServerLog }[];
  /** Server ids that were wrongly guessed from file names: the same id was guessed for different servers. */
  readonly misnamed: ReadonlySet<number>;
  /** Servers whose id was only guessed from the name of a file, host or container. */
  readonly assumed: readonly Assumed[];
  readonly members: Members;
  /** The membership and role of each server, according to the logs. */
  readonly lists: MemberTracker;
  readonly configs: readonly ConfigFile[];
  /** Server ids that appear in outdated dynamic configuration files. */
  readonly formerMembers: ReadonlySet<number>;
  readonly myids: readonly MyidFile[];
  readonly containers: readonly Container[];
  readonly objects: readonly ManifestFile[];
  readonly elections: readonly ElectionSummary[];
  /** Responses to status commands, and the states of running pods, containers and services. */
  readonly answers: readonly StatusResponse[];
  readonly epochs: readonly EpochFile[];
  readonly dataFiles: readonly DataFile[];
  readonly clients: readonly ClientLog[];
  /** The client sessions that the servers ended because of a timeout. */
  readonly expired: readonly ExpiredSession[];
  /** Whether at least one server log has Windows line endings. */
  readonly isFromWindows: boolean;
  readonly machines: HostObservations;
  /** The ids of the servers whose logs have no election messages. */
  readonly quiet: readonly number[];
  /** The last lines of each log that has no election messages. */
  readonly logsWithoutElections: readonly LogTail[];
  /** The last lines of each log that has election messages. */
  readonly logTails: readonly LogTail[];
  /** Whether some log has gaps, so that a missing line proves nothing. */
  readonly isExcerpt: boolean;
  /** The last moment that any log shows, in ms since 1970. */
  readonly endMs: number;
}

/**
 * Returns true if the user's input has none of these: server or client logs, status responses, configurations,
 * manifests and data files.
 *
 * A server log without election messages may be ignored here. Output of commands such as `netstat` is always ignored.
 */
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

/**
 * The two sides of a network partition are assumed to notice it within this many ms of each other. Each side waits for
 * the `syncLimit` timeout, and this value is a generous estimate of that timeout.
 */
export const partitionWindowMs = 60_000;
/**
 * How long servers may need to find each other at startup, in ms. A connection problem that ends within this time is
 * normal.
 */
export const graceMs = 10_000;

const maxEvidenceLines = 4;

/** Builds a finding from log messages, with when and how often they occurred. */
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
  const evidence = distinct(lines).slice(0, maxEvidenceLines);
  return { severity, sids: [...new Set(known)], evidence, first, last, count, ...detail };
}

function distinct(lines: readonly Evidence[]): Evidence[] {
  return [...new Map(lines.map((line) => [`${line.file}:${line.line}`, line])).values()];
}

/**
 * Builds a finding that has no timestamps. Its evidence typically comes from a file such as zoo.cfg, or from the output
 * of a command.
 */
export function findingFromFiles<D extends Detail>(
  severity: Severity,
  sids: readonly number[],
  evidence: readonly Evidence[],
  detail: D,
): Common & D {
  return {
    severity,
    sids,
    evidence: distinct(evidence).slice(0, maxEvidenceLines),
    first: null,
    last: null,
    count: evidence.length,
    ...detail,
  };
}

export function singleOccurrence(evidence: Evidence): Occurrence {
  return { first: evidence, last: evidence, count: 1 };
}
