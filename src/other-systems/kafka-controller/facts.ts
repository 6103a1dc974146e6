import { groupBy } from "../../core/lists.ts";
import type { StepAction } from "../../core/trace/format/events.ts";
import type { ProtocolEvent, ProtocolTrace } from "../../core/trace/format/protocol-events.ts";
import type { Occurrence } from "../../core/trace/leaderships.ts";
import type { TraceView } from "../../core/trace/trace-view.ts";
import type { Statement } from "../presenter.ts";
import type { KafkaEvent, PartitionChangeReason, PartitionKeptReason } from "./events.ts";
import type { Selector } from "./selectors.ts";

export type TracedEvent = KafkaEvent & { readonly t: number };
export type AnyEvent = ProtocolEvent<TracedEvent>;
export type KafkaTrace = ProtocolTrace<TracedEvent>;
export type KafkaView = TraceView<AnyEvent>;
export type KafkaStatement = Statement<KafkaFact> & { readonly label?: string };
export type EventOf<T extends KafkaEvent["type"]> = Extract<TracedEvent, { type: T }>;
export type IndexedEvent<T extends KafkaEvent["type"]> = Occurrence<EventOf<T>>;

/** Partitions that share one sentence. `names` lists only the first few. */
export interface Alike {
  readonly count: number;
  readonly names: readonly string[];
}

/** Totals at the end of the run: partitions, offline partitions and lost records. */
export interface ReplicaState {
  readonly partitions: number;
  /** Number of partitions without a running leader. */
  readonly offline: number;
  /** Number of committed records that were lost. */
  readonly lost: number;
}

export type KafkaFact =
  /**
   * Kafka broker `sid` became controller, because it created the znode /controller first. `tried` lists all brokers
   * that tried to create that znode, earliest attempt first.
   */
  | ({
      readonly kind: "wonRace";
      readonly sid: number;
      readonly epoch: number;
      readonly tried: readonly number[];
    } & ReplicaState)
  | ({ readonly kind: "alone"; readonly sid: number; readonly epoch: number } & ReplicaState)
  | ({ readonly kind: "stayed"; readonly sid: number; readonly epoch: number } & ReplicaState)
  | ({ readonly kind: "nobody"; readonly up: readonly number[] } & ReplicaState)
  | { readonly kind: "step"; readonly number: number; readonly of: number; readonly action: StepAction }
  | {
      readonly kind: "before";
      readonly brokers: readonly number[];
      readonly partitions: number;
      readonly replicas: number;
    }
  /**
   * The ZooKeeper session of Kafka broker `sid` ended, so ZooKeeper deleted the broker's ephemeral znodes. `ms` is the
   * time since the start of the scenario step.
   */
  | {
      readonly kind: "ended";
      readonly sid: number;
      readonly how: "expired" | "closed";
      readonly ms: number;
      readonly controller: boolean;
    }
  /**
   * Counts the ZooKeeper watches that fired when Kafka's controller changed.
   * - `woken`: how many watches fired when the znode /controller was deleted.
   * - `again`: how many watches fired when that znode was created again.
   * - `followers`: the number of follower replicas in all partitions, shown for comparison. If Kafka had no controller,
   *   every follower would have to watch its partition's leader.
   */
  | {
      readonly kind: "woken";
      readonly woken: number;
      readonly again: number;
      readonly partitions: number;
      readonly followers: number;
    }
  | {
      readonly kind: "race";
      readonly tried: readonly number[];
      readonly winner: number;
      readonly epoch: number;
      readonly ms: number;
    }
  | { readonly kind: "unopposed"; readonly sid: number; readonly epoch: number; readonly ms: number }
  /** There was no controller for `ms` milliseconds. A paused controller does not count as a controller. */
  | { readonly kind: "vacant"; readonly ms: number }
  /**
   * Kafka broker `sid` still believes that it is the controller, although another broker has replaced it.
   * - If it finds out during the same scenario step, `ms` is how long that takes.
   * - If it finds out in a later step, `step` is the number of that step.
   * - If it never finds out, both are null.
   */
  | {
      readonly kind: "stale";
      readonly sid: number;
      readonly epoch: number;
      readonly ms: number | null;
      readonly step: number | null;
    }
  | {
      readonly kind: "resigned";
      readonly sid: number;
      readonly epoch: number | null;
      readonly reason: "session-expired" | "epoch-raised" | "shut-down";
    }
  | {
      readonly kind: "changed";
      readonly partitions: Alike;
      readonly by: number;
      readonly replicas: readonly number[] | null;
      readonly was: number | null;
      /**
       * True if `was`, the Kafka partition's old leader, is only a leftover in ZooKeeper from before the cluster
       * started.
       */
      readonly fromBefore: boolean;
      readonly leader: number | null;
      readonly isrWas: readonly number[];
      readonly isr: readonly number[];
      readonly epoch: number | null;
      readonly selector: Selector | null;
      readonly reason: PartitionChangeReason;
      /**
       * True if `leader`, the Kafka partition's leader, is down or paused, but still counts as alive because its
       * ZooKeeper session has not expired.
       */
      readonly leaderStill: boolean;
      /** The brokers that should take over the partition in a reassignment, but are not running. */
      readonly missing: readonly number[];
    }
  | { readonly kind: "more"; readonly partitions: number }
  | {
      readonly kind: "kept";
      readonly partitions: Alike;
      readonly by: number;
      /** True if these Kafka partitions have no leader. */
      readonly offline: boolean;
      readonly selector: Selector;
      readonly reason: PartitionKeptReason;
    }
  | {
      readonly kind: "told";
      readonly by: number;
      readonly epoch: number;
      readonly leaderAndIsr: readonly number[];
      readonly updateMetadata: readonly number[];
      readonly stopReplica: readonly number[];
      /**
       * True if the Kafka controller's requests to the brokers were all still in transit when the scenario step ended.
       */
      readonly underway: boolean;
    }
  | {
      readonly kind: "fenced";
      readonly from: number;
      readonly by: readonly number[];
      readonly rpcs: number;
      readonly epoch: number;
      readonly current: number;
    }
  | {
      readonly kind: "inSync";
      readonly partitions: Alike;
      readonly by: number;
      readonly joined: readonly number[];
      readonly fell: readonly number[];
      readonly isr: readonly number[];
    }
  /** Clients tried to write to Kafka, but nothing was written, because no topic partition had a running leader. */
  | { readonly kind: "notWritten" }
  /**
   * Kafka clients wrote records to partitions. `twoLeaders` counts the partitions in which two leaders accepted writes.
   */
  | {
      readonly kind: "written";
      readonly records: number;
      /** How many of the written Kafka records were committed in the scenario step that wrote them. */
      readonly committed: number;
      readonly partitions: number;
      readonly twoLeaders: number;
      /** How many of the written Kafka records were not committed until a later scenario step. */
      readonly later?: number;
    }
  | {
      readonly kind: "uncommitted";
      readonly partitions: Alike;
      readonly sid: number;
      readonly kept: number;
      readonly lost: number;
    }
  | {
      readonly kind: "dataLoss";
      readonly partitions: Alike;
      readonly sid: number;
      readonly committedLost: number;
      readonly lost: number;
    }
  | { readonly kind: "truncated"; readonly partitions: Alike; readonly sid: number; readonly records: number }
  | { readonly kind: "registered"; readonly sids: readonly number[] }
  /** The broker failed to start, because its previous session had not expired yet. */
  | { readonly kind: "not-started"; readonly sid: number }
  | { readonly kind: "left"; readonly sid: number; readonly remaining: number }
  | { readonly kind: "nothing" }
  | { readonly kind: "kraft" }
  | { readonly kind: "defaults" }
  | { readonly kind: "model" }
  | { readonly kind: "epochs" }
  /**
   * A closing note about a difference from real Kafka, which automatically returns each partition to its preferred
   * leader. The simulation does that only on request. `asked` is true if the scenario's last step is such a request.
   */
  | { readonly kind: "rebalance"; readonly asked: boolean };

const maxNames = 3;

/** Groups items whose keys are equal as JSON. The groups are in order of first appearance. */
export function groupByKey<T>(items: readonly T[], keyOf: (item: T) => unknown): [T, ...T[]][] {
  return groupBy(items, (item) => JSON.stringify(keyOf(item)));
}

export function toPartitionGroup(names: readonly string[]): Alike {
  return { count: names.length, names: names.slice(0, maxNames) };
}

export function sumOf<T>(items: readonly T[], value: (item: T) => number): number {
  return items.reduce((sum, item) => sum + value(item), 0);
}
