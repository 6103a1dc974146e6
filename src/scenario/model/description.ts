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
   * The field name that the validation error is about, if the name is wrong rather than a value. `path` then points to
   * the object that has the field.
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
  /** The scenario's parsed, unvalidated data. Integers too large for an exact number are bigints. */
  readonly data: unknown;
  /** Errors already found while parsing the text or the flags. */
  readonly faults: readonly LocatedError[];
  /** The names of the scenario fields that the importer filled in and the user did not write, such as "steps". */
  readonly implied?: readonly string[];
  /** Notes for the user about what the importer assumed or skipped, at most one of each kind. */
  readonly notices?: readonly ImportNotice[];
  /**
   * How Kubernetes starts the pods, if the input was a manifest. The scenario's leader and steps were derived from it.
   */
  readonly pods?: PodOrder;
  /** The sids of servers that a deployment file lists but does not start. */
  readonly off?: readonly number[];
  /** Set if the input was a table. Tables often omit the servers that are down. */
  readonly isTable?: true;
  /**
   * If the input contains a table, the numbers of the lines that belong to the table rather than to the text around it.
   */
  readonly tableLines?: ReadonlySet<number>;
  /**
   * Returns the source location of the value at `path`, or of its field name `key`. If the user did not write that
   * value, returns the location of the nearest enclosing one.
   */
  place(path: Path, key?: string): InputLocation;
}

/**
 * Returns the words that an error message uses to refer to another place in the input: its flag or field, or else its
 * line number.
 */
export function describeLocation({ path = "", line }: InputLocation): MessagePart {
  return path === "" && line !== undefined ? ["line", line] : ["written", path];
}
