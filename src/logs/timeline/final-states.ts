/** Decides whether the last state in a server's log still holds when all logs end. */

import type { LogPoint } from "../election-summary.ts";
import { isOutState, isServingState, type ServerStates } from "./server-states.ts";
import type { LoggedChange } from "./state-recorder.ts";
import { outOfOrderMs } from "./timed-record.ts";

/** A LOOKING server logs a timeout at least once a minute. */
export const maxQuietMs = 65_000;

/** The log of a server may have been copied earlier than the others. */
export function markEndOfLog(
  states: ServerStates,
  logged: LoggedChange | undefined,
  lastHeard: LogPoint | undefined,
): void {
  const final = logged && states.changesOf(logged.sid).at(-1);
  if (!final || isServingState(final.state) !== false) return;
  // Without a later start, a refusal may also come from a wrong address or a firewall.
  const isOnlyRefused = final.state === "down" && final.bound === "latest";
  if (isOnlyRefused) {
    states.dropFinal(final.sid);
    return;
  }
  const { lastLineMs, endMs } = states.context;
  const lastMs = Math.max(final.evidence.ms, logged.last.ms, lastLineMs.get(final.sid) ?? final.ms);
  const isHeardLater = lastHeard !== undefined && lastHeard.ms > lastMs + outOfOrderMs;
  const isOverdue = !isOutState(final.state) && endMs - lastMs > maxQuietMs;
  if (!isHeardLater && !isOverdue) return;
  states.insertAfter(final, { sid: final.sid, state: "unknown", ms: lastMs, evidence: logged.last });
}
