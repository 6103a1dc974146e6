import type { Timestamp } from "../time/timestamp.ts";

/** A log line split into its fields. */
export interface Line {
  /** The source name added by docker compose, `kubectl logs --prefix` or syslog, or "" if there is none. */
  readonly prefix: string;
  /** True if the prefix is a Kubernetes pod name. */
  readonly pod: boolean;
  readonly stamp: Timestamp | undefined;
  /** The writer's sid, if it appears in the layout or the thread name. */
  readonly myid: number | undefined;
  /** The thread name, or else the class name, or "" if the layout has neither. */
  readonly thread: string;
  readonly message: string;
  /** True if a level, thread or class precedes the message, which means that the line starts a log entry. */
  readonly headed: boolean;
  /** True if the layout shows exactly where the message starts. */
  readonly certain: boolean;
}
