/** Tests that sentences about an election stay true when servers fail, return or join after it. */
import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";

async function print(command: string): Promise<string> {
  return (await run(command.split(" "))).out.replace(/\s+/g, " ");
}

const inTurn = "--servers 5 --start 1,2,3,4,5";

sampleEach([
  ["--fail 1,2", [1, 2]],
  ["--partition 1,2/3,4,5", [1, 2]],
  ["--pause 1", [1]],
  ["--fail 4", undefined],
  ["--fail 1 --restart 1", undefined],
])("after %s, the former voters are %o, and only then is the vote in the past", async (steps, formerVoters) => {
  const command = `explain ${inTurn} ${steps} --brief`;
  expect(JSON.parse(await print(`${command} --json`)).answer.formerVoters).toEqual(formerVoters);
  expect(await print(command)).toContain(`S3 leads: S1, S2 and S3 ${formerVoters ? "voted" : "vote"} for it (3 of 5).`);
  expect((await print(`${command} --lang zh`)).includes("曾投给它")).toBe(formerVoters !== undefined);
});

test("a leader no longer has all votes once a voter has failed", async () => {
  expect(await print("explain --servers 3 --start 1+2+3 --fail 1 --brief")).toContain("it got all three votes");
});

sampleEach([
  ["five-server-restart", 4, "S4 lost to S2 in round 2:"],
  ["--servers 3 --start 3,2,1", 2, "S2 lost to S3 in round 2 of step 2:"],
  // The table calls these rounds "next round".
  ["--zxid 8,8,8,7,7 --epoch 1 --leader 3 --fail 4,5 --write 1 --fail 3 --restart 5", 5, "S5 lost to S2 in step 4:"],
  ["--zxid 8,8,7 --epoch 1 --leader 1 --fail 1,2 --restart 1", 3, "S3 lost to S1 in step 2:"],
])("for %s, --why-not %i names a round only if the table has it", async (flags, sid, sentence) => {
  expect(await print(`explain ${flags} --why-not ${sid}`)).toContain(sentence);
});

slowTest("the note on 1:0 names the snapshot, unless the sentence before it does", async () => {
  expect(await print(`explain ${inTurn} --fail 1,2,3`)).toContain(
    "from a snapshot when it joined S3. The zxid 1:0 is the start of epoch 1, not a write. Its leader holds it in memory. step 5",
  );
  expect(await print(`simulate ${inTurn} --fail 1,2,3 --full`)).toContain("a late joiner can get it in a snapshot");
});

test("the vote of a server that was down during the election is not called late", async () => {
  const text = await print("explain --servers 3 --leader 3 --fail 3 --restart 3 --full");
  expect(text).toContain("But S2 is already the leader, so S3's vote changes nothing.");
  expect(text).not.toContain("in time");
});
