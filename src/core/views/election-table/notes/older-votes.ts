/**
 * A restarted server counts its elections from 1 again, so its vote is ignored until it has caught up with the others.
 * The rows do not show election numbers, so a server seems to adopt a worse vote, against the printed rule.
 */
import type { Proven } from "../../../explain/facts.ts";
import { sidsOf, sortUnique } from "../../../lists.ts";
import type { Timeline } from "../../../timeline/timeline.ts";
import { isBetterVote, sameVote } from "../../../trace/cluster/compare-votes.ts";
import type { Row, StepRows, VoteChange } from "../rows/row.ts";

/** `sids` adopted a vote although `sender` had a better one, from an older election. They adopted that one later. */
export interface OlderVote extends Proven {
  readonly sids: readonly number[];
  readonly sender: number;
  readonly step: number;
}

/** At most one for each step. */
export function findOlderVotes(timeline: Timeline, steps: readonly StepRows[]): OlderVote[] {
  // Logs do not show which votes had arrived.
  if (timeline.view.trace.header.source === "log") return [];
  return steps.flatMap(({ rows, segment }) => {
    const found = rows.flatMap(({ changes }, at) =>
      changes.flatMap((change) => findIgnored(change, rows, at, timeline)),
    );
    const sender = found[0]?.sender;
    if (sender === undefined) return [];
    const same = found.filter((one) => one.sender === sender);
    const events = sortUnique(same.flatMap((one) => one.events));
    return [{ sids: sortUnique(sidsOf(same)), sender, step: segment.number, events }];
  });
}

/** The servers whose vote for themselves, in the row above `rows[at]`, beats the vote of `change`. */
function findIgnored({ sid, was, vote }: VoteChange, rows: readonly Row[], at: number, timeline: Timeline) {
  const [above, row] = [rows[at - 1], rows[at]];
  const adopted = row && timeline.voteAt(sid, row.moment);
  // A change to a worse vote has its own reason: "a newer election had begun".
  if (!above || !adopted || !isBetterVote(vote, was)) return [];
  const later = rows.slice(at + 1).flatMap(({ changes }) => changes.filter((change) => change.sid === sid));
  return later.flatMap(({ vote: better }) => {
    const sender = better.leader;
    if (sender === null || !isBetterVote(better, vote)) return [];
    const cell = above.cellStates.get(sender);
    if (cell?.kind !== "vote" || !sameVote(cell.vote, better)) return [];
    const ignored = timeline.voteAt(sender, above.moment);
    if (!ignored || ignored.event.electionEpoch >= adopted.event.electionEpoch) return [];
    return [{ sid, sender, events: [ignored.line, adopted.line] }];
  });
}
