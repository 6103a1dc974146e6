/** Names the mistake in a key, value or variable that a finding quotes. */

/**
 * - `joined-lines`: several `server.N=` entries on one line
 * - `joined-addresses`: a list meant for ZOOKEEPER_SERVERS, but with prefixes or commas
 */
export type ServerLineMistake =
  "secure-port" | "bare-ipv6" | "joined-lines" | "joined-addresses" | "not-ascii" | "other";

export function classifyServerLine(line: { value: string; bare?: boolean; needsRelease?: string }): ServerLineMistake {
  const { value, bare, needsRelease } = line;
  if (needsRelease) return "secure-port";
  if (bare) return "bare-ipv6";
  if (/[,;\s]server\.\d+=/.test(value)) return "joined-lines";
  if (/^server\.\d+=|,[^,]+:\d+:\d+/.test(value)) return "joined-addresses";
  return /[^\x20-\x7e]/.test(value) ? "not-ascii" : "other";
}

/** In plain ASCII, the user can see the mistake. */
export function classifyMisreadKey(key: string, read: string): "invisible" | "letter-case" | "spelling" {
  if (!/^[\x21-\x7e]+$/.test(read)) return "invisible";
  return read.toLowerCase() === key.toLowerCase() ? "letter-case" : "spelling";
}

export function isServerKey(key: string): boolean {
  return key.startsWith("server.");
}

export function isAddressKey(key: string): boolean {
  return key.endsWith("Address");
}

/** Every release rejects an invalid value of these two. Before 3.7, it meant false for the other switches. */
export function isStrictSwitch(key: string): boolean {
  return key === "standaloneEnabled" || key === "reconfigEnabled";
}

export const purgeIntervalKey = "autopurge.purgeInterval";

export const settingUnits: ReadonlyMap<string, "ms" | "ticks" | "hours"> = new Map([
  ["tickTime", "ms"],
  ["minSessionTimeout", "ms"],
  ["maxSessionTimeout", "ms"],
  ["multiAddress.reachabilityCheckTimeoutMs", "ms"],
  ["initLimit", "ticks"],
  ["syncLimit", "ticks"],
  ["connectToLearnerMasterLimit", "ticks"],
  [purgeIntervalKey, "hours"],
]);

const msPerUnit: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 };

/**
 * Converts an interval such as `30m` (Time.parseTimeInterval) to whole hours. Rounds up, because 0 turns purging off.
 * Returns undefined for a value without a valid unit.
 */
export function parsePurgeHours(value: string): number | undefined {
  const [, count, unit = ""] = /^([+-]?\d{1,10})(ms|MS|[smhdSMHD])$/.exec(value) ?? [];
  const unitMs = msPerUnit[unit.toLowerCase()];
  if (unitMs === undefined || Math.abs(Number(count)) >= 2 ** 31) return undefined;
  return Math.max(0, Math.ceil((Number(count) * unitMs) / 3_600_000));
}

export function isIdVariable(name: string): boolean {
  return name.endsWith("_ID");
}

/** `text` was decoded as Latin-1, as Java does. */
export function hasByteOrderMark(text: string): boolean {
  return text.startsWith("ï»¿");
}
