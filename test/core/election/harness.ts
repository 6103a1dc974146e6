/** A test harness for the election of a single server in an ensemble with sids 1 to n. */

import type { ElectionEffect, ElectionInput } from "../../../src/core/election/effects.ts";
import { type ElectionState, newServer } from "../../../src/core/election/election-state.ts";
import { stepElection } from "../../../src/core/election/fast-leader-election.ts";
import type { Voter } from "../../../src/core/election/quorum.ts";
import type { Notification, Vote } from "../../../src/core/election/vote.ts";
import { buildServerConfig } from "./arbitrary.ts";
import type { InputEffects } from "./java-reference.ts";
import { collectEffects } from "./step-results.ts";

export interface ServerOptions {
  /** The ensemble's voters, or their number. Defaults to 3. */
  readonly voters?: number | readonly Voter[];
  readonly sid?: number;
  readonly zxid?: bigint;
  readonly currentEpoch?: number;
  /** The server's logical clock (electionEpoch) once it is LOOKING. Defaults to 1. */
  readonly clock?: number;
}

/** The server under test, with the effects of its last input. */
export interface ServerUnderTest {
  readonly state: ElectionState;
  readonly done: InputEffects;
  readonly effects: readonly ElectionEffect[];
}

/** Returns a server that has just become LOOKING. */
export function startLooking({
  voters = 3,
  sid = 1,
  zxid = 0n,
  currentEpoch = 0,
  clock = 1,
}: ServerOptions = {}): ServerUnderTest {
  const list =
    typeof voters === "number"
      ? Array.from({ length: voters }, (_, index) => ({ sid: index + 1, weight: 1, group: 0 }))
      : voters;
  return applyInput(newServer(buildServerConfig(sid, list), clock - 1), { kind: "look", zxid, currentEpoch });
}

export function applyInput(state: ElectionState, input: ElectionInput): ServerUnderTest {
  const result = stepElection(state, input);
  return { state: result.state, effects: result.effects, done: collectEffects(result.effects, result.state) };
}

/**
 * Delivers notifications to a server one after another and returns its new state. `done` holds the effects of the last
 * one.
 */
export function deliverNotifications(subject: ServerUnderTest, ...notifications: Notification[]): ServerUnderTest {
  return notifications.reduce(
    (before, notification) => applyInput(before.state, { kind: "receive", notification }),
    subject,
  );
}

export function fireTimeout(subject: ServerUnderTest, delivered = true): ServerUnderTest {
  return applyInput(subject.state, { kind: "timeout", delivered });
}

export function vote(leader: number | null, zxid = 0n, peerEpoch = 0): Vote {
  return { leader, zxid, peerEpoch };
}

/** Builds a notification from server `sid`. By default, the sender is LOOKING in election 1. */
export function from(sid: number, theirs: Vote, more: Partial<Notification> = {}): Notification {
  return { from: sid, vote: theirs, electionEpoch: 1, state: "LOOKING", round: 1, ...more };
}

/** Describes how the server handled its last notification: the outcome, followed by the rule or reason. */
export function describeHandling({ effects }: ServerUnderTest): string {
  const effect = effects.find(({ kind }) => kind === "handled");
  return effect?.kind === "handled" ? [effect.outcome, effect.by, effect.rule].filter(Boolean).join(" ") : "nothing";
}
