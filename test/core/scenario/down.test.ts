import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";

const article = "simulate --servers 5 --zxid 8,8,8,7,7";
const simulate = (flags: string) => run(`${article} ${flags}`.split(" "));

/** Returns the leader and the state of each server at the end. */
async function endOf(flags: string): Promise<string> {
  const { out, err } = await simulate(`${flags} --json`);
  if (out === "") throw new Error(err);
  const { leader, servers } = JSON.parse(out.trimEnd().split("\n").at(-1) ?? "");
  return `${leader}: ${servers.map(({ state }: { state: string }) => state).join(" ")}`;
}

test.each([
  ["--down 3,5", "2: FOLLOWING LEADING DOWN FOLLOWING DOWN"],
  ["--down 3,5 --leader 3", "2: FOLLOWING LEADING DOWN FOLLOWING DOWN"],
  ["--down 5 --leader 3", "3: FOLLOWING FOLLOWING LEADING FOLLOWING DOWN"],
  ["--down 3,5 --start 3", "2: FOLLOWING LEADING FOLLOWING FOLLOWING DOWN"],
  ["--down 3,5 --leader 3 --restart 3", "2: FOLLOWING LEADING FOLLOWING FOLLOWING DOWN"],
  ["--down 3 --partition 1,2,3/4,5", "null: LOOKING LOOKING DOWN LOOKING LOOKING"],
  ["--down 1,2,3", "null: DOWN DOWN DOWN LOOKING LOOKING"],
])("%s ends with %s", async (flags, end) => {
  expect(await endOf(flags)).toBe(end);
});

test("the field down in a file gives the same trace as the flag", async () => {
  const servers = [8, 8, 8, 7, 7].map((zxid, at) => ({ sid: at + 1, zxid }));
  const files = { "a.json": JSON.stringify({ servers, down: [3, 5] }) };
  const { out } = await run(["simulate", "a.json", "--json"], { files });
  expect(out).toBe((await simulate("--down 3,5 --json")).out);
});

test.each([
  ["--down 6", /--down: .*6/],
  ["--down 3,3", /--down: .*3.*twice/],
  ["--down 1-5", /--down: all servers are down/],
  ["--down 3 --restart 3", /--restart: .*--start/],
  ["--down 3 --leader 1 --fail 3", /--fail: .*3/],
])("%s is rejected", async (flags, message) => {
  const { code, err } = await simulate(flags);
  expect([code, err]).toEqual([2, expect.stringMatching(message)]);
});

test("--fail without a leader says that it works like --down, and how to elect a leader first", async () => {
  expect((await simulate("--fail 3,5")).err).toMatch(/^[^\n]*--down 3,5[^\n]*--start 1\+2\+3\+4\+5 --fail 3,5\n$/);
});

sampleEach([`${article} --leader 3`, `${article} --start 1,2,3,4,5`, "simulate --servers 5 --zxid 8"])(
  "%s --fail 3,5 does not suggest --down",
  async (command) => {
    expect((await run(`${command} --fail 3,5`.split(" "))).err).not.toContain("--down");
  },
);
