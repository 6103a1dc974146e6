import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";

const simulate = (flags: string) => run(`simulate --json ${flags}`.split(" "));

test.each([
  ["--servers 3 --leader 3 --restart 1", "--servers 3 --leader 3 --fail 1 --restart 1"],
  ["--servers 3 --restart leader", "--servers 3 --fail 3 --restart 3"],
  ["--servers 3 --leader 3 --restart follower", "--servers 3 --leader 3 --fail 1 --restart 1"],
  ["--servers 5 --leader 3 --fail 1 --restart leader", "--servers 5 --leader 3 --fail 1 --fail 3 --restart 3"],
  ["--servers 5 --leader 3 --fail 3 --restart leader", "--servers 5 --leader 3 --fail 3 --restart 3"],
  ["--servers 5 --leader 3 --fail leader --restart 1", "--servers 5 --leader 3 --fail 3 --fail 1 --restart 1"],
  ["--servers 5 --fail follower --restart leader", "--servers 5 --fail 1 --fail 5 --restart 5"],
  ["--servers 5 --fail leader --then --restart 1", "--servers 5 --fail 5 --fail 1 --restart 1"],
  ["--servers 5 --fail 5 --restart 1", "--servers 5 --fail 5 --fail 1 --restart 1"],
])("%s is the run %s", async (typed, spelledOut) => {
  const { code, out, err } = await simulate(typed);
  expect(code, err).toBe(0);
  expect(out).toBe((await simulate(spelledOut)).out);
});

test("in a file, the time after a restart counts once", async () => {
  const runSteps = (steps: object[]) =>
    run(["simulate", "-", "--json"], { stdin: JSON.stringify({ servers: 3, leader: 3, steps }) });
  const { code, out } = await runSteps([{ restart: 3, for: 50 }, { write: 1 }]);
  expect(code).toBe(0);
  expect(out).toBe((await runSteps([{ fail: 3 }, { restart: 3, for: 50 }, { write: 1 }])).out);
});

test.each([
  ["--servers 3 --leader 3 --restart 1,2", "have not crashed"],
  ["--servers 3 --leader 3 --restart all", "--restart"],
  ["--servers 3 --leader 3 --pause 1 --restart 1", "--resume"],
  ["--servers 3 --fail leader --restart 1", "server 1 has not crashed"],
  ["five-server-restart --restart 3", "--then --restart 3"],
  ["five-server-restart --restart leader", "--then --restart leader"],
  ["--zxid 1,2,3 --restart leader", "name the leader"],
])("%s is refused", async (typed, reason) => {
  const { code, err } = await simulate(typed);
  expect(code).toBe(2);
  expect(err).toContain(reason);
});

test.each([
  ["--servers 3 --leader 3", "--restart 1,2,3", "--restart 1 --restart 2 --restart 3"],
  ["--servers 3", "--restart 3,1", "--restart 3 --restart 1"],
  ["--servers 3 --leader 3 --fail 1", "--restart 1,2", "--restart 1 --restart 2"],
  [
    "--servers 5 --leader 3",
    "--restart 1,2 --write 1 --restart 3,4",
    "--restart 1 --restart 2 --write 1 --restart 3 --restart 4",
  ],
  [
    "--servers 5 --leader 3",
    "--restart 1,2 --members 1,2,3,4 --restart 3,4",
    "--restart 1 --restart 2 --members 1,2,3,4 --restart 3 --restart 4",
  ],
  [
    "--servers 5 --leader 3",
    "--restart 1,2 --fail 4,5 --restart 4,5 --restart 1,2",
    "--restart 1 --restart 2 --fail 4,5 --restart 4,5 --restart 1 --restart 2",
  ],
])("after %s, %s first suggests one server at a time, and both suggestions run", async (before, typed, expected) => {
  const { err } = await simulate(`${before} ${typed}`);
  const [, inTurn, together] = /one server at a time, write (.+); for all at once, write (.+)\n/.exec(err) ?? [];
  expect(inTurn).toBe(expected);
  for (const steps of [inTurn, together]) expect((await simulate(`${before} ${steps}`)).code).toBe(0);
});

test.each([
  "--servers 3 --fail leader --restart 1,2",
  "five-server-restart --restart 1,3",
  "--servers 3 --leader 3 --wipe 1,2",
])("%s does not suggest restarts that would be refused", async (typed) => {
  const { code, err } = await simulate(typed);
  expect([code, err]).toEqual([2, expect.not.stringContaining("at a time")]);
});
