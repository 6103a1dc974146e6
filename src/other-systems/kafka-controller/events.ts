import type { ZnodeEvent } from "../zookeeper-clients/model.ts";
import type { Selector } from "./selectors.ts";

/** A partition's state as stored in ZooKeeper. */
export interface PartitionEntry {
  readonly partition: string;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  readonly leader: number | null;
  readonly epoch: number;
}

export type PartitionChangeReason =
  | "in-sync"
  | "unclean"
  | "no-isr-live"
  | "no-replica-live"
  | "replica-gone"
  | "preferred"
  | "reassigning"
  | "reassigned"
  | "shutting-down";

export type PartitionKeptReason =
  | "leader-live"
  | "no-isr-live"
  | "no-replica-live"
  | "leads-already"
  | "not-live"
  | "not-in-sync"
  | "no-target-in-sync"
  | "no-other-in-sync";

export type KafkaEvent =
  | ZnodeEvent
  /** The initial partitions and each broker's number of records. Emitted once, in the first scenario step. */
  | {
      readonly type: "partitions";
      readonly partitions: readonly PartitionEntry[];
      readonly ends: readonly { readonly sid: number; readonly end: number }[];
    }
  /** A broker created its ephemeral znode /brokers/ids/<sid>. */
  | { readonly type: "registered"; readonly sid: number; readonly session: number }
  | {
      readonly type: "controller";
      readonly sid: number;
      /**
       * What happened to the broker in Kafka's controller election:
       * - `attempt`: the broker tries to create the znode /controller.
       * - `lost-race`: another broker created /controller first.
       * - `elected`: the broker became the controller.
       * - `resigned`: the broker gave up being the controller.
       *
       * `resigned` can also occur without `elected`, if the broker created /controller but then failed to increment
       * /controller_epoch. `reason` is then `epoch-raised`.
       */
      readonly change: "attempt" | "lost-race" | "elected" | "resigned";
      /** The controller epoch in which this broker was elected. Null if the broker has not become the controller. */
      readonly epoch: number | null;
      /** The sid of the broker that won the race and owns /controller. Present only if `change` is `lost-race`. */
      readonly winner?: number | null;
      readonly reason?: "session-expired" | "epoch-raised" | "shut-down";
    }
  /** The controller read the live brokers from /brokers/ids. */
  | {
      readonly type: "brokers";
      readonly sid: number;
      readonly epoch: number;
      readonly live: readonly number[];
      readonly gone: readonly number[];
      readonly back: readonly number[];
    }
  /** The controller changed a partition's state in ZooKeeper. */
  | {
      readonly type: "partition";
      readonly sid: number;
      readonly controllerEpoch: number;
      readonly partition: string;
      readonly replicas: readonly number[];
      readonly leader: number | null;
      readonly was: number | null;
      readonly isr: readonly number[];
      readonly isrWas: readonly number[];
      /** The partition's leader epoch. */
      readonly epoch: number;
      /**
       * The rule that chose the partition's leader (Kafka's PartitionLeaderSelector). Null if the replicas changed but
       * no leader had to be chosen.
       */
      readonly selector: Selector | null;
      readonly reason: PartitionChangeReason;
    }
  /** The controller checked these partitions and left them unchanged. */
  | {
      readonly type: "kept";
      readonly sid: number;
      readonly controllerEpoch: number;
      readonly partitions: readonly string[];
      readonly selector: Selector;
      readonly reason: PartitionKeptReason;
    }
  /** A broker rejected an RPC because it has seen a higher controller epoch. */
  | {
      readonly type: "fenced";
      readonly sid: number;
      readonly from: number;
      readonly rpc: "LeaderAndIsr" | "UpdateMetadata" | "StopReplica";
      readonly epoch: number;
      readonly current: number;
    }
  /** A broker accepted an RPC from a controller. */
  | {
      readonly type: "accepted";
      readonly sid: number;
      readonly from: number;
      readonly rpc: "LeaderAndIsr" | "UpdateMetadata" | "StopReplica";
      readonly epoch: number;
      /**
       * Number of partitions that the broker leads in a new leader epoch because of this RPC. `follows` counts those
       * that it follows.
       */
      readonly leads: number;
      readonly follows: number;
    }
  /**
   * A replica starts leading the partition in a new leader epoch. It may have led in the previous epoch too. `end` is
   * its log end offset.
   */
  | {
      readonly type: "leads";
      readonly sid: number;
      readonly partition: string;
      readonly epoch: number;
      readonly end: number;
      readonly highWatermark: number;
    }
  /** A partition leader changed its in-sync replicas in ZooKeeper. */
  | {
      readonly type: "isr";
      readonly sid: number;
      readonly partition: string;
      readonly isr: readonly number[];
      readonly isrWas: readonly number[];
      readonly epoch: number;
    }
  /** Records were appended, committed or truncated. Offset `from` is inclusive and `to` is exclusive. */
  | {
      readonly type: "records";
      readonly sid: number;
      readonly change: "appended" | "committed" | "truncated";
      readonly partition: string;
      readonly from: number;
      readonly to: number;
      readonly epoch: number;
    }
  /** A broker completed a controlled shutdown. `remaining` lists the partitions that it still led. */
  | { readonly type: "left"; readonly sid: number; readonly remaining: readonly string[] };

export interface StateEvent {
  readonly type: "state";
  readonly sid: number;
  readonly from: "LOOKING" | "FOLLOWING" | "LEADING" | "OBSERVING" | "DOWN";
  readonly to: "LOOKING" | "FOLLOWING" | "LEADING" | "OBSERVING" | "DOWN";
  readonly reason: string;
  readonly term?: number;
}
