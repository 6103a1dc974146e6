/** Tests that `stepElection` behaves like FastLeaderElection.java for any inputs, and never modifies its arguments. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { ElectionInput } from "../../../src/core/election/effects.ts";
import { type ElectionState, newServer, proposalNotification } from "../../../src/core/election/election-state.ts";
import { stepElection } from "../../../src/core/election/fast-leader-election.ts";
import type { Voter } from "../../../src/core/election/quorum.ts";
import type { Notification, PeerState } from "../../../src/core/election/vote.ts";
import { property } from "../../support/property-runs.ts";
import { sampleRuns } from "../../support/tiers.ts";
import { buildServerConfig, notificationOf, votersOf, zxid } from "./arbitrary.ts";
import { type InputEffects, JavaServer } from "./java-reference.ts";
import { collectEffects, snapshot, stringifySorted } from "./step-results.ts";

type Event =
  | { kind: "receive"; notification: Notification }
  /** Another server sends the same vote that the server under test currently proposes. */
  | { kind: "echo"; from: number; state: PeerState }
  | { kind: "timeout"; delivered: boolean }
  | { kind: "look"; zxid: bigint; currentEpoch: number }
  | { kind: "established"; epoch: number };

interface ServerHistory {
  voters: Voter[];
  sid: number;
  clock: number;
  events: Event[];
}

const serverHistory: fc.Arbitrary<ServerHistory> = votersOf(5).chain((voters) => {
  const members = voters.map(({ sid }) => sid);
  const observer = 90;
  const stranger = 91;
  const notification = notificationOf([...members, ...members, observer, stranger], [...members, stranger, null]);
  const look = fc.record({
    kind: fc.constant("look" as const),
    zxid: fc.oneof({ weight: 9, arbitrary: zxid }, fc.constant(2n ** 64n - 1n)),
    currentEpoch: fc.nat(2),
  });
  const echo = fc.record({
    kind: fc.constant("echo" as const),
    from: fc.constantFrom(...members),
    state: fc.constantFrom<PeerState[]>("LOOKING", "FOLLOWING", "LEADING"),
  });
  const event = fc.oneof(
    { weight: 12, arbitrary: fc.record({ kind: fc.constant("receive" as const), notification }) },
    { weight: 12, arbitrary: echo },
    { weight: 3, arbitrary: fc.record({ kind: fc.constant("timeout" as const), delivered: fc.boolean() }) },
    { weight: 1, arbitrary: look },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant("established" as const), epoch: fc.nat(3) }) },
  );
  return fc.record({
    voters: fc.constant(voters),
    sid: fc.constantFrom(...members, observer),
    clock: fc.nat(2),
    events: fc.tuple(look, fc.array(event, { minLength: 5, maxLength: 40 })).map(([first, rest]) => [first, ...rest]),
  });
});

/**
 * Converts a random event to an input for the server, or returns undefined if the event does not fit the server's
 * current state.
 */
function inputOf(event: Event, server: ElectionState): ElectionInput | undefined {
  const looking = server.peerState === "LOOKING";
  switch (event.kind) {
    case "echo":
      return {
        kind: "receive",
        notification: { ...proposalNotification(server), from: event.from, state: event.state },
      };
    case "timeout":
      return looking ? event : undefined;
    case "established":
      return looking ? undefined : event;
    case "look":
      return looking && server.round > 0 ? undefined : event;
    default:
      return event;
  }
}

function applyToReference(reference: JavaServer, input: ElectionInput): InputEffects | undefined {
  switch (input.kind) {
    case "receive":
      return reference.receive(input.notification);
    case "timeout":
      return reference.timeout(input.delivered);
    case "look":
      return reference.look(input.zxid, input.currentEpoch);
    case "established":
      reference.established(input.epoch);
      return undefined;
  }
}

function observeState(state: ElectionState): object {
  const { peerState, logicalClock, proposal, round, current, finalizing } = state;
  return { peerState, clock: logicalClock, proposal, round, current, finalizing };
}

function observeReference({ peerState, clock, proposal, round, current, finalizing }: JavaServer): object {
  const { leader, zxid, peerEpoch, ...rest } = current;
  return { peerState, clock, proposal, round, current: { vote: { leader, zxid, peerEpoch }, ...rest }, finalizing };
}

function sortSupporters(done: InputEffects): InputEffects {
  const { decided } = done;
  return { ...done, decided: decided && { ...decided, supporters: [...decided.supporters].sort((a, b) => a - b) } };
}

test(
  "any input sequence gives the same state, notifications, replies, timeouts and decisions as the Java code",
  property,
  async () => {
    const seen = { quorum: 0, joined: 0 };
    await fc.assert(
      fc.property(serverHistory, ({ voters, sid, clock, events }) => {
        const twin = new JavaServer(sid, voters, clock);
        let server = newServer(buildServerConfig(sid, voters), clock);
        for (const event of events) {
          const input = inputOf(event, server);
          if (!input) continue;
          const expected = applyToReference(twin, input);
          const { state, effects } = stepElection(server, input);
          server = state;
          const done = collectEffects(effects, server);
          expect(stringifySorted(observeState(server))).toBe(stringifySorted(observeReference(twin)));
          if (expected) expect(stringifySorted(done)).toBe(stringifySorted(sortSupporters(expected)));
          if (done.decided) seen[done.decided.via]++;
        }
      }),
      sampleRuns(500),
    );
    expect(Math.min(seen.quorum, seen.joined), "decisions of each kind").toBeGreaterThan(0);
  },
);

test("a step does not modify its input state and is repeatable", property, async () => {
  await fc.assert(
    fc.property(serverHistory, ({ voters, sid, clock, events }) => {
      let server = newServer(buildServerConfig(sid, voters), clock);
      const past: { server: ElectionState; input: ElectionInput; before: string; after: string }[] = [];
      for (const event of events) {
        const input = inputOf(event, server);
        if (!input) continue;
        const before = snapshot(server);
        const { state, effects } = stepElection(server, input);
        past.push({ server, input, before, after: snapshot(state) + stringifySorted(collectEffects(effects, state)) });
        server = state;
      }
      for (const { server, input, before, after } of past.reverse()) {
        expect(snapshot(server)).toBe(before);
        const { state, effects } = stepElection(server, input);
        expect(snapshot(state) + stringifySorted(collectEffects(effects, state))).toBe(after);
        expect(snapshot(server)).toBe(before);
      }
    }),
    sampleRuns(120),
  );
});
