// Real servers write data directories. What zk-elect predicts from these must happen when the servers start again.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { makeZxid } from "../../../src/core/zxid.ts";
import { runIn } from "../../cli/fake-io.ts";
import { Deployment, zxidOfFile } from "./procedures/deployment.ts";
import { Client } from "./zookeeper-client.ts";

/** Runs a command on the dataDir and dataLogDir of every server. */
async function runOnDisks(deployment: Deployment, command: string, flags = ["--json"]): Promise<string> {
  const folders = deployment.sids.flatMap((sid) => [deployment.dataDir(sid), deployment.logDir(sid)]);
  const { out, err } = await runIn(deployment.ensemble.folder, [command, ...new Set(folders), ...flags]);
  if (out === "") throw new Error(err);
  return out;
}

/** Kills all servers while clients write through each of them. */
async function killDuringWrites(deployment: Deployment, acknowledged: number): Promise<void> {
  let count = 0;
  const writeUntilKilled = async (sid: number) => {
    const client = await Client.open(deployment.ensemble.server(sid).ports.client);
    for (;;) {
      await client.create("/node-", "x".repeat(500), { isSequential: true });
      if (++count === acknowledged) await deployment.stop();
    }
  };
  await Promise.allSettled(deployment.sids.flatMap((sid) => Array.from({ length: 10 }, () => writeUntilKilled(sid))));
  expect(count).toBeGreaterThanOrEqual(acknowledged);
}

/** A server sends its first vote to itself too, and logs it on arrival. */
function readFirstVote(deployment: Deployment, sid: number) {
  const log = deployment.ensemble.server(sid).readLog("latest");
  const [line = ""] = new RegExp(`Notification: .*n\\.sid:${sid},.*`).exec(log) ?? [];
  return { sid, zxid: /n\.zxid:(\w+)/.exec(line)?.[1], epoch: Number(/n\.peerEpoch:(\w+)/.exec(line)?.[1]) };
}

test("after kills during writes, each server's first vote is the one that its disk predicts", async () => {
  const deployment = await Deployment.create(3);
  for (const sid of deployment.sids) deployment.set(sid, "snapCount", "40");
  deployment.set(2, "snapshot.compression.method", "gz");
  deployment.set(3, "snapshot.compression.method", "snappy");
  await deployment.serve();
  for (const acknowledged of [130, 75]) {
    await killDuringWrites(deployment, acknowledged);
    const [header = ""] = (await runOnDisks(deployment, "simulate")).split("\n");
    const predicted: { snapshot: string }[] = JSON.parse(header).cluster.servers;
    expect(predicted.map(({ snapshot }) => BigInt(snapshot) > 0x1_0000_0000n)).toEqual([true, true, true]);
    await deployment.serve();
    expect(predicted).toMatchObject(deployment.sids.map((sid) => readFirstVote(deployment, sid)));
  }
  const namesOf = (sid: number) => readdirSync(join(deployment.dataDir(sid), "version-2")).join(" ");
  expect([namesOf(2), namesOf(3)]).toEqual([expect.stringContaining(".gz"), expect.stringContaining(".snappy")]);
});

test("an ensemble elects the predicted leader, and loses the predicted writes", async () => {
  const deployment = await Deployment.create(3);
  await deployment.serve([1, 2]);
  await deployment.serve();
  const kept = await deployment.write(3, "kept");
  await deployment.stop([3]);
  const lost = await deployment.write(1, "lost", 4);
  expect(await deployment.readTree(1)).toEqual({ ...kept, ...lost });
  await deployment.stop();
  deployment.removeData([2]);

  const { quorums } = JSON.parse(await runOnDisks(deployment, "explain"));
  const { leader, lacks, ...quorum } = quorums.at(-1);
  expect(quorum).toMatchObject({ servers: [2, 3], deletedBy: [1], mayBeAcknowledged: true });

  await deployment.serve([2, 3]);
  expect(await deployment.askMode(leader)).toBe("leader");
  await deployment.serve();
  for (const sid of deployment.sids) expect(await deployment.readTree(sid)).toEqual(kept);
  // With local sessions, only the creation of a node takes a zxid.
  const first = 0x1_0000_0001n + BigInt(Object.keys(kept).length);
  const last = first + BigInt(Object.keys(lost).length - 1);
  expect(lacks).toEqual([[`0x${first.toString(16)}`, `0x${last.toString(16)}`]]);
});

test.each([
  { epoch: 1, isRestarted: false },
  { epoch: 2, isRestarted: true },
])("no order is called safe after two wiped servers took snapshots in epoch $epoch", async ({ epoch, isRestarted }) => {
  const deployment = await Deployment.create(3);
  await deployment.serve();
  const old = await deployment.write(1, "old", 10);
  await deployment.stop();
  deployment.removeData([2, 3]);
  for (const sid of [2, 3]) deployment.set(sid, "snapCount", "10");
  await deployment.serve([2, 3]);
  if (isRestarted) {
    await deployment.stop();
    await deployment.serve([2, 3]);
  }
  const recent = await deployment.write(3, "recent", 40);
  await deployment.stop();
  for (const sid of [2, 3]) {
    const newest = zxidOfFile(deployment.dataFiles(sid, "snapshot").at(-1) ?? "");
    expect(newest).toBeGreaterThan(makeZxid(epoch, Object.keys(old).length));
  }

  const { quorums } = JSON.parse(await runOnDisks(deployment, "explain"));
  expect(quorums).toMatchObject(Array(3).fill({ mayLackMore: true, mayBeAcknowledged: true }));
  for (const flags of [[], ["--brief"]]) {
    const text = (await runOnDisks(deployment, "explain", flags)).replace(/\s+/g, " ");
    expect(text).toContain("The disks do not show a safe start order");
    expect(text).not.toMatch(/any order|all the writes/);
  }

  // The doubt is justified: the leader serves without the acknowledged writes of S1.
  await deployment.serve([2, 3]);
  await deployment.serve();
  expect(await deployment.readTree(3)).toEqual(recent);
});
