import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { sampleEach, sampleRuns } from "../../../support/tiers.ts";
import { problemsOf } from "../../scenario/helpers.ts";
import { simulate } from "./simulate-table.ts";

/** S3 wins if it runs and votes, and otherwise S1. */
const zxids = [8, 7, 9];
const table = (heading: string, cells: readonly string[]) =>
  `sid,zxid,${heading}\n${cells.map((cell, at) => `${at + 1},${zxids[at]},${cell}\n`).join("")}`;

test("a table that sets a running server apart is read rightly or refused, unless the rule calls it harmless", async () => {
  const madeUp = fc.stringMatching(/^[qxz][a-z]{4,7}$/);
  const harmlessHeadings = ["host", "rack", "机房", "CPU", "version", "owner"];
  const otherHeadings = ["alive", "failed", "voting", "state", "type", "notes", "备注", "power", "health", "开机"];
  const headings = fc.oneof(fc.constantFrom(...harmlessHeadings), fc.constantFrom(...otherHeadings), madeUp);
  // Each pair has a word for the ordinary servers, and one that may keep S3 from winning.
  const pairs = fc.oneof(
    fc.constantFrom(["up", "down"], ["", "crashed"], ["参与者", "观察者"], ["已启动", "未启动"], ["on", "off"]),
    fc.constantFrom(["1/1", "0/1"], ["3d", "-"], ["imok", ""], ["🟢", "🔴"], ["", "已断电"], ["green", "red"]),
    fc.tuple(madeUp, madeUp).filter(([usual, odd]) => usual !== odd),
  );
  const separators = fc.constantFrom(",", "\t", " | ", "   ", " ");
  const law = fc.asyncProperty(
    headings,
    pairs,
    separators,
    fc.boolean(),
    async (heading, pair, separator, isTurned) => {
      const [usual = "", odd = ""] = pair;
      // Spaces do not show an empty cell, and an empty cell under "failed" means no.
      fc.pre(!(separator.trim() === "" && (usual === "" || odd === "")) && !(heading === "failed" && odd.length < 2));
      const columns = [
        ["sid", 1, 2, 3],
        ["zxid", ...zxids],
        [heading, usual, usual, odd],
      ];
      const rows = isTurned ? columns : [0, 1, 2, 3].map((at) => columns.map((column) => column[at]));
      const text = rows.map((row) => row.join(separator)).join("\n");

      const { leader, note } = await simulate(text);
      const isListedState = ["down", "crashed", "观察者", "off"].includes(odd);
      const isHarmless = harmlessHeadings.includes(heading) && !isListedState;
      expect(isHarmless ? [3, 1, "refused"] : [1, "refused"], text).toContain(leader);
      const isSecret = /^[qxz]/.test(odd) && !["alive", "failed", "voting", "state", "type"].includes(heading);
      if (isSecret) expect(note, text).not.toContain(odd);
    },
  );
  await fc.assert(law, sampleRuns(400));
});

describe("a refusal", () => {
  test.each([
    [
      "en",
      /^zk-elect: -:4:5: power: .* rename the column to "alive" or "voting", .* Otherwise, add --ignore-column power\n$/,
    ],
    ["zh-CN", /-:4:5.*power.*"alive" 或 "voting".*否则请加上 --ignore-column power\n$/],
  ])("of a column names its place and the ways out, in %s", async (language, message) => {
    const { note } = await simulate(table("power", ["on", "on", "off"]), "--lang", language);
    expect(note).toMatch(message);
    expect((await simulate(table("alive", ["yes", "yes", "no"]))).leader).toBe(1);
    expect((await simulate(table("voting", ["是", "是", "否"]))).leader).toBe(1);
  });

  test.each([
    ["notes", "", "@"],
    ["host", "zk", "zk3 @"],
    ["epoch", "1", "1 @"],
  ])("of a remark under %s suggests words that are read", async (heading, usual, odd) => {
    const withRemark = (remark: string) => simulate(table(heading, [usual, usual, odd.replace("@", remark)]));
    const { note } = await withRemark("(unplugged)");
    expect(note).toMatch(new RegExp(`-:4:5: ${heading}: the remark in this cell is not understood`));
    const suggested = note.match(/(?<=")\(\w+\)/g) ?? [];
    expect(suggested).toHaveLength(2);
    for (const remark of suggested) expect((await withRemark(remark)).leader).toBe(1);
  });

  test.each([
    table("login", ["correcthorse", "correcthorse", "batterystaple"]),
    table("notes", ["", "", "batterystaple"]),
    "sid,zxid\n1,8\n2,7\n3,9,batterystaple\n",
    "sid,zxid\n1,8\n2,7\n3,9,7batterystaple\n",
    "sid,zxid,login\n1,8,a\n2;7;batterystaple\n3,9,a\n",
  ])("of %j does not print the cell", async (text) => {
    expect(await simulate(text)).toEqual({ leader: "refused", note: expect.not.stringContaining("batterystaple") });
  });
});

sampleEach([
  ["alive", "ja|ja|nein", '4:5: alive: expected yes or no, found "nein"'],
  ["alive", "yes|no|", '4:1: alive: expected yes or no, found ""'],
  ["failed", "✅|✅|❌", '4:5: failed: expected yes or no, found "❌"'],
  ["failed", "no|?|yes", '3:5: failed: expected yes or no, found "?"'],
  ["failed", "S3|S3|S3", 'failed: expected yes or no, found "S3"'],
  ["leader", "alpha|alpha|alpha", 'leader: expected yes or no, found "alpha"'],
  ["observer", "0|0|1", '4:5: observer: expected yes or no, found "1"'],
  ["state,alive", "up,yes|up,yes|up,nope", 'alive: expected yes or no, found "nope"'],
  ["state", "up|up|-", "4:5: state: expected participant, observer, leader, follower, up or down"],
  ["role,status", "follower,200|follower,200|follower,503", "status: expected participant, observer"],
  ["ready", "1|1|0", "4:5: ready: the cells of this column differ"],
  ["disk", "ok|ok|failed", "4:5: disk: the cells of this column differ"],
  ["notes", "||leader", "4:5: notes: this note may name the present leader or the expected winner"],
  ["role,notes", "follower,|follower,|follower,slow disk", "notes: the remark in this cell is not understood"],
  ["failed,notes", ",|,|,slow disk", "notes: the remark in this cell is not understood"],
  ["state,notes", "up,|up,|up,cannot vote", "notes: the remark in this cell is not understood"],
  ["state,notes", "up,|up,|up,crashed", '4:8: notes: this cell contradicts the column "state"'],
])("%s: %s is refused with one line", async (heading, cells, problem) => {
  expect(await problemsOf(table(heading, cells.split("|")), "f")).toEqual([expect.stringContaining(problem)]);
});

sampleEach([
  ["alive", "ja|ja|ja", 3],
  ["READY", "1/1|1/1|1/1", 3],
  ["uptime", "3d 4h|12 min|1h", 3],
  ["dataDir", "/data/zk1|/data/zk2|/data/zk3", 3],
  ["OS", "Debian|RHEL|Ubuntu 24.04 (LTS)", 3],
  ["机房", "杭州|杭州|成都", 3],
  ["name", "east db|west db|spare store", 3],
  ["notes", "|stale|has the newest data", 3],
  ["state,notes", "up,|up,|up,slow disk", 3],
  ["failed,备注", "no,|no,|no,新硬盘", 3],
  ["role,notes", "follower,|follower,|leader,leader", 3],
  ["leader", "S1|S2|S3", 3],
  ["voting", "S3|S3|S3", 3],
  ["state,leader", "follower,S3|follower,S3|leader,S3", 3],
  ["state,READY", "up,1/1|up,1/1|down,0/1", 1],
  ["state,alive", "up,yes|up,yes|Exit 143,no", 1],
  ["state,alive", "up,ja|up,ja|down,nein", 1],
  ["rack", "a|a|b # down", 1],
  ["状态", "已启动|已启动|未启动", 1],
  ["角色", "参与者|参与者|观察者", 1],
])("%s: %s elects the sid %i", async (heading, cells, leader) => {
  expect((await simulate(table(heading, cells.split("|")))).leader).toBe(leader);
});
