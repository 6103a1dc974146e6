import { readFileSync } from "node:fs";
import { expect } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";

// Nine servers in three groups, of which four can be a quorum.
const logs = { "zookeeper-1.log": readFileSync("fixtures/logs/hierarchical/zookeeper-1.log", "utf8") };
const groups = ["group.1=1:2:3", "group.2=4:5:6", "group.3=7:8:9"];
const servers = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((sid) => `server.${sid}=zk${sid}:2888:3888`);

async function print(command: string[], files: Record<string, string>): Promise<string> {
  return (await run([...command, ...Object.keys(files)], { files })).out;
}

async function listNeeds(files: Record<string, string>): Promise<unknown[]> {
  const { rows } = JSON.parse(await print(["trace", "-f", "document"], files));
  const counts: { need: number | null }[] = rows.flatMap((row: { counts: unknown[] }) => row.counts);
  return [...new Set(counts.map(({ need }) => need))];
}

sampleEach(["trace -f table", "explain --full"])(
  "%s states no quorum for groups without a zoo.cfg",
  async (command) => {
    const text = (await print(command.split(" "), logs)).replace(/\s+/g, " ");
    expect(text).toContain("the number of votes needed is unknown without the configuration");
    expect(text).not.toMatch(/5 (?:of 9|votes are|votes that|are needed)|quorum is 5/);
  },
);

slowTest("the table's document has the quorum of groups only with a zoo.cfg", async () => {
  expect(await listNeeds(logs)).toEqual([null]);
  expect(await listNeeds({ ...logs, "zoo.cfg": `${["dataDir=/data", ...servers, ...groups].join("\n")}\n` })).toEqual([
    2,
  ]);
});

slowTest("there is no leader if every server is down or has long been looking for one", async () => {
  const files = Object.fromEntries(
    [1, 2, 3, 4, 5, 6, 7, 8, 9].map((sid) => {
      const log = readFileSync(`fixtures/logs/hierarchical/zookeeper-${sid}.log`, "utf8");
      const timeout = `2026-11-22 17:05:45,000 [myid:${sid}] - INFO  [QuorumPeer[myid=${sid}]:FastLeaderElection@996] - Notification time out: 25600 ms\n`;
      return [`zookeeper-${sid}.log`, [1, 2, 3, 5].includes(sid) ? log + timeout : log];
    }),
  );
  expect(await print(["explain"], files)).toContain("There is no leader.");
});
