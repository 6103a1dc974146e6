/** `--protocol` and `--set`: a description under another protocol, or with other options of one. */

import { unknownNameErrorCode } from "../../errors/did-you-mean.ts";
import { InputError, type InputLocation } from "../../errors/input-error.ts";
import { formatPath, type Path, parsePath } from "../../errors/path.ts";
import { quote } from "../../errors/quote.ts";
import { isMapping } from "../../parsers/plain-data.ts";
import { parseShallowJson } from "../../text/json-depth.ts";
import type { Description } from "../model/description.ts";
import type { ProtocolExtensions } from "../model/protocol-extension.ts";
import { findEquivalentRelease } from "../model/release.ts";

interface Setting {
  readonly path: Path;
  readonly value: unknown;
}

/** The fields of a description that can be set beside those of protocols: one with fields of its own, and one without. */
const timing = "timing";
const release = "release";

/**
 * The description under that protocol. Under one that it is not meant for, nothing is expected of it, and its source is
 * left out: it speaks of another.
 */
export function applyProtocol(base: Description, protocol: string): Description {
  if (!isMapping(base.data)) return base;
  const { protocol: meant = "zookeeper", ...data } = base.data;
  if (meant !== protocol) for (const field of ["expect", "source"]) delete data[field];
  return {
    ...base,
    data: { ...data, protocol },
    place: (path, key) => (path[0] === "protocol" ? { path: "--protocol" } : base.place(path, key)),
  };
}

/**
 * The description with these settings, `raft.preVote=true` each, of a protocol's options or of the timing, or `release=3.9.3`.
 *
 * @throws {InputError} for one that is malformed, or of something else
 */
export function applySettings(base: Description, texts: readonly string[], parts: ProtocolExtensions): Description {
  const settings = texts.map((text) => readSetting(text, parts));
  let { data } = base;
  if (!isMapping(data)) return base;
  for (const { path, value } of settings) data = changed(data, path, value);
  return { ...base, data, place: (path, key) => settingPlace(settings, path, key) ?? base.place(path, key) };
}

/**
 * The settings among these that are options of a protocol, with the protocol that each is for.
 *
 * @throws {InputError} as `withSettings`
 */
export function findProtocolSettings(
  texts: readonly string[],
  parts: ProtocolExtensions,
): { readonly protocol: string; readonly name: string }[] {
  return texts
    .map((text) => readSetting(text, parts).path)
    .filter(([field]) => field !== timing && field !== release)
    .map((path) => ({ protocol: String(path[0]), name: formatPath(path) }));
}

function readSetting(text: string, parts: ProtocolExtensions): Setting {
  const [, name = "", written] = /^([^=]*)=(.*)$/s.exec(text) ?? [];
  const path = parsePath(name);
  const [flag] = /^(?:servers|leader|zxid|epoch|latency|loss|seed)$/.exec(String(path.at(-1))) ?? [];
  if (flag !== undefined && written !== undefined && (path.length === 1 || path[0] === "network")) {
    throw new InputError([{ path: "--set", fault: ["unknownNear", "field", quote(name), [`--${flag} ${written}`]] }]);
  }
  if (written === undefined || path.length < (path[0] === release ? 1 : 2)) {
    throw new InputError([{ path: "--set", fault: ["expected", ["setting"], ["written", quote(text)]] }]);
  }
  const known = [...Object.keys(parts), timing, release];
  if (!known.includes(String(path[0]))) {
    throw new InputError([
      { path: `--set ${formatPath(path)}`, fault: unknownNameErrorCode("field", String(path[0]), known) },
    ]);
  }
  // No schema would see it: it stands for what an object is made from, not for a field.
  if (path.includes("__proto__")) {
    throw new InputError([{ path: `--set ${formatPath(path)}`, fault: ["unknown", "field", quote("__proto__")] }]);
  }
  const value = readValue(written);
  return { path, value: path[0] === release ? findEquivalentRelease(value) : value };
}

/** As JSON where it is JSON, else as text. */
function readValue(written: string): unknown {
  const value = parseShallowJson(written);
  return value === undefined ? written : value;
}

/** A copy of the data with another value at the path; what is not there on the way is made. */
function changed(data: unknown, [key, ...rest]: Path, value: unknown): unknown {
  if (key === undefined) return value;
  if (Array.isArray(data) && typeof key === "number") {
    const items = [...data];
    items[Math.min(key, items.length)] = changed(items[key], rest, value);
    return items;
  }
  const object = isMapping(data) ? data : {};
  const within = Object.hasOwn(object, key) ? object[key] : undefined;
  return { ...object, [key]: changed(within, rest, value) };
}

/** The setting that gave what is at the path, or that made what holds it. */
function settingPlace(settings: readonly Setting[], path: Path, key: string | undefined): InputLocation | undefined {
  const asked = key === undefined ? path : [...path, key];
  const found = settings.findLast((setting) => begins(asked, setting.path) || begins(setting.path, asked));
  return found && { path: `--set ${formatPath(found.path)}` };
}

function begins(path: Path, start: Path): boolean {
  return start.length <= path.length && start.every((part, at) => part === path[at]);
}
