/** The messages that brokers exchange with each other and with ZooKeeper. RPCs use the names from Kafka's protocol. */
import type { Reply, Request } from "../../../zookeeper-clients/algorithm/client-server-messages.ts";
import type { PartitionChangeReason } from "./events.ts";
import type { Selector } from "./partition-leader-selectors.ts";
import type { Batch } from "./replica-log.ts";

/** A partition's state in a LeaderAndIsr request. `version` is the version of its znode. */
export interface AnnouncedPartition {
  readonly partition: string;
  readonly leader: number | null;
  readonly leaderEpoch: number;
  readonly isr: readonly number[];
  readonly replicas: readonly number[];
  readonly version: number;
  readonly controllerEpoch: number;
  /** The brokers to which the partition is being reassigned, or null if no reassignment is in progress. */
  readonly target: readonly number[] | null;
}

export interface PartitionFetchRequest {
  readonly partition: string;
  /** The leader epoch that the follower knows. */
  readonly epoch: number;
  /** The offset of the next record that the Kafka follower needs. */
  readonly offset: number;
  readonly last: number;
}

export interface PartitionFetchResponse {
  readonly partition: string;
  readonly epoch: number;
  readonly records?: Batch;
  readonly highWatermark: number;
  /** Set if the follower's log conflicts with the leader's. It tells the follower where to truncate. */
  readonly diverging?: { readonly epoch: number; readonly end: number };
}

export type ControllerRpc =
  | {
      readonly kind: "LeaderAndIsr";
      readonly controllerEpoch: number;
      readonly partitions: readonly AnnouncedPartition[];
    }
  | {
      readonly kind: "UpdateMetadata";
      readonly controllerEpoch: number;
      readonly live: readonly number[];
      readonly partitions: readonly { readonly partition: string; readonly leader: number | null }[];
    }
  | {
      readonly kind: "StopReplica";
      readonly controllerEpoch: number;
      readonly partitions: readonly string[];
      readonly remove: boolean;
    };

export type BrokerMessage =
  | ControllerRpc
  | { readonly kind: "StaleControllerEpoch"; readonly rpc: ControllerRpc["kind"]; readonly epoch: number }
  | { readonly kind: "ControlledShutdown" }
  | { readonly kind: "ControlledShutdownResponse"; readonly remaining: readonly string[] }
  /** A Kafka follower asks its leader for new records. A request without partitions is just a heartbeat. */
  | { readonly kind: "Fetch"; readonly partitions: readonly PartitionFetchRequest[] }
  | {
      readonly kind: "FetchResponse";
      readonly partitions: readonly PartitionFetchResponse[];
      readonly refused: readonly string[];
    };

/**
 * Why the controller changed a partition's state. It is attached to the ZooKeeper request only so that the trace can
 * show it.
 */
export interface StateWriteReason {
  readonly selector: Selector | null;
  readonly reason: PartitionChangeReason;
}

type SetRequest = Extract<Request, { kind: "set" }> & { readonly because?: StateWriteReason };

export type KafkaMessage = Exclude<Request, { kind: "set" }> | SetRequest | Reply | BrokerMessage;
