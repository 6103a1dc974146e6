import { describe, expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { widthOf } from "../../../src/core/render/text-width.ts";
import { check } from "../../../src/library/check.ts";
import { slowTest } from "../../support/tiers.ts";
import { readPageData } from "../../teaching/page/page-data.ts";
import { fakeIo, run, runAndGetErrors } from "../fake-io.ts";

const runCheck = (flags: string) => run(["check", ...flags.split(" ").filter(Boolean)]);
const joinLines = (text: string) => text.replace(/\s+/g, " ");

test.each(["en", "zh-CN", "zh-TW"])("the default output in %s fits 80 by 24 with the prompt", async (language) => {
  const { code, out } = await runCheck(`--lang ${language}`);
  const lines = out.trimEnd().split("\n");
  expect(code).toBe(1);
  expect(lines.length).toBeLessThanOrEqual(23);
  expect(Math.max(...lines.map(widthOf))).toBeLessThanOrEqual(80);
  expect(out).toMatch(/\(LEADING\) +\(LEADING\)/);
});

slowTest.each([
  ["--wait own", 0, "Assumptions: a server keeps waiting for votes while a message is on its way to it; no faults."],
  [
    "--slow 1",
    0,
    "Assumptions: at most 1 connection is slow, and the others deliver promptly, in a fixed order; no faults.",
  ],
  ["--property best-vote", 0, "holds under assumptions"],
  ["--wait all --faults loss=1,timeout", 0, "at most 1 lost message and 1 timeout."],
  ["--wait own --faults loss=1", 1, "A vote from S3 to S2 is lost."],
  [
    "five-server-restart --latency 1-20",
    0,
    "In this election, the assumptions replace the scenario's latency and message loss.",
  ],
  [
    "five-server-cold-start",
    0,
    "Election in step 3 among S1, S2 and S3: only S3 can win, under the assumptions below.",
  ],
  ["--states 50", 4, "Incomplete: the search stopped after 50 states"],
  ["--states 1000", 1, "Incomplete: the search stopped after 1,000 states"],
  ["--walks 50 --wait own --seed 7", 4, "Incomplete: the search tried only 50 random message orders (seed 7)."],
  ["--wait own", 0, "This covers one election's vote, and not the synchronization after it."],
  ["", 1, "agreement fails in 4 moves: S1 learns too late that S2 and S3 vote for S3."],
  ["", 1, "one-leader fails in 9 moves: S2 learns too late that S1 and S3 vote for S3. S1 S2 S3"],
  ["", 1, "(3, 0) is a vote for S3, whose zxid is 0. * marks a change, and ✔ a quorum."],
  ["-f markdown", 1, "Bold marks a change"],
  ["--wait own --faults loss=1", 1, "The timer of S1 fires late, as on a stalled server."],
  ["--servers 5", 1, "S4 or S5 can win. Other servers may also be able to win."],
  ["late-vote", 1, "S4 or S5 can win."],
  ["--walks 200", 1, " (a shorter example may exist):"],
])("check %s exits with %i and says %j", async (flags, expectedCode, text) => {
  const { code, out } = await runCheck(flags);
  expect(code).toBe(expectedCode);
  expect(joinLines(out)).toContain(text);
  if (out.includes("Incomplete")) expect(out).not.toMatch(/holds|only S/);
});

test("if no server can win, the output starts with that", async () => {
  expect((await runCheck("no-quorum")).out).toMatch(/^No server can win the election/);
});

test("the output does not promise that writes survive the loss of most disks", async () => {
  const stdin =
    "{ servers: 3, leader: 3, epoch: 1, steps: [write: 5, fail: [1, 2, 3], wipe: [1, 2], restart: [1, 2, 3]] }";
  const { out } = await run(["check", "-"], { stdin });
  expect(out).toContain("S2 or S3 can win");
  expect(joinLines(out)).toContain("the synchronization may not make this safe");
  expect(joinLines(out)).not.toContain("cannot commit until a quorum accepts its epoch");
});

test("one-leader is only about new leaders, because an old one that is cut off is still LEADING", async () => {
  const { out } = await runCheck("--servers 5 --leader 1 --partition 1,2/3,4,5 --property one-leader");
  expect(joinLines(out)).toContain("at most one new leader exists at a time holds");
});

test.each([
  ["--latency 1-400", "--latency has no effect on the election that check searches"],
  ["--loss 0.9", "--loss has no effect on the election that check searches"],
  [
    "five-server-cold-start --loss 0.1",
    "--loss has no effect on the election that check searches, only on the steps before step 3",
  ],
])("check %s --json prints a note", async (flags, note) => {
  expect((await runCheck(`${flags} --json`)).err).toBe(`zk-elect: note: ${note}\n`);
});

test("--json prints the library's result without the traces", async () => {
  const result = check({ servers: 3 }, { slow: 2 });
  const violations = result.violations.map(({ trace, ...rest }) => rest);
  expect(JSON.parse((await runCheck("--slow 2 --json")).out)).toEqual({ ...result, violations });
});

test("random walks print one JSON line that depends only on the seed", async () => {
  const [first, again, other] = await Promise.all(
    [1, 1, 2].map((seed) => runCheck(`--walks 50 --seed ${seed} --json`)),
  );
  expect(first?.out).toMatch(/^\{.*\}\n$/);
  expect(again?.out).toBe(first?.out);
  expect(JSON.parse(other?.out ?? "").edges).not.toBe(JSON.parse(first?.out ?? "").edges);
});

slowTest.each([
  [["check"], /^\rzk-elect: 1 state, depth 0, 0 MB/],
  [["check", "--walks", "100"], /^\rzk-elect: 64 of 100 random orders/],
])("%j shows progress on a terminal, and erases it", async (argv, expected) => {
  const ran = { code: -1, out: "", err: "", files: {} };
  const io = fakeIo({}, ran);
  await main(argv, { ...io, stderr: { ...io.stderr, isTTY: true }, elapsedMs: () => 5000 });
  expect(ran.err).toMatch(expected);
  expect(ran.err.endsWith("\r\u001b[K")).toBe(true);
});

describe("--counterexample", async () => {
  const { code, out: stdin } = await runCheck("--counterexample one-leader");

  test.each([
    ["table", "S2 and S3 were LEADING at the same time"],
    ["explain", "S2 and S3 are now both LEADING"],
    ["explain --full", "S1 waits 202 ms in case"],
    ["table -f svg", "delays in this run were chosen by zk-elect check"],
  ])("prints a trace that %s reads", async (command, text) => {
    const { out, err } = await run(command.split(" "), { stdin });
    expect({ code, err }).toEqual({ code: 1, err: "" });
    expect(joinLines(out)).toContain(text);
  });

  test.each(["table", "explain"])("%s says so if a timer fires late, and only then", async (command) => {
    const late = await runCheck("--wait own --faults loss=1 --counterexample one-leader");
    expect(joinLines((await run([command], { stdin: late.out })).out)).toContain("The timer of S1 fires late");
    expect(joinLines((await run([command], { stdin })).out)).not.toContain("fires late");
  });

  test.each(["svg", "html"])("writes the same %s file as table", async (format) => {
    const { files } = await runCheck(`--counterexample one-leader -o run.${format}`);
    expect(files[`run.${format}`]).toBe((await run(["table", "-f", format], { stdin })).out);
  });

  test("is not simulated again, because that would give another run", async () => {
    expect(await runAndGetErrors(["explain", "--why-not", "2"], { stdin })).toEqual([
      expect.stringContaining("this trace comes from the command zk-elect check, and cannot be simulated again"),
    ]);
    const hasScenario = async (trace: string) =>
      readPageData((await run(["table", "-f", "html"], { stdin: trace })).out).description !== undefined;
    expect(await hasScenario(stdin)).toBe(false);
    expect(await hasScenario((await run(["simulate", "--json"])).out)).toBe(true);
  });

  test("does not claim the latencies of the scenario", async () => {
    const files = { "slow.yaml": "{ servers: 3, network: { slow: [{ from: 2, latency: 500 }] } }" };
    const { out } = await run("check slow.yaml --counterexample agreement -f table".split(" "), { files });
    expect(out).toContain("delays in this run were chosen");
    expect(out).not.toContain("500 ms");
  });

  test("prints nothing and names the assumptions if there is none", async () => {
    const ran = await runCheck("--counterexample best-vote -o run.ndjson");
    expect(ran).toMatchObject({
      code: 0,
      out: "",
      err: expect.stringContaining("Assumptions: any message delay; no faults."),
    });
    expect(ran.files).toEqual({});
  });
});

test.each([
  ["--wait some", '--wait: expected any, own or all, found "some"'],
  ["--slow x", '--slow: expected an integer from 0 to 210, found "x"'],
  ["--slow 1 --wait own", "--slow: this cannot be used with --wait"],
  ["--faults drop=1", '--faults: expected loss, timeout or crash, found "drop"'],
  ["--faults loss=-1", '--faults: expected an integer from 0 to 9, found "-1"'],
  ["--property leader", '--property: expected agreement, one-leader or best-vote, found "leader"'],
  ["--property agreement --counterexample agreement", "--property: this cannot be used with --counterexample"],
  ["--states 0", '--states: expected an integer from 1 to 200000000, found "0"'],
  ["--servers 5 --states 100000000", '--states: expected an integer from 1 to 64935064, found "100000000"'],
  ["--walks 5 --states 5", "--states: this cannot be used with --walks"],
  ["-f svg", "--format svg: this option can be used only with --counterexample"],
  ["--servers 16", "check handles at most 15 voting servers, but the scenario has 16"],
  ["--servers 3 --leader 3 --fail 1", expect.stringContaining("the scenario has no election to check")],
  ["raft-no-quorum", expect.stringContaining("works only for ZooKeeper's own election, not for protocol raft")],
])("check %s is refused", async (flags, problem) => {
  expect(await runAndGetErrors(["check", ...flags.split(" ")])).toEqual([problem]);
});

test("the library validates the options of check", () => {
  expect(() => check({ servers: 3 }, { property: [] })).toThrow(/^property: expected/);
  expect(() => check({ servers: 3 }, { walks: 1.5 })).toThrow(/^walks: expected an integer/);
});

describe("the sentence that a violation is known behaviour", () => {
  test.each(["", "--property agreement", "--property one-leader"])("is in the report of check %s", async (flags) => {
    const { code, out } = await runCheck(flags);
    expect(code).toBe(1);
    expect(joinLines(out)).toMatch(
      /known behaviour of ZooKeeper's election.*cannot commit until a quorum accepts its epoch.*not searched.*simulate two-elected/,
    );
  });

  slowTest.each([
    ["every property holds", "--wait own", /agreement .* holds/],
    [
      "a disk is wiped",
      "--servers 3 --leader 3 --fail 1,2,3 --wipe 1,2,3 --restart 1,2,3",
      /A wiped server has forgotten/,
    ],
  ])("is left out if %s", async (_, flags, expected) => {
    const { out } = await runCheck(flags);
    expect(out).toMatch(expected);
    expect(out).toContain("not the synchronization after it");
    expect(joinLines(out)).not.toMatch(/known behaviour|cannot commit/);
  });
});

test.each([
  ["en", "later"],
  ["zh-CN", "随后"],
  ["zh-TW", "隨後"],
])("in %s, a row of votes has no time, because the search has no clock", async (lang, label) => {
  const { out } = await run(["check", "--property", "one-leader", "--lang", lang]);
  expect(out).toMatch(new RegExp(`^ +${label} +\\*\\(2, 0\\)`, "m"));
  expect(out).not.toMatch(/\d ms/);
});
