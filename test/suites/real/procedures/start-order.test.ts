// Rehearses the start order from the printed report. Where a step leaves a choice, the operator makes the worst one.
import * as fs from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { runProgram } from "../../../cli/run-program.ts";
import { Client, type Tree } from "../zookeeper-client.ts";
import { Deployment } from "./deployment.ts";
import { expectNoFurtherRepair, writeInput } from "./diagnose-again.ts";
import { diagnoseCopies, performSteps } from "./steps.ts";

/** Leaves all servers stopped. The `stale` ones lack the last writes. */
async function writeAndStop(deployment: Deployment, stale: readonly number[]): Promise<Tree> {
  const current = deployment.except(...stale);
  await deployment.serve(current);
  await deployment.serve();
  const earlier = await deployment.write(1, "keep");
  await deployment.stop(stale);
  // The current servers are a bare quorum, so each has logged these writes.
  const later = await deployment.write(current[0] ?? 0, "more");
  await deployment.stop();
  return { ...earlier, ...later };
}

/** Waits until the servers have looked for a leader for so long that `diagnose` reports it. */
async function startInVain(deployment: Deployment, sids: readonly number[]): Promise<void> {
  await deployment.start(sids);
  for (const sid of sids) await deployment.waitForLog(sid, /Notification time out: 12800/);
}

async function diagnose(deployment: Deployment): Promise<string> {
  const cwd = deployment.createFolder();
  // A zoo.cfg would show a dataDir in /tmp, which has its own fix.
  for (const sid of deployment.sids) writeInput(cwd, { [`zk${sid}.log`]: deployment.ensemble.server(sid).readLog() });
  const { out } = await runProgram(["diagnose", "."], { cwd });
  return out.replace(/\n {5,}/g, " ");
}

/** The first numbered list after `heading`. */
function listSteps(report: string, heading: string): string[] {
  expect(report).toContain(heading);
  const [list = ""] = /(?:^ {4}\d+\. .*\n)+/m.exec(report.slice(report.indexOf(heading))) ?? [];
  return list.match(/(?<=^ {4}\d+\. ).*/gm) ?? [];
}

async function expectEverywhere(deployment: Deployment, nodes: Tree): Promise<void> {
  for (const sid of deployment.sids) await deployment.waitForMode(sid);
  const expected = { ...nodes, ...(await deployment.write(1, "afterwards")) };
  for (const sid of deployment.sids) expect(await deployment.readTree(sid), `the tree of S${sid}`).toEqual(expected);
}

async function expectOrderKeeps(deployment: Deployment, report: string, nodes: Tree): Promise<void> {
  await performSteps(deployment, listSteps(report, "Start order:"));
  await expectEverywhere(deployment, nodes);
  await expectNoFurtherRepair(deployment);
  expect(await diagnose(deployment)).not.toContain("Start order:");
}

/** For a loss that the logs do not show. Returns what `explain` prints for the data folders. */
async function followCaution(deployment: Deployment, fix: RegExp): Promise<string> {
  const report = (await diagnose(deployment)).replace(/\s+/g, " ");
  expect(report).not.toContain("Start order:");
  const [beforeFix, firstFix] = report.split("Fix: ");
  expect(beforeFix).toMatch(/Caution: before you start .* zk-elect explain on all servers' data folders/);
  expect(firstFix).toMatch(fix);
  return compareFolders(deployment, "explain");
}

async function compareFolders(deployment: Deployment, command: string): Promise<string> {
  await diagnoseCopies(deployment, command);
  return deployment.reportOnCopies.replace(/\n {5,}/g, " ");
}

async function expectCautionKeeps(deployment: Deployment, fix: RegExp, nodes: Tree): Promise<void> {
  const comparison = (await followCaution(deployment, fix)).replace(/\s+/g, " ");
  const [, stop = comparison, ...starts] =
    /(Stop .*?\.) (Start only .*?\.) (Wait for a leader\.) (Then start .*?\.)/.exec(comparison) ?? [];
  await performSteps(deployment, [stop]);
  deployment.makeRepairs();
  await performSteps(deployment, starts);
  await expectEverywhere(deployment, nodes);
  await expectNoFurtherRepair(deployment);
}

/** If every start order loses writes, `explain` prints the steps of a rebuild. */
async function expectRebuildKeeps(deployment: Deployment, comparison: string, nodes: Tree): Promise<void> {
  expect(comparison).toMatch(/^Do not start the servers yet/);
  await performSteps(deployment, listSteps(comparison, "    1. "));
  await expectEverywhere(deployment, nodes);
}

/** Leaves S1 stale, and S3 with a backup from before the last writes. Only S2 has those. */
async function restoreBackup(deployment: Deployment): Promise<Tree> {
  await deployment.serve([2, 3]);
  await deployment.serve();
  const earlier = await deployment.write(3, "keep");
  const backup = deployment.copyData(3);
  await deployment.stop([1]);
  const later = await deployment.write(2, "more");
  // If S3 outlived S2, it would log its last zxid in an election.
  await deployment.stop([3]);
  await deployment.stop();
  deployment.replaceData(3, backup);
  return { ...earlier, ...later };
}

test("no write is lost if a voter runs with a restored backup, which no log shows", async () => {
  const deployment = await Deployment.create(3);
  const nodes = await restoreBackup(deployment);
  await startInVain(deployment, [3]);
  await expectCautionKeeps(deployment, /^Start S1 and S2/, nodes);
});

test("no write is lost if a restored voter runs behind a firewall", async () => {
  const deployment = await Deployment.create(3, { proxied: true });
  const nodes = await restoreBackup(deployment);
  deployment.ensemble.partition([[1, 2], [3]]);
  await startInVain(deployment, [1, 3]);
  deployment.makeRepairs = () => deployment.ensemble.heal();
  await expectCautionKeeps(deployment, /firewall/, nodes);
});

test("no write is lost if a restored voter has already helped to elect a leader", async () => {
  const deployment = await Deployment.create(3);
  const nodes = await restoreBackup(deployment);
  await deployment.serve([1, 3]);
  await expectRebuildKeeps(deployment, await followCaution(deployment, /^Start S2/), nodes);
});

test("the copy that the caution asks for brings the writes back, if the operator knew of no restore", async () => {
  const deployment = await Deployment.create(3);
  const nodes = await restoreBackup(deployment);
  await deployment.serve([1, 3]);
  expect(await diagnose(deployment)).toContain("Caution: before you start or repair S2, back up its dataDir");
  const copy = deployment.copyData(2);
  await deployment.serve();
  expect(await deployment.readTree(2)).not.toEqual(nodes);

  await deployment.stop();
  deployment.replaceData(2, copy);
  expect(await compareFolders(deployment, "diagnose")).toMatch(
    /Do not start a stopped server yet.* explain zk1 zk2 zk3/s,
  );
  await expectRebuildKeeps(deployment, await compareFolders(deployment, "explain"), nodes);
});

test("a killed follower is reported without a caution, although the others log nothing more", async () => {
  const deployment = await Deployment.create(3);
  await deployment.serve([2, 3]);
  await deployment.serve();
  const client = await Client.open(deployment.ensemble.server(2).ports.client);
  await client.create("/before", "1");
  await deployment.stop([1]);
  for (const sid of [2, 3]) await deployment.waitForLog(sid, /Connection broken for id 1/);
  await deployment.waitForLog(3, /GOODBYE/);
  await client.create("/after", "2");

  const report = await diagnose(deployment);
  await client.close();
  expect(report).toMatch(/S1 has probably been down since.*Warning.*Fix: Start S1,/s);
  expect(report).not.toContain("Caution");
  await deployment.serve();
  await expectEverywhere(deployment, { "/before": "1", "/after": "2" });
  expect(await diagnose(deployment)).not.toContain("Warning");
});

test("no write is lost if a voter runs with a restored backup, and the data directories are compared", async () => {
  const deployment = await Deployment.create(3);
  const nodes = await restoreBackup(deployment);
  await deployment.start([3]);
  await deployment.waitForLog(3, /New election/);
  await diagnoseCopies(deployment, "diagnose");
  await expectOrderKeeps(deployment, deployment.reportOnCopies.replace(/\n {5,}/g, " "), nodes);
});

test("no write is lost if a stale voter runs, and a replaced machine has not started yet", async () => {
  const deployment = await Deployment.create(3);
  const nodes = await writeAndStop(deployment, [1]);
  deployment.removeData([2]);
  deployment.ensemble.server(2).clearLog();
  await startInVain(deployment, [1]);
  await expectCautionKeeps(deployment, /^Start S2 and S3/, nodes);
});

test("no write is lost if an emptied voter runs, and one of the two stopped voters is stale", async () => {
  const deployment = await Deployment.create(3);
  const nodes = await writeAndStop(deployment, [1]);
  deployment.removeData([3]);
  await startInVain(deployment, [3]);
  await expectOrderKeeps(deployment, await diagnose(deployment), nodes);
});

test("no write is lost if three of five voters are emptied, and only one of the others is current", async () => {
  const deployment = await Deployment.create(5);
  const nodes = await writeAndStop(deployment, [1, 3]);
  deployment.removeData([3, 4, 5]);
  // All three at once would elect a leader.
  await startInVain(deployment, [3]);
  await deployment.stop([3]);
  await startInVain(deployment, [4, 5]);
  await expectOrderKeeps(deployment, await diagnose(deployment), nodes);
});

test.each([[[2, 3]], [[2]]])(
  "no write is lost if two volumes are not mounted, and those of %j return",
  async (found) => {
    const deployment = await Deployment.create(3);
    const nodes = await writeAndStop(deployment, [1]);
    const myidOf = (sid: number) => join(deployment.dataDir(sid), "myid");
    const volumes = new Map([2, 3].map((sid) => [sid, deployment.moveData(sid)]));
    for (const sid of volumes.keys()) fs.rmSync(myidOf(sid));
    await deployment.startAndFail([2, 3]);
    await startInVain(deployment, [1]);

    const report = await diagnose(deployment);
    expect(report).toContain("Fix: If the server ran before, first check that its data volume is mounted.");
    deployment.makeRepairs = () => {
      for (const sid of found) deployment.replaceData(sid, volumes.get(sid));
      for (const sid of volumes.keys()) fs.writeFileSync(myidOf(sid), `${sid}\n`);
    };
    await expectOrderKeeps(deployment, report, nodes);
  },
);

test("no write is lost if two disks are full, and only the third has the last writes", async () => {
  const deployment = await Deployment.create(3);
  await deployment.serve([1, 2]);
  await deployment.serve();
  const earlier = await deployment.write(1, "keep");
  for (const sid of deployment.sids) await deployment.readTree(sid);
  const whenFull = new Map([1, 3].map((sid) => [sid, deployment.copyData(sid)]));
  const later = await deployment.write(2, "more");
  const lastLog = deployment.dataFiles(2, "log").at(-1) ?? "";
  await deployment.ensemble.waitFor("S2 to log the writes", () => fs.readFileSync(lastLog).includes("/more/2"));
  await deployment.stop();
  // Whether a full disk drops an acknowledged write depends on a race, so the rehearsal drops the writes itself.
  for (const [sid, folders] of whenFull) deployment.replaceData(sid, folders);
  // A server that lacks this file writes it when it starts. Writing to /dev/full fails as on a full disk.
  const nextFileOf = (sid: number) => join(deployment.dataDir(sid), "version-2/acceptedEpoch.tmp");
  for (const sid of whenFull.keys()) {
    fs.rmSync(join(deployment.dataDir(sid), "version-2/acceptedEpoch"));
    fs.symlinkSync("/dev/full", nextFileOf(sid));
  }
  await deployment.startAndFail([1, 3]);
  await startInVain(deployment, [2]);

  const report = await diagnose(deployment);
  expect(report.match(/Add disk space on [^(]*/g)).toEqual(["Add disk space on S1 and S3 "]);
  deployment.makeRepairs = () => {
    for (const sid of whenFull.keys()) fs.rmSync(nextFileOf(sid), { force: true });
  };
  await expectOrderKeeps(deployment, report, { ...earlier, ...later });
});

test("once an emptied voter has elected a stale one, the steps save the writes that a start then loses", async () => {
  const deployment = await Deployment.create(3);
  const nodes = await writeAndStop(deployment, [1]);
  deployment.removeData([3]);
  await deployment.serve([1, 3]);
  await deployment.stop();
  await startInVain(deployment, [3]);

  const report = await diagnose(deployment);
  expect(report).toContain("Do not start or restart any server yet.");
  await performSteps(deployment, listSteps(report, "Start order:"));
  expect(deployment.reportOnCopies).toMatch(/Do\s+not\s+start\s+a\s+stopped\s+server\s+yet/);

  await deployment.serve([1, 2]);
  await deployment.serve();
  await expect(expectEverywhere(deployment, nodes)).rejects.toThrow(/^the tree of S1/);
  await deployment.stop();
  deployment.backup = deployment.safeCopies.get(2);
  deployment.chosen = "backup";
  const { out } = await runProgram(["rules", "rebuild"]);
  await performSteps(deployment, listSteps(out.replace(/\n {5,}/g, " "), "    1. "));
  await expectEverywhere(deployment, nodes);
});
