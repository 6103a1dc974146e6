import { isMapping } from "../../formats/object-type-guards.ts";
import { parseStepFlag } from "../../scenario/flags/parse-flags.ts";
import type { Data } from "../../scenario/model/description.ts";
import type { NameResolver } from "../../scenario/model/given-names.ts";
import { translateTopLevelName } from "./chinese-fields.ts";

/** These name no server, or define the names. */
const otherFields = ["servers", "title", "source", "protocol"];

/** The `fail` of a step that is written as `fail zk-2`. */
const stepVerb = /^\s*(?:[a-z-]+\s|\p{Script=Han}+)/u;

/** Resolves the names in fields such as `leader: zk-2`. Text that is not a list of servers stays as it is. */
export function resolveNamesInFields(data: Data, names: NameResolver): Data {
  // YAML aliases can repeat one object many times.
  const done = new Map<object, unknown>();
  const visit = (value: unknown): unknown => {
    if (typeof value === "string") return resolveText(value, names);
    if (typeof value !== "object" || value === null) return value;
    if (!done.has(value)) done.set(value, isMapping(value) ? visitFields(value) : Object.values(value).map(visit));
    return done.get(value);
  };
  const visitFields = (fields: Data): Data => {
    const isOther = (name: string) => otherFields.includes(translateTopLevelName(name, fields[name]));
    return Object.fromEntries(Object.entries(fields).map(([name, one]) => [name, isOther(name) ? one : visit(one)]));
  };
  return visitFields(data);
}

function resolveText(text: string, names: NameResolver): string {
  const resolved = names.resolve(text);
  const isList = (list: string) => parseStepFlag("partition", list) !== undefined;
  return resolved !== text && (isList(resolved) || isList(resolved.replace(stepVerb, ""))) ? resolved : text;
}
