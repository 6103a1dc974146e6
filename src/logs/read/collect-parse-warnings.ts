import type { LogWarning } from "../model/log-record-types.ts";

type Warning = Omit<LogWarning, "file">;
type Kind = LogWarning["kind"];

export class WarningCollector {
  readonly #all: Warning[] = [];
  readonly #onceOnly = new Map<Kind, Warning>();
  /** For each kind of warning, the first affected line and the number of affected lines. */
  readonly #counted = new Map<Kind, { readonly line: number; count: number }>();

  /** @param line the 1-based line number, or undefined for a warning about the whole log */
  add(kind: Kind, line: number | undefined, ...args: LogWarning["args"]): void {
    this.#all.push({ kind, args, ...(line !== undefined && { line }) });
  }

  /** Adds a warning unless there is already one of this kind. */
  addOnce(kind: Kind, line: number, ...args: LogWarning["args"]): void {
    if (!this.#onceOnly.has(kind)) this.#onceOnly.set(kind, { kind, line, args });
  }

  count(kind: Kind, line: number): void {
    const known = this.#counted.get(kind);
    if (known) known.count++;
    else this.#counted.set(kind, { line, count: 1 });
  }

  /** Returns whether at least one log line has been counted for this kind of warning. */
  has(kind: Kind): boolean {
    return this.#counted.has(kind);
  }

  /** Returns all warnings in line order, starting with those about the whole log. */
  inOrder(): Warning[] {
    const counted = [...this.#counted].map(([kind, { line, count }]) => ({ kind, line, args: [count] }));
    return [...this.#all, ...this.#onceOnly.values(), ...counted].sort((a, b) => (a.line ?? 0) - (b.line ?? 0));
  }
}
