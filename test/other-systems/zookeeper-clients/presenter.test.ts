import { expect, test } from "vitest";
import { traceHeader } from "../../../src/core/simulation/trace-header.ts";
import { viewOf } from "../../../src/core/trace/trace-view.ts";
import { curator } from "../../../src/other-systems/curator/index.ts";
import type { ProtocolModule } from "../../../src/other-systems/presenter.ts";
import { runProtocol } from "../../../src/other-systems/protocol-runner/run.ts";
import { znodeRace } from "../../../src/other-systems/znode-race/index.ts";
import { read } from "../../core/scenario/helpers.ts";

async function simulateScenario(protocol: ProtocolModule, options: object, description: object) {
  const cluster = await read(JSON.stringify(description));
  const events: object[] = [];
  const result = runProtocol(protocol.protocol, cluster, options, (event) => events.push(event));
  return { header: traceHeader(cluster), events, result };
}

/**
 * Simulates a znode race among three servers, with server 1 as the initial leader. Returns the trace and the
 * explanation's entries for each scenario step.
 */
async function simulateRace(steps: readonly object[], partitions = 1) {
  const options = { partitions, sessionTimeout: 6000 };
  const description = { protocol: "znode-race", servers: 3, leader: 1, "znode-race": { partitions }, steps };
  const trace = await simulateScenario(znodeRace, options, description);
  const parts = znodeRace.presenter.explain(trace as never).parts.map(({ told }) => told);
  return { trace, parts: parts.map((told) => told.map(({ fact }) => fact)), told: parts.flat() };
}

async function findSessionExpiries(steps: readonly object[]) {
  const {
    trace: { events },
    told,
  } = await simulateRace(steps);
  const facts = told.filter(({ fact }) => fact.kind === "expired");
  return { facts: facts as unknown as { fact: { crashed: boolean; since: number }; lines: number[] }[], events };
}

test("a session expiry is attributed to a crash, even one from an earlier step", async () => {
  const steps = [{ fail: [1], for: 1000 }, { wait: 1000, for: 1000 }, { wait: 6000 }];
  const { facts, events } = await findSessionExpiries(steps);
  const [first] = facts;
  expect(facts).toHaveLength(1);
  expect(first?.fact.crashed).toBe(true);
  // The last ping was sent within 2 s before the crash.
  expect(first?.fact.since).toBeGreaterThan(3900);
  expect(events[(first?.lines[0] ?? 0) - 2]).toMatchObject({ type: "state", sid: 1, to: "DOWN", t: 0 });
});

test("the expiry of a session opened after a crash is not attributed to that crash", async () => {
  const steps = [{ fail: [1] }, { restart: [1] }, { pause: [1] }];
  const { facts } = await findSessionExpiries(steps);
  expect(facts.map(({ fact }) => fact.crashed)).toEqual([true, false]);
});

test("a server mistakes the znode of its earlier session for its own, and that znode's deletion starts a separate race", async () => {
  const { parts } = await simulateRace([{ fail: [1], for: 500 }, { restart: [1] }]);
  const [first, second] = parts[1]?.filter(({ kind }) => kind === "race") ?? [];
  expect(first).toEqual({ kind: "race", order: [1], winner: null });
  expect(second).toMatchObject({ order: expect.arrayContaining([1, 2, 3]) });
  expect(parts[1]?.map(({ kind }) => kind).slice(0, 5)).toEqual(["race", "own-znode", "gap", "expired", "herd"]);
});

test("a server that finds its own znode in every partition is reported once", async () => {
  const { parts } = await simulateRace([{ fail: [1], for: 500 }, { restart: [1] }], 4);
  expect(parts[1]?.filter(({ kind }) => kind === "own-znode")).toEqual([{ kind: "own-znode", sid: 1 }]);
});

test("the servers' differing views are reported after a leader change, but not when restarted servers find the existing leader", async () => {
  const { parts } = await simulateRace([{ fail: [2] }, { fail: [3] }, { restart: [2, 3] }, { fail: [1] }]);
  const kinds = parts.map((facts) => facts.map(({ kind }) => kind));
  expect(kinds[2]).toContain("race");
  expect(kinds[2]).not.toContain("views");
  expect(kinds[3]).toContain("views");
});

test("if every create request fails, the explanation reports that no server won a partition", async () => {
  const { parts } = await simulateRace([{ fail: [2] }, { restart: [2] }], 4);
  const spread = parts[1]?.find(({ kind }) => kind === "spread") as never;
  expect(spread).toEqual({ kind: "spread", won: [], tried: 4, refused: 4 });
  const say = (language: "en" | "zh-CN") => znodeRace.presenter.messages(language)["spread"]?.(spread);
  expect(say("en")).toBe(
    "Across all partitions, the servers sent 4 requests to create a leader znode, and all failed.",
  );
  expect(say("zh-CN")).toBe("所有分区合计：尝试创建 4 次，全部失败。");
});

test("an overlap that lasts until the next step is reported as such, without a duration", async () => {
  const { parts } = await simulateRace([{ partition: [[1], [2, 3]] }, { heal: true }]);
  expect(parts[0]).toContainEqual(expect.objectContaining({ kind: "two", one: 1, until: 2 }));
});

test("a table mentions deleted znodes only if the session had some", async () => {
  const { trace } = await simulateRace([{ fail: [1, 3] }]);
  const [section] = viewOf(trace as never).steps;
  const blocks = JSON.stringify(
    znodeRace.presenter.section(section as never, trace as never, "en", { arrow: "→" } as never),
  );
  expect(blocks).toContain("S1's session expires, its znode is deleted");
  expect(blocks).toContain(`S3's session expires"`);
});

test("Curator's queue changes are reported in chronological order", async () => {
  const steps = [{ fail: [1, 2] }];
  const options = { recipe: "LeaderLatch", sessionTimeout: 6000, turnMs: 1000, autoRequeue: true };
  for (const seed of [1, 2, 3, 4, 5]) {
    const description = { protocol: "curator", servers: 4, leader: 1, steps, network: { seed } };
    const trace = await simulateScenario(curator, options, description);
    const [part] = curator.presenter.explain(trace as never).parts;
    const happened = (part?.told ?? []).filter(({ fact }) => fact.kind !== "line");
    const at = happened.map(({ fact, lines }) => (fact.kind === "expired" ? lines.at(-1) : lines[0]) ?? 0);
    expect(at.length).toBeGreaterThan(3);
    expect(at).toEqual(at.toSorted((a, b) => a - b));
  }
});

/**
 * A selector stops in LeaderSelector.WrappedListener.stateChanged. A latch has an error policy instead
 * (LeaderLatch.handleStateChange).
 */
test("the explanation states the condition under which a selector stops by itself", async () => {
  const split = [{ partition: [[1], [2, 3]] }];
  const latch = { recipe: "LeaderLatch", sessionTimeout: 6000, turnMs: 60_000, autoRequeue: true };
  const notes = async (options: object, steps: object[]) => {
    // Put the options into the scenario too, because the explanation reads them from the trace's header.
    const description = { protocol: "curator", servers: 3, leader: 1, curator: options, steps };
    return curator.presenter.explain((await simulateScenario(curator, options, description)) as never).today;
  };
  const selector = { ...latch, recipe: "LeaderSelector" };
  expect(await notes(selector, split)).toContainEqual({ kind: "listener", interrupted: true });
  expect(await notes(selector, [{ wait: 10 }])).toContainEqual({ kind: "listener", interrupted: false });
  expect(await notes(latch, split)).toContainEqual({ kind: "policy" });
});
