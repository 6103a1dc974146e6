import type { PartitionChangeReason } from "./algorithm/model/events.ts";
import type { Selector } from "./algorithm/model/partition-leader-selectors.ts";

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
  /** For example, "preferred: first replica". */
  by(selector: Selector, why: string): string;
  reasons(texts: readonly string[]): string;
  readonly keeps: string;
  readonly caughtUp: string;
  readonly lagged: string;
  more(count: number): string;
  readonly counts: readonly [broker: string, before: string, now: string];
  /** `deleted` and `created` count the watches that fired for /controller, and `held` those that are set now. */
  watches(deleted: number, created: number, held: number, ofController: boolean): string;
  ended(sid: number, ms: number, controller: boolean): string;
  fenced(from: number, epoch: number, by: readonly number[], current: number): string;
  offline(names: string): string;
  lost(committed: number, uncommitted: number): string;
  uncommitted(kept: number, lost: number): string;
  written(appended: number, committed: number): string;
}
