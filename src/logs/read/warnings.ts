import type { LogWarning } from "../model/record.ts";

type Oddity = Omit<LogWarning, "file">;
type Kind = LogWarning["kind"];

/** What is odd about one log, until it has been read. */
export class WarningCollector {
  readonly #all: Oddity[] = [];
  /** Of the kinds that are told once for each log. */
  readonly #firsts = new Map<Kind, Oddity>();
  /** Of the kinds that are told with how many there are: the first line, and that. */
  readonly #counted = new Map<Kind, { readonly line: number; count: number }>();

  /** @param line 1-based; undefined for what is about the whole log */
  add(kind: Kind, line: number | undefined, ...args: LogWarning["args"]): void {
    this.#all.push({ kind, args, ...(line !== undefined && { line }) });
  }

  /** Adds it if there is none of that kind yet. */
  first(kind: Kind, line: number, ...args: LogWarning["args"]): void {
    if (!this.#firsts.has(kind)) this.#firsts.set(kind, { kind, line, args });
  }

  count(kind: Kind, line: number): void {
    const known = this.#counted.get(kind);
    if (known) known.count++;
    else this.#counted.set(kind, { line, count: 1 });
  }

  /** Whether lines of that kind were counted. */
  has(kind: Kind): boolean {
    return this.#counted.has(kind);
  }

  /** All of them in the order of their lines, after those about the whole log. */
  inOrder(): Oddity[] {
    const counted = [...this.#counted].map(([kind, { line, count }]) => ({ kind, line, args: [count] }));
    return [...this.#all, ...this.#firsts.values(), ...counted].sort((a, b) => (a.line ?? 0) - (b.line ?? 0));
  }
}
