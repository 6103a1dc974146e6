import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type AnyEvent, type ClusterDescription, InputError, run, type StepDescription } from "../../../src/index.ts";
import { comparableProtocolNames } from "../../../src/wiring/protocols/registry.ts";
import { property } from "../../support/property-runs.ts";
import { sampleRuns } from "../../support/tiers.ts";

const sid = fc.integer({ min: 1, max: 5 });
const action = fc.oneof(
  { weight: 4, arbitrary: fc.constantFrom<StepDescription>({ fail: "leader" }, { pause: ["leader"] }) },
  {
    weight: 5,
    arbitrary: fc.tuple(fc.constantFrom("restart", "resume"), sid).map(([kind, one]) => ({ [kind]: [one] })),
  },
  { weight: 2, arbitrary: fc.tuple(fc.constantFrom("start", "fail"), sid).map(([kind, one]) => ({ [kind]: [one] })) },
  {
    weight: 1,
    arbitrary: fc.subarray([1, 2, 3, 4, 5], { minLength: 1, maxLength: 2 }).map((side) => ({ partition: [side] })),
  },
  { weight: 2, arbitrary: fc.constantFrom<StepDescription>({ heal: true }, { write: 1 }) },
);
const step = fc
  .tuple(action, fc.constantFrom({}, {}, {}, { for: 150 }, { for: 3000 }))
  .map(([one, limit]): StepDescription => ({ ...one, ...limit }));
const beginning = fc.oneof(
  fc.constant({ steps: [] }),
  sid.map((leader) => ({ leader, steps: [] })),
  fc
    .shuffledSubarray([1, 2, 3, 4, 5], { minLength: 3 })
    .map((sids) => ({ steps: sids.map((one) => ({ start: [one] })) })),
);
const network = fc.record({ latency: fc.constantFrom<1 | [number, number]>(1, [1, 40]), seed: fc.nat(1000) });

async function tryRun(scenario: ClusterDescription) {
  try {
    return await run(scenario);
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

/** For each step, the servers that it names and the servers that are LEADING and not paused when it begins. */
function readSteps(events: readonly AnyEvent[], initialLeader: number | undefined) {
  const states = new Map<unknown, unknown>(initialLeader === undefined ? [] : [[initialLeader, "LEADING"]]);
  const paused = new Set<unknown>();
  const steps: { named: number[]; leading: unknown[] }[] = [];
  for (const event of events) {
    if (event.type === "state") states.set(event["sid"], event["to"]);
    if (event.type !== "step") continue;
    const { fail = [], pause = [], resume = [] } = event["action"] as Record<string, number[]>;
    const leading = [...states.keys()].filter((one) => states.get(one) === "LEADING" && !paused.has(one));
    steps.push({ named: [...fail, ...pause], leading });
    for (const one of pause) paused.add(one);
    for (const one of [...fail, ...resume]) paused.delete(one);
  }
  return steps;
}

test.each(comparableProtocolNames)(
  "under %s, the server that `leader` names is LEADING when its step begins",
  property,
  async (protocol) => {
    let laterSteps = 0;
    const candidates = fc.array(step, { minLength: 6, maxLength: 9 });
    await fc.assert(
      fc.property(beginning, network, candidates, async (first, network, candidates) => {
        const base = { servers: 5, protocol, network, ...first };
        let steps: readonly StepDescription[] = first.steps;
        // The restart of a running server is two steps of the trace.
        let performed = steps;
        let stepCount = (await run({ ...base, steps })).events.filter(({ type }) => type === "step").length;
        // Each step that is kept can change the run before it, so check the whole run again.
        for (const candidate of candidates) {
          const ran = await tryRun({ ...base, steps: [...steps, candidate] });
          if (!ran) continue;
          steps = [...steps, candidate];
          const seen = readSteps(ran.events as AnyEvent[], "leader" in first ? first.leader : undefined);
          performed = [...performed, ...(seen.length === stepCount + 2 ? [candidate, candidate] : [candidate])];
          stepCount = seen.length;
          for (const [index, { named, leading }] of seen.slice(-performed.length).entries()) {
            if (!JSON.stringify(performed[index]).includes("leader")) continue;
            expect(named).toHaveLength(1);
            expect(leading).toContain(named[0]);
            if (index > 0) laterSteps++;
          }
        }
      }),
      sampleRuns(30),
    );
    expect(laterSteps).toBeGreaterThan(0);
  },
);
