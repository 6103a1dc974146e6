/** Defines the notes that tell the user how the logs were read, such as which configuration file was used. */

import type { LocatedError } from "../../errors/input-error.ts";
import type { LogSource } from "../../logs/read/read-log.ts";
import type { LogWarning } from "../../logs/records.ts";
import type { Context } from "../input/caller.ts";

export type LogNotice =
  /** The ensemble's members were read from the configuration `file`. */
  | { readonly kind: "config-used"; readonly file: string }
  /**
   * Several configuration files list different members, so none of them is used. `folder` is the folder in which they
   * were found. It is undefined if the user named the files on the command line.
   */
  | { readonly kind: "configs-differ"; readonly folder: string | undefined }
  /** Two servers' clocks differ: server `sid` is `ms` milliseconds ahead of server `reference`. */
  | { readonly kind: "clock-skew"; readonly sid: number; readonly ms: number; readonly reference: number }
  | { readonly kind: "zero-weight"; readonly sids: readonly number[] }
  /** No configuration lists the members, so they were inferred from the logs. */
  | { readonly kind: "members-inferred"; readonly sids: readonly number[] }
  /** The logs have several elections, and the earlier ones are not explained. `elections` is the total number. */
  | { readonly kind: "last-election-only"; readonly elections: number };

export interface LogListener {
  /** Wraps a log to count the bytes that are read, so that progress can be shown. */
  watch(source: LogSource): LogSource;
  warn(warning: LogWarning): void;
  notify(notice: LogNotice): void;
  /** Reports a file that cannot be read. The other files are still read. */
  reportError(error: LocatedError): void;
  /** Called after all log files have been read. */
  end(): void;
}

export interface LogContext extends Context {
  createLogListener(): LogListener;
}
