import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";
import { runOnPage } from "../../teaching/page/engine.ts";

const story = "--servers 3 --leader 1 --fail 3 --wipe 3 --fail 1 --start 3";
const note = "S3 lost its data, and won only because S2 had epoch 0 too";

async function print(line: string): Promise<string> {
  const { code, out } = await run(line.split(" "));
  expect(code).toBe(0);
  return out.replace(/<[^>]*>/g, " ").replace(/\s+/g, " ");
}

const leaderOf = async (flags: string) => JSON.parse(await print(`explain --brief --json ${flags}`)).answer.leader;

sampleEach([
  "simulate",
  "simulate --step 4",
  "simulate --full",
  "simulate --messages",
  "simulate -f markdown",
  "simulate -f svg",
  "explain",
  "explain --step 4",
  "explain --brief",
  "explain --full",
  "explain --why-not 2",
  "explain --what-if 1.zxid=1",
])("%s says that a wiped server wins only through the default epoch", async (command) => {
  const text = await print(`${command} ${story}`);
  expect(text).toContain(note);
  expect(text).toContain("--epoch 1");
});

test("the page, the JSON and the Chinese table have the note too", async () => {
  const steps = [{ fail: [3] }, { wipe: [3] }, { fail: [1] }, { restart: [3] }];
  const { scenes } = runOnPage({ servers: 3, leader: 1, steps }).animation("en");
  expect(scenes.map(({ caption }) => caption).join(" ")).toContain(note);
  expect(JSON.parse(await print(`explain --json ${story}`)).wipedWinner).toEqual({ sid: 3, rival: 2, step: 4 });
  expect(await print(`simulate --lang zh ${story}`)).toContain("S3 丢了数据却当选了");
});

sampleEach(["simulate", "simulate --messages", "explain"])("%s has no note in an earlier step", async (command) => {
  expect(await print(`${command} --step 3 ${story}`)).not.toContain("--epoch");
});

sampleEach([
  [story, true],
  ["--servers 3 --leader 2 --fail 1-3 --wipe 3 --start 2+3", true],
  ["--servers 5 --leader 1 --fail 1-5 --wipe 3,4,5 --start 2+3+4+5", true],
  // The wiped server loses by its sid, or by its zxid.
  ["--servers 3 --leader 1 --fail 2 --wipe 2 --fail 1 --start 2", false],
  ["--servers 3 --leader 1 --write 1 --fail 3 --wipe 3 --fail 1 --start 3", false],
  // It has joined the leader again, or all its voters are empty too.
  ["--servers 3 --leader 1 --fail 3 --wipe 3 --start 3 --fail 1", false],
  ["--servers 3 --leader 1 --fail 1-3 --wipe 2,3 --start 2+3", false],
  // A first election has given the servers an epoch.
  ["--servers 3 --start 1+2+3 --fail 3 --wipe 3 --fail 1 --start 3", false],
])("with %s, the note appears exactly if --epoch 1 elects another server: %s", async (flags, hasNote) => {
  expect((await print(`simulate ${flags}`)).includes("--epoch 1")).toBe(hasNote);
  expect((await leaderOf(flags)) !== (await leaderOf(`${flags} --epoch 1`))).toBe(hasNote);
});

test("with the suggested flag, the follower wins, and there is no note", async () => {
  const text = await print(`simulate ${story} --epoch 1`);
  expect(text).toContain("S2 becomes the leader");
  expect(text).not.toContain("--epoch");
});
