import type { Timestamp } from "../time/parse-timestamp.ts";

export interface Line {
  /** The container, pod or host name that docker compose, kubectl or syslog added before the line, or "". */
  readonly prefix: string;
  readonly pod: boolean;
  readonly stamp: Timestamp | undefined;
  /** Set if the header or the thread name shows it. */
  readonly myid: number | undefined;
  /** The thread name, or else the class name, or "". */
  readonly thread: string;
  readonly message: string;
  /** True if a level, thread or class precedes the message. The lines of a stack trace have no such header. */
  readonly headed: boolean;
  /** If false, `message` may still include a part of the header. */
  readonly certain: boolean;
}
