import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { ElectionSummary } from "../../../src/real-ensembles/logs/election-summary.ts";
import { runIn } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";
import { logsFolder } from "../logs/support/recordings.ts";

async function listElections(path: string): Promise<ElectionSummary[]> {
  return JSON.parse((await runIn(logsFolder, ["trace", "--list", "--json", path])).out);
}

sampleEach(["3.8.0-leader-disk-full", "leader-port-blocked", "leader-crash", "paused-leader"])(
  "in %s, a follower's log alone tells a new election from a join, as all logs do",
  async (name) => {
    const all = await listElections(name);
    let compared = 0;
    for (const file of readdirSync(join(logsFolder, name)).filter((one) => one.endsWith(".log"))) {
      // A log does not show whether its first leader was elected before it began.
      for (const { outcome, decided } of (await listElections(join(name, file))).slice(1)) {
        if (!decided) continue;
        const same = all.findLast(({ start }) => start.ms <= decided.ms);
        expect([file, decided.at, outcome.kind]).toEqual([file, decided.at, same?.outcome.kind]);
        compared++;
      }
    }
    expect(compared).toBeGreaterThan(0);
  },
);

test("a handover is listed apart from the election that follows it", async () => {
  const [handover, next] = (await listElections("left-behind")).slice(-2);
  expect(handover).toMatchObject({ looking: [], outcome: { kind: "handed-over", leader: 4 } });
  expect(next).toMatchObject({ looking: [{ sid: 3 }], outcome: { kind: "none" } });
});

test("an election takes until its leader decides, not until the last server follows", async () => {
  const { start, decided, end } = (await listElections("leader-crash")).at(-1) ?? {};
  expect([start?.at, decided?.at, end?.at].map((time) => time?.slice(-6))).toEqual(["45,078", "45,395", "45,400"]);
  expect((await runIn(logsFolder, ["trace", "--list", "leader-crash"])).out).toMatch(/^4 .* 0\.317 s$/m);
});
