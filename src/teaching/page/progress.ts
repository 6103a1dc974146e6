/**
 * The learner's progress, in the browser's storage. The key and `done` are released, and must keep working. The value is
 * JSON, such as `{"done":{"majority":{"right":2,"of":3}},"answers":{"vote":[1]}}`, with the lesson ids of `learn --json`.
 */
interface Progress {
  readonly done: Readonly<Record<string, Score>>;
  /** For each unfinished quiz, the index of each choice made so far. */
  readonly answers: Readonly<Record<string, readonly number[]>>;
}

interface Score {
  readonly right: number;
  readonly of: number;
}

const storageKey = "zk-elect:progress:1";

/** Blocked or damaged storage counts as empty. */
export function loadProgress(): Progress {
  try {
    const { done, answers } = JSON.parse(localStorage.getItem(storageKey) ?? "");
    return {
      done: keepValid<Score>(done, (score) => isCount(score?.right) && isCount(score?.of)),
      answers: keepValid<number[]>(
        answers,
        (given) => Array.isArray(given) && given.length > 0 && given.every(isCount),
      ),
    };
  } catch {
    return { done: {}, answers: {} };
  }
}

function keepValid<Value>(stored: Record<string, Value> | undefined, isValid: (value: Value | null) => boolean) {
  return Object.fromEntries(Object.entries(stored ?? {}).filter(([, value]) => isValid(value)));
}

function isCount(value: number | undefined): boolean {
  return value !== undefined && Number.isSafeInteger(value) && value >= 0;
}

/** The score replaces the lesson's answers, so the next visit asks the questions again. */
export function saveScore(lessonId: string, score: Score): void {
  const { done, answers } = loadProgress();
  const { [lessonId]: _, ...otherAnswers } = answers;
  save({ done: { ...done, [lessonId]: score }, answers: otherAnswers });
}

export function saveAnswers(lessonId: string, given: readonly number[]): void {
  const { done, answers } = loadProgress();
  save({ done, answers: { ...answers, [lessonId]: given } });
}

/** The caller must have just read the storage, because another tab may have changed it. */
function save(progress: Progress): void {
  try {
    localStorage.setItem(storageKey, JSON.stringify(progress));
  } catch {
    // The course also works if the storage is blocked or full.
  }
}

export function forgetProgress(): void {
  localStorage.removeItem(storageKey);
}
