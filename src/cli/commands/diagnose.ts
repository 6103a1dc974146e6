import { Command, Option } from "commander";
import { unknownNameErrorCode } from "../../core/errors/did-you-mean.ts";
import { InputError, summarizeErrors } from "../../core/errors/input-error.ts";
import { splitList } from "../../core/text/split-list.ts";
import { ignorableNames } from "../../real-ensembles/diagnose/model/finding-kinds.ts";
import { formatDiagnosis } from "../../real-ensembles/diagnose/report/format.ts";
import { diagnoseInputs, findDiagnosisInputs } from "../../real-ensembles/files/diagnose-paths.ts";
import { toForwardSlashes } from "../../real-ensembles/files/find-log-files.ts";
import type { LogWarning } from "../../real-ensembles/logs/records.ts";
import type { Zone } from "../../real-ensembles/logs/time/time-zone.ts";
import { readScenario } from "../../wiring/protocols/parse-scenario.ts";
import type { CommandContext, CommandDefinition } from "../context.ts";
import { addTextOptions, type TextOptions } from "../options/output-options.ts";
import { parseTimeOption, zoneOption } from "../options/time-options.ts";
import { LogNotices } from "../terminal/print-log-warnings.ts";
import { exitCode, verdictCode } from "../terminal/report-error.ts";
import { resolveStyle } from "../terminal/resolve-style.ts";
import { writeOutput } from "../terminal/write-output.ts";

const formats = ["text", "markdown", "json", "github"] as const;

interface Options extends TextOptions<(typeof formats)[number]> {
  tz?: Zone;
  ignore?: string[];
  since?: string;
  until?: string;
}

export const diagnoseCommand: CommandDefinition<readonly string[], Options> = {
  define: () => {
    const command = new Command("diagnose")
      .argument("[paths...]")
      .addOption(zoneOption())
      .option("--since <time>")
      .option("--until <time>")
      .addOption(new Option("--ignore <kinds>").argParser(parseKinds));
    return addTextOptions(command, formats);
  },
  run,
};

function parseKinds(text: string, before: readonly string[] = []): string[] {
  const kinds = splitList(text);
  const [wrongOne] = kinds.filter((kind) => !ignorableNames.includes(kind));
  if (wrongOne === undefined) return [...before, ...kinds];
  throw new InputError([{ path: "--ignore", fault: unknownNameErrorCode("finding", wrongOne, ignorableNames) }]);
}

async function run(paths: readonly string[], options: Options, context: CommandContext): Promise<number> {
  const { io } = context;
  if (paths.length === 0 && !io.stdinIsPiped) throw new InputError([{ fault: ["noLogs"] }]);
  const notices = new DiagnoseNotices(context);
  const inputs = await findDiagnosisInputs(paths.length === 0 ? ["-"] : paths, io, notices);
  const settings = {
    zone: options.tz ?? 0,
    ignored: new Set(options.ignore),
    since: parseTimeOption("since", options.since, options.tz),
    until: parseTimeOption("until", options.until, options.tz),
    readScenario,
  };
  try {
    const { diagnosis, unusableFileErrors, faults: readErrors } = await diagnoseInputs(inputs, settings, notices);
    for (const error of summarizeErrors([...readErrors, ...unusableFileErrors])) notices.reportError(error);
    await writeOutput(io, options, (output) =>
      output.write(formatDiagnosis(diagnosis, options.format, () => resolveStyle(options, context))),
    );
    return readErrors.length > 0 ? exitCode.badInput : verdictCode[diagnosis.verdict.kind];
  } finally {
    notices.printHeldNotes(paths.map((path) => toForwardSlashes(path, io)));
  }
}

const heldKinds: ReadonlySet<LogWarning["kind"]> = new Set([
  "examples",
  "guessed",
  "half-line",
  "long-line",
  "no-server",
  "no-time",
  "patch",
  "samples",
  "separate-script",
  "unread-script",
  "unknown-notification",
]);

/** Holds back the notes about layouts and skipped files, so that the report starts with the findings. */
class DiagnoseNotices extends LogNotices {
  readonly #held: LogWarning[] = [];
  readonly #skipped = new Set<string>();

  override warn(warning: LogWarning): void {
    if (warning.kind === "skipped") this.#skipped.add(warning.file);
    else if (heldKinds.has(warning.kind)) this.#held.push(warning);
    else super.warn(warning);
  }

  printHeldNotes(named: readonly string[]): void {
    for (const warning of this.#held) super.warn(warning);
    for (const file of named) if (this.#skipped.delete(file)) super.warn({ file, kind: "skipped-named", args: [] });
    const [file, ...others] = [...this.#skipped].sort();
    if (file !== undefined) super.warn({ file, kind: "skipped", args: others });
    this.end();
  }
}
