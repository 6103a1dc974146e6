import type { ProtocolTrace } from "../../../trace/format/non-zookeeper-event-types.ts";
import type { SessionFact } from "../../zookeeper-clients/explain/explanation-types.ts";
import {
  type CuratorEvent,
  type CuratorOptions,
  defaultSessionTimeoutMs,
} from "../algorithm/state-and-option-types.ts";

export type TracedCuratorEvent = CuratorEvent & { readonly t: number };
export type CuratorTrace = ProtocolTrace<TracedCuratorEvent>;

export type CuratorFact =
  | SessionFact
  /** Server `leader` leads because it owns the first znode in Curator's election queue. */
  | { readonly kind: "leads"; readonly leader: number; readonly znode: string; readonly inTurns: RequeueMode | null }
  /**
   * Curator has no leader. `down` is true if all servers are down, and `empty` if no server has a znode in the election
   * queue.
   */
  | { readonly kind: "nobody"; readonly down: boolean; readonly empty: boolean }
  /** The servers in Curator's queue when the scenario step begins, in order. */
  | { readonly kind: "line"; readonly sids: readonly number[] }
  /**
   * The znode of server `gone` was deleted, which fired the watches of the servers in `woken`. `asleep` counts the
   * other servers in Curator's queue.
   */
  | { readonly kind: "woken"; readonly gone: number; readonly woken: readonly number[]; readonly asleep: number }
  | { readonly kind: "first"; readonly sid: number; readonly since: number; readonly znode: string }
  /** Server `sid` is waiting in the queue directly behind server `behind`. */
  | { readonly kind: "behind"; readonly sid: number; readonly behind: number }
  /**
   * Leader `sid` stepped down because ZooKeeper was silent for `silence` ms. This happened `since` ms into the scenario
   * step.
   */
  | { readonly kind: "stopped"; readonly sid: number; readonly since: number; readonly silence: number }
  /** A paused leader resumed. It kept leading for `ms` milliseconds, until Curator reported the lost connection. */
  | { readonly kind: "led-on"; readonly sid: number; readonly ms: number }
  | { readonly kind: "closed"; readonly sid: number; readonly led: boolean }
  | {
      readonly kind: "turns";
      readonly order: readonly number[];
      readonly ms: number;
      readonly holds: number | null;
      readonly inTurns: RequeueMode;
    }
  | { readonly kind: "keeps" }
  /** A note that says when a LeaderLatch gives up leadership by itself. */
  | { readonly kind: "policy" }
  /**
   * An explanatory note on when Curator's LeaderSelector gives up leadership. `interrupted` is true if a leader was
   * interrupted in this run.
   */
  | { readonly kind: "listener"; readonly interrupted: boolean }
  | { readonly kind: "names"; readonly znode: string }
  | { readonly kind: "timeout"; readonly ms: number }
  | { readonly kind: "container" }
  | { readonly kind: "rounds"; readonly inTurns: RequeueMode };

/** Whether a LeaderSelector rejoins the queue after its turn as leader (autoRequeue), or leads only once. */
export type RequeueMode = "again" | "once";

export function optionsOf({ header }: CuratorTrace): CuratorOptions {
  const given = header.cluster["curator"];
  const { recipe, sessionTimeout, turnMs, autoRequeue } = (
    typeof given === "object" && given !== null ? given : {}
  ) as Partial<Record<keyof CuratorOptions, unknown>>;
  return {
    recipe: recipe === "LeaderSelector" ? "LeaderSelector" : "LeaderLatch",
    sessionTimeout: typeof sessionTimeout === "number" ? sessionTimeout : defaultSessionTimeoutMs,
    turnMs: typeof turnMs === "number" ? turnMs : 1000,
    autoRequeue: autoRequeue !== false,
  };
}

export interface QueuePlace {
  readonly sid: number;
  readonly znode: string;
}

/** Returns Curator's queue of znodes at the start and at the end of the given events. */
export function findQueues(events: CuratorTrace["events"]): {
  readonly before: readonly QueuePlace[];
  readonly after: readonly QueuePlace[];
} {
  const queues = (events as readonly TracedCuratorEvent[]).flatMap((event) =>
    event.type === "queue" ? [event.places] : [],
  );
  return { before: queues[0] ?? [], after: queues.at(-1) ?? [] };
}

export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1);
}
