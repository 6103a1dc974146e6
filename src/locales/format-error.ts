import type { Fault } from "../errors/error-codes.ts";
import { en } from "./en/errors.ts";
import { type Problems, textOf } from "./shared/error-catalog.ts";

/** What is wrong as one sentence; in English for those who do not ask for a language. */
export function worded(fault: Fault, problems: Problems = en): string {
  return textOf(problems, fault);
}
