import * as v from "valibot";
import type { ErrorCode, MessagePart } from "../../errors/error-codes.ts";
import { TraceError } from "../../errors/input-error.ts";
import { describeValue } from "../../errors/quote-value.ts";
import { isJsonTooDeep, maxDepth } from "../../text/limit-json-nesting.ts";
import { maskSecrets, maskSecretsIn } from "../../text/mask-secrets.ts";
import type { StepEvent, TraceLine } from "../format/events.ts";
import type { LineSchema } from "../format/schema.ts";
import { findStepKinds } from "../parse-step.ts";
import type { FastValidator } from "./fast-validator.ts";
import type { JsonFragment } from "./json-stream.ts";

export class LineParser {
  readonly #schemas: ReadonlyMap<string, LineSchema>;
  #fastValidators: ReadonlyMap<string, FastValidator> = new Map();

  constructor(schemas: ReadonlyMap<string, LineSchema>) {
    this.#schemas = schemas;
  }

  async enableFastValidation(): Promise<void> {
    if (this.#fastValidators.size > 0) return;
    const { createFastValidator } = await import("./fast-validator.ts");
    this.#fastValidators = new Map([...this.#schemas].map(([type, schema]) => [type, createFastValidator(schema)]));
  }

  /**
   * Returns undefined for an unknown type, which a newer zk-elect may have written.
   * @param mayBeTruncated if true, invalid JSON is reported as a truncated trace
   */
  parse(fragment: JsonFragment, mayBeTruncated: boolean): TraceLine | undefined {
    const value = parseJson(fragment, mayBeTruncated);
    const type = typeof value === "object" && value !== null && "type" in value ? value.type : undefined;
    if (typeof type !== "string") throw new TraceError(fragment.line, "type", ["noType"]);
    const schema = this.#schemas.get(type);
    if (!schema) return undefined;
    const line = this.#validate(type, schema, value, fragment);
    if (line.type === "step") refuseSeveralActions(line, fragment.line);
    return maskInput(line);
  }

  #validate(type: string, schema: LineSchema, value: unknown, { text, line }: JsonFragment): TraceLine {
    const check = this.#fastValidators.get(type);
    if (!check) return validate(schema, value, line);
    // Only `validate` gives error details. It needs the JSON parsed again, because `check` may have changed `value`.
    return (check(value) as TraceLine | undefined) ?? validate(schema, JSON.parse(text), line);
  }
}

/** No version writes such a step, so it was edited by hand. */
function refuseSeveralActions({ action }: StepEvent, line: number): void {
  const kinds = findStepKinds(action);
  if (kinds.length > 1) throw new TraceError(line, "action", ["severalActions", kinds]);
}

/** Earlier versions wrote secrets unmasked into the title, the source, and `detail`, which quotes a server's log. */
function maskInput(line: TraceLine): TraceLine {
  if (line.type === "trace") return { ...line, cluster: maskSecretsIn(line.cluster) };
  return line.type === "state" && typeof line.detail === "string"
    ? { ...line, detail: maskSecrets(line.detail) }
    : line;
}

function parseJson({ text, line }: JsonFragment, mayBeTruncated: boolean): unknown {
  if (isJsonTooDeep(text)) throw new TraceError(line, "", ["deepJson", maxDepth]);
  try {
    return JSON.parse(text);
  } catch {
    throw new TraceError(line, "", ["cutLine"], mayBeTruncated);
  }
}

function validate(schema: LineSchema, value: unknown, line: number): TraceLine {
  const { output, issues } = v.safeParse(schema, value, { abortEarly: true });
  if (issues) throw new TraceError(line, fieldPath(issues[0]), toErrorCode(issues[0]));
  return restoreFieldOrder(output, value) as TraceLine;
}

/** valibot puts the known fields first. */
function restoreFieldOrder(validated: unknown, original: unknown): unknown {
  if (validated === original || typeof validated !== "object" || validated === null) return validated;
  const validatedFields = validated as Record<string, unknown>;
  const originalFields = original as Record<string, unknown>;
  if (Array.isArray(validated)) return validated.map((item, at) => restoreFieldOrder(item, originalFields[at]));
  const keys = Object.keys(originalFields).filter((key) => Object.hasOwn(validatedFields, key));
  return Object.fromEntries(keys.map((key) => [key, restoreFieldOrder(validatedFields[key], originalFields[key])]));
}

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
