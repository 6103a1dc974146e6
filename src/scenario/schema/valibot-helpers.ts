/** Helpers for building the scenario schema with the validation library valibot. */
import * as v from "valibot";
import type { ErrorCode, MessagePart } from "../../errors/error-codes.ts";
import { describeValue } from "../../errors/quote-value.ts";
import { isMapping } from "../../formats/object-type-guards.ts";
import { maxMs, maxSid } from "../model/limits.ts";

type Schema = v.GenericSchema;

/**
 * Gives a value two schemas: one for the exported JSON Schema, and one for validation.
 *
 * @param documented the schema to export
 * @param choose picks the schema to validate an input against
 */
export function dualSchema<Documented extends Schema>(documented: Documented, choose: (input: unknown) => Schema) {
  // `input` is undefined when the JSON Schema is being generated. Return the `documented` schema in that case.
  return v.lazy<Documented>((input) => (input === undefined ? documented : (choose(input) as Documented)));
}

/** Builds a valibot error message from an error code. The code is stored as JSON, because messages must be strings. */
export function issueMessage<Issue>(fault: (issue: Issue) => ErrorCode): (issue: Issue) => string {
  return (issue) => JSON.stringify(fault(issue));
}

/** Decodes the error code that `issueMessage` stored in an issue's message. */
export function errorCodeOfIssue(issue: v.BaseIssue<unknown>): ErrorCode {
  return JSON.parse(issue.message) as ErrorCode;
}

/** Returns a schema that rejects every input with the given error. */
export function reject(fault: (input: unknown) => ErrorCode): Schema {
  return v.custom<never>(
    () => false,
    issueMessage((issue) => fault(issue.input)),
  );
}

/** Returns a valibot message function for errors like "expected an integer from 0 to 10, found …". */
export function expectedMessage(what: MessagePart) {
  return issueMessage((issue: { input: unknown }) => ["expected", what, describeValue(issue.input)]);
}

/**
 * Returns a schema for an object that allows only the fields in `entries`.
 *
 * @param required describes each mandatory field, for the error that says it is missing
 */
export function objectSchema<Entries extends v.ObjectEntries>(
  what: MessagePart,
  entries: Entries,
  required: Partial<Record<keyof Entries, MessagePart>> = {},
) {
  // Rejects each unknown field, because valibot's strictObject reports only the first. The message lists valid names.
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

/** Returns a schema for an integer from `min` to `max`. `what` selects the noun in the error message. */
export function integer(min: number, max: number, what: RangePhrase = "integer") {
  const message = expectedMessage([what, min, max]);
  return v.pipe(v.number(message), v.integer(message), v.minValue(min, message), v.maxValue(max, message));
}

export const sid = integer(0, maxSid, "sid");
export const ms = integer(0, maxMs, "milliseconds");

/** Returns a schema for a list of `min` to `max` items. `what` describes the list in error messages. */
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
