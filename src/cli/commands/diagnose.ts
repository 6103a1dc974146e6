import { Command, Option } from "commander";
import { diagnose } from "../../app/diagnose/diagnose.ts";
import { isCopied, isUnnamedBeside } from "../../app/files/file-kinds.ts";
import { findEach, isAnswerName, openLog } from "../../app/files/find-logs.ts";
import type { Io } from "../../app/files/io.ts";
import { withArchives } from "../../app/files/mount-archives.ts";
import { isMyid } from "../../diagnose/evidence/config/myid.ts";
import { isDataName } from "../../diagnose/evidence/data-dir/data-files.ts";
import { isEpochFile } from "../../diagnose/evidence/data-dir/epoch-files.ts";
import { diagnosisText } from "../../diagnose/report/format.ts";
import { formatProblem, InputError } from "../../errors/input-error.ts";
import { summedUp } from "../../errors/summarize.ts";
import { worded } from "../../locales/format-error.ts";
import { diagnoseMessagesOf, logMessagesOf, problemsOf } from "../../locales/index.ts";
import type { Zone } from "../../logs/time/zone.ts";
import { unknownWord } from "../../text/did-you-mean.ts";
import { languageFor } from "../options/language.ts";
import { styleOf, type TextOptions, withTextOptions } from "../options/output-options.ts";
import { momentOf } from "../options/time-options.ts";
import { zoneOption } from "../options/zone.ts";
import { LogNotes } from "../terminal/log-notices.ts";
import { writing } from "../terminal/write-output.ts";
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
  return withTextOptions(command, formats).action(async (paths: string[], options: Options) => {
    if (paths.length === 0 && !io.stdinIsPiped) throw new InputError([{ fault: ["noLogs"] }]);
    done(await run(paths.length === 0 ? ["-"] : paths, options, io));
  });
}

/** `--ignore slow-disk,even-ensemble`, which may be repeated. */
function parseKinds(text: string, before: readonly string[] = []): string[] {
  const known = Object.keys(diagnoseMessagesOf("en").findings);
  const kinds = text.split(",").map((kind) => kind.trim());
  const [wrongOne] = kinds.filter((kind) => !known.includes(kind));
  if (wrongOne === undefined) return [...before, ...kinds];
  throw new InputError([{ path: "--ignore", fault: unknownWord("finding", wrongOne, known) }]);
}

async function run(paths: readonly string[], options: Options, given: Io): Promise<number> {
  const notes = new LogNotes(logMessagesOf(languageFor(options.lang, given.env)), given);
  let isCut = false;
  const io = await withArchives(paths, given, (warning) => {
    isCut ||= warning.kind === "broken-archive";
    notes.warn(warning);
  });
  const { files, faults: absent } = findEach(paths, io, isBeside);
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
      since: momentOf("since", options.since, options.tz),
      until: momentOf("until", options.until, options.tz),
      guessed: new Set(files.filter((file) => !paths.includes(file) && (isManifest(file) || isCopied(file)))),
      isCut,
      absent,
    },
  ).finally(() => notes.end());
  const texts = problemsOf(languageFor(options.lang, io.env));
  for (const { fault, ...place } of summedUp([...refused, ...others])) {
    io.stderr.write(`zk-elect: ${formatProblem({ ...place, message: worded(fault, texts) })}\n`);
  }
  await writing(io, options.output, (output) =>
    output.write(diagnosisText(diagnosis, options.format, () => styleOf(options, io))),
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
  if (isMyid(name) || isEpochFile(name) || isDataName(name) || isAnswerName(name)) return true;
  // What Kubernetes and the system say, as people save it.
  if (/(?:^|[-_.])(?:describe|events?|pods?|journal(?:ctl)?|dmesg)(?![a-z]).*\.txt$/i.test(name)) return true;
  // As Kafka and NiFi call theirs.
  if (/^zookeeper(?:[-_.]?\d+)?\.properties$/i.test(name)) return true;
  if (/^(?:docker-)?(?:compose|stack)[\w.-]*\.ya?ml$/i.test(name)) return true;
  if (/\.(?:cfg|conf|dynamic)(?:\.dynamic)?(?:\.[0-9a-f]+)?$/i.test(name)) return true;
  return isUnnamedBeside(name, beginning);
}
