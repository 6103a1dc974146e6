import type { Timestamp } from "../time/timestamp.ts";

/** A log line split into its fields. */
export interface Line {
  /**
   * The container, pod or host name that docker compose, `kubectl logs --prefix` or syslog put before a log line, or ""
   * if there is none.
   */
  readonly prefix: string;
  /** True if the name before the log line is a Kubernetes pod name. */
  readonly pod: boolean;
  readonly stamp: Timestamp | undefined;
  /** The sid of the server that wrote the log line, if the line's header or thread name shows it. */
  readonly myid: number | undefined;
  /** The log line's thread name, or else its class name, or "" if it has neither. */
  readonly thread: string;
  readonly message: string;
  /**
   * True if the line has a log header (level, thread or class) before its message. Such a line starts a new log
   * message, unlike a line of a stack trace.
   */
  readonly headed: boolean;
  /** True if the log line's layout shows exactly where its message starts. */
  readonly certain: boolean;
}
