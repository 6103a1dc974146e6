import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";

interface Row {
  readonly protocol: string;
  readonly withoutServiceMs: number | null;
  readonly withoutServiceUntil: number | null;
  readonly withoutLeaderMs: number | null;
  readonly runs?: { readonly median: { readonly withoutServiceMs: number | null } };
}

/** Runs `compare` on five servers with the given YAML fields, and returns the rows by protocol. */
async function compareByProtocol(steps: string, ...more: string[]): Promise<Record<string, Row>> {
  const files = { "c.yaml": `{ servers: 5, ${steps} }` };
  const { out } = await run(["compare", "c.yaml", "--json", ...more], { files });
  const { rows } = JSON.parse(out) as { rows: readonly Row[] };
  return Object.fromEntries(rows.map((row) => [row.protocol, row]));
}

sampleEach(["[{ fail: [5] }]", "[{ pause: [5] }]", "[{ fail: [5] }, { fail: [4] }]", "[{ fail: [1] }]"])(
  "ZooKeeper's time without service matches the figure from simulate: %s",
  async (steps) => {
    const { zookeeper } = await compareByProtocol(`leader: 5, steps: ${steps}`, "--protocols", "zookeeper");
    const files = { "c.yaml": `{ servers: 5, leader: 5, steps: ${steps} }` };
    const { out } = await run(["simulate", "c.yaml"], { files });
    const outages = [...out.matchAll(/could not (?:read or )?write for ([\d,]+) ms/g)];
    expect(zookeeper?.withoutServiceMs).toBe(
      outages.reduce((sum, [, ms = ""]) => sum + Number(ms.replace(",", "")), 0),
    );
  },
);

test("a leader that has lost its majority does not count as serving", async () => {
  const rows = await compareByProtocol("leader: 5, steps: [{ partition: [[4, 5], [1, 2, 3]] }]");
  expect(rows["zookeeper"]?.withoutServiceMs).toBe(10_207);
  expect(rows["raft"]?.withoutLeaderMs).toBe(0);
  expect(rows["raft"]?.withoutServiceMs).toBeGreaterThan(100);
});

test("the outage lasts to the end without a majority, but protocols that only elect keep serving", async () => {
  const rows = await compareByProtocol("leader: 5, steps: [{ fail: [3, 4, 5] }]");
  expect([rows["zookeeper"]?.withoutServiceMs, rows["raft"]?.withoutServiceMs]).toEqual([null, null]);
  expect(rows["curator"]?.withoutServiceMs).toBe(rows["curator"]?.withoutLeaderMs);
});

test("in every protocol, the outage lasts until a leader reaches a majority or its ZooKeeper service", async () => {
  const rows = await compareByProtocol("leader: 5, steps: [{ partition: [[4, 5], [1, 2, 3]] }]");
  // Elasticsearch nodes detect a silent master after three pings of 30 s, and only then start an election.
  expect(rows["elasticsearch"]?.withoutServiceMs).toBeGreaterThan(90_000);
  // The znode of a leader that is cut off stays until its session expires.
  expect(rows["znode-race"]?.withoutServiceMs).toBeGreaterThan(4_000);
});

slowTest("an outage that only a later step ends is reported with that step", async () => {
  const steps = "steps: [{ fail: [1, 2, 3] }, { write: 1 }, { restart: [1] }]";
  const rows = await compareByProtocol(`leader: 5, ${steps}`);
  for (const name of ["zookeeper", "raft", "elasticsearch"]) expect(rows[name]?.withoutServiceUntil, name).toBe(3);
  expect(rows["curator"]).toMatchObject({ withoutServiceMs: 0, withoutServiceUntil: null });
  const files = { "c.yaml": `{ servers: 5, leader: 5, ${steps} }` };
  const { out } = await run(["compare", "c.yaml"], { files });
  expect(out).toMatch(/raft +│ S5 +│ - +│ 0 ms +│ to step 3 +│/);
  expect(out.replaceAll("\n", " ")).toContain(
    '"To step 3" means that the period lasted until that step of the scenario.',
  );
});

test("a cold start does not count as an outage", async () => {
  const rows = await compareByProtocol("steps: [{ start: [1, 2, 3, 4, 5] }]");
  expect(Object.values(rows).map(({ withoutServiceMs }) => withoutServiceMs)).toEqual(Object.keys(rows).map(() => 0));
});

test("many runs give a median time without service", async () => {
  const { raft } = await compareByProtocol("leader: 5, steps: [{ fail: [5] }]", "--protocols", "raft", "--runs", "5");
  expect(raft?.runs?.median.withoutServiceMs).toBeGreaterThan(100);
});
