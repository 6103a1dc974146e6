/** The answer to each question once more, from a trace read with a pencil. */

import type { PhaseEvent, TraceEvent } from "../../../src/trace/format/events.ts";
import type { Question } from "../../../src/zookeeper/teaching/quiz-questions/question-types.ts";
import { isQuorum, supportOf } from "../explain/checker/quorums.ts";
import type { Reading } from "../explain/checker/reference-model.ts";

function eventAt<T extends TraceEvent["type"]>(reading: Reading, line: number | undefined, type: T) {
  const event = reading.eventAt(line ?? 0);
  if (event?.type !== type) throw new Error(`line ${line} has ${event?.type}, not ${type}`);
  return event as Extract<TraceEvent, { type: T }>;
}

/** What is right, written as the choices are. */
export function derived(question: Question, reading: Reading): unknown {
  const last = question.lines.at(-1) ?? 0;
  switch (question.kind) {
    case "vote":
      return reading.server(question.sid, last).vote;
    case "leader":
      return leaderAt(reading, last);
    case "needed":
      return supportOf(reading.cluster, []).need;
    case "decision": {
      const [counted, decided] = [question.lines[0] ?? 0, last];
      const [tally, decide] = [eventAt(reading, counted, "tally"), eventAt(reading, decided, "decide")];
      if (!isQuorum(reading.cluster, tally.supporters)) return "too early";
      const waited = decide.t - tally.t;
      if (reading.server(question.sid, counted).state !== "LOOKING" || waited < reading.finalizeWait) return "at-once";
      return waited === question.waitMs ? "after-wait" : waited;
    }
    case "epoch":
      return 1 + Math.max(...acceptedBefore(reading, last, eventAt(reading, last, "epoch").heard ?? []));
    case "clock":
      return reading.server(question.sid, last).clock;
    case "data":
      return fateOf(eventAt(reading, last, "phase").detail);
    case "last-write": {
      // A leader is elected by a vote with its own last zxid.
      const decisions = reading.events.filter(({ line, event }) => {
        return line < last && event.type === "decide" && event.sid === event.leader && event.sid === question.leader;
      });
      const decision = decisions.at(-1)?.event;
      if (decision?.type !== "decide") return undefined;
      const { zxid } = decision.vote;
      // Where an epoch begins is no write: whoever got that with a snapshot has what the leader had, which no line tells.
      const isWrite = zxid === 0n || (zxid & 0xffff_ffffn) !== 0n;
      return isWrite ? zxid : question.choices.find(({ value, mistake }) => !mistake && value < zxid)?.value;
    }
  }
}

/** Whom a quorum follows, itself among them. */
function leaderAt(reading: Reading, line: number): number | null {
  const servers = [...reading.after(line).values()];
  const paused = reading.world(line).paused;
  const leaders = servers.filter(({ sid, state }) => {
    const followers = servers.filter((one) => one.state === "FOLLOWING" && one.leader === sid && !paused.has(one.sid));
    return (
      state === "LEADING" && !paused.has(sid) && isQuorum(reading.cluster, [sid, ...followers.map((one) => one.sid)])
    );
  });
  return leaders[0]?.sid ?? null;
}

/** What each of them had accepted, by the header and by what it has written since. */
function acceptedBefore(reading: Reading, line: number, heard: readonly { sid: number }[]): number[] {
  return heard.map(({ sid }) => {
    const server = reading.cluster.servers.find((one) => one.sid === sid);
    const written = reading.events.flatMap(({ line: at, event }) => {
      if (at >= line) return [];
      // On an empty disk no epoch is written.
      if (event.type === "step") return (event.action["wipe"] as number[] | undefined)?.includes(sid) ? [0] : [];
      return event.type === "epoch" && event.sid === sid && event.file === "acceptedEpoch" ? [event.epoch] : [];
    });
    return written.at(-1) ?? server?.acceptedEpoch ?? server?.epoch ?? 0;
  });
}

function fateOf({ mode, discarded, received }: PhaseEvent["detail"]): string {
  if (mode === "SNAP") return "copies";
  if (discarded && discarded.length > 0) return "drops";
  return received && received.length > 0 ? "gets" : "keeps";
}
