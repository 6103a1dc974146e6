/**
 * Defines the context that the functions in `app/` get from their caller: an `Io` and a callback for notices. A notice
 * is a note to the user, stored as data. The caller decides how to print it.
 */

import type { LocatedError } from "../../errors/input-error.ts";
import type { ScenarioNotice } from "../../scenario/warnings/index.ts";
import type { Gap } from "../../trace/read/missing-lines.ts";
import type { Io } from "../files/io-interface.ts";

/** Something that the user should know and that is not an error. */
export type Notice =
  | ScenarioNotice
  /** Tells the user that the listed protocols ignore the listed scenario fields or `--set` options. */
  | { readonly kind: "ignored-fields"; readonly protocols: readonly string[]; readonly fields: readonly string[] }
  /** A protocol cannot run the scenario, so it is left out of a comparison. */
  | { readonly kind: "protocol-skipped"; readonly protocol: string; readonly errors: readonly LocatedError[] }
  /** Tells the user that standard input is a pipe, but was ignored because no data came within `seconds`. */
  | { readonly kind: "silent-pipe"; readonly seconds: number }
  /** Lines are missing from the middle of a trace. */
  | { readonly kind: "trace-gap"; readonly gap: Gap }
  /** A trace ends early, at this line, so the scenario in its header is run again. */
  | { readonly kind: "truncated-trace-rerun"; readonly line: number }
  /** Tells the user that `--server` was applied to the default example, because no scenario was given. */
  | { readonly kind: "server-of-example"; readonly sids: readonly number[] };

export type Notify = (notice: Notice) => void;

export interface Context {
  readonly io: Io;
  readonly notify: Notify;
}
