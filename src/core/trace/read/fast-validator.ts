/** Twice as fast as valibot, because it collects no error details. */
import { type JsonSchema, toJsonSchema } from "@valibot/to-json-schema";
import { zxidTransform } from "../format/common-field-schemas.ts";
import type { LineSchema } from "../format/schema.ts";

/** Converts zxids to bigints, possibly in place. Returns undefined if valibot must check the value. */
export type FastValidator = (value: unknown) => unknown;

const deferToValibot: FastValidator = () => undefined;

export function createFastValidator(schema: LineSchema): FastValidator {
  const json = toJsonSchema(schema, {
    target: "draft-2020-12",
    // JSON Schema cannot express a conversion to bigint, so tag these fields.
    overrideAction: ({ valibotAction, jsonSchema }) =>
      valibotAction === zxidTransform ? { ...jsonSchema, format: "zxid" } : undefined,
  });
  return buildValidator(json);
}

/** A schema with any other keyword is left to valibot. */
const keywords = new Set([
  "$schema",
  "description",
  "type",
  "const",
  "enum",
  "anyOf",
  "minimum",
  "maximum",
  "pattern",
  "format",
  "items",
  "properties",
  "required",
  "propertyNames",
  "additionalProperties",
]);

function buildValidator(schema: JsonSchema): FastValidator {
  if (Object.keys(schema).some((keyword) => !keywords.has(keyword))) return deferToValibot;
  if (schema.anyOf) return anyOf(schema.anyOf as JsonSchema[]);
  if (schema.const !== undefined) return oneOf([schema.const]);
  if (schema.enum) return oneOf(schema.enum);
  switch (schema.type) {
    case "null":
      return oneOf([null]);
    case "boolean":
      return oneOf([true, false]);
    case "integer":
    case "number":
      return number(schema);
    case "string":
      return string(schema);
    case "array":
      return array(buildValidator(schema.items as JsonSchema));
    case "object":
      return schema.properties ? object(schema) : record(schema);
    default:
      return deferToValibot;
  }
}

function anyOf(schemas: readonly JsonSchema[]): FastValidator {
  // A validator of objects or arrays can modify the value before rejecting it, which would mislead the next one.
  if (schemas.filter(({ type }) => type === "object" || type === "array").length > 1) return deferToValibot;
  const checks = schemas.map(buildValidator);
  return (value) => {
    for (const check of checks) {
      const converted = check(value);
      if (converted !== undefined) return converted;
    }
    return undefined;
  };
}

function oneOf(values: readonly unknown[]): FastValidator {
  return (value) => (values.includes(value) ? value : undefined);
}

function number({ type, minimum = -Infinity, maximum = Infinity }: JsonSchema): FastValidator {
  const isInteger = type === "integer";
  return (value) => {
    if (typeof value !== "number" || value < minimum || value > maximum) return undefined;
    return !isInteger || Number.isInteger(value) ? value : undefined;
  };
}

function string({ pattern, format }: JsonSchema): FastValidator {
  const expression = new RegExp(pattern ?? "");
  const isZxid = format === "zxid";
  return (value) => {
    if (typeof value !== "string" || !expression.test(value)) return undefined;
    return isZxid ? BigInt(value) : value;
  };
}

function array(check: FastValidator): FastValidator {
  return (value) => {
    if (!Array.isArray(value)) return undefined;
    for (let at = 0; at < value.length; at++) {
      const converted = check(value[at]);
      if (converted === undefined) return undefined;
      value[at] = converted;
    }
    return value;
  };
}

/** Rejects unknown fields. */
function object({ properties = {}, required = [] }: JsonSchema): FastValidator {
  const fields = Object.entries(properties).map(([key, schema]) => {
    return { key, isRequired: required.includes(key), check: buildValidator(schema as JsonSchema) };
  });
  return (value) => {
    if (typeof value !== "object" || value === null) return undefined;
    const found = value as Record<string, unknown>;
    let knownFieldCount = 0;
    for (const { key, isRequired, check } of fields) {
      const original = found[key];
      if (original === undefined) {
        if (isRequired) return undefined;
        continue;
      }
      const converted = check(original);
      if (converted === undefined) return undefined;
      if (converted !== original) found[key] = converted;
      knownFieldCount++;
    }
    return Object.keys(found).length === knownFieldCount ? found : undefined;
  };
}

function record({ additionalProperties }: JsonSchema): FastValidator {
  const isAny = additionalProperties !== undefined && Object.keys(additionalProperties).length === 0;
  const unsafe = ["__proto__", "prototype", "constructor"];
  return (value) => {
    if (!isAny || typeof value !== "object" || value === null || Array.isArray(value)) return undefined;
    return unsafe.some((name) => Object.hasOwn(value, name)) ? undefined : value;
  };
}
