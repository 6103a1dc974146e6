/** Tests `explain --why-not` and `explain --what-if`. */

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { slowTest } from "../../support/tiers.ts";
import { argumentsOf, run, runAndGetErrors } from "../fake-io.ts";
import { runProgram } from "../run-program.ts";

let folder = "";

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "zk-elect-changed-"));
});

afterAll(() => rmSync(folder, { recursive: true }));

test.each([
  ["five-server-restart", 4],
  ["five-server-restart", 5],
  ["late-joiner", 5],
])("the suggested command for %s makes server %i the leader", async (name, sid) => {
  const { out } = await run(["explain", name, "--why-not", String(sid)]);
  const command = out.split("\n").find((line) => line.startsWith("  zk-elect explain "));
  const { out: shown } = await run([...argumentsOf(String(command)), "--json"]);
  expect(JSON.parse(shown).whatIf.after.leader).toBe(sid);
});

// It needs bash.
slowTest("the suggested command quotes an awkward file name correctly", async () => {
  writeFileSync(join(folder, "it's mine.yaml"), "servers: 3\n");
  const { out } = await runProgram(["explain", "it's mine.yaml", "--why-not", "1"], { cwd: folder });
  const command = `'${process.execPath}' ${out.match(/ {2}node (.* explain .*)/)?.[1]}`;
  const shown = execFileSync("bash", ["--norc", "-c", command], { cwd: folder, encoding: "utf8" });
  expect(shown).toMatch(/leader +│ S3 +│ S1 /);
});

test("JSON includes every number, with zxids as strings", async () => {
  const { code, out } = await run(["explain", "five-server-restart", "--why-not", "4", "--json"]);
  const { type, version, answer, whyNot } = JSON.parse(out);
  expect([code, type, version, answer.leader]).toEqual([0, "explanation", 2, 2]);
  expect(whyNot).toMatchObject({
    sid: 4,
    leads: false,
    loss: { criterion: "zxid", own: { leader: 4, zxid: "0x7" }, winner: { leader: 2, zxid: "0x8" } },
    gaveUp: { kind: "vote-changed", round: 2, vote: { leader: 2 } },
    smallest: {
      kind: "found",
      text: "4.zxid=8",
      changes: [{ field: "zxid", sid: 4, value: "0x8", was: "0x7" }],
      after: { leader: 4, answer: { by: "sid" } },
      attempts: [{ instead: null, text: "", leader: 2 }],
    },
  });
});

test("JSON includes both outcomes and the point where they diverge", async () => {
  const { out } = await run(["explain", "five-server-restart", "--what-if", "4.zxid=9", "--json"]);
  const { whatIf } = JSON.parse(out);
  expect(whatIf).toMatchObject({
    text: "4.zxid=9",
    before: { leader: 2, rounds: 2, t: 208 },
    after: { leader: 4, rounds: 2, t: 208 },
    parting: {
      kind: "server",
      sid: 1,
      round: 2,
      deeds: [{ fact: { vote: { zxid: "0x8" } } }, { fact: { vote: { zxid: "0x9" } } }],
    },
  });
  expect(whatIf.after.servers).toHaveLength(5);
});

test("a simulated trace can be run again, but a trace of real logs cannot", async () => {
  const trace = (await run(["simulate", "five-server-restart", "--json"])).out;
  const again = await run(["explain", "--why-not", "4"], { stdin: trace });
  expect(again.out).toContain('zk-elect explain five-server-restart --what-if "4.zxid=8"');
  const changed = await run(["explain", "-", "--what-if", "5.up 5.zxid=8"], { stdin: trace });
  expect(changed.out).toContain("with 5.up 5.zxid=8");
  const real = trace.replace('"source":"simulation"', '"source":"log"');
  const { code, out } = await run(["explain", "--why-not", "4"], { stdin: real });
  expect(code).toBe(0);
  expect(out).toContain("S4 lost to S2 in round 2: lower zxid (7 < 8)");
  expect(out.replace(/\s+/g, " ")).toContain(
    "zk-elect cannot tell which change would make S4 win: an election from real logs cannot be rerun.",
  );
  expect(await runAndGetErrors(["explain", "-", "--what-if", "5.up"], { stdin: real })).toEqual([
    "--what-if: an election from real logs cannot be simulated again; expected a scenario, or the trace of a simulation",
  ]);
});

test("the exit code reflects the unchanged scenario", async () => {
  const files = { "c.yaml": "servers: 3\nexpect: { leader: 1 }\n" };
  expect((await run(["explain", "c.yaml", "--what-if", "1.zxid=1"], { files })).code).toBe(1);
  expect((await run(["explain", "c.yaml", "--why-not", "1"], { files })).code).toBe(1);
  expect((await run(["explain", "five-server-restart", "--what-if", "4.zxid=9"])).code).toBe(0);
});

test("--why-not suggests no change for the leader", async () => {
  const { code, out } = await run(["explain", "five-server-restart", "--why-not", "2"]);
  expect(code).toBe(0);
  expect(out).toMatch(/^S2 leads: S1, S2 and S4 vote for it \(3 of 5\)[\s\S]*S2 did win\.\n$/);
});

test.each([
  [["--why-not", "9"], "--why-not: no server 9; servers are 1 to 5"],
  [["--what-if", "9.up"], "--what-if: 9.up: no server 9; servers are 1 to 5"],
  [["--what-if", "4.zxd=9"], '--what-if: unknown field "zxd"; did you mean zxid?'],
  [["--why-not", "4", "--what-if", "5.up"], "--what-if: this cannot be used with --why-not"],
  [["--why-not", "4", "--brief"], "--brief: this cannot be used with --why-not"],
  [["--what-if", "5.up", "--server", "4"], "--server: this cannot be used with --what-if"],
  [["--what-if", "5.up", "--round", "2"], "--round: this cannot be used with --what-if"],
  [["--what-if", "5.up", "--source"], "--source: this cannot be used with --what-if"],
])("%j is refused", async (options, problem) => {
  expect(await runAndGetErrors(["explain", "five-server-restart", ...options])).toEqual([problem]);
});

test("Markdown has a table, and the command as code", async () => {
  const changed = await run(["explain", "five-server-restart", "--what-if", "4.zxid=9", "-f", "markdown"]);
  expect(changed.out).toContain("|  | original | with 4.zxid=9 |\n| --- | --- | --- |\n| leader | S2 | **S4** |\n");
  const why = await run(["explain", "five-server-restart", "--why-not", "4", "-f", "markdown"]);
  expect(why.out).toContain('```sh\nzk-elect explain five-server-restart --what-if "4.zxid=8"\n```\n');
});

test("an election after a heal takes the time from the heal to the decision", async () => {
  const flags = "--servers 5 --leader 3 --partition 1,2,3/4,5 --fail 3 --heal".split(" ");
  expect((await run(["explain", ...flags])).out).toMatch(/heals\.\n.*\+202 ms +S5 has had a quorum/s);
  expect((await run(["explain", ...flags, "--what-if", "2.down"])).out).toMatch(/ms +. 202 +. 202 /);
});

test.each([
  ["was on a disk before the run", "--zxid 8,8,9 --start 1+2+3 --what-if 3.zxid=8"],
  ["is accepted and then lost", "deposed-leader --what-if 4.down"],
])("a write that %s is not called refused", async (_, flags) => {
  const { out } = await run(["explain", ...flags.split(" ")]);
  expect(out).toContain("would still lead");
  expect(out).not.toContain("refused");
});
