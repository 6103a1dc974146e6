import type { Io } from "../../app/files/io-interface.ts";

export interface LessonProgress {
  /** The number of the most recently started lesson, or 0. */
  readonly at: number;
  /** The score of each finished lesson, keyed by lesson number. */
  readonly done: Readonly<Record<string, { readonly right: number; readonly of: number }>>;
}

const noProgress: LessonProgress = { at: 0, done: {} };

/** Loads the saved progress. A missing or invalid file counts as no progress. */
export function loadProgress(io: Io): LessonProgress {
  const text = io.loadState();
  if (text === undefined) return noProgress;
  try {
    const { at, done } = JSON.parse(text) as { at?: unknown; done?: unknown };
    if (!isCount(at) || typeof done !== "object" || done === null) return noProgress;
    const lessons = Object.entries(done).filter(([, score]) => isCount(score?.right) && isCount(score?.of));
    return { at, done: Object.fromEntries(lessons) };
  } catch {
    return noProgress;
  }
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && Number(value) >= 0;
}

export function saveProgress(progress: LessonProgress, io: Io): boolean {
  return io.saveState(`${JSON.stringify({ version: 1, ...progress })}\n`);
}
