/** Limits the memory used for a damaged log. */
export const maxServers = 1000;

/** At least this many of a list's latest items are kept. */
const maxHistory = 1000;

export function addLatest<T>(list: T[], item: T): void {
  if (list.push(item) > 2 * maxHistory) list.splice(0, maxHistory);
}
