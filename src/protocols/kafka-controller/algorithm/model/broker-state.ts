/** The state of a broker, and helpers for updating it. */
import type { Effect } from "../../../../simulation/protocol-runner/protocol.ts";
import { type Client, newClient } from "../../../zookeeper-clients/algorithm/client-session.ts";
import { ShardedMap } from "../../../zookeeper-clients/algorithm/immutable-sharded-map.ts";
import type { KafkaEvent, PartitionChangeReason, PartitionKeptReason, StateEvent } from "./events.ts";
import type { KafkaMessage, StateWriteReason } from "./network-messages.ts";
import type { Options } from "./options.ts";
import type { Selector } from "./partition-leader-selectors.ts";
import type { ReplicaLog } from "./replica-log.ts";
import type { StoredPartition } from "./znodes.ts";

/** A broker's replica of one partition. The log and the high watermark are stored on disk. */
export interface Replica {
  readonly log: ReplicaLog;
  /** All in-sync replicas have every record below this offset. */
  readonly highWatermark: number;
  readonly leader: number | null;
  /** The leader epoch, or -1 if no controller has announced one yet. */
  readonly epoch: number;
  /**
   * True if this follower has an unanswered fetch request for the partition. The follower repeats the request
   * periodically.
   */
  readonly waiting: boolean;
  /** Extra state that only the partition's leader keeps. Null on a follower. */
  readonly led: LeaderPartitionState | null;
}

export interface LeaderPartitionState {
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  /** The new list of in-sync replicas that the leader is writing to ZooKeeper. Null if no write is in progress. */
  readonly asked: readonly number[] | null;
  readonly controllerEpoch: number;
  readonly target: readonly number[] | null;
  /** Version of the partition's znode. */
  readonly version: number;
  /** The length of the leader's log (log end offset) at the start of the current leader epoch. */
  readonly epochStartOffset: number;
  /**
   * Each follower's progress, by sid. The follower has confirmed the records up to offset `end`. The leader has sent it
   * the records up to offset `sent`.
   */
  readonly followers: ReadonlyMap<number, { readonly end: number; readonly sent: number }>;
}

/** A unit of work for the controller, which handles one at a time (ControllerEventManager). */
export type Task =
  | { readonly kind: "failover" }
  /** The Kafka controller must handle a change in the list of registered brokers (the children of /brokers/ids). */
  | { readonly kind: "brokers" }
  | { readonly kind: "gone"; readonly brokers: readonly number[] }
  /**
   * New or restarted brokers have registered in ZooKeeper. `brokers` maps each sid to the creation zxid of its znode.
   */
  | { readonly kind: "back"; readonly brokers: ReadonlyMap<number, number> }
  | { readonly kind: "preferred"; readonly partitions: readonly string[] | null }
  | { readonly kind: "reassign"; readonly targets: Readonly<Record<string, readonly number[]>> }
  /** A partition is moving to other brokers. The controller must check whether the new replicas are in sync. */
  | { readonly kind: "moving"; readonly partition: string }
  | { readonly kind: "shut-down"; readonly broker: number };

/** The task that the controller is working on, with its progress. */
export interface ActiveTask {
  readonly task: Task;
  /** The znode paths for which the Kafka controller still awaits a reply from ZooKeeper. */
  readonly awaited: ShardedMap<true>;
  /** The brokers found under /brokers/ids so far. Maps each sid to the creation zxid of its znode. */
  readonly found: ReadonlyMap<number, number>;
  /**
   * The writes that the Kafka controller has sent to ZooKeeper for this task. Each changes the state of one partition,
   * and is keyed by that partition's znode path.
   */
  readonly asked: ShardedMap<PendingStateWrite>;
  /**
   * The brokers that lost their replica of a Kafka partition in this task, because the partition moved to other
   * brokers.
   */
  readonly dropped: readonly { readonly partition: string; readonly brokers: readonly number[] }[];
  readonly changed: readonly string[];
  /** The partitions that stay unchanged because their leader is still alive. */
  readonly kept: readonly string[];
}

/** The controller's decision for a partition: a new state (`next`), or no change (`kept`). */
export type Decision =
  | { readonly next: StoredPartition; readonly selector: Selector | null; readonly reason: PartitionChangeReason }
  | { readonly kept: Selector; readonly reason: PartitionKeptReason };

export interface PendingStateWrite {
  readonly previous: StoredPartition;
  readonly decision: Extract<Decision, { next: StoredPartition }>;
}

export interface Controller {
  readonly epoch: number;
  /**
   * The live brokers, by sid. The value is the zxid that created the broker's znode ("broker epoch" since Kafka 2.2).
   */
  readonly live: ReadonlyMap<number, number>;
  readonly leaving: ReadonlySet<number>;
  /** Each partition's state as last read from or written to ZooKeeper. */
  readonly partitions: ShardedMap<StoredPartition & { readonly version: number }>;
  readonly tasks: readonly Task[];
  readonly work: ActiveTask | null;
}

/** The writer of a partition's state: the controller, or the partition's leader (identified by its leader epoch). */
export type Writer = "controller" | number;

export interface ShutdownState {
  /** Number of shutdown requests that have failed so far. */
  readonly failed: number;
  /**
   * The Kafka partitions that this broker has not been able to hand over to another leader, as of its last attempt to
   * shut down.
   */
  readonly remaining: readonly string[];
  /** True while the broker waits to retry its shutdown request. False while it waits for the controller's reply. */
  readonly isWaitingToRetry: boolean;
}

export interface Broker {
  readonly kind: "broker";
  readonly sid: number;
  readonly options: Options;
  readonly client: Client;
  readonly registered: boolean;
  readonly role: "LOOKING" | "FOLLOWING" | "LEADING" | "DOWN";
  /** The current controller as far as this broker knows. */
  readonly knownController: number | null;
  /** The highest controller epoch that this Kafka broker has seen in a request from a controller. */
  readonly epoch: number;
  readonly replicas: ReadonlyMap<string, Replica>;
  /** The followers to which this Kafka broker may send new records in the current scenario step, or null for all. */
  readonly reach: readonly number[] | null;
  /** Followers that have not fetched for replicaLagMs. */
  readonly lagging: ReadonlySet<number>;
  /**
   * Remembers who is waiting for each ZooKeeper write that has no reply yet. A Kafka broker can write the same znode
   * both as the controller and as a partition's leader. Each znode path maps to a list, oldest write first.
   */
  readonly pendingWriters: ShardedMap<readonly Writer[]>;
  readonly controller: Controller | null;
  /** Each broker's initial number of records, by sid. */
  readonly initialRecordsBySid: ReadonlyMap<number, number>;
  readonly shutdown: ShutdownState | null;
}

/** Creates the state of a broker that is down and has the given replicas on disk. */
export function downBroker(
  sid: number,
  options: Options,
  initialRecordsBySid: Broker["initialRecordsBySid"],
  replicas: Broker["replicas"],
): Broker {
  return {
    kind: "broker",
    sid,
    options,
    client: newClient(options.sessionTimeout),
    registered: false,
    role: "DOWN",
    knownController: null,
    epoch: 0,
    replicas,
    reach: null,
    lagging: new Set(),
    pendingWriters: ShardedMap.empty,
    controller: null,
    initialRecordsBySid,
    shutdown: null,
  };
}

export type KafkaEffect = Effect<KafkaMessage, KafkaEvent | StateEvent>;

/**
 * A mutable copy of a broker's state, used while the broker handles one input. It also collects the resulting effects,
 * such as messages and timers.
 */
export type Draft = { -readonly [K in keyof Broker]: Broker[K] } & { readonly effects: KafkaEffect[] };

export function emitEvent(draft: Draft, event: KafkaEvent | StateEvent): void {
  draft.effects.push({ kind: "event", event });
}

/** Sends a request to ZooKeeper. Returns false, without sending, if the broker has no session. */
export function sendToZooKeeper(draft: Draft, make: (session: number) => KafkaMessage): boolean {
  const { session } = draft.client;
  if (session === null) return false;
  draft.effects.push({ kind: "send", to: "zookeeper", message: make(session) });
  return true;
}

/**
 * Asks ZooKeeper to write a partition's state. The write fails if the znode's version is no longer `version`. Returns
 * false, without sending, if the broker has no session.
 */
export function requestStateWrite(
  draft: Draft,
  writer: Writer,
  path: string,
  data: string,
  version: number,
  because?: StateWriteReason,
): boolean {
  const why = because && { because };
  if (!sendToZooKeeper(draft, (session) => ({ kind: "set", session, path, data, version, ...why }))) return false;
  draft.pendingWriters = draft.pendingWriters.with(path, [...(draft.pendingWriters.get(path) ?? []), writer]);
  return true;
}

/**
 * Finds out which part of a Kafka broker a ZooKeeper reply is meant for: the controller or a partition's leader. It
 * takes the oldest unanswered write to `path` off the list, and returns that write's sender.
 */
export function takeWriter(draft: Draft, path: string): Writer | undefined {
  const [first, ...rest] = draft.pendingWriters.get(path) ?? [];
  draft.pendingWriters = rest.length > 0 ? draft.pendingWriters.with(path, rest) : draft.pendingWriters.without(path);
  return first;
}

/** Sets the broker's role, and emits a `state` event if the role changed. */
export function changeRole(draft: Draft, to: Broker["role"], reason: string): void {
  const from = draft.role;
  draft.role = to;
  const term = draft.controller?.epoch;
  if (from !== to) {
    const led = to === "LEADING" && term !== undefined;
    emitEvent(draft, { type: "state", sid: draft.sid, from, to, reason, ...(led && { term }) });
  }
}
