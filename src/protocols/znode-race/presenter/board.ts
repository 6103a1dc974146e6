/**
 * Renders the election table of the znode race, which shows the leader znode's owner, the servers woken by its
 * deletion, and the race to create it again.
 */
import { viewOf } from "../../../trace/view/trace-view.ts";
import { defaultLeaderTitle, type Presenter } from "../../api/presenter.ts";
import { renderProtocolBoard } from "../../board/board.ts";
import { runningCell } from "../../znodes/presenter/board/cells.ts";
import { renderFooterSentences } from "../../znodes/presenter/board/footer.ts";
import { buildZnodeRows, ownerAt } from "../../znodes/presenter/board/leader-znode.ts";
import { znodeMessagesOf } from "../../znodes/presenter/messages.ts";
import { explain } from "../explain/explain.ts";
import { partitionsOf, type RaceFact, type TracedRaceEvent } from "../explain/facts.ts";
import { leaderPath } from "../rules/types.ts";
import { messagesOf } from "./messages.ts";
import { shortExplanation } from "./short-explanation.ts";

/**
 * Whether an entry of the explanation is printed as a sentence below the election table. An expired session is printed
 * only if it owned znodes.
 */
function isShownInFooter(fact: RaceFact): boolean {
  return fact.kind === "expired" ? fact.znodes > 0 : ["herd", "spread", "fence"].includes(fact.kind);
}

export const renderRaceBoard: NonNullable<Presenter<TracedRaceEvent, RaceFact>["board"]> = (trace, options) => {
  const { language } = options;
  const words = znodeMessagesOf(language).board;
  const view = viewOf(trace);
  const path = leaderPath(1);
  const before = trace.header.cluster.leader ?? null;
  return renderProtocolBoard(trace, options, {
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
