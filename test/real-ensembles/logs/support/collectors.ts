/**
 * Log layouts of common frameworks and log collectors. Each is a function that formats one log entry. The log reader
 * has no special code for any of them.
 */
import type { RecordedEntry } from "./layouts.ts";

/** Formats one log entry as its first line and any stack trace lines. */
export type Layout = (line: RecordedEntry, sid: string) => readonly string[];

const className = ({ place }: RecordedEntry) => `org.apache.zookeeper.server.quorum.${place.replace(/@.*/, "")}`;
const simpleClassName = ({ place }: RecordedEntry) => place.replace(/@.*/, "").replace(/.*\$/, "");
/** Abbreviates the class name as logback does: `o.a.z.server.quorum.QuorumPeer`. */
const shortClassName = (line: RecordedEntry) => className(line).replace(/^org\.apache\.zookeeper\./, "o.a.z.");
const shortestClassName = (line: RecordedEntry) => className(line).replace(/\b([a-z])[a-z]+\./g, "$1.");

const dot = ({ at }: RecordedEntry) => at.replace(",", ".");
const iso = (line: RecordedEntry) => `${dot(line).replace(" ", "T")}Z`;
const ms = (line: RecordedEntry) => Date.parse(iso(line));
const day = ({ at }: RecordedEntry) => at.slice(8, 10);
const time = (line: RecordedEntry) => dot(line).slice(11);
const seconds = ({ at }: RecordedEntry) => at.slice(0, 19);

const apache = (line: RecordedEntry) =>
  `${line.at} [myid:${line.myid}] - ${line.level.padEnd(5)} [${line.thread}:${line.place}] - ${line.message}`;

/** Builds a layout that formats the first line and leaves stack trace lines unchanged. */
const firstLineLayout =
  (write: (line: RecordedEntry, sid: string) => string): Layout =>
  (line, sid) => [write(line, sid), ...line.below];
/** Builds a layout that adds a prefix to every line of Apache's layout. */
const prefixLayout =
  (write: (line: RecordedEntry, sid: string) => string): Layout =>
  (line, sid) =>
    [apache(line), ...line.below].map((text) => `${write(line, sid)}${text}`);
/** Builds a layout with one JSON object per line. */
const jsonPerLineLayout =
  (write: (text: string, line: RecordedEntry, sid: string) => object): Layout =>
  (line, sid) =>
    [apache(line), ...line.below].map((text) => JSON.stringify(write(text, line, sid)));
/** Builds a layout with one JSON object per entry, including its stack trace. */
const jsonPerEntryLayout =
  (write: (line: RecordedEntry, stack: string, sid: string) => object): Layout =>
  (line, sid) => [JSON.stringify(write(line, line.below.join("\n"), sid))];

/** As logback's JsonEncoder writes a stack trace. */
function throwableOf([heading, ...rest]: readonly string[]): object | null {
  const [, className, message = "null"] = /^(?:Caused by: )?([\w.$]+)(?:: (.*))?$/.exec(heading ?? "") ?? [];
  if (className === undefined) return null;
  const causeAt = rest.findIndex((text) => text.startsWith("Caused by: "));
  const stepArray = rest.slice(0, causeAt < 0 ? undefined : causeAt).flatMap((text) => {
    const [, owner, methodName, fileName, lineNumber] = /^\tat (.*)\.(.*)\((.*):(\d+)\)/.exec(text) ?? [];
    return owner ? { className: owner, methodName, fileName, lineNumber: Number(lineNumber) } : [];
  });
  return { className, message, stepArray, ...(causeAt >= 0 && { cause: throwableOf(rest.slice(causeAt)) }) };
}

const templateArgument = /\d+|\b[A-Z]{4,}\b|(?<=changed: ).*/g;

/** The thread `main` is the only one with a `myid`. */
const logbackJson =
  (format: (message: string) => object): Layout =>
  (line) => [
    JSON.stringify({
      timestamp: ms(line),
      level: line.level,
      threadName: line.thread,
      loggerName: className(line),
      mdc: line.thread === "main" ? { myid: line.myid } : {},
      message: line.message.replace(templateArgument, "{}"),
      ...format(line.message),
      throwable: throwableOf(line.below),
    }),
  ];

/** Layouts with millisecond timestamps. They must give exactly the same trace as the original. */
export const exactLayouts: Readonly<Record<string, Layout>> = {
  NiFi: firstLineLayout((line) => `${line.at} ${line.level} [${line.thread}] ${shortClassName(line)} ${line.message}`),
  "Spring Boot": firstLineLayout(
    (line) =>
      `${dot(line)}  ${line.level.padStart(5)} 4711 --- [${line.thread.slice(-40).padStart(15)}] ${shortestClassName(line).padEnd(40)} : ${line.message}`,
  ),
  Solr: firstLineLayout(
    (line) => `${dot(line)} ${line.level.padEnd(5)} (${line.thread}) [   ] ${shortestClassName(line)} ${line.message}`,
  ),
  Druid: firstLineLayout(
    (line) => `${iso(line).replace("Z", "")} ${line.level} [${line.thread}] ${className(line)} - ${line.message}`,
  ),
  "the class in the thread's brackets": firstLineLayout(
    (line) => `${line.at} - ${line.level.padEnd(5)} [${line.thread}:${shortestClassName(line)}@801] - ${line.message}`,
  ),
  "the level last": firstLineLayout(
    (line) => `${line.at} [${line.thread}] ${className(line)} ${line.level}: ${line.message}`,
  ),
  "slashes, and the day first": firstLineLayout(
    (line) =>
      `${day(line)}/${line.at.slice(5, 7)}/${line.at.slice(0, 4)} ${time(line)} ${line.level} ${simpleClassName(line)} [${line.thread}] ${line.message}`,
  ),
  "the month by name": firstLineLayout(
    (line) =>
      `${day(line)}-Nov-${line.at.slice(0, 4)} ${time(line)} ${line.level} [${line.thread}] ${className(line)} ${line.message}`,
  ),
  "milliseconds after a colon": firstLineLayout(
    (line) =>
      `${line.at.replace(",", ":")} | ${line.level} | ${line.thread} | ${simpleClassName(line)} | ${line.message}`,
  ),
  "ms since 1970": firstLineLayout(
    (line) => `${ms(line)} ${line.level} [${line.thread}] ${simpleClassName(line)} - ${line.message}`,
  ),
  "seconds since 1970": firstLineLayout(
    (line) => `${ms(line) / 1000} [${line.thread}] ${line.level} ${simpleClassName(line)} - ${line.message}`,
  ),
  "a timestamp of digits only": firstLineLayout(
    (line) =>
      `${line.at.replace(/[-: ,]/g, "")} ${line.level} [${line.thread}] ${simpleClassName(line)} - ${line.message}`,
  ),
  "colons between the fields": firstLineLayout((line) => `${line.at}:${line.level}:${line.thread}:${line.message}`),
  "colons between the fields, the class before the message": firstLineLayout(
    (line) => `${line.at}:${line.level}:${simpleClassName(line)}:${line.message}`,
  ),
  "fields before the message": firstLineLayout(
    (line) =>
      `time="${line.at}" level=${line.level} thread="${line.thread}" class=${simpleClassName(line)} ${line.message}`,
  ),
  "the message first": firstLineLayout((line) => `${line.message}\t${line.at}\t${line.level}\t${line.thread}`),
  "the message on a line of its own": (line) => [
    `${line.at} [${line.thread}] ${line.level} ${className(line)}`,
    line.message,
    ...line.below,
  ],
  "the message on a line of its own, after a container name": (line, sid) =>
    [`${line.at} ${line.level}`, line.message, ...line.below].map((text) => `zk${sid} | ${text}`),
  "every line twice": (line) => [apache(line), ...line.below].flatMap((text) => [text, text]),
  "every entry twice": (line) => [apache(line), ...line.below, apache(line), ...line.below],
  logfmt: firstLineLayout(
    (line) =>
      `time=${iso(line)} level=${line.level.toLowerCase()} thread="${line.thread}" logger=${className(line)} msg="${line.message}"`,
  ),

  HBase: firstLineLayout(
    (line) => `${line.at} ${line.level.padEnd(5)} [${line.thread}] quorum.${simpleClassName(line)}: ${line.message}`,
  ),
  JBoss: firstLineLayout(
    (line) => `${line.at} ${line.level.padEnd(5)} [${className(line)}] (${line.thread}) ${line.message}`,
  ),
  "Karaf's columns": firstLineLayout(
    (line) =>
      `${line.at} | ${line.level.padEnd(5)} | ${line.thread} | ${simpleClassName(line)} | 57 - org.apache.zookeeper - 3.8.0 | ${line.message}`,
  ),
  "brackets around everything": firstLineLayout(
    (line) =>
      `[${dot(line).replace(" ", "T")}][${line.level.padEnd(5)}][${shortestClassName(line)}] [${line.thread}] ${line.message}`,
  ),
  "a console's columns": firstLineLayout(
    (line) =>
      `Nov ${day(line)}, ${line.at.slice(0, 4)} ${time(line)} AM\t${line.level}\t${line.thread}\t${simpleClassName(line)}\t${line.message}`,
  ),
  "time, thread and message": firstLineLayout((line) => `${line.at} ${line.thread}: ${line.message}`),
  "time and message": firstLineLayout((line) => `${line.at} ${line.message}`),
  "the source location at the end": firstLineLayout(
    (line) =>
      `${line.level} ${line.at} [${line.thread}] ${line.message} (${line.place.replace(/.*@/, "QuorumPeer.java:")})`,
  ),

  "grep -n": (line) => [apache(line), ...line.below].map((text, at) => `${100 + at}:${text}`),
  "grep -H": prefixLayout((_, sid) => `logs/zookeeper-${sid}.log:`),
  "grep -Hn": prefixLayout((_, sid) => `logs/zookeeper-${sid}.log:4711:`),
  "cat -n": prefixLayout(() => "  4711\t"),
  quoted: prefixLayout(() => "> "),
  "quoted twice": prefixLayout(() => ">> "),
  indented: prefixLayout(() => "        "),
  "docker service logs": prefixLayout((_, sid) => `zk_zoo${sid}.1.ai49thvfj522s7h9057u2umq${sid}@node-1    | `),
  stern: prefixLayout((_, sid) => `zk-${Number(sid) - 1} zookeeper `),
  "stern, with an arrow": prefixLayout((_, sid) => `zk-${Number(sid) - 1} › zookeeper `),
  kubetail: prefixLayout((_, sid) => `[zk-${Number(sid) - 1}] `),
  CRI: prefixLayout((line) => `${iso(line).replace("Z", "123456Z")} stdout F `),
  "RFC 5424": prefixLayout((line, sid) => `<14>1 ${iso(line)} zk${sid} zookeeper 4711 - - `),
  "syslog without a pid": prefixLayout((line, sid) => `Nov ${day(line)} ${line.at.slice(11, 19)} zk${sid} zookeeper: `),
  "journald in full": prefixLayout((line, sid) => `Sun ${seconds(line)} UTC zk${sid} java[4711]: `),
  "journald in Chinese": prefixLayout(
    (line, sid) => `11月 ${day(line)} ${line.at.slice(11, 19)} zk${sid} java[4711]: `,
  ),
  svlogd: prefixLayout((line) => `${dot(line).replace(" ", "_")}12 `),
  "Heroku-like": prefixLayout((line, sid) => `${iso(line)} app[zk.${sid}]: `),

  "Select-String": prefixLayout((_, sid) => `C:\\zk\\zookeeper-${sid}.log:4711:`),
  "GitHub Actions": prefixLayout((line, sid) => `build\tRun tests\t${iso(line).replace("Z", "1234Z")} zoo${sid}-1  | `),
  "aws logs tail": prefixLayout((line, sid) => `${iso(line).replace("Z", "000+00:00")} ecs/zookeeper/4f0c${sid} `),
  "journalctl -o short-unix": prefixLayout((line, sid) => `${ms(line) / 1000} zk${sid} java[4711]: `),
  "journalctl -o short-monotonic": prefixLayout((line, sid) => `[${(ms(line) % 1e8) / 1000}000] zk${sid} java[4711]: `),
  "journalctl -o verbose": prefixLayout(() => "    MESSAGE="),
  Testcontainers: prefixLayout(
    (line, sid) => `${time(line)} [docker-java-stream-${sid}] INFO  tc.zookeeper:3.8.${sid} - STDOUT: `,
  ),
  "a diff": prefixLayout(() => "+"),
  "a list": prefixLayout(() => "  - "),
  "a name in brackets": prefixLayout((_, sid) => `[zk${sid}] `),
  "fluentd's file": (line, sid) =>
    [apache(line), ...line.below].map(
      (text) =>
        `${iso(line)}\tkubernetes.var.log.containers.zk-${Number(sid) - 1}_default_zookeeper.log\t${JSON.stringify({ stream: "stdout", log: `${text}\n` })}`,
    ),
  "lines of a JSON array": prefixLayout(() => '      "'),
  "docker json-file": jsonPerLineLayout((text, line) => ({ log: `${text}\n`, stream: "stdout", time: iso(line) })),
  "journald -o json": jsonPerLineLayout((text, line, sid) => ({
    __REALTIME_TIMESTAMP: `${ms(line)}000`,
    _HOSTNAME: `zk${sid}`,
    SYSLOG_IDENTIFIER: "java",
    MESSAGE: text,
  })),
  filebeat: jsonPerLineLayout((text, line, sid) => ({
    "@timestamp": iso(line),
    host: { name: `zk${sid}` },
    log: { offset: ms(line) % 100_000, file: { path: "/var/log/zookeeper.log" } },
    message: text,
  })),
  Loki: jsonPerLineLayout((text, line, sid) => ({
    labels: { app: "zk", pod: `zk-${Number(sid) - 1}` },
    line: text,
    timestamp: iso(line),
  })),
  "a cloud's console": jsonPerEntryLayout((line, stack, sid) => ({
    textPayload: [apache(line), ...(stack === "" ? [] : [stack])].join("\n"),
    timestamp: iso(line),
    resource: { labels: { pod_name: `zk-${Number(sid) - 1}` } },
  })),
  ECS: jsonPerEntryLayout((line, stack) => ({
    "@timestamp": iso(line),
    "log.level": line.level,
    message: line.message,
    "process.thread.name": line.thread,
    "log.logger": className(line),
    ...(stack && { "error.stack_trace": stack }),
  })),
  logstash: jsonPerEntryLayout((line, stack) => ({
    "@timestamp": iso(line),
    "@version": "1",
    message: line.message,
    logger_name: className(line),
    thread_name: line.thread,
    level: line.level,
    level_value: 20_000,
    ...(stack && { stack_trace: stack }),
  })),
  GELF: jsonPerEntryLayout((line, stack, sid) => ({
    version: "1.1",
    host: `zk${sid}`,
    short_message: line.message,
    ...(stack && { full_message: `${line.message}\n${stack}` }),
    timestamp: ms(line) / 1000,
    level: 6,
    _thread: line.thread,
    _logger: className(line),
  })),
  OpenTelemetry: jsonPerEntryLayout((line, stack, sid) => ({
    timeUnixNano: `${ms(line)}000000`,
    severityText: line.level,
    body: { stringValue: line.message },
    resource: { "host.name": `zk${sid}` },
    attributes: { "thread.name": line.thread, ...(stack && { "exception.stacktrace": stack }) },
  })),
  "a container app's console": jsonPerLineLayout((text, line) => ({
    TimeStamp: iso(line).replace("Z", ""),
    Log: text,
  })),
  "log4j2's JSON": jsonPerEntryLayout((line, stack) => ({
    instant: { epochSecond: Math.floor(ms(line) / 1000), nanoOfSecond: (ms(line) % 1000) * 1e6 },
    thread: line.thread,
    level: line.level,
    loggerName: className(line),
    message: line.message,
    ...(stack && { thrown: { extendedStackTrace: stack } }),
  })),
  "JSON after a container name": (line, sid) => [
    `zoo${sid}  | ${JSON.stringify({ ts: ms(line) / 1000, thread: line.thread, msg: line.message, exception: line.below.join("\n") })}`,
  ],
  CSV: prefixLayout((line, sid) => `"Nov ${day(line)}, ${line.at.slice(0, 4)} @ ${time(line)}",zk${sid},`),
  "logback's JSON with arguments": logbackJson((message) => ({ arguments: message.match(templateArgument) ?? [] })),
  "logback's JSON with a formatted message": logbackJson((formattedMessage) => ({ formattedMessage })),
};

/** Layouts without milliseconds. They must give the same elections as the original. */
export const coarseLayouts: Readonly<Record<string, Layout>> = {
  Homebrew: firstLineLayout((line) => `${seconds(line)} ${simpleClassName(line)} [${line.level}] ${line.message}`),
  Hadoop: firstLineLayout(
    (line) => `${seconds(line).slice(2).replace(/-/g, "/")} ${line.level} ${simpleClassName(line)}: ${line.message}`,
  ),
  "java.util.logging": firstLineLayout(
    (line) =>
      `Nov ${day(line)}, ${line.at.slice(0, 4)} ${Number(line.at.slice(11, 13))}${line.at.slice(13, 19)} AM ${className(line)} run ${line.level}: ${line.message}`,
  ),
  "java.util.logging, in two lines": (line) => [
    `Nov ${day(line)}, ${line.at.slice(0, 4)} ${Number(line.at.slice(11, 13))}${line.at.slice(13, 19)} AM ${className(line)} run`,
    `${line.level === "WARN" ? "WARNING" : line.level}: ${line.message}`,
    ...line.below,
  ],
  "java.util.logging in Chinese": (line) => [
    `十一月 ${day(line)}, ${line.at.slice(0, 4)} ${Number(line.at.slice(11, 13))}${line.at.slice(13, 19)} 上午 ${className(line)} run`,
    `${line.level === "WARN" ? "警告" : "信息"}: ${line.message}`,
    ...line.below,
  ],
  "java.util.logging in German": (line) => [
    `${day(line)}.11.${line.at.slice(0, 4)} ${line.at.slice(11, 19)} ${className(line)} run`,
    `${line.level === "WARN" ? "WARNUNG" : "INFORMATION"}: ${line.message}`,
    ...line.below,
  ],
  "java.util.logging after a container name": (line, sid) =>
    [
      `Nov ${day(line)}, ${line.at.slice(0, 4)} ${Number(line.at.slice(11, 13))}${line.at.slice(13, 19)}\u202fAM ${className(line)} run`,
      `${line.level === "WARN" ? "WARNING" : line.level}: ${line.message}`,
      ...line.below,
    ].map((text) => `zoo${sid}-1  | ${text}`),
  "only journald's timestamp": (line, sid) =>
    [`[myid:${line.myid}] - ${line.level} [${line.thread}:${line.place}] - ${line.message}`, ...line.below].map(
      (text) => `Nov ${day(line)} ${line.at.slice(11, 19)} zk${sid} java[4711]: ${text}`,
    ),
};

/**
 * Layouts without timestamps. They must give the same sequence of leaders, but late joiners cannot be distinguished.
 */
export const timelessLayouts: Readonly<Record<string, Layout>> = {
  "no time": firstLineLayout((line) => `${line.level} ${line.message} (${className(line)})`),
  "no time, after a container name": (line, sid) =>
    [`${line.level} ${line.message} (${className(line)})`, ...line.below].map((text) => `zk${sid}  | ${text}`),
  "nothing but the message": firstLineLayout((line) => line.message),
};

const stampOf = ({ at }: RecordedEntry) => at.replace(" ", "T").replace(",", ".");

/** Prefixes that identify the server in a merged log whose layout has no server id. */
export const serverNamePrefixes: Readonly<Record<string, (sid: number, line: RecordedEntry) => string>> = {
  stern: (sid) => `zk-${sid - 1} zookeeper `,
  "stern, with an arrow": (sid) => `zk-${sid - 1} › zookeeper `,
  "docker service logs": (sid) => `zk_zoo${sid}.1.ai49thvfj522s7h9057u2umq5@node-1    | `,
  "one service, by task": (sid) => `zk_zookeeper.${sid}.ai49thvfj522s7h9057u2umq5@host    | `,
  "GitHub Actions": (sid, line) => `build\tRun tests\t${stampOf(line)}1234Z zoo${sid}-1  | `,
  "aws logs tail": (sid, line) => `${stampOf(line)}000+00:00 zk/zookeeper-${sid}/4f0cd${sid} `,
  "a name in brackets": (sid) => `[zk${sid}] `,
  "a name and a colon": (sid) => `zk${sid}: `,
  "grep -Hn": (sid, line) => `zk${sid}/zookeeper.log:${line.at.slice(-3)}:`,
  "RFC 5424": (sid, line) => `<14>1 ${stampOf(line)}Z zk${sid} zookeeper 4711 - - `,
  "journald in Chinese": (sid, line) => `11月 22 ${line.at.slice(11, 19)} zk${sid} java[4711]: `,
  "a log path on a Kubernetes node": (sid) => `/var/log/containers/zk-${sid - 1}_default_zookeeper-4f0c.log:`,
};
