import type { Header } from "../trace/format/events.ts";
import type { Difference } from "./protocol-difference-types.ts";
import type { Row } from "./results-per-protocol.ts";

export interface Comparison {
  /** The header of the scenario's ZooKeeper trace. It describes the cluster. */
  readonly header: Header;
  readonly rows: readonly Row[];
  readonly differences: readonly Difference[];
  /** The runs requested per protocol. A protocol whose first run uses no random numbers is not repeated. */
  readonly count: number;
  /** The seeds of the first and last run. */
  readonly seeds: readonly [number, number];
}
