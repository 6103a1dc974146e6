import { sidsOf } from "../../core/lists.ts";
import type { Language } from "../../core/messages/languages.ts";
import { electionTableMessagesOf } from "../../core/messages/translations.ts";
import type { Block } from "../../core/render/document.ts";
import type { ElectionTableCell, ElectionTableRow } from "../../core/render/election-table/table.ts";
import { sanitize } from "../../core/text/strip-control-characters.ts";
import { type Range, type Segment, viewOf } from "../../core/trace/trace-view.ts";
import { renderProtocolElectionTable } from "../election-table.ts";
import type { ElectionTableOptions } from "../presenter.ts";
import type { ProtocolRow } from "../step-rows.ts";
import type { ZnodeElectionTableMessages } from "../zookeeper-clients/messages.en.ts";
import { buildZnodeRows, ownerAt, renderFooterSentences, runningCell } from "../zookeeper-clients/tables.ts";
import { znodeMessagesOf } from "../zookeeper-clients/translations.ts";
import { explain } from "./explain.ts";
import type { ShortMessages } from "./explain-short.en.ts";
import { type AnyEvent, groupByKey, type KafkaFact, type KafkaTrace, type KafkaView } from "./facts.ts";
import { initialEpoch } from "./initial-state.ts";
import { countLostRecords } from "./leader-changes.ts";
import { type Partitions, partitionsAt } from "./partition-states.ts";
import { messagesOf, shortMessagesOf } from "./translations.ts";
import { controllerPath } from "./znodes.ts";

export function electionTable(trace: KafkaTrace, options: ElectionTableOptions): Block[] {
  const { language } = options;
  const messages = znodeMessagesOf(language);
  const own = shortMessagesOf(language);
  const view = viewOf(trace);
  const before = trace.header.cluster.leader ?? null;
  // If two brokers ever acted as controller at once, the epochs reveal which one is outdated.
  const withEpochs = view.overlaps.length > 0;
  return renderProtocolElectionTable(trace, options, {
    lostWrites: options.step === undefined ? countLostRecords(trace) : 0,
    leaderTitle: messagesOf(language).office,
    above: own.above(withEpochs),
    extraColumn: {
      head: messages.service,
      cell: (index) => {
        const sid = ownerAt(view, controllerPath, before, index);
        return { text: messages.znodeOf(sid, withEpochs ? epochAt(view, index) : undefined) };
      },
    },
    cell: (sid, { state }, index) =>
      runningCell(
        view,
        { sid, state, index },
        { leads: messages.controls, follows: { text: messages.watches } },
        messages,
      ),
    step: own.label,
    elected: messages.controlsNow,
    rows: (segment) => [
      ...buildZnodeRows(view, segment, controllerPath, messages),
      ...fencedRows(view, segment, messages),
    ],
    below: (segments) => [
      ...renderPartitionElectionTable(trace, segments, language),
      ...renderFooterSentences(explain(trace), own.facts, isShownInFooter, segments),
    ],
  });
}

function isShownInFooter(fact: KafkaFact): boolean {
  if (fact.kind === "changed") return fact.was !== fact.leader;
  return ["ended", "woken", "fenced", "dataLoss", "not-started", "notWritten", "rebalance"].includes(fact.kind);
}

/** Returns the highest controller epoch before the event at `index`. */
function epochAt(view: KafkaView, index: number): number {
  const elected = view.ofType("controller", { from: 0, to: index }).flatMap(({ event }) => {
    return event.change === "elected" && event.epoch !== null ? [event.epoch] : [];
  });
  return Math.max(initialEpoch, ...elected);
}

/** Each outdated controller gets one row. */
function fencedRows(view: KafkaView, range: Range, messages: ZnodeElectionTableMessages): ProtocolRow[] {
  return groupByKey(view.ofType("fenced", range), ({ event }) => event.from).map((group) => {
    const [first] = group;
    const cells = new Map(group.map(({ event: { sid } }) => [sid, { text: messages.refuses }]));
    return { index: first.index, label: messages.oldMessages(first.event.from), cells };
  });
}

/** With more partitions than this, the table has one column per broker instead of one per partition. */
const maxPartitionColumns = 4;

function renderPartitionElectionTable(
  trace: KafkaTrace,
  segments: readonly Segment<AnyEvent>[],
  language: Language,
): Block[] {
  const own = shortMessagesOf(language);
  const messages = electionTableMessagesOf(language);
  const steps = segments.filter(({ step }) => step !== undefined);
  const [first] = steps;
  if (!first) return [];
  const before = partitionsAt(trace, first.from);
  const names = [...before.keys()];
  const sids = sidsOf(trace.header.cluster.servers);
  const cellsOf = (partitions: Partitions) =>
    names.length > maxPartitionColumns ? countCells(partitions, sids) : leaderCells(partitions, names, own);
  // Before any broker has started, a row with the initial leaders would mislead.
  const isUp = [...viewOf(trace).servers.at(first.from).values()].some(({ presence }) => presence !== "off");
  const label = first.from === 0 ? messages.first : messages.before;
  const rows: ElectionTableRow[] = isUp ? [{ label, isInitialState: true, cells: cellsOf(before) }] : [];
  for (const { step, to } of steps) {
    const cells = cellsOf(partitionsAt(trace, to));
    const last = rows.at(-1)?.cells ?? [];
    if (rows.length > 0 && cells.every(({ text }, at) => text === last[at]?.text)) continue;
    const label = own.label(step?.action ?? {}) ?? messages.step(step?.action ?? {}, undefined);
    rows.push({ label, cells });
  }
  const columns = names.length > maxPartitionColumns ? sids.map(messages.server) : names.map(sanitize);
  const parties = names.length > maxPartitionColumns ? sids : [];
  const text = names.length > maxPartitionColumns ? own.partitionsLed(names.length) : own.partitionLeaders;
  return [
    { kind: "subheading", text },
    { kind: "election-table", electionTable: { columns, parties, rows }, join: (group) => group.columns.join(" ") },
  ];
}

function leaderCells(partitions: Partitions, names: readonly string[], own: ShortMessages): ElectionTableCell[] {
  return names.map((name) => {
    const { leader = null, isr = [] } = partitions.get(name) ?? {};
    const tone = leader === null ? ({ tone: "gone" } as const) : {};
    return { text: own.partition(leader, isr), short: own.partition(leader, []), ...tone };
  });
}

function countCells(partitions: Partitions, sids: readonly number[]): ElectionTableCell[] {
  const leaders = [...partitions.values()].map(({ leader }) => leader);
  return sids.map((sid) => ({ text: String(leaders.filter((leader) => leader === sid).length) }));
}
