/** Cheap checks for logs. They import no log reader, so every command can use them without a slower start. */

/**
 * zookeeper.log, zookeeper.log.1, zookeeper.log.2026-11-22, zookeeper-1.out, and each of them packed in any way; zk-0-log.txt and
 * zookeeper-1.txt, as logs are called that somebody sent.
 */
export function isLogName(name: string): boolean {
  if (/(?:log|zookeeper|zoo|zk|node|server)s?[-_.]?\d*\.txt$/i.test(name)) return !isStatusResponseName(name);
  return /\.(?:log|out)(?:[.-][\d._-]*\d)?(?:\.(?:gz|xz|bz2|zst|lz4|zip|7z|Z))?$/i.test(name);
}

/** srvr.txt, zk1-monitor.json: names under which answers of servers are saved. */
export function isStatusResponseName(name: string): boolean {
  return /(?:^|[-_.])(?:srvr|mntr|stats?|status|ruok|monitor|leader)(?![a-z]).*\.(?:txt|json)$/i.test(name);
}

/** How much of a file is inspected to detect its kind, in UTF-16 units. */
export const headLength = 10_000;

/** Returns true if a text that is not a trace contains server log lines. */
export function looksLikeLog(text: string): boolean {
  const lines = text.slice(0, headLength).split(/[\r\n]+/);
  if (lines.some((line) => /\bNotification: .*\bn\.leader\b/.test(line))) return true;
  return lines.some((line) => /\d:\d\d:\d\d/.test(line) && /\b(?:TRACE|DEBUG|INFO|WARN|ERROR)\b|\[myid:/.test(line));
}
