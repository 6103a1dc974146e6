/** The note that says why servers become LOOKING only "10 s later". */

import { sidsOf, sortUnique } from "../../lists.ts";
import type { ElectionTableMessages } from "../../messages/election-table.en.ts";
import type { StateReason } from "../../trace/format/events.ts";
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
    const sentences = deserted.map(delay.lostMajority);
    const timeoutMs = syncLimit * tickTime;
    // A leader first waits for silent followers, and then for its next check. The delay can have either part, or both.
    const hasWaited = cause.afterMs > tickTime;
    if (!hasWaited || cause.afterMs > timeoutMs) sentences.push(delay.checksEvery(tickTime));
    if (hasWaited) sentences.push(delay.waitsForFollowers(timeoutMs));
    return sentences;
  }

  // A follower notices a closed connection at once. So if its leader has not given up, it was the leader that waited.
  const areAllDropped = cause.events.every(({ reason }) => reason === "leader-lost");
  const dropped = serversWith("leader-lost");
  return areAllDropped && dropped.length > 0 ? [delay.disconnected(dropped)] : [];
}
