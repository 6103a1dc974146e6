import { expect, test } from "vitest";
import type { Node } from "../../../src/other-systems/elasticsearch/model.ts";
import { onPingResponse } from "../../../src/other-systems/elasticsearch/pings.ts";
import { zen } from "../../../src/other-systems/elasticsearch/protocol.ts";
import { run, runAndGetErrors } from "../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { simulateScenario } from "./run.ts";

test("a node records an answer to its ping without reading the earlier answers", () => {
  let reads = 0;
  let node = { role: { kind: "pinging", answers: null }, round: 1 } as Node;
  for (let sid = 1; sid <= 300; sid++) {
    const answer = new Proxy(
      { sid, master: null, version: 0 },
      {
        get: (target, key) => {
          reads++;
          return Reflect.get(target, key);
        },
      },
    );
    node = onPingResponse(node, answer, 1).state;
  }
  expect(reads).toBeLessThanOrEqual(300);
});

slowTest("301 nodes elect the lowest id after their master fails", async () => {
  const argv = "explain --brief --servers 301 --leader 301 --fail 301 --protocol elasticsearch".split(" ");
  const { code, out } = await run(argv);
  expect(code).toBe(0);
  expect(out).toMatch(/^S1 /);
});

slowTest.each([
  ["--servers 2000", 2000],
  ["--servers 2000 --leader 2000 --fail 2000", 1999],
])("%s is refused before the election is simulated", async (flags, electors) => {
  expect(await runAndGetErrors(`simulate ${flags} --protocol elasticsearch`.split(" "))).toEqual([
    expect.stringContaining(`an election among ${electors} servers would take the simulation past its limit`),
  ]);
});

sampleEach([{}, { latency: [1, 9000] }, { loss: 0.3 }])(
  "an election delivers at least as many pings as minElectionInputs assumes, with network %j",
  async (network) => {
    for (const scenario of [{ servers: 7 }, { servers: 8, leader: 8, steps: [{ fail: [8] }] }]) {
      const { events } = await simulateScenario({ ...scenario, network });
      const pings = events.filter((event) => event.type === "message" && event.kind.startsWith("ping"));
      expect(pings.length).toBeGreaterThanOrEqual(zen.minElectionInputs?.(7) ?? Number.NaN);
    }
  },
);
