import { expect, test } from "vitest";
import { sampleEach } from "../../support/tiers.ts";
import { argumentsOf, run, runAndGetErrors, runIn } from "../fake-io.ts";

sampleEach([
  ["simulate --servers 5 --order 5,4,3,2,1", "one after another, write --start 5,4,3,2,1"],
  ["simulate --start-order=3,1,2", "one after another, write --start 3,1,2"],
  ["simulate --simultaneous", "--start 1+2+3"],
  ["simulate --servers 3 --together", "--start 1+2+3"],
  ["simulate -n", "did you mean --servers 3?"],
  ["simulate -n5", "did you mean --servers 5?"],
  ["quiz -n 4", "--servers 4, --questions 4?"],
  ["explain --node 4", "did you mean --server 4?"],
  ["check --node 4", "did you mean --servers 4?"],
  ["simulate --trace", "did you mean --json?"],
  ["simulate --example late-joiner --json", ": zk-elect simulate late-joiner --json"],
  ["simulate --example", "did you mean zk-elect scenarios?"],
  ["simulate --step", "as in --step 1; to see the table one row at a time, use simulate --play"],
  ["simulate --step --full", "use simulate --play"],
  ["explain rules", "run: zk-elect rules"],
  ["explain rules zxid", "run: zk-elect rules zxid"],
  ["explain --servers 1 2 4", ": --servers 1,2,4"],
  ["quiz --zxid 8,8 9", ": --zxid 8,8,9"],
  ["diagnose --together", "zk-elect help diagnose lists the options"],
])("the error for the guess %s ends with: %s", async (line, ending) => {
  const { code, err } = await runIn(import.meta.dirname, line.split(" "));
  expect([code, err.split("\n").length, err.trimEnd().slice(-ending.length)]).toEqual([2, 2, ending]);
});

sampleEach([
  ["simulate --node 5", "--servers 5"],
  ["simulate --node 1:100:1 --node 2:102:1", "--servers 1,2 --zxid 100,102 --epoch 1,1"],
  ["explain --node=5:100:1", "--servers 1,2,3 --zxid 9,8,8 --epoch 1,1,1"],
  ["simulate --nodes 1:9,2:8,3:8", "--servers 1,2,3 --zxid 9,8,8"],
  ["compare --servers S1:0x9,S2:0x8", "--servers S1,S2 --zxid 0x9,0x8"],
])("the error for %s leads to flags that work: %s", async (line, flags) => {
  const [error = ""] = await runAndGetErrors(line.split(" "));
  expect(/--servers \w[^?]*/.exec(error)?.[0]).toBe(flags);
  expect((await run(["simulate", ...flags.split(" ")])).code).toBe(0);
});

test.each(["simulate late-joiner --node 2", "simulate --servers 3 --node 2", "table --node 2"])(
  "%s leads to the filter, because the ensemble is given",
  async (line) => {
    expect(await runAndGetErrors(line.split(" "))).toEqual([expect.stringMatching(/did you mean --server 2\?$/)]);
  },
);

sampleEach([
  ["simulate --servers 5 --fail 5@2", undefined],
  ["simulate --servers 5 --fail 5 --at-round 2", undefined],
  ["simulate -", "servers: 3\nfailures: [{node: 3, round: 2}]\n"],
  ["simulate -", "servers: 3\nfail: 3@2\n"],
  ["simulate -", "servers: 3\nsteps:\n- fail: [3]\n  round: 2\n"],
])("a failure in a round leads to steps that crash a server during the election: %s %j", async (line, stdin) => {
  const errors = await runAndGetErrors(line.split(" "), stdin === undefined ? {} : { stdin });
  expect(errors).toEqual([expect.stringContaining('with "for"')]);
  const steps = /steps: .*/.exec(errors.join())?.[0];
  const { out } = await run(["simulate", "-", "--json"], { stdin: `servers: 3\n${steps}\n` });
  const events = out
    .trimEnd()
    .split("\n")
    .map((one) => JSON.parse(one));
  const leaders = events.filter(({ type, to }) => type === "state" && to === "LEADING").map(({ sid }) => sid);
  expect(leaders).toEqual([2]);
});

test.each(["--add 4", "--add-server=4", "--remove 3"])(
  "%s leads to a command with --members that runs",
  async (option) => {
    const [error = ""] = await runAndGetErrors(["simulate", "--servers", "3", ...option.split(" ")]);
    const [, command = ""] = /with --members .*: (zk-elect .*)/.exec(error) ?? [];
    expect((await run(argumentsOf(command))).out).toMatch(/S4 starts +FOLLOWING +FOLLOWING +LEADING +FOLLOWING/);
  },
);
