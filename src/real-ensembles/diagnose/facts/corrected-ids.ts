/** A server that is started with a wrong myid writes into its usual log file, under another id. */

import type { StateRecorder } from "../../logs/server-states/state-recorder.ts";
import { rolledLogStem } from "../../logs/servers/log-file.ts";
import type { ServerLog } from "../evidence/server-log/summary.ts";
import { isKnownSid } from "../model/member.ts";
import { msOf } from "../model/occurrence.ts";

/** For each log whose server was later started with another id and found a leader, that id. */
export function findCorrectedIds(logs: readonly ServerLog[], recorder: StateRecorder): Map<ServerLog, number> {
  const corrected = new Map<ServerLog, number>();
  const named = logs.filter(({ sid }) => isKnownSid(sid));
  for (const log of named) {
    const [next, ...others] = named.filter((other) => other.leaderFoundMs > log.until && mayContinue(other, log));
    // Several servers that go on in one file share that file.
    if (next && others.length === 0 && isNextProcess(next, log, recorder)) corrected.set(log, next.sid);
  }
  return corrected;
}

function mayContinue(later: ServerLog, { sid, name, last }: ServerLog): boolean {
  return later.sid !== sid && later.name === name && rolledLogStem(later.last.file) === rolledLogStem(last.file);
}

/** False for another server whose lines were only merged into the file, or appended to it. */
function isNextProcess(next: ServerLog, { start, first, last }: ServerLog, recorder: StateRecorder): boolean {
  const stem = rolledLogStem(last.file);
  const changes = recorder
    .changesOf(next.sid)
    .filter(({ state, evidence }) => state !== "down" && rolledLogStem(evidence.file) === stem);
  const at = changes.findIndex(({ ms }) => ms > msOf(last));
  const restart = changes[at];
  if (restart?.state !== "starting") return false;
  if (restart.evidence.file === last.file && restart.evidence.line < last.line) return false;
  const earlier = changes[at - 1]?.last;
  if (!earlier) return true;
  const isAbove = earlier.file !== last.file || earlier.line < last.line;
  return isAbove && earlier.ms <= msOf(start ?? first);
}
