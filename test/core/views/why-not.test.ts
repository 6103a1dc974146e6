/** The text of `--why-not`. `tense.test.ts` runs its "would" sentences. */
import { expect, test } from "vitest";
import { plainStyle } from "../../../src/core/render/style.ts";
import { explain } from "../../../src/wiring/explain.ts";
import { run } from "../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { scenario } from "../explain/what-if/run.ts";

/** Without the command. */
async function ask(flags: string): Promise<string> {
  const { out } = await run(["explain", ...flags.split(" ")]);
  return out
    .replace(/^ .*--what-if.*/m, "")
    .replace(/\s+/g, " ")
    .trim();
}

const stays = "A working leader is not replaced.";

test("the step of an election is named only if the server failed in another step", async () => {
  expect(await ask("--servers 5 --leader 3 --fail 5 --fail 3 --why-not 5")).toBe(
    "S5 is down: it failed in step 1. S4 was elected without it in step 2. If S5 started now, S4 would stay the leader. S5 would have won if it had not failed.",
  );
  expect(await ask("--servers 3 --leader 3 --write 1 --fail 3 --why-not 3")).toContain(
    "failed in step 2. S2 was elected without it. If",
  );
});

sampleEach([
  [
    "--servers 3 --leader 3 --fail 3 --fail 2 --why-not 3",
    "S3 is down: it was the leader, but failed in step 1. There is no leader: only 1 of 3 voting servers is up (S1), and 2 are needed. If S3 started now, S1 would win. S3 would have stayed the leader if it had not failed.",
  ],
  [
    "--servers 3 --leader 3 --fail 3 --fail 2 --why-not 3 --lang zh-CN",
    /^S3 不在线：它曾是 Leader，但在第 1 步宕机。没有 Leader.*如果现在启动 S3，S1 会当选。 假如当初 S3 没有宕机，S3 本来会继续担任 Leader。$/,
  ],
  [
    "--servers 3 --leader 3 --fail 3 --restart 3 --why-not 3",
    `S3 was the leader, but failed in step 1. It came back only after S2 was elected in step 1. ${stays} S3 would have stayed the leader if it had not failed.`,
  ],
  [
    "--servers 3 --leader 3 --fail 3 --restart 3 --fail 3 --why-not 3",
    /^S3 was the leader, but failed in step 1\. It came back only after .* S3 is down: it failed in step 3\. If S3/,
  ],
  [
    "--servers 3 --start 1,2,3 --why-not 3",
    `S3 started only after S2 was elected in step 2. ${stays} S3 would have won if the start order had been "S1, then S2 and S3 together".`,
  ],
  [
    "--servers 3 --start 3,2,1 --why-not 1",
    /^S1 started only after S3 was elected in step 2\. Its vote was also worse: same zxid, lower sid \(1 < 3\)\./,
  ],
  [
    "--servers 3 --start 1,2 --why-not 3",
    /^S3 is not running: it has been down from the start\. S2 was elected without it in step 2\./,
  ],
  // S3 has data, so it has run before.
  ["--zxid 4,6,9 --down 3 --why-not 3", /^S3 is not running: it has been down from the start\./],
  ["--zxid 4,6,9 --down 3 --why-not 3 --lang zh-CN", /^S3 没有运行：它从一开始就不在线。/],
  [
    "--servers 3 --start 1,2,3 --fail 2 --why-not 1",
    /lower zxid \(0 < 1:0\)\. S3 got zxid 1:0 from a snapshot when it joined S2 in step 3\. That is the start of epoch 1, not a write\. S1 would/,
  ],
  [
    "--servers 3 --leader 3 --partition 3/1,2 --heal --why-not 3",
    `S3 was the leader, but was cut off in step 1. Its side of the network had only 1 of 3 votes when S2 was elected. S3 now follows S2. ${stays}`,
  ],
  [
    "--servers 5 --leader 5 --partition 4,5/1,2,3 --why-not 5",
    /^S5 was the leader, but was cut off in step 1\. .* If the network healed now, S3 would stay the leader\.$/,
  ],
  [
    "--servers 5 --leader 5 --partition 4,5/1,2,3 --why-not 4",
    /^S4 was cut off when S3 was elected: its side .* If the network healed now, S3 would stay the leader\./,
  ],
  // S3 led earlier, but was a follower when it was paused.
  ["--servers 5 --leader 3 --fail 3 --start 3 --pause 3 --fail 5 --why-not 3", /^S3 was paused when S4 was elected/],
  [
    "--servers 3 --leader 3 --fail 1 --pause 3 --why-not 3",
    /^S3 was the leader, but was paused in step 2\. There is no leader\..* If S3 continued now, S3 would win\./,
  ],
  [
    "--servers 3 --leader 3 --pause 3 --why-not 3",
    "S3 was the leader, but was paused in step 1. S2 was elected without it. If S3 continued now, S2 would stay the leader.",
  ],
  ["--servers 3 --leader 3 --pause 3 --resume 3 --why-not 3", /without it\. S3 now follows S2\. A working leader/],
  [
    "--servers 3 --leader 3 --pause 3 --resume 3 --pause 3 --why-not 3",
    /without it\. If S3 continued now, S2 would stay/,
  ],
  ["--servers 3 --leader 3 --fail 1,2 --fail 3 --why-not 3", /^S3 is down: it failed in step 2\. There is no leader/],
  // Starting S1 would elect S1.
  ["--zxid 9,5,1 --down 1,3 --why-not 2", /are needed\. If S3 started now, S2 would win\./],
  [
    "--servers 3 --leader 3 --why-not 1",
    "S1 had no election to win: S3 has led from the start, and a working leader is not replaced.",
  ],
  [
    "--servers 3 --leader 1 --pause 2 --fail 1 --why-not 3",
    "There is no leader. S3 stays LOOKING: too few voters are running (1 of 3). S2 is paused, and cannot vote. If S1 started now, S3 would win.",
  ],
  ["--servers 3 --leader 1 --pause 2 --fail 1 --why-not 2", /^S2 is paused, and cannot vote\. There is no leader\./],
  [
    "--servers 3 --leader 3 --fail 1 --fail 2 --why-not 3",
    /^S3 was the leader, but lost its majority in step 2\. .* S3 would have stayed the leader if S\d had not failed\.$/,
  ],
  ["--servers 4 --partition 1,2/3,4 --why-not 1", /only 2 of 4 votes\. If the network healed now, S4 would win\.$/],
  ["--servers 4 --partition 1,2/3,4 --why-not 3", /^There is no leader\. S3 and S4 stay LOOKING/],
  // S2 led until step 4, and would have won another election.
  [
    "--servers 3 --start 1,2,3 --partition 2/1,3 --heal --fail 2,3 --why-not 2",
    /S2 would have won if it had not failed\.$/,
  ],
  ["--servers 3 --leader 2 --fail 3 --fail 2 --partition 1/2,3 --why-not 1", /If S2 started now, there would still/],
  [
    "--zxid 9,9,5 --leader 2 --fail 2 --pause 1 --start 2 --partition 2/1,3 --why-not 1",
    /If S1 continued now, S3 would/,
  ],
  ["--servers 5 --start 1 --why-not 1", /are needed\. If S2 started now, there would still be no leader\.$/],
  [
    "--servers 4 --observers 4 --why-not 4",
    /^S4 did not win\. An observer has no vote.* if it had been a participant\.$/,
  ],
  // The search needs four changes.
  ["rolling-restart --why-not 2", "S2 lost to S4 in round 2 of step 9: same zxid, lower sid (2 < 4)."],
  ["--zxid 8,8,9 --start 1,3,2 --why-not 2", /then S3"\. But 1 unacknowledged write would have been lost\.$/],
  [
    "--servers 3 --leader 3 --fail 1 --write 2 --fail 2,3 --wipe 2 --start 1 --why-not 2",
    /If S2 started now, S\d would win\. But 2 acknowledged writes would be lost\./,
  ],
])("explain %s", async (flags, answer) => {
  const text = await ask(flags);
  if (typeof answer === "string") expect(text).toBe(answer);
  else expect(text).toMatch(answer);
});

sampleEach([
  ["--servers 3 --start 1,2,3", "had run without a crash (as in the original run), S2 would still lead"],
  ["--servers 3 --start 1,2,3 --fail 3", "had not failed,"],
  ["--zxid 9,8,10 --fail 3", "had not failed,"],
  ["--zxid 1,1,9 --start 1 --wipe 3 --start 3", "had not failed,"],
  ["--servers 3 --start 1,2", "had been up all along,"],
  ["--servers 3 --leader 2 --start 3", "had been up all along,"],
])("after %s, --what-if 3.up says that S3 %s", async (flags, condition) => {
  expect(await ask(`${flags} --what-if 3.up`)).toContain(`If S3 ${condition}`);
});

test("for real logs, the answer says when the server went down", async () => {
  const trace = (await run(["simulate", "five-server-restart", "--json"])).out
    .replace('"source":"simulation"', '"source":"log"')
    .replace(/^.*"type":"step".*\n/m, "")
    .replaceAll('"t":0,', '"t":0,"at":"2024-05-01 09:53:45,100",');
  const { out } = await run(["explain", "--why-not", "3"], { stdin: trace });
  expect(out).toMatch(/^S3 was down: it went down at 09:53:45\.\n/);
});

const tools = { style: () => plainStyle("en", 80), argumentsFor: () => [] };

test("the answer for a live screen has the change, but no command", async () => {
  const { text } = await explain(
    { kind: "cluster", cluster: scenario("five-server-restart") },
    { format: "text", whyNot: 4 },
    { ...tools, isLive: true },
  );
  expect(text).toMatch(/\nS4 would have won if it had started with zxid 8 instead of 7\.\n$/);
});

slowTest("the text skips the changes that it would not tell, and the JSON still finds them", async () => {
  const countSimulations = async (format: "text" | "json") => {
    let count = 0;
    const { text } = await explain(
      { kind: "cluster", cluster: scenario("rolling-restart") },
      { format, whyNot: 2 },
      { ...tools, reportSimulation: () => count++ },
    );
    return { count, text };
  };
  const [short, deep] = [await countSimulations("text"), await countSimulations("json")];
  expect(short.count).toBeLessThan(deep.count / 2);
  expect(JSON.parse(deep.text).whyNot.smallest.changes).toHaveLength(4);
});

test.each(["--fail 6", "--pause 6"])("after %s, that server has no vote on its side of the network", async (step) => {
  const text = await ask(`--servers 6 --leader 6 ${step} --partition 1,2,3/4,5,6`);
  expect(text).toContain("S1, S2, S3 their side of the network has only 3 of 6 votes");
  expect(text).toContain("S4, S5 their side of the network has only 2 of 6 votes");
});
