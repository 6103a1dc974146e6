import { Command, Option } from "commander";
import { diagnose } from "../../app/diagnose/diagnose.ts";
import { findingKinds } from "../../app/diagnose/finding-kinds.ts";
import { isCompanionByContent, mayBeTerminalOutput } from "../../app/files/file-kinds.ts";
import { findLogsCollectingErrors, openLog } from "../../app/files/find-logs.ts";
import type { Io } from "../../app/files/io.ts";
import { mountArchives } from "../../app/files/mount-archives.ts";
import { isStatusResponseName } from "../../app/files/recognize-logs.ts";
import { isMyidFile } from "../../diagnose/evidence/config/myid.ts";
import { isDataFileName } from "../../diagnose/evidence/data-dir/data-files.ts";
import { isEpochFile } from "../../diagnose/evidence/data-dir/epoch-files.ts";
import { formatDiagnosis } from "../../diagnose/report/format.ts";
import { unknownNameErrorCode } from "../../errors/did-you-mean.ts";
import { formatProblem, InputError } from "../../errors/input-error.ts";
import { summarizeErrors } from "../../errors/summarize.ts";
import { formatErrorCode } from "../../locales/format-error.ts";
import { errorMessagesOf, logMessagesOf } from "../../locales/index.ts";
import type { Zone } from "../../logs/time/zone.ts";
import { resolveLanguage } from "../options/language.ts";
import { addTextOptions, resolveStyle, type TextOptions } from "../options/output-options.ts";
import { parseTimeOption, zoneOption } from "../options/time-options.ts";
import { LogNotices } from "../terminal/log-notices.ts";
import { writeOutput } from "../terminal/write-output.ts";
import { exitCode } from "../usage/report-error.ts";

const formats = ["text", "markdown", "json", "github"] as const;

interface Options extends TextOptions<(typeof formats)[number]> {
  tz?: Zone;
  ignore?: string[];
  since?: string;
  until?: string;
}

/** `zk-elect diagnose PATH…`: what is wrong with an ensemble, by its logs, configurations and myid files. */
export function diagnoseCommand(io: Io, done: (code: number) => void): Command {
  const command = new Command("diagnose")
    .argument("[paths...]")
    .addOption(zoneOption())
    .option("--since <time>")
    .option("--until <time>")
    .addOption(new Option("--ignore <kinds>").argParser(parseKinds));
  return addTextOptions(command, formats).action(async (paths: string[], options: Options) => {
    if (paths.length === 0 && !io.stdinIsPiped) throw new InputError([{ fault: ["noLogs"] }]);
    done(await run(paths.length === 0 ? ["-"] : paths, options, io));
  });
}

/** `--ignore slow-disk,even-ensemble`, which may be repeated. */
function parseKinds(text: string, before: readonly string[] = []): string[] {
  const known: readonly string[] = findingKinds;
  const kinds = text.split(",").map((kind) => kind.trim());
  const [wrongOne] = kinds.filter((kind) => !known.includes(kind));
  if (wrongOne === undefined) return [...before, ...kinds];
  throw new InputError([{ path: "--ignore", fault: unknownNameErrorCode("finding", wrongOne, known) }]);
}

async function run(paths: readonly string[], options: Options, given: Io): Promise<number> {
  const notes = new LogNotices(logMessagesOf(resolveLanguage(options.lang, given.env)), given);
  let isCut = false;
  const io = await mountArchives(paths, given, (warning) => {
    isCut ||= warning.kind === "broken-archive";
    notes.warn(warning);
  });
  const { files, faults: absent } = findLogsCollectingErrors(paths, io, isBeside);
  const {
    diagnosis,
    others,
    faults: refused,
  } = await diagnose(
    files,
    (file, warn) => notes.watching(openLog(file, io, warn)),
    options.tz ?? 0,
    {
      warn: (warning) => notes.warn(warning),
      skew: (sid, ms, first) => notes.note(notes.words.skew(sid, ms, first)),
    },
    {
      ignored: new Set(options.ignore),
      since: parseTimeOption("since", options.since, options.tz),
      until: parseTimeOption("until", options.until, options.tz),
      guessed: new Set(
        files.filter((file) => !paths.includes(file) && (isManifest(file) || mayBeTerminalOutput(file))),
      ),
      isCut,
      absent,
    },
  ).finally(() => notes.end());
  const texts = errorMessagesOf(resolveLanguage(options.lang, io.env));
  for (const { fault, ...place } of summarizeErrors([...refused, ...others])) {
    io.stderr.write(`zk-elect: ${formatProblem({ ...place, message: formatErrorCode(fault, texts) })}\n`);
  }
  await writeOutput(io, options.output, (output) =>
    output.write(formatDiagnosis(diagnosis, options.format, () => resolveStyle(options, io))),
  );
  return refused.length > 0 ? exitCode.badInput : verdictCode[diagnosis.verdict.kind];
}

const verdictCode = { healthy: exitCode.done, problems: exitCode.negative, undecided: exitCode.undecided } as const;

/** Whether it may as well be of a program that only speaks of ZooKeeper, as Kafka does. */
function isManifest(file: string): boolean {
  return /\.ya?ml$/i.test(file) && !/(?:compose|stack)[^/]*$/i.test(file);
}

/**
 * Which files below a directory are looked at beside logs: zoo.cfg and its like, dynamic files with a version, myid, epochs, docker-compose
 * files, and answers to srvr, stat and mntr that were saved under such names.
 */
function isBeside(name: string, beginning: () => string): boolean {
  if (isMyidFile(name) || isEpochFile(name) || isDataFileName(name) || isStatusResponseName(name)) return true;
  // What Kubernetes and the system say, as people save it.
  if (/(?:^|[-_.])(?:describe|events?|pods?|journal(?:ctl)?|dmesg)(?![a-z]).*\.txt$/i.test(name)) return true;
  // As Kafka and NiFi call theirs.
  if (/^zookeeper(?:[-_.]?\d+)?\.properties$/i.test(name)) return true;
  if (/^(?:docker-)?(?:compose|stack)[\w.-]*\.ya?ml$/i.test(name)) return true;
  if (/\.(?:cfg|conf|dynamic)(?:\.dynamic)?(?:\.[0-9a-f]+)?$/i.test(name)) return true;
  return isCompanionByContent(name, beginning);
}
