// Follows the fix for a follower that cannot copy the leader's data within initLimit.
import { type AddressInfo, connect, createServer } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { loopback } from "../../../../src/real-ensembles/lab/server-config.ts";
import { runProgram } from "../../../cli/run-program.ts";
import { Client } from "../zookeeper-client.ts";
import { Deployment } from "./deployment.ts";
import { collectLogsAndConfigs, writeInput } from "./diagnose-again.ts";

/** The snapshot takes 15 s, and a tick 1 s. */
const bytesPerSecond = 20_000;
const snapshotBytes = 300_000;
const [lowLimit, highLimit] = ["10", "45"];

/** Forwards connections to `port`, and slows down the answers. Returns its own port. */
async function openSlowLink(port: number): Promise<number> {
  const link = createServer((follower) => {
    const leader = connect({ host: loopback, port });
    let queued = Buffer.alloc(0);
    const timer = setInterval(() => {
      follower.write(queued.subarray(0, bytesPerSecond / 10));
      queued = queued.subarray(bytesPerSecond / 10);
    }, 100);
    const close = () => {
      clearInterval(timer);
      follower.destroy();
      leader.destroy();
    };
    leader.on("data", (bytes) => {
      queued = Buffer.concat([queued, bytes]);
    });
    for (const socket of [leader, follower]) socket.on("error", close).on("close", close);
    follower.pipe(leader);
  });
  onTestFinished(() => void link.close());
  await new Promise<void>((resolve) => link.listen(0, loopback, resolve));
  return (link.address() as AddressInfo).port;
}

async function slowDownFirstServer(deployment: Deployment): Promise<void> {
  let lines = deployment.serverLines(1);
  for (const sid of deployment.except(1)) {
    const { quorum } = deployment.ensemble.server(sid).ports;
    const slow = await openSlowLink(quorum);
    lines = lines.map((line) => line.replace(`:${quorum}:`, `:${slow}:`));
  }
  deployment.setServerLines(1, lines);
}

/** Waits until the present leader has given up on a follower once more. Returns that leader. */
async function waitForDrop(deployment: Deployment): Promise<number> {
  const leader = (await deployment.waitForMode(2)) === "leader" ? 2 : 3;
  const countDrops = () => deployment.ensemble.server(leader).readLog().split("Read timed out").length;
  const drops = countDrops();
  await deployment.ensemble.waitFor("the leader to drop S1", () => countDrops() > drops);
  return leader;
}

async function diagnoseLogs(deployment: Deployment): Promise<string> {
  const cwd = deployment.createFolder();
  writeInput(cwd, collectLogsAndConfigs(deployment));
  const logs = deployment.sids.map((sid) => `server-${sid}/zookeeper.log`);
  const { out } = await runProgram(["diagnose", ...logs, "--lang", "en"], { cwd });
  return out.replace(/\s+/g, " ");
}

test("the fix for initLimit brings the stuck follower back, and loses no write", { timeout: 900_000 }, async () => {
  const deployment = await Deployment.create(3);
  const restart = async (sid: number) => {
    await deployment.stop([sid]);
    await deployment.serve([...new Set([sid, ...deployment.except(1)])]);
  };
  for (const sid of deployment.sids) deployment.set(sid, "initLimit", lowLimit);
  await deployment.serve([2, 3]);
  const client = await Client.open(deployment.ensemble.server(2).ports.client);
  await client.create("/large", "x".repeat(snapshotBytes));
  await client.close();
  await slowDownFirstServer(deployment);
  await deployment.start([1]);
  await waitForDrop(deployment);
  const leader = await waitForDrop(deployment);
  const follower = leader === 2 ? 3 : 2;

  const report = await diagnoseLogs(deployment);
  expect(report).toContain("Fix: Raise initLimit in zoo.cfg on all servers.");
  expect(report).toContain(
    "Restart the servers that serve clients one at a time, the leader last. After each restart, wait until they all " +
      "serve again (echo srvr | nc HOST 2181), but do not wait for S1. Then restart S1.",
  );
  for (const sid of deployment.sids) deployment.set(sid, "initLimit", highLimit);
  await deployment.write(leader, "before");
  await restart(follower);
  await deployment.write(follower, "between");
  await restart(leader);
  await restart(1);

  await deployment.write(1, "afterwards");
  for (const sid of deployment.sids) {
    const names = Object.keys(await deployment.readTree(sid));
    expect(names, `the tree of S${sid}`).toEqual(
      expect.arrayContaining(["/large", "/before", "/between", "/afterwards"]),
    );
  }
  expect(await diagnoseLogs(deployment)).toMatch(
    /^The ensemble works at the end of the logs: S\d leads, and S1 and S\d follow/,
  );
});
