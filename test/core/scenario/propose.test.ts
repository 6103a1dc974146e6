import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";

const flags = "--servers 3 --leader 3 --propose 2 --fail 3 --write 1 --restart 3";

const steps = [{ write: { n: 2, reach: [] } }, { fail: [3] }, { write: 1 }, { restart: [3] }];
const files = { "lost.json": JSON.stringify({ servers: 3, leader: 3, steps }) };

test.each(["simulate --json", "simulate --protocol raft --json", "compare --protocols zookeeper,raft --json"])(
  "in %s, --propose is a write that reaches no follower",
  async (command) => {
    const typed = await run(`${command} ${flags}`.split(" "));
    expect(typed.code, typed.err).toBe(0);
    expect(typed.out).toBe((await run([...command.split(" "), "lost.json"], { files })).out);
  },
);

test("the old leader deletes a proposed write, and keeps a committed one", async () => {
  expect((await run(`simulate ${flags}`.split(" "))).out).toContain("S3 deletes the writes with zxids 1 and 2");
  expect((await run(`simulate ${flags.replace("propose", "write")}`.split(" "))).out).not.toContain("delete");
});

test.each(["propose: 2", "propose 2", "propose: { n: 2 }"])(
  "in a file, the step %s is the flag --propose 2",
  async (step) => {
    const stdin = `servers: 3\nleader: 3\nsteps:\n  - ${step}\n  - fail: 3\n  - write: 1\n  - restart: 3\n`;
    const { out } = await run(["simulate", "-", "--json"], { stdin });
    expect(out).toBe((await run(`simulate --json ${flags}`.split(" "))).out);
  },
);

test("an error in a step propose names that step", async () => {
  const { err } = await run(["simulate", "-"], { stdin: "servers: 3\nsteps:\n  - propose: x\n" });
  expect(err).toContain("3:14: steps[0].propose: expected a number");
});
