import type { Io } from "../../app/files/io.ts";

/** How far somebody has come with the lessons. */
export interface LessonProgress {
  /** The lesson that was begun last. */
  readonly at: number;
  /** By lesson: how it went. */
  readonly done: Readonly<Record<string, { readonly right: number; readonly of: number }>>;
}

const none: LessonProgress = { at: 0, done: {} };

/** What was saved; what cannot be understood counts as nothing. */
export function loadProgress(io: Io): LessonProgress {
  const text = io.recall();
  if (text === undefined) return none;
  try {
    const { at, done } = JSON.parse(text) as { at?: unknown; done?: unknown };
    if (!isCount(at) || typeof done !== "object" || done === null) return none;
    const lessons = Object.entries(done).filter(([, score]) => isCount(score?.right) && isCount(score?.of));
    return { at, done: Object.fromEntries(lessons) };
  } catch {
    return none;
  }
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && Number(value) >= 0;
}

/** @returns whether it could be saved */
export function saveProgress(progress: LessonProgress, io: Io): boolean {
  return io.remember(`${JSON.stringify({ version: 1, ...progress })}\n`);
}
