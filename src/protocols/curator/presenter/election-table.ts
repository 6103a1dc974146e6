/** Renders Curator's election table, which shows the queue of znodes in ZooKeeper and which server watches which. */
import type { ElectionTableCell } from "../../../render/election-table/table-types.ts";
import type { ServerState } from "../../../trace/format/events.ts";
import { type Range, type TraceView, viewOf } from "../../../trace/query/trace-indexed-by-step-and-type.ts";
import { defaultLeaderTitle, type Presenter } from "../../api/protocol-output-interface.ts";
import { renderProtocolElectionTable } from "../../election-table/build-table.ts";
import type { ProtocolRow } from "../../election-table/protocol-specific-rows-interface.ts";
import { runningCell } from "../../zookeeper-clients/presenter/election-table/cells.ts";
import { renderFooterSentences } from "../../zookeeper-clients/presenter/election-table/footer.ts";
import {
  buildDeletionRow,
  serviceEventsOfType,
} from "../../zookeeper-clients/presenter/election-table/rows-about-leader-znode.ts";
import type { ZnodeElectionTableMessages } from "../../zookeeper-clients/presenter/en/election-table.ts";
import { znodeMessagesOf } from "../../zookeeper-clients/presenter/translations.ts";
import { explain } from "../explain/explain-election.ts";
import {
  type CuratorFact,
  type CuratorTrace,
  optionsOf,
  type TracedCuratorEvent,
} from "../explain/explanation-types.ts";
import { shortExplanation } from "./render-short-explanation.ts";
import { messagesOf } from "./translations.ts";

type View = TraceView<CuratorTrace["events"][number]>;

/** Maximum number of queued servers that one cell of the election table lists. */
const maxQueueLength = 6;

export const renderCuratorElectionTable: NonNullable<Presenter<TracedCuratorEvent, CuratorFact>["electionTable"]> = (
  trace,
  options,
) => {
  const { language } = options;
  const words = znodeMessagesOf(language).electionTable;
  const view = viewOf(trace);
  const isSelector = optionsOf(trace).recipe === "LeaderSelector";
  return renderProtocolElectionTable(trace, options, {
    leaderTitle: defaultLeaderTitle(language),
    above: messagesOf(language).words.above(isSelector),
    extraColumn: { head: words.lineOf, cell: (index) => ({ text: words.line(queueAt(view, index), maxQueueLength) }) },
    cell: (sid, { state }, index) => cellOf(view, { sid, state, index }, words),
    step: ({ command }) => messagesOf(language).short.command(command),
    elected: words.leadsNow,
    rows: (segment) => rowsOf(view, segment, words),
    below: (segments) =>
      renderFooterSentences(
        explain(trace),
        shortExplanation.words(language),
        ({ kind }) => ["expired", "stopped", "led-on", "closed", "woken", "fence"].includes(kind),
        segments.map(({ number }) => number),
      ),
  });
};

/**
 * Returns the sids of the servers in a Curator election, sorted by znode number. The list shows the situation just
 * before the trace event at `index`.
 */
function queueAt(view: View, index: number): readonly number[] {
  const queues = view.ofType("queue");
  const last = queues.findLast((queue) => queue.index < index) ?? queues[0];
  return last?.event.places.map(({ sid }) => sid) ?? [];
}

function cellOf(
  view: View,
  server: { readonly sid: number; readonly state: ServerState; readonly index: number },
  words: ZnodeElectionTableMessages,
): ElectionTableCell | undefined {
  const queue = queueAt(view, server.index);
  const place = queue.indexOf(server.sid);
  const ahead = queue[place - 1];
  const follows =
    ahead === undefined
      ? { text: place === 0 ? words.first : words.waits }
      : { text: words.watchesWhom(ahead), short: words.waits };
  return runningCell(view, server, { leads: words.leads, follows }, words);
}

/** Returns an election table row for each znode that was deleted because its session expired. */
function rowsOf(view: View, range: Range, words: ZnodeElectionTableMessages): ProtocolRow[] {
  const gone = serviceEventsOfType(view, "znode", range).filter(
    ({ event }) => event.change === "deleted" && event.owner !== null && event.why === "session-expired",
  );
  return gone.map((znode) => buildDeletionRow(view, znode, words));
}
