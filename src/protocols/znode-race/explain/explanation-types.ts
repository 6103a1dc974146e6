import type { ProtocolTrace } from "../../../trace/format/protocol-events.ts";
import type { Section } from "../../presenter.ts";
import type { SessionFact } from "../../zookeeper-clients/explain/explanation-types.ts";
import { leaderPath, type RaceEvent } from "../algorithm/state-and-option-types.ts";

export type TracedRaceEvent = RaceEvent & { readonly t: number };
export type RaceTrace = ProtocolTrace<TracedRaceEvent>;
type Traced<T extends RaceEvent["type"]> = Extract<TracedRaceEvent, { readonly type: T }>;

export type RaceFact =
  | SessionFact
  /**
   * Server `leader` won because it owns the leader znode.
   * - `tried`: how many servers tried to create that znode, or 0 if it existed from the start
   * - `partitions`: how many parts the data is split into. Each part has its own leader, and `leader` leads the first.
   * - `led`: how many of those parts `leader` leads
   */
  | {
      readonly kind: "leads";
      readonly leader: number;
      readonly tried: number;
      readonly partitions: number;
      readonly led: number;
    }
  | { readonly kind: "nobody"; readonly down: boolean }
  | {
      readonly kind: "herd";
      readonly fired: number;
      readonly partitions: number;
      readonly woken: readonly number[];
      readonly before: number;
      readonly after: number;
    }
  /**
   * Servers competed to become leader by creating the znode /partition-1/leader. `order` lists the servers in the order
   * in which their requests reached ZooKeeper.
   */
  | { readonly kind: "race"; readonly order: readonly number[]; readonly winner: number | null }
  /**
   * Server `sid` believes that it leads because of a leftover znode. It created the leader znode in an earlier
   * ZooKeeper session, and that znode still exists.
   */
  | { readonly kind: "own-znode"; readonly sid: number }
  | {
      readonly kind: "spread";
      readonly won: readonly (readonly [sid: number, partitions: number])[];
      readonly tried: number;
      readonly refused: number;
    }
  | {
      readonly kind: "views";
      readonly first: number;
      readonly last: number;
      readonly ms: number;
      readonly worst: number;
      readonly partitions: number;
    }
  | {
      readonly kind: "load";
      readonly messages: number;
      readonly held: number;
      readonly replicas: number;
      readonly partitions: number;
    }
  | { readonly kind: "choice" }
  | { readonly kind: "kafka" };

export interface StepStatistics {
  /** The watches in ZooKeeper when the step begins, without those of a server that the step crashes. */
  readonly before: number;
  readonly after: number;
  readonly fired: number;
  readonly woken: readonly number[];
  readonly tried: number;
  readonly refused: number;
  /** The number of leader znodes that each server created. */
  readonly won: ReadonlyMap<number, number>;
  /** The create requests for partition 1, in order of arrival. Each deletion of the znode starts a new race. */
  readonly races: readonly Race[];
  readonly messages: number;
  /** By partition: when the first and the last replica learned of the new leader. */
  readonly views: ReadonlyMap<number, LeaderDiscovery>;
  /** The trace lines of the first and the last watch that fired. */
  readonly firedLines: readonly number[];
}

export type Race = readonly { readonly sid: number; readonly won: boolean; readonly line: number }[];

export interface LeaderDiscovery {
  readonly first: { readonly sid: number; readonly t: number; readonly line: number };
  readonly last: { readonly sid: number; readonly t: number; readonly line: number };
}

export function collectStepStatistics({ events, lineOf }: Section<TracedRaceEvent>): StepStatistics {
  let before = 0;
  let after = 0;
  let fired = 0;
  let tried = 0;
  let refused = 0;
  let messages = 0;
  const woken = new Set<number>();
  const won = new Map<number, number>();
  const races: Race[number][][] = [[]];
  const views = new Map<number, LeaderDiscovery>();
  const firedLines: number[] = [];
  events.forEach((any, at) => {
    const event = any as TracedRaceEvent | { readonly type: "message" | "step" | "settled" };
    const line = lineOf(at);
    switch (event.type) {
      case "holds":
        before = event.watches;
        after = event.watches;
        break;
      case "session":
        after = event.held;
        break;
      case "watch":
        after = event.held;
        if (event.change !== "fired") break;
        fired++;
        woken.add(event.sid);
        if (firedLines.length < 2) firedLines.push(line);
        else firedLines[1] = line;
        break;
      case "znode":
        if (event.change === "deleted" && event.path === leaderPath(1)) races.push([]);
        if (event.change !== "created" || event.owner === null) break;
        tried++;
        won.set(event.owner, (won.get(event.owner) ?? 0) + 1);
        if (event.path === leaderPath(1)) races.at(-1)?.push({ sid: event.owner, won: true, line });
        break;
      case "refused":
        if (event.request !== "create") break;
        tried++;
        refused++;
        if (event.path === leaderPath(1)) races.at(-1)?.push({ sid: event.sid, won: false, line });
        break;
      case "view":
        recordView(views, event, line);
        break;
      case "message":
        messages++;
        break;
      default:
        break;
    }
  });
  const run = races.filter(({ length }) => length > 0);
  return { before, after, fired, woken: [...woken], tried, refused, won, races: run, messages, views, firedLines };
}

function recordView(
  views: Map<number, LeaderDiscovery>,
  { sid, partition, leader, t }: Traced<"view">,
  line: number,
): void {
  if (leader === null) return;
  const moment = { sid, t, line };
  const existing = views.get(partition);
  if (leader === sid) views.set(partition, { first: moment, last: moment });
  else if (existing?.first.sid === leader) views.set(partition, { ...existing, last: moment });
}

export function partitionsOf(trace: RaceTrace): number {
  const { partitions } = optionsIn(trace);
  return typeof partitions === "number" ? partitions : 1;
}

export function timeoutOf(trace: RaceTrace): number {
  const { sessionTimeout } = optionsIn(trace);
  return typeof sessionTimeout === "number" ? sessionTimeout : 6000;
}

function optionsIn({ header }: RaceTrace): { readonly partitions?: unknown; readonly sessionTimeout?: unknown } {
  const options = header.cluster["znode-race"];
  return typeof options === "object" && options !== null ? options : {};
}
