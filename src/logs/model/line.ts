import type { Timestamp } from "../time/timestamp.ts";

/** A line of a log, taken apart. */
export interface Line {
  /** What docker compose, `kubectl logs --prefix` or syslog put before each line to tell whose it is, else "". */
  readonly prefix: string;
  /** Whether the prefix is that of a Kubernetes pod. */
  readonly pod: boolean;
  readonly stamp: Timestamp | undefined;
  /** The id that the line gives as its writer's, outside its message. */
  readonly myid: number | undefined;
  /** As for `Pattern.parse`. */
  readonly thread: string;
  readonly message: string;
  /** Whether level, thread or class stand before the message: whether it is the first line of what was logged. */
  readonly headed: boolean;
  /** Whether the message is known to begin where it does, by the layout. */
  readonly certain: boolean;
}
