/** A scenario before validation: the parsed data, and the source location of each value. */
import type { ErrorCode } from "../../errors/error-codes.ts";
import type { Path } from "../../errors/field-path.ts";
import type { InputLocation, LocatedError } from "../../errors/input-error.ts";
import type { MessagePart } from "../../errors/message-parts.ts";
import type { ImportNotice } from "./notice.ts";

/** A validation error, located by its path in the scenario data. */
export interface ValidationIssue {
  path: Path;
  fault: ErrorCode;
  /**
   * Set if the error is in this field name rather than in a value. `path` then points to the object that has the field.
   */
  key?: string;
}

/**
 * How Kubernetes starts the pods of an ensemble.
 * - `inOrder`: each pod starts when the previous one is ready, and readiness needs no quorum
 * - `firstAlone`: readiness needs a quorum, so only the first pod ever starts
 * - `joining`: the first pod leads by itself, and the others are added to its ensemble
 */
export type PodOrder = "inOrder" | "firstAlone" | "joining";

export interface Description {
  /** The parsed, unvalidated data. Integers too large for an exact number are bigints. */
  readonly data: unknown;
  /** Errors already found while parsing the text or the flags. */
  readonly faults: readonly LocatedError[];
  /** Fields of `data` that the importer filled in and the user did not write. */
  readonly implied?: readonly string[];
  /** Notices about what the importer assumed or skipped, at most one of each kind. */
  readonly notices?: readonly ImportNotice[];
  /** The pod start order from which the leader and steps in `data` were derived. */
  readonly pods?: PodOrder;
  /** The sids of servers that a deployment file lists but does not start. */
  readonly off?: readonly number[];
  /** Set if the input was a table. Tables often omit the servers that are down. */
  readonly isTable?: true;
  /** The line numbers that belong to the table, as opposed to the text around it. */
  readonly tableLines?: ReadonlySet<number>;
  /**
   * Returns the source location of the value at `path`, or of its field name `key`. If the user did not write that
   * value, returns the location of the nearest enclosing one.
   */
  place(path: Path, key?: string): InputLocation;
}

/** Names a location inside an error message: by its flag or field, or else by its line. */
export function describeLocation({ path = "", line }: InputLocation): MessagePart {
  return path === "" && line !== undefined ? ["line", line] : ["written", path];
}
