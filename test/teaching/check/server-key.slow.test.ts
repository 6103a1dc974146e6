/** The search merges server states with equal keys. If such states behaved differently, it would miss runs. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { ElectionInput } from "../../../src/core/election/effects.ts";
import { type ElectionState, newServer, proposalNotification } from "../../../src/core/election/election-state.ts";
import { stepElection } from "../../../src/core/election/fast-leader-election.ts";
import { QuorumVerifier } from "../../../src/core/election/quorum.ts";
import { serverKey } from "../../../src/teaching/check/server-table.ts";
import { property, runs } from "../../support/property-runs.ts";

const verifier = new QuorumVerifier([1, 2, 3].map((sid) => ({ sid, weight: 1, group: 0 })));
const self = {
  sid: 2,
  verifier,
  canVote: true,
  minNotificationInterval: 200,
  maxNotificationInterval: 60_000,
  finalizeWait: 200,
};
const timeout: ElectionInput = { kind: "timeout", delivered: true };

// Use only a few votes, so that different histories often end in states with equal keys.
const votes = [
  { leader: 1, zxid: 0n, peerEpoch: 1 },
  { leader: 2, zxid: 1n, peerEpoch: 1 },
  { leader: 3, zxid: 1n, peerEpoch: 1 },
  { leader: 3, zxid: 0n, peerEpoch: 1 },
  { leader: 3, zxid: 0n, peerEpoch: 2 },
];
const notification = fc.record({
  from: fc.constantFrom(1, 2, 3),
  vote: fc.constantFrom(...votes),
  electionEpoch: fc.constantFrom(1, 1, 2),
  state: fc.constantFrom(...(["LOOKING", "LOOKING", "FOLLOWING", "LEADING"] as const)),
  round: fc.integer({ min: 1, max: 3 }),
});
const input = fc.oneof(
  { weight: 4, arbitrary: notification.map((one): ElectionInput => ({ kind: "receive", notification: one })) },
  fc.constant(timeout),
);

/** Feeds inputs to a server. Returns its last state, and everything that the search can observe, without rounds. */
function feed(first: ElectionState, inputs: readonly ElectionInput[]): { state: ElectionState; observed: string } {
  let state = first;
  const observed: unknown[] = [];
  for (const one of inputs) {
    if (one.kind === "timeout" && state.peerState !== "LOOKING") continue;
    const result = stepElection(state, one);
    state = result.state;
    observed.push(state.peerState, state.finalizing);
    for (const effect of result.effects) {
      if (effect.kind === "broadcast") observed.push(proposalNotification(state));
      if (effect.kind === "answer") observed.push(effect);
      if (effect.kind === "decided") observed.push(state.current);
    }
  }
  const plain = (name: string, value: unknown) =>
    name === "round" ? 0 : typeof value === "bigint" ? `${value}` : value;
  return { state, observed: JSON.stringify(observed, plain) };
}

const count = runs(4000).numRuns;
const histories = await fc.sample(fc.tuple(fc.constantFrom(0n, 1n), fc.array(input, { maxLength: 5 })), {
  numRuns: count,
  seed: 1,
});
const futures = await fc.sample(fc.array(input, { minLength: 3, maxLength: 6 }), { numRuns: 25, seed: 2 });
const states = histories.map(
  ([zxid, inputs]) => feed(newServer(self, 0), [{ kind: "look", zxid, currentEpoch: 1 }, ...inputs]).state,
);

/**
 * Compares the behaviour of each state with that of the first state that has the same key. Returns the number of pairs
 * compared, and the keys whose states behave differently.
 */
function compareEqualKeys(keyOf: (state: ElectionState) => string): { pairs: number; different: string[] } {
  const behaviours = new Map<string, string>();
  const different = new Set<string>();
  for (const state of states) {
    const behaviour = futures.map((inputs) => feed(state, inputs).observed).join();
    const key = keyOf(state);
    if (!behaviours.has(key)) behaviours.set(key, behaviour);
    if (behaviours.get(key) !== behaviour) different.add(key);
  }
  return { pairs: states.length - behaviours.size, different: [...different] };
}

test("server states with equal keys react in the same way to the same inputs", property, () => {
  const { pairs, different } = compareEqualKeys(serverKey);
  expect(different).toEqual([]);
  expect(pairs).toBeGreaterThan(count / 4);
});

test.each(["recvset", "outofelection", "initial"] as const)(
  "a key that ignores %s merges states that behave differently",
  property,
  (field) => {
    const blank = newServer(self, 0)[field];
    expect(compareEqualKeys((state) => serverKey({ ...state, [field]: blank })).different).not.toEqual([]);
  },
);
