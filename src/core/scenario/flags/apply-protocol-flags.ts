import { expandProtocolAbbreviation, unknownNameErrorCode } from "../../errors/did-you-mean.ts";
import { formatPath, type Path, parsePath } from "../../errors/field-path.ts";
import { InputError, type InputLocation } from "../../errors/input-error.ts";
import { quote } from "../../errors/quote-value.ts";
import { isMapping } from "../../formats/object-type-guards.ts";
import { parseShallowJson } from "../../text/limit-json-nesting.ts";
import { isReleaseWithZero } from "../../text/release-number.ts";
import { findEquivalentRelease } from "../model/cluster.ts";
import type { Description } from "../model/description.ts";
import { mergeNotices } from "../model/import-notice.ts";
import type { ProtocolExtensions } from "../model/protocol-specific-fields.ts";
import { convertValue } from "../parse-values/field-values.ts";

interface Setting {
  readonly path: Path;
  readonly value: unknown;
}

const timing = "timing";
const release = "release";

/** A new protocol removes `expect` and `source`, which apply only to the original one. */
export function applyProtocol(base: Description, name: string): Description {
  if (!isMapping(base.data)) return base;
  const protocol = expandProtocolAbbreviation(name);
  const { protocol: originalProtocol = "zookeeper", preset = originalProtocol, ...data } = base.data;
  if (preset !== protocol) for (const field of ["expect", "source"]) delete data[field];
  return {
    ...base,
    data: { ...data, protocol },
    place: (path, key) => (path[0] === "protocol" ? { path: "--protocol" } : base.place(path, key)),
  };
}

/** Applies `--set` values such as `raft.preVote=true`, `timing.tickTime=500` or `release=3.9.4`. */
export function applySettings(
  base: Description,
  texts: readonly string[],
  extensions: ProtocolExtensions,
): Description {
  const settings = texts.map((text) => readSetting(text, extensions));
  let { data } = base;
  if (!isMapping(data)) return base;
  for (const { path, value } of settings) {
    data = withValueAt(data, path, path[0] === release ? findEquivalentRelease(value) : value);
  }
  const isUnsafe = settings.findLast(({ path }) => path[0] === release)?.value === "3.9.3";
  const notices = mergeNotices(base.notices, isUnsafe ? [{ kind: "unsafe-release" }] : []);
  return {
    ...base,
    data,
    notices,
    place: (path, key) => locateInSettings(settings, path, key) ?? base.place(path, key),
  };
}

export function findProtocolSettings(
  texts: readonly string[],
  extensions: ProtocolExtensions,
): { readonly protocol: string; readonly name: string }[] {
  return texts
    .map((text) => readSetting(text, extensions).path)
    .filter(([field]) => field !== timing && field !== release)
    .map((path) => ({ protocol: String(path[0]), name: formatPath(path) }));
}

function readSetting(text: string, extensions: ProtocolExtensions): Setting {
  const [, name = "", written] = /^([^=]*)=(.*)$/s.exec(text) ?? [];
  const path = parsePath(name);
  const [flag] = /^(?:servers|leader|zxid|epoch|latency|loss|seed)$/.exec(String(path.at(-1))) ?? [];
  if (flag !== undefined && written !== undefined && (path.length === 1 || path[0] === "network")) {
    throw new InputError([{ path: "--set", fault: ["unknownNear", "field", quote(name), [`--${flag} ${written}`]] }]);
  }
  if (written === undefined || path.length < (path[0] === release ? 1 : 2)) {
    throw new InputError([{ path: "--set", fault: ["expected", ["setting"], ["written", quote(text)]] }]);
  }
  const known = [...Object.keys(extensions), timing, release];
  if (!known.includes(String(path[0]))) {
    throw new InputError([
      { path: `--set ${formatPath(path)}`, fault: unknownNameErrorCode("field", String(path[0]), known) },
    ]);
  }
  const field = path.findLast((key) => typeof key === "string") ?? "";
  if (isReleaseWithZero(field, written)) return { path, value: written };
  return { path, value: convertValue(field, readValue(written)) };
}

function readValue(written: string): unknown {
  const value = parseShallowJson(written);
  return value === undefined ? written : value;
}

function withValueAt(data: unknown, [key, ...rest]: Path, value: unknown): unknown {
  if (key === undefined) return value;
  if (Array.isArray(data) && typeof key === "number") {
    const items = [...data];
    items[Math.min(key, items.length)] = withValueAt(items[key], rest, value);
    return items;
  }
  const object = isMapping(data) ? data : {};
  const within = Object.hasOwn(object, key) ? object[key] : undefined;
  return { ...object, [key]: withValueAt(within, rest, value) };
}

/** The last `--set` that affects the value at `path`. */
function locateInSettings(
  settings: readonly Setting[],
  path: Path,
  key: string | undefined,
): InputLocation | undefined {
  const asked = key === undefined ? path : [...path, key];
  const found = settings.findLast((setting) => hasPrefix(asked, setting.path) || hasPrefix(setting.path, asked));
  return found && { path: `--set ${formatPath(found.path)}` };
}

function hasPrefix(path: Path, start: Path): boolean {
  return start.every((part, at) => part === path[at]);
}
