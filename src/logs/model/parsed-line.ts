import type { Timestamp } from "../time/parse-timestamp.ts";

/** A log line split into its fields. */
export interface Line {
  /** The container, pod or host name that docker compose, kubectl or syslog added before the line, or "". */
  readonly prefix: string;
  /** True if `prefix` is the name of a Kubernetes pod. */
  readonly pod: boolean;
  readonly stamp: Timestamp | undefined;
  /** The sid of the server that wrote the log line, if the line's header or thread name shows it. */
  readonly myid: number | undefined;
  /** The log line's thread name, or else its class name, or "" if it has neither. */
  readonly thread: string;
  readonly message: string;
  /** True if a level, thread or class precedes the message. The lines of a stack trace have no such header. */
  readonly headed: boolean;
  /**
   * True if it is certain where `message` starts. If false, `message` may still include a part of the line's header.
   */
  readonly certain: boolean;
}
