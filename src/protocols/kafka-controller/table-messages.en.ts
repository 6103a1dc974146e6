import type { PartitionChangeReason } from "./algorithm/model/events.ts";
import type { Selector } from "./algorithm/model/partition-leader-selectors.ts";

/** The messages of Kafka's tables, which every language must provide. */
export interface KafkaTableMessages {
  readonly race: readonly [broker: string, asks: string, outcome: string];
  won(epoch: number): string;
  late(winner: number | null): string;
  readonly cut: string;
  readonly raceTitle: string;
  readonly partitionsTitle: string;
  readonly partitions: readonly [partition: string, replicas: string, inSync: string, leader: string, why: string];
  readonly nobody: string;
  readonly why: Readonly<Record<PartitionChangeReason, string>>;
  readonly selectors: Readonly<Record<Selector, string>>;
  /** Formats the rule that picked a partition's leader, and the reason. Example: "preferred: first replica". */
  by(selector: Selector, why: string): string;
  /** Joins several reasons for a Kafka partition's change into the text of one table cell. */
  reasons(texts: readonly string[]): string;
  readonly keeps: string;
  readonly caughtUp: string;
  readonly lagged: string;
  more(count: number): string;
  readonly counts: readonly [broker: string, before: string, now: string];
  /**
   * Returns text that reports how many ZooKeeper watches the Kafka brokers use.
   *
   * @param deleted number of watches that fired when the /controller znode was deleted
   * @param created number of watches that fired when /controller was created
   * @param held number of watches that are set now
   * @param ofController whether to mention the controller's own watch on /brokers/ids
   */
  watches(deleted: number, created: number, held: number, ofController: boolean): string;
  ended(sid: number, ms: number, controller: boolean): string;
  fenced(from: number, epoch: number, by: readonly number[], current: number): string;
  offline(names: string): string;
  lost(committed: number, uncommitted: number): string;
  uncommitted(kept: number, lost: number): string;
  written(appended: number, committed: number): string;
}
