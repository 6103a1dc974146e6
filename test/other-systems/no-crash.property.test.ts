/** Tests that no valid scenario ends in an internal error (exit code 3), under any protocol, command or format. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { serializeStep } from "../../src/core/scenario/normalize/to-json.ts";
import { comparableProtocolNames } from "../../src/wiring/protocols/registry.ts";
import { run } from "../cli/fake-io.ts";
import { type Condition, possibleSteps } from "../core/scenario/arbitrary.ts";
import { property } from "../support/property-runs.ts";
import { sample, sampleEach, sampleRuns, slowTest } from "../support/tiers.ts";

const commands = [
  ["simulate"],
  ["simulate", "--full"],
  ["simulate", "--messages"],
  ["simulate", "--json"],
  ...["markdown", "csv", "svg", "mermaid"].map((format) => ["simulate", "--format", format]),
  ["explain"],
  ["explain", "--full"],
  ["explain", "--brief"],
  ["explain", "--json"],
  ["explain", "--format", "markdown"],
];
const comparisons = ["table", "markdown", "csv", "json"].map((format) => ["compare", "--format", format]);
/** The commands that are tested on large clusters. The remaining commands print every message, which takes seconds. */
const summaries = [["simulate"], ["simulate", "--format", "svg"], ["simulate", "--format", "markdown"], ["explain"]];

/** Generates a scenario as JSON: an election, then up to `maxSteps` faults, writes and waits. */
function scenarios(size: fc.Arbitrary<number>, maxSteps: number): fc.Arbitrary<string> {
  return size.chain((servers) => {
    const step = fc.record({
      kind: fc.nat(8),
      picks: fc.array(fc.boolean(), { minLength: servers, maxLength: servers }),
      ms: fc.constantFrom(0, 1, 250, 3_000),
      limit: fc.constantFrom(null, null, null, 0, 160),
    });
    const parts = fc.record({
      hasLeader: fc.boolean(),
      zxids: fc.array(fc.constantFrom(0, 0, 1, 7), { minLength: servers, maxLength: servers }),
      firstSid: fc.constantFrom(1, 1, 1, 1_000_000_000_000),
      steps: fc.array(step, { maxLength: maxSteps }),
      network: fc.record({ seed: fc.nat(1000), latency: fc.constantFrom<unknown>(1, 1, 0, [1, 20]) }),
    });
    return parts.map(({ hasLeader, zxids, firstSid, steps, network }) => {
      const sids = zxids.map((_, index) => firstSid + index);
      const conditions = new Map<number, Condition>(sids.map((sid) => [sid, "up"]));
      if (hasLeader) conditions.set(firstSid, "down");
      return JSON.stringify({
        servers: sids.map((sid, index) => ({ sid, zxid: index === 0 ? 7 : zxids[index] })),
        ...(hasLeader && { leader: firstSid }),
        network,
        steps: [
          hasLeader ? { fail: [firstSid] } : { start: sids },
          ...possibleSteps(conditions, steps).map(serializeStep),
        ],
      });
    });
  });
}

const terminals = fc.record({ lang: fc.constantFrom("en", "zh-CN"), columns: fc.constantFrom(20, 40, 80, 200) });
type Terminal = typeof terminals extends fc.Arbitrary<infer T> ? T : never;

async function expectOutput(command: readonly string[], scenario: string, { lang, columns }: Terminal): Promise<void> {
  const argv = [...command, "--lang", lang, "scenario.json"];
  const { code, out, err } = await run(argv, { files: { "scenario.json": scenario }, columns });
  // Accept a rejected scenario only if it exceeded a size limit. Any other rejection would leave the renderers
  // untested.
  if (code === 2 && /\b(5000000|500000)\b/.test(err)) return;
  expect(code, `${argv.join(" ")}: ${err}`).toBe(0);
  expect(out).not.toBe("");
}

const small = scenarios(fc.integer({ min: 1, max: 12 }), 5);
const medium = scenarios(fc.integer({ min: 13, max: 60 }), 3);
const large = scenarios(fc.constantFrom(101, 125, 151, 201, 301), 1);

for (const protocol of comparableProtocolNames) {
  const sizes = [
    { name: "1 to 12", scenario: small, choices: commands, count: 20 },
    { name: "13 to 60", scenario: medium, choices: commands, count: 5 },
    { name: "101 to 301", scenario: large, choices: summaries, count: 1 },
  ];
  for (const { name, scenario, choices, count } of sample(sizes, 1)) {
    slowTest(`${protocol} simulates and explains scenarios of ${name} servers`, property, async () => {
      const holds = fc.property(scenario, fc.constantFrom(...choices), terminals, (text, command, terminal) =>
        expectOutput([...command, "--protocol", protocol], text, terminal),
      );
      await fc.assert(holds, { ...sampleRuns(count), endOnFailure: scenario !== small });
    });
  }
}

test("compare accepts scenarios of 1 to 60 servers", property, async () => {
  const holds = fc.property(fc.constantFrom(...comparisons), fc.oneof(small, medium), terminals, expectOutput);
  await fc.assert(holds, { ...sampleRuns(8), endOnFailure: true });
});

sampleEach([40, 80])(
  "a Raft election table with a long list of servers in one column fits %i columns",
  async (columns) => {
    const argv = "simulate --servers 41 --leader 41 --fail 41 --protocol raft --seed 2 --no-color".split(" ");
    const { code, out } = await run(argv, { columns });
    expect(code).toBe(0);
    expect(out.split("\n").filter((line) => line.length > columns)).toEqual([]);
    expect(new Set(out.match(/\bS\d+\b/g)).size).toBe(41);
  },
);
