import { expect, test } from "vitest";
import { run } from "../cli/fake-io.ts";

interface Row {
  readonly protocol: string;
  readonly withoutServiceMs: number | null;
  readonly withoutServiceUntil: number | null;
  readonly withoutLeaderMs: number | null;
  readonly runs?: { readonly median: { readonly withoutServiceMs: number | null } };
}

/** Time without service by protocol, on five servers of which the fifth leads. */
async function withoutService(steps: string, ...more: string[]): Promise<Record<string, Row>> {
  const files = { "c.yaml": `{ servers: 5, ${steps} }` };
  const { out } = await run(["compare", "c.yaml", "--json", ...more], { files });
  const { rows } = JSON.parse(out) as { rows: readonly Row[] };
  return Object.fromEntries(rows.map((row) => [row.protocol, row]));
}

test.each([
  "[{ fail: [5] }]",
  "[{ pause: [5] }]",
  "[{ fail: [5] }, { fail: [4] }]",
  "[{ fail: [1] }]",
])("under zookeeper it is the figure of simulate: %s", async (steps) => {
  const { zookeeper } = await withoutService(`leader: 5, steps: ${steps}`, "--protocols", "zookeeper");
  const files = { "c.yaml": `{ servers: 5, leader: 5, steps: ${steps} }` };
  const { out } = await run(["simulate", "c.yaml"], { files });
  const [, ms = "0", times = "1"] = /could not write for ([\d,]+) ms(?:, (\d+) times)?/.exec(out) ?? [];
  expect(zookeeper?.withoutServiceMs).toBe(Number(times) * Number(ms.replace(",", "")));
});

test("a leader that a majority no longer hears cannot be written to, whatever it believes", async () => {
  const rows = await withoutService("leader: 5, steps: [{ partition: [[4, 5], [1, 2, 3]] }]");
  expect(rows["zookeeper"]?.withoutServiceMs).toBe(10_207);
  expect(rows["raft"]?.withoutLeaderMs).toBe(0);
  expect(rows["raft"]?.withoutServiceMs).toBeGreaterThan(100);
});

test("to the end, where no majority is left; those that only elect go on", async () => {
  const rows = await withoutService("leader: 5, steps: [{ fail: [3, 4, 5] }]");
  expect([rows["zookeeper"]?.withoutServiceMs, rows["raft"]?.withoutServiceMs]).toEqual([null, null]);
  expect(rows["curator"]?.withoutServiceMs).toBe(rows["curator"]?.withoutLeaderMs);
});

test("one measure for all: until a majority, or the ZooKeeper that it asks, has a leader again", async () => {
  const rows = await withoutService("leader: 5, steps: [{ partition: [[4, 5], [1, 2, 3]] }]");
  // Its nodes miss a silent master after three pings of 30 s, and only then look for another.
  expect(rows["elasticsearch"]?.withoutServiceMs).toBeGreaterThan(90_000);
  // The znode of a leader that is cut off stays until its session expires.
  expect(rows["znode-race"]?.withoutServiceMs).toBeGreaterThan(4_000);
});

test("what only a later step ends is not never, nor the time in which something still happened", async () => {
  const steps = "steps: [{ fail: [1, 2, 3] }, { write: 1 }, { restart: [1] }]";
  const rows = await withoutService(`leader: 5, ${steps}`);
  for (const name of ["zookeeper", "raft", "elasticsearch"]) expect(rows[name]?.withoutServiceUntil, name).toBe(3);
  expect(rows["curator"]).toMatchObject({ withoutServiceMs: 0, withoutServiceUntil: null });
  const files = { "c.yaml": `{ servers: 5, leader: 5, ${steps} }` };
  const { out } = await run(["compare", "c.yaml"], { files });
  expect(out).toMatch(/raft +│ S5 +│ - +│ 0 ms +│ to step 3 +│/);
  expect(out.replaceAll("\n", " ")).toContain("To step 3: until something that step did.");
});

test("a first start is no failure", async () => {
  const rows = await withoutService("steps: [{ start: [1, 2, 3, 4, 5] }]");
  expect(Object.values(rows).map(({ withoutServiceMs }) => withoutServiceMs)).toEqual(Object.keys(rows).map(() => 0));
});

test("of many runs there is a median", async () => {
  const { raft } = await withoutService("leader: 5, steps: [{ fail: [5] }]", "--protocols", "raft", "--runs", "5");
  expect(raft?.runs?.median.withoutServiceMs).toBeGreaterThan(100);
});
