import { describe, expect, test } from "vitest";
import { sampleEach } from "../../../support/tiers.ts";
import { simulate } from "./simulate-table.ts";

/** S3 wins if it runs, and otherwise S1. */
function table(heading: string, cells: string): string {
  const rows = cells.split("|").map((cell, at) => `${at + 1},${[8, 7, 9][at]},${cell}\n`);
  return `sid,zxid,${heading}\n${rows.join("")}`;
}
const leaderOf = async (heading: string, cells: string) => (await simulate(table(heading, cells))).leader;

describe("a column that says of some servers that they are up", () => {
  const headings = ["pod", "name", "host", "container", "instance", "site", "机房", "disk", "硬件", "image"];
  const states = [
    "Running|Running|Evicted",
    "Up 3 hours|Up 2 months (healthy)|Exited (137)",
    "Up About an hour|Up About a minute|Created",
    "Up 3 hours|Up 3 hours|Up 3 hours (Paused)",
    "1/1 Running|1/1 Running|0/1 Pending",
    "正常|正常|断电",
    "online|online|",
  ];

  sampleEach(headings.flatMap((heading) => states.map((cells) => [heading, cells])))(
    "is refused under %s: %s",
    async (heading, cells) => {
      const { note } = await simulate(table(heading, cells));
      expect(note).toMatch(new RegExp(`^zk-elect: -:\\d:\\d: ${heading}: .* --ignore-column ${heading}\n$`));
    },
  );

  test.each([
    ["pod", "Running|Running|Running", 3],
    ["container", "Up 3 hours|Up About a minute|Up 2 days (healthy)", 3],
    ["state,pod", "up,Running|up,Running|down,Evicted", 1],
    ["state,disk", "up,ok|up,ok|up,failed", 3],
    ["host", "online-1|online-2|backup-1", 3],
    ["rack", "up1|up2|low1", 3],
    ["team", "Online|Search|Ads", 3],
    ["disk", "500 GB (SSD)|1 TB|2 TB (HDD)", 3],
  ])("runs under %s: %s", async (heading, cells, leader) => {
    expect(await leaderOf(heading, cells)).toBe(leader);
  });
});

describe("a remark in brackets beside a place", () => {
  test.each([
    ["（光缆中断）", "refused"],
    [" [power cut]", "refused"],
    [" (down)", 1],
    ["（观察者）", 1],
    [" (newest data)", 3],
    [" (10.0.0.3)", 3],
    [" (dc2)", 3],
  ])("counts as beside a host: %s", async (remark, leader) => {
    expect(await leaderOf("host", `zk1|zk2|zk3${remark}`)).toBe(leader);
    expect(await leaderOf("机房", `上海|上海|杭州${remark}`)).toBe(leader);
    expect(await leaderOf("site", `New York|Paris|San Jose${remark}`)).toBe(leader);
  });

  test("belongs to the place if every cell has one, unless it is a state", async () => {
    expect(await leaderOf("region", "US East (Ohio)|US East (Virginia)|华东1（杭州）B区")).toBe(3);
    expect(await leaderOf("site", "a (up)|b (up)|c (flooded)")).toBe("refused");
    expect(await leaderOf("site", "a (old)|b (new)|c (down)")).toBe("refused");
  });
});

test.each([
  ["sid,version\n1,9\n2,8\n3,7", "refused"],
  ["myid,版本\n1,9\n2,-\n3,7", "refused"],
  ["sid,version\n1,3\n2,3\n3,3", 3],
  ["sid,version\n1,3.9\n2,3.8\n3,3.8", 3],
  ["sid,jdk\n1,17\n2,11\n3,8", 3],
  ["sid,zxid,version\n1,8,9\n2,9,8\n3,7,7", 2],
])("only different whole versions without zxids may be zxids: %j", async (text, leader) => {
  const result = await simulate(text);
  expect(result.leader).toBe(leader);
  expect(result.note.includes("may contain zxids")).toBe(leader === "refused");
});

test.each([
  ["myid 最大", 3],
  ["编号较大", 3],
  ["has the highest server id", 3],
  ["largest sid", 3],
  ["myid 冲突", "refused"],
  ["id is missing", "refused"],
])("the note %s about the id gives %s", async (note, leader) => {
  expect(await leaderOf("notes", `||${note}`)).toBe(leader);
});

describe("with --leader", () => {
  test.each(["leader crashed", "Leader宕机"])("the note %s on another server is refused", async (note) => {
    const text = table("notes", `|${note}|`);
    const refusal = await simulate(text, "--leader", "3");
    expect(refusal.note).toMatch(/^zk-elect: -:3:5: notes: .* S2 is the leader, which contradicts --leader 3\./);
    expect(refusal.note).toContain("--ignore-column notes");
    for (const flags of [[], ["--leader", "2"], ["--leader", "3", "--ignore-column", "notes"]])
      expect((await simulate(text, ...flags)).leader).toBe(3);
  });

  test.each([
    ["notes", "|crashed|"],
    ["notes", "|old leader crashed|"],
    ["备注", "|原Leader（已宕机）|"],
    ["state", "follower|leader|follower"],
  ])("the column %s may still say %s", async (heading, cells) => {
    expect((await simulate(table(heading, cells), "--leader", "1")).leader).toBe(1);
  });
});
