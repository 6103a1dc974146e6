import { expect, test } from "vitest";
import { ClosedPipeError } from "../../../src/wiring/io.ts";
import { sampleEach } from "../../support/tiers.ts";
import { run } from "../fake-io.ts";

const failing = "servers: 20\nexpect: { leader: 1 }\n";
const standalone =
  "2026-01-01 10:00:00,000 [myid:1] - WARN  [main:QuorumPeerMain@138] - Either no config or no quorum defined in config, running in standalone mode\n";
const files = {
  "failing.yaml": failing,
  "failing.ndjson": (await run(["simulate", "-", "--json"], { stdin: failing })).out,
  "zoo.cfg": "dataDir=/data\nserver.1=a:2888:3888\nserver.2=a:2888:3888\n",
  "standalone.log": standalone,
};
const stdoutError = new ClosedPipeError();

sampleEach([
  ["simulate failing.yaml", 1],
  ["simulate failing.yaml --json", 1],
  ["simulate failing.yaml --messages", 1],
  ["table failing.ndjson --json", 1],
  ["explain failing.yaml --json", 1],
  ["explain standalone.log", 1],
  ["diagnose zoo.cfg", 1],
  ["quiz --answers -", 1],
  ["check --walks 1", 4],
  ["simulate --servers 20 --json", 0],
  ["explain", 0],
])("%s exits with %i, also into a closed pipe", async (line, code) => {
  const open = await run(line.split(" "), { files });
  const closed = await run(line.split(" "), { files, stdoutError });
  expect([open.code, closed.code, closed.err]).toEqual([code, code, open.err]);
});

test("a trace without expect is read no further once the pipe is closed", async () => {
  const [header, step] = (await run(["simulate", "--servers", "3", "--json"])).out.split("\n");
  let count = 0;
  async function* stdin() {
    yield `${header}\n`;
    for (; count < 100_000; count++) yield `${step}\n`;
  }
  const { code, err } = await run(["table", "-", "--json"], { stdin: stdin(), stdoutError });
  expect([code, err]).toEqual([0, ""]);
  expect(count).toBeLessThan(2000);
});

test.each(["explain", "quiz"])("%s --json reports a standalone server on standard error", async (command) => {
  const { code, out, err } = await run([command, "standalone.log", "--json"], { files });
  expect([code, out, err]).toEqual([1, "", expect.stringContaining("standalone")]);
});
