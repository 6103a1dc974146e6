import { findTimestamps } from "../../../logs/time/parse-timestamp.ts";
import type { Evidence } from "../../model/finding.ts";
import type { Supervisor } from "../../model/finding-types/process.ts";
import type { Document, LineContext } from "../pasted-text/document.ts";

type Event = "stops" | "serves" | "down" | "list" | "other";

export interface SupervisorReport {
  readonly by: Supervisor;
  readonly event: Event;
  /** One pasted text may contain the logs of several hosts. */
  readonly log: LineContext;
  /** The new server list that Exhibitor announces. */
  readonly list: string | undefined;
  readonly evidence: Evidence;
}

const serviceName = "'?[\\w.-]*(?:zoo|zk)[\\w.-]*'?";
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
  [
    "Supervisor",
    "other",
    new RegExp(`\\bINFO (?:spawned: ${serviceName} with pid|success: ${serviceName} entered RUNNING state)`),
  ],
  ["Monit", "down", new RegExp(`\\berror\\s*: ${serviceName} process is not running`)],
  [
    "Monit",
    "other",
    new RegExp(`\\b(?:info|error)\\s*: ${serviceName} (?:start|stop|restart|process|failed|connection)`),
  ],
];

export function readSupervisorLogs(document: Document): SupervisorReport[] {
  return document.lines.flatMap((line, at): SupervisorReport[] => {
    const [by, event, pattern] = events.find(([, , one]) => one.test(line)) ?? [];
    if (!by || !event) return [];
    const log = document.contextAt(at) as LineContext;
    const stamp = findTimestamps(line)[0]?.stamp;
    const time = /\d\d:\d\d:\d\d/.exec(stamp?.at ?? "")?.[0] ?? null;
    const evidence = { ...document.evidenceAt(at), at: time, ms: stamp?.local ?? null };
    const list = event === "list" ? pattern?.exec(line)?.[1] : undefined;
    return [{ by, event, log, list, evidence }];
  });
}

export interface ServiceUnit {
  readonly by: "systemd" | "supervisor";
  /** The service manager then treats the server as stopped. */
  readonly exitsImmediately: boolean;
  readonly openFilesLimit: Evidence | undefined;
  readonly evidence: Evidence;
}

const startCommand =
  /^\s*(?:ExecStart|command)\s*=.*\b(?:zkServer\.sh|zookeeper-server-start(?:\.sh)?|QuorumPeerMain)\b/;
const startsInBackground = /\bzkServer\.sh['"]?(?: +--config +\S+)? +(?:start|restart)\b(?!-)/;
/** With either setting, systemd does not treat the server as stopped when the start command exits. */
const allowsForking = /^[^\S\n]*Type\s*=\s*forking\b|^[^\S\n]*RemainAfterExit\s*=\s*(?:yes|true|1|on)\b/im;

export function readServiceUnits(document: Document): ServiceUnit[] {
  const { lines } = document;
  const limitIndex = lines.findIndex((line) => /^\s*LimitNOFILE\s*=/.test(line));
  const openFilesLimit = limitIndex < 0 ? undefined : document.evidenceAt(limitIndex);
  return lines.flatMap((line, at): ServiceUnit[] => {
    if (!startCommand.test(line)) return [];
    const by = /^\s*ExecStart/.test(line) ? "systemd" : "supervisor";
    const exitsImmediately = startsInBackground.test(line) && !(by === "systemd" && allowsForking.test(document.text));
    return [{ by, exitsImmediately, openFilesLimit, evidence: document.evidenceAt(at) }];
  });
}
