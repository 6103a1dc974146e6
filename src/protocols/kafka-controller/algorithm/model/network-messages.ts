/** RPCs have the names of Kafka's protocol. */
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
  /** The new replicas, while the partition is being reassigned. */
  readonly target: readonly number[] | null;
}

export interface PartitionFetchRequest {
  readonly partition: string;
  readonly epoch: number;
  readonly offset: number;
  readonly last: number;
}

export interface PartitionFetchResponse {
  readonly partition: string;
  readonly epoch: number;
  readonly records?: Batch;
  readonly highWatermark: number;
  /** Tells a follower whose log conflicts with the leader's where to truncate. */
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
  /** A request without partitions is just a heartbeat. */
  | { readonly kind: "Fetch"; readonly partitions: readonly PartitionFetchRequest[] }
  | {
      readonly kind: "FetchResponse";
      readonly partitions: readonly PartitionFetchResponse[];
      readonly refused: readonly string[];
    };

/** Attached to the ZooKeeper request only so that the trace can show it. */
export interface StateWriteReason {
  readonly selector: Selector | null;
  readonly reason: PartitionChangeReason;
}

type SetRequest = Extract<Request, { kind: "set" }> & { readonly because?: StateWriteReason };

export type KafkaMessage = Exclude<Request, { kind: "set" }> | SetRequest | Reply | BrokerMessage;
