import type { LogWarning } from "../model/log-record-types.ts";

type Warning = Omit<LogWarning, "file">;
type Kind = LogWarning["kind"];

export class WarningCollector {
  readonly #all: Warning[] = [];
  readonly #onceOnly = new Map<Kind, Warning>();
  /** The first affected line, and the number of affected lines. */
  readonly #counted = new Map<Kind, { readonly line: number; count: number }>();

  add(kind: Kind, line: number | undefined, ...args: LogWarning["args"]): void {
    this.#all.push({ kind, args, ...(line !== undefined && { line }) });
  }

  addOnce(kind: Kind, line: number, ...args: LogWarning["args"]): void {
    if (!this.#onceOnly.has(kind)) this.#onceOnly.set(kind, { kind, line, args });
  }

  count(kind: Kind, line: number): void {
    const known = this.#counted.get(kind);
    if (known) known.count++;
    else this.#counted.set(kind, { line, count: 1 });
  }

  has(kind: Kind): boolean {
    return this.#counted.has(kind);
  }

  /** Warnings about the whole log come first. */
  inOrder(): Warning[] {
    const counted = [...this.#counted].map(([kind, { line, count }]) => ({ kind, line, args: [count] }));
    return [...this.#all, ...this.#onceOnly.values(), ...counted].sort((a, b) => (a.line ?? 0) - (b.line ?? 0));
  }
}
