/** Grades files, each of which carries its own task, and words the report. */
import type { ErrorCode } from "../../core/errors/error-codes.ts";
import { formatProblem, InputError, keepInputError } from "../../core/errors/input-error.ts";
import { escapeControlCharacters, escapeJsonForTerminal } from "../../core/errors/quote-value.ts";
import { createMessageLookup, type Language } from "../../core/messages/languages.ts";
import { formatCsvLine } from "../../core/render/csv.ts";
import type { Block } from "../../core/render/document.ts";
import { renderBlocks } from "../../core/render/print.ts";
import type { Style } from "../../core/render/style.ts";
import { maxLength } from "../../core/scenario/model/limits.ts";
import { stripColours } from "../../core/text/strip-control-characters.ts";
import { sheetWordingOf } from "../../core/views/election-table/blank/render.ts";
import type { GradeDocument, RefusedFile } from "./document.ts";
import * as en from "./messages.en.ts";
import * as zhCN from "./messages.zh-CN.ts";
import { gradeProgram, parseObject } from "./program.ts";
import { findTask, splitLines, splitSheet } from "./read-sheet.ts";
import type { Graded } from "./result.ts";
import { gradeSheet } from "./sheet.ts";
import type { GradeWording } from "./why.ts";

const gradeMessagesOf = createMessageLookup({ en, "zh-CN": zhCN });

function gradeWordingOf(language: Language): GradeWording {
  return { ...sheetWordingOf(language), grade: gradeMessagesOf(language) };
}

export type GradedFile = { readonly file: string } & (Graded | { readonly error: InputError });

type ReadText = () => Promise<string>;

/** A file that cannot be read or graded gets its error, and does not stop the others. */
export async function gradeFiles(files: ReadonlyMap<string, ReadText>, language: Language): Promise<GradedFile[]> {
  const wording = gradeWordingOf(language);
  const results: GradedFile[] = [];
  for (const [file, read] of files) {
    try {
      results.push({ file, ...gradeText(await read(), wording) });
    } catch (error) {
      const faults = keepInputError(error).faults.map((one) => ({ ...one, file, fault: adviseCsv(one.fault) }));
      results.push({ file, error: new InputError(faults) });
    }
  }
  return results;
}

/** A word processor saves a table as text with one cell in each line, so the usual advice would fail. */
function adviseCsv(fault: ErrorCode): ErrorCode {
  return fault[0] === "isDocument" ? ["sheetIsDocument", fault[1]] : fault;
}

function gradeText(content: string, wording: GradeWording): Graded {
  if (content.length > maxLength) throw new InputError([{ fault: ["tooLongToGrade", maxLength] }]);
  const text = stripColours(content);
  const [firstLine] = /\S[^\r\n]*/.exec(text) ?? [];
  if (firstLine === undefined) throw new InputError([{ fault: ["emptyFile"] }]);
  const [header, ...output] = parseObject(firstLine)?.["type"] === "trace" ? splitLines(text) : [];
  if (header) return gradeProgram(header, output, wording);
  const lines = splitSheet(text);
  const task = findTask(lines);
  if (!task) throw new InputError([{ fault: ["notWork"] }]);
  return gradeSheet(lines, task, wording);
}

/** The command words an error in the user's language, and the library in English. */
type DescribeError = (fault: ErrorCode) => string;

function describeRefusal(file: string, { faults }: InputError, describe: DescribeError): RefusedFile {
  const line = faults[0]?.line;
  const problems = faults.map(({ path, fault }) => formatProblem({ ...(path && { path }), message: describe(fault) }));
  return { file, ...(line !== undefined && { line }), why: problems.join("; ") };
}

export function buildGradeDocument(
  results: readonly GradedFile[],
  language: Language,
  describe: DescribeError,
): GradeDocument {
  const answers = results.flatMap((one) => ("error" in one ? [] : { file: one.file, ...one.answer }));
  const refused = results.flatMap((one) => ("error" in one ? describeRefusal(one.file, one.error, describe) : []));
  return { type: "grade", version: 2, language, answers, refused };
}

export const gradeFormats = ["text", "csv", "json"] as const;

export function formatGrades(
  results: readonly GradedFile[],
  format: (typeof gradeFormats)[number],
  style: Style,
  describe: DescribeError,
): string {
  const { language } = style.messages;
  if (format === "json") {
    return `${escapeJsonForTerminal(JSON.stringify(buildGradeDocument(results, language, describe), null, 2))}\n`;
  }
  if (format === "csv") {
    const rows = [
      ["file", "right", "of", "task", "line", "why", "unreadable", "result"],
      ...results.map((one) => toCsvRow(one, describe)),
    ];
    return rows.map((row) => `${formatCsvLine(row.map(escapeControlCharacters))}\r\n`).join("");
  }
  const wording = gradeWordingOf(language);
  return results.flatMap((one) => ("error" in one ? [] : formatText(one, wording, style))).join("\n");
}

/** A file that was not graded keeps its line, so that a teacher misses no student. */
function toCsvRow(result: GradedFile, describe: DescribeError): string[] {
  if ("error" in result) {
    const { file, line = "", why } = describeRefusal(result.file, result.error, describe);
    return [file, "", "", "", String(line), why, "", ""];
  }
  const { right, of, task, mistakes, result: outcome } = result.answer;
  const [{ line = "", why = "" } = {}] = mistakes;
  return [result.file, String(right), String(of), task, String(line), why, String(result.unreadable ?? 0), outcome];
}

function formatText(
  { file, answer, excerpt }: Graded & { readonly file: string },
  wording: GradeWording,
  style: Style,
): string {
  const { grade, blank } = wording;
  const { kind, task, right, of, mistakes } = answer;
  // Neither line is wrapped, so that they can be searched and copied.
  const score = style.chalk.bold(grade.score(escapeControlCharacters(file), right, of, kind));
  const heading = `${score}\n${blank.taskLabel}${escapeControlCharacters(task)}\n`;
  const [mistake] = mistakes;
  if (!mistake) return heading;
  const blocks: Block[] = [{ kind: "line", text: (excerpt ? grade.firstMistake : grade.endsEarly)(mistake.line) }];
  if (excerpt) blocks.push({ kind: "excerpt", lines: excerpt(style.width - 2) });
  blocks.push({ kind: "line", text: mistake.why });
  return `${heading}${renderBlocks(blocks, "text", style)}`;
}
