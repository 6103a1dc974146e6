/** Tests that a note stands in the step where it becomes true. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach, sampleRuns } from "../../../../support/tiers.ts";

async function print(flags: string): Promise<string> {
  return (await run(["simulate", ...flags.split(" ")])).out.replace(/\s+/g, " ");
}

const healed = "--servers 5 --leader 3 --partition 1,2,3/4,5 --write 2 --heal";
const cutOff = "S4 and S5 stay LOOKING: they cannot reach the leader, S3. They serve no clients.";
const wereCutOff = "S4 and S5 stayed LOOKING: they could not reach the leader, S3.";

test("a minority that is cut off gets one note, although the network heals later", async () => {
  const text = await print(healed);
  expect(text).toContain(`Step 1 Why 10 s later? S4 and S5 timed out waiting for S3 (syncLimit). ${wereCutOff}`);
  expect(text.match(/stay(ed)? LOOKING/g)).toHaveLength(1);
  expect(await print(`${healed} --lang zh-CN`)).toMatch(/第 1 步 为什么[^第]*S4、S5 当时处于 LOOKING：/);
});

test("the slide names the step in which a minority is cut off", async () => {
  expect(await print(`${healed} -f svg`)).toContain(`Step 1: ${wereCutOff}`);
});

test("a table of one step says who is still cut off", async () => {
  expect(await print(`${healed} --step 2`)).toContain(cutOff);
  expect(await print(`${healed} --step 3`)).not.toContain("stay LOOKING");
});

test("a server that is cut off again gets another note", async () => {
  const text = await print(`${healed} --partition 1,2,3,4/5`);
  expect(text).toMatch(/Step 4 S5 stays LOOKING: it cannot reach the leader, S3\. It serves no clients\./);
});

sampleEach([
  "--servers 5 --start 1,2",
  "--servers 5 --start 1,2,3,4,5",
  "--servers 3 --leader 3 --fail 1,2 --write 1",
  "--servers 4 --leader 4 --partition 1,2/3,4",
  "--servers 4 --leader 4 --partition 1,2/3,4 --heal",
])("%s has no note on servers that wait for a quorum", async (flags) => {
  expect(await print(flags)).not.toMatch(/stay(s|ed)? LOOKING/);
});

test("later steps neither move nor remove a note on servers that stay LOOKING", async () => {
  const splits = ["1,2,3/4,5", "1,2/3,4,5", "1/2,3,4,5", "1,2/3,4/5"].map((sides) => `--partition ${sides}`);
  const steps = fc.array(fc.constantFrom(...splits, "--write 1", "--heal"), { minLength: 1, maxLength: 3 });
  const notesOf = async (flags: readonly string[]) => {
    const text = await print(`--servers 5 --leader 3 --full --partition 1,2,4/3,5 ${flags.join(" ")}`);
    const byStep = text.split(/(?=Step \d )/).slice(1);
    const stuck = /(?:S\d(?:, | and )?)+(?= stay(?:s|ed)? LOOKING)/g;
    return byStep.flatMap((notes) => notes.match(stuck)?.map((sids) => notes.slice(0, 7) + sids) ?? []);
  };
  const property = fc.property(steps, async (flags) => {
    const notes = await notesOf(flags);
    expect(notes[0]).toBe("Step 1 S3 and S5");
    expect((await notesOf([...flags, "--heal"])).slice(0, notes.length)).toEqual(notes);
  });
  await fc.assert(property, { seed: 1, ...sampleRuns(15) });
});

test("the wait for the first leader is told if the run ends with it", async () => {
  expect(await print("--protocol curator --servers 3 --start 1+2+3")).toMatch(/No leader for \d+ ms\./);
});

test("Curator's gap at start-up is not told after a later crash", async () => {
  expect(await print("--protocol curator --servers 4 --start 1,2,3,4 --fail 3")).not.toContain("No leader");
});

test("a gap names its step if other steps follow", async () => {
  const start = "--protocol curator --servers 4 --start 1,2,3,4 --fail 1";
  expect(await print(start)).toMatch(/No leader for [\d,]+ ms\./);
  expect(await print(`${start} --fail 3`)).toMatch(/No leader for [\d,]+ ms after "S1 fails"\./);
});
