import type { Effect, Step } from "../../../simulation/protocol-runner/protocol-interface.ts";
import type { Reply, Request } from "../../zookeeper-clients/algorithm/client-server-messages.ts";
import type { Client } from "../../zookeeper-clients/algorithm/client-session.ts";
import type { ZnodeEvent } from "../../zookeeper-clients/algorithm/session-and-watch-trace-events.ts";
import type { Store } from "../../zookeeper-clients/algorithm/znodes-and-sessions-state.ts";

export interface CuratorOptions {
  readonly recipe: "LeaderLatch" | "LeaderSelector";
  /** The session timeout in ms, as granted by the ZooKeeper server. */
  readonly sessionTimeout: number;
  /** How long each server stays leader, in ms. LeaderSelector only: it models the run time of takeLeadership(). */
  readonly turnMs: number;
  /**
   * Whether a server competes for leadership again after its turn as leader has ended. This applies only to Curator's
   * LeaderSelector class, in which servers take turns.
   */
  readonly autoRequeue: boolean;
}

/**
 * Curator asks for a 60 s session timeout, but ZooKeeper grants at most 20 ticks: 40 s with the usual tickTime. See
 * CuratorFrameworkFactory.DEFAULT_SESSION_TIMEOUT_MS and ZooKeeperServer.getMaxSessionTimeout.
 */
export const defaultSessionTimeoutMs = 40_000;

export type CuratorMessage = Request | Reply;

/**
 * A server's role in a Curator election. Here OBSERVING means that the server has left the election, for example by
 * calling `close`.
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
  readonly znodePath: string | null;
  /** Whether this server has asked ZooKeeper to create its znode and is waiting for the reply. */
  readonly creating: boolean;
  /**
   * The znode that this server watches while it waits to become leader: the one numbered just below its own. Null if
   * the server is not waiting.
   */
  readonly predecessor: { readonly path: string; readonly owner: number | null } | null;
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
 * A trace event that lists the servers in a Curator election, sorted by the sequence numbers of their znodes. It is
 * emitted at the start of each scenario step, and whenever the list changes.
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

/** Returns the ZooKeeper path under which each server creates its znode to take part in a Curator election. */
export function parentOf({ recipe }: CuratorOptions): string {
  return recipe === "LeaderLatch" ? "/latch" : "/selector";
}

/**
 * Returns the path of a znode in Curator's queue without its sequence number, such as `/latch/latch-`
 * (LeaderLatch.LOCK_NAME, InterProcessMutex.LOCK_NAME).
 *
 * Real Curator also adds `_c_<UUID>-` (ProtectedUtils), which does not affect the order of the queue
 * (LockInternals.getSortedChildren).
 */
export function prefixOf(options: CuratorOptions): string {
  return `${parentOf(options)}/${options.recipe === "LeaderLatch" ? "latch-" : "lock-"}`;
}
