/** Upper limits for the numbers in a scenario, chosen so that their sums and products stay exact in a double. */

/** Maximum number of servers. Real ensembles have fewer than ten, and an election takes quadratic time. */
export const maxServers = 2_000;
export const maxSteps = 10_000;
/** Maximum number of entries in a list of slow or cut links. */
export const maxLinks = 10_000;
/** Maximum number of zxids in one server's `log` field. */
export const maxLogEntries = 10_000;
/** Maximum sid. ZooKeeper uses a Java long, but a JSON number is exact only up to this value. */
export const maxSid = Number.MAX_SAFE_INTEGER;
/** Maximum for one duration, in ms: about 24 days of virtual time. */
export const maxMs = 2 ** 31 - 1;
/** Maximum for `initLimit` and `syncLimit`. It is lower than `maxMs` because they are multiplied by `tickTime`. */
export const maxTicks = 1_000_000;
export const maxSeed = 2 ** 32 - 1;
/** Maximum for a weight, for the transactions of one `write` step, and for `commitLogCount`. */
export const maxCount = 2 ** 31 - 1;

/**
 * Maximum length of a scenario file, in UTF-16 code units. A scenario with 2,000 fully specified servers needs about a
 * twentieth of this.
 */
export const maxLength = 5_000_000;

/** Returns whether an unvalidated scenario lists more than `maxSteps` steps. */
export function hasTooManySteps<T extends object>(data: T): data is T & { readonly steps: readonly unknown[] } {
  return "steps" in data && Array.isArray(data.steps) && data.steps.length > maxSteps;
}
