import { expect, test } from "vitest";
import type { Row } from "../../../src/other-systems/compare/results.ts";
import { argumentsOf, run } from "../../cli/fake-io.ts";
import { sample, sampleEach, slowTest } from "../../support/tiers.ts";

const print = async (command: string, stdin?: string) =>
  (await run(argumentsOf(`zk-elect ${command}`), stdin === undefined ? {} : { stdin })).out;
const compareRow = async (flags: string): Promise<Row> => JSON.parse(await print(`compare ${flags} --json`)).rows[0];

/** Returns the sentence at the end of the report, and the command below it. */
async function findReplay(flags: string, stdin?: string) {
  const [sentence = "", command = ""] = (await print(`compare ${flags}`, stdin)).trimEnd().split("\n\n").slice(-2);
  return { sentence: sentence.replace(/\s+/g, " "), command: command.trim() };
}

test.each(
  sample([
    "--servers 5 --latency 1-600 --protocols zookeeper",
    "--servers 3 --loss 0.4 --fail leader --protocols zookeeper",
    "--servers 5 --fail leader --protocols raft",
    "--servers 3 --leader 3 --pause 3 --protocols curator",
  ]),
)("each seed in the JSON of %s is the first that gives its result", async (flags) => {
  const seeds = [15, 16, 17, 18, 19, 20];
  const singles = await Promise.all(seeds.map((seed) => compareRow(`${flags} --seed ${seed}`)));
  const findFirst = (isWanted: (row: Row) => boolean) => seeds[singles.findIndex(isWanted)];
  const { runs = expect.fail("no statistics") } = await compareRow(`${flags} --seed 15 --runs 6`);
  const { worst, worstSeeds, leaders } = runs;
  for (const field of ["withoutLeaderMs", "withoutServiceMs", "twoLeadersMs", "messages"] as const) {
    expect(worstSeeds[field], field).toBe(findFirst((row) => row[field] === worst[field]));
  }
  expect(worstSeeds.attempts).toBe(findFirst((row) => row.attempts?.count === worst.attempts));
  for (const { leader, seed } of leaders) expect(seed).toBe(findFirst((row) => row.leader === leader));
});

test("the command shows the run with two leaders, and not the slowest run", async () => {
  const { sentence, command } = await findReplay(
    "--servers 5 --latency 1-600 --protocols zookeeper --seed 15 --runs 6",
  );
  expect(sentence).toBe("In zookeeper, the run with seed 19 has two leaders for the longest time. To see that run:");
  expect((await run(argumentsOf(command))).out).toContain("S4 and S5 were LEADING at the same time for 20 s.");
});

slowTest("the command keeps the protocol, the settings and the roles of the slowest run", async () => {
  const flags = "--servers 5 --fail leader --protocols zookeeper,etcd --set raft.preVote=true --runs 8";
  const { sentence, command } = await findReplay(flags);
  const seed = JSON.parse(await print(`compare ${flags} --json`)).rows[1].runs.worstSeeds.withoutServiceMs;
  expect(sentence).toContain(`In etcd, the run with seed ${seed} has the longest time without service.`);
  expect(command).toContain("--set raft.preVote=true");
  const measured = await compareRow(
    `--servers 5 --fail leader --protocols etcd --set raft.preVote=true --seed ${seed}`,
  );
  const result = (await run([...argumentsOf(command), "--json"])).out.trimEnd().split("\n").at(-1) ?? "";
  expect(JSON.parse(result)).toMatchObject({ leader: measured.leader, messages: measured.messages });
});

test("for a piped scenario, the report gives only the options", async () => {
  const { sentence, command } = await findReplay("- --protocols raft --runs 5", "servers: 3");
  expect(sentence).toMatch(/has the longest time without a leader. To see that run, simulate the scenario with these/);
  expect(command).toMatch(/^--protocol raft --seed [1-5]$/);
});

sampleEach(["--protocols zookeeper --runs 5", "--protocols raft --runs 1", "--protocols raft"])(
  "%s has no unusual run, and so no command",
  async (flags) => expect(await print(`compare five-server-restart ${flags}`)).not.toContain("To see that run"),
);
