import { isServerLog, keepClientLines, readClientLog } from "../diagnose/evidence/client-log.ts";
import { classifyFiles, unrelatedFileErrorCode } from "../diagnose/input/classify-files.ts";
import { addInput, Collector } from "../diagnose/input/collector.ts";
import {
  type ConfiguredEnsemble,
  findEnsembleOfLogs,
  separateEnsembles,
} from "../diagnose/input/separate-ensembles.ts";
import { type Assumed, countParts, type Diagnosis } from "../diagnose/model/diagnosis.ts";
import type { Finding } from "../diagnose/model/finding.ts";
import { findClosestGroup } from "../diagnose/parse/ensemble-names.ts";
import { combineEnsembles } from "../diagnose/report/combine-reports.ts";
import type { ErrorCode } from "../errors/error-codes.ts";
import { InputError, type LocatedError, maskFault } from "../errors/input-error.ts";
import { withThreadDetails } from "../logs/patterns/define.ts";
import { electionPatterns } from "../logs/patterns/election-messages.ts";
import { failurePatterns } from "../logs/patterns/failures.ts";
import type { LogSource } from "../logs/read/read-log.ts";
import type { LogRecord, LogWarning } from "../logs/records.ts";
import { isBefore, type TimeArgument } from "../logs/time/since-and-until.ts";
import type { Zone } from "../logs/time/time-zone.ts";
import { maskSecretsIn } from "../text/mask-secrets.ts";
import { ReplayCounters } from "../zookeeper/replay/counters.ts";
import { addDirectories, findGivenDirectories } from "./disks/diagnose-disks.ts";
import type { DiskAccess } from "./disks/read-directory.ts";
import { readElections } from "./logs/elections.ts";
import { openEnsembles } from "./logs/identify-logs.ts";

export interface DiagnosisResult {
  readonly diagnosis: Diagnosis;
  /** For files that were readable but had nothing to diagnose. */
  readonly unusableFileErrors: readonly LocatedError[];
  /** For unreadable files, and for paths that led to no file. */
  readonly faults: readonly LocatedError[];
}

export interface DiagnosisFilter {
  /** The kinds in `--ignore`. An ensemble with only these can still count as healthy. */
  readonly ignored?: ReadonlySet<string> | undefined;
  /** Problems that ended before this time are not reported. */
  readonly since?: TimeArgument | undefined;
  /** Log lines after this time are ignored. */
  readonly until?: TimeArgument | undefined;
  /** Such as a notes.txt in a log folder. They cause no error if other files are usable. */
  readonly possiblyUnrelatedFiles?: ReadonlySet<string> | undefined;
  /** As after a truncated archive. */
  readonly mayLackFiles?: boolean | undefined;
  /** For each path that led to no file, such as a folder without logs. */
  readonly emptyArgumentErrors?: readonly LocatedError[] | undefined;
  /** A stream cannot be read a second time. */
  readonly hasStream?: boolean | undefined;
  /** Without it, data directories are not read. */
  readonly disks?: DiskAccess | undefined;
}

export interface DiagnosisListener {
  warn(warning: LogWarning): void;
  skew(sid: number, ms: number, referenceSid: number): void;
}

/**
 * Diagnoses files, whose types are detected from their content. Secrets in the result are masked.
 * @param zone the time zone of timestamps that have none
 * @throws InputError if no file has anything to diagnose
 */
export async function diagnose(
  files: readonly string[],
  open: (file: string, warn: (warning: LogWarning) => void) => LogSource,
  zone: Zone,
  listener: DiagnosisListener,
  filter: DiagnosisFilter = {},
): Promise<DiagnosisResult> {
  const { diagnosis, unusableFileErrors, faults } = await diagnoseFiles(files, open, zone, listener, filter);
  const readErrors = [...(filter.emptyArgumentErrors ?? []), ...faults];
  if (hasNoDiagnosableInput(diagnosis)) {
    const reasons = [...readErrors, ...unusableFileErrors];
    throw new InputError(reasons.length > 0 ? reasons : files.map((file) => ({ file, fault: ["notLog"] })));
  }
  return {
    diagnosis: maskSecretsIn(diagnosis),
    unusableFileErrors: unusableFileErrors.map(maskFault),
    faults: readErrors.map(maskFault),
  };
}

async function diagnoseFiles(
  files: readonly string[],
  open: (file: string, warn: (warning: LogWarning) => void) => LogSource,
  zone: Zone,
  notes: DiagnosisListener,
  {
    ignored = new Set(),
    since,
    until,
    possiblyUnrelatedFiles = new Set(),
    mayLackFiles = false,
    hasStream = false,
    disks,
  }: DiagnosisFilter,
): Promise<DiagnosisResult> {
  const assumed = new Map<string, Assumed[]>();
  const silent = new Set<string>();
  const excerpts = new Set<string>();
  const truncatedFiles = new Set<string>();
  const warn = (warning: LogWarning) => {
    if (warning.kind === "assumed-server") {
      const [sid, name = ""] = warning.args;
      const { file } = warning;
      assumed.set(file, [...(assumed.get(file) ?? []), { file, sid: Number(sid), name: String(name) }]);
    }
    if (warning.kind === "excerpt") excerpts.add(warning.file);
    if (warning.kind === "broken-archive") truncatedFiles.add(warning.file);
    if (warning.kind === "nothing") silent.add(warning.file);
    // The diagnosis reports "same-server" as a finding.
    else if (warning.kind !== "same-server") notes.warn(warning);
  };
  const opened = (file: string) => open(file, warn);
  const directories = disks ? findGivenDirectories(files) : [];
  const inDirectories = new Set(directories.flatMap((directory) => directory.files));
  const others = files.filter((file) => !inDirectories.has(file));
  const classified = await classifyFiles(others, opened, possiblyUnrelatedFiles, warn);
  if (disks) await addDirectories(classified, directories, disks, mayLackFiles);
  const { sources, inputFiles, pods, logsWithEmbeddedInputs, faults, dataFileErrors, unusable } = classified;
  const unusableFileErrors: LocatedError[] = [...unusable];
  const diagnosers: Collector[] = [];
  const configured: ConfiguredEnsemble[][] = [];
  const patterns = [...electionPatterns, ...failurePatterns].map(withThreadDetails);
  const ensembles = await openEnsembles(
    sources.map(({ source }) => source),
    zone,
    (at, groups, firstRecords) => {
      const diagnoser = new Collector();
      diagnosers[at] = diagnoser;
      for (const { file, inputs } of inputFiles)
        if ((findClosestGroup(file, groups) ?? at) === at) for (const input of inputs) addInput(diagnoser, file, input);
      if (firstRecords) diagnoser.given.dropOtherEnsembles(firstRecords);
      configured[at] = separateEnsembles(diagnoser.given);
      return { members: diagnoser.given.configuredMembers, timing: {} };
    },
    { patterns, keepsUnnamed: true, pods, warn },
  );
  const isBeforeSince = ({ ms }: { readonly ms: number }) => since !== undefined && isBefore(ms, since, zone);
  const isAfterUntil = (ms: number) => until !== undefined && !isBefore(ms, until, zone);
  const isReported = ({ kind, last }: Finding, isOngoing: () => boolean) =>
    !ignored.has(kind) && (!(last?.ms && isBeforeSince({ ms: last.ms })) || isOngoing());
  const periodCheck = new PeriodCheck((ms) => !isBeforeSince({ ms }) && !isAfterUntil(ms));
  const diagnoses: Diagnosis[] = [];
  for (const [at, logs] of ensembles.entries()) {
    const diagnoser = diagnosers[at] as Collector;
    const { skew } = logs.known;
    const own = new Set(logs.known.files);
    const tally = new ReplayCounters(({ start, end }) => !(end && isBeforeSince(end)) && !isAfterUntil(start.ms));
    await readElections(logs, tally, ({ record, processNumber, died }) => {
      const corrected = correctSkew(record, skew);
      periodCheck.add(corrected);
      if (!isAfterUntil(corrected.ms)) diagnoser.add(corrected, processNumber > 0, died);
    });
    for (const [sid, ms] of logs.timeline.clocksApart) notes.skew(sid, ms, Math.min(...logs.logged));
    for (const { source, tail } of sources.filter(({ source }) => own.has(source.file))) {
      const { file } = source;
      if (mayLackFiles || excerpts.has(file) || truncatedFiles.has(file)) diagnoser.addExcerpt();
      for (const one of assumed.get(file) ?? []) diagnoser.addGuessedSid(one);
      if (!silent.has(file)) {
        if (until !== undefined) continue;
        await diagnoser.addTail(file, tail, zone, truncatedFiles.has(file));
        const clientLog = readClientLog(file, keepClientLines(tail.text), tail.isWhole);
        if (clientLog && clientLog.trouble !== "none") diagnoser.addClient(clientLog);
        continue;
      }
      const client = readClientLog(file, tail.text, tail.isWhole);
      if (isServerLog(tail.text)) diagnoser.addLogWithoutElections(file, tail);
      else if (client) diagnoser.addClient(client);
      else if (!logsWithEmbeddedInputs.has(file))
        unusableFileErrors.push({ file, fault: await unrelatedFileErrorCode(file, tail, readScenario) });
    }
    const ownLogs = sources.flatMap(({ source: { file }, tail }) =>
      own.has(file) && !silent.has(file) ? [{ file, tail }] : [],
    );
    const logged = findEnsembleOfLogs(configured[at] ?? [], ownLogs);
    if (logged) diagnoser.given.addAll(logged.store);
    configured[at] = configured[at]?.filter((one) => one !== logged) ?? [];
    periodCheck.end(diagnoser.endMs);
    const diagnosis = diagnoser.diagnose(tally.elections, isReported);
    const incidents = diagnosis.incidents.filter(({ to, fromMs, ms }) => !to || !isBeforeSince({ ms: fromMs + ms }));
    diagnoses.push({ ...diagnosis, incidents });
  }
  periodCheck.check();
  const groups = hasStream ? undefined : findMixedEnsembles(diagnoses, files);
  if (groups) {
    const silent = { warn: () => {}, skew: () => {} };
    const pendingResults = groups.map((group) =>
      diagnoseFiles(group, open, zone, silent, { ignored, since, until, possiblyUnrelatedFiles, mayLackFiles, disks }),
    );
    const each = (await Promise.all(pendingResults)).map(({ diagnosis }) => diagnosis);
    return { diagnosis: combineEnsembles(each, groups), unusableFileErrors, faults };
  }
  const logFiles = ensembles.map(({ known }) => known.files);
  const [first, ...more] = diagnoses;
  const ensemblesWithoutLogs = more.length === 0 ? (configured[0] ?? []) : [];
  const diagnosis =
    first && ensemblesWithoutLogs.length > 0
      ? addConfiguredEnsembles(first, logFiles[0]?.length ? logFiles[0] : files, ensemblesWithoutLogs, isReported)
      : combineEnsembles(diagnoses, logFiles);
  if (
    dataFileErrors.length > 0 &&
    diagnosis.findings.length === 0 &&
    hasOnlyDataFiles(diagnosis, dataFileErrors.length)
  )
    return {
      diagnosis: { ...diagnosis, looked: { ...diagnosis.looked, dataFiles: 0 } },
      unusableFileErrors: [...unusableFileErrors, ...dataFileErrors],
      faults,
    };
  // If there was nothing to diagnose, some error must say why.
  const filesThatNeedLogs =
    unusableFileErrors.length === 0 && hasNoDiagnosableInput(diagnosis)
      ? new Set(inputFiles.map(({ file }) => file))
      : [];
  const faultOf = (file: string): ErrorCode => {
    const inputs = inputFiles.findLast((one) => one.file === file)?.inputs;
    const name = inputs?.find((input) => input.kind === "containers")?.serverListVariable;
    return name === undefined ? ["notLog"] : ["unfilledVariable", name];
  };
  return {
    diagnosis: downgradeIfFilesNotUnderstood(diagnosis, unusableFileErrors),
    unusableFileErrors: [
      ...unusableFileErrors,
      ...Array.from(filesThatNeedLogs, (file) => ({ file, fault: faultOf(file) })),
    ],
    faults,
  };
}

/** Adds a diagnosis for each ensemble that has configurations but no logs. */
function addConfiguredEnsembles(
  rest: Diagnosis,
  restFiles: readonly string[],
  ensembles: readonly ConfiguredEnsemble[],
  isReported: Parameters<Collector["diagnose"]>[1],
): Diagnosis {
  const parts = ensembles.map(({ hosts, files, store }) => {
    const collector = new Collector();
    collector.given.addAll(store);
    const isAmbiguous = ensembles.some((other) => other.store !== store && other.hosts[0] === hosts[0]);
    return {
      diagnosis: collector.diagnose([], isReported),
      files,
      name: isAmbiguous ? [...hosts, `(${files[0]})`] : hosts,
    };
  });
  if (!hasNoDiagnosableInput(rest)) parts.unshift({ diagnosis: rest, files: restFiles, name: restFiles });
  return combineEnsembles(
    parts.map(({ diagnosis }) => diagnosis),
    parts.map(({ files }) => files),
    parts.map(({ name }) => name),
  );
}

/** The parser is loaded on demand, because few diagnoses need it. */
async function readScenario(text: string, file: string): Promise<unknown> {
  return (await import("./protocols/parse-scenario.ts")).readScenario(text, file);
}

/** Configurations alone are not "healthy" if other files were not understood. */
function downgradeIfFilesNotUnderstood(diagnosis: Diagnosis, others: readonly LocatedError[]): Diagnosis {
  const { logs, answers } = diagnosis.looked;
  const files = others.filter(({ fault: [kind] }) => kind !== "emptyFile").map(({ file = "" }) => file);
  if (diagnosis.verdict.kind !== "healthy" || logs + answers > 0 || files.length === 0) return diagnosis;
  return { ...diagnosis, verdict: { kind: "undecided", doubt: { why: "unread", files } } };
}

function hasNoDiagnosableInput({ looked }: Pick<Diagnosis, "looked">): boolean {
  return countParts(looked) === 0;
}

function hasOnlyDataFiles({ looked }: Diagnosis, count: number): boolean {
  return looked.dataFiles === count && hasNoDiagnosableInput({ looked: { ...looked, dataFiles: 0 } });
}

/** Returns the files of each ensemble, to be read again separately. Standard input cannot be read twice. */
function findMixedEnsembles([first, ...more]: readonly Diagnosis[], files: readonly string[]): string[][] | undefined {
  if (!first || more.length > 0 || files.includes("-")) return undefined;
  const { verdict } = first;
  const groups = verdict.kind === "undecided" && verdict.doubt.why === "mixed" ? verdict.doubt.groups : undefined;
  const groupIndexOf = (file: string) => groups?.findIndex((group) => group.includes(file)) ?? -1;
  return groups?.map((_, at) =>
    files.filter(
      (file) => (groupIndexOf(file) < 0 ? (findClosestGroup(file, groups) ?? at) : groupIndexOf(file)) === at,
    ),
  );
}

/** Rejects logs that have no line between `--since` and `--until`, to avoid a false "healthy" verdict. */
class PeriodCheck {
  readonly #isInPeriod: (ms: number) => boolean;
  #hasLineInPeriod = false;
  #first: LogRecord | undefined;
  #last: LogRecord | undefined;

  constructor(isIn: (ms: number) => boolean) {
    this.#isInPeriod = isIn;
  }

  add(record: LogRecord): void {
    this.#hasLineInPeriod ||= this.#isInPeriod(record.ms);
    if (record.ms < (this.#first?.ms ?? Number.POSITIVE_INFINITY)) this.#first = record;
    if (record.ms >= (this.#last?.ms ?? Number.NEGATIVE_INFINITY)) this.#last = record;
  }

  /** The last line can be later than every record, because the end of each log is read separately. */
  end(ms: number): void {
    this.#hasLineInPeriod ||= Number.isFinite(ms) && this.#isInPeriod(ms);
  }

  check(): void {
    if (this.#hasLineInPeriod || !this.#first || !this.#last) return;
    throw new InputError([{ fault: ["noLinesThen", this.#first.at, this.#last.at] }]);
  }
}

function correctSkew(record: LogRecord, skew: ReadonlyMap<number, number>): LogRecord {
  const aheadMs = skew.get(record.sid) ?? 0;
  return aheadMs === 0 ? record : { ...record, ms: record.ms - aheadMs };
}
