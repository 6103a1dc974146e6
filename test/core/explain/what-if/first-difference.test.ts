import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";

test("a cut is compared with the same cut, although the change removes the step before it", async () => {
  const cut = [1, 2, 3, 4].map((to) => ({ from: 5, to }));
  const files = { "w.json": JSON.stringify({ servers: 5, leader: 5, steps: [{ fail: [1] }, { cut }] }) };
  const { out } = await run(["explain", "w.json", "--what-if", "1.up"], { files });
  expect(out).toContain("The runs first differ in round 1 of step 2.");
});

async function compare(flags: string): Promise<string> {
  return (await run(["explain", ...flags.split(" ")])).out.replace(/\s+/g, " ");
}

sampleEach([
  // The change adds a first step, and removes the second.
  ["--leader 2 --fail 2 --fail 3 --what-if 3.down", /round 1 of step 1\..* S3 voted for itself.* run, S3 was down\./],
  // The added step is the one that it replaces.
  ["--leader 2 --fail 2 --write 1 --what-if 2.down", /The runs do not differ/],
  ["--leader 2 --write 1 --fail 2 --what-if 2.down", /round 1 of a step that the change adds\. .* S1 cast no vote\./],
  // The change removes several steps in a row.
  ["--leader 2 --fail 1 --wipe 1 --start 1 --fail 2 --what-if 1.up", /round 1 of step 3\..* run, S1 cast no vote\./],
])("with %s, the same steps are compared", async (flags, difference) => {
  expect(await compare(`--servers 3 ${flags}`)).toMatch(difference);
});

test.each([
  [
    "--leader 3 --fail 3 --fail 2 --what-if 3.up",
    "If S3 had not failed, S3 would lead. Without this change, there is no leader.",
  ],
  ["--start 1,2 --what-if 3.up", "If S3 had been up all along, S3 would lead. Without this change, S2 leads."],
  ["--leader 3 --fail 1 --what-if 1.up --lang zh", "假如当初 S1 没有宕机，Leader 仍然会是 S3。"],
])("the answer to %s is a hypothesis", async (flags, answer) => {
  expect(await compare(`--servers 3 ${flags}`)).toContain(answer);
});
