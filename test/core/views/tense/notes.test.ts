/** The tense of each kind of note, also of those that random stories do not reach, and how many notes there are. */
import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../../support/tiers.ts";
import { readPageData } from "../../../teaching/page/page-data.ts";

async function print(flags: string, stdin?: string): Promise<string> {
  return (await run(["simulate", ...flags.split(" ")], stdin === undefined ? {} : { stdin })).out;
}

const flat = (text: string) => text.replace(/\s+/g, " ");

sampleEach([
  [
    "--servers 3 --leader 1 --fail 2",
    "S1 still has a quorum (2 of 3), so it stays",
    "S1 still had a quorum (2 of 3), so it stayed",
  ],
  ["--servers 3 --start 3,2,1", "The vote of S1 changes nothing", "The vote of S1 changed nothing"],
  ["--servers 3 --leader 3 --fail 3 --start 3", "Why does S3 not lead again?", "Why did S3 not lead again?"],
  ["late-joiner", "whose zxid is higher?", "whose zxid was higher?"],
  ["late-joiner", "S5 deletes the write", "S5 deleted the write"],
  ["late-vote", "takes 400 ms", "took 400 ms"],
  ["leader-fails-before-commit", "zxid 1:9 is lost", "zxid 1:9 was lost"],
  ["leader-fails-while-committing", "zxid 1:9 is not lost", "zxid 1:9 was not lost"],
  ["--zxid 2:1,1:1,1:1 --epoch 1", "S1 does not start", "S1 did not start"],
])("the note of %s is in the present tense until a step follows: %s", async (flags, present, past) => {
  expect(flat(await print(flags))).toContain(present);
  const later = flat(await print(`${flags} --then --write 1`));
  expect(later).toContain(past);
  expect(later).not.toContain(present);
});

sampleEach([
  [
    "--servers 3 --leader 1 --partition 2",
    "--heal",
    "S2 stays LOOKING: it cannot reach the leader, S1. It serves no clients.",
    "S2 stayed LOOKING: it could not reach",
  ],
  ["--zxid 4:9,0,0 --start 2+3,1", "--fail 1", "it has accepted a higher epoch", "it had accepted a higher epoch"],
])(
  "a server that is stuck after %s is so at the last step, unless that is %s",
  async (flags, remedy, present, past) => {
    const [, lastNotes] = flat(await print(`${flags} --then --write 1 --write 1`)).split(/.*Step \d/);
    expect(lastNotes).toContain(present);
    const ended = flat(await print(`${flags} --then ${remedy}`));
    expect(ended).toContain(past);
    expect(ended).not.toContain(present);
  },
);

test("a server that is cut off twice has a past note for the first time, and a present note at the end", async () => {
  const table = flat(await print("--servers 3 --leader 1 --partition 2 --heal --partition 2 --write 1"));
  expect(table).toMatch(/Step 1 .*S2 stayed LOOKING.* Step 4 S2 stays LOOKING/);
  expect(table).not.toContain("Step 3");
});

test("two leaders of an earlier step are in the present tense if both still lead", async () => {
  const steps = [{ pause: [3] }, { resume: [3], for: 0 }, { fail: [1], for: 0 }];
  const table = flat(await print("-", JSON.stringify({ servers: 3, leader: 3, steps })));
  expect(table).toContain("Step 2 S2 and S3 are LEADING at the same time.");
});

sampleEach([
  ["en", "This repeated every 604 ms: S2 counted enough votes for S3, but S3 itself received too few votes"],
  ["zh", "当时每隔 604 ms"],
])("elections that repeat until a later step are not said to repeat forever: %s", async (language, note) => {
  const steps = [{ start: [1, 2, 3, 4] }, { partition: [[1, 2], [2, 3], [4]] }, { heal: true }];
  const text = flat(await print(`- --lang ${language}`, JSON.stringify({ servers: 4, steps })));
  expect(text).toContain(note);
  expect(text).not.toMatch(/forever|没有尽头/);
});

test("one step and the page show a note when its step is the present", async () => {
  const flags = "--servers 3 --leader 1 --fail 2 --fail 1";
  const present = "S1 still has a quorum (2 of 3), so it stays the leader.";
  expect(flat(await print(`${flags} --step 1`))).toContain(present);
  expect(JSON.stringify(readPageData(await print(`${flags} -f html`)))).toContain(present);
});

const notesOf = (table: string) => table.split("\n\n").slice(2).join("\n").trimEnd().split("\n");

slowTest("a healed partition has eight lines of notes, and --full adds the lessons", async () => {
  const flags = "--servers 3 --partition leader --heal";
  expect(notesOf(await print(flags))).toHaveLength(8);
  expect(await print(flags)).toContain("only one could commit");
  expect(flat(await print(`${flags} --full`))).toContain("Only one leader can have a majority");
});

sampleEach([
  ["--servers 5 --fail leader --fail leader --fail leader", ["In steps 1 to 4,"]],
  ["--servers 5 --fail leader --write 1 --fail leader --lang zh", ["第 1、2、4 步的改投"]],
  // Two notes are no pile, and the steps of one election show how it went.
  ["--servers 5 --fail leader", ["to S5", "to S4"]],
  ["--servers 7 --start 1,2,3,4", ["to S2", "to S3", "to S4"]],
  ["--servers 5 --fail leader --fail leader --full", ["to S5", "to S4", "to S3"]],
  // Another rule keeps its values.
  [
    "--servers 5 --zxid 9,8,8,8,8 --then --fail leader --fail leader --fail leader",
    ["higher zxid (9 > 8)", "In steps 2 to 4,"],
  ],
  [
    "--servers 5 --zxid 9,9,8,8,8 --then --fail leader --fail leader --fail leader",
    ["higher server id (2 > 1)", "higher zxid (9 > 8)", "In steps 2 to 4,"],
  ],
])("the reasons for the changed votes of %s are %j", async (flags, reasons) => {
  const marked = notesOf(await print(flags)).filter((line) => line.includes("* "));
  expect(marked).toEqual(reasons.map((reason) => expect.stringContaining(reason)));
});

test("the same delay is explained once", async () => {
  const text = await print("--servers 5 --leader 5 --partition 1 --heal --partition 2");
  expect([text.match(/^ +10 s later/gm)?.length, text.match(/Why 10 s later/g)?.length]).toEqual([2, 1]);
});

test("a longer delay with the same cause gets its own note", async () => {
  const text = await print("--servers 3 --leader 3 --fail 1,2 --start 1,2 --pause 1,2");
  expect(text.match(/Why \d+ s later/g)).toEqual(["Why 2 s later", "Why 12 s later"]);
});
