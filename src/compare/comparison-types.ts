import type { Header } from "../trace/format/events.ts";
import type { Difference } from "./protocol-difference-types.ts";
import type { Row } from "./results-per-protocol.ts";

/** The results of running one scenario under several protocols. */
export interface Comparison {
  /** The scenario's trace header, as it would appear in a ZooKeeper trace. */
  readonly header: Header;
  readonly rows: readonly Row[];
  readonly differences: readonly Difference[];
  /** Number of runs for each protocol that uses randomness. */
  readonly count: number;
  /** The seeds of the first and last run. They are equal if there is only one run. */
  readonly seeds: readonly [number, number];
}
