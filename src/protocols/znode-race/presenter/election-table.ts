import { viewOf } from "../../../trace/trace-view.ts";
import { renderProtocolElectionTable } from "../../election-table.ts";
import { defaultLeaderTitle, type Presenter } from "../../presenter.ts";
import { runningCell } from "../../zookeeper-clients/presenter/election-table/cells.ts";
import { renderFooterSentences } from "../../zookeeper-clients/presenter/election-table/footer.ts";
import { buildZnodeRows, ownerAt } from "../../zookeeper-clients/presenter/election-table/rows-about-leader-znode.ts";
import { znodeMessagesOf } from "../../zookeeper-clients/translations.ts";
import { leaderPath } from "../algorithm/state-and-option-types.ts";
import { explain } from "../explain/explain-election.ts";
import { partitionsOf, type RaceFact, type TracedRaceEvent } from "../explain/explanation-types.ts";
import { messagesOf } from "../translations.ts";
import { shortExplanation } from "./render-short-explanation.ts";

function isShownInFooter(fact: RaceFact): boolean {
  return fact.kind === "expired" ? fact.znodes > 0 : ["herd", "spread", "fence"].includes(fact.kind);
}

export const renderRaceElectionTable: NonNullable<Presenter<TracedRaceEvent, RaceFact>["electionTable"]> = (
  trace,
  options,
) => {
  const { language } = options;
  const words = znodeMessagesOf(language).electionTable;
  const view = viewOf(trace);
  const path = leaderPath(1);
  const before = trace.header.cluster.leader ?? null;
  return renderProtocolElectionTable(trace, options, {
    leaderTitle: defaultLeaderTitle(language),
    above: messagesOf(language).words.above(partitionsOf(trace)),
    extraColumn: {
      head: words.service,
      cell: (index) => ({ text: words.znodeOf(ownerAt(view, path, before, index)) }),
    },
    cell: (sid, { state }, index) =>
      runningCell(view, { sid, state, index }, { leads: words.leads, follows: { text: words.watches } }, words),
    elected: words.leadsNow,
    rows: (segment) => buildZnodeRows(view, segment, path, words),
    below: (segments) =>
      renderFooterSentences(
        explain(trace),
        shortExplanation.words(language),
        isShownInFooter,
        segments.map(({ number }) => number),
      ),
  });
};
