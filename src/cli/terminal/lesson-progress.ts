import { lessonIds } from "../../teaching/learn/lessons.ts";
import type { Io } from "../../wiring/io.ts";

export interface LessonProgress {
  /** The number of the most recently started lesson, or 0. */
  readonly at: number;
  /** The score of each finished lesson, keyed by lesson number. */
  readonly done: Readonly<Record<string, { readonly right: number; readonly of: number }>>;
}

export const noProgress: LessonProgress = { at: 0, done: {} };

/** The order of the lessons in 0.3.0, the last version that saved only numbers. Never change it. */
const idsOfOldFiles = [
  "majority",
  "vote",
  "rounds",
  "start",
  "epoch",
  "wait",
  "return",
  "serving",
  "writes",
  "pause",
  "java",
  "others",
  "logs",
  "live",
  "guarantee",
];

/** Returns today's number of a saved lesson, or 0 if this version does not have the lesson. */
function currentNumber(savedNumber: number, savedId: unknown): number {
  const ids: readonly unknown[] = lessonIds;
  return ids.indexOf(savedId ?? idsOfOldFiles[savedNumber - 1]) + 1;
}

/** If the file is damaged, `progress` has the scores that can still be read. */
export function loadProgress(io: Io): { readonly progress: LessonProgress; readonly isDamaged: boolean } {
  const text = io.loadState();
  if (text === undefined) return { progress: noProgress, isDamaged: false };
  const unreadable = { progress: noProgress, isDamaged: true };
  try {
    const { at, atId, done } = JSON.parse(text) as { at?: unknown; atId?: unknown; done?: unknown };
    if (!isCount(at) || typeof done !== "object" || done === null) return unreadable;
    const scores = Object.entries(done).filter(([, score]) => isCount(score?.right) && isCount(score?.of));
    const lessons = scores.flatMap(([saved, { id, right, of }]) => {
      const number = currentNumber(Number(saved), id);
      return number > 0 ? [[number, { right, of }]] : [];
    });
    const progress = { at: currentNumber(at, atId), done: Object.fromEntries(lessons) };
    return { progress, isDamaged: scores.length < Object.keys(done).length };
  } catch {
    return unreadable;
  }
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && Number(value) >= 0;
}

export function addProgress({ done }: LessonProgress, added: LessonProgress): LessonProgress {
  return { at: added.at, done: { ...done, ...added.done } };
}

/**
 * Adds to what is stored now, because `learn` may have run in another terminal meanwhile. Each lesson's id is saved next
 * to its number. Versions up to 0.3.0 read only the numbers. A damaged file is never overwritten.
 */
export function saveProgress(added: LessonProgress, io: Io): boolean {
  const { progress, isDamaged } = loadProgress(io);
  if (isDamaged) return false;
  const { at, done } = addProgress(progress, added);
  const named = Object.entries(done).map(([number, score]) => [
    number,
    { id: lessonIds[Number(number) - 1], ...score },
  ]);
  return io.saveState(
    `${JSON.stringify({ version: 1, at, atId: lessonIds[at - 1], done: Object.fromEntries(named) })}\n`,
  );
}
