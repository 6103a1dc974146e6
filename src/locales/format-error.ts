import type { ErrorCode } from "../errors/error-codes.ts";
import { en } from "./en/errors.ts";
import { type ErrorMessages, formatByCode } from "./shared/error-catalog.ts";

/** What is wrong as one sentence; in English for those who do not ask for a language. */
export function formatErrorCode(fault: ErrorCode, problems: ErrorMessages = en): string {
  return formatByCode(problems, fault);
}
