/** The board: whose znode it is, the herd that its end wakes, and the race for the next one. */
import { viewOf } from "../../../trace/view/trace-view.ts";
import { type Presenter, titleOfLeader } from "../../api/presenter.ts";
import { protocolBoard } from "../../board/board.ts";
import { runningCell } from "../../znodes/presenter/board/cells.ts";
import { sentencesBelow } from "../../znodes/presenter/board/footer.ts";
import { ownerAt, znodeRows } from "../../znodes/presenter/board/leader-znode.ts";
import { znodeTextsOf } from "../../znodes/presenter/messages.ts";
import { explain } from "../explain/explain.ts";
import { partitionsOf, type RaceFact, type TracedRaceEvent } from "../explain/facts.ts";
import { leaderPath } from "../rules/types.ts";
import { textsOf } from "./messages.ts";
import { short } from "./short-explanation.ts";

/** Sentences below the board. That a session ends which holds nothing changes nothing. */
function isTold(fact: RaceFact): boolean {
  return fact.kind === "expired" ? fact.znodes > 0 : ["herd", "spread", "fence"].includes(fact.kind);
}

export const board: NonNullable<Presenter<TracedRaceEvent, RaceFact>["board"]> = (trace, options) => {
  const { language } = options;
  const words = znodeTextsOf(language).board;
  const view = viewOf(trace);
  const path = leaderPath(1);
  const before = trace.header.cluster.leader ?? null;
  return protocolBoard(trace, options, {
    leaderTitle: titleOfLeader(language),
    above: textsOf(language).words.above(partitionsOf(trace)),
    beside: { head: words.service, cell: (index) => ({ text: words.znodeOf(ownerAt(view, path, before, index)) }) },
    cell: (sid, { state }, index) =>
      runningCell(view, { sid, state, index }, { leads: words.leads, follows: { text: words.watches } }, words),
    elected: words.leadsNow,
    rows: (segment) => znodeRows(view, segment, path, words),
    below: (segments) =>
      sentencesBelow(
        explain(trace),
        short.words(language),
        isTold,
        segments.map(({ number }) => number),
      ),
  });
};
