import type { EpochEvent, PhaseEvent, RefuseEvent } from "../../trace/format/events.ts";
import type { Section } from "./model.ts";

/** One server's way through the phases of Zab under one leader, as far as it came. */
export interface AttemptMember {
  readonly sid: number;
  discovery: PhaseEvent | undefined;
  /** It wrote the new epoch to its acceptedEpoch. */
  accepted: EpochEvent | undefined;
  refused: RefuseEvent | undefined;
  synchronization: PhaseEvent | undefined;
  /** It wrote the new epoch to its currentEpoch, and thereby acknowledged NEWLEADER. */
  acknowledged: EpochEvent | undefined;
  broadcast: PhaseEvent | undefined;
}

/** A leader's way to serve, with those who follow it; of a leader that serves already, the followers alone. */
export interface LeaderAttempt {
  readonly leader: number;
  /** In sid order. */
  readonly members: AttemptMember[];
}

/** What a section shows of discovery, synchronization and broadcast, in the order in which it began. */
export function findLeaderAttempts({ phases, epochs, refusals }: Section): LeaderAttempt[] {
  const attempts: LeaderAttempt[] = [];
  for (const event of phases) {
    const { sid, phase, detail } = event;
    const member = memberOf(attempts, detail.leader, sid, phase === "discovery");
    member[phase] = event;
  }
  for (const event of epochs) {
    const member = memberAt(attempts, event.leader, event.sid, event.t);
    if (event.file === "acceptedEpoch") member.accepted ??= event;
    else member.acknowledged ??= event;
  }
  for (const event of refusals) memberAt(attempts, event.sid, event.from, event.t).refused ??= event;
  for (const { members } of attempts) members.sort((a, b) => a.sid - b.sid);
  return attempts;
}

/** @param begins whether it enters its first phase: for the second time under a leader, that is another attempt */
function memberOf(attempts: LeaderAttempt[], leader: number, sid: number, begins: boolean): AttemptMember {
  const known = attempts.findLast((attempt) => attempt.leader === leader && (begins || has(attempt, sid)));
  const latest = known ?? attempts.findLast((attempt) => attempt.leader === leader);
  const member = latest?.members.find((other) => other.sid === sid);
  if (member && !(begins && member.discovery)) return member;
  return added(latest && !member ? latest : begun(attempts, leader), sid);
}

/** The member that it was then. */
function memberAt(attempts: LeaderAttempt[], leader: number, sid: number, t: number): AttemptMember {
  const members = attempts
    .filter((attempt) => attempt.leader === leader)
    .flatMap((attempt) => attempt.members.filter((member) => member.sid === sid));
  const then = members.findLast(({ discovery }) => discovery === undefined || discovery.t <= t);
  return then ?? memberOf(attempts, leader, sid, false);
}

function has({ members }: LeaderAttempt, sid: number): boolean {
  return members.some((member) => member.sid === sid);
}

function begun(attempts: LeaderAttempt[], leader: number): LeaderAttempt {
  const attempt: LeaderAttempt = { leader, members: [] };
  attempts.push(attempt);
  return attempt;
}

function added({ members }: LeaderAttempt, sid: number): AttemptMember {
  const member: AttemptMember = {
    ...{ sid, discovery: undefined, accepted: undefined, refused: undefined },
    ...{ synchronization: undefined, acknowledged: undefined, broadcast: undefined },
  };
  members.push(member);
  return member;
}
