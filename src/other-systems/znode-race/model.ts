import type { Effect, Step } from "../protocol-runner/protocol.ts";
import type { Client } from "../zookeeper-clients/client.ts";
import type { Reply, Request, ZnodeEvent } from "../zookeeper-clients/model.ts";
import type { Store } from "../zookeeper-clients/store.ts";

export interface RaceOptions {
  /** Each partition elects its own leader, and has a replica on every server. */
  readonly partitions: number;
  readonly sessionTimeout: number;
}

export type RaceMessage = Request | Reply;

export interface Replica {
  readonly kind: "replica";
  readonly sid: number;
  readonly up: boolean;
  readonly client: Client;
  /** By partition, as far as this replica knows. */
  readonly leaders: readonly (number | null)[];
}

export interface Service {
  readonly kind: "service";
  readonly store: Store;
  readonly timeoutMs: number;
}

export type RaceState = Replica | Service;

/** A replica has learned who leads a partition, or no longer knows a leader. Partitions are numbered from 1. */
export interface ViewEvent {
  readonly type: "view";
  readonly sid: number;
  readonly partition: number;
  readonly leader: number | null;
  /**
   * Why the replica's view of the partition leader changed: it created or read the leader znode, its watch fired, or
   * its session expired.
   */
  readonly why: "created" | "read" | "watch" | "session-expired";
}

/**
 * Reports the number of watches in ZooKeeper at the start of each scenario step. If the step crashes a server, that
 * server's watches are already gone.
 */
export interface WatchCountEvent {
  readonly type: "holds";
  readonly watches: number;
}

export interface RaceRoleEvent {
  readonly type: "state";
  readonly sid: number;
  readonly from: "LOOKING" | "FOLLOWING" | "LEADING" | "DOWN";
  readonly to: "LOOKING" | "FOLLOWING" | "LEADING";
  readonly reason: string;
}

export type RaceEvent = ZnodeEvent | ViewEvent | WatchCountEvent | RaceRoleEvent;
export type RaceEffect = Effect<RaceMessage, RaceEvent>;
export type RaceStep = Step<RaceState, RaceMessage, RaceEvent>;

export function leaderPath(partition: number): string {
  return `/partition-${partition}/leader`;
}

export function partitionOf(path: string): number | null {
  const [, digits] = /^\/partition-(\d+)\/leader$/.exec(path) ?? [];
  return digits === undefined ? null : Number(digits);
}
