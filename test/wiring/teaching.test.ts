import { expect, test } from "vitest";
import { plainStyle } from "../../src/core/render/style.ts";
import { normalize, readDescription } from "../../src/wiring/protocols/parse-scenario.ts";
import { planScenario } from "../../src/wiring/protocols/plan-scenario.ts";
import { createWhatIfQuestion, loadQuizTrace, tryChange } from "../../src/wiring/teaching.ts";
import { run } from "../cli/fake-io.ts";
import { refusalOf } from "../support/machine.ts";
import { sampleEach } from "../support/tiers.ts";

const style = plainStyle();

async function load(scenario: object) {
  const description = await readDescription(JSON.stringify(scenario), "-");
  return { description, cluster: normalize(await planScenario(description)) };
}

sampleEach([
  ["the highest sid that lost", { servers: 3 }, 3, { sid: 2, exampleSid: 1, smallestChange: "2.zxid=1" }],
  [
    "no observer",
    { servers: [{ sid: 1 }, { sid: 2 }, { sid: 3, role: "observer" }] },
    2,
    { sid: 1, exampleSid: 2, smallestChange: "1.zxid=1" },
  ],
  [
    "no server that needs two changes",
    { servers: [{ sid: 1, zxid: 5 }, { sid: 2 }, { sid: 3, zxid: 5 }], steps: [{ start: [1, 3] }] },
    3,
    { sid: 1, exampleSid: 2, smallestChange: "1.zxid=6" },
  ],
  [
    "a server that only needs to start",
    { servers: 3, steps: [{ start: [1, 3] }] },
    3,
    { sid: 2, exampleSid: 1, smallestChange: "start=1+2,3" },
  ],
  [
    "no server that would then crash as the leader",
    { servers: 3, steps: [{ start: [1, 2, 3] }, { fail: "leader" }] },
    2,
    undefined,
  ],
  ["no server of a large ensemble", { servers: 51 }, 51, undefined],
])('"Your turn" asks about %s', async (_, scenario, leader, question) => {
  expect(await createWhatIfQuestion(await load(scenario), leader, style)).toEqual(question);
});

test.each([
  ["1.zxid=5", { isRight: true, leader: 1, changes: 1 }],
  ["2.zxid=5", { isRight: false, leader: 2, changes: 1 }],
  ["1.zxid=5 2.zxid=4", { isRight: false, leader: 1, changes: 2 }],
])("the answer %s is right only if one change makes S1 win", async (answer, attempt) => {
  const { cluster } = await load({ servers: 2 });
  expect(await tryChange(cluster, { sid: 1, exampleSid: 2, smallestChange: "1.zxid=1" }, answer, style)).toEqual(
    attempt,
  );
});

test("a quiz refuses another protocol", async () => {
  const { cluster } = await load({ servers: 3, protocol: "raft" });
  expect(await refusalOf(() => loadQuizTrace({ kind: "cluster", cluster }))).toContain("not for protocol raft");
});

test("a lesson shows the table of its scenario", async () => {
  expect((await run(["learn", "1", "-f", "markdown"])).out).toMatch(/^\|.* S1 .*\|.* S2 /m);
});
