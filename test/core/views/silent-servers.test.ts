/**
 * Tests what the election table and the explanation say about servers in real logs that have gone silent, and about why
 * an election began.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sampleEach } from "../../support/tiers.ts";

const logs = join(import.meta.dirname, "../../../fixtures/logs");

async function renderTableAndExplanation(trace: string): Promise<string> {
  const [electionTable, explanation] = [
    await run(["table", "-"], { stdin: trace }),
    await run(["explain", "-"], { stdin: trace }),
  ];
  return `${electionTable.out} ${explanation.out}`.replace(/\s+/g, " ");
}

async function renderRecording(folder: string, ...options: string[]): Promise<string> {
  const names = readdirSync(join(logs, folder)).filter((name) => name.endsWith(".log"));
  const files = Object.fromEntries(names.map((name) => [name, readFileSync(join(logs, folder, name), "utf8")]));
  return renderTableAndExplanation((await run(["trace", ...names, ...options, "--json"], { files })).out);
}

sampleEach([
  ["paused-leader", "Leader S3 falls silent: S2 becomes the leader.", "S3 silent: the other servers"],
  [
    "deposed-leader",
    "Leader S3 falls silent: S2 becomes the leader.",
    "S1 and S2 time out waiting for S3 (syncLimit)",
    "S3 silent: the other servers",
  ],
  ["leader-crash", "Leader S3 goes down: S5 becomes the leader.", "Leader S3 goes down.", "S3 down"],
  ["removed-member", "Leader S2 goes down: there is no leader.", "S2 down"],
])("the cause of the election and the absent servers are reported for %s", async (folder, ...texts) => {
  const output = await renderRecording(folder);
  for (const text of texts) expect(output).toContain(text);
});

const vote = { leader: 3, zxid: "0x100000002", peerEpoch: 1 };

/** Builds a trace of three servers in which the leader S3 loses its followers S1 and S2 at 0 ms. */
function frozenMajority(...later: readonly object[]): string {
  const servers = [1, 2, 3].map((sid) => {
    const state = sid === 3 ? "LEADING" : "FOLLOWING";
    return { sid, zxid: "0x100000002", epoch: 1, electionEpoch: 1, role: "participant", state, inferred: [] };
  });
  const looks = { t: 0, sid: 3, electionEpoch: 2 };
  const lines = [
    { type: "trace", version: 1, source: "log", protocol: "zookeeper", cluster: { leader: 3, servers } },
    { type: "state", ...looks, from: "LEADING", to: "LOOKING", reason: "quorum-lost" },
    { type: "vote", ...looks, round: 1, vote, was: null, by: "initial" },
    { type: "tally", ...looks, vote, supporters: [3], quorum: false },
    ...later,
    {
      ...{ type: "result", leader: null, electionEpoch: 2, rounds: 1, notifications: 0, t: 5000 },
      servers: servers.map(({ sid, state }) => ({
        ...{ sid, state: sid === 3 ? "LOOKING" : state, leader: 3 },
        ...{ zxid: "0x100000002", peerEpoch: 1, electionEpoch: 2, currentEpoch: 1 },
      })),
    },
  ];
  return lines.map((line) => `${JSON.stringify(line)}\n`).join("");
}

test("followers that never react to the loss of their leader are described as silent", async () => {
  const output = await renderTableAndExplanation(frozenMajority());
  expect(output).toContain("Leader S3 loses its majority: there is no leader.");
  expect(output).toContain("S1 and S2 are frozen or cut off");
  expect(output).toContain("1 of 3 votes is not a quorum");
  expect(output).toContain("S1, S2 silent: the other servers received nothing from them");
});

test("a server that votes seconds later gets its own row, and the delay is part of the outage", async () => {
  const ofServer = (sid: number, t: number) => ({ sid, t, electionEpoch: 2 });
  const quorum = { vote, supporters: [1, 3] };
  const trace = frozenMajority(
    { type: "state", ...ofServer(1, 4000), from: "FOLLOWING", to: "LOOKING", reason: "leader-lost" },
    { type: "vote", ...ofServer(1, 4000), round: 1, vote: { ...vote, leader: 1 }, was: null, by: "initial" },
    { type: "vote", ...ofServer(1, 4010), round: 2, vote, was: { ...vote, leader: 1 }, by: "sid" },
    { type: "tally", ...ofServer(3, 4020), ...quorum, quorum: true },
    { type: "decide", ...ofServer(1, 4220), ...quorum, leader: 3, via: "quorum", round: 2 },
    { type: "state", ...ofServer(1, 4220), from: "LOOKING", to: "FOLLOWING", reason: "elected" },
    { type: "decide", ...ofServer(3, 4220), ...quorum, leader: 3, via: "quorum", round: 1 },
    { type: "state", ...ofServer(3, 4220), from: "LOOKING", to: "LEADING", reason: "elected" },
    { type: "phase", t: 4300, sid: 3, phase: "broadcast", detail: { leader: 3, epoch: 2 } },
  );
  const output = await renderTableAndExplanation(trace);
  expect(output).toMatch(
    /silent silent \(3, 2\) S3: 1 .*\(1, 2\) silent \(3, 2\) 1 each .*\*\(3, 2\) silent \(3, 2\) S3: 2/,
  );
  expect(output).toContain("Clients could not write for at least 4,300 ms.");
});

test("servers that start one after another get one row each", async () => {
  const output = await renderRecording("cold-start-sequential");
  expect(output).toMatch(/\(1, 0\) off off off off S1: 1 .*\(1, 0\) \(2, 0\) off off off 1 each /);
  expect(output).toMatch(/\(2, 0\) \(2, 0\) \(3, 0\) off off S2: 2, S3: 1 /);
});

test("a follower that becomes LOOKING at once is not described as frozen", async () => {
  const looks = {
    type: "state",
    t: 20,
    sid: 2,
    electionEpoch: 2,
    from: "FOLLOWING",
    to: "LOOKING",
    reason: "leader-lost",
  };
  expect(await renderTableAndExplanation(frozenMajority(looks))).toContain("S1 is frozen or cut off");
});

test("a part of the logs without an election shows the existing leader, and no server as down", async () => {
  const output = await renderRecording("follower-restarts", "--election", "3");
  expect(output).toContain("S3 is already the leader when this part of the logs starts");
  expect(output).not.toMatch(/S2 down/);
});

test("a second LEADING server at the start of a part of the logs is shown as unknown", async () => {
  const leaders = frozenMajority()
    .replace('"leader":3', '"leader":2')
    .replace(/("sid":2,.*?)"FOLLOWING"/, '$1"LEADING"');
  const [header = "", , , , result = ""] = leaders.split("\n");
  expect(await renderTableAndExplanation(`${header}\n${result}\n`)).toContain("at first FOLLOWING LEADING unknown");
});
