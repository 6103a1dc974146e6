import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { diagnoseTexts } from "../support/rule-tester.ts";

// A workload list shows which servers are running, but not which one is the leader.

const summariseFindings = async (text: string) => {
  const { code, out } = await run(["diagnose", "all.txt", "--json"], { files: { "all.txt": text } });
  const { findings } = JSON.parse(out) as { findings: { kind: string; sids: number[] }[] };
  return [code, ...findings.map(({ kind, sids }) => `${kind} [${sids}]`)];
};
const pods = (...rows: string[]) => `NAME   READY   STATUS    RESTARTS   AGE\n${rows.join("\n")}\n`;

sampleEach<[string, string, ...(number | string)[]]>([
  ["pods that are ready", pods("zk-0   1/1     Running   0          5h", "zk-1   1/1     Running   0     5h"), 4],
  [
    "pods that are not ready",
    pods("zk-0   0/1     Running   0          5h", "zk-1   0/1     Running   2 (3h ago)     5h"),
    1,
    "not-ready [1,2]",
  ],
  ["pods that have only just started", pods("zk-0   0/1     Running   0          31s"), 4],
  ["a running container", '1a2b  zookeeper:3.8  "/docker-entrypoint…"  2 hours ago  Up 2 hours  2888/tcp  zoo1\n', 4],
  [
    "a container that fails its health check",
    '1a2b  zookeeper:3.8  "/docker-entrypoint…"  2 hours ago  Up 2 hours (unhealthy)  2888/tcp  zoo2\n',
    1,
    "not-ready [2]",
  ],
  [
    "an active systemd service",
    "● zookeeper.service - Apache ZooKeeper\n   Active: active (running) since Tue; 2h ago\n",
    4,
  ],
])("a workload list is a problem only if a server is not ready: %s", async (_, text, ...expected) => {
  expect(await summariseFindings(text)).toEqual(expected);
});

test("a leader with fewer followers than other voters is reported", async () => {
  const answer = (synced: number) =>
    `$ echo mntr | nc zk2 2181\nzk_version\t3.6.3\nzk_server_state\tleader\nzk_synced_followers\t${synced}\nzk_quorum_size\t5\n`;
  expect((await diagnoseTexts({ "mntr.txt": answer(2) })).findings[0]).toMatchObject({
    ...{ kind: "followers-missing", severity: "warning", sids: [2], synced: 2, voters: 5 },
  });
  expect((await diagnoseTexts({ "mntr.txt": answer(4) })).findings).toMatchObject([{ kind: "answer" }]);
});
