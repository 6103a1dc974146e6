import type { Header } from "../trace/format/events.ts";
import type { Difference } from "./protocol-difference-types.ts";
import type { Row } from "./results-per-protocol.ts";

/** The results of running one scenario under several protocols. */
export interface Comparison {
  /** The header of the scenario's ZooKeeper trace. It describes the cluster. */
  readonly header: Header;
  readonly rows: readonly Row[];
  readonly differences: readonly Difference[];
  /**
   * The number of runs that the user requested for each protocol. If a protocol's first run uses no random numbers, it
   * is not repeated, because all its runs would be the same.
   */
  readonly count: number;
  /** The seeds of the first and last run. They are equal if there is only one run. */
  readonly seeds: readonly [number, number];
}
