import { ClosedPipeError, type Io } from "../../app/files/io.ts";
import { BrokenArchiveError } from "../../archives/byte-source.ts";
import type { ErrorCode } from "../../errors/error-codes.ts";
import { formatProblem, InputError, type LocatedError } from "../../errors/input-error.ts";
import { maskFault } from "../../errors/mask-errors.ts";
import type { MessagePart } from "../../errors/message-parts.ts";
import { summarizeErrors } from "../../errors/summarize.ts";
import { phrases } from "../../locales/en/message-parts.ts";
import { formatErrorCode } from "../../locales/format-error.ts";
import { errorMessagesOf } from "../../locales/index.ts";
import type { Language } from "../../locales/languages.ts";
import { translateCommanderError } from "./commander-errors.ts";

/** Exit codes of the contract. */
export const exitCode = { done: 0, negative: 1, badInput: 2, bug: 3, undecided: 4 } as const;

/** A problem with a file; errors that are not the system's, nor of a broken archive, are thrown on. */
export function fileError(file: string, error: unknown): InputError {
  if (error instanceof BrokenArchiveError) return new InputError([{ file, fault: ["brokenArchive"] }]);
  return new InputError([{ file, fault: ["refused", systemReason(error)] }]);
}

/** The same with standard output. */
export function outputError(error: unknown): InputError {
  return new InputError([{ fault: ["notWritten", systemReason(error)] }]);
}

function systemReason(error: unknown): MessagePart {
  const reason = reasonOf(error);
  if (reason === undefined) throw error;
  return reason;
}

/** Why the system refused something; undefined for any other error. */
function reasonOf(error: unknown): MessagePart | undefined {
  if (!(error instanceof Error && "syscall" in error && "code" in error)) return undefined;
  const code = String(error.code);
  if (isNamed(code)) return [code];
  // "ETXTBSY: text file is busy, open '…'"
  return ["system", /^\w+: ([^,]+),/.exec(error.message)?.[1] ?? error.message];
}

type SystemCode = Extract<MessagePart[0], `E${Uppercase<string>}`>;

/** Whether an error of the system has a phrase of its own. */
function isNamed(code: string): code is SystemCode {
  return /^E[A-Z]+$/.test(code) && Object.hasOwn(phrases, code);
}

/** Says what went wrong in a language, a line a problem, and gives the exit code. */
export function reportError(error: unknown, io: Io, language: Language): number {
  if (error instanceof ClosedPipeError) return exitCode.done;
  const texts = errorMessagesOf(language);
  const tell = ({ fault, ...place }: LocatedError) => {
    io.stderr.write(`zk-elect: ${formatProblem({ ...place, message: formatErrorCode(maskFault(fault), texts) })}\n`);
  };
  const faults = faultsOf(error);
  if (faults) {
    for (const fault of summarizeErrors(faults)) tell(fault);
    return faults.length > 0 ? exitCode.badInput : exitCode.done;
  }
  const text = error instanceof Error ? error.message : String(error);
  tell({ fault: ["internalError", text.replace(/\s+/g, " ")] });
  if (io.env["ZK_ELECT_DEBUG"] === "1" && error instanceof Error) io.stderr.write(`${error.stack}\n`);
  return exitCode.bug;
}

/** What the user can mend; undefined for a bug. */
function faultsOf(error: unknown): readonly LocatedError[] | undefined {
  if (error instanceof InputError) return error.faults;
  const reason = reasonOf(error);
  const faults: ErrorCode[] | undefined = reason ? [["cannotWrite", reason]] : translateCommanderError(error);
  return faults?.map((fault) => ({ fault }));
}
