import { expect, test } from "vitest";
import { explain, run, table } from "../../../src/index.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";

const seeds = Array.from({ length: 20 }, (_, index) => index + 1);

sampleEach(["curator", "znode-race", "kafka-controller"])(
  "all sessions of %s expire on the same ticks",
  async (protocol) => {
    const phases = new Set<number>();
    for (const seed of seeds) {
      const steps = [{ fail: [1, 2], for: 777 }, { fail: [3] }];
      const { events } = await run({ protocol, servers: 5, leader: 1, steps, network: { seed } });
      const expiries = events.flatMap((event) =>
        event.type === "session" && event.change === "expired" ? [event.t % 2000] : [],
      );
      expect(expiries).toEqual([expiries[0], expiries[0], expiries[0]]);
      phases.add(expiries[0] ?? 0);
    }
    expect(phases.size).toBeGreaterThan(15);
  },
);

slowTest("a lost ping is sent again, so it does not cost a latch its leadership", async () => {
  for (const seed of seeds) {
    const network = { seed, loss: 0.1, latency: [1, 20] } as const;
    const { events } = await run({ protocol: "curator", servers: 3, leader: 1, steps: [{ wait: 600_000 }], network });
    expect(events.filter(({ type }) => type === "state")).toEqual([]);
  }
});

slowTest("a step waits until a client with a very short session has reconnected", async () => {
  for (const seed of seeds) {
    const scenario = { servers: 3, leader: 1, steps: [{ pause: [1] }, { resume: [1] }], network: { seed } };
    const { result } = await run(scenario, { protocol: "znode-race", set: "znode-race.sessionTimeout=300" });
    expect(result.servers[0]?.state).toBe("FOLLOWING");
  }
});

const shortPause = { servers: 3, leader: 1, steps: [{ pause: [1], for: 4500 }, { resume: [1] }] };

test("a leader that reconnects after the race is not counted as one of the racers", async () => {
  const trace = await run(shortPause, { protocol: "znode-race" });
  expect(await table(trace)).toMatch(/2 servers race +LEADS/);
  const text = await explain(trace, { width: 1000 });
  expect(text).toContain("2 servers tried to create the leader znode");
  expect(text).toContain("S1 has dropped its connection, and has not reconnected in time.");
});

test("the table shows a latch's leader stepping down before its session ends", async () => {
  const trace = await run(shortPause, { protocol: "curator", set: "curator.sessionTimeout=6000" });
  expect(await table(trace)).toMatch(/S1 continues +LEADS.*\n +S1 steps down.*\n +S1's session ends/);
});
