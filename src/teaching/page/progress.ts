/**
 * The learner's progress, in the browser's storage. The key and the fields are released, and must keep working. The value is
 * JSON, such as `{"done":{"majority":{"right":2,"of":3}},"answers":{"vote":[1]},"steps":{"noMajority":"fail-1@0"}}`.
 */
import { useLayoutEffect, useRef, useState } from "preact/hooks";

export interface Progress {
  /** By the lesson ids of `learn --json`: the score of the last finished quiz. */
  readonly done: Readonly<Record<string, Score>>;
  /** By lesson id: the index of each choice in the latest quiz, finished or not. */
  readonly answers: Readonly<Record<string, readonly number[]>>;
  /** By exercise id: the steps after the learner's last move, as `formatChanges` writes them. */
  readonly steps: Readonly<Record<string, string>>;
  /** By exercise id: the learner's latest steps that solved it. Up to 3.2.0, they were only in `steps`. */
  readonly solutions: Readonly<Record<string, string>>;
}

interface Score {
  readonly right: number;
  readonly of: number;
}

/** New entries. An empty list of answers or steps deletes the old one. */
export type SaveProgress = (added: Partial<Progress>) => void;

const storageKey = "zk-elect:progress:1";
const noProgress: Progress = { done: {}, answers: {}, steps: {}, solutions: {} };

/** WebKit sends no `storage` event to a `file:` page, and a page in the browser's history misses it. */
const storageEvents = ["storage", "focus", "pageshow"];

/**
 * All tabs show the same progress. If the storage is blocked or full, the progress lasts until the page is closed.
 * `onForgotten` is called when another tab has deleted it.
 */
export function useProgress(onForgotten: () => void) {
  const [progress, setProgress] = useState(loadProgress);
  const seenText = useRef(readText());
  const [hasStorageFailed, setStorageFailed] = useState(seenText.current === undefined);
  useLayoutEffect(() => {
    const followStorage = () => {
      const text = readText();
      if (text === seenText.current) return;
      seenText.current = text;
      setProgress(loadProgress());
      if (text === null) onForgotten();
    };
    for (const type of storageEvents) addEventListener(type, followStorage);
    return () => {
      for (const type of storageEvents) removeEventListener(type, followStorage);
    };
  });
  const save: SaveProgress = (added) => {
    const hasMissedChange = readText() !== seenText.current;
    setProgress(addTo(hasMissedChange ? loadProgress() : progress, added));
    if (!saveProgress(added)) setStorageFailed(true);
    seenText.current = readText();
  };
  const forget = () => {
    setProgress(noProgress);
    tryStorage(() => localStorage.removeItem(storageKey));
    seenText.current = readText();
  };
  return { progress, hasStorageFailed, save, forget };
}

/** Blocked or damaged storage counts as empty. */
export function loadProgress(): Progress {
  return tryStorage(() => keepValidEntries(JSON.parse(readText() ?? ""))) ?? noProgress;
}

/** Returns false if the storage is blocked or full. */
export function saveProgress(added: Partial<Progress>): boolean {
  try {
    localStorage.setItem(storageKey, JSON.stringify(addTo(loadProgress(), added)));
    return true;
  } catch {
    return false;
  }
}

/** A text that outlives a reload. If the storage is blocked or full, it lasts until then. */
export function useStoredText(storage: "localStorage" | "sessionStorage", key: string) {
  const [text, setText] = useState(() => tryStorage(() => window[storage].getItem(key)) ?? undefined);
  const store = (next: string) => {
    setText(next);
    tryStorage(() => window[storage].setItem(key, next));
  };
  return [text, store] as const;
}

/** Null if nothing is stored, and undefined if the storage is blocked. */
function readText(): string | null | undefined {
  return tryStorage(() => localStorage.getItem(storageKey));
}

function tryStorage<Result>(use: () => Result): Result | undefined {
  try {
    return use();
  } catch {
    return undefined;
  }
}

function addTo({ done, answers, steps, solutions }: Progress, added: Partial<Progress>): Progress {
  return keepValidEntries({
    done: { ...done, ...added.done },
    answers: { ...answers, ...added.answers },
    steps: { ...steps, ...added.steps },
    solutions: { ...solutions, ...added.solutions },
  });
}

function keepValidEntries({ done, answers, steps, solutions }: Partial<Progress>): Progress {
  return {
    done: keepValid(done, (score) => isCount(score?.right) && isCount(score?.of)),
    answers: keepValid(answers, (given) => Array.isArray(given) && given.length > 0 && given.every(isCount)),
    steps: keepValid(steps, isSteps),
    solutions: keepValid(solutions, isSteps),
  };
}

function keepValid<Value>(stored: Record<string, Value> | undefined, isValid: (value: Value | null) => boolean) {
  return Object.fromEntries(Object.entries(stored ?? {}).filter(([, value]) => isValid(value)));
}

function isSteps(changes: string | null): boolean {
  return typeof changes === "string" && /^[\w@,-]+$/.test(changes);
}

function isCount(value: number | undefined): boolean {
  return value !== undefined && Number.isSafeInteger(value) && value >= 0;
}
