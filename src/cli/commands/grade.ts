import { Command } from "commander";
import type { ErrorCode } from "../../core/errors/error-codes.ts";
import { InputError } from "../../core/errors/input-error.ts";
import { formatGrades, gradeFiles, gradeFormats } from "../../teaching/grade/grade.ts";
import { findHandedIn } from "../../wiring/handed-in.ts";
import type { CommandContext, CommandDefinition } from "../context.ts";
import { addTextOptions, isStdout, type TextOptions } from "../options/output-options.ts";
import { formatLocatedError } from "../terminal/print-warnings.ts";
import { exitCode, reportError } from "../terminal/report-error.ts";
import { resolveStyle } from "../terminal/resolve-style.ts";
import { writeOutput } from "../terminal/write-output.ts";

type GradeOptions = TextOptions<(typeof gradeFormats)[number]>;

export const gradeCommand: CommandDefinition<readonly string[], GradeOptions> = {
  define: () => addTextOptions(new Command("grade").argument("[files...]"), gradeFormats),
  run,
};

async function run(names: readonly string[], options: GradeOptions, context: CommandContext): Promise<number> {
  const { io, language } = context;
  if (names.length === 0 && !io.stdinIsPiped) throw new InputError([{ fault: ["noWork"] }]);
  const results = await gradeFiles(await findHandedIn(names.length === 0 ? ["-"] : names, io), language);

  const describe = (fault: ErrorCode) => formatLocatedError({ fault }, language, io.program);
  const text = formatGrades(results, options.format, resolveStyle(options, context), describe);
  // Excel reads a CSV file as UTF-8 only if it begins with a byte order mark.
  const needsMark = options.format === "csv" && !isStdout(options.output) && /\P{ASCII}/u.test(text);
  await writeOutput(io, options, (output) => output.write(needsMark ? `\ufeff${text}` : text));

  const faults = results.flatMap((result) => ("error" in result ? result.error.faults : []));
  // If no file was recognized, `main` may know a command that reads them.
  const isAllUnknown = results.every((result) => "error" in result) && faults.every(({ line }) => line === undefined);
  if (isAllUnknown) throw new InputError(faults);
  if (faults.length > 0) return reportError(new InputError(faults), io, language);
  const hasMistake = results.some((result) => "answer" in result && result.answer.mistakes.length > 0);
  return hasMistake ? exitCode.negative : exitCode.done;
}
