import type { Effect, Step } from "../../../simulation/protocol-runner/protocol-interface.ts";
import type { Client } from "../../zookeeper-based/algorithm/client-session.ts";
import type { ZnodeEvent } from "../../zookeeper-based/algorithm/events.ts";
import type { Reply, Request } from "../../zookeeper-based/algorithm/messages.ts";
import type { Store } from "../../zookeeper-based/algorithm/znode-store-state.ts";

export interface CuratorOptions {
  readonly recipe: "LeaderLatch" | "LeaderSelector";
  /** The session timeout in ms, as granted by the ZooKeeper server. */
  readonly sessionTimeout: number;
  /** How long a server leads before it hands over, in ms: the duration of takeLeadership (LeaderSelector only). */
  readonly turnMs: number;
  /** Whether a server rejoins the queue after its turn as leader (LeaderSelector only). */
  readonly autoRequeue: boolean;
}

/**
 * Curator asks for 60 s (CuratorFrameworkFactory.DEFAULT_SESSION_TIMEOUT_MS). A ZooKeeper server grants 2 to 20 ticks
 * (ZooKeeperServer.getMinSessionTimeout, getMaxSessionTimeout), which is 4 to 40 s with the usual tickTime of 2 s.
 */
export const defaultSessionTimeoutMs = 40_000;

export type CuratorMessage = Request | Reply;

/**
 * The state of a server in a Curator election. OBSERVING means that it has left the election: it was closed, or it has
 * led once and does not rejoin the queue.
 */
export type Role = "LOOKING" | "FOLLOWING" | "LEADING" | "OBSERVING" | "DOWN";

/** The state of a server that runs a LeaderLatch or a LeaderSelector. */
export interface Contender {
  readonly kind: "contender";
  readonly sid: number;
  readonly options: CuratorOptions;
  readonly client: Client;
  readonly role: Role;
  /** Path of this server's znode, or null if it has none or has not received the path yet. */
  readonly node: string | null;
  /** Whether a request to create the znode is awaiting its reply. */
  readonly creating: boolean;
  /** The preceding znode in the queue, which this server watches, and its owner. */
  readonly before: { readonly path: string; readonly owner: number | null } | null;
  /** Number of times that this server has become leader in the current scenario step (LeaderSelector only). */
  readonly turns: number;
}

export interface Service {
  readonly kind: "service";
  readonly store: Store;
  readonly options: CuratorOptions;
}

export type CuratorState = Contender | Service;

/**
 * A trace event that lists Curator's queue of znodes, in order. It is emitted at the start of each scenario step and
 * whenever the queue changes.
 */
export interface QueueEvent {
  readonly type: "queue";
  readonly places: readonly { readonly sid: number; readonly znode: string }[];
  /** Number of watches that are currently set in the ZooKeeper service. */
  readonly held: number;
}

export interface TurnEvent {
  readonly type: "turn";
  readonly sid: number;
  readonly change: "begins" | "ends" | "interrupted";
}

export interface CuratorRoleEvent {
  readonly type: "state";
  readonly sid: number;
  readonly from: Role;
  readonly to: Exclude<Role, "DOWN">;
  readonly reason: string;
}

export type CuratorEvent = ZnodeEvent | QueueEvent | TurnEvent | CuratorRoleEvent;
export type CuratorEffect = Effect<CuratorMessage, CuratorEvent>;
export type CuratorStep = Step<CuratorState, CuratorMessage, CuratorEvent>;

/** Returns the path of the znode under which the servers queue. */
export function parentOf({ recipe }: CuratorOptions): string {
  return recipe === "LeaderLatch" ? "/latch" : "/selector";
}

/**
 * Returns the path prefix of the queue znodes (LeaderLatch.LOCK_NAME, InterProcessMutex.LOCK_NAME).
 *
 * Real Curator also prepends `_c_<UUID>-`, so that it can find its znode after a lost reply (ProtectedUtils). This does
 * not affect the order, which depends only on the trailing number (LockInternals.getSortedChildren).
 */
export function prefixOf(options: CuratorOptions): string {
  return `${parentOf(options)}/${options.recipe === "LeaderLatch" ? "latch-" : "lock-"}`;
}
