/**
 * The finished lessons, in the browser's storage. The key and the format are released, and must keep working. The value
 * is JSON, such as `{"done":{"majority":{"right":2,"of":3}}}`, with the lesson ids of `learn --json`.
 */
interface Score {
  readonly right: number;
  readonly of: number;
}

/** Keyed by the lesson's id. */
type Scores = Readonly<Record<string, Score>>;

const storageKey = "zk-elect:progress:1";

/** Blocked or damaged storage counts as empty. */
export function loadScores(): Scores {
  try {
    const { done } = JSON.parse(localStorage.getItem(storageKey) ?? "");
    return Object.fromEntries(Object.entries<Score>(done).filter(([, score]) => isValid(score)));
  } catch {
    return {};
  }
}

function isValid(score: Score | null): boolean {
  return score !== null && [score.right, score.of].every((count) => Number.isSafeInteger(count) && count >= 0);
}

/** Reads the storage again, because another tab may have finished a lesson. */
export function saveScore(lessonId: string, score: Score): void {
  try {
    localStorage.setItem(storageKey, JSON.stringify({ done: { ...loadScores(), [lessonId]: score } }));
  } catch {
    // The course also works if the storage is blocked or full.
  }
}

export function forgetScores(): void {
  localStorage.removeItem(storageKey);
}
