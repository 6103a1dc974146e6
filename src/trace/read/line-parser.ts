import * as v from "valibot";
import type { ErrorCode } from "../../errors/error-codes.ts";
import type { MessagePart } from "../../errors/error-message-fragments.ts";
import { describeValue } from "../../errors/quote-value.ts";
import { TraceError } from "../../errors/trace-error.ts";
import { isJsonTooDeep, maxDepth } from "../../text/json-depth.ts";
import { maskSecrets } from "../../text/mask-secrets.ts";
import type { TraceLine } from "../format/events.ts";
import type { LineSchema } from "../format/schema.ts";
import type { FastValidator } from "./fast-validator.ts";
import type { JsonFragment } from "./split-json.ts";

/** Parses trace lines and validates each against the schema for its type. */
export class LineParser {
  readonly #schemas: ReadonlyMap<string, LineSchema>;
  #checks: ReadonlyMap<string, FastValidator> = new Map();

  constructor(schemas: ReadonlyMap<string, LineSchema>) {
    this.#schemas = schemas;
  }

  /** Builds the fast validators. This takes a few ms, and halves the time per line. */
  async enableFastValidation(): Promise<void> {
    if (this.#checks.size > 0) return;
    const { createFastValidator } = await import("./fast-validator.ts");
    this.#checks = new Map([...this.#schemas].map(([type, schema]) => [type, createFastValidator(schema)]));
  }

  /**
   * Parses and validates one line.
   *
   * @param mayBeCut if true, invalid JSON is reported as a truncated trace
   * @returns undefined if the line's type is unknown; a newer zk-elect may have written it
   * @throws TraceError if the line is invalid
   */
  parse(piece: JsonFragment, mayBeCut: boolean): TraceLine | undefined {
    const value = parseJson(piece, mayBeCut);
    const type = typeof value === "object" && value !== null && "type" in value ? value.type : undefined;
    if (typeof type !== "string") throw new TraceError(piece.line, "type", ["noType"]);
    const schema = this.#schemas.get(type);
    if (!schema) return undefined;
    const check = this.#checks.get(type);
    if (!check) return maskDetail(validate(schema, value, piece.line));
    // The fast check may have modified the value before giving up, so parse the text again.
    return maskDetail((check(value) as TraceLine | undefined) ?? validate(schema, JSON.parse(piece.text), piece.line));
  }
}

/**
 * Masks secrets in an event's `detail` field, which quotes a server's log. Traces written by earlier versions of
 * zk-elect may contain unmasked secrets there.
 */
function maskDetail(line: TraceLine): TraceLine {
  return line.type === "state" && typeof line.detail === "string"
    ? { ...line, detail: maskSecrets(line.detail) }
    : line;
}

function parseJson({ text, line }: JsonFragment, mayBeCut: boolean): unknown {
  if (isJsonTooDeep(text)) throw new TraceError(line, "", ["deepJson", maxDepth]);
  try {
    return JSON.parse(text);
  } catch {
    throw new TraceError(line, "", ["cutLine"], mayBeCut);
  }
}

function validate(schema: LineSchema, value: unknown, line: number): TraceLine {
  const { output, issues } = v.safeParse(schema, value, { abortEarly: true });
  if (issues) throw new TraceError(line, fieldPath(issues[0]), toErrorCode(issues[0]));
  return restoreFieldOrder(output, value) as TraceLine;
}

/** Restores the original field order of a validated value, because valibot puts the known fields first. */
function restoreFieldOrder(read: unknown, written: unknown): unknown {
  if (read === written || typeof read !== "object" || read === null) return read;
  const [made, before] = [read as Record<string, unknown>, written as Record<string, unknown>];
  if (Array.isArray(read)) return read.map((item, at) => restoreFieldOrder(item, before[at]));
  const keys = Object.keys(before).filter((key) => Object.hasOwn(made, key));
  return Object.fromEntries(keys.map((key) => [key, restoreFieldOrder(made[key], before[key])]));
}

/** Formats the location of a validation error, such as `cluster.servers[0].zxid`. */
function fieldPath(issue: v.BaseIssue<unknown>): string {
  const keys = (issue.path ?? []).map(({ key }) => (typeof key === "number" ? `[${key}]` : `.${key}`));
  return keys.join("").replace(/^\./, "");
}

function toErrorCode(issue: v.BaseIssue<unknown>): ErrorCode {
  if (issue.input === undefined) return ["missing"];
  const { input, received } = issue;
  return ["expected", expected(issue), typeof input === "string" ? describeValue(input) : ["json", received]];
}

function expected(issue: v.BaseIssue<unknown>): MessagePart {
  switch (issue.type) {
    case "regex":
      return ["hexZxid"];
    case "safe_integer":
      return ["anyInteger"];
    case "min_value":
      return ["fromZero"];
    default:
      return ["json", issue.expected ?? issue.message];
  }
}
