import { type Range, type TraceView, viewOf } from "../../../trace/trace-view.ts";
import { renderProtocolElectionTable } from "../../election-table.ts";
import type { Presenter } from "../../presenter.ts";
import type { ProtocolRow } from "../../step-rows.ts";
import type { ZnodeElectionTableMessages } from "../../zookeeper-clients/election-table.en.ts";
import { runningCell } from "../../zookeeper-clients/presenter/election-table/cells.ts";
import { renderFooterSentences } from "../../zookeeper-clients/presenter/election-table/footer.ts";
import { buildZnodeRows, ownerAt } from "../../zookeeper-clients/presenter/election-table/rows-about-leader-znode.ts";
import { znodeMessagesOf } from "../../zookeeper-clients/translations.ts";
import { initialEpoch } from "../algorithm/initial-state.ts";
import { controllerPath } from "../algorithm/model/znodes.ts";
import { explain } from "../explain/explain-controller-and-partitions.ts";
import type { KafkaFact } from "../explain/explanation-types.ts";
import { groupByKey } from "../explain/group-identical-partitions.ts";
import type { AnyEvent, TracedEvent } from "../explain/trace-types.ts";
import { messagesOf } from "../translations.ts";
import { renderPartitionElectionTable } from "./partition-election-table.ts";
import { shortExplanation } from "./render-short-explanation.ts";

export const renderKafkaElectionTable: NonNullable<Presenter<TracedEvent, KafkaFact>["electionTable"]> = (
  trace,
  options,
) => {
  const { language } = options;
  const words = znodeMessagesOf(language).electionTable;
  const own = messagesOf(language).short;
  const view = viewOf(trace);
  const before = trace.header.cluster.leader ?? null;
  // If two brokers ever acted as controller at once, the epochs reveal which one is outdated.
  const withEpochs = view.overlaps.length > 0;
  return renderProtocolElectionTable(trace, options, {
    leaderTitle: messagesOf(language).office,
    above: own.above(withEpochs),
    extraColumn: {
      head: words.service,
      cell: (index) => {
        const sid = ownerAt(view, controllerPath, before, index);
        return { text: words.znodeOf(sid, withEpochs ? epochAt(view, index) : undefined) };
      },
    },
    cell: (sid, { state }, index) =>
      runningCell(view, { sid, state, index }, { leads: words.controls, follows: { text: words.watches } }, words),
    step: own.label,
    elected: words.controlsNow,
    rows: (segment) => [...buildZnodeRows(view, segment, controllerPath, words), ...fencedRows(view, segment, words)],
    below: (segments) => [
      ...renderPartitionElectionTable(trace, segments, language),
      ...renderFooterSentences(
        explain(trace),
        shortExplanation.words(language),
        isShownInFooter,
        segments.map(({ number }) => number),
      ),
    ],
  });
};

function isShownInFooter(fact: KafkaFact): boolean {
  if (fact.kind === "changed") return fact.was !== fact.leader;
  return ["ended", "woken", "fenced", "dataLoss", "not-started", "notWritten", "rebalance"].includes(fact.kind);
}

/** Returns the highest controller epoch before the event at `index`. */
function epochAt(view: TraceView<AnyEvent>, index: number): number {
  const elected = view.ofType("controller", { from: 0, to: index }).flatMap(({ event }) => {
    return event.change === "elected" && event.epoch !== null ? [event.epoch] : [];
  });
  return Math.max(initialEpoch, ...elected);
}

/** Each outdated controller gets one row. */
function fencedRows(view: TraceView<AnyEvent>, range: Range, words: ZnodeElectionTableMessages): ProtocolRow[] {
  return groupByKey(view.ofType("fenced", range), ({ event }) => event.from).flatMap((group) => {
    const [first] = group;
    if (!first) return [];
    const cells = new Map(group.map(({ event: { sid } }) => [sid, { text: words.refuses }]));
    return [{ index: first.index, label: words.oldMessages(first.event.from), cells }];
  });
}
