import { timelineOf } from "../../timeline/timeline.ts";
import { isBetterVote, sameVote } from "../../trace/cluster/compare-votes.ts";
import type { TallyEvent } from "../../trace/format/events.ts";
import type { Occurrence } from "../../trace/leaderships.ts";
import type { Range, ZooKeeperView } from "../../trace/trace-view.ts";
import type { StepRows } from "../election-table/rows/row.ts";
import { timingOf } from "../timing.ts";
import { sceneSourceCode } from "./election-scenes.ts";
import { buildScene, buildTallies, type PlannedScene, type SceneContext } from "./scene.ts";

/** Shows a candidate that reaches a quorum in this step, and still waits for a better vote when the next step begins. */
export function buildUnfinishedWaitScene(
  { segment, rows }: StepRows,
  rowCount: number,
  context: SceneContext,
): PlannedScene[] {
  const { view, wording, animationMessages } = context;
  const row = rows.at(-1);
  if (!row || segment.settled || view.trace.events[segment.to]?.type !== "step") return [];
  const quorum = view.ofType("tally", segment).findLast((tally) => startsUnfinishedWait(tally, segment, view));
  if (!quorum) return [];
  const { sid, vote, t } = quorum.event;
  const ms = segment.end - t;
  const { finalizeWait } = timingOf(view);
  // Each message restarts the timer, which the caption mentions only once the wait has outlasted it.
  const lastMessage = view.ofType("receive", segment).findLast(({ event }) => event.sid === sid);
  const timerMs = ms > finalizeWait && lastMessage ? segment.end - lastMessage.event.t : ms;
  // A supporter may have crashed or changed its vote since the candidate counted it.
  const counts = row.counts.filter((count) => count.isEnough && sameVote(count.vote, vote));
  return [
    {
      ...buildScene(row, rowCount, context),
      t: segment.end,
      statement: { kind: "waiting", sid, ms, finalizeWait, events: [quorum.line] },
      tallies: buildTallies(counts, wording.messages),
      wait: {
        column: [...row.cellStates.keys()].indexOf(sid),
        text: animationMessages.waitSoFar(ms, finalizeWait),
        passed: timerMs / finalizeWait,
      },
      source: sceneSourceCode.waiting,
    },
  ];
}

function startsUnfinishedWait({ event, index }: Occurrence<TallyEvent>, { to }: Range, view: ZooKeeperView): boolean {
  const { sid, vote, quorum } = event;
  if (!quorum || vote.leader !== sid) return false;
  const status = view.servers.of(sid, to);
  if (status?.presence !== "up" || status.state !== "LOOKING") return false;
  const lastCast = timelineOf(view).voteAt(sid, to);
  if (!lastCast || lastCast.index > index) return false;
  // Any better vote ends the wait, even one from an older election, which the server does not adopt.
  return !view
    .ofType("receive", { from: index, to })
    .some(({ event: received }) => received.sid === sid && isBetterVote(received.vote, vote));
}
