/** Which program has a process id, as `ps` and `jps` show it: a number that is left in a file may be another program's by now. */

export interface ListedProcess {
  readonly pid: string;
  /** "tuned", "QuorumPeerMain" */
  readonly name: string;
}

/** `root 812 1 0 Jun23 ? 00:01:10 /usr/sbin/tuned -l`, `812 Tue Jun 23 08:02:17 2026 /usr/sbin/tuned`: the command stands behind a time. */
const row = /^\s*(?:[a-z_][\w+-]*\s+)?(\d{1,7})\s(?:.*\s)?\d+:\d\d(?::\d\d)?(?:\s\d{4})?\s+([^\s\d[]\S*.*)$/;
const ofJava = /^\s*(\d{1,7}) ([A-Z]\w+)\s*$/;
const interpreters = /^(?:python[\d.]*|perl|ruby|node|bash|sh|java)$/;

export function readProcessList(text: string): ListedProcess[] {
  if (!/\bj?ps\b/.test(text)) return [];
  return text.split(/\r\n|\r|\n/).flatMap((line): ListedProcess[] => {
    const [, pid, command] = ofJava.exec(line) ?? row.exec(line) ?? [];
    return pid === undefined || command === undefined ? [] : [{ pid, name: nameOf(command) }];
  });
}

/** What runs, and not what runs it. */
function nameOf(command: string): string {
  const server = /\b(?:QuorumPeerMain|ZooKeeperServerMain)\b/.exec(command)?.[0];
  const words = command.split(/\s+/).filter((word) => !word.startsWith("-"));
  const [first = "", second = first] = words.map((word) => word.replace(/^.*\//, ""));
  return server ?? (interpreters.test(first) ? second : first);
}
