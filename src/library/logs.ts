import { diagnose as diagnoseFiles, formatDiagnosis } from "../app/diagnose/diagnose.ts";
import { checkElectionsFound, createElectionFilter, traceElections } from "../app/logs/elections.ts";
import { openLogs } from "../app/logs/open-logs.ts";
import { InputError } from "../errors/input-error.ts";
import type { Zone } from "../logs/time/zone.ts";
import type { TraceEvent, TraceLine } from "../trace/format/events.ts";
import { type TextOptions, validateFormat } from "./options.ts";
import type { Run } from "./simulate.ts";
import { type Files, isStream, openFile } from "./sources.ts";
import { createStyle } from "./style.ts";

/** The options of `zk-elect trace`. */
export interface TraceLogsOptions {
  /** Everything in the logs, not just the last elections. */
  readonly all?: boolean;
  /** Only this one; the first is 1. */
  readonly election?: number;
  /** Of times that do not say theirs: minutes are `60_000`, or an IANA name. Default UTC. */
  readonly zone?: Zone;
}

/**
 * The elections in logs of real servers as a trace, which can be explained and drawn like a simulated one.
 *
 * @throws InputError when there is no server's log among the files, and no such election in them
 */
export async function traceLogs(files: Files, { all, election, zone = 0 }: TraceLogsOptions = {}): Promise<Run> {
  checkFiles(files);
  const known = { members: [], timing: {}, zone };
  const sources = Object.keys(files).map((file) => openFile(file, files, () => {}));
  const logs = await openLogs(sources, known, { warn: () => {} });
  if (logs.logged.size === 0 || logs.alone.length > 0) {
    throw new InputError(logs.known.files.map((file) => ({ file, fault: ["notServerLog"] })));
  }
  const lines: TraceLine[] = [];
  await traceElections(
    logs,
    all ? "all" : createElectionFilter({ election }, zone),
    (line) => lines.push(line),
    (found, total) => checkElectionsFound(found, total, { election }),
  );
  const [header, ...events] = lines;
  const result = events.pop();
  if (header?.type !== "trace" || result?.type !== "result") throw new Error("a trace without header or result");
  return { header, events: events as TraceEvent[], result };
}

const diagnoseFormats = ["text", "markdown", "json", "github"] as const;

/** The options of `zk-elect diagnose`. */
export interface DiagnoseOptions extends TextOptions {
  readonly format?: (typeof diagnoseFormats)[number];
  readonly zone?: Zone;
}

/**
 * What is wrong with an ensemble, by its logs, configurations and myid files, as `zk-elect diagnose` prints it.
 *
 * @throws InputError when none of the files is one of these
 */
export async function diagnose(files: Files, options: DiagnoseOptions = {}): Promise<string> {
  const { zone = 0 } = options;
  const format = validateFormat(options.format ?? "text", diagnoseFormats);
  const style = createStyle(options);
  checkFiles(files);
  const notes = { warn: () => {}, skew: () => {} };
  const { diagnosis } = await diagnoseFiles(
    Object.keys(files),
    (file, warn) => openFile(file, files, warn),
    zone,
    notes,
    {
      hasStream: Object.values(files).some(isStream),
    },
  );
  return formatDiagnosis(diagnosis, format, () => style);
}

/** @throws InputError when there is none */
function checkFiles(files: Files): void {
  if (Object.keys(files ?? {}).length === 0) throw new InputError([{ path: "files", fault: ["emptyFile"] }]);
}
