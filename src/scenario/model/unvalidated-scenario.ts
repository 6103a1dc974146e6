/** A scenario before validation: the parsed data, and the source location of each value. */
import type { ErrorCode } from "../../errors/error-codes.ts";
import type { Path } from "../../errors/field-path.ts";
import type { InputLocation, LocatedError } from "../../errors/input-error.ts";
import type { MessagePart } from "../../errors/message-parts.ts";
import type { ImportNotice } from "./import-warning-types.ts";

/** A validation error, located by its path in the scenario data. */
export interface ValidationIssue {
  path: Path;
  fault: ErrorCode;
  /**
   * The name of an unknown field, such as a typo. If it is set, `path` points to the object that contains the field.
   */
  key?: string;
}

/**
 * How Kubernetes starts the pods of an ensemble:
 * - `inOrder`: the pods start one after another
 * - `firstAlone`: only the first pod ever starts, because its readiness probe waits for a quorum
 * - `joining`: the first pod leads by itself, and the others are added to its ensemble
 */
export type PodOrder = "inOrder" | "firstAlone" | "joining";

export interface Description {
  /** The scenario's parsed, unvalidated data. Integers that are too large for a `number` are bigints. */
  readonly data: unknown;
  /** Errors found before validation, while parsing the scenario's text or the command-line flags. */
  readonly faults: readonly LocatedError[];
  /**
   * The scenario fields that the importer filled in by itself. For example, it adds "steps" if a table marks a server
   * as down.
   */
  readonly implied?: readonly string[];
  /** Set if the first step comes from `--fail` or a top-level `fail` field, and not from a list of steps. */
  readonly describesFailure?: true;
  /** Notes for the user about what the importer assumed or skipped, at most one of each kind. */
  readonly notices?: readonly ImportNotice[];
  /** The order in which Kubernetes starts the pods, if the scenario was imported from a manifest. */
  readonly pods?: PodOrder;
  /** The sids of servers that a Compose or Kubernetes file lists but does not start. */
  readonly off?: readonly number[];
  /** Set if the input was a table. Tables often omit the servers that are down. */
  readonly isTable?: true;
  /** The line numbers of the table in the input, if there is one. All other lines are text around the table. */
  readonly tableLines?: ReadonlySet<number>;
  /**
   * Returns where in the user's input the value at `path` was written, for an error message. For a missing value, it
   * returns the location of the parent object or list.
   *
   * @param key a field of the object at `path`; pass it to locate that field's name, such as a misspelt one
   */
  place(path: Path, key?: string): InputLocation;
}

/** Names a place in the input for an error message: the flag or field if it is known, otherwise the line number. */
export function describeLocation({ path = "", line }: InputLocation): MessagePart {
  return path === "" && line !== undefined ? ["line", line] : ["written", path];
}
