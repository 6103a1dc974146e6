import { formatByCode } from "../errors/error-catalog.ts";
import type { ErrorCode, ErrorMessages } from "../errors/error-codes.ts";
import { messages as en } from "../errors/messages.en.ts";

const english = /* @__PURE__ */ en();

/** Formats an error code as a message, in English unless another catalogue is given. */
export function formatErrorCode(fault: ErrorCode, messages: ErrorMessages = english): string {
  return formatByCode(messages, fault);
}
