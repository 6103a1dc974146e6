/**
 * Log layouts of common frameworks and log collectors. Each is a function that formats one log entry. The log reader
 * has no special code for any of them.
 */
import type { Logged } from "./layouts.ts";

/** Formats one log entry as its first line and any stack trace lines. */
export type Layout = (line: Logged, sid: string) => readonly string[];

const className = ({ place }: Logged) => `org.apache.zookeeper.server.quorum.${place.replace(/@.*/, "")}`;
const simple = ({ place }: Logged) => place.replace(/@.*/, "").replace(/.*\$/, "");
/** Abbreviates the class name as logback does: `o.a.z.server.quorum.QuorumPeer`. */
const short = (line: Logged) => className(line).replace(/^org\.apache\.zookeeper\./, "o.a.z.");
const shortest = (line: Logged) => className(line).replace(/\b([a-z])[a-z]+\./g, "$1.");

const dot = ({ at }: Logged) => at.replace(",", ".");
const iso = (line: Logged) => `${dot(line).replace(" ", "T")}Z`;
const ms = (line: Logged) => Date.parse(iso(line));
const day = ({ at }: Logged) => at.slice(8, 10);
const time = (line: Logged) => dot(line).slice(11);
const seconds = ({ at }: Logged) => at.slice(0, 19);

const apache = (line: Logged) =>
  `${line.at} [myid:${line.myid}] - ${line.level.padEnd(5)} [${line.thread}:${line.place}] - ${line.message}`;

/** Builds a layout that formats the first line and leaves stack trace lines unchanged. */
const first =
  (write: (line: Logged, sid: string) => string): Layout =>
  (line, sid) => [write(line, sid), ...line.below];
/** Builds a layout that adds a prefix to every line of Apache's layout. */
const before =
  (write: (line: Logged, sid: string) => string): Layout =>
  (line, sid) =>
    [apache(line), ...line.below].map((text) => `${write(line, sid)}${text}`);
/** Builds a layout with one JSON object per line. */
const each =
  (write: (text: string, line: Logged, sid: string) => object): Layout =>
  (line, sid) =>
    [apache(line), ...line.below].map((text) => JSON.stringify(write(text, line, sid)));
/** Builds a layout with one JSON object per entry, including its stack trace. */
const whole =
  (write: (line: Logged, stack: string, sid: string) => object): Layout =>
  (line, sid) => [JSON.stringify(write(line, line.below.join("\n"), sid))];

/** Layouts with millisecond timestamps. They must give exactly the same trace as the original. */
export const exact: Readonly<Record<string, Layout>> = {
  NiFi: first((line) => `${line.at} ${line.level} [${line.thread}] ${short(line)} ${line.message}`),
  "Spring Boot": first(
    (line) =>
      `${dot(line)}  ${line.level.padStart(5)} 4711 --- [${line.thread.slice(-40).padStart(15)}] ${shortest(line).padEnd(40)} : ${line.message}`,
  ),
  Solr: first(
    (line) => `${dot(line)} ${line.level.padEnd(5)} (${line.thread}) [   ] ${shortest(line)} ${line.message}`,
  ),
  Druid: first(
    (line) => `${iso(line).replace("Z", "")} ${line.level} [${line.thread}] ${className(line)} - ${line.message}`,
  ),
  "the class in the thread's brackets": first(
    (line) => `${line.at} - ${line.level.padEnd(5)} [${line.thread}:${shortest(line)}@801] - ${line.message}`,
  ),
  "the level last": first((line) => `${line.at} [${line.thread}] ${className(line)} ${line.level}: ${line.message}`),
  "slashes, and the day first": first(
    (line) =>
      `${day(line)}/${line.at.slice(5, 7)}/${line.at.slice(0, 4)} ${time(line)} ${line.level} ${simple(line)} [${line.thread}] ${line.message}`,
  ),
  "the month by name": first(
    (line) =>
      `${day(line)}-Nov-${line.at.slice(0, 4)} ${time(line)} ${line.level} [${line.thread}] ${className(line)} ${line.message}`,
  ),
  "milliseconds after a colon": first(
    (line) => `${line.at.replace(",", ":")} | ${line.level} | ${line.thread} | ${simple(line)} | ${line.message}`,
  ),
  "ms since 1970": first((line) => `${ms(line)} ${line.level} [${line.thread}] ${simple(line)} - ${line.message}`),
  "seconds since 1970": first(
    (line) => `${ms(line) / 1000} [${line.thread}] ${line.level} ${simple(line)} - ${line.message}`,
  ),
  "a timestamp of digits only": first(
    (line) => `${line.at.replace(/[-: ,]/g, "")} ${line.level} [${line.thread}] ${simple(line)} - ${line.message}`,
  ),
  "colons between the fields": first((line) => `${line.at}:${line.level}:${line.thread}:${line.message}`),
  "colons between the fields, the class before the message": first(
    (line) => `${line.at}:${line.level}:${simple(line)}:${line.message}`,
  ),
  "fields before the message": first(
    (line) => `time="${line.at}" level=${line.level} thread="${line.thread}" class=${simple(line)} ${line.message}`,
  ),
  "the message first": first((line) => `${line.message}\t${line.at}\t${line.level}\t${line.thread}`),
  "the message on a line of its own": (line) => [
    `${line.at} [${line.thread}] ${line.level} ${className(line)}`,
    line.message,
    ...line.below,
  ],
  "the message on a line of its own, after a container name": (line, sid) =>
    [`${line.at} ${line.level}`, line.message, ...line.below].map((text) => `zk${sid} | ${text}`),
  "every line twice": (line) => [apache(line), ...line.below].flatMap((text) => [text, text]),
  "every entry twice": (line) => [apache(line), ...line.below, apache(line), ...line.below],
  logfmt: first(
    (line) =>
      `time=${iso(line)} level=${line.level.toLowerCase()} thread="${line.thread}" logger=${className(line)} msg="${line.message}"`,
  ),

  HBase: first((line) => `${line.at} ${line.level.padEnd(5)} [${line.thread}] quorum.${simple(line)}: ${line.message}`),
  JBoss: first((line) => `${line.at} ${line.level.padEnd(5)} [${className(line)}] (${line.thread}) ${line.message}`),
  "Karaf's columns": first(
    (line) =>
      `${line.at} | ${line.level.padEnd(5)} | ${line.thread} | ${simple(line)} | 57 - org.apache.zookeeper - 3.8.0 | ${line.message}`,
  ),
  "brackets around everything": first(
    (line) =>
      `[${dot(line).replace(" ", "T")}][${line.level.padEnd(5)}][${shortest(line)}] [${line.thread}] ${line.message}`,
  ),
  "a console's columns": first(
    (line) =>
      `Nov ${day(line)}, ${line.at.slice(0, 4)} ${time(line)} AM\t${line.level}\t${line.thread}\t${simple(line)}\t${line.message}`,
  ),
  "time, thread and message": first((line) => `${line.at} ${line.thread}: ${line.message}`),
  "time and message": first((line) => `${line.at} ${line.message}`),
  "the source location at the end": first(
    (line) =>
      `${line.level} ${line.at} [${line.thread}] ${line.message} (${line.place.replace(/.*@/, "QuorumPeer.java:")})`,
  ),

  "grep -n": (line) => [apache(line), ...line.below].map((text, at) => `${100 + at}:${text}`),
  "grep -H": before((_, sid) => `logs/zookeeper-${sid}.log:`),
  "grep -Hn": before((_, sid) => `logs/zookeeper-${sid}.log:4711:`),
  "cat -n": before(() => "  4711\t"),
  quoted: before(() => "> "),
  "quoted twice": before(() => ">> "),
  indented: before(() => "        "),
  "docker service logs": before((_, sid) => `zk_zoo${sid}.1.ai49thvfj522s7h9057u2umq${sid}@node-1    | `),
  stern: before((_, sid) => `zk-${Number(sid) - 1} zookeeper `),
  "stern, with an arrow": before((_, sid) => `zk-${Number(sid) - 1} › zookeeper `),
  kubetail: before((_, sid) => `[zk-${Number(sid) - 1}] `),
  CRI: before((line) => `${iso(line).replace("Z", "123456Z")} stdout F `),
  "RFC 5424": before((line, sid) => `<14>1 ${iso(line)} zk${sid} zookeeper 4711 - - `),
  "syslog without a pid": before((line, sid) => `Nov ${day(line)} ${line.at.slice(11, 19)} zk${sid} zookeeper: `),
  "journald in full": before((line, sid) => `Sun ${seconds(line)} UTC zk${sid} java[4711]: `),
  "journald in Chinese": before((line, sid) => `11月 ${day(line)} ${line.at.slice(11, 19)} zk${sid} java[4711]: `),
  svlogd: before((line) => `${dot(line).replace(" ", "_")}12 `),
  "Heroku-like": before((line, sid) => `${iso(line)} app[zk.${sid}]: `),

  "Select-String": before((_, sid) => `C:\\zk\\zookeeper-${sid}.log:4711:`),
  "GitHub Actions": before((line, sid) => `build\tRun tests\t${iso(line).replace("Z", "1234Z")} zoo${sid}-1  | `),
  "aws logs tail": before((line, sid) => `${iso(line).replace("Z", "000+00:00")} ecs/zookeeper/4f0c${sid} `),
  "journalctl -o short-unix": before((line, sid) => `${ms(line) / 1000} zk${sid} java[4711]: `),
  "journalctl -o short-monotonic": before((line, sid) => `[${(ms(line) % 1e8) / 1000}000] zk${sid} java[4711]: `),
  "journalctl -o verbose": before(() => "    MESSAGE="),
  Testcontainers: before(
    (line, sid) => `${time(line)} [docker-java-stream-${sid}] INFO  tc.zookeeper:3.8.${sid} - STDOUT: `,
  ),
  "a diff": before(() => "+"),
  "a list": before(() => "  - "),
  "a name in brackets": before((_, sid) => `[zk${sid}] `),
  "fluentd's file": (line, sid) =>
    [apache(line), ...line.below].map(
      (text) =>
        `${iso(line)}\tkubernetes.var.log.containers.zk-${Number(sid) - 1}_default_zookeeper.log\t${JSON.stringify({ stream: "stdout", log: `${text}\n` })}`,
    ),
  "lines of a JSON array": before(() => '      "'),
  "docker json-file": each((text, line) => ({ log: `${text}\n`, stream: "stdout", time: iso(line) })),
  "journald -o json": each((text, line, sid) => ({
    __REALTIME_TIMESTAMP: `${ms(line)}000`,
    _HOSTNAME: `zk${sid}`,
    SYSLOG_IDENTIFIER: "java",
    MESSAGE: text,
  })),
  filebeat: each((text, line, sid) => ({
    "@timestamp": iso(line),
    host: { name: `zk${sid}` },
    log: { offset: ms(line) % 100_000, file: { path: "/var/log/zookeeper.log" } },
    message: text,
  })),
  Loki: each((text, line, sid) => ({
    labels: { app: "zk", pod: `zk-${Number(sid) - 1}` },
    line: text,
    timestamp: iso(line),
  })),
  "a cloud's console": whole((line, stack, sid) => ({
    textPayload: [apache(line), ...(stack === "" ? [] : [stack])].join("\n"),
    timestamp: iso(line),
    resource: { labels: { pod_name: `zk-${Number(sid) - 1}` } },
  })),
  ECS: whole((line, stack) => ({
    "@timestamp": iso(line),
    "log.level": line.level,
    message: line.message,
    "process.thread.name": line.thread,
    "log.logger": className(line),
    ...(stack && { "error.stack_trace": stack }),
  })),
  logstash: whole((line, stack) => ({
    "@timestamp": iso(line),
    "@version": "1",
    message: line.message,
    logger_name: className(line),
    thread_name: line.thread,
    level: line.level,
    level_value: 20_000,
    ...(stack && { stack_trace: stack }),
  })),
  GELF: whole((line, stack, sid) => ({
    version: "1.1",
    host: `zk${sid}`,
    short_message: line.message,
    ...(stack && { full_message: `${line.message}\n${stack}` }),
    timestamp: ms(line) / 1000,
    level: 6,
    _thread: line.thread,
    _logger: className(line),
  })),
  OpenTelemetry: whole((line, stack, sid) => ({
    timeUnixNano: `${ms(line)}000000`,
    severityText: line.level,
    body: { stringValue: line.message },
    resource: { "host.name": `zk${sid}` },
    attributes: { "thread.name": line.thread, ...(stack && { "exception.stacktrace": stack }) },
  })),
  "a container app's console": each((text, line) => ({ TimeStamp: iso(line).replace("Z", ""), Log: text })),
  "log4j2's JSON": whole((line, stack) => ({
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
  CSV: before((line, sid) => `"Nov ${day(line)}, ${line.at.slice(0, 4)} @ ${time(line)}",zk${sid},`),
};

/** Layouts without milliseconds. They must give the same elections as the original. */
export const coarse: Readonly<Record<string, Layout>> = {
  Homebrew: first((line) => `${seconds(line)} ${simple(line)} [${line.level}] ${line.message}`),
  Hadoop: first(
    (line) => `${seconds(line).slice(2).replace(/-/g, "/")} ${line.level} ${simple(line)}: ${line.message}`,
  ),
  "java.util.logging": first(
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
export const timeless: Readonly<Record<string, Layout>> = {
  "no time": first((line) => `${line.level} ${line.message} (${className(line)})`),
  "no time, after a container name": (line, sid) =>
    [`${line.level} ${line.message} (${className(line)})`, ...line.below].map((text) => `zk${sid}  | ${text}`),
  "nothing but the message": first((line) => line.message),
};

const stampOf = ({ at }: Logged) => at.replace(" ", "T").replace(",", ".");

/** Prefixes that identify the server in a merged log whose layout has no server id. */
export const names: Readonly<Record<string, (sid: number, line: Logged) => string>> = {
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
