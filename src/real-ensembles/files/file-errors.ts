import type { ErrorCode, MessagePart } from "../../core/errors/error-codes.ts";
import { InputError } from "../../core/errors/input-error.ts";
import { phrases } from "../../core/errors/messages.en.ts";
import { BrokenArchiveError } from "../archives/byte-stream.ts";

/** Rethrows an error that is not from node:fs, a BrokenArchiveError or an InputError. */
export function fileError(file: string, error: unknown): InputError {
  if (error instanceof InputError) return error;
  if (error instanceof BrokenArchiveError) return new InputError([{ file, fault: ["brokenArchive"] }]);
  return new InputError([{ file, fault: ["refused", systemReason(error)] }]);
}

/** For a failed write to standard output. Rethrows an error that is not from a system call. */
export function outputError(error: unknown): InputError {
  return new InputError([{ fault: ["notWritten", systemReason(error)] }]);
}

function systemReason(error: unknown): MessagePart {
  const reason = systemErrorReason(error);
  if (reason === undefined) throw error;
  return reason;
}

/** Undefined unless the error is from a system call. */
export function systemErrorReason(error: unknown): MessagePart | undefined {
  if (!(error instanceof Error && "syscall" in error && "code" in error)) return undefined;
  const code = String(error.code);
  if (hasTranslation(code)) return [code];
  // The message looks like "ETXTBSY: text file is busy, open '…'".
  return ["system", /^\w+: ([^,]+),/.exec(error.message)?.[1] ?? error.message];
}

type SystemCode = Extract<MessagePart[0], `E${Uppercase<string>}`>;

function hasTranslation(code: string): code is SystemCode {
  return /^E[A-Z]+$/.test(code) && Object.hasOwn(phrases, code);
}

/** zk-elect does not download input, so a URL or `host:port` is an error. */
export function urlErrorCode(name: string): ErrorCode | undefined {
  if (/^(?:https?|ftp):\/\/\S+$/i.test(name)) return ["isAddress", `curl -O ${name}`];
  const [, host, port] = /^(?:zk:\/\/)?([a-z\d][\w.-]*|\[[\da-f:]+\]):(\d{2,5})$/i.exec(name) ?? [];
  return host === undefined ? undefined : ["isAddress", `echo srvr | nc ${host} ${port} > srvr.txt`];
}
