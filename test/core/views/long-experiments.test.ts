/** Tests that the table of a long experiment shows its changes of leader, and that its notes fit its rows. */
import { expect, test } from "vitest";
import { createSeededRandom } from "../../../src/core/simulation/seeded-random.ts";
import { run } from "../../cli/fake-io.ts";
import { sample, slowTest } from "../../support/tiers.ts";

async function print(flags: string, command = "simulate"): Promise<string> {
  const { code, out, err } = await run([command, ...flags.split(" ")]);
  expect(code, err).toBe(0);
  return out;
}

const unwrap = (text: string) => text.replace(/\s+/g, " ");

function listHiddenSteps(text: string): number[] {
  return [...text.matchAll(/steps (\d+) to (\d+) are (?:hidden|not shown)/g)].flatMap(([, from, to]) =>
    Array.from({ length: Number(to) - Number(from) + 1 }, (_, at) => Number(from) + at),
  );
}

const tutorial = "--start 1,2,3,4,5 --stop leader --start leader --stop all --start 5,4,3,2,1";

test("a long table keeps the steps that stop the leader, and hides late joins", async () => {
  const text = await print(`${tutorial} --stop leader`);
  expect(text).toMatch(/^ 6\. S3 fails: S5 wins/m);
  expect(text).toMatch(/^ 8\. S1-S5 fail/m);
  expect(listHiddenSteps(text)).toEqual(expect.arrayContaining([4, 5]));
});

function longExperiment(seed: number): string {
  const next = createSeededRandom(seed);
  const parts = [
    "--stop leader --start leader",
    "--stop follower --write 1 --start follower",
    "--stop leader --write 1 --wipe leader --start leader",
    "--partition leader --heal",
    "--stop all --start 5,4,3,2,1",
  ];
  const chosen = Array.from({ length: 4 }, () => parts[Math.floor(next() * parts.length)]);
  return `--start 1,2,3,4,5 ${chosen.join(" ")}`;
}

const experiments = Array.from({ length: 20 }, (_, at) => longExperiment(at + 1));

test.each(sample(experiments, 1))("no note cites a hidden step: %s", async (flags) => {
  for (const format of ["table", "svg"]) {
    const text = await print(`${flags} -f ${format}`);
    const hidden = listHiddenSteps(text);
    const cited = [...text.matchAll(/Step (\d+)/g)].map(([, step]) => Number(step));
    expect(cited.filter((step) => hidden.includes(step))).toEqual([]);
    if (format === "svg") expect(hidden).not.toEqual([]);
    else expect(unwrap(text).match(/change[sd]? nothing/g)?.length ?? 0).toBeLessThanOrEqual(1);
  }
});

test("a write that is deleted in a hidden step is still reported", async () => {
  const text = await print(
    "--start 1,2,3 --write 1 --stop 3 --write 1 --stop all --wipe 1 --start 1,3,2 --write 1 --stop follower --start follower",
  );
  expect(listHiddenSteps(text)).toContain(11);
  expect(text).toMatch(/^S2 deleted the write with zxid 1:2\./m);
});

slowTest("a step and its first round share a row only if that saves a line", async () => {
  expect(await print(tutorial)).toMatch(/^ 1\. S1 starts +LOOKING .*\n {3}round 1 +\(1, 0\)/m);
  expect(await print(`${tutorial} --lang zh`)).toMatch(/^ 1\. S1 启动 +LOOKING .*\n {3}第 1 轮交换 +\(1, 0\)/m);
  const wide = await print(
    "--start 1,2,3 --stop leader --start leader --stop leader --start leader --stop leader --start leader --write 1",
  );
  expect(wide).toMatch(/^ 1\. S1 starts, round 1 +\(1, 0\)/m);
});

slowTest("a note says why a restarted server first adopts a worse vote", async () => {
  const flags = "--servers 3 --stop follower --stop leader --start all";
  expect(unwrap(await print(flags))).toContain(
    "Why not S3 at once? Its vote was still from an older election, so it did not count for S1 until S3 had caught up.",
  );
  expect(await print(`${flags} --lang zh`)).toContain("为什么不直接投给 S3？");
  expect(await print("--servers 3 --stop all --start all")).not.toContain("older election");
});

test("a server that is late twice gets one note", async () => {
  const text = unwrap(await print("--start 1,2,3 --write 1 --stop all --start 1,2,3"));
  expect(text.match(/changes nothing/g)).toHaveLength(1);
  expect(text).toContain("Step 8 Why not S3, whose sid is higher?");
});

test("explain says why the leader survives each failure of a follower, until it does not", async () => {
  const text = unwrap(await print("--servers 5 --leader 3 --fail 1 --fail 2 --fail 4", "explain"));
  expect(text).toContain("S1 fails. S3 still has a quorum (4 of 5), so it stays the leader.");
  expect(text).toContain("S2 fails. S3 still has a quorum (3 of 5), so it stays the leader.");
  expect(text.match(/still has a quorum/g)).toHaveLength(2);
});

test("explain does not count the quorum again if only an observer fails", async () => {
  const cluster = "--servers 4 --observers 4 --leader 3";
  expect(await print(`${cluster} --fail 4`, "explain")).not.toContain("still has a quorum");
  expect(await print(`${cluster} --fail 1`, "explain")).toContain("still has a quorum (2 of 3)");
});

slowTest("a server that catches up in a hidden step gets no note", async () => {
  const restart = "--stop leader --start all ";
  const flags = `--servers 3 ${restart.repeat(2)}--partition 1 --write 2 --heal ${restart.repeat(7)}--stop leader`;
  const text = await print(flags);
  expect(listHiddenSteps(text)).toContain(8);
  expect(text).not.toContain("S1 lacked");
  expect(await print(`${flags} --step 8`, "explain")).toContain("S1 lacked");
});
