/**
 * Recognizes log files by their name or first lines. This module imports no log parser, so it does not slow down the
 * start of any command.
 */

/**
 * Returns whether a name is that of a log, possibly rotated or compressed: zookeeper.log, zookeeper.log.1.gz,
 * zookeeper.log.2026-11-22, zookeeper-1.out, zk-0-log.txt.
 */
export function isLogName(name: string): boolean {
  if (/(?:log|zookeeper|zoo|zk|node|server)s?[-_.]?\d*\.txt$/i.test(name)) return !isStatusResponseName(name);
  return /\.(?:log|out)(?:[.-][\d._-]*\d)?(?:\.(?:gz|xz|bz2|zst|lz4|zip|7z|Z))?$/i.test(name);
}

/** Returns whether a name suggests saved status output of a server, such as srvr.txt or zk1-monitor.json. */
export function isStatusResponseName(name: string): boolean {
  return /(?:^|[-_.])(?:srvr|mntr|stats?|status|ruok|monitor|leader)(?![a-z]).*\.(?:txt|json)$/i.test(name);
}

/** How many characters at the start of a file are inspected to detect its kind. */
export const headLength = 10_000;

/** Returns true if the text contains server log lines. A zk-elect trace may match too, so check for a trace first. */
export function looksLikeLog(text: string): boolean {
  const lines = text.slice(0, headLength).split(/[\r\n]+/);
  if (lines.some((line) => /\bNotification: .*\bn\.leader\b/.test(line))) return true;
  return lines.some((line) => /\d:\d\d:\d\d/.test(line) && /\b(?:TRACE|DEBUG|INFO|WARN|ERROR)\b|\[myid:/.test(line));
}
