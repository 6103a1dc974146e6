import type { Language } from "../../core/messages/languages.ts";
import type { TableParts } from "../../core/render/table-parts.ts";
import type { StepFlag } from "../../core/scenario/flags/parse-flags.ts";
import { promptMessagesOf } from "../translations.ts";
import { type Key, parseKey } from "./keys.ts";
import type { Screen } from "./screen.ts";
import { takeTypedSteps } from "./typed-steps.ts";

export interface PlayedRun {
  readonly parts: TableParts;
  readonly serverCount: number;
  /** A step that could come next. */
  readonly example: string;
  /** Repeats the run. Only a run with added steps has it. */
  readonly command?: string;
  /** Undefined if the scenario cannot be read again. */
  readonly addSteps: ((steps: readonly StepFlag[]) => Promise<PlayedRun>) | undefined;
}

interface Position {
  readonly run: PlayedRun;
  /** The number of rows in view. The result follows the last row, and after that the user has left. */
  readonly shown: number | "result" | "left";
  /** Where the user added this run's last step. */
  readonly previous?: Position;
}

/** Shows an election table one row at a time, and then the result. Returns the run with the steps that were added. */
export async function stepThroughTable(first: PlayedRun, screen: Screen, language: Language): Promise<PlayedRun> {
  let position: Position = { run: first, shown: 0 };
  for (;;) {
    const { run, shown } = position;
    if (typeof shown === "number") await screen.print(renderFrame(run.parts, shown, screen));
    else await showResult(position, screen);
    if (shown === "result" && !run.addSteps) return run;
    const next = await askForPosition(position, screen, language);
    if (!next || next.shown === "left") return run;
    screen.erase();
    position = next;
  }
}

function askForPosition(position: Position, screen: Screen, language: Language): Promise<Position | undefined> {
  const { run, shown, previous } = position;
  const { play, nothingToUndo } = promptMessagesOf(language);
  const prompt = typeof shown === "number" ? play.row(shown, run.parts.rows.length) : play.end(run.example);
  const addSteps = async (steps: readonly StepFlag[]): Promise<Position | string> =>
    run.addSteps ? { run: await run.addSteps(steps), shown: "result", previous: position } : play.fromPipe;
  return screen.askUntilDone<Position>(prompt, async (line) => {
    const key = parseKey(line);
    if (key === "undo") return previous ?? nothingToUndo;
    return moveInTable(position, key, line) ?? (await takeTypedSteps(line, addSteps, language, run)) ?? play.usage;
  });
}

function moveInTable(position: Position, key: Key | undefined, line: string): Position | undefined {
  const { run, shown } = position;
  const total = run.parts.rows.length;
  const isAtRow = typeof shown === "number";
  if (/^\d+$/.test(line)) return { ...position, shown: Math.min(Number(line), total) };
  if (key === "back") return { ...position, shown: isAtRow ? Math.max(0, shown - 1) : total };
  if (key !== "enter" && key !== "next") return undefined;
  if (!isAtRow) return { ...position, shown: "left" };
  return { ...position, shown: shown < total ? shown + 1 : "result" };
}

async function showResult({ run: { parts }, previous }: Position, screen: Screen): Promise<void> {
  const total = parts.rows.length;
  const result = `\n${parts.headline}${parts.footer}`;
  if (previous) {
    // Old rows make room for the result, but only those that the user has seen.
    const seen = typeof previous.shown === "number" ? previous.shown : countOldRows(parts, previous.run.parts);
    await screen.print(renderFrame(parts, total, screen, seen, result));
  } else await screen.print(renderFrame(parts, total, screen));
  await screen.printParagraphs(result);
}

/** A long table hides earlier steps, so it may have fewer rows than before. */
function countOldRows(grown: TableParts, old: TableParts): number {
  return Math.min(old.rows.length, grown.rows.length - 1);
}

/**
 * Renders the first `shown` rows of the election table, with room for the text `below`. If the screen is too small, the
 * legend is left out first, and then up to `seen` of the oldest rows.
 */
function renderFrame(parts: TableParts, shown: number, screen: Screen, seen = shown - 1, below = ""): string {
  const { legend, abbreviations, columnHeadings, rows } = parts;
  // Keep one line free, because pressing Enter adds a line. Otherwise the top of the table would scroll away and could
  // not be erased.
  const fits = (frame: string) => screen.heightOf(frame + below) < screen.capacity;
  const from = (first: number) => columnHeadings + rows.slice(first, shown).join("");
  const withLegend = `${legend}\n${abbreviations}${from(0)}`;
  if (fits(withLegend)) return withLegend;
  let first = Math.max(0, Math.min(seen, shown - screen.capacity));
  while (first < seen && !fits(from(first))) first++;
  return from(first);
}
