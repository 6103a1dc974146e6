/** Notes that tell the user how the logs were read. */

import type { LocatedError } from "../../core/errors/input-error.ts";
import type { LogSource } from "./read/read-log.ts";
import type { LogWarning } from "./records.ts";

export type LogNotice =
  | { readonly kind: "config-used"; readonly file: string }
  /** `folder` is undefined if the user named the files. */
  | { readonly kind: "configs-differ"; readonly folder: string | undefined }
  /** Server `sid` is `ms` ahead of server `reference`. */
  | { readonly kind: "clock-skew"; readonly sid: number; readonly ms: number; readonly reference: number }
  | { readonly kind: "zero-weight"; readonly sids: readonly number[] }
  | { readonly kind: "members-inferred"; readonly sids: readonly number[] }
  /** The folder of the logs also has data directories, which `command` reads. */
  | { readonly kind: "disks-not-read"; readonly command: string }
  /** The logs show that `leader` led at `at`, but not that it still does. */
  | { readonly kind: "outdated-leader"; readonly leader: number; readonly at: string }
  /** These servers have no log, and refuse connections at the end. */
  | { readonly kind: "refusing"; readonly sids: readonly number[] }
  /** `elections` is the total number. */
  | { readonly kind: "last-election-only"; readonly elections: number };

export interface LogListener {
  /** Counts the bytes that are read, to show progress. */
  watch(source: LogSource): LogSource;
  warn(warning: LogWarning): void;
  notify(notice: LogNotice): void;
  /** The other files are still read. */
  reportError(error: LocatedError): void;
  end(): void;
}
