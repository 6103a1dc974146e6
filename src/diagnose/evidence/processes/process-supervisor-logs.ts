import { findTimestamps } from "../../../logs/time/parse-timestamp.ts";
import type { Evidence } from "../../model/finding.ts";
import type { Supervisor } from "../../model/finding-types/process-problems.ts";
import type { Document, LineContext } from "../pasted-text/split-into-lines.ts";

type Event = "stops" | "serves" | "down" | "list" | "other";

export interface SupervisorReport {
  readonly by: Supervisor;
  readonly event: Event;
  /** One pasted text may contain the logs of several hosts. */
  readonly log: LineContext;
  /** The new server list that Exhibitor announces, or "". */
  readonly list: string;
  readonly evidence: Evidence;
}

const name = "'?[\\w.-]*(?:zoo|zk)[\\w.-]*'?";
/** The first match wins. */
const events: readonly (readonly [Supervisor, Event, RegExp])[] = [
  ["Exhibitor", "stops", /\bAttempting to stop instance\b/],
  ["Exhibitor", "serves", /\bState: serving\b/],
  ["Exhibitor", "down", /\bState: (?:down|not serving)\b/],
  ["Exhibitor", "list", /\bwill change the server list: +(?:==> *)?(\S+)/],
  [
    "Exhibitor",
    "other",
    /\bcom\.netflix\.exhibitor\b|\b(?:INFO|ERROR)\s+(?:Attempting to start\/restart ZooKeeper|Process started via: .*zkServer|ZooKeeper Server: |Server list has changed|Cleanup task completed|State: \w+)/,
  ],
  ["Supervisor", "other", new RegExp(`\\bINFO (?:spawned: ${name} with pid|success: ${name} entered RUNNING state)`)],
  ["Monit", "down", new RegExp(`\\berror\\s*: ${name} process is not running`)],
  ["Monit", "other", new RegExp(`\\b(?:info|error)\\s*: ${name} (?:start|stop|restart|process|failed|connection)`)],
];

export function readSupervisorLogs(document: Document): SupervisorReport[] {
  return document.lines.flatMap((line, at): SupervisorReport[] => {
    const [by, event, pattern] = events.find(([, , one]) => one.test(line)) ?? [];
    if (!by || !event) return [];
    const log = document.contextAt(at) as LineContext;
    const stamp = findTimestamps(line)[0]?.stamp;
    const time = /\d\d:\d\d:\d\d/.exec(stamp?.at ?? "")?.[0] ?? null;
    const evidence = { ...document.evidenceAt(at), at: time, ms: stamp?.local ?? null };
    return [{ by, event, log, list: (event === "list" && pattern?.exec(line)?.[1]) || "", evidence }];
  });
}
