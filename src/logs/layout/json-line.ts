/** Lines that are JSON: of docker's own files, journald, ECS, logstash, log4j2, Loki, filebeat and cloud consoles. */
import { completeTimestamp, findTimestamps, type Timestamp, timestampFromEpochMs } from "../time/timestamp.ts";

/** What an object on a line says of what a server logged. */
export interface JsonLine {
  /** What the server wrote, as a rule with a layout of its own; the first line, and those below it. */
  readonly text: string;
  readonly below: readonly string[];
  readonly stamp: Timestamp | undefined;
  readonly thread: string;
  readonly myid: string | undefined;
  /** Of the pod, container or host that it is from. */
  readonly name: string;
  readonly pod: boolean;
}

type Leaf = readonly [path: string, value: string | number];

/** Fields by the ends of their paths, the more telling ones first. */
const fields = {
  text: /(?:^|\.)(?:log|MESSAGE|message|@message|msg|line|textPayload|event\.original|full_message|short_message|_raw|LogMessage|LogEntry|body|content|text)$/,
  time: /(?:^|\.)(?:@timestamp|timestamp|time|ts|asctime|datetime|date|timeMillis|__REALTIME_TIMESTAMP|_SOURCE_REALTIME_TIMESTAMP|eventTime|receiveTimestamp|timeUnixNano|t)$/i,
  thread: /(?:^|\.)(?:thread|thread[._]?name)$/i,
  logger: /(?:^|\.)(?:logger|logger_?name|log\.logger|class|category)$/i,
  myid: /(?:^|\.)myid$/i,
  /** Of an exception, as ECS has it beside the message: its class, and its own message. */
  errorType: /(?:^|\.)(?:error|err|exception)\.(?:type|class|class_?name)$/i,
  errorText: /(?:^|\.)(?:error|err|exception|thrown|cause)\.(?:localized)?(?:message|msg)$/i,
  stack: /(?:stack_?trace|extendedStackTrace|\bexception|thrown\.\w+|throwable)$/i,
  pod: /(?:^|[._])pod(?:[._]?name)?$/i,
  name: /(?:^|[._])(?:container[._]?name|hostname|host|host\.name|_HOSTNAME|instance|node|source_host|tag|@?log_?stream(?:_?name)?)$/i,
};

/** As OpenTelemetry wraps a value. */
const typedValue = /^(?:string|int)Value$/;

const deepest = 6;

/**
 * Takes an object apart that stands in a line, with what stands before it left out.
 *
 * @returns undefined where there is none, or none that has a message
 */
export function parseJsonLine(text: string): JsonLine | undefined {
  const from = text.search(/\{\s*"/);
  if (from < 0) return undefined;
  const leaves = leavesOf(parsed(text.slice(from, text.lastIndexOf("}") + 1)), "", 0);
  const said = textOf(leaves);
  if (said === undefined) return undefined;
  // A log shipper may have wrapped what was JSON already.
  const within = said.startsWith("{") ? parseJsonLine(said) : undefined;
  const outer = findTimestamps(text.slice(0, from)).at(-1)?.stamp;
  const stamp = completedBy(within?.stamp, completedBy(timeOf(leaves), outer));
  const told = (field: RegExp) => leaves.find(([path]) => field.test(path))?.[1];
  const pod = told(fields.pod);
  const [first = "", ...more] = said.trimEnd().split(/\r?\n/);
  const error = [told(fields.errorType), told(fields.errorText)].filter(Boolean).join(": ");
  const stack = String(told(fields.stack) ?? error).split(/\r?\n/);
  return {
    text: within?.text ?? first,
    below: within?.below ?? [...more, ...stack].filter((line) => line !== ""),
    stamp,
    thread: within?.thread || String(told(fields.thread) ?? told(fields.logger) ?? ""),
    myid: within?.myid ?? told(fields.myid)?.toString(),
    name: within?.name || String(pod ?? told(fields.name) ?? ""),
    pod: pod !== undefined || within?.pod === true,
  };
}

/** The text of an object that is a record of a log; undefined where it is none. */
export function jsonMessageOf(record: object): string | undefined {
  return textOf(leavesOf(record, "", 0));
}

/** When a record was written, as it says. */
export function jsonTimeOf(record: object): string | undefined {
  return timeOf(leavesOf(record, "", 0))?.at;
}

function completedBy(own: Timestamp | undefined, outer: Timestamp | undefined): Timestamp | undefined {
  return own ? completeTimestamp(own, outer) : outer;
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** The strings and numbers in a value, each with the names that lead to it. */
function leavesOf(value: unknown, path: string, depth: number): Leaf[] {
  if (typeof value === "string" || typeof value === "number") return [[path, value]];
  if (typeof value !== "object" || value === null || depth > deepest) return [];
  // journald writes text as bytes where it has control characters.
  if (
    Array.isArray(value) &&
    value.length > 0 &&
    value.every((each) => Number.isInteger(each) && each >= 0 && each < 256)
  ) {
    return [[path, new TextDecoder().decode(Uint8Array.from(value as number[]))]];
  }
  // OpenTelemetry has { key, value: { stringValue } } for each attribute.
  const { key, value: own } = value as { key?: unknown; value?: unknown };
  if (typeof key === "string" && typeof own === "object" && own !== null) {
    return Object.values(own).flatMap((each) => leavesOf(each, `${path}.${key}`, depth + 1));
  }
  const entries = Object.entries(value);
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
  // Of several the longest is the whole one.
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
