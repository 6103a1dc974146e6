import type { StepAction } from "../../../trace/format/events.ts";
import { lineOf, viewOf } from "../../../trace/trace-view.ts";
import type { Part, ProtocolExplanation, Statement } from "../../presenter.ts";
import { controllerPath } from "../algorithm/model/znodes.ts";
import { raceFacts } from "./explain-controller-election.ts";
import { mergeConsecutiveRpcFacts, rpcFacts } from "./explain-controller-requests.ts";
import { inSyncFacts, leaderSelectionFacts } from "./explain-partition-changes.ts";
import { writeFacts } from "./explain-record-writes.ts";
import type { KafkaFact, ReplicaState } from "./explanation-types.ts";
import { sumOf } from "./group-identical-partitions.ts";
import { missingOrStaleControllerFacts } from "./missing-or-stale-controller.ts";
import { leaderChanges } from "./records-kept-after-leader-change.ts";
import type { KafkaTrace } from "./trace-types.ts";

type KafkaStatement = Statement<KafkaFact>;

export function explain(trace: KafkaTrace): ProtocolExplanation<KafkaFact> {
  const { events } = trace;
  const { steps } = viewOf(trace);
  const changes = leaderChanges(events);
  const endsWithPreferredElection = isPreferredElection(steps.at(-1)?.step.action ?? {});
  const parts = steps.map((step, index): Part<KafkaFact> => {
    const { from, to, number } = step;
    const { action, t } = step.step;
    const heading: KafkaFact = { kind: "step", number, of: steps.length, action };
    const happened = [
      ...raceFacts(trace, from, to),
      ...missingOrStaleControllerFacts(trace, step),
      ...leaderSelectionFacts(trace, from, to),
      ...rpcFacts(trace, from, to),
      ...inSyncFacts(trace, from, to),
      ...writeFacts(trace, from, to, changes),
    ].sort((a, b) => (a.lines[0] ?? 0) - (b.lines[0] ?? 0));
    const rebalanceNote: KafkaStatement[] =
      endsWithPreferredElection && number === steps.length
        ? [{ fact: { kind: "rebalance", asked: true }, lines: [] }]
        : [];
    const statements = [
      ...(index === 0 ? initialStateFacts(trace) : []),
      ...mergeConsecutiveRpcFacts(happened),
      ...rebalanceNote,
    ];
    return {
      heading,
      at: t,
      told: statements.length > 0 ? statements : [{ fact: { kind: "nothing" }, lines: [lineOf(from)] }],
    };
  });
  const rebalance: KafkaFact[] = endsWithPreferredElection ? [] : [{ kind: "rebalance", asked: false }];
  return {
    answer: answerOf(trace),
    parts,
    today: [{ kind: "kraft" }, { kind: "defaults" }, ...rebalance, { kind: "epochs" }, { kind: "model" }],
  };
}

function isPreferredElection({ command }: StepAction): boolean {
  return typeof command === "object" && command !== null && "preferred-election" in command;
}

function initialStateFacts(trace: KafkaTrace): KafkaStatement[] {
  const [first] = viewOf(trace).ofType("partitions");
  if (!first) return [];
  const brokers = trace.header.cluster.servers.map(({ sid }) => sid);
  const { partitions } = first.event;
  const replicas = sumOf(partitions, (each) => each.replicas.length);
  return [{ fact: { kind: "before", brokers, partitions: partitions.length, replicas }, lines: [first.line] }];
}

function finalTotals(trace: KafkaTrace): ReplicaState {
  const partitions = partitionsAtEnd(trace);
  return {
    partitions: partitions.size,
    offline: [...partitions.values()].filter((leader) => leader === null).length,
    lost: sumOf(leaderChanges(trace.events), ({ committedLost }) => committedLost),
  };
}

function partitionsAtEnd({ events }: KafkaTrace): Map<string, number | null> {
  const leaders = new Map<string, number | null>();
  for (const event of events) {
    if (event.type === "partitions")
      for (const { partition, leader } of event.partitions) leaders.set(partition, leader);
    else if (event.type === "partition") leaders.set(event.partition, event.leader);
  }
  return leaders;
}

function answerOf(trace: KafkaTrace): KafkaStatement {
  const { events, result, header } = trace;
  const end = finalTotals(trace);
  const elections = viewOf(trace)
    .ofType("controller")
    .filter(({ event }) => event.change === "elected");
  const last = elections.at(-1);
  const resultLine = lineOf(events.length);
  if (result === undefined || result.leader === null) {
    const up = (result?.servers ?? []).filter(({ state }) => state !== "DOWN").map(({ sid }) => sid);
    return { fact: { kind: "nobody", up, ...end }, lines: result ? [resultLine] : [] };
  }
  const sid = result.leader;
  if (last?.event.sid !== sid) {
    const epoch = Number(
      result.servers.find((server) => server.sid === header.cluster.leader)?.["controllerEpoch"] ?? 1,
    );
    return { fact: { kind: "stayed", sid, epoch, ...end }, lines: [resultLine] };
  }
  const epoch = last.event.epoch ?? 0;
  const race = raceBefore(trace, last.line);
  const lines = [...race.lines, last.line, resultLine];
  const { tried } = race;
  if (tried.length < 2) return { fact: { kind: "alone", sid, epoch, ...end }, lines };
  return { fact: { kind: "wonRace", sid, epoch, tried, ...end }, lines };
}

/** Finds the brokers that tried to create /controller in the last election before trace line `line`. */
function raceBefore(trace: KafkaTrace, line: number): { tried: number[]; lines: number[] } {
  const { events } = trace;
  const before = events.slice(0, line - 1);
  const created = before.findLastIndex(
    (event) => event.type === "znode" && event.path === controllerPath && event.change === "created",
  );
  const begun = events
    .slice(0, created)
    .findLastIndex((event) => event.type === "znode" && event.path === controllerPath && event.change === "deleted");
  const from = Math.max(0, begun);
  const attempts = viewOf(trace)
    .ofType("controller", { from, to: created })
    .filter(({ event }) => event.change === "attempt");
  return { tried: attempts.map(({ event }) => event.sid), lines: [lineOf(created)] };
}
