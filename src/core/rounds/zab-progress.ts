import type { EpochEvent, PhaseEvent, RefuseEvent } from "../trace/format/events.ts";
import type { Section } from "./round-log.ts";

/** One server's progress through the Zab phases under one leader. The phases that it did not reach are undefined. */
export interface AttemptMember {
  readonly sid: number;
  discovery: PhaseEvent | undefined;
  /** The event in which the server wrote the new epoch to acceptedEpoch. */
  accepted: EpochEvent | undefined;
  refused: RefuseEvent | undefined;
  synchronization: PhaseEvent | undefined;
  /** The event in which the server wrote the new epoch to currentEpoch and acknowledged NEWLEADER. */
  acknowledged: EpochEvent | undefined;
  broadcast: PhaseEvent | undefined;
}

/** One attempt by a leader to synchronize its followers, either after its election or when they join later. */
export interface LeaderAttempt {
  readonly leader: number;
  /** Sorted by sid. */
  readonly members: AttemptMember[];
}

/** A leader that tries twice gets two attempts. */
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

/** `begins` is true if the server is entering discovery. A second discovery starts a new attempt. */
function memberOf(attempts: LeaderAttempt[], leader: number, sid: number, begins: boolean): AttemptMember {
  const known = attempts.findLast((attempt) => attempt.leader === leader && (begins || has(attempt, sid)));
  const latest = known ?? attempts.findLast((attempt) => attempt.leader === leader);
  const member = latest?.members.find((other) => other.sid === sid);
  if (member && !(begins && member.discovery)) return member;
  return addMember(latest && !member ? latest : addAttempt(attempts, leader), sid);
}

/** The server's part in the leader's attempt that was current at time `t`. */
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

function addAttempt(attempts: LeaderAttempt[], leader: number): LeaderAttempt {
  const attempt: LeaderAttempt = { leader, members: [] };
  attempts.push(attempt);
  return attempt;
}

function addMember({ members }: LeaderAttempt, sid: number): AttemptMember {
  const member: AttemptMember = {
    sid,
    discovery: undefined,
    accepted: undefined,
    refused: undefined,
    synchronization: undefined,
    acknowledged: undefined,
    broadcast: undefined,
  };
  members.push(member);
  return member;
}
