import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";

async function simulate(flags: string, stdin = "") {
  const { out, err } = await run(["simulate", ...flags.split(" "), "--json"], stdin ? { stdin } : {});
  const note = err.replace(/.*by default, the servers start together.*\n/, "");
  return { trace: out, leader: JSON.parse(out.trimEnd().split("\n").at(-1) ?? "").leader, note };
}

test.each([
  ["--servers 6", "3/3", "1,2,3/4,5,6"],
  ["--servers 5 --leader 5", "2/2/1", "1,2/3,4/5"],
  ["--servers 40,30,20,10", "2/2", "10,20/30,40"],
  ["--servers 10,20,30,40", "1/1/2", "10/20/30,40"],
  ["--servers 10,20,30,40,50,60", "1/2/3", "10/20,30/40,50,60"],
  ["--zxid 8,8,7,7 --then", "2/2", "1,2/3,4"],
])("with %s, the partition %s means %s", async (ensemble, sizes, sides) => {
  const { trace, leader, note } = await simulate(`${ensemble} --partition ${sizes}`);
  expect(leader).toBeNull();
  expect(note).toContain(`--partition ${sides}\n`);
  expect(await simulate(`${ensemble} --partition ${sides}`)).toEqual({ trace, leader, note: "" });
});

test.each([
  ["--servers 5", "--observers 2", 5, "--observers 4,5", 3],
  ["--servers 4", "--observers 1", 4, "--observers 4", 3],
  ["--servers 5 --leader 5", "--observers 2", 5, "--observers 3,4", 5],
  ["--fail leader", "--servers 3 --observers 2", null, "--servers 5 --observers 4,5", 2],
])("%s %s names sids, and a note gives the flags for counts", async (rest, typed, leader, meant, meantLeader) => {
  expect(await simulate(`${rest} ${typed}`)).toMatchObject({ leader, note: expect.stringContaining(`use ${meant}\n`) });
  expect(await simulate(`${rest} ${meant}`)).toMatchObject({ leader: meantLeader, note: "" });
});

const refuse = async (...words: string[]) => {
  const { code, err } = await run(["simulate", ...words]);
  expect(code).toBe(2);
  return err;
};

test.each([
  ["--servers 5", "3/2", { "1,2,3/4,5": 3, "S3/S2": 5 }],
  ["--servers 5 --leader 5 --write 1 --then", "2|3", { "1,2/3,4,5": 5, "S2/S3": 5 }],
  ["--servers 9", "1-3 7-9", { "1-3/7-9": null, "1,2,3,7,8,9": 9 }],
  ["--servers 9", "S1-S3  S7-S9", { "1-3/7-9": null, "1,2,3,7,8,9": 9 }],
])("with %s, the partition %j is refused with a command for each meaning", async (flags, typed, leaders) => {
  const err = await refuse(...flags.split(" "), "--partition", typed);
  expect([...err.matchAll(/use --partition ([^\s;]+)/g)].map(([, sides]) => sides)).toEqual(Object.keys(leaders));
  for (const [sides, leader] of Object.entries(leaders)) {
    expect(await simulate(`${flags} --partition ${sides}`)).toMatchObject({ leader, note: "" });
  }
});

test("sizes that do not add up are refused", async () => {
  expect(await refuse("--servers", "7", "--partition", "3/3")).toContain("do not add up to the 7 servers");
});

test("a hint does not offer a partition that would be refused", async () => {
  expect(await refuse("--servers", "5", "--partition", "2", "3")).toContain("--partition S2/S3\n");
  const steps = "--wipe 1 --partition S2/S3 --wipe 4".split(" ");
  expect(await refuse("--servers", "5", "--leader", "5", ...steps)).toContain("--partition S2/S3 --fail 4");
});

test.each([
  ["S1:120,S2:118,S3:119", "--zxid 1=120,2=118,3=119", 1],
  ["zk2:1:5,zk1:1:4", "--zxid 1=1:4,2=1:5", 2],
  ["S1:7,S2:9,S4:8", "--servers 1,2,4 --zxid 1=7,2=9,4=8", 2],
])("the error for --zxid %s offers %s, which runs", async (typed, flags, leader) => {
  expect(await refuse("--zxid", typed)).toMatch(new RegExp(`^[^\n]*use ${flags}\n$`));
  expect(await simulate(flags)).toMatchObject({ leader });
});

test.each([
  "--servers 4 --observers 4",
  "--servers 3 --observers 3",
  "--servers 5 --observers 4",
  "--zxid 9,8,7 --observers 1",
  "--servers 5 --observers 4,5",
  "--servers 5 --observers S2",
  "--servers 1,2,3,4,5 --observers 2",
  "--servers 5 --partition leader",
  "--servers 5 --partition S3/S2",
  "--servers 5 --partition 1/2",
  "--servers 3 --partition 1/2/3",
])("%s needs no note", async (flags) => {
  expect((await simulate(flags)).note).toBe("");
});

test.each(["[[3], [3]]", "3/3"])("in a file, the partition %s names sids", async (sides) => {
  expect(await simulate("-", `servers: 6\nleader: 6\nsteps:\n  - partition: ${sides}\n`)).toMatchObject({ leader: 6 });
});
