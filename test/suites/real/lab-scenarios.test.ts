import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { runProgram } from "../../cli/run-program.ts";
import { createTestFolder, environmentWithOnlyJava, LabProcess } from "./lab-process.ts";

interface Line {
  type: string;
  sid: number;
  by?: string;
  leader: number | null;
  vote: { zxid: string };
}

/** A race is hard to repeat, so a failure shows the votes around each line of a kept log that the lab names. */
function describeFailure({ err }: LabProcess): string {
  const excerpts = [...err.matchAll(/^(\/.*\/zookeeper\.log):(\d+):/gm)].flatMap(([, file = "", line]) => {
    const lines = readFileSync(file, "utf8").split("\n", Number(line) + 10);
    const election = lines.filter((text) => /Notification|New election|Peer state/.test(text)).slice(-25);
    return [file, ...election.map((text) => text.replace(/\[myid.*@\d+\] - |, message format.*/g, ""))];
  });
  return [err, ...excerpts].join("\n");
}

/**
 * Runs a scenario, and checks its leader and the zxid in each server's first vote. On a busy machine another server
 * may win. The lab must then say so, and still exit with 0.
 */
async function checkScenario(line: string, leader: number, firstVotes: Record<number, string>): Promise<void> {
  const lab = new LabProcess(`${line} --json`);
  expect(await lab.ended, describeFailure(lab)).toBe(0);
  const trace = lab.out
    .trim()
    .split("\n")
    .map((text): Line => JSON.parse(text));
  expect(trace[0]).toMatchObject({ type: "trace", source: "log" });
  const votes = trace.filter(({ type, by }) => type === "vote" && by === "initial").reverse();
  expect(Object.fromEntries(votes.map(({ sid, vote }) => [sid, vote.zxid])), lab.err).toEqual(firstVotes);
  const real = trace.at(-1)?.leader;
  const comparison = real === leader ? "as in the simulation" : `but in the simulation S${leader} does`;
  expect(lab.err).toContain(`On the real servers S${real} leads, ${comparison}.`);
  expect(lab.leftovers()).toEqual({ processes: [], files: [] });
}

const [z7, z8, z9] = ["0x100000007", "0x100000008", "0x100000009"];

test.each<[string, number, Record<number, string>]>([
  ["five-server-restart", 2, { 1: z8, 2: z8, 4: z7 }],
  ["five-server-cold-start", 3, { 1: "0x0", 2: "0x0", 3: "0x0", 4: "0x0", 5: "0x0" }],
  ["five-server-zxid-wins", 3, { 3: z9, 4: z8, 5: z8 }],
  ["partition", 5, { 1: z9, 2: z9, 3: z8, 4: z8, 5: z8 }],
  ["paused-leader", 4, { 1: z8, 2: z8, 3: z8, 4: z8, 5: z8 }],
])("real servers vote with the zxids of %s, and agree with the model", (name, leader, firstVotes) =>
  checkScenario(`${name} --keep ${join(createTestFolder(), "kept")}`, leader, firstVotes),
);

test("two labs run at once", async () => {
  await Promise.all([
    checkScenario("epoch-beats-zxid", 2, { 2: "0x200000001", 3: "0x1000003b6" }),
    checkScenario("three-server-leader-fails", 1, { 1: "0x10000007b", 3: "0x10000007a" }),
  ]);
});

test("each write takes one zxid, a wiped server restarts empty, and --keep leaves logs that trace reads", async () => {
  const folder = createTestFolder();
  const [file, kept] = [join(folder, "scenario.json"), join(folder, "kept")];
  const servers = [1, 2, 3].map((sid) => ({ sid, zxid: "4:5" }));
  const steps = [{ write: 3 }, { fail: [1, 2] }, { wipe: [1] }, { wait: 100 }, { restart: [1, 2] }];
  writeFileSync(file, JSON.stringify({ servers, leader: 2, steps }));
  await checkScenario(`${file} --keep ${kept}`, 3, { 1: "0x0", 2: "0x400000008", 3: "0x400000008" });
  expect(readFileSync(join(kept, "server-1/zoo.cfg"), "utf8")).toContain("tickTime=500");
  expect(await runProgram(["trace", kept, "--replay"])).toMatchObject({
    code: 0,
    out: expect.stringContaining("The logs agree with the election algorithm"),
  });
});

test("logs that contradict the election algorithm give exit code 1, even with --quiet", async () => {
  // S1's log now claims that S1 starts with the newest data, so S1 must not adopt the vote of S2.
  const falsify = "/myid:1.*(New election|n.leader:1,)/ s/zxid([=:])0x5/zxid\\10x9/";
  const lab = new LabProcess("--servers 2 --zxid 5,7 --quiet", environmentWithOnlyJava(falsify));
  expect(await lab.ended, lab.err).toBe(1);
  expect(lab.out).toMatch(/^server-1\/zookeeper\.log:\d+: /m);
  expect(lab.err).toContain("The real logs contradict zk-elect's model of the election.");
});

test("steps that cause no election print no election table, because the only election is not part of the scenario", async () => {
  const lab = new LabProcess("--servers 2 --observers 2 --leader 1 --write 1 --fail 2");
  expect(await lab.ended, lab.err).toBe(0);
  expect(lab.out).toMatch(/^The steps caused no election\..*\nOn the real servers S1 leads, as in the simulation\.\n/);
});

test("a light server becomes the initial leader, although a heavy one is a quorum by itself", async () => {
  const file = join(createTestFolder(), "scenario.json");
  const servers = [3, 1].map((weight, index) => ({ sid: index + 1, group: 1, weight }));
  writeFileSync(file, JSON.stringify({ servers, leader: 2, steps: [{ write: 1 }] }));
  const lab = new LabProcess(file);
  expect(await lab.ended, lab.err).toBe(0);
  expect(lab.out).toContain("On the real servers S2 leads, as in the simulation.");
});

test("the leader stops and starts again, and then follows its successor", async () => {
  const lab = new LabProcess("--start 1,2,3,4,5 --stop leader --start leader --json");
  expect(await lab.ended, describeFailure(lab)).toBe(0);
  expect(lab.err).toContain("On the real servers S5 leads, as in the simulation.");
  const { servers } = JSON.parse(lab.out.trim().split("\n").at(-1) ?? "");
  expect(servers).toContainEqual(expect.objectContaining({ sid: 3, state: "FOLLOWING" }));
  expect(lab.leftovers()).toEqual({ processes: [], files: [] });
});
