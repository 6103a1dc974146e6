import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sample, slowTest } from "../../support/tiers.ts";
import { checkOpening } from "./check-opening.ts";
import { RawTrace } from "./raw-trace.ts";
import { seeds, simulateScenario } from "./runs.ts";
import { randomDiskScenario, randomScenario } from "./scenarios.ts";

async function explain(scenario: object, ...options: string[]): Promise<string> {
  const { out } = await run(["explain", "c.json", ...options], { files: { "c.json": JSON.stringify(scenario) } });
  return out.replace(/\s+/g, " ").trim();
}

const epochDecides = {
  servers: ["1:8", "1:8", "1:8", "1:9", "1:9"].map((zxid, at) => ({ sid: at + 1, zxid, epoch: at < 3 ? 2 : 1 })),
};

test("explain opens with the epoch if the epoch ruled out the servers with the highest zxid", async () => {
  expect(await explain(epochDecides)).toMatch(
    /^S3 leads: [^.]*\. Among the servers that were up at the election, S1, S2 and S3 had the highest epoch \(2\)\. Their zxids were equal, and S3 had the highest server id/,
  );
  const steps = [{ write: 2 }, { fail: [4] }, { fail: [3] }, { restart: [4] }];
  expect(await explain({ servers: 4, leader: 4, steps })).toContain("S1 and S2 had the highest epoch (1).");
});

test("the referee rejects an opening that credits the zxid although the epoch decided", async () => {
  const raw = new RawTrace(await simulateScenario(epochDecides));
  const opening =
    "S3 leads: it has all five votes. Among the servers that were up at the election, S1, S2 and S3 had the highest zxid (epoch:counter = 1:8). S3 won because it had the highest server id (sid).";
  expect(checkOpening(opening, raw).join()).toContain("the epoch is named if it ruled a server out");
});

slowTest("explain opens with the sentences of --brief", async () => {
  const scenarios = sample(seeds.slice(0, 60), 8).flatMap((seed) => [randomScenario(seed), randomDiskScenario(seed)]);
  for (const scenario of scenarios) {
    const brief = await explain(scenario, "--brief");
    expect(brief).toMatch(/leads|no leader/);
    expect((await explain(scenario)).slice(0, brief.length)).toBe(brief);
  }
});

test("lost writes and two leaders at the end come before the winner, also in --brief", async () => {
  const wiped = [{ write: 3 }, { fail: [1, 2, 3] }, { wipe: [1, 2] }, { restart: [1, 2] }];
  expect(await explain({ servers: 3, leader: 3, steps: wiped }, "--brief")).toMatch(
    /^3 acknowledged writes are lost\. S2 leads/,
  );
  const split = [{ pause: [3] }, { resume: [3], for: 0 }];
  expect(await explain({ servers: 3, leader: 3, steps: split }, "--brief")).toMatch(
    /^S2 and S3 are LEADING at the same time when the trace ends\. S2 leads/,
  );
});
