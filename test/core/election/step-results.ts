/** Converts the results of `stepElection` to values that tests can compare. */

import type { ElectionEffect } from "../../../src/core/election/effects.ts";
import { type ElectionState, pollMs, proposalNotification } from "../../../src/core/election/election-state.ts";
import type { InputEffects } from "./java-reference.ts";

/**
 * Converts the effects of one election input to the reference implementation's format. `state` is the server's state
 * after that input.
 */
export function collectEffects(effects: readonly ElectionEffect[], state: ElectionState): InputEffects {
  const done: InputEffects = { sent: [], answers: [], poll: undefined, outcome: undefined, decided: undefined };
  for (const effect of effects) {
    if (effect.kind === "broadcast") done.sent.push(proposalNotification(state));
    else if (effect.kind === "answer") done.answers.push({ to: effect.to, notification: effect.notification });
    else if (effect.kind === "poll") done.poll = pollMs(state);
    else if (effect.kind === "handled") done.outcome = effect.outcome;
    else if (effect.kind === "decided") {
      const { vote, electionEpoch } = state.current;
      const supporters = effect.votes.supporters(vote, electionEpoch, effect.equality);
      done.decided = { via: effect.via, supporters };
    }
  }
  return done;
}

/**
 * Serializes a server's whole election state, including every voter's last notification in recvset and outofelection.
 */
export function snapshot(state: ElectionState): string {
  const votes = (set: ElectionState["recvset"]) => state.self.verifier.voters.map((_, index) => set.get(index));
  return stringifySorted({
    ...state,
    self: 0,
    recvset: votes(state.recvset),
    outofelection: votes(state.outofelection),
  });
}

/** Serializes a value so that equal values give the same text, whatever the order of their fields. */
export function stringifySorted(value: object): string {
  return JSON.stringify(value, (_, part) => (typeof part === "bigint" ? `${part}n` : sortKeys(part)));
}

function sortKeys(part: unknown): unknown {
  if (typeof part !== "object" || part === null || Array.isArray(part)) return part;
  return Object.fromEntries(Object.entries(part).sort(([a], [b]) => (a < b ? -1 : 1)));
}
