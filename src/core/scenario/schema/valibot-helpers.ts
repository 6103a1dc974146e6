import * as v from "valibot";
import type { ErrorCode, MessagePart } from "../../errors/error-codes.ts";
import { describeValue } from "../../errors/quote-value.ts";
import { isMapping } from "../../formats/object-type-guards.ts";
import { maxMs, maxSid } from "../model/limits.ts";

type Schema = v.GenericSchema;

/** Gives a value two schemas: `documented` for the JSON Schema, and the chosen one for validation. */
export function dualSchema<Documented extends Schema>(documented: Documented, choose: (input: unknown) => Schema) {
  // `input` is undefined while the JSON Schema is generated.
  return v.lazy<Documented>((input) => (input === undefined ? documented : (choose(input) as Documented)));
}

/** Stores the code as JSON, because valibot's messages must be strings. */
export function issueMessage<Issue>(fault: (issue: Issue) => ErrorCode): (issue: Issue) => string {
  return (issue) => JSON.stringify(fault(issue));
}

export function errorCodeOfIssue(issue: v.BaseIssue<unknown>): ErrorCode {
  return JSON.parse(issue.message) as ErrorCode;
}

export function reject(fault: (input: unknown) => ErrorCode): Schema {
  return v.custom<never>(
    () => false,
    issueMessage((issue) => fault(issue.input)),
  );
}

export function expectedMessage(what: MessagePart) {
  return issueMessage((issue: { input: unknown }) => ["expected", what, describeValue(issue.input)]);
}

/** Allows only the fields in `entries`. `required` describes each mandatory one, for the error that it is missing. */
export function objectSchema<Entries extends v.ObjectEntries>(
  what: MessagePart,
  entries: Entries,
  required: Partial<Record<keyof Entries, MessagePart>> = {},
) {
  // valibot's strictObject reports only the first unknown field. The message lists the valid names.
  const unknownField = v.never(
    Object.keys(entries)
      .filter((name) => !name.startsWith("$"))
      .join(" "),
  );
  const missing = issueMessage((issue: v.BaseIssue<unknown>) => {
    const key = String(issue.path?.[0]?.key);
    return ["missingField", required[key] ?? ["value"]];
  });
  const shape = v.objectWithRest(entries, unknownField, missing);
  const notAnObject = reject((input) => ["expected", what, describeValue(input)]);
  return dualSchema(v.strictObject(entries), (input) => {
    if (!isMapping(input)) return notAnObject;
    const skipped = skippedByValibot.filter((name) => Object.hasOwn(input, name));
    if (skipped.length === 0) return shape;
    const rejected = Object.fromEntries(skipped.map((name) => [name, unknownField]));
    return v.objectWithRest({ ...entries, ...rejected }, unknownField, missing);
  });
}

/** `objectWithRest` ignores unknown fields with these names, unless its entries list them. */
const skippedByValibot = ["__proto__", "constructor", "prototype"];

type RangePhrase = "integer" | "sid" | "sidOrNull" | "serverCount" | "transactions" | "milliseconds" | "ticks";

export function integer(min: number, max: number, what: RangePhrase = "integer") {
  const message = expectedMessage([what, min, max]);
  return v.pipe(v.number(message), v.integer(message), v.minValue(min, message), v.maxValue(max, message));
}

export const sid = integer(0, maxSid, "sid");
export const ms = integer(0, maxMs, "milliseconds");

export function listSchema<Item extends Schema>(item: Item, what: MessagePart, max: number, min = 1) {
  return v.pipe(
    v.array(item, expectedMessage(what)),
    v.minLength(min, expectedMessage(what)),
    v.maxLength(
      max,
      issueMessage((issue: { input: unknown[] }) => ["tooManyItems", max, issue.input.length]),
    ),
  );
}

export function required<S extends Schema>(schema: S, description: string) {
  return v.pipe(schema, v.description(description));
}

export function optional<S extends Schema>(schema: S, description: string) {
  return v.exactOptional(v.pipe(schema, v.description(description)));
}
