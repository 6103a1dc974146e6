import { expect, test } from "vitest";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { runOnPage, traceOf } from "./engine.ts";

const scenesOf = (scenario: string | object, changes = "") => runOnPage(scenario, changes).animation("en").scenes;
const isUnfinishedWait = ({ caption }: { caption: string }) => caption.includes("has counted a quorum");

test("S2 has a quorum and waits, just before S3 starts with a better vote", () => {
  const [waiting, next] = scenesOf("better-vote-in-time").slice(4);
  expect(waiting).toMatchObject({
    caption: "S2 has counted a quorum of votes, and waits 200 ms for a better vote. So far, it has waited 98 ms.",
    tallies: [{ candidate: "S2", have: 2, isEnough: true }],
    wait: { column: 1, text: "98 of 200 ms", passed: 0.49 },
    moment: { steps: 1, ms: 100 },
  });
  expect(next?.caption).toMatch(/^S3 starts\./);
});

test("a wait that lasts through several steps has one scene", () => {
  expect(scenesOf("two-elected").filter(isUnfinishedWait)).toHaveLength(1);
});

sampleEach([0, 1, 2, 100, 201, 202, 300])("a click after %i ms shows the wait only if it falls into the wait", (ms) => {
  const untouched = traceOf(runOnPage({ servers: 3 }));
  const began = untouched.find((line) => line.sid === 3 && "quorum" in line && line.quorum)?.t ?? Number.NaN;
  const ended = untouched.find(({ to }) => to === "LEADING")?.t ?? Number.NaN;
  const expected = ms >= began && ms < ended ? [`${ms - began} of 200 ms`] : [];
  for (const click of ["fail-3", "pause-3", "fail-1", "cut-2-3"]) {
    const scenes = scenesOf({ servers: 3 }, `${click}@1-${ms}ms`).filter(isUnfinishedWait);
    expect(
      scenes.map(({ wait }) => wait?.text),
      click,
    ).toEqual(expected);
  }
});

slowTest("a wait that has outlasted its timer says why, and shows the restarted timer", () => {
  const steps = [{ start: [1, 2, 3], for: 500 }, { fail: [1] }];
  const scenes = Array.from({ length: 10 }, (_, seed) => ({
    servers: 3,
    network: { latency: [50, 190], seed },
    steps,
  }))
    .flatMap((scenario) => scenesOf(scenario).filter(isUnfinishedWait))
    .filter(({ wait }) => Number.parseInt(wait?.text ?? "", 10) > 200);
  for (const { wait } of scenes) expect(wait?.passed).toBeLessThan(1);
  const captions = scenes.map(({ caption }) => caption);
  expect([...new Set(captions)]).toEqual([expect.stringMatching(/Other messages have restarted the timer\.$/)]);
});

test("a better vote that only other servers receive does not end the wait", () => {
  const steps = [
    {
      partition: [
        [1, 2, 3],
        [4, 5],
      ],
    },
    { start: [1, 2, 3], for: 1 },
    { start: [4, 5], for: 100 },
    { fail: [5] },
  ];
  const waits = scenesOf({ servers: 5, steps }).filter(isUnfinishedWait);
  expect(waits.map(({ caption }) => caption)).toEqual([expect.stringMatching(/^S3 has counted/)]);
});
