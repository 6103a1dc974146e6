import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { languages } from "../../../src/core/messages/languages.ts";
import { encodeLine } from "../../../src/core/trace/format/encode-as-ndjson.ts";
import { readTraceInBatches } from "../../../src/core/trace/read/read-trace.ts";
import { explain, minimumMasterNodesOf, summarize } from "../../../src/other-systems/elasticsearch/explain.ts";
import type { ZenFact } from "../../../src/other-systems/elasticsearch/facts.ts";
import { messages } from "../../../src/other-systems/elasticsearch/messages.en.ts";
import { renderSection } from "../../../src/other-systems/elasticsearch/tables.ts";
import { fullMessagesOf } from "../../../src/other-systems/elasticsearch/translations.ts";
import { eventSchemas } from "../../../src/wiring/protocols/event-schemas.ts";
import { run as program } from "../../cli/fake-io.ts";
import { read } from "../../core/scenario/helpers.ts";
import { sampleEach } from "../../support/tiers.ts";
import { run, simulateScenario } from "./run.ts";

async function simulateFixture(name: string) {
  const file = join(import.meta.dirname, "../../../fixtures/scenarios", `elasticsearch-${name}.yaml`);
  return run(await read(readFileSync(file, "utf8"), file));
}

const names = ["master-fails", "two-masters", "enough-masters", "no-quorum"];

describe.each(names)("the explanation of %s", (name) => {
  test("cites the trace lines of the right events", async () => {
    const trace = await simulateFixture(name);
    const { answer, parts } = explain(trace);
    for (const { fact, lines } of [answer, ...parts.flatMap(({ told: facts }) => facts)]) {
      const events = lines.map((line) => trace.events[line - 2]);
      expect(events).not.toContain(undefined);
      const type = citedEventTypes[fact.kind];
      if (type) expect(events.map((event) => event?.type)).toEqual(lines.map(() => type));
    }
  });

  sampleEach(languages)("is rendered in %s with no missing text", async (language) => {
    const { answer, parts, today } = explain(await simulateFixture(name));
    const messages = fullMessagesOf(language);
    const facts = [
      answer.fact,
      ...parts.flatMap((part) => [part.heading, ...part.told.map(({ fact }) => fact)]),
      ...today,
    ];
    for (const fact of facts) expect(messages.say(fact)).not.toMatch(/undefined|NaN|null|\[object/);
  });
});

/** For each kind of explanation entry, the type of the trace events that it must cite. */
const citedEventTypes: Partial<Record<ZenFact["kind"], string>> = {
  started: "state",
  lost: "state",
  joined: "state",
  elected: "state",
  removed: "removed",
  round: "pinged",
  "stepped-down": "stepped-down",
};

describe("the answer", () => {
  test("names the master, the nodes that it saw and the number needed", async () => {
    expect(explain(await simulateFixture("master-fails")).answer.fact).toEqual({
      ...{ kind: "master", sid: 2, sees: [2, 3, 4, 5], newest: undefined, alike: true, have: 4, need: 3, eligible: 5 },
    });
  });

  test("names two masters, their followers and the setting that would have prevented this", async () => {
    const sides = [
      { master: 1, nodes: [1, 2] },
      { master: 3, nodes: [3, 4, 5] },
    ];
    const { answer, parts } = explain(await simulateFixture("two-masters"));
    expect(answer.fact).toEqual({ kind: "two", sides, need: 2, majority: 3 });
    const facts = parts.flatMap((part) => part.told.map(({ fact }) => fact));
    expect(facts).toContainEqual({ kind: "unaware", masters: [1, 3] });
    expect(facts).toContainEqual(expect.objectContaining({ kind: "overlap", masters: [1, 3], from: 94_003, to: null }));
  });

  test("says that there is no master, and how many nodes were needed", async () => {
    const { answer } = explain(await simulateFixture("no-quorum"));
    expect(answer.fact).toEqual({ kind: "nobody", most: 2, need: 3, eligible: 5 });
  });

  test("says that the initial master stays", async () => {
    const { answer } = explain(await simulateScenario({ servers: 3, leader: 2, steps: [{ fail: [1] }] }));
    expect(answer.fact).toEqual({ kind: "stays", sid: 2, nodes: [2, 3] });
  });

  test("gives the newer cluster state as the reason instead of the id, if the state decided", async () => {
    const servers = [9, 7, 8].map((zxid, index) => ({ sid: index + 1, zxid }));
    const elasticsearch = { order: "version" };
    const { answer, parts } = explain(
      await simulateScenario({ servers, leader: 1, elasticsearch, steps: [{ fail: [1] }] }),
    );
    expect(answer.fact).toMatchObject({ kind: "master", sid: 3, newest: 8 });
    expect(parts.at(-1)?.told.map(({ fact }) => fact)).toContainEqual({
      kind: "not",
      why: "older-state",
      sid: 2,
      than: 3,
    });
  });
});

test("a newer cluster state is given as the reason even if the winner also has the lowest id", async () => {
  const servers = [9, 9, 8].map((zxid, index) => ({ sid: index + 1, zxid }));
  const trace = await simulateScenario({ servers, leader: 1, steps: [{ fail: [1] }] });
  expect(explain(trace).answer.fact).toMatchObject({ kind: "master", sid: 2, newest: 9 });
  const events = { from: 0, to: trace.events.length, events: trace.events };
  expect(JSON.stringify(renderSection(events, trace, "en", { arrow: "→", dot: "·" } as never))).toContain(
    '"S2 (v9),S3 (v8)"',
  );
});

test("a master that is down no longer counts as an overlapping master", async () => {
  const steps = [{ partition: [[1], [2, 3], [4, 5]] }, { heal: true }, { fail: [2] }];
  const { parts } = explain(
    await simulateScenario({ servers: 5, leader: 1, elasticsearch: { minimumMasterNodes: 1 }, steps }),
  );
  const overlaps = parts.flatMap((part) => part.told.map(({ fact }) => fact)).filter(({ kind }) => kind === "overlap");
  expect(overlaps).toEqual([
    expect.objectContaining({ masters: [1, 2, 4], to: expect.any(Number) }),
    expect.objectContaining({ masters: [1, 4], to: null }),
  ]);
});

test("with order id, the cluster state version is not given as a reason", async () => {
  const servers = [9, 8, 7, 5].map((zxid, index) => ({ sid: index + 1, zxid }));
  const trace = await simulateScenario({ servers, leader: 1, elasticsearch: { order: "id" }, steps: [{ fail: [1] }] });
  const { parts } = explain(trace);
  const facts = parts.at(-1)?.told.map(({ fact }) => fact) ?? [];
  expect(facts).toContainEqual({ kind: "not", why: "higher-id", sid: 4, than: 2 });
  expect(facts.map((fact) => fullMessagesOf("en").say(fact))).toContain("higher id than S2");
});

test("a state event whose master is not a sid is rejected", async () => {
  const { header, events } = await simulateFixture("master-fails");
  const lines = [header, ...events].map(encodeLine).join("").replace('"master":1}', '"master":"\\u001b[2J"}');
  const readAll = async () => {
    for await (const _ of readTraceInBatches([lines], undefined, eventSchemas));
  };
  await expect(readAll()).rejects.toMatchObject({ path: "master", message: expect.not.stringContaining("\u001b") });
});

test("the summary counts the ping rounds after a master was lost, and has no watches", async () => {
  const attempts = async (name: string) => summarize(await simulateFixture(name)).attempts;
  expect(await attempts("master-fails")).toEqual({ count: 1, unit: "round" });
  expect((await attempts("no-quorum"))?.count).toBeGreaterThan(2);
  expect(summarize(await simulateFixture("master-fails"))).toMatchObject({ watches: null, write: "outside" });
});

test("a node that has not started yet has no master", async () => {
  const trace = await simulateScenario({ servers: 4, leader: 3, steps: [{ wait: 100 }, { start: [4] }] });
  const sides = explain(trace).parts.map((part) => part.told.find(({ fact }) => fact.kind === "sides")?.fact);
  expect(sides).toEqual([
    { kind: "sides", sides: [{ master: 3, nodes: [1, 2, 3] }] },
    { kind: "sides", sides: [{ master: 3, nodes: [1, 2, 3, 4] }] },
  ]);
});

test("a version 0.1 trace is explained by lowest id, which was the default then", async () => {
  const servers = [9, 7, 8].map((zxid, index) => ({ sid: index + 1, zxid }));
  const trace = await simulateScenario({ servers, leader: 1, elasticsearch: { order: "id" }, steps: [{ fail: [1] }] });
  const old = { ...trace, header: { ...trace.header, cluster: { ...trace.header.cluster, elasticsearch: {} } } };
  expect(explain(old)).toEqual(explain(trace));
  expect(explain(old).answer.fact).toMatchObject({ sid: 2, newest: undefined, alike: false });
});

test("the explanation of a node that needs no other node uses the singular", async () => {
  const flags =
    "--protocol elasticsearch --servers 2 --leader 1 --partition 1/2 --set elasticsearch.minimumMasterNodes=1";
  for (const command of ["simulate", "explain"]) {
    const { out } = await program([command, ...flags.split(" ")]);
    expect(out.replace(/\s+/g, " ")).toContain(
      "S2 sees no other master-eligible node, and chooses itself as master: an election needs only one node.",
    );
    expect(out).not.toMatch(/1 must see|\b1 of the \d+ master-eligible nodes must see|\b1 votes/);
  }
});

test("the lowest id is not given as the only reason if the master also has a newer cluster state", () => {
  const round = { kind: "round", sids: [1, 2], sees: [1, 2], chosen: 1, why: "first", need: 2 };
  const reason = (versions: number[]) =>
    messages.electionTable.reasons.round?.({ ...round, versions } as never, () => true);
  expect(reason([5, 4])).toContain("both the newest cluster state (version 5) and the lowest id");
  expect(reason([5, 5])).toContain("because it has the lowest id");
});

test("the configured minimumMasterNodes is used even if no node searches for a master", async () => {
  const scenario = { servers: 3, leader: 1, elasticsearch: { minimumMasterNodes: 1 }, steps: [{ fail: [2, 3] }] };
  expect(minimumMasterNodesOf(await simulateScenario(scenario))).toBe(1);
});
