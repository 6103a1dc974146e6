/** A cluster description before it is checked: plain data, and where each part of it was written. */
import type { ErrorCode } from "../../errors/error-codes.ts";
import type { InputLocation, LocatedError } from "../../errors/input-error.ts";
import type { MessagePart } from "../../errors/message-parts.ts";
import type { Path } from "../../errors/path.ts";
import type { ImportNotice } from "./notice.ts";

/** One thing wrong with the data, by its path in the data. */
export interface ValidationIssue {
  path: Path;
  fault: ErrorCode;
  /** The name of this field is at fault, not its value; `path` is then that of the object which holds the field. */
  key?: string;
}

/**
 * How Kubernetes starts the pods of an ensemble. `inOrder`: each when the one before is ready, which takes no quorum;
 * `firstAlone`: it takes one, so that no other follows; `joining`: the first leads alone, and takes the others into its ensemble.
 */
export type PodOrder = "inOrder" | "firstAlone" | "joining";

export interface Description {
  /** As parsed; nothing is known of its shape yet. Integers that a number cannot hold exactly are bigints. */
  readonly data: unknown;
  /** What reading the text or the flags has already found wrong. */
  readonly faults: readonly LocatedError[];
  /** Fields of `data` that nobody wrote: what the form of the text means where it says nothing. */
  readonly implied?: readonly string[];
  /** What the importer assumed or skipped, at most one notice of each kind. */
  readonly notices?: readonly ImportNotice[];
  /** How the pods of a manifest start, by which `data` has its leader and steps. */
  readonly pods?: PodOrder;
  /** Servers that a manifest lists, and does not start. */
  readonly off?: readonly number[];
  /** It is a table, which may leave out servers that are down. */
  readonly isTable?: true;
  /** The lines of the table, where the text may have others. */
  readonly tableLines?: ReadonlySet<number>;
  /** Place of the value at `path`, of the field name `key` in it, or of the nearest thing around them that was written. */
  place(path: Path, key?: string): InputLocation;
}

/** Names a location inside an error message: by its flag or field, or else by its line. */
export function describeLocation({ path = "", line }: InputLocation): MessagePart {
  return path === "" && line !== undefined ? ["line", line] : ["written", path];
}
