/** Tests that the text of `compare` sets only comparable figures side by side. */
import { expect, test } from "vitest";
import type { ComparisonDocument } from "../../../src/other-systems/compare/json.ts";
import { run } from "../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";

async function compare(flags: string): Promise<string> {
  const { code, out, err } = await run(["compare", ...flags.split(" ")]);
  expect(code, err).toBe(0);
  return out.replace(/\s+/g, " ");
}

const followerFails = "--servers 5 --fail follower --protocols elasticsearch,raft";

slowTest("the first election is not shown as the cost of a follower's failure", async () => {
  for (const flags of [followerFails, `${followerFails} --runs 5`]) {
    expect(await compare(flags)).not.toMatch(/3003|│ no leader|without a leader/);
  }
  expect(await compare(`${followerFails} --runs 5`)).toMatch(/ms without service .* 0 │ 5 │/);
});

test.each(["--pause 1", "--partition 1/2,3"])('"no leader" is hidden if %s follows the start', async (step) => {
  expect(await compare(`--start 1,2,3 --then ${step} --protocols raft`)).not.toContain("│ no leader");
});

test("an outage that only a later step ends gets no histogram", async () => {
  const text = await compare("--servers 3 --fail 1,2 --restart 1 --protocols raft --runs 5");
  expect(text).toContain("│ raft │ to step 3 │");
  expect(text).not.toContain("without service");
});

test("the JSON and the CSV still include the first election", async () => {
  const { rows }: ComparisonDocument = JSON.parse(await compare(`${followerFails} --json`));
  expect(rows.find(({ protocol }) => protocol === "elasticsearch")?.withoutLeaderMs).toBe(3003);
  expect(await compare(`${followerFails} -f csv`)).toContain(",3003,");
});

test("each number of the CSV is under the name that it has in the JSON", async () => {
  const flags = "five-server-restart --protocols zookeeper --runs 2";
  const [row] = JSON.parse(await compare(`${flags} --json`)).rows;
  const withoutSentences = (await compare(`${flags} -f csv`)).replace(/"[^"]*"/g, "");
  const [names = [], cells = []] = withoutSentences.split(" ").map((line) => line.split(","));
  const cellOf = (name: string) => Number(cells[names.indexOf(name)]);
  expect(row.withoutServiceMs).not.toBe(row.withoutLeaderMs);
  expect(cells).toHaveLength(names.length);
  expect(cellOf("withoutLeaderMs")).toBe(row.withoutLeaderMs);
  expect(cellOf("withoutServiceMs")).toBe(row.withoutServiceMs);
  expect(cellOf("medianWithoutServiceMs")).toBe(row.runs.median.withoutServiceMs);
  expect(cellOf("worstWithoutServiceMs")).toBe(row.runs.worst.withoutServiceMs);
});

test.each(["--servers 5", "--servers 5 --leader 5 --fail 5"])('"no leader" is shown for %s', async (flags) => {
  expect(await compare(`${flags} --protocols elasticsearch,raft`)).toMatch(/no leader.*3003 ms/);
});

slowTest("a step that stops the leader of only some protocols is named", async () => {
  const protocols = "--servers 5 --protocols zookeeper,elasticsearch";
  expect(await compare(`${protocols} --fail 5`)).toContain("Step 2 stops the leader only in zookeeper.");
  expect(await compare(`${protocols} --pause 1`)).toContain("Step 2 stops the leader only in elasticsearch.");
  for (const target of ["leader", "follower", "3"])
    expect(await compare(`${protocols} --fail ${target}`)).not.toContain("only in");
});

test("after starts in turn, the text names the session, and the JSON stays as it was", async () => {
  const flags = "--start 1,2,3 --fail leader --restart leader --protocols zookeeper,curator";
  expect(await compare(flags)).toContain("The curator protocol waits for the failed server's ZooKeeper session");
  const { differences }: ComparisonDocument = JSON.parse(await compare(`${flags} --json`));
  expect(differences.map(({ kind }) => kind)).not.toContain("sessions");
});

sampleEach([
  ["compare --servers 3 --stop leader --stop follower --protocols raft,curator", 1],
  ["simulate --servers 3 --stop leader --protocol etcd", 1],
  ["simulate stop.yaml --protocol curator", 1],
  ["compare --servers 3 --fail leader --protocols raft", 0],
  ["simulate stop.yaml", 0],
])("%s says %i times that stop is a crash", async (command, count) => {
  const files = { "stop.yaml": "servers: 3\nleader: 3\nsteps:\n  - stop: 3\n" };
  const { err } = await run(command.split(" "), { files });
  expect(err.match(/stop is simulated as a crash/g) ?? []).toHaveLength(count);
});

sampleEach([
  ["shutdown", true],
  ["停止", true],
  ["crash", false],
])("the step %s of a file points to Kafka's shut-down: %s", async (word, isNoted) => {
  const stdin = `servers: 3\nleader: 3\nsteps:\n  - ${word}: 3\n`;
  const { code, err } = await run(["simulate", "-", "--protocol", "kafka-controller"], { stdin });
  expect([code, err.includes("use the step shut-down")]).toEqual([0, isNoted]);
});
