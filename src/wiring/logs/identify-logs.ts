import { InputError } from "../../core/errors/input-error.ts";
import { defaultTiming } from "../../core/scenario/model/defaults.ts";
import { formatShellCommand } from "../../core/text/shell-quote.ts";
import { groupRecordsByEnsemble } from "../../real-ensembles/diagnose/facts/group-logs.ts";
import type { EnsembleRecords } from "../../real-ensembles/diagnose/input/config-store.ts";
import { isKnownSid, placeholderSid } from "../../real-ensembles/diagnose/model/member.ts";
import { findClosestGroup, groupsToArguments } from "../../real-ensembles/diagnose/parse/ensemble-names.ts";
import {
  type ConfiguredMember,
  filterDepartureRecords,
  inferEnsemble,
} from "../../real-ensembles/logs/membership/ensemble.ts";
import { Members } from "../../real-ensembles/logs/membership/members.ts";
import { nonMemberVotePatterns } from "../../real-ensembles/logs/patterns/connection-errors.ts";
import { electionPatterns } from "../../real-ensembles/logs/patterns/election-messages.ts";
import { departurePatterns } from "../../real-ensembles/logs/patterns/replication-errors.ts";
import { abortedPattern, ensembleIdentityPatterns } from "../../real-ensembles/logs/patterns/startup-errors.ts";
import { type LogSource, type ReadOptions, readLog } from "../../real-ensembles/logs/read/read-log.ts";
import type { LogRecord } from "../../real-ensembles/logs/records.ts";
import { MergedLogs } from "../../real-ensembles/logs/server-states/merge-logs.ts";
import { addInferredStates } from "../../real-ensembles/logs/server-states/missing-states.ts";
import { dropDuplicateStarts } from "../../real-ensembles/logs/server-states/second-process.ts";
import { areNamesZeroBased } from "../../real-ensembles/logs/sid-from-name.ts";
import type { Zone } from "../../real-ensembles/logs/time/time-zone.ts";
import type { ElectionTimeouts } from "../../real-ensembles/replay/context.ts";
import type { EnsembleInfo } from "../../real-ensembles/replay/log-trace.ts";

/** What is known from the configuration or from options, not from logs. */
export interface KnownEnsemble {
  /** Empty if there is no configuration, or if the files disagree. */
  readonly members: readonly ConfiguredMember[];
  /** From the newest version of a dynamic configuration, if there are several. */
  readonly latest?: readonly ConfiguredMember[];
  readonly ownLists?: EnsembleInfo["ownLists"];
  readonly timing: EnsembleInfo["timing"];
  /** For timestamps without a zone. */
  readonly zone: Zone;
}

/** The logs of one ensemble. Their first lines have been read, to identify the servers. */
export interface OpenLogs {
  readonly timeline: MergedLogs;
  readonly known: EnsembleInfo;
  readonly electionTimeouts: ElectionTimeouts;
  /** The servers whose logs were given. */
  readonly logged: ReadonlySet<number>;
  /** Empty if any server takes part in an election. */
  readonly standaloneRecords: readonly LogRecord[];
}

type LogReadingOptions = Pick<ReadOptions, "patterns" | "warn" | "pods"> & {
  /** Whether to keep the records that cannot be assigned to a server. */
  readonly keepsUnnamed: boolean;
};

/** @throws InputError if the logs belong to several ensembles */
export async function openLogs(
  sources: readonly LogSource[],
  known: KnownEnsemble,
  { warn }: Pick<ReadOptions, "warn">,
  command: "trace" | "explain" = "trace",
): Promise<OpenLogs> {
  const patterns = [
    ...electionPatterns,
    ...ensembleIdentityPatterns,
    ...nonMemberVotePatterns,
    ...departurePatterns,
    abortedPattern,
  ];
  const reading = { patterns, keepsUnnamed: false, warn };
  const all = await openEnsembles(sources, known.zone, () => known, reading);
  const [first] = all;
  if (first && all.length === 1) return first;
  const groups = all.map((logs) => logs.known.files);
  throw new InputError([
    { fault: ["severalEnsembles", groupsToArguments(groups).map((words) => formatShellCommand([command, ...words]))] },
  ]);
}

/** @param configurationOf called for each ensemble. `groups[at]` lists its logs. */
export async function openEnsembles(
  sources: readonly LogSource[],
  zone: Zone,
  configurationOf: (
    at: number,
    groups: readonly (readonly string[])[],
    firstRecords: EnsembleRecords | undefined,
  ) => Omit<KnownEnsemble, "zone">,
  reading: LogReadingOptions,
): Promise<OpenLogs[]> {
  let streams = 0;
  const nextStream = () => streams++;
  const files = sources.map(({ file }) => file);
  const isFromZero = areNamesZeroBased(files);
  const logs = sources.map((source) => {
    const records = addInferredStates(
      readLog(source, {
        ...reading,
        takesOwnVote: !reading.keepsUnnamed,
        unnamed: placeholderSid(),
        zone,
        isFromZero,
        nextStream,
      }),
    );
    return reading.keepsUnnamed
      ? records
      : dropUnknownServers(filterDepartureRecords(dropDuplicateStarts(records)), source.file, reading.warn);
  });
  const timeline = new MergedLogs(logs, reading.warn);
  const records = await timeline.open();
  // A single file always counts as one ensemble.
  const groups = files.length > 1 ? groupRecordsByEnsemble(records) : undefined;
  if (!groups) return [buildOpenLogs(timeline, records, files, configurationOf(0, [files], undefined))];
  const groupIndexOf = (file: string) => {
    const known = groups.findIndex((group) => group.includes(file));
    return known < 0 ? (findClosestGroup(file, groups) ?? 0) : known;
  };
  const all = groups.map((_, at) => files.filter((file) => groupIndexOf(file) === at));
  return Promise.all(
    all.map(async (group, at) => {
      const part = timeline.subset(group.map((file) => files.indexOf(file)));
      const first = await part.open();
      const others = records.filter(({ file }) => !group.includes(file));
      return buildOpenLogs(part, first, group, configurationOf(at, all, { own: first, others }));
    }),
  );
}

function buildOpenLogs(
  timeline: MergedLogs,
  records: readonly LogRecord[],
  files: readonly string[],
  { members: configured, latest, ownLists, timing }: Omit<KnownEnsemble, "zone">,
): OpenLogs {
  const members = new Members(configured);
  for (const record of records) if (isKnownSid(record.sid)) members.addRecord(record);
  const known: EnsembleInfo = {
    ...inferEnsemble(records, members, timeline.skew, configured, latest),
    ownLists,
    isKnown: (sid) => members.isKnown(sid),
    wasRefused: (sid) => members.refused.has(sid),
    files,
    skew: timeline.skew,
    timing,
  };
  const standaloneRecords = members.hasAny ? [] : records.filter(({ entry }) => isStandalone(entry));
  return {
    timeline,
    known,
    electionTimeouts: findElectionTimeouts(records),
    logged: members.logged,
    standaloneRecords,
  };
}

async function* dropUnknownServers(
  batches: AsyncGenerator<LogRecord[]>,
  file: string,
  warn: ReadOptions["warn"],
): AsyncGenerator<LogRecord[]> {
  let dropped = 0;
  for await (const records of batches) {
    const kept = records.filter(({ sid, entry }) => sid !== placeholderSid() || isStandalone(entry));
    dropped += records.length - kept.length;
    if (kept.length > 0 || records.length === 0) yield kept;
  }
  if (dropped > 0) warn({ file, kind: "no-server", args: [dropped] });
}

function isStandalone(entry: LogRecord["entry"]): boolean {
  return entry.kind === "failure" && entry.signature === "stand-alone";
}

function findElectionTimeouts(records: readonly LogRecord[]): ElectionTimeouts {
  const { minNotificationInterval, maxNotificationInterval, finalizeWait } = defaultTiming;
  const waits = { minNotificationInterval, maxNotificationInterval, finalizeWait };
  for (const { entry } of records) {
    if (entry.kind !== "interval") continue;
    waits[entry.which === "min" ? "minNotificationInterval" : "maxNotificationInterval"] = entry.ms;
  }
  return waits;
}
