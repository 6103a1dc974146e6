import type { DecideEvent, ReceiveEvent, StateEvent, TallyEvent, VoteEvent } from "../../core/trace/format/events.ts";
import type { ZooKeeperView } from "../../core/trace/trace-view.ts";
import { buildChoices, type ClockQuestion, type EpochQuestion } from "./questions.ts";

const ascending = (a: number, b: number) => a - b;

export function epochQuestions(view: ZooKeeperView): EpochQuestion[] {
  return view.ofType("epoch").flatMap(({ event, index, line }) => {
    const { sid, leader, file, epoch, heard } = event;
    if (sid !== leader || file !== "acceptedEpoch" || !heard) return [];
    const accepted = Math.max(...heard.map((one) => one.epoch));
    const decisions = view.ofType("decide", { from: 0, to: index });
    const decision = decisions.findLast(({ event }) => event.sid === sid);
    const election = decision?.event.electionEpoch;
    const choices = buildChoices<number>(
      epoch,
      [
        ["epoch-is-clock", election],
        ["epoch-stays", accepted],
      ],
      ascending,
    );
    return choices ? [{ kind: "epoch", leader, accepted, choices, before: index, lines: [line] }] : [];
  });
}

interface LookingServer {
  readonly previousElectionEpoch: number;
  changes: number;
  clock: number;
  newer: ClockQuestion["newer"];
  hasQuorum: boolean;
  lastVoteIndex: number;
}

export function clockQuestions(view: ZooKeeperView): ClockQuestion[] {
  const questions: ClockQuestion[] = [];
  const lookingServers = new Map<number, LookingServer>();
  view.trace.events.forEach((event, index) => {
    if (event.type === "state") begin(event, index);
    if (event.type === "vote" && event.by !== "initial") change(event, index);
    if (event.type === "receive" && event.by === "electionEpoch" && event.outcome !== "replied") hear(event);
    if (event.type === "tally") count(event);
    if (event.type === "decide" && event.via === "quorum") ask(event, index);
  });
  return questions;

  function begin({ sid, to, electionEpoch: clock }: StateEvent, lastVoteIndex: number): void {
    if (to === "LOOKING")
      lookingServers.set(sid, {
        previousElectionEpoch: clock - 1,
        changes: 0,
        clock,
        newer: undefined,
        hasQuorum: false,
        lastVoteIndex,
      });
    else lookingServers.delete(sid);
  }

  function change({ sid, electionEpoch }: VoteEvent, index: number): void {
    const looking = lookingServers.get(sid);
    if (!looking) return;
    looking.clock = electionEpoch;
    looking.changes++;
    looking.lastVoteIndex = index;
  }

  function hear({ sid, from, electionEpoch }: ReceiveEvent): void {
    const looking = lookingServers.get(sid);
    if (!looking) return;
    // In the final wait, the answer depends on whether the vote is better, and the question does not show the vote.
    if (looking.hasQuorum) lookingServers.delete(sid);
    else looking.newer = { sid: from, electionEpoch };
  }

  function count({ sid, quorum }: TallyEvent): void {
    const looking = lookingServers.get(sid);
    if (looking) looking.hasQuorum = quorum;
  }

  function ask({ sid }: DecideEvent, before: number): void {
    const looking = lookingServers.get(sid);
    if (!looking || looking.changes === 0) return;
    const { previousElectionEpoch, changes, clock, newer, lastVoteIndex } = looking;
    const choices = buildChoices<number>(
      clock,
      [
        newer
          ? ["clock-counts-up", previousElectionEpoch + 1]
          : ["epoch-per-vote", previousElectionEpoch + 1 + changes],
        ["clock-stays", previousElectionEpoch],
      ],
      ascending,
    );
    const asked = { before, lines: [view.lineOf(lastVoteIndex)] };
    if (choices) questions.push({ kind: "clock", sid, was: previousElectionEpoch, changes, newer, choices, ...asked });
  }
}
