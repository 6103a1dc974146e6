import { sortUnique } from "../../core/lists.ts";
import { lineOf, type Range, viewOf } from "../../core/trace/trace-view.ts";
import {
  type AnyEvent,
  groupByKey,
  type IndexedEvent,
  type KafkaFact,
  type KafkaStatement,
  type KafkaTrace,
} from "./facts.ts";

export function rpcFacts(trace: KafkaTrace, { from, to }: Range): KafkaStatement[] {
  return [
    ...sentRpcFacts(trace.events.slice(from, to), from),
    ...fencedFacts(viewOf(trace).ofType("fenced", { from, to })),
  ];
}

function fencedFacts(refusals: readonly IndexedEvent<"fenced">[]): KafkaStatement[] {
  return groupByKey(refusals, ({ event }) => [event.from, event.epoch, event.current]).map((group) => {
    const [first] = group;
    const { from, epoch, current } = first.event;
    const by = sortUnique(group.map(({ event }) => event.sid));
    return {
      fact: { kind: "fenced", from, by, rpcs: group.length, epoch, current },
      lines: group.map(({ line }) => line),
    };
  });
}

const kinds = ["LeaderAndIsr", "UpdateMetadata", "StopReplica"] as const;

interface SentRpc {
  readonly from: number;
  readonly to: number;
  readonly rpc: (typeof kinds)[number];
  readonly epoch: number;
  readonly t: number;
  readonly line: number;
  /** Whether the RPC arrived before the end of the scenario step. */
  readonly arrived: boolean;
}

/**
 * RPCs have no id, so one counts as arrived if more equal RPCs arrive after it than are sent after it. That is why the
 * events are read backwards. `offset` is the index of the first event in the trace.
 */
function findSentRpcs(events: readonly AnyEvent[], offset: number): SentRpc[] {
  const arrivals = new Map<string, number>();
  const sent: SentRpc[] = [];
  for (let at = events.length - 1; at >= 0; at--) {
    const event = events[at] as AnyEvent;
    if (event.type === "accepted" || event.type === "fenced") {
      const key = [event.from, event.sid, event.rpc, event.epoch].join(" ");
      arrivals.set(key, (arrivals.get(key) ?? 0) + 1);
    } else if (event.type === "message") {
      const rpc = kinds.find((kind) => kind === event.kind);
      if (!rpc || typeof event.from !== "number" || typeof event.to !== "number") continue;
      const epoch = Number(event.content?.["controllerEpoch"]);
      const key = [event.from, event.to, rpc, epoch].join(" ");
      const unmatched = arrivals.get(key) ?? 0;
      arrivals.set(key, unmatched - 1);
      sent.push({
        from: event.from,
        to: event.to,
        rpc,
        epoch,
        t: event.t,
        line: lineOf(offset + at),
        arrived: unmatched > 0,
      });
    }
  }
  return sent.reverse();
}

type RpcFact = Extract<KafkaFact, { kind: "told" }>;

function sentRpcFacts(events: readonly AnyEvent[], offset: number): KafkaStatement[] {
  return groupByKey(findSentRpcs(events, offset), ({ from: by, epoch, t }) => [by, epoch, t]).map((group) => {
    const [{ from: by, epoch }] = group;
    const of = (rpc: SentRpc["rpc"]) => sortUnique(group.filter((one) => one.rpc === rpc).map(({ to }) => to));
    const fact: RpcFact = {
      kind: "told",
      by,
      epoch,
      underway: group.every(({ arrived }) => !arrived),
      leaderAndIsr: of("LeaderAndIsr"),
      updateMetadata: of("UpdateMetadata"),
      stopReplica: of("StopReplica"),
    };
    return { fact, lines: group.map(({ line }) => line) };
  });
}

export function mergeConsecutiveRpcFacts(facts: readonly KafkaStatement[]): KafkaStatement[] {
  const merged: KafkaStatement[] = [];
  for (const next of facts) {
    const last = merged.at(-1);
    const both = last && mergeRpcFacts(last.fact, next.fact);
    if (last && both) merged[merged.length - 1] = { ...last, fact: both, lines: [...last.lines, ...next.lines] };
    else merged.push(next);
  }
  return merged;
}

function mergeRpcFacts(one: KafkaFact, other: KafkaFact): RpcFact | null {
  if (one.kind !== "told" || other.kind !== "told") return null;
  if (one.by !== other.by || one.epoch !== other.epoch || one.underway !== other.underway) return null;
  const of = (rpc: "leaderAndIsr" | "updateMetadata" | "stopReplica") => sortUnique([...one[rpc], ...other[rpc]]);
  return {
    ...one,
    leaderAndIsr: of("leaderAndIsr"),
    updateMetadata: of("updateMetadata"),
    stopReplica: of("stopReplica"),
  };
}
