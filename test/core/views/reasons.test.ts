/** Tests that all views of a run give the same reasons. */
import { expect, test } from "vitest";
import { run, runIn } from "../../cli/fake-io.ts";
import { logsFolder } from "../../real-ensembles/logs/support/recordings.ts";
import { sampleEach } from "../../support/tiers.ts";

async function print(command: string, scenario?: object): Promise<string> {
  const args = command.split(" ");
  const { out } = await (scenario ? run([...args, "-"], { stdin: JSON.stringify(scenario) }) : run(args));
  return out.replace(/\s+/g, " ");
}

const views = ["simulate", "simulate --messages", "explain", "explain --full"];

test.each(views)("%s says that a cut-off follower cannot reach the leader", async (view) => {
  const text = await print(view, { servers: 5, leader: 5, steps: [{ cut: [{ between: [5, 1] }] }] });
  expect(text).toContain("S1 stays LOOKING: it cannot reach the leader, S5.");
  expect(text).not.toMatch(/not a quorum|but a quorum is/);
});

test.each(views)("%s prints the weights", async (view) => {
  const servers = [7, 1, 1].map((weight, at) => ({ sid: at + 1, group: 1, weight }));
  expect(await print(view, { servers, leader: 3, steps: [{ fail: [1] }] })).toContain("S1 has weight 7");
});

test("an observer's vote is never the best vote", async () => {
  const flags = "--servers 4 --observers 4 --leader 3 --zxid 5 --fail 2,3";
  expect(JSON.parse(await print(`explain ${flags} --json`)).answer.best.vote.leader).toBe(1);
  expect(await print(`simulate ${flags} --messages`)).not.toContain("the vote (3, 5) for S3 has");
});

test("with groups, the short, the brief and the full explanation name the same voters", async () => {
  expect(await print("explain hierarchical-groups")).toMatch(/^S5 leads: S1 to S6 vote/);
  expect(await print("explain hierarchical-groups --brief")).toMatch(/^S5 leads: S1 to S6 vote/);
  expect(await print("explain hierarchical-groups --full")).toMatch(/^S5 leads: S1 to S6 vote/);
});

sampleEach([...views, "simulate --phases", "simulate --step 1"])(
  "%s keeps a zxid that was typed as 8",
  async (view) => {
    const text = await print(`${view} --servers 3 --leader 3 --zxid 8 --epoch 1 --fail 3`);
    expect(text).toContain("(2, 8)");
    expect(text).not.toContain("0:8");
  },
);

test.each(["simulate", "explain"])("%s keeps a zxid that was typed as 1:8, and defines it", async (view) => {
  const text = await print(`${view} --servers 3 --leader 3 --zxid 1:8 --fail 3`);
  expect(text).toContain("(2, 1:8)");
  expect(text).toContain("The zxid 1:8 is write 8 of epoch 1");
});

test("the zxids are not called 0 if they were 0 only in the first election", async () => {
  const { out: trace } = await runIn(logsFolder, ["trace", "3.5.8-seq3-leader-killed", "--all", "--json"]);
  expect((await run(["table"], { stdin: trace })).out).toContain("because the zxids were equal");
});
