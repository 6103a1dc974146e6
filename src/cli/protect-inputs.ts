import { InputError } from "../core/errors/input-error.ts";
import type { Io } from "../wiring/io.ts";

/** Wraps an `Io` so that it refuses to overwrite any file that the program has read. */
export function protectInputs(io: Io): Io {
  const inputs = new Set<string>();
  let hasReadStdin = false;
  const pathOf = (file: string) => {
    try {
      return io.realPath(file);
    } catch {
      return undefined;
    }
  };
  const trackReads = <T>(read: (file: string) => T) => {
    return (file: string) => {
      const path = pathOf(file);
      if (path !== undefined) inputs.add(path);
      hasReadStdin ||= file === "-";
      return read(file);
    };
  };
  const trackStdin = <Arguments extends unknown[], T>(read: (...given: Arguments) => T) => {
    return (...given: Arguments) => {
      hasReadStdin = true;
      return read(...given);
    };
  };
  const check = (file: string) => {
    const path = pathOf(file);
    const isInput = (path !== undefined && inputs.has(path)) || (hasReadStdin && io.isStdin?.(file));
    if (isInput) throw new InputError([{ file, fault: ["outputIsInput"] }]);
  };
  return {
    ...io,
    stdin: trackStdin(io.stdin),
    stdinBytes: trackStdin(io.stdinBytes),
    readBytes: trackReads(io.readBytes),
    raw: trackReads(io.raw),
    create: (file) => {
      check(file);
      const outputFile = io.create(file);
      const commit = () => {
        try {
          // The program may have read more inputs since it created this file.
          check(file);
        } catch (error) {
          outputFile.discard();
          throw error;
        }
        outputFile.commit();
      };
      return { write: outputFile.write, discard: outputFile.discard, commit };
    },
  };
}
