/** Rewrites recorded logs in other layouts and in the wording of other versions, without using the product's reader. */

/** One log entry, with its stack trace lines in `below`. */
export interface RecordedEntry {
  readonly at: string;
  readonly myid: string;
  readonly level: string;
  readonly thread: string;
  readonly place: string;
  readonly message: string;
  readonly below: readonly string[];
}

const recordedLinePattern =
  /^(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}) \[myid:(\d*)\] - ([A-Z]+) +\[(.*):([\w$.]+@\d+)\] - (.*)$/;

const parsedLogs = new Map<string, readonly RecordedEntry[]>();

/** Parses a recorded log into its entries. Each text is parsed only once. */
export function parseRecordedLog(text: string): RecordedEntry[] {
  const lines = parsedLogs.get(text) ?? parseLog(text);
  parsedLogs.set(text, lines);
  return [...lines];
}

function parseLog(text: string): RecordedEntry[] {
  const all: (RecordedEntry & { below: string[] })[] = [];
  for (const line of text.split("\n").slice(0, -1)) {
    const match = recordedLinePattern.exec(line);
    if (!match) {
      all.at(-1)?.below.push(line);
      continue;
    }
    const [, at, myid, level, thread, place, message] = match as unknown as [string, ...string[]];
    all.push({ at, myid, level, thread, place, message, below: [] } as RecordedEntry & { below: string[] });
  }
  return all;
}

const padded = (level: string) => level.padEnd(5);
const className = ({ place }: RecordedEntry) => `org.apache.zookeeper.server.quorum.${place.split("@")[0]}`;

/** Returns the item at `turn`, wrapping around, so that a counter cycles through all items. */
export function pickCyclically<T>(all: Readonly<Record<string, T>> | readonly T[], turn: number): T {
  const values = Object.values<T>(all);
  return values[turn % values.length] as T;
}

/** Formatters for the first line of a log entry, by layout name. */
export const layouts: Readonly<Record<string, (line: RecordedEntry) => string>> = {
  "Apache's": (line) =>
    `${line.at} [myid:${line.myid}] - ${padded(line.level)} [${line.thread}:${line.place}] - ${line.message}`,
  "Apache's of 3.8, the id empty": (line) =>
    `${line.at} [myid:] - ${padded(line.level)} [${line.thread}:${line.place}] - ${line.message}`,
  "Debian's": (line) => `${line.at} - ${padded(line.level)} [${line.thread}:${line.place}] - ${line.message}`,
  "Apache's trace file": (line) =>
    `${line.at} [myid:${line.myid}] - ${padded(line.level)} [${line.thread}:${line.place}][] - ${line.message}`,
  "Confluent's": (line) => `[${line.at}] ${line.level} ${line.message} (${className(line)})`,
  "Strimzi's": (line) => `${line.at} ${line.level} ${line.message} (${className(line)}) [${line.thread}]`,
  "the class before the message": (line) => `${line.at} ${line.level} ${className(line)}: ${line.message}`,
  "the short class before the message": (line) =>
    `${line.at} ${line.level} ${line.place.replace(/@.*/, "")}: ${line.message}`,
  "logback's own": (line) =>
    `${dot(line.at)} [${line.thread}] ${padded(line.level)} ${className(line)} - ${line.message}`,
  "level before thread": (line) =>
    `${line.at} ${padded(line.level)} [${line.thread}] ${className(line)} - ${line.message}`,
  "ISO 8601 with a T and a dot": (line) =>
    `${dot(line.at).replace(" ", "T")} [myid:${line.myid}] - ${padded(line.level)} [${line.thread}:${line.place}] - ${line.message}`,
  "ISO 8601 in UTC": (line) =>
    `[${dot(line.at).replace(" ", "T")}Z] ${line.level} ${line.message} (${className(line)})`,
  "with a zone": (line) =>
    `${line.at} +0000 [myid:${line.myid}] - ${padded(line.level)} [${line.thread}:${line.place}] - ${line.message}`,
  "without the year": (line) =>
    `${line.at.slice(5)} [myid:${line.myid}] - ${padded(line.level)} [${line.thread}:${line.place}] - ${line.message}`,
  coloured: (line) =>
    `\x1b[90m${line.at}\x1b[0m [myid:${line.myid}] - \x1b[1;32m${padded(line.level)}\x1b[0m [${line.thread}:${line.place}] - \x1b[37m${line.message}\x1b[0m`,
};

const dot = (at: string) => at.replace(",", ".");

/** The prefixes that log collectors add to every line, including stack trace lines. */
export const prefixes: Readonly<Record<string, (line: RecordedEntry, sid: string) => string>> = {
  nothing: () => "",
  "docker-compose": (_, sid) => `zoo${sid}_1  | `,
  "docker compose, coloured": (_, sid) => `\x1b[3${sid}mzoo${sid}-1  | \x1b[0m`,
  "docker compose with timestamps": (line, sid) => `zoo${sid}-1  | ${collectorTimestamp(line)} `,
  "kubectl logs --timestamps": (line) => `${collectorTimestamp(line)} `,
  "kubectl logs --prefix": (_, sid) => `[pod/zk-${Number(sid) - 1}/zookeeper] `,
  "kubectl logs --prefix --timestamps": (line, sid) =>
    `[pod/zk-${Number(sid) - 1}/zookeeper] ${collectorTimestamp(line)} `,
  syslog: (line, sid) => `Nov ${line.at.slice(8, 10)} ${line.at.slice(11, 19)} zk-${sid} zookeeper[123]: `,
  "journald in full": (line, sid) => `${line.at.slice(0, 19).replace(" ", "T")}+00:00 zk-${sid} java[123]: `,
};

/** Returns a collector's timestamp, slightly later than the line's own. */
const collectorTimestamp = ({ at }: RecordedEntry) => `${at.slice(0, 19).replace(" ", "T")}.999123456Z`;

/** Converters to the message wording of each ZooKeeper version. */
export const versions: Readonly<Record<string, (line: RecordedEntry) => RecordedEntry>> = {
  "3.8": (line) => line,
  "3.6": (line) => changeMessage(line, (text) => text.replace(/^(Notification time out: \d+) ms/, "$1")),
  "3.5": (line) =>
    changeMessage(line, (text) =>
      toOlderWording(text, ({ leader, zxid, round, state, sid, epoch, mine }) =>
        [
          `2 (message format version), ${leader} (n.leader), 0x${zxid} (n.zxid), 0x${round} (n.round), ${state} (n.state), `,
          `${sid} (n.sid), 0x${epoch} (n.peerEPoch), ${mine} (my state)0 (n.config version)`,
        ].join(""),
      ),
    ),
  "3.4": (line) =>
    changeMessage({ ...line, thread: line.thread.replace(/\(plain.*$/, "/0:0:0:0:0:0:0:0:2181") }, (text) =>
      toOlderWording(text, ({ leader, zxid, round, state, sid, epoch, mine }) =>
        [
          `1 (message format version), ${leader} (n.leader), 0x${zxid} (n.zxid), 0x${round} (n.round), ${state} (n.state), `,
          `${sid} (n.sid), 0x${epoch} (n.peerEpoch) ${mine} (my state)`,
        ].join(""),
      ),
    ),
  "3.4.0": (line) =>
    changeMessage(line, (text) =>
      toOlderWording(text, ({ leader, zxid, round, state, sid, epoch, mine }) =>
        [
          `${leader} (n.leader), ${decimal(zxid)} (n.zxid), ${decimal(round)} (n.round), ${state} (n.state), `,
          `${sid} (n.sid), ${decimal(epoch)} (n.peerEPoch), ${mine} (my state)`,
        ].join(""),
      ),
    ),
};

const decimal = (hex: string | undefined) => BigInt.asIntN(64, BigInt(`0x${hex}`));

const notification =
  /^Notification: my state:(?<mine>\w+); n\.sid:(?<sid>\d+), n\.state:(?<state>\w+), n\.leader:(?<leader>-?\d+), n\.round:0x(?<round>\w+), n\.peerEpoch:0x(?<epoch>\w+), n\.zxid:0x(?<zxid>\w+), .*$/;

function toOlderWording(text: string, write: (fields: Record<string, string>) => string): string {
  const fields = notification.exec(text)?.groups;
  if (fields) return `Notification: ${write(fields)}`;
  return text
    .replace("New election. My id = ", "New election. My id =  ")
    .replace(/^(Notification time out: \d+) ms/, "$1");
}

function changeMessage(line: RecordedEntry, change: (message: string) => string): RecordedEntry {
  return { ...line, message: change(line.message) };
}

/** Formats log entries as the text of a log file. */
export function formatLog(
  lines: readonly RecordedEntry[],
  layout: (line: RecordedEntry) => string,
  prefix: (line: RecordedEntry) => string,
): string {
  return lines.flatMap((line) => [layout(line), ...line.below].map((text) => `${prefix(line)}${text}\n`)).join("");
}

/** Merges the logs of several servers by time. A stack trace stays with its entry. */
export function interleaveLogs(
  all: readonly { sid: string; lines: readonly RecordedEntry[] }[],
  layout: (line: RecordedEntry) => string,
  prefix: (line: RecordedEntry, sid: string) => string,
): string {
  const lines = all.flatMap(({ sid, lines }) => {
    let latest = "";
    return lines.map((line) => {
      if (line.at > latest) latest = line.at;
      return { sid, line, at: latest };
    });
  });
  lines.sort((a, b) => (a.at < b.at ? -1 : a.at > b.at ? 1 : 0));
  return lines.map(({ sid, line }) => formatLog([line], layout, (it) => prefix(it, sid))).join("");
}
