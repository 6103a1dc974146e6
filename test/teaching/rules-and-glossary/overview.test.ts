/** Tests that each scenario named on the rules page shows what the page says. */

import { describe, expect, test } from "vitest";
import { languages } from "../../../src/core/messages/languages.ts";
import { defaultTiming } from "../../../src/core/scenario/model/defaults.ts";
import { simulate } from "../../../src/core/simulation/simulate.ts";
import type { TraceEvent } from "../../../src/core/trace/format/events.ts";
import { buildRulesData } from "../../../src/teaching/rules-and-glossary/overview.ts";
import { rulesMessagesOf } from "../../../src/teaching/translations.ts";
import { builtin } from "../../../src/wiring/protocols/parse-scenario.ts";
import { runScenario, SimulationRun } from "../../core/simulation/run-scenario.ts";

/** Simulates the built-in scenario that disproves the misconception with this id. */
function simulateMisconception(id: string): SimulationRun {
  const { misunderstandings } = buildRulesData(rulesMessagesOf("en"));
  const cluster = builtin(misunderstandings.find((each) => each.id === id)?.scenario ?? "");
  if (!cluster) throw new Error(`nothing shows ${id}`);
  const events: TraceEvent[] = [];
  const simulation = new SimulationRun(
    events,
    simulate(cluster, (event) => events.push(event)),
  );
  expect(simulation.result.expect).toBe("met");
  return simulation;
}

/** Returns each server's initial vote in its last election, by sid. */
function initialVotes(
  simulation: SimulationRun,
): Map<number, { zxid: bigint; peerEpoch: number; electionEpoch: number }> {
  const votes = simulation.of("vote", ({ by }) => by === "initial");
  return new Map(votes.map(({ sid, vote, electionEpoch }) => [sid, { ...vote, electionEpoch }]));
}

describe("simulations disprove the misconceptions", () => {
  test("a higher logical clock does not win an election", () => {
    const reported = simulateMisconception("clock-decides");
    const initial = initialVotes(reported);
    expect([...initial].map(([sid, { electionEpoch }]) => [sid, electionEpoch])).toEqual([
      [1, 1],
      [2, 1],
      [3, 5],
    ]);
    // S1 and S2 join election 5 and vote for themselves again, because S3 has a lower zxid.
    const joined = reported.of("vote", ({ by }) => by === "electionEpoch");
    expect(joined.map(({ sid, electionEpoch, vote }) => [sid, electionEpoch, vote.leader])).toEqual([
      [1, 5, 1],
      [2, 5, 2],
    ]);
    expect(reported.result).toMatchObject({ leader: 2, electionEpoch: 5 });
    expect(initial.get(3)?.zxid).toBeLessThan(initial.get(2)?.zxid ?? 0n);
  });

  test("a higher peerEpoch beats a higher zxid and sid", () => {
    const reported = simulateMisconception("zxid-and-sid-only");
    const [second, third] = [2, 3].map((sid) => initialVotes(reported).get(sid));
    expect(reported.result.leader).toBe(2);
    expect(third?.zxid).toBeGreaterThan(second?.zxid ?? 0n);
    expect(third?.peerEpoch).toBeLessThan(second?.peerEpoch ?? 0);
    // The peerEpoch is separate from the zxid: both zxids have the same upper 32 bits.
    expect([second, third].map((vote) => (vote?.zxid ?? 0n) >> 32n)).toEqual([1n, 1n]);
  });

  test("changing a vote does not increase the epoch", () => {
    const reported = simulateMisconception("epoch-per-vote");
    const votes = reported.of("vote", ({ sid }) => sid === 1);
    expect(votes.map(({ vote, electionEpoch }) => [vote.leader, electionEpoch, vote.peerEpoch])).toEqual([
      [1, 1, 0],
      [2, 1, 0],
      [3, 1, 0],
    ]);
    expect(reported.result.servers.map(({ currentEpoch }) => currentEpoch)).toEqual([1, 1, 1, 1, 1]);
  });

  test("a vote carries the epoch of the proposed server, not of its sender", async () => {
    const reported = await runScenario({
      servers: [
        { sid: 1, epoch: 1 },
        { sid: 2, epoch: 1 },
        { sid: 3, epoch: 4 },
      ],
    });
    const adopted = reported.of("vote", ({ sid, vote }) => sid === 1 && vote.leader === 3);
    expect(adopted.map(({ vote }) => vote.peerEpoch)).toEqual([4]);
  });

  test("a higher zxid beats the highest sid", () => {
    const reported = simulateMisconception("largest-sid");
    const initial = initialVotes(reported);
    expect([...initial.keys()]).toEqual([3, 4, 5]);
    expect(reported.result.leader).toBe(3);
    expect(new Set([...initial.values()].map(({ peerEpoch }) => peerEpoch)).size).toBe(1);
    for (const sid of [4, 5]) expect(initial.get(sid)?.zxid).toBeLessThan(initial.get(3)?.zxid ?? 0n);
  });

  test("a late server with a higher zxid follows the existing leader", () => {
    const reported = simulateMisconception("late-takeover");
    const late = initialVotes(reported);
    for (const sid of [1, 2, 3, 4]) expect(late.get(5)?.zxid).toBeGreaterThan(late.get(sid)?.zxid ?? 0n);
    expect(reported.result.leader).toBe(4);
    expect(reported.changes(1)).toEqual([
      `${reported.began(1)} 5 LOOKING start`,
      expect.stringMatching(/^\d+ 5 FOLLOWING joined$/),
    ]);
    expect(reported.of("vote", ({ t, sid }) => t >= reported.began(1) && sid !== 5)).toEqual([]);
  });

  test("a late server discards the writes that the leader lacks", async () => {
    const reported = await runScenario({
      servers: [1, 2, 3, 4, 5].map((sid) => ({ sid, zxid: sid === 5 ? 9 : 8 })),
      epoch: 1,
      steps: [{ start: [1, 2, 3, 4] }, { start: [5] }, { fail: [4] }],
    });
    expect(initialVotes(reported).get(5)?.zxid).toBe(8n);
  });

  test("an even number of servers can elect a leader", async () => {
    const reported = simulateMisconception("even-number");
    const decided = reported.of("decide", ({ sid, leader, via }) => sid === leader && via === "quorum");
    expect(decided.map(({ leader, electionEpoch, supporters }) => [leader, electionEpoch, supporters.length])).toEqual([
      [4, 1, 3],
      [3, 2, 3],
    ]);
    // Two of the four servers agree, which is not a quorum.
    const pair = reported.of("tally", ({ t, supporters }) => t < reported.began(1) && supporters.length === 2);
    expect(pair.map(({ quorum }) => quorum)).toEqual([false, false]);
    expect(decided.every(({ t }) => t >= reported.began(1))).toBe(true);
  });

  test.each([
    [3, [3], 2],
    [3, [3, 2], null],
    [4, [4], 3],
    [4, [4, 3], null],
  ])("with %d servers, the failure of %j leaves leader %s", async (servers, failing, leader) => {
    const steps = failing.map((sid) => ({ fail: [sid] }));
    expect((await runScenario({ servers, leader: servers, steps })).result.leader).toBe(leader);
  });
});

describe("after three of five servers are lost for good", () => {
  const replaceAndStart = (restart: number[]) =>
    runScenario({
      servers: 5,
      leader: 5,
      steps: [{ write: 1 }, { fail: [2] }, { write: 1 }, { fail: [1, 3, 4, 5] }, { wipe: [3, 4, 5] }, { restart }],
    });

  test("the survivor with the newest data leads if just enough empty servers start", async () => {
    expect((await replaceAndStart([1, 2, 5])).result.leader).toBe(1);
  });

  test("a quorum of empty servers elects a leader without data", async () => {
    expect((await replaceAndStart([3, 4, 5])).result.leader).toBe(5);
  });
});

test("the leader's zxids have the new epoch in the upper half, and a counter from 1", async () => {
  const reported = await runScenario({ servers: 3, epoch: 6, steps: [{ write: 2 }, { fail: [3] }] });
  expect([...initialVotes(reported)].slice(0, 2).map(([, { zxid }]) => zxid)).toEqual([0x7_0000_0002n, 0x7_0000_0002n]);
});

test.each(languages)("the wait times on the rules page in %s match the servers' defaults", (language) => {
  const text = (id: string) => buildRulesData(rulesMessagesOf(language)).rules.find((rule) => rule.id === id)?.text;
  const { finalizeWait, minNotificationInterval, maxNotificationInterval } = defaultTiming;
  expect(text("finalizeWait")).toContain(`${finalizeWait} ms`);
  expect(text("notTimeout")).toContain(`${minNotificationInterval} ms`);
  expect(text("notTimeout")).toContain(`${maxNotificationInterval / 1000} s`);
});
