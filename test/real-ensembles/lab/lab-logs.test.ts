import { expect, test } from "vitest";
import { readLabLogs } from "../../../src/real-ensembles/lab/lab-logs.ts";
import { planLab } from "../../../src/real-ensembles/lab/plan.ts";
import type { LabRun } from "../../../src/real-ensembles/lab/verdict.ts";
import { loadCluster } from "../../../src/wiring/input/load-scenario.ts";
import { createContext } from "../../support/machine.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { logOf } from "../diagnose/support/log-builder.ts";

const election = ["LOOKING", "New election. My id = 2, proposed zxid=0x0"];
const vote = (from: number, leader: number, state = "LOOKING") =>
  `Notification: my state:LOOKING; n.sid:${from}, n.state:${state}, n.leader:${leader}, n.round:0x1, n.peerEpoch:0x0, n.zxid:0x0, message format version:0x2, n.config version:0x0`;
const twoVotes = [...election, vote(2, 2), vote(1, 2)];

/** Returns the lines of the log of S2 that contradict the algorithm. At first, S2 lists S1 to S3 of five servers. */
async function findDivergences(messages: string[], listChanges: LabRun["listChanges"] = []): Promise<string[]> {
  const plan = planLab(await loadCluster("grow-badly", {}, createContext()));
  const lines = messages.map((message, index) => {
    const time = new Date(Date.UTC(2024, 0, 1) + index * 300).toISOString().replace("T", " ").replace(".", ",");
    return `${time.slice(0, -1)} [myid:2] - INFO  [QuorumPeer[myid=2]:FastLeaderElection@1] - ${message}\n`;
  });
  const logs = [{ file: "server-2/zookeeper.log", text: lines.join(""), preludeLines: 0 }];
  const { tally } = await readLabLogs(plan, { logs, listChanges }, () => {});
  return tally.divergences.map(({ record }) => messages[record.line - 1] ?? "");
}

slowTest("a decision is checked against the member list that the server had at that time", async () => {
  const log = [...twoVotes, "LEADING"];
  const growAfter = (afterLine: number) => [{ sid: 2, afterLine, members: [1, 2, 3, 4, 5] }];
  expect(await findDivergences(log, growAfter(log.length))).toEqual([]);
  expect(await findDivergences(log, growAfter(0))).toEqual(["LEADING"]);
});

slowTest("a better vote for an unlisted server may keep a real server from deciding", async () => {
  const [unlisted, timeout] = [vote(3, 5, "FOLLOWING"), "Notification time out: 400 ms"];
  const quorum = [...election, vote(1, 2), vote(2, 2)];
  expect(await findDivergences([...quorum, unlisted, timeout])).toEqual([]);
  expect(await findDivergences([...quorum, unlisted, "LEADING"])).toEqual([]);
  expect(await findDivergences([...quorum, unlisted, timeout, "LEADING"])).toEqual(["LEADING"]);
});

sampleEach([
  ["after the setup", "three-server-leader-fails", 5, 1, false],
  ["of the setup if no other follows", "three-server-leader-fails", 10, 2, true],
  ["of a scenario without a setup", "late-joiner", 0, 2, false],
])("the trace has the elections %s", async (_, scenario, preludeLines, elections, hasOnlySetupElection) => {
  const plan = planLab(await loadCluster(scenario, {}, createContext()));
  const entries = [0, 600].flatMap((seconds) =>
    [...twoVotes, "LEADING"].map((text, index) => [seconds + index, text] as const),
  );
  const logs = [
    { file: "server-1/zookeeper.log", text: "", preludeLines: 0 },
    { file: "server-2/zookeeper.log", text: logOf(2, ...entries), preludeLines },
  ];
  const read = await readLabLogs(plan, { logs, listChanges: [] }, () => {});
  expect(read.lines.filter(({ type }) => type === "receive")).toHaveLength(2 * elections);
  expect(read.hasOnlySetupElection).toBe(hasOnlySetupElection);
});

test("the trace has the scenario's weights and groups", async () => {
  const servers = [
    { sid: 1, group: 1, weight: 1 },
    { sid: 2, group: 1, weight: 5 },
  ];
  const plan = planLab(await loadCluster("-", {}, createContext({}, { stdin: JSON.stringify({ servers }) })));
  const logs = [{ file: "server-2/zookeeper.log", text: logOf(2, [0, "LOOKING"]), preludeLines: 0 }];
  const { lines } = await readLabLogs(plan, { logs, listChanges: [] }, () => {});
  expect(lines[0]).toMatchObject({ cluster: { servers } });
});
