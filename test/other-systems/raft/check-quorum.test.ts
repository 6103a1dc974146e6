/** The recordings of real etcd check when these things happen. These tests check what is said about them. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { defaultNetwork } from "../../../src/core/scenario/model/defaults.ts";
import { traceHeader } from "../../../src/core/simulation/trace-header.ts";
import { explain, run, table } from "../../../src/index.ts";
import { runProtocol } from "../../../src/other-systems/protocol-runner/run.ts";
import { presenter } from "../../../src/other-systems/raft/index.ts";
import { protocol } from "../../../src/other-systems/raft/protocol.ts";
import type { RaftTrace } from "../../../src/other-systems/raft/run.ts";
import { property } from "../../support/property-runs.ts";
import { isQuickTier, sampleEach, sampleRuns, slowTest } from "../../support/tiers.ts";
import { type Run, randomRun } from "./arbitrary.ts";

function traceOf({ cluster, options }: Run): RaftTrace {
  const events: RaftTrace["events"][number][] = [];
  const result = runProtocol(protocol, cluster, options, (event) => events.push(event as (typeof events)[number]));
  return { header: traceHeader(cluster), events, result };
}

slowTest("once a run has settled, no server leads without a majority", property, async () => {
  let stepDowns = 0;
  await fc.assert(
    fc.property(randomRun(), ({ cluster, options }) => {
      const steps = [...cluster.steps, { action: { kind: "wait", ms: 0 } } as const];
      const calm = { ...cluster, steps, network: { ...defaultNetwork, seed: cluster.network.seed } };
      const { events, result } = traceOf({ cluster: calm, options: { ...options, checkQuorum: true } });
      const everPaused = steps.flatMap(({ action }) => (action.kind === "pause" ? action.sids : []));
      const leading = result?.servers.filter(({ sid, state }) => state === "LEADING" && !everPaused.includes(sid));
      for (const { sid } of leading ?? []) expect(sid).toBe(result?.leader);
      stepDowns += events.filter((event) => event.type === "state" && event.reason === "no-quorum").length;
    }),
    sampleRuns(200),
  );
  expect(stepDowns).toBeGreaterThan(isQuickTier ? 0 : 20);
});

slowTest(
  "the explanation agrees with the events on who stepped down, was ignored or won a term",
  property,
  async () => {
    const seen = new Set<string>();
    await fc.assert(
      fc.property(randomRun(), (random) => {
        const trace = traceOf(random);
        const { events } = trace;
        const statements = presenter.explain(trace).parts.flatMap(({ told }) => told);
        const { fact: answer } = presenter.explain(trace).answer;
        if (
          answer.kind === "leads" &&
          presenter.short
            ?.messages("en")
            .leads?.(answer, () => true)
            ?.includes("first candidate whose")
        ) {
          const won = events.findIndex((event) => event.type === "won" && event.term === answer.term);
          const step = events.findLastIndex((event, at) => at < won && event.type === "step");
          const first = events
            .slice(step)
            .find((event) => event.type === "candidate" && !answer.behind.includes(event.sid));
          expect(first).toMatchObject({ sid: answer.leader });
        }
        const losses = events.filter((event) => event.type === "state" && event.reason === "no-quorum");
        expect(statements.filter(({ fact }) => fact.kind === "loses-quorum")).toHaveLength(losses.length);
        for (const { fact, lines, label } of statements) {
          const cited = lines.map((line) => events[line - 2]);
          seen.add(fact.kind);
          if (fact.kind === "lost-quorum") expect(cited).toMatchObject([{ sid: Number(label), reason: "no-quorum" }]);
          if (fact.kind === "steps-down") expect(cited[1]).toMatchObject({ sid: fact.sid, reason: "higher-term" });
          if (fact.kind === "deposed") expect(losses).not.toContainEqual(expect.objectContaining({ term: fact.term }));
          if (fact.kind === "ignored") {
            for (const event of cited) expect(event).toMatchObject({ candidate: Number(label), ignored: true });
          }
          if (fact.kind === "candidacy" && !fact.pre) {
            const text = presenter.short?.messages("en").candidacy?.(fact, () => true) ?? "";
            const hasWinner = events.some((event) => event.type === "won" && event.term === fact.term);
            if (hasWinner) expect(text).not.toContain("has no winner");
            if (events.some((event) => event.type === "won" && event.term === fact.term && event.sid === fact.sid)) {
              expect(`${text} ${presenter.messages("en").candidacy(fact)}`).not.toContain("does not win");
            }
          }
        }
      }),
      sampleRuns(600),
    );
    expect([...seen]).toEqual(expect.arrayContaining(["lost-quorum", "steps-down", "deposed", "ignored"]));
  },
);

describe.each([
  {
    what: "why a leader stepped down",
    steps: [{ partition: [[1], [2, 3]] }],
    reasons: {
      en: /S1 steps down as .*(no longer hears from a majority|fewer than 2)/,
      "zh-CN": /S1 ?(自行退位|因收不到)/,
    },
  },
  {
    what: "why a candidate was ignored",
    steps: [{ cut: [{ from: 1, to: 3 }], for: 500 }],
    reasons: { en: /S2 ignore.*just heard from leader S1/, "zh-CN": /S2.{1,2}忽略.*Leader S1/ },
  },
])("$what", ({ steps, reasons }) => {
  const scenario = { protocol: "raft", raft: { checkQuorum: true }, servers: 3, leader: 1, steps };
  sampleEach(["en", "zh-CN"] as const)("is in every table and explanation in %s", async (language) => {
    const trace = await run(scenario);
    const options = { language, width: 500 };
    for (const full of [false, true]) {
      expect(await table(trace, { ...options, full })).toMatch(reasons[language]);
      expect(await explain(trace, { ...options, full })).toMatch(reasons[language]);
    }
  });
});

slowTest("the table shows an isolated leader as a candidate only after it has stepped down", async () => {
  for (let seed = 1; seed <= 40; seed++) {
    const steps = [
      {
        partition: [
          [1, 2],
          [3, 4, 5],
        ],
      },
    ];
    const text = await table({ protocol: "etcd", servers: 5, leader: 1, steps, network: { seed } }, { width: 200 });
    expect(text).toMatch(/^ +before term 2 +asks /m);
    expect(text).not.toMatch(/^ +before term 2 +(asks|would) .*LEADS t1/ms);
  }
});

test("a leader that wins just before the run ends is not said to be out of reach", async () => {
  const scenario = { protocol: "etcd", servers: 3, leader: 3, steps: [{ fail: [1] }], network: { latency: 600 } };
  expect(await explain(scenario, { brief: true })).toMatch(/S2 has won term \d+, but no majority follows it/);
});
