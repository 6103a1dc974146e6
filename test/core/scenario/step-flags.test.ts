import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";

const call = (line: string) => run(line.split(" "));

async function stepsOf(flags: string): Promise<unknown> {
  const { out, err } = await call(`simulate ${flags} --json`);
  if (out === "") throw new Error(err);
  return JSON.parse(out.split("\n")[0] ?? "").cluster.steps;
}

test.each([
  ["--servers 3 --start 1,2 --write 2 --start 3", [{ start: [1] }, { start: [2] }, { write: 2 }, { start: [3] }]],
  ["--servers 3 --start 1+2 --fail 2 --start 3", [{ start: [1, 2] }, { fail: [2] }, { start: [3] }]],
  [
    "--servers 3 --leader 3 --partition 1,2/3 --heal --partition 1/2,3",
    [{ partition: [[1, 2], [3]] }, { heal: true }, { partition: [[1], [2, 3]] }],
  ],
])("%s runs its steps as typed", async (flags, steps) => {
  expect(await stepsOf(flags)).toEqual(steps);
});

test("the error for a restart of a server that has never run names --start, which works", async () => {
  const { code, err } = await call("simulate --servers 3 --start 1,2 --write 2 --restart 3");
  expect([code, err]).toEqual([2, expect.stringContaining("--start")]);
  expect((await call("simulate --servers 3 --start 1,2 --write 2 --start 3")).code).toBe(0);
});

test("--restart 1+2,3 is refused with the flags for two steps and for one", async () => {
  const before = "--start 1+2+3 --fail 1,2,3";
  const { code, err } = await call(`simulate ${before} --restart 1+2,3`);
  const offers = [...err.matchAll(/use ([^;\n]+)/g)].map(([, flags]) => flags);
  expect([code, offers]).toEqual([2, ["--restart 1,2 --restart 3", "--restart 1,2,3"]]);
  for (const flags of offers) expect((await call(`simulate ${before} ${flags}`)).code).toBe(0);
  expect((await call(`simulate ${before} --restart 1+2+3`)).err).toBe("");
});

test.each([
  ["1,2", "--fail 1,2 --restart 1,2"],
  ["leader", "--then --restart leader"],
])("the error for a scenario with --restart %s says that its steps are replaced, and shows %s", async (who, flags) => {
  const { code, err } = await call(`simulate five-server-restart --restart ${who}`);
  expect([code, err]).toEqual([
    2,
    expect.stringMatching(/^zk-elect: --restart: your step flags replace the scenario's own/),
  ]);
  expect(err).toContain(`${flags}\n`);
  expect((await call(`simulate five-server-restart ${flags}`)).code).toBe(0);
});

test("a note says when flags replace the steps of a scenario", async () => {
  expect((await call("simulate partition --fail 5")).err).toMatch(/note: your step flags replace the scenario's own/);
  expect((await call("simulate partition --seed 2")).err).toBe("");
  const files = { "a.yaml": "servers: 3\nleader: 3\n" };
  expect((await run(["simulate", "a.yaml", "--fail", "3"], { files })).err).toBe("");
});

test.each([
  ["--fail 1,2", "-,-,9,8,8"],
  ["--leader 3 --stop 3,5", "9,8,-,8,-"],
])("zxids for only the servers that survive %s get the suggestion %s, which works", async (flags, zxids) => {
  const { code, err } = await call(`simulate --servers 5 --zxid 9,8,8 ${flags}`);
  expect([code, err]).toEqual([2, expect.stringContaining(`--zxid ${zxids}\n`)]);
  expect((await call(`simulate --servers 5 --zxid ${zxids} ${flags}`)).code).toBe(0);
});

test("zxids that do not match the surviving servers get no suggestion", async () => {
  expect((await call("simulate --servers 5 --zxid 9,8,8 --fail 1")).err).toContain("expected one value for all");
  expect((await call("simulate --servers 5 --zxid 9,8,8 --down 3 --fail 5")).err).toContain(
    "expected one value for all",
  );
});
