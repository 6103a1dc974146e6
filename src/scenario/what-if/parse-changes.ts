import { unknownNameErrorCode } from "../../errors/did-you-mean.ts";
import type { MessagePart } from "../../errors/error-codes.ts";
import { InputError, type LocatedError } from "../../errors/input-error.ts";
import { quote } from "../../errors/quote-value.ts";
import { parseZxid } from "../../zxid.ts";
import { toAsciiPunctuation } from "../flags/parse-flags.ts";
import { replaceNamesWithSids } from "../model/server-names.ts";
import { type Change, numberFields, targetOf } from "../model/what-if-change.ts";
import { invalidZxidErrorCode } from "../schema/invalid-zxid-errors.ts";

export const whatIfFlag = "--what-if";

const fields = ["zxid", ...numberFields, "role", "up", "down"] as const;
type Field = (typeof fields)[number];

/** `;`, or a space or comma before the next change. `start=1,2` is not split. */
const changeSeparator = /\s*;\s*|(?:\s*,\s*|\s+)(?=\d+\.|[a-z])/i;
/** `S4` in `S4.zxid=9`, and `A,B` in `start=A,B`. */
const namesOfServers = /[\p{L}\p{N}_-]+(?=\.[a-z])|(?<=\bstart=)[\p{L}\p{N}+,_-]+/giu;
const example = "4.zxid=9";

/** Parses a value such as `4.zxid=9 5.up`. `applyChanges` later checks the changes against the scenario. */
export function parseChanges(text: string): Change[] {
  const faults: LocatedError[] = [];
  const changes: Change[] = [];
  const parts = toAsciiPunctuation(text)
    .replace(/\s*([=.+])\s*/g, "$1")
    .replace(namesOfServers, replaceNamesWithSids)
    .split(changeSeparator)
    .filter((part) => part !== "");
  if (parts.length === 0) faults.push(expected(whatIfFlag, ["change", example], ["nothing"]));
  for (const part of parts) {
    const change = parseChange(part);
    if ("fault" in change) faults.push(change);
    else changes.push(change);
  }
  faults.push(...findConflictingChanges(changes));
  if (faults.length > 0) throw new InputError(faults);
  return changes;
}

function findConflictingChanges(changes: readonly Change[]): LocatedError[] {
  const targets = changes.map(targetOf);
  const twice = new Set(targets.filter((target, index) => targets.indexOf(target) !== index));
  return [...twice].map((target) => ({
    path: whatIfFlag,
    fault: ["changedTwice", target.replace(/\.up$/, ".up/.down")],
  }));
}

function parseChange(text: string): Change | LocatedError {
  const [isStart, order] = /^start(?:=(.*))?$/i.exec(text) ?? [];
  if (isStart !== undefined) return parseStart(order ?? "");
  const [, digits, name = "", value] = /^(\d+)\.([^=]*)(?:=(.*))?$/.exec(text) ?? [];
  if (digits === undefined) return expected(whatIfFlag, ["change", example], ["written", quote(text)]);
  const field = fields.find((known) => known.toLowerCase() === name.toLowerCase());
  return field
    ? parseValue(Number(digits), field, value)
    : { path: whatIfFlag, fault: unknownNameErrorCode("field", name, fields) };
}

function parseStart(value: string): Change | LocatedError {
  const order = value.replace(/\s*,\s*/g, ",");
  if (!/^\d+([+,]\d+)*$/.test(order)) {
    return expected(`${whatIfFlag}: start`, ["startOrder"], ["written", quote(value)]);
  }
  return { field: "start", order: order.split(",").map((sids) => sids.split("+").map(Number)) };
}

function parseValue(sid: number, field: Field, value: string | undefined): Change | LocatedError {
  const path = `${whatIfFlag}: ${sid}.${field}`;
  if (field === "up" || field === "down") {
    return value === undefined ? { field, sid } : { path, fault: ["takesNoValue", quote(value)] };
  }
  if (value === undefined || value === "") return { path, fault: ["missingField", ["value"]] };
  if (field === "zxid") {
    const written = /^\d+$/.test(value) ? BigInt(value) : value;
    const zxid = parseZxid(written);
    return typeof zxid === "bigint" ? { field, sid, value: zxid } : { path, fault: invalidZxidErrorCode(written) };
  }
  if (field === "role") {
    const role = (["participant", "observer"] as const).find((known) => known === value.toLowerCase());
    if (role) return { field, sid, value: role };
    return expected(path, ["either", "participant", "observer"], ["written", quote(value)]);
  }
  if (!/^\d+$/.test(value)) return expected(path, ["anyInteger"], ["written", quote(value)]);
  return { field, sid, value: Number(value) };
}

function expected(path: string, what: MessagePart, found: MessagePart): LocatedError {
  return { path, fault: ["expected", what, found] };
}
