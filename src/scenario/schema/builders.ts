/**
 * The building blocks of the schema. Each has two faces: the one that JSON Schema is made from, and the one that runs,
 * which looks at the input first, so that the message is about what the user meant and not about a union.
 */
import * as v from "valibot";
import type { ErrorCode } from "../../errors/error-codes.ts";
import type { MessagePart } from "../../errors/message-parts.ts";
import { describeValue } from "../../errors/quote.ts";
import { isMapping } from "../../parsers/plain-data.ts";
import { maxMs, maxSid } from "../model/limits.ts";

type Schema = v.GenericSchema;

/** Documented as one schema, checked by the one that `choose` picks for an input. */
export function either<Documented extends Schema>(documented: Documented, choose: (input: unknown) => Schema) {
  // JSON Schema conversion calls the getter with undefined, which no JSON or YAML value is.
  return v.lazy<Documented>((input) => (input === undefined ? documented : (choose(input) as Documented)));
}

/** A fault as a message function of valibot, whose messages are texts. */
export function issueMessage<Issue>(fault: (issue: Issue) => ErrorCode): (issue: Issue) => string {
  return (issue) => JSON.stringify(fault(issue));
}

/** What `saying` has put into an issue's message. */
export function errorCodeOfIssue(issue: v.BaseIssue<unknown>): ErrorCode {
  return JSON.parse(issue.message) as ErrorCode;
}

/** Accepts nothing. */
export function reject(fault: (input: unknown) => ErrorCode): Schema {
  return v.custom<never>(
    () => false,
    issueMessage((issue) => fault(issue.input)),
  );
}

/** "expected an integer from 0 to 10, found …", as a message function of valibot. */
export function expectedMessage(what: MessagePart) {
  return issueMessage((issue: { input: unknown }) => ["expected", what, describeValue(issue.input)]);
}

/**
 * An object with these fields and no others. A field that must be there is named in `required`, with what it is
 * expected to be.
 */
export function objectSchema<Entries extends v.ObjectEntries>(
  what: MessagePart,
  entries: Entries,
  required: Partial<Record<keyof Entries, MessagePart>> = {},
) {
  // strictObject would stop at the first unknown field. A field's name is not known where the message is made, so
  // the message carries the known names to `check-shape.ts`, which names the fault.
  const known = v.never(
    Object.keys(entries)
      .filter((name) => !name.startsWith("$"))
      .join(" "),
  );
  const missing = issueMessage((issue: v.BaseIssue<unknown>) => {
    const key = String(issue.path?.[0]?.key);
    return ["missingField", required[key] ?? ["value"]];
  });
  const shape = v.objectWithRest(entries, known, missing);
  const other = reject((input) => ["expected", what, describeValue(input)]);
  return either(v.strictObject(entries), (input) => (isMapping(input) ? shape : other));
}

type RangePhrase = "integer" | "sid" | "sidOrNull" | "serverCount" | "transactions" | "milliseconds" | "ticks";

/** An integer from `min` to `max`; `what` is what it counts or names. */
export function integer(min: number, max: number, what: RangePhrase = "integer") {
  const message = expectedMessage([what, min, max]);
  return v.pipe(v.number(message), v.integer(message), v.minValue(min, message), v.maxValue(max, message));
}

export const sid = integer(0, maxSid, "sid");
export const ms = integer(0, maxMs, "milliseconds");

/** A list of one to `max` items, or of none where `min` allows it; `what` names the list, with an example. */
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

/** A field that must be there, with its description. */
export function required<S extends Schema>(schema: S, description: string) {
  return v.pipe(schema, v.description(description));
}

/** A field that may be left out, with its description. */
export function optional<S extends Schema>(schema: S, description: string) {
  return v.exactOptional(v.pipe(schema, v.description(description)));
}
