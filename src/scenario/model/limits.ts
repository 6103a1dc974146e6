/** Upper limits for the numbers in a scenario. They keep sums and products within JavaScript's safe integers. */

/** Maximum number of servers. An election among n servers takes O(n²) time. Most real ensembles have fewer than ten. */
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
/** Maximum for `initLimit` and `syncLimit`, in ticks. It is small enough to be multiplied by `tickTime` safely. */
export const maxTicks = 1_000_000;
export const maxSeed = 2 ** 32 - 1;
/** Maximum for three scenario values: a server's `weight`, the size of a `write` step, and `commitLogCount`. */
export const maxCount = 2 ** 31 - 1;

/** Maximum length of a scenario file, in UTF-16 code units. */
export const maxLength = 5_000_000;

export function hasTooManySteps<T extends object>(data: T): data is T & { readonly steps: readonly unknown[] } {
  return "steps" in data && Array.isArray(data.steps) && data.steps.length > maxSteps;
}
