import type { ErrorCode } from "../errors/error-codes.ts";
import { en } from "./en/errors.ts";
import { type ErrorMessages, formatByCode } from "./message-helpers/error-message-types.ts";

/** Formats an error code as a message, in English unless another catalogue is given. */
export function formatErrorCode(fault: ErrorCode, messages: ErrorMessages = en): string {
  return formatByCode(messages, fault);
}
