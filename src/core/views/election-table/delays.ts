/** The note that says why servers become LOOKING only "10 s later". */
import type { ElectionTableMessages } from "../../messages/election-table.en.ts";
import type { StateReason } from "../../trace/format/events.ts";
import { sidsOf, sortUnique } from "../../trace/lists.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";
import { timingOf } from "../timing.ts";
import type { Note } from "./notes.ts";
import type { LookingCause, StepRows } from "./row.ts";

export function describeDelays(
  steps: readonly StepRows[],
  view: ZooKeeperView,
  messages: ElectionTableMessages,
): Note[] {
  // The rows of real logs have a time of day, and not a delay.
  if (view.trace.header.source === "log") return [];
  const notes: Note[] = [];
  for (const { segment, rows } of steps) {
    for (const { cause } of rows) {
      // The label "S1 is ahead of the leader" has no time.
      if (cause.kind !== "looking" || cause.ahead.length > 0) continue;
      const reasons = describeReasons(cause, view, messages);
      if (reasons.length === 0) continue;
      notes.push({ step: segment.number, text: messages.sentences([messages.delay.why(cause.afterMs), ...reasons]) });
    }
  }
  return notes;
}

function describeReasons(cause: LookingCause, view: ZooKeeperView, { delay }: ElectionTableMessages): string[] {
  const serversWith = (reason: StateReason) =>
    sortUnique(sidsOf(cause.events.filter((event) => event.reason === reason)));
  const timedOut = serversWith("leader-silent");
  const deserted = serversWith("quorum-lost");
  if (timedOut.length > 0) return [delay.heardNothing(timedOut), ...deserted.map(delay.lostMajority)];

  if (deserted.length > 0) {
    const { syncLimit, tickTime } = timingOf(view);
    const rule = cause.afterMs > tickTime ? delay.waitsForFollowers(syncLimit * tickTime) : delay.checksEvery(tickTime);
    return [...deserted.map(delay.lostMajority), rule];
  }

  // A leader that gives up closes its connections, and the label says so.
  const disconnected = serversWith("leader-lost");
  if (disconnected.length === 0 || cause.givingUp.length > 0) return [];
  return [delay.disconnected(disconnected)];
}
