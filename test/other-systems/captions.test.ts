/** Checks the captions of the animations of other protocols against the raw trace. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Animation } from "../../src/core/render/animation.ts";
import { serializeStep } from "../../src/core/scenario/normalize/to-json.ts";
import { comparableProtocolNames } from "../../src/wiring/protocols/registry.ts";
import { run } from "../cli/fake-io.ts";
import { type Condition, possibleSteps } from "../core/scenario/arbitrary.ts";
import { oneListScenarios } from "../core/scenario/zookeeper-scenarios.ts";
import { property } from "../support/property-runs.ts";
import { sample, sampleRuns, slowTest } from "../support/tiers.ts";
import { readPageData } from "../teaching/page/page-data.ts";

type RawEvent = Readonly<Record<string, unknown>>;

async function animate(args: readonly string[], files = {}) {
  const { animations } = readPageData((await run(["simulate", ...args, "-f", "html"], { files })).out);
  const { out } = await run(["simulate", ...args, "--json"], { files });
  const lines = out
    .trim()
    .split("\n")
    .map((line): RawEvent => JSON.parse(line));
  return { english: animations["en"] as Animation, chinese: animations["zh-CN"] as Animation, lines };
}

/** A claim about a server, and the fields of that server's event that makes it true. */
const claims: readonly (readonly [RegExp, RawEvent])[] = [
  [/S(\d+) (?:is now the|is now first|becomes the leader of term|becomes the master|wins term)/g, { to: "LEADING" }],
  [/S(\d+) (?:steps down|is no longer master:|gives up its leadership)/g, { from: "LEADING" }],
  [/S(\d+)'s session expires/g, { type: "session", change: "expired" }],
  [/S(\d+) has timed out/g, { type: "candidate" }],
];

function textOfRow({ scenes }: Animation, rowIndex: number): string {
  return scenes.flatMap(({ caption, rowCount }) => (rowCount === rowIndex + 1 ? [caption] : [])).join(" ");
}

async function checkCaptions(args: readonly string[], files = {}): Promise<void> {
  const { english, chinese, lines } = await animate(args, files);
  expect(chinese.scenes.map(({ rowCount }) => rowCount)).toEqual(english.scenes.map(({ rowCount }) => rowCount));
  for (const { caption } of [...english.scenes, ...chinese.scenes]) {
    expect(caption).toMatch(/[.:;。：；]$/);
    expect(caption).not.toMatch(/[·|]|undefined|NaN|^\d+ writes?\.|servers race|'s znode deleted|'s old messages/);
  }
  for (const [rowIndex, { line = 1, cells }] of english.rows.entries()) {
    const text = textOfRow(english, rowIndex);
    expect(text).not.toBe("");
    expect(textOfRow(chinese, rowIndex)).toMatch(/\p{Script=Han}/u);
    const events = lines.slice(english.rows[rowIndex - 1]?.line ?? 1, line);
    for (const [claim, fields] of claims) {
      for (const [words, sid] of text.matchAll(claim)) {
        expect(events, `"${words}" in "${text}"`).toContainEqual(
          expect.objectContaining({ ...fields, sid: Number(sid) }),
        );
      }
    }
    for (const { sid } of events.filter(({ to }) => to === "LEADING")) {
      expect(text).toMatch(new RegExp(`S${sid} (is now|is the master|becomes|wins|creates)`));
    }
    const shownLeaders = english.columns.filter((_, column) => cells[column]?.shape === "leads");
    for (const [, ...names] of text.matchAll(
      /(S\d+) (?:is still the|does not know that it has been replaced)|At first, (S\d+) is the|Split brain: (S\d+) and (S\d+)/g,
    )) {
      expect(shownLeaders, text).toEqual(expect.arrayContaining(names.filter(Boolean)));
    }
    if (text.includes("There is still no")) expect(shownLeaders).toEqual([]);
    const periods = text.match(/There was no \w+ for [\d,]+ ms/g) ?? [];
    expect(periods).toEqual([...new Set(periods)]);
  }
}

const builtins = oneListScenarios.filter(({ protocol }) => protocol !== "zookeeper").map(({ name }) => name);

test.each(sample(builtins))("the captions of %s are sentences about their own row", (name) => checkCaptions([name]));

const sids = [1, 2, 3, 4];
const randomStep = fc.record({
  kind: fc.nat(8),
  picks: fc.array(fc.boolean(), { minLength: sids.length, maxLength: sids.length }),
  ms: fc.constantFrom(1, 250, 3_000),
  limit: fc.constantFrom(null, null, null, 0, 160),
});
const randomScenario = fc
  .record({
    hasLeader: fc.boolean(),
    steps: fc.array(randomStep, { maxLength: 5 }),
    network: fc.record({ seed: fc.nat(1000), latency: fc.constantFrom<unknown>(1, [1, 20]) }),
  })
  .map(({ hasLeader, steps, network }) => {
    const faults = possibleSteps(new Map<number, Condition>(sids.map((sid) => [sid, "up"])), steps).map(serializeStep);
    const story = hasLeader ? { leader: 1, steps: [{ wait: 1 }, ...faults] } : { steps: [{ start: sids }, ...faults] };
    return JSON.stringify({ servers: sids.length, network, ...story });
  });

for (const protocol of comparableProtocolNames.filter((name) => name !== "zookeeper")) {
  slowTest(`the captions of random runs of ${protocol} are sentences about their own row`, property, async () => {
    const holds = fc.property(randomScenario, (text) =>
      checkCaptions(["run.json", "--protocol", protocol], { "run.json": text }),
    );
    await fc.assert(holds, sampleRuns(20));
  });
}

test.each(
  sample([
    ["raft-leader-fails", "S1 and S2 refuse", "term 2"],
    ["raft-leader-fails", "S4's log ends at entry 7", "term 2"],
    ["raft-leader-fails", "no leader for 184 ms", "S1 is elected"],
    ["latch-without-herd", "queue: S3, S1, S2, S4, S5", "at first"],
    ["latch-without-herd", "wakes S1", "S3's session ends"],
    ["latch-middle-fails", "S4 watches S2", "S1 still leads"],
    ["kafka-controller-fails", "try to create /controller", "4 servers race"],
    ["kafka-controller-fails", "picks a new leader: S4", "S5 controls"],
    ["znode-race-split-brain", "fencing", "S1 continues"],
  ] as const),
)('%s says "%s" once, at the row "%s"', async (name, words, label) => {
  const { scenes, rows } = (await animate([name])).english;
  const telling = scenes.filter(({ caption }) => caption.includes(words));
  expect(telling.map(({ rowCount }) => rows[rowCount - 1]?.label)).toEqual([label]);
});

test("the last scene reports a failed expectation", async () => {
  const { english } = await animate(["run.yaml"], {
    "run.yaml": "{ protocol: raft, servers: 3, leader: 1, steps: [{ fail: [3] }], expect: { leader: 2 } }",
  });
  expect(english.scenes.at(-1)?.caption).toMatch(/expect.*S2/i);
});

test.each([
  [3, "A majority says yes."],
  [4, "Too few say yes."],
])("the pre-vote of two of %i Raft servers ends with: %s", async (servers, verdict) => {
  const scenario = { protocol: "raft", raft: { preVote: true }, servers, steps: [{ start: [1, 2] }] };
  const { english } = await animate(["run.json"], { "run.json": JSON.stringify(scenario) });
  expect(english.scenes.find(({ caption }) => caption.includes(" yes."))?.caption).toContain(verdict);
});
