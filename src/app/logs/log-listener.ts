/** How the code that reads logs reports progress, warnings and notices. */

import type { LocatedError } from "../../errors/input-error.ts";
import type { LogWarning } from "../../logs/model/record.ts";
import type { LogSource } from "../../logs/read/read-log.ts";
import type { Context } from "../input/use-case-context.ts";

export type LogNotice =
  /** The members were taken from this configuration file. */
  | { readonly kind: "config-used"; readonly file: string }
  /** The configurations disagree, so none is used. `folder` is undefined for files that were named directly. */
  | { readonly kind: "configs-differ"; readonly folder: string | undefined }
  /** The clock of server `sid` is `ms` ahead of the clock of server `reference`. */
  | { readonly kind: "clock-skew"; readonly sid: number; readonly ms: number; readonly reference: number }
  | { readonly kind: "zero-weight"; readonly sids: readonly number[] }
  /** No configuration lists the members, so they were inferred from the logs. */
  | { readonly kind: "members-inferred"; readonly sids: readonly number[] }
  /** The logs have several elections, and only the last is explained. */
  | { readonly kind: "last-election-only"; readonly elections: number };

export interface LogListener {
  /** Returns the same log, wrapped so that the listener can count the bytes that are read. */
  watch(source: LogSource): LogSource;
  warn(warning: LogWarning): void;
  notify(notice: LogNotice): void;
  /** Reports a file that cannot be read. The other files are still read. */
  refuse(error: LocatedError): void;
  /** Called when reading is finished. */
  end(): void;
}

export interface LogContext extends Context {
  /** Creates the listener for one pass over the files. */
  createLogListener(): LogListener;
}
