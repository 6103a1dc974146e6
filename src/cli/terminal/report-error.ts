import { systemErrorReason } from "../../app/files/file-errors.ts";
import { ClosedPipeError, type Io } from "../../app/files/io.ts";
import type { ErrorCode } from "../../errors/error-codes.ts";
import { InputError, type LocatedError } from "../../errors/input-error.ts";
import { maskFault } from "../../errors/mask-errors.ts";
import { summarizeErrors } from "../../errors/summarize-errors.ts";
import type { Language } from "../../messages/languages.ts";
import { translateCommanderError } from "../usage/commander-errors.ts";
import { formatLocatedError } from "./print-warnings.ts";

/** The documented exit codes. Scripts depend on them, so they must not change. */
export const exitCode = { done: 0, negative: 1, badInput: 2, bug: 3, undecided: 4 } as const;

export function reportError(error: unknown, io: Io, language: Language): number {
  if (error instanceof ClosedPipeError) return exitCode.done;
  const print = ({ fault, ...place }: LocatedError) => {
    io.stderr.write(`zk-elect: ${formatLocatedError({ ...place, fault: maskFault(fault) }, language)}\n`);
  };
  const faults = faultsOf(error);
  if (faults) {
    for (const fault of summarizeErrors(faults)) print(fault);
    return faults.length > 0 ? exitCode.badInput : exitCode.done;
  }
  const text = error instanceof Error ? error.message : String(error);
  print({ fault: ["internalError", text.replace(/\s+/g, " ")] });
  if (io.env["ZK_ELECT_DEBUG"] === "1" && error instanceof Error) io.stderr.write(`${error.stack}\n`);
  return exitCode.bug;
}

/** Returns the problems that the user can fix, or undefined if the error is a bug. */
function faultsOf(error: unknown): readonly LocatedError[] | undefined {
  if (error instanceof InputError) return error.faults;
  const reason = systemErrorReason(error);
  const faults: ErrorCode[] | undefined = reason ? [["cannotWrite", reason]] : translateCommanderError(error);
  return faults?.map((fault) => ({ fault }));
}
