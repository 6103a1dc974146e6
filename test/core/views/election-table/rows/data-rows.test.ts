/** The rows `epoch` and `zxid`, the notation, and the sentences that must agree with them. */
import { describe, expect, test } from "vitest";
import { findRowsOfAllSteps } from "../../../../../src/core/views/election-table/rows/build-rows.ts";
import { addDataRows, showOrigins } from "../../../../../src/core/views/election-table/rows/data-rows.ts";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../../../support/tiers.ts";
import { readPrintedTable } from "../../../referee/printed-table.ts";
import { allVote, logs, traceOf } from "../../scripted-trace.ts";
import { type Case, led, twoVote, wait } from "./scripts.ts";

const weights = JSON.stringify({
  servers: [3, 1, 1].map((weight, at) => ({ sid: at + 1, group: 1, weight })),
  leader: 3,
  steps: [{ write: 2 }, { fail: [3] }, { fail: [1] }],
});

async function print(command: string, columns = 80): Promise<string> {
  const { out } = await run([...command.split(" "), "--no-color"], { columns, files: { "weights.json": weights } });
  return out;
}

async function printFlat(command: string, columns?: number): Promise<string> {
  return (await print(command, columns)).replace(/\s+/g, " ");
}

async function dataRowsOf(command: string, columns?: number): Promise<string[]> {
  const lines = (await print(command, columns)).split("\n").filter((line) => /^ {3}(epoch|zxid) /.test(line));
  return lines.map((line) => line.trim().replace(/\s+/g, " "));
}

const byEpoch = "--servers 3 --leader 3 --write 2 --fail 3 --fail 1 --restart 3";

describe("the row zxid", () => {
  test("shows 1:0 in the step in which each server gets it, if a later vote has it", async () => {
    const { rows } = readPrintedTable(await print("simulate --servers 5 --start 1,2,3,4,5 --fail 3 -f markdown"), 6);
    expect(rows.filter(({ label }) => label === "zxid")).toMatchObject([
      { step: 4, cells: [{ sid: 4, text: "1:0" }] },
      { step: 5, cells: [{ sid: 5, text: "1:0" }] },
    ]);
  });

  slowTest("is left out for a vote that a shortened join does not show", async () => {
    const command = "simulate --start 1,2,3,4,5 --stop leader --start leader --stop all --start 5,4,3,2,1";
    expect(await printFlat(command)).toMatch(/down FOLLOWING LEADING 7\. S3 is back.* S2 is back and joins/);
    expect(await printFlat(`${command} --full`)).toContain("down FOLLOWING LEADING zxid 1:0 1:0 7. S3 is back");
  });

  test("gives a screen reader only the cells that are filled", async () => {
    expect(await print("simulate --servers 3 --start 1,2,3 --fail 2 -f svg")).toContain("zxid; S3 1:0. 4. S2 fails");
  });

  slowTest("shows what the empty cells began with if the votes are too narrow to show it", async () => {
    const command = "simulate --servers 9 --start 1+2+3+4+5+6+7+8,9 --fail 8";
    expect(await dataRowsOf(command, 80)).toEqual(["zxid 0 0 0", "zxid 1:0"]);
    expect(await dataRowsOf(command, 140)).toEqual(["zxid 1:0"]);
  });

  test("is left out if no vote needs it", async () => {
    expect(await dataRowsOf("simulate --servers 5 --start 1,2,3,4,5")).toEqual([]);
    // S2 holds 1:0 only between its election and its crash.
    expect(await dataRowsOf("simulate --servers 3 --start 1+2 --fail 2 --restart 2")).toEqual([]);
  });

  test("gives way to a note if it would show a 1:0 that no vote has", async () => {
    const text = await printFlat("simulate --zxid 8,8,7 --start 1+2,3");
    expect(text).toContain("S3 lacked the write with zxid 8 and got it from S2.");
    expect(text).not.toContain("1:0");
  });

  test("shows the zxid that an erased server later votes with", async () => {
    const rows = await dataRowsOf("simulate --servers 5 --leader 5 --write 3 --fail 5 --wipe 5 --restart 5 --fail 4");
    expect(rows.slice(-2)).toEqual(["zxid 3 3 3 1:0 0", "zxid 3 3 3 1:0 1:0"]);
  });

  test("keeps 0 for an erased server that is down during a write", async () => {
    const rows = await dataRowsOf("simulate --servers 3 --leader 3 --zxid 1:3 --fail 1 --wipe 1 --write 2");
    expect(rows).toEqual(["zxid 0 1:3 1:3", "zxid 0 1:5 1:5"]);
  });

  slowTest("replaces the note on a snapshot that decides nothing, which explain keeps", async () => {
    const flags = "--servers 4 --start 1,2,3,4 --fail 1,3";
    expect(await printFlat(`simulate ${flags}`)).not.toContain("got zxid 1:0");
    expect(await printFlat(`explain ${flags}`)).toContain("got zxid 1:0 from a snapshot");
  });

  test("follows the first row of a table of one step", async () => {
    expect(await printFlat("simulate --servers 5 --start 1,2,3,4,5 --fail 3 --step 6")).toMatch(
      /before [A-Z ]+ zxid 0 0 1:0 1:0 1:0 6\. S3 fails/,
    );
  });

  test("follows hidden steps in which a server that is still LOOKING has voted", async () => {
    const steps = "--start 1,2 --fail 2 --restart 2 --fail 1,2 --wipe 2 --restart 2 --start 3 --pause 2";
    expect(await printFlat(`simulate --servers 3 --zxid 4:32,5:21,5:21 ${steps}`)).toContain(
      "hidden; use --full epoch 7 0 5 zxid 5:21 0 5:21 8. S3 starts",
    );
  });

  test("starts a table whose votes are too narrow to show their zxids", async () => {
    const command = "simulate --servers 7 --zxid 8000,7000,9000,5000,4000,3000,2000 --leader 3 --fail 3";
    expect(await dataRowsOf(command, 80)).toEqual(["zxid 8000 7000 - 5000 4000 3000 2000"]);
    expect(await dataRowsOf(command, 120)).toEqual([]);
  });
});

describe("the row epoch", () => {
  test("ends the step that changes the epochs, and the votes have none", async () => {
    const text = await printFlat(`simulate ${byEpoch}`);
    expect(text).toContain("S2 is elected FOLLOWING LEADING down epoch 1 1 0 zxid 1:0 3. S1 fails");
    expect(text).toContain("round 1 down (2, 1:0) (3, 2) 1 each");
    expect(text).toContain("The higher epoch wins, then the higher zxid, then the higher sid.");
  });

  test("stands above the first vote if the given epochs differ", async () => {
    expect(await printFlat("simulate --servers 3 --zxid 5:18,5:21,4:32")).toContain("LOOKING epoch 5 5 4 round 1");
  });

  test("shows the higher epoch of a server that a note asks about", async () => {
    const text = await printFlat("simulate empty-disks");
    expect(text).toContain("Why not S1, whose epoch was higher at the time of the election?");
    expect(text).toContain("epoch 1 0 0");
  });

  slowTest("is left out if only equal epochs compete", async () => {
    const text = await printFlat("simulate --servers 5 --start 1,2,3,4,5 --fail 3");
    expect(text).toContain("zxid 1:0 5. S5 starts");
    expect(text).not.toMatch(/epoch \d \d/);
  });
});

describe("an adopted vote whose candidate has other values by now", () => {
  const restart = "simulate --servers 4 --start 2+3+4 --pause 3 --fail 4 --restart 4";
  const join = "simulate --servers 3 --zxid 5:21,5:21,4:32 --start 2+3,1 --full";

  sampleEach([
    [restart, "S4 adopted an old vote for S4: higher zxid (1:0 > 0)"],
    [`${restart} --lang zh-CN`, "S4 改投 S4（采纳了旧选票）：zxid 更大（1:0 > 0）"],
    [join, "S1 adopted an old vote for S2 from epoch 5: same zxid, higher server id (2 > 1)"],
    [`${join} --lang zh-CN`, "S1 改投 S2（采纳了 epoch 5 时的旧选票）：zxid 相同"],
  ])("is called old in %s", async (command, note) => {
    expect(await printFlat(command)).toContain(note);
  });

  test("does not share a note with a current vote that wins by the same rule", async () => {
    const servers = [1, 2, 3].map((sid) => ({ sid, zxid: "5:21" }));
    const stdin = JSON.stringify({ servers, network: { slow: [{ to: 1, latency: 1000 }] } });
    const text = (await run(["simulate", "-"], { stdin })).out.replace(/\s+/g, " ");
    expect(text).toContain("* S2 changed its vote to S3: same zxid, higher server id (3 > 2)");
    expect(text).toContain("* S1 adopted an old vote for S3 from epoch 5: same zxid, higher server id (3 > 1)");
  });
});

describe("the legend", () => {
  test.each([
    [
      "0x500000012,0x500000015,0x500000010",
      "In hex, 5:18 is 0x500000012, 5:21 is 0x500000015 and 5:16 is 0x500000010.",
    ],
    ["0x500000012,0x500000003,0x400000020", "In hex, 5:18 is 0x500000012 and 4:32 is 0x400000020."],
  ])("gives the hex of the zxids %s", async (zxids, sentence) => {
    expect(await printFlat(`simulate --zxid ${zxids} --start 3,1,2`)).toContain(sentence);
  });

  test("keeps a zxid that was given as a bare counter, and a note says that it is lower than 1:0", async () => {
    const text = await printFlat("simulate --servers 3 --zxid 8 --leader 3 --fail 3 --fail 1 --restart 1");
    expect(text).toContain("(2, 8) is a vote for S2, whose zxid is 8. The higher epoch wins");
    expect(text).toContain("A zxid without a colon is from an earlier epoch, so it is lower.");
  });
});

describe("counts", () => {
  test("add up the weights of a single group", async () => {
    const text = await printFlat("simulate weights.json");
    expect(text).toContain("A leader needs weight 3 of 5.");
    expect(text).toContain("S3 weight at first");
    expect(text).toContain("S1: 3 ✔, S2: 1");
    expect(text).toContain("After a ✔, servers wait 200 ms for a better vote.");
    expect(text).toContain("too few voters are running (weight 1 of 5)");
    expect(text).not.toContain("stays LOOKING");
  });

  sampleEach([
    ["simulate", "en", "group"],
    ["explain", "en", "group"],
    ["simulate", "zh-CN", "组"],
    ["explain", "zh-CN", "组"],
  ])("of a single group are not called groups by %s in %s", async (command, language, word) => {
    expect(await print(`${command} weights.json --lang ${language}`)).not.toContain(word);
  });

  test("stay in a merged row", async () => {
    expect(await printFlat("simulate --servers 5 --leader 3 --partition 1,2,3/4,5 --write 2 --heal")).toContain(
      "10 s later FOLLOWING FOLLOWING LEADING (5, 0) (5, 0) S5: 2",
    );
  });
});

describe("sentences", () => {
  test.each(["simulate", "explain"])("of %s do not say who would win after a write", async (command) => {
    const text = await printFlat(`${command} ${byEpoch}`);
    expect(text).toContain("higher epoch (1 > 0)");
    expect(text).not.toContain("would");
  });

  test("do not say that a server joins a leader that refuses it", async () => {
    const steps = "--write 2 --fail 3 --write 2 --fail 1 --wipe 1,3 --fail 2 --restart 1,3 --write 1 --restart 2";
    const text = await printFlat(`simulate --servers 3 --start 2+3,1 ${steps}`);
    expect(text).toContain("S2 is back");
    expect(text).not.toContain("S2 is back and joins");
  });

  sampleEach([
    "--servers 3 --leader 2 --fail 1,3 --restart 1",
    "--servers 5 --leader 1 --fail 2 --fail 3 --fail 4 --restart 2",
  ])("say that reads stop too once the leader has given up: %s", async (flags) => {
    for (const command of ["simulate", "explain"])
      expect(await printFlat(`${command} ${flags}`)).toContain("Clients could not read or write until S");
  });

  test("say that a resumed leader answers reads", async () => {
    const flags = "--servers 3 --leader 3 --fail 1 --pause 3 --resume 3";
    expect(await printFlat(`simulate ${flags}`)).toMatch(
      /Clients could not read or write until S3 came back, and could not write for [\d,]+ ms after that\./,
    );
    expect(await printFlat(`simulate ${flags} --lang zh-CN`)).toContain("S3 恢复运行之前无法读写，之后又过了");
  });
});

describe("explain", () => {
  test("writes zxids as the table does, and epochs within the votes", async () => {
    expect(await printFlat(`explain ${byEpoch}`)).toContain("(sid, zxid, epoch) = (3, 2, e0)");
    // S2 holds 1:0, but no vote has it.
    const flags = "--servers 3 --zxid 8 --leader 3 --fail 3 --wipe 3";
    expect(await printFlat(`simulate ${flags}`)).toContain("(1, 8) (2, 8)");
    expect(await printFlat(`explain ${flags}`)).toContain("(1, 8) and (2, 8)");
  });

  test("gives the missing quorum as the reason why nobody was elected, and compares no zxids", async () => {
    const command = "explain --servers 5 --zxid 9,8,7,6,5 --leader 1 --fail 1,2,3";
    expect(await printFlat(command)).toContain(
      "Why there is no leader S1, S2, S3 down S4, S5 not enough votes: a quorum is 3 of 5",
    );
    expect(await printFlat(`${command} --full`)).toContain("S4 not enough votes S5 not enough votes");
    expect(JSON.parse(await print(`${command} --json`)).others.at(-1)).toMatchObject({ sid: 5, criterion: "zxid" });
  });
});

test.each([
  ["all are 0", {}, false],
  ["one is not", { 2: { zxid: 4n } }, true],
])("a run without events shows the zxids unless all are 0: %s", (_, fields, isShown) => {
  const view = traceOf("", { ...led, fields });
  expect(addDataRows(findRowsOfAllSteps(view), view)[0]?.rows[0]?.data !== undefined).toBe(isShown);
});

test.each<Case<string[]>>([
  [
    "a vote follows a wipe",
    `step {"wipe":[1]}; ${wait}; S1 starts; S1 votes 3`,
    { fields: { 1: { zxid: 4n } } },
    ["zxid"],
  ],
  ["different epochs meet", `${wait}; ${allVote}`, { fields: { 3: { epoch: 2 } } }, ["peerEpoch"]],
  ["a different epoch never votes", `${wait}; ${twoVote}`, { fields: { 3: { epoch: 2 } } }, []],
  ["logs have different epochs", allVote, { ...logs, fields: { 3: { epoch: 2 } } }, []],
])(
  "the table has rows of zxids or epochs only where they are needed, and gets them once: %s",
  (_, script, ensemble, fields) => {
    const view = traceOf(script, ensemble);
    const steps = addDataRows(findRowsOfAllSteps(view), view);
    const rows = steps.flatMap((step) => step.rows);
    expect(rows.flatMap(({ data = [] }) => data.map(({ field }) => field))).toEqual(fields);
    expect(showOrigins(steps, view)).toEqual(steps);
  },
);

const getsWrites = 'S1 syncs {"leader":3,"mode":"DIFF","zxid":"0x4"}; S1 saves 3; S1 serves 3';
const afterVotes = `${wait}; S1 starts left; S1 votes 3; S1 joins 3; ${getsWrites}`;
const votesWithThem = "5000 S1 LOOKING left; S1 votes 1 4";

test.each([
  ["in a step without votes", `${wait}; ${getsWrites}; ${wait}`, "first step ZXIDS step"],
  ["after votes", `${afterVotes}; ${wait}`, "first step round joined step"],
  ["and votes with them in that step", `${afterVotes}; ${votesWithThem}`, "first step round joined ZXIDS looking"],
  [
    "and votes with them two steps later",
    `${afterVotes}; ${wait}; ${wait}; ${votesWithThem}`,
    "first step round joined ZXIDS step step looking",
  ],
])("a row of zxids stands where the reader needs it if S1 gets writes %s", (_, script, outline) => {
  const view = traceOf(script, { ...led, fields: { 3: { zxid: 4n } } });
  const rows = addDataRows(findRowsOfAllSteps(view), view).flatMap((step) => step.rows);
  expect(rows.map(({ cause, data }) => (data ? `${cause.kind} ZXIDS` : cause.kind)).join(" ")).toBe(outline);
  const expected = script.includes(votesWithThem) ? [4n, undefined, undefined] : [4n, 0n, 4n];
  for (const { values } of rows.flatMap(({ data = [] }) => data)) expect(values).toEqual(expected);
});
