import { groupBy } from "../../trace/lists.ts";
import type { ServerLog } from "../evidence/server-log/server-log-summary.ts";

/** The latest log of each server, ignoring that of a second process. */
export function lastLogs(logs: readonly ServerLog[]): ServerLog[] {
  return groupBy(logs, ({ sid }) => String(sid)).map((group) => {
    const own = group.filter((log) => !isSecondProcess(log));
    return (own.length > 0 ? own : group).reduce((last, log) => (log.until >= last.until ? log : last));
  });
}

const inUse = /Address already in use/;

/** A second process exits because its port is in use. */
export function isSecondProcess({ exit, lastErrors }: ServerLog): boolean {
  return exit !== undefined && lastErrors.some(({ errorLine, reason }) => inUse.test(`${errorLine.text} ${reason}`));
}
