/** Parses JSON log lines from Docker, journald, ECS, logstash, logback, log4j2, Loki, filebeat and cloud consoles. */
import { completeTimestamp, findTimestamps, type Timestamp, timestampFromEpochMs } from "../time/parse-timestamp.ts";
import { formatLogbackRecord } from "./logback-json.ts";

export interface JsonLine {
  /** The message's first line. It is usually a complete ZooKeeper log line, with its own time and level. */
  readonly text: string;
  readonly continuationLines: readonly string[];
  readonly stamp: Timestamp | undefined;
  readonly thread: string;
  readonly myid: string | undefined;
  /** The pod, container or host. */
  readonly name: string | undefined;
  readonly pod: boolean;
}

type Leaf = readonly [path: string, value: string | number];

/** These also match the end of a nested name, such as `kubernetes.pod_name`. */
const fields = {
  text: /(?:^|\.)(?:log|Log|MESSAGE|message|@message|msg|line|textPayload|event\.original|full_message|short_message|_raw|LogMessage|LogEntry|body|content|text)$/,
  time: /(?:^|\.)(?:@timestamp|timestamp|time|ts|asctime|datetime|date|timeMillis|__REALTIME_TIMESTAMP|_SOURCE_REALTIME_TIMESTAMP|eventTime|receiveTimestamp|timeUnixNano|t)$/i,
  thread: /(?:^|\.)(?:thread|thread[._]?name)$/i,
  logger: /(?:^|\.)(?:logger|logger_?name|log\.logger|class|category)$/i,
  myid: /(?:^|\.)myid$/i,
  /** An exception's class, such as `error.type` in Elastic Common Schema. */
  errorType: /(?:^|\.)(?:error|err|exception)\.(?:type|class|class_?name)$/i,
  errorText: /(?:^|\.)(?:error|err|exception|thrown|cause)\.(?:localized)?(?:message|msg)$/i,
  stack: /(?:stack_?trace|extendedStackTrace|\bexception|thrown\.\w+|throwable)$/i,
  pod: /(?:^|[._])pod(?:[._]?name)?$/i,
  name: /(?:^|[._])(?:container[._]?name|hostname|host|host\.name|_HOSTNAME|instance|node|source_host|tag|@?log_?stream(?:_?name)?)$/i,
};

/** OpenTelemetry wraps each value in an object with such a key. */
const typedValue = /^(?:string|int)Value$/;

const maxNesting = 6;

/** Other text may come before the object. Returns undefined if there is no object, or it has no message. */
export function parseJsonLine(text: string): JsonLine | undefined {
  const from = text.search(/\{\s*"/);
  if (from < 0) return undefined;
  const leaves = leavesOf(tryParseJson(text.slice(from, text.lastIndexOf("}") + 1)), "", 0);
  const message = textOf(leaves);
  if (message === undefined) return undefined;
  // A log shipper may have wrapped a line that was already JSON.
  const innerLine = message.startsWith("{") ? parseJsonLine(message) : undefined;
  const outer = findTimestamps(text.slice(0, from)).at(-1)?.stamp;
  const stamp = completedBy(innerLine?.stamp, completedBy(timeOf(leaves), outer));
  const valueOfField = (field: RegExp) => leaves.find(([path]) => field.test(path))?.[1];
  const pod = valueOfField(fields.pod);
  const name = (pod ?? valueOfField(fields.name))?.toString() || undefined;
  const [first = "", ...more] = message.trimEnd().split(/\r?\n/);
  const error = [valueOfField(fields.errorType), valueOfField(fields.errorText)].filter(Boolean).join(": ");
  const stack = String(valueOfField(fields.stack) ?? error).split(/\r?\n/);
  return {
    text: innerLine?.text ?? first,
    continuationLines: innerLine?.continuationLines ?? [...more, ...stack].filter((line) => line !== ""),
    stamp,
    thread: innerLine?.thread || String(valueOfField(fields.thread) ?? valueOfField(fields.logger) ?? ""),
    myid: innerLine?.myid ?? valueOfField(fields.myid)?.toString(),
    name: innerLine?.name ?? name,
    pod: pod !== undefined || innerLine?.pod === true,
  };
}

export function jsonMessageOf(record: object): string | undefined {
  return textOf(leavesOf(record, "", 0));
}

export function jsonTimeOf(record: object): string | undefined {
  return timeOf(leavesOf(record, "", 0))?.at;
}

function completedBy(own: Timestamp | undefined, outer: Timestamp | undefined): Timestamp | undefined {
  return own ? completeTimestamp(own, outer) : outer;
}

function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Flattens nested JSON into pairs of path and value. Example: `{ a: { b: 1 } }` gives `["a.b", 1]`. */
function leavesOf(value: unknown, path: string, depth: number): Leaf[] {
  if (typeof value === "string" || typeof value === "number") return [[path, value]];
  if (typeof value !== "object" || value === null || depth > maxNesting) return [];
  // journald writes a message as an array of bytes if it contains control characters.
  if (
    Array.isArray(value) &&
    value.length > 0 &&
    value.every((each) => Number.isInteger(each) && each >= 0 && each < 256)
  ) {
    return [[path, new TextDecoder().decode(Uint8Array.from(value as number[]))]];
  }
  // OpenTelemetry writes `host: "zk1"` as `{ key: "host", value: { stringValue: "zk1" } }`.
  const { key, value: own } = value as { key?: unknown; value?: unknown };
  if (typeof key === "string" && typeof own === "object" && own !== null) {
    return Object.values(own).flatMap((each) => leavesOf(each, `${path}.${key}`, depth + 1));
  }
  const entries = Object.entries(formatLogbackRecord(value as Record<string, unknown>));
  return entries.flatMap(([name, each]) => {
    const inner = path === "" ? name : `${path}.${name}`;
    return leavesOf(each, typedValue.test(name) ? path : inner, depth + 1);
  });
}

function textOf(leaves: readonly Leaf[]): string | undefined {
  const named = leaves.filter(
    ([path, value]) =>
      fields.text.test(path) && !fields.errorText.test(path) && typeof value === "string" && value.trim() !== "",
  );
  // The longest candidate is the most likely to be complete.
  return named.map(([, value]) => String(value)).sort((one, other) => other.length - one.length)[0];
}

function timeOf(leaves: readonly Leaf[]): Timestamp | undefined {
  const instant = leaves.find(([path]) => /instant\.epochSecond$/.test(path))?.[1];
  if (instant !== undefined) {
    const nanos = Number(leaves.find(([path]) => /instant\.nanoOfSecond$/.test(path))?.[1] ?? 0);
    return timestampFromEpochMs(Number(instant) * 1000 + Math.floor(nanos / 1e6), 1);
  }
  for (const [path, value] of leaves) {
    const stamp = fields.time.test(path) ? findTimestamps(String(value))[0]?.stamp : undefined;
    if (stamp) return stamp;
  }
  return undefined;
}
