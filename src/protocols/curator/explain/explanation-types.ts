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
  /**
   * The servers in a Curator election at the start of a scenario step, sorted by the sequence numbers of their znodes.
   */
  | { readonly kind: "line"; readonly sids: readonly number[] }
  /**
   * ZooKeeper deleted the znode of server `gone`, and notified the servers in `woken`, which were watching it. `asleep`
   * is the number of servers in the Curator election that were not notified.
   */
  | { readonly kind: "woken"; readonly gone: number; readonly woken: readonly number[]; readonly asleep: number }
  | { readonly kind: "first"; readonly sid: number; readonly since: number; readonly znode: string }
  /** In a Curator election, server `sid` watches the znode of server `behind`, and is next in line after it. */
  | { readonly kind: "behind"; readonly sid: number; readonly behind: number }
  /**
   * Server `sid` stopped leading a Curator election, because it heard nothing from ZooKeeper for `silence` ms. `since`
   * is the time from the start of the scenario step, in ms.
   */
  | { readonly kind: "stopped"; readonly sid: number; readonly since: number; readonly silence: number }
  /**
   * Server `sid` was frozen while it was the leader, and then woke up. For another `ms` milliseconds it still believed
   * that it was leading. Then Curator reported that its ZooKeeper connection was lost.
   */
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
  /**
   * A closing note about Curator's LeaderLatch class. It explains how a leader reacts when its ZooKeeper connection
   * fails.
   */
  | { readonly kind: "policy" }
  /**
   * A closing note that explains when Curator's LeaderSelector class stops leading. `interrupted` is true if, in this
   * run, a leader had to stop before its turn was over.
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

/**
 * Returns which servers were in line for Curator leadership, at the start (`before`) and at the end (`after`) of
 * `events`. In each list, the server with the lowest znode number comes first.
 */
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
