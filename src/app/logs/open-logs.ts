/** Opens logs of real servers, and tells apart whose they are. */

import { groupRecordsByEnsemble } from "../../diagnose/facts/ensemble-groups.ts";
import type { EnsembleRecords } from "../../diagnose/input/configs-by-ensemble.ts";
import { unknownSid } from "../../diagnose/model/server-id.ts";
import { findClosestGroup, groupsToArguments } from "../../diagnose/parse/ensemble-names.ts";
import { InputError } from "../../errors/input-error.ts";
import { areNamesZeroBased } from "../../logs/identity/id-from-name.ts";
import { filterDepartureRecords } from "../../logs/membership/departures.ts";
import { type ConfiguredMember, inferEnsemble } from "../../logs/membership/ensemble.ts";
import { Members } from "../../logs/membership/members.ts";
import { nonMemberVotePatterns } from "../../logs/messages/connection-errors.ts";
import { electionPatterns } from "../../logs/messages/election.ts";
import { departurePatterns } from "../../logs/messages/replication-errors.ts";
import { abortedPattern, ensembleIdentityPatterns } from "../../logs/messages/startup-errors.ts";
import type { LogRecord } from "../../logs/model/record.ts";
import { type LogSource, type ReadOptions, readLog } from "../../logs/read/read-log.ts";
import type { Zone } from "../../logs/time/zone.ts";
import { dropDuplicateStarts } from "../../logs/timeline/duplicate-starts.ts";
import { addInferredStates } from "../../logs/timeline/inferred-states.ts";
import { Timeline } from "../../logs/timeline/timeline.ts";
import { defaultTiming } from "../../scenario/model/defaults.ts";
import { formatShellCommand } from "../../text/shell-quote.ts";
import type { ElectionTimeouts } from "../../zookeeper/replay/server/context.ts";
import type { EnsembleInfo } from "../../zookeeper/replay/snapshot.ts";

/** What is known of an ensemble beside its logs. */
export interface KnownEnsemble {
  /** From a configuration; empty without one. */
  readonly members: readonly ConfiguredMember[];
  /** Where there are several versions of it: those of the last. */
  readonly latest?: readonly ConfiguredMember[];
  readonly timing: EnsembleInfo["timing"];
  /** Of times that do not say theirs. */
  readonly zone: Zone;
}

/** Logs that are open: the first of their records are read, and with them who is who. */
export interface OpenLogs {
  readonly timeline: Timeline;
  readonly known: EnsembleInfo;
  readonly waits: ElectionTimeouts;
  /** Sids of the servers whose own logs are among them. */
  readonly logged: ReadonlySet<number>;
  /** Where servers say that they run stand-alone, if none of them takes part in an election. */
  readonly alone: readonly LogRecord[];
}

type Reading = Pick<ReadOptions, "patterns" | "warn" | "pods"> & {
  /** Whether records matter of which nothing tells whose they are. */
  readonly keepsUnnamed: boolean;
};

/**
 * Opens logs of one ensemble.
 *
 * @throws InputError where they are of several
 */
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

/**
 * Opens logs that may be of several ensembles, each by itself.
 *
 * @param zone of times that do not say theirs
 * @param knownOf what is known beside its logs of one of them, given its place among the files of all, and their first
 *   records where there are several
 */
export async function openEnsembles(
  sources: readonly LogSource[],
  zone: Zone,
  knownOf: (
    at: number,
    groups: readonly (readonly string[])[],
    among: EnsembleRecords | undefined,
  ) => Omit<KnownEnsemble, "zone">,
  reading: Reading,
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
        unnamed: unknownSid,
        zone,
        isFromZero,
        nextStream,
      }),
    );
    return reading.keepsUnnamed
      ? records
      : withNames(filterDepartureRecords(dropDuplicateStarts(records)), source.file, reading.warn);
  });
  const timeline = new Timeline(logs, reading.warn);
  const records = await timeline.open();
  // One file with the lines of all is read as one.
  const groups = files.length > 1 ? groupRecordsByEnsemble(records) : undefined;
  if (!groups) return [opened(timeline, records, files, knownOf(0, [files], undefined))];
  const placeOf = (file: string) => {
    const known = groups.findIndex((group) => group.includes(file));
    return known < 0 ? (findClosestGroup(file, groups) ?? 0) : known;
  };
  const all = groups.map((_, at) => files.filter((file) => placeOf(file) === at));
  return Promise.all(
    all.map(async (group, at) => {
      const part = timeline.part(group.map((file) => files.indexOf(file)));
      const first = await part.open();
      const others = records.filter(({ file }) => !group.includes(file));
      return opened(part, first, group, knownOf(at, all, { own: first, others }));
    }),
  );
}

function opened(
  timeline: Timeline,
  records: readonly LogRecord[],
  files: readonly string[],
  { members: configured, latest, timing }: Omit<KnownEnsemble, "zone">,
): OpenLogs {
  const members = new Members(configured);
  for (const record of records) if (record.sid >= 0) members.note(record);
  const known: EnsembleInfo = {
    ...inferEnsemble(records, members, timeline.skew, configured, latest),
    isKnown: (sid) => members.isKnown(sid),
    files,
    skew: timeline.skew,
    timing,
  };
  const alone = members.hasAny ? [] : records.filter(({ entry }) => isAlone(entry));
  return { timeline, known, waits: waitsOf(records), logged: members.logged, alone };
}

/** Records of known servers; of others only those that tell why they have no part in elections. */
async function* withNames(
  batches: AsyncGenerator<LogRecord[]>,
  file: string,
  warn: ReadOptions["warn"],
): AsyncGenerator<LogRecord[]> {
  let dropped = 0;
  for await (const records of batches) {
    const kept = records.filter(({ sid, entry }) => sid !== unknownSid || isAlone(entry));
    dropped += records.length - kept.length;
    if (kept.length > 0 || records.length === 0) yield kept;
  }
  if (dropped > 0) warn({ file, kind: "no-server", args: [dropped] });
}

function isAlone(entry: LogRecord["entry"]): boolean {
  return entry.kind === "failure" && entry.signature === "stand-alone";
}

/** Waits as the servers say they are set, or else ZooKeeper's own. */
function waitsOf(records: readonly LogRecord[]): ElectionTimeouts {
  const { minNotificationInterval, maxNotificationInterval, finalizeWait } = defaultTiming;
  const waits = { minNotificationInterval, maxNotificationInterval, finalizeWait };
  for (const { entry } of records) {
    if (entry.kind !== "interval") continue;
    waits[entry.which === "min" ? "minNotificationInterval" : "maxNotificationInterval"] = entry.ms;
  }
  return waits;
}
