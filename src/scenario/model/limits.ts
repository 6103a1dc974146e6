/** Upper ends of the numbers in a cluster description; chosen so that sums and products of them stay exact in a double. */

/** Servers in one ensemble; real ones have single digits, and an election costs the square of their number. */
export const maxServers = 2_000;
export const maxSteps = 10_000;
/** Links that are described one by one. */
export const maxLinks = 10_000;
/** Transactions that are written out in one server's log. */
export const maxLog = 10_000;
/** Largest sid: ZooKeeper's is a Java long, of which a JSON number holds this much exactly. */
export const maxSid = Number.MAX_SAFE_INTEGER;
/** About 24 days of virtual time in one value. */
export const maxMs = 2 ** 31 - 1;
/** `initLimit` and `syncLimit` are multiplied by `tickTime`. */
export const maxTicks = 1_000_000;
export const maxSeed = 2 ** 32 - 1;
/** Weights, transactions in one `write` step, and proposals that a leader keeps. */
export const maxCount = 2 ** 31 - 1;

/** Maximum length of a scenario file, in UTF-16 units. Two thousand servers with all their fields take a twentieth of it. */
export const maxLength = 5_000_000;

/** Returns whether an unvalidated scenario lists more than `maxSteps` steps. */
export function hasTooManySteps<T extends object>(data: T): data is T & { readonly steps: readonly unknown[] } {
  return "steps" in data && Array.isArray(data.steps) && data.steps.length > maxSteps;
}
