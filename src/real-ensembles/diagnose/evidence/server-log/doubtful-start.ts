import { minSurvivalMs } from "../../../logs/membership/ensemble.ts";
import type { LogRecord } from "../../../logs/records.ts";
import { isAbortedByTakenPort } from "../../../logs/server-states/second-process.ts";

/** A server logs these between "Starting quorum peer" and the failure to open its client port. */
const beforeBinding: ReadonlySet<string> = new Set(["begins", "client-port"]);

/** A process that cannot start logs no other kinds. */
const startupKinds: ReadonlySet<string> = new Set(["start", "member", "interval", "failure", "exit"]);

/** Limits the memory used for a damaged log. */
const maxRecords = 10;

export type StartOutcome = "restart" | "second-start";

/**
 * A start in the log of a server that has logged no exit. If the new process finds the client port in use, the old one
 * may still run and write to the same file. The lines of the new process must then not change the server's state.
 */
export class DoubtfulStart {
  /** The records of the new process, beginning with its start. */
  readonly records: LogRecord[];
  /** Set once the new process has found its port in use. */
  error: LogRecord | undefined;

  constructor(start: LogRecord) {
    this.records = [start];
  }

  /** Returns false unless the record is from a process that fails to open its port, or still may. */
  take(record: LogRecord): boolean {
    const { entry } = record;
    if (this.records.length >= maxRecords) return false;
    if (this.error) {
      if (entry.kind !== "exit") return false;
    } else if (isAbortedByTakenPort(record)) this.error = record;
    else if (entry.kind !== "failure" || !beforeBinding.has(entry.signature)) return false;
    this.records.push(record);
    return true;
  }

  /** For a record that `take` has refused. Undefined if it leaves the doubt. */
  judge({ entry, ms }: LogRecord): StartOutcome | undefined {
    if (!this.error) return "restart";
    // After a hasty restart, the old process still logs its shutdown.
    return !startupKinds.has(entry.kind) && ms - this.error.ms >= minSurvivalMs ? "second-start" : undefined;
  }
}
