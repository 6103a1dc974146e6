import type { Io } from "../../app/files/io.ts";
import { heightOf } from "../../render/text-width.ts";

/** The shell's next prompt. That of cmd.exe, like many others, takes two rows. */
const promptHeight = 2;

/**
 * Wraps an `Io` to count what it prints on a terminal. `freeRows` returns how many more rows can be printed before the
 * first one scrolls out of sight.
 */
export function trackFreeRows(io: Io): { readonly io: Io; freeRows(): number } {
  const { stdout, notes } = io;
  const { rows, columns, page } = stdout;
  if (rows === undefined) return { io, freeRows: () => Number.POSITIVE_INFINITY };
  let free = rows - promptHeight;
  const counted =
    <T>(print: (text: string) => T) =>
    (text: string) => {
      if (free > 0) free -= heightOf(text.split("\n", rows).join("\n"), columns);
      return print(text);
    };
  return {
    io: {
      ...io,
      stdout: { ...stdout, write: counted(stdout.write), ...(page && { page: counted(page) }) },
      notes: notes.isTTY ? { ...notes, write: counted(notes.write) } : notes,
    },
    freeRows: () => free,
  };
}
