import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { slowTest } from "../../../support/tiers.ts";

const call = (line: string) => run(line.split(" "));

test.each([
  ["4.zxid=9", "S4 has newer writes than leader S3"],
  ["4.epoch=2", "S4 has a newer epoch than leader S3"],
])("--what-if %s gets the note of simulate", async (change, note) => {
  expect((await call(`explain five-server-restart --what-if ${change}`)).err).toContain(note);
});

test("a possible --what-if gets no note", async () => {
  expect((await call("explain five-server-restart --what-if 4.zxid=9,3.zxid=9")).err).toBe("");
});

test("a scenario that is impossible itself gets the note once", async () => {
  const { err } = await call("explain --zxid 9,8,8 --leader 3 --fail 3 --what-if 2.zxid=9");
  expect(err.match(/cannot happen/g)).toHaveLength(1);
});

test("--why-not gives the initial leader the write that a follower needs", async () => {
  const { out, err } = await call("explain five-server-restart --why-not 1");
  expect(err).toBe("");
  expect(out).toContain('--what-if "1.zxid=9 3.zxid=9"');
  expect(out).toContain("S1 would have won if it and the first leader, S3, had started with zxid 9.");
});

slowTest(
  "only the JSON of --why-not has a change that is impossible in a real ensemble, and it gets the note",
  async () => {
    const question = "explain --servers 3 --leader 3 --zxid 8 --fail 2 --fail 1 --start 1 --why-not 1";
    expect((await call(`${question} --json`)).err).toContain("real ensemble");
    const { out, err } = await call(question);
    expect(out + err).not.toMatch(/would have|real ensemble/);
  },
);
