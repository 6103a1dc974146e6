import type { LogEnd } from "../read/log-end-reader.ts";
import type { LogSource } from "../read/read-log.ts";

/** When each server last logged anything. Its records may end much earlier, because most lines give none. */
export class LastLines {
  /** By file and sid. Has only the files that were read to their end. */
  readonly #times = new Map<string, Map<number | undefined, number>>();

  watch(source: LogSource): LogSource {
    // A pipe may be live. Asking for its end would hold back its latest lines.
    if (!source.canReread && !source.onEnd) return source;
    const onEnd = (end: LogEnd) => {
      this.#times.set(source.file, new Map(end.entries.map(({ sid, ms }) => [sid, ms])));
      source.onEnd?.(end);
    };
    return { ...source, onEnd };
  }

  /** By the server's own clock. -Infinity if none of its files has ended, as with a pipe. */
  timeOf(sid: number, files: readonly string[]): number {
    return Math.max(...files.flatMap((file) => this.#times.get(file)?.get(sid) ?? []));
  }
}
