/** Derives the answer to each quiz question from the trace, independently of the quiz's own code. */

import type { PhaseEvent, TraceEvent } from "../../../src/core/trace/format/events.ts";
import type { Question } from "../../../src/teaching/quiz/questions.ts";
import { isQuorum, supportOf } from "../../core/explain/checker/quorums.ts";
import type { ReferenceModel } from "../../core/explain/checker/reference-model.ts";

function eventAt<T extends TraceEvent["type"]>(reading: ReferenceModel, line: number | undefined, type: T) {
  const event = reading.eventAt(line ?? 0);
  if (event?.type !== type) throw new Error(`line ${line} has ${event?.type}, not ${type}`);
  return event as Extract<TraceEvent, { type: T }>;
}

/** Returns the right answer to a question, in the same form as the values of its choices. */
export function deriveAnswer(question: Question, reading: ReferenceModel): unknown {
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
      // Other votes restart the timer, which may add a few ms.
      return question.waitMs === reading.finalizeWait && waited <= 1.1 * question.waitMs ? "after-wait" : waited;
    }
    case "epoch":
      return 1 + Math.max(...acceptedBefore(reading, last, eventAt(reading, last, "epoch").heard ?? []));
    case "clock":
      return reading.server(question.sid, last).clock;
    case "data":
      return classifySyncOutcome(eventAt(reading, last, "phase").detail);
    case "last-write": {
      // A leader is elected by a vote with its own last zxid.
      const decisions = reading.events.filter(({ line, event }) => {
        return line < last && event.type === "decide" && event.sid === event.leader && event.sid === question.leader;
      });
      const decision = decisions.at(-1)?.event;
      if (decision?.type !== "decide") return undefined;
      const { zxid } = decision.vote;
      // A zxid with counter 0 marks the start of an epoch and is not a write. A server that got it with a snapshot has
      // its leader's last write, which no trace line shows. So accept the quiz's answer if it is a lower zxid.
      const isWrite = zxid === 0n || (zxid & 0xffff_ffffn) !== 0n;
      return isWrite ? zxid : question.choices.find(({ value, mistake }) => !mistake && value < zxid)?.value;
    }
  }
}

/**
 * Returns the LEADING server that forms a quorum with its followers after a line, or null. Paused servers do not count.
 */
function leaderAt(reading: ReferenceModel, line: number): number | null {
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

/**
 * Returns the acceptedEpoch of each server in `heard` before a line: the last one it wrote, or else the one in the
 * header.
 */
function acceptedBefore(reading: ReferenceModel, line: number, heard: readonly { sid: number }[]): number[] {
  return heard.map(({ sid }) => {
    const server = reading.cluster.servers.find((one) => one.sid === sid);
    const written = reading.events.flatMap(({ line: at, event }) => {
      if (at >= line) return [];
      // A wiped disk has no epoch files, so the epoch is 0 again.
      if (event.type === "step") return (event.action["wipe"] as number[] | undefined)?.includes(sid) ? [0] : [];
      return event.type === "epoch" && event.sid === sid && event.file === "acceptedEpoch" ? [event.epoch] : [];
    });
    const { accepted } = reading.header.past ?? {};
    if (written.length === 0 && accepted?.sids.includes(sid)) return accepted.epoch;
    return written.at(-1) ?? server?.acceptedEpoch ?? server?.epoch ?? 0;
  });
}

function classifySyncOutcome({ mode, discarded, received }: PhaseEvent["detail"]): string {
  if (mode === "SNAP") return "copies";
  if (discarded && discarded.length > 0) return "drops";
  return received && received.length > 0 ? "gets" : "keeps";
}
