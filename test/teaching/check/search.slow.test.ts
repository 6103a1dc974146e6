/** Compares the search with a naive one, and with the simulation. */
import { expect, test } from "vitest";
import { type CheckOptions, check } from "../../../src/library/check.ts";
import type { Scenario } from "../../../src/library/scenario.ts";
import { simulate } from "../../../src/library/simulate.ts";
import { property } from "../../support/property-runs.ts";
import { slowTest } from "../../support/tiers.ts";
import { exploreNaively, type NaiveBounds } from "./naive-explorer.ts";

function summarize({ violations, ...counts }: ReturnType<typeof check>) {
  return { ...counts, violations: violations.map(({ property, actions }) => ({ property, actions })) };
}

slowTest.each<[NaiveBounds, number]>([
  [{ wait: "any" }, 11_448],
  [{ wait: "own" }, 3683],
  [{ wait: "all" }, 1325],
  [{ wait: "own", faults: { timeout: 1 } }, 8566],
  [{ wait: "all", faults: { loss: 1 } }, 3808],
  [{ wait: "all", faults: { crash: 1 } }, 13_539],
  [{ slow: 2 }, 5402],
  [{ slow: 0, faults: { loss: 1, timeout: 1, crash: 1 } }, 2584],
])(
  "with %j, the search and a naive one find the same %i states, edges and shortest runs",
  property,
  (bounds, count) => {
    const { states, edges, depth, winners, violations, complete } = check({ servers: 3 }, bounds);
    const runs = violations.map(({ property, actions }) => [
      property,
      actions.map((action) => `${action.kind} ${action.sid}${"from" in action ? ` from ${action.from}` : ""}`),
    ]);
    expect({ states, edges, depth, winners, shortest: Object.fromEntries(runs) }).toEqual(exploreNaively(bounds));
    expect({ states, complete }).toEqual({ states: count, complete: true });
  },
);

test.each([
  [{ wait: "any" }, { agreement: 4, "one-leader": 9 }],
  [{ wait: "own" }, {}],
  [{ wait: "all" }, {}],
  [{ slow: 1 }, {}],
  [{ slow: 2 }, { agreement: 10, "one-leader": 10 }],
  [
    { wait: "own", faults: { loss: 1 } },
    { agreement: 7, "one-leader": 11 },
  ],
] as const)("with %j, three servers violate the properties in %j steps", (bounds, steps) => {
  const { violations } = check({ servers: 3 }, bounds);
  expect(Object.fromEntries(violations.map((violation) => [violation.property, violation.steps]))).toEqual(steps);
});

slowTest("the winners are exactly the servers that win simulations with random latency", () => {
  const servers = [9, 7, 8].map((zxid, at) => ({ sid: at + 1, zxid, epoch: 1 }));
  const simulated = new Set<number>();
  for (let seed = 1; seed <= 200; seed++) {
    simulate({ servers, network: { latency: [1, 600], seed } }, (event) => {
      if (event.type === "state" && event.to === "LEADING") simulated.add(event.sid);
    });
  }
  expect([...simulated].sort()).toEqual([1, 3]);
  expect(check({ servers }).winners).toEqual([1, 3]);
});

slowTest.each([
  ["five-server-restart", { step: 1, voters: [1, 2, 4], winners: [2] }],
  // S4 and S5 start later, and only join the leader.
  ["five-server-cold-start", { step: 3, voters: [1, 2, 3], winners: [3] }],
  ["no-quorum", { voters: [1, 2], winners: [] }],
  ["split-in-half", { voters: [1, 2, 3, 4], winners: [] }],
  ["observer", { voters: [1, 2, 3] }],
])("the check of %s starts where the simulation enters its last election", (name, expected) => {
  expect(check(name)).toMatchObject({ ...expected, complete: true });
});

test("a server that starts after the election takes no part in it", () => {
  const steps = [{ fail: [4] }, { start: [5] }];
  expect(check({ servers: 5, leader: 4, steps })).toMatchObject({ step: 1, voters: [1, 2, 3], winners: [3] });
});

test("a step with a time limit in which a server only joins is not an election", () => {
  const steps = [{ start: [1, 2] }, { start: [3], for: 1000 }];
  expect(check({ servers: 3, steps })).toMatchObject({ step: 1, winners: [2] });
});

test("an old leader behind a partition is neither a winner nor a second leader", () => {
  const steps = [{ cut: [{ from: 3 }] }];
  expect(check({ servers: 3, leader: 3, steps })).toMatchObject({ winners: [2], violations: [], complete: true });
});

slowTest.each<Scenario>([
  { servers: 3, network: { latency: [1, 400], seed: 2 } },
  { servers: 3, network: { loss: 0.9, seed: 5 } },
  { servers: 3, network: { slow: [{ from: 3, latency: 30_000 }] } },
])("the latency and loss of %j do not change the result", (scenario) => {
  for (const options of [{}, { wait: "own" }] as const) {
    expect(summarize(check(scenario, options))).toEqual(summarize(check({ servers: 3 }, options)));
  }
});

test("the latency of an earlier step still decides which election is checked", () => {
  const network = { slow: [{ from: 3, latency: 400 }] };
  const steps = [{ start: [1, 2, 3] }, { fail: [2] }];
  expect(check({ servers: 3, steps })).toMatchObject({ step: 1 });
  expect(check({ servers: 3, steps, network })).toMatchObject({ step: 2, voters: [1, 3] });
});

test("an election that ends during a later wait is searched from its start", () => {
  const steps = [{ start: [1, 2, 3], for: 100 }, { wait: 1000 }];
  expect(summarize(check({ servers: 3, steps }))).toEqual(summarize(check({ servers: 3 })));
});

test("a server repeats a vote that arrived while its receiver still had a leader", () => {
  // S2 enters the election first. S1 follows S3 until it is cut off too.
  const steps = [
    {
      cut: [
        { from: 3, to: 2 },
        { from: 2, to: 3 },
      ],
    },
    { fail: [3] },
  ];
  expect(check({ servers: 3, leader: 3, steps })).toMatchObject({ step: 2, winners: [2], complete: true });
});

slowTest.each([4, 5])("by default, random walks find both violations among %i voters", (servers) => {
  const { bounds, complete, walks, violations } = check({ servers });
  expect({ slow: bounds.slow, complete, walks }).toEqual({ slow: undefined, complete: false, walks: 2000 });
  expect(violations.map(({ property }) => property)).toEqual(["agreement", "one-leader"]);
});

test("if the default walks find no violation, the search is complete", () => {
  const result = check("partition");
  expect(result).toMatchObject({ voters: [1, 2, 3, 4, 5], complete: true, violations: [] });
  expect([result.walks, result.bounds.slow]).toEqual([undefined, undefined]);
});

test.each<CheckOptions>([{ states: 10 }, { slow: 0 }, { wait: "any", states: 10 }])(
  "with %j, no walks come first",
  (options) => {
    expect(check({ servers: 5 }, options).walks).toBeUndefined();
  },
);

slowTest("the runs of random walks are shortened, for three servers to the shortest", () => {
  expect(check({ servers: 3 }, { walks: 100 }).violations.map(({ steps }) => steps)).toEqual([4, 9]);
});
