/** What brokers and ZooKeeper tell each other. RPCs have the names of Kafka's protocol. */
import type { Reply, Request } from "../../../znodes/rules/messages.ts";
import type { PartitionChangeReason } from "./events.ts";
import type { Batch } from "./replica-log.ts";
import type { Selector } from "./selectors.ts";

/** A partition as the controller tells it. `version` is that of its znode. */
export interface AnnouncedPartition {
  readonly partition: string;
  readonly leader: number | null;
  readonly leaderEpoch: number;
  readonly isr: readonly number[];
  readonly replicas: readonly number[];
  readonly version: number;
  readonly controllerEpoch: number;
  /** It moves to these. */
  readonly target: readonly number[] | null;
}

export interface PartitionFetchRequest {
  readonly partition: string;
  /** Leader epoch, as the follower knows it. */
  readonly epoch: number;
  /** Where its log ends, and the leader epoch of its last record. */
  readonly offset: number;
  readonly last: number;
}

export interface PartitionFetchResponse {
  readonly partition: string;
  readonly epoch: number;
  readonly records?: Batch;
  readonly highWatermark: number;
  /** The follower's log parts from the leader's there. */
  readonly diverging?: { readonly epoch: number; readonly end: number };
}

/** To brokers, of a controller. */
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
  /** What changed since the last one; a follower that has everything sends an empty one now and then. */
  | { readonly kind: "Fetch"; readonly partitions: readonly PartitionFetchRequest[] }
  | {
      readonly kind: "FetchResponse";
      readonly partitions: readonly PartitionFetchResponse[];
      readonly refused: readonly string[];
    };

/** Why a controller writes a partition's state: not for ZooKeeper, only for the trace. */
export interface StateWriteReason {
  readonly selector: Selector | null;
  readonly reason: PartitionChangeReason;
}

type SetRequest = Extract<Request, { kind: "set" }> & { readonly because?: StateWriteReason };

export type KafkaMessage = Exclude<Request, { kind: "set" }> | SetRequest | Reply | BrokerMessage;
