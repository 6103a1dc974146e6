/** The faults with which the procedures of `diagnose` are rehearsed. */

import * as fs from "node:fs";
import { basename, dirname, join } from "node:path";
import { expect } from "vitest";
import { makeZxid } from "../../../../src/core/zxid.ts";
import type * as procedures from "../../../../src/real-ensembles/diagnose/messages/procedures.en.ts";
import type { DataAdvice } from "../../../../src/real-ensembles/diagnose/model/data-advice.ts";
import type { Finding } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import type { Member } from "../../../../src/real-ensembles/lab/server-config.ts";
import { hangLimitMs } from "../../../support/property-runs.ts";
import { Client, type Tree } from "../zookeeper-client.ts";
import { type Deployment, spare, zxidOfFile } from "./deployment.ts";
import { purgeOldFiles } from "./steps.ts";

export interface Fault {
  /** The nodes that every server must have after the procedure. No server may have any others. */
  readonly survivors: Tree;
  /** The input of `diagnose`, as texts by file name. The default is the log and the zoo.cfg of every server. */
  readonly input?: Readonly<Record<string, string | Uint8Array>>;
  /** How often the report prints the repair of a log. */
  readonly repairs?: number;
  /** Checks a further promise of the procedure, after all servers serve again. */
  readonly check?: () => void;
}

export interface Rehearsal {
  readonly procedure: keyof typeof procedures;
  /** What `diagnose` must decide, if the procedure depends on that. */
  readonly action?: DataAdvice["action"];
  readonly title: string;
  readonly servers: number | readonly Member[];
  /** The kind of the finding whose fix is performed. */
  readonly kind: Finding["kind"];
  readonly proxied?: boolean;
  /** Whether to choose the second option at a step that offers two. */
  readonly useAlternative?: boolean;
  readonly cause: (deployment: Deployment) => Promise<Fault>;
}

/** Starts servers, and writes the data to keep. Reading it back makes sure that each of them has it. */
async function serveWithData(deployment: Deployment, sids = deployment.sids, name = "keep"): Promise<Tree> {
  await deployment.serve(sids);
  const nodes = await deployment.write(sids[0] ?? 1, name);
  for (const sid of sids) expect(await deployment.readTree(sid)).toMatchObject(nodes);
  return nodes;
}

const readLog = (deployment: Deployment, sid: number) => deployment.ensemble.server(sid).readLog();
const lastLogFile = (deployment: Deployment, sid: number) => deployment.dataFiles(sid, "log").at(-1) ?? "";

/** Runs every server standalone. S1 has the data to keep and the fewest writes, so it would lose an election. */
async function runSeparately(
  deployment: Deployment,
  serverLines: (sid: number) => string[] = () => [],
): Promise<Fault> {
  for (const sid of deployment.sids) deployment.setServerLines(sid, serverLines(sid));
  await deployment.serve();
  for (const sid of deployment.except(1)) await deployment.write(sid, `other-${sid}`, 4 + sid);
  return { survivors: await deployment.write(1, "keep") };
}

/** Lets S1 follow a leader that lacks its data, and log some newer writes. */
async function overwriteFirstServer(deployment: Deployment): Promise<void> {
  const later = await serveWithData(deployment, [1], "later");
  expect(await deployment.readTree(1)).toEqual(later);
}

/** Stops all servers, empties S2 and S3, and lets those two elect a leader. */
async function emptyMajority(deployment: Deployment): Promise<void> {
  await deployment.stop();
  deployment.removeData([2, 3]);
  await deployment.serve([2, 3]);
}

/** Stops S1, and creates the transaction log of 0 bytes that a full disk leaves. Returns the file's path. */
async function leaveEmptyLog(deployment: Deployment): Promise<string> {
  const [, zxid = ""] = /^Zxid: (\w+)/m.exec(await deployment.ensemble.server(1).sendCommand("srvr")) ?? [];
  await deployment.stop([1]);
  const file = join(dirname(lastLogFile(deployment, 1)), `log.${(BigInt(zxid) + 1n).toString(16)}`);
  fs.writeFileSync(file, "");
  await deployment.startAndFail([1]);
  return file;
}

/** Changes one byte of a server's last log, at this distance from the first occurrence of `text`. */
function damageByte(deployment: Deployment, sid: number, text: string, offset: number): void {
  const file = lastLogFile(deployment, sid);
  const bytes = fs.readFileSync(file);
  bytes.write("x", bytes.indexOf(text) + offset);
  fs.writeFileSync(file, bytes);
}

/** Turns the path `/NAME/1` into `/NAME/x`, and returns the nodes as the repaired log has them. */
function damagePath(deployment: Deployment, sids: readonly number[], name: string, nodes: Tree): Tree {
  const path = `/${name}/1`;
  for (const sid of sids) damageByte(deployment, sid, path, path.length - 1);
  const { [path]: value = "", ...others } = nodes;
  return { ...others, [`/${name}/x`]: value };
}

/** Writes more nodes on the standalone S1, and damages one's path. Returns them as the repaired log has them. */
async function damageLastLog(deployment: Deployment): Promise<Tree> {
  const later = await serveWithData(deployment, [1], "later");
  await deployment.stop();
  const repaired = damagePath(deployment, [1], "later", later);
  await deployment.startAndFail([1]);
  return repaired;
}

/** Leaves 40 nodes only on S1, in a damaged log. S2 and S3 use its zxids again, and then pass them. */
async function damageLastCopy(deployment: Deployment): Promise<Tree> {
  await deployment.serve();
  const nodes = await deployment.write(1, "keep", 39);
  expect(await deployment.readTree(1)).toEqual(nodes);
  await emptyMajority(deployment);
  await deployment.write(2, "later");
  await deployment.stop();
  await serveWithData(deployment, [2, 3], "later-still");
  return damagePath(deployment, [1], "keep", nodes);
}

/** Sets dataLogDir on a server that has its transaction logs in dataDir. */
async function addDataLogDir(deployment: Deployment): Promise<Fault> {
  deployment.set(1, "dataLogDir", undefined);
  const survivors = await serveWithData(deployment);
  await deployment.stop();
  deployment.set(1, "dataLogDir", deployment.createFolder());
  await deployment.startAndFail([1]);
  return { survivors };
}

/** Runs a standalone server on the client port of S1, so that S1 cannot start. */
async function occupyClientPort(deployment: Deployment, sharedKeys: readonly string[]): Promise<Fault> {
  const survivors = await serveWithData(deployment, [2, 3]);
  // The path tells `diagnose` that the standalone server runs on the host of S1.
  deployment.set(spare, "dataDir", join(deployment.ensemble.server(1).folder, "standalone"));
  deployment.set(spare, "dataLogDir", undefined);
  for (const key of ["clientPort", ...sharedKeys]) deployment.set(spare, key, deployment.get(1, key));
  await deployment.start([spare]);
  await deployment.ensemble.waitFor("the standalone server", () => deployment.askMode(1));
  await deployment.write(1, "standalone", 9);
  await deployment.start([1]);
  await deployment.ensemble.waitFor("S1 to exit", () => !deployment.isRunning(1));
  const logs = deployment.sids.map((sid) => [`server-${sid}/zookeeper.log`, readLog(deployment, sid)]);
  return { survivors, input: { ...Object.fromEntries(logs), "server-1/zookeeper.out": readLog(deployment, spare) } };
}

/** Removes a file from the dataDir of servers, or the whole dataDir, as a cleanup of /tmp would. All servers are down. */
async function cleanUpTmp(deployment: Deployment, sids: readonly number[], file = ""): Promise<Fault> {
  const survivors = await serveWithData(deployment);
  await deployment.stop();
  for (const sid of sids) fs.rmSync(join(deployment.dataDir(sid), file), { recursive: true });
  await deployment.startAndFail(sids);
  // The folder for temporary files is not /tmp on every machine.
  const files = sids.flatMap((sid) => [
    [`server-${sid}/zookeeper.log`, deployment.ensemble.server(sid).readLog("latest")],
    [
      `server-${sid}/zoo.cfg`,
      fs.readFileSync(deployment.ensemble.server(sid).configFile, "utf8").replace(/^dataDir=/m, "$&/tmp"),
    ],
  ]);
  return { survivors, input: Object.fromEntries(files) };
}

/** Gives an early transaction of S2 and S3 a wrong checksum. All servers are then down. */
export async function damageTwoLogs(
  deployment: Deployment,
  { isSoundDiskBehind }: { isSoundDiskBehind: boolean },
): Promise<Fault> {
  await deployment.serve([2, 3]);
  const earlier = await serveWithData(deployment);
  // A write then needs both servers that are left.
  await deployment.stop([isSoundDiskBehind ? 1 : 2]);
  const later = await deployment.write(3, "later");
  await deployment.stop();
  const nodes = { ...earlier, ...later };
  const repaired = damagePath(deployment, [2, 3], "keep", nodes);
  await deployment.startAndFail([2, 3]);
  return { survivors: isSoundDiskBehind ? repaired : nodes };
}

/** Gives S3 the ensemble's last zxid without its nodes, and lets S3 lead. Returns the nodes that the others have. */
export async function electHollowServer(deployment: Deployment): Promise<Tree> {
  await deployment.serve([1, 2]);
  const survivors = await serveWithData(deployment, [1, 2]);
  await deployment.stop();
  // With this transaction in its log, S3 sends no snapshot to a follower.
  const last = makeZxid(1, Object.keys(survivors).length);
  deployment.set(3, "dataLogDir", undefined);
  deployment.ensemble.server(3).writeDisk({ currentEpoch: 1, acceptedEpoch: 1, snapshot: last - 1n, log: [last] });
  await deployment.serve([3, 1]);
  await deployment.serve();
  expect(await deployment.askMode(3)).toBe("leader");
  return survivors;
}

/** The logs must show the zxids before a loss. A server logs its zxid only when it starts an election. */
function startInEpoch(deployment: Deployment, epoch: number): void {
  const disk = { currentEpoch: epoch, acceptedEpoch: epoch, snapshot: makeZxid(epoch, 5), log: [] };
  for (const sid of deployment.sids) deployment.ensemble.server(sid).writeDisk(disk);
}

function collectDirectories(deployment: Deployment): Record<string, string | Uint8Array> {
  const input: Record<string, string | Uint8Array> = { "zoo.cfg": deployment.serverLines(1).join("\n") };
  for (const sid of deployment.sids) {
    input[`zk${sid}/myid`] = `${sid}\n`;
    for (const folder of deployment.dataFolders(sid)) {
      for (const name of fs.readdirSync(folder))
        input[`zk${sid}/version-2/${name}`] = fs.readFileSync(join(folder, name));
    }
  }
  return input;
}

/** Waits until the logs show that these servers have gone on serving for `ms`. Each session adds lines to the log. */
async function serveOn(deployment: Deployment, sids: readonly number[], ms: number): Promise<void> {
  const lastLineMs = (sid: number) =>
    Date.parse(
      `${readLog(deployment, sid)
        .match(/^\d{4}-\S+ [\d:]+/gm)
        ?.at(-1)}Z`,
    );
  const untilMs = Math.max(...sids.map(lastLineMs)) + ms;
  await deployment.ensemble.waitFor(`${sids} to go on serving`, async () => {
    await deployment.ensemble.sleep(1000);
    for (const sid of sids) await deployment.readTree(sid);
    return sids.every((sid) => lastLineMs(sid) > untilMs);
  });
}

/** Lets S1 and S2 list only each other, so that they elect a leader of their own. Then corrects their list. */
async function splitAndHeal(deployment: Deployment): Promise<Fault> {
  const [left, right] = [[1, 2], deployment.except(1, 2)];
  await deployment.serve(right);
  const earlier = await serveWithData(deployment);
  await deployment.stop(left);
  for (const sid of left) deployment.setServerLines(sid, deployment.serverLines(sid).slice(0, 2));
  // A shorter overlap of two leaders could be a difference of clocks, or an ordinary change of leader.
  await serveOn(deployment, right, 6000);
  const kept = await serveWithData(deployment, left, "left");
  const lost = await serveWithData(deployment, right, "right");
  await serveOn(deployment, deployment.sids, 25_000);

  await deployment.stop([1]);
  await deployment.waitForLog(2, /Have quorum of supporters.*LOOKING/s);
  await deployment.stop([2]);
  const leader = deployment.ensemble.findLeader() ?? expect.fail("the other side has no leader");
  await deployment.stop([leader]);
  for (const sid of left) deployment.setServerLines(sid, deployment.serverLines(sid));
  // S1 and S2 have the higher epoch.
  await deployment.serve(deployment.except(leader));
  await deployment.serve();
  expect(await deployment.readTree(3)).toEqual({ ...earlier, ...kept });
  const check = () => expect(deployment.printedLogs.join(), "the logs of the winning side").not.toContain("/left");
  return { survivors: { ...earlier, ...kept, ...lost }, check };
}

/** Lets servers list only the first `count` members. */
function shortenLists(deployment: Deployment, sids: readonly number[], count: number): void {
  for (const sid of sids) deployment.setServerLines(sid, deployment.serverLines(sid).slice(0, count));
}

function serveWithoutFourth(deployment: Deployment): Promise<Tree> {
  shortenLists(deployment, [1, 2, 3], 3);
  return serveWithData(deployment, [1, 2, 3]);
}

function collectConfigs({ ensemble, sids }: Deployment): Record<string, string> {
  const read = (sid: number) => fs.readFileSync(ensemble.server(sid).configFile, "utf8");
  return Object.fromEntries(sids.map((sid) => [`server-${sid}/zoo.cfg`, read(sid)]));
}

/** S1 and S2 list three members, and the others five. Both sides elect a leader in the same epoch, and take writes. */
export async function splitInOneEpoch(deployment: Deployment, { rightChildren = 5 } = {}): Promise<Tree> {
  const [left, right] = [[1, 2], deployment.except(1, 2)];
  const earlier = await serveWithData(deployment);
  await deployment.stop();
  shortenLists(deployment, left, 3);
  await deployment.serve(right);
  const ofRight = await deployment.write(3, "right", rightChildren);
  // S3 would answer each vote with its own leader. That better vote cancels the wait before a decision, even though
  // S1 and S2 then ignore it as a vote for a non-member. So they could stay LOOKING for minutes.
  deployment.ensemble.pause([3]);
  await deployment.serve(left);
  deployment.ensemble.resume([3]);
  return { ...earlier, ...ofRight, ...(await deployment.write(1, "left")) };
}

function expectLeftSideSaved({ safeCopies }: Deployment): void {
  const saved = safeCopies.get(1)?.flatMap((folder) => fs.readdirSync(folder).map((name) => join(folder, name)));
  expect(saved?.some((file) => fs.readFileSync(file).includes("/left/2"))).toBe(true);
}

const joinSplit: Rehearsal = {
  procedure: "joinPossibleSplit",
  title: "two sides have taken writes under the same zxids, and one side was killed",
  servers: 5,
  kind: "members-differ",
  async cause(deployment) {
    const survivors = await splitInOneEpoch(deployment);
    await deployment.stop([3, 4, 5]);
    const check = () => {
      expect(deployment.chosen, "the source").toBeGreaterThan(2);
      expectLeftSideSaved(deployment);
    };
    return { survivors, check };
  },
};

export const joinThree: Rehearsal = {
  procedure: "addStepsForExistingData",
  action: "rebuild",
  title: "three servers ran standalone, because all their server lines had the same id",
  servers: 3,
  kind: "id-twice",
  cause: (deployment) =>
    runSeparately(deployment, (sid) =>
      deployment.serverLines(sid).map((line) => line.replace(/^server\.\d/, "server.1").replace(/;.*/, "")),
    ),
};

export const rehearsals: readonly Rehearsal[] = [
  {
    procedure: "repairData",
    action: "replace",
    title: "a follower cannot load its data, and misses writes",
    servers: 3,
    kind: "database",
    async cause(deployment) {
      await deployment.serve([2, 3]);
      const earlier = await serveWithData(deployment);
      await deployment.stop([1]);
      fs.writeFileSync(join(deployment.dataDir(1), "version-2/currentEpoch"), "0");
      await deployment.startAndFail([1]);
      return { survivors: { ...earlier, ...(await deployment.write(2, "later")) } };
    },
  },
  {
    procedure: "repairData",
    action: "compare",
    title: "two servers were emptied and written again, and the third has a damaged log",
    servers: 3,
    kind: "database",
    async cause(deployment) {
      const survivors = await damageLastCopy(deployment);
      await deployment.stop();
      const check = () => expect(readLog(deployment, 2)).toContain("First digest mismatch");
      return { survivors, input: collectDirectories(deployment), check };
    },
  },
  {
    procedure: "repairData",
    action: "restore",
    title: "two emptied servers have elected a leader, and the third fails to start with a damaged log",
    servers: 3,
    kind: "data-lost",
    async cause(deployment) {
      startInEpoch(deployment, 4);
      const survivors = await damageLastCopy(deployment);
      await deployment.startAndFail([1]);
      return { survivors };
    },
  },
  {
    procedure: "repairData",
    action: "restore",
    title: "the source of a rebuild has a damaged log, and `diagnose` gets the logs and the directories",
    servers: 3,
    kind: "data-lost",
    async cause(deployment) {
      startInEpoch(deployment, 4);
      const survivors = await damageLastCopy(deployment);
      await deployment.startAndFail([1]);
      const logs = deployment.sids.map((sid) => [`zk${sid}.log`, readLog(deployment, sid)]);
      const check = () => expect(deployment.repair?.sid).toBe(1);
      return {
        survivors,
        input: { ...Object.fromEntries(logs), ...collectDirectories(deployment) },
        repairs: 1,
        check,
      };
    },
  },
  {
    procedure: "repairData",
    action: "replace",
    title: "a follower has a damaged log, and the others have purged the logs with its writes",
    servers: 3,
    kind: "database",
    async cause(deployment) {
      for (const sid of [2, 3]) deployment.set(sid, "snapCount", "10");
      await deployment.serve([2, 3]);
      await deployment.serve();
      // Without S2, a write needs S1. So S1 has logged each one when it is killed.
      await deployment.stop([2]);
      const survivors = await serveWithData(deployment, [1, 3]);
      await deployment.serve();
      await deployment.stop([1]);
      damagePath(deployment, [1], "keep", survivors);
      const hasOldLog = (sid: number) =>
        deployment.dataFiles(sid, "log").some((file) => fs.readFileSync(file).includes("/keep"));
      while ([2, 3].some(hasOldLog)) {
        Object.assign(survivors, await deployment.write(2, `later-${Object.keys(survivors).length}`, 30));
        for (const sid of [2, 3]) await purgeOldFiles(deployment, sid, "-n 3");
      }
      return { survivors, input: collectDirectories(deployment) };
    },
  },
  {
    procedure: "saveAbandonedWrites",
    title: "two sides had a leader each, and the side that stopped first has won the next election",
    servers: 5,
    kind: "two-leaders",
    cause: splitAndHeal,
  },
  {
    procedure: "repairData",
    action: "compare",
    title: "the end of a follower's log cannot be read, and the others have every write",
    servers: 3,
    kind: "database",
    async cause(deployment) {
      const survivors = await serveWithData(deployment);
      await deployment.stop();
      const file = lastLogFile(deployment, 1);
      const bytes = fs.readFileSync(file);
      const start = bytes.indexOf("/keep/1");
      fs.writeFileSync(file, bytes.fill("B", start, start + 4096));
      return { survivors, input: collectDirectories(deployment), check: () => expect(fs.existsSync(file)).toBe(true) };
    },
  },
  {
    procedure: "repairData",
    action: "rebuild",
    title: "five standalone servers have different data",
    servers: 5,
    kind: "stand-alone",
    cause: (deployment) => runSeparately(deployment),
  },
  joinThree,
  {
    procedure: "repairData",
    action: "rebuild",
    title: "two sides still have a leader and followers each, and have taken writes under the same zxids",
    servers: 5,
    kind: "two-leaders",
    async cause(deployment) {
      await splitInOneEpoch(deployment);
      deployment.chosen = 3;
      // A session also makes a server's log reach past the election of the other side.
      for (const sid of deployment.sids)
        expect(await deployment.readTree(sid)).toHaveProperty([sid < 3 ? "/left" : "/right"]);
      return { survivors: await deployment.readTree(3), check: () => expectLeftSideSaved(deployment) };
    },
  },
  joinSplit,
  {
    procedure: "joinPossibleSplit",
    title: "two sides still have a leader each, and `diagnose` gets only the configurations",
    servers: 5,
    kind: "members-differ",
    cause: async (deployment) => ({ survivors: await splitInOneEpoch(deployment), input: collectConfigs(deployment) }),
  },
  {
    procedure: "joinPossibleSplit",
    title: "two servers have grown to five in the files of the three new ones, which have never run",
    servers: 5,
    kind: "members-differ",
    async cause(deployment) {
      shortenLists(deployment, [1, 2], 2);
      const survivors = await serveWithData(deployment, [1, 2]);
      return { survivors, check: () => expect(deployment.prepared, "the folder of a rebuild").toBe("") };
    },
  },
  {
    procedure: "alignServerLines",
    title: "only a fourth server lists itself, and is down",
    servers: 4,
    kind: "members-differ",
    async cause(deployment) {
      const survivors = await serveWithoutFourth(deployment);
      return { survivors, check: () => expect(deployment.stalled).toEqual([]) };
    },
  },
  {
    procedure: "alignServerLines",
    title: "the operator does not wait for the fourth server to join",
    servers: 4,
    kind: "members-differ",
    useAlternative: true,
    cause: async (deployment) => ({ survivors: await serveWithoutFourth(deployment) }),
  },
  {
    procedure: "joinWithNewFolders",
    title: "one server ran standalone, and the others are an ensemble",
    servers: 3,
    kind: "stand-alone",
    async cause(deployment) {
      const survivors = await serveWithData(deployment, [2, 3]);
      deployment.setServerLines(1, []);
      await serveWithData(deployment, [1], "standalone");
      const old = deployment.dataFiles(1);
      return { survivors, check: () => expect(old.filter((file) => fs.existsSync(file))).toEqual(old) };
    },
  },
  {
    procedure: "joinWithNewFolders",
    title: "two servers have other data and a higher epoch than the leader, whose data the operator keeps",
    servers: 5,
    kind: "cannot-follow",
    async cause(deployment) {
      startInEpoch(deployment, 4);
      await serveWithData(deployment, [1, 2, 3], "old");
      await deployment.stop();
      deployment.removeData([3, 4, 5]);
      const survivors = await serveWithData(deployment, [3, 4, 5]);
      await deployment.start([1, 2]);
      for (const sid of [1, 2]) await deployment.waitForLog(sid, /(?:is less than accepted epoch.*){3}/s);
      const old = [1, 2].flatMap((sid) => deployment.dataFiles(sid));
      // The earlier run of S3 would show a loss of data, which is another finding.
      const logs = deployment.sids.map((sid) => [`zk${sid}.log`, deployment.ensemble.server(sid).readLog("latest")]);
      const check = () => expect(old.filter((file) => fs.existsSync(file))).toEqual(old);
      return { survivors, input: Object.fromEntries(logs), check };
    },
  },
  {
    procedure: "repairData",
    action: "restore",
    title: "a standalone server was emptied and rejects its client, and there is a backup",
    servers: 1,
    kind: "client-ahead",
    async cause(deployment) {
      const survivors = await serveWithData(deployment);
      await deployment.stop();
      deployment.backup = deployment.moveData(1);
      await deployment.serve();
      const client = new Client(deployment.ensemble.server(1).ports.client, { seenZxid: 4n });
      await deployment.waitForLog(1, /Refusing session request/);
      client.disconnect();
      return { survivors };
    },
  },
  {
    procedure: "repairData",
    action: "restore",
    title: "a standalone server has no valid snapshot, and there is a backup",
    servers: 1,
    kind: "database",
    async cause(deployment) {
      const survivors = await serveWithData(deployment);
      await deployment.stop();
      deployment.backup = deployment.copyData(1);
      for (const file of deployment.dataFiles(1, "snapshot"))
        fs.writeFileSync(file, fs.readFileSync(file).fill("x", 0, 4));
      await deployment.startAndFail([1]);
      return { survivors };
    },
  },
  {
    procedure: "repairData",
    action: "rebuild",
    title: "two of three servers cannot load their data, and `diagnose` gets the directories",
    servers: 3,
    kind: "database",
    async cause(deployment) {
      await deployment.serve([1, 2]);
      const earlier = await serveWithData(deployment);
      // Without S3, a write needs S1. So S1 cannot be behind when it is killed.
      await deployment.stop([3]);
      const survivors = { ...earlier, ...(await deployment.write(2, "later")) };
      await deployment.stop();
      for (const sid of [2, 3]) fs.writeFileSync(join(deployment.dataDir(sid), "version-2/currentEpoch"), "0");
      return { survivors, input: collectDirectories(deployment) };
    },
  },
  {
    procedure: "repairData",
    action: "rebuild",
    title: "the epoch files of all servers are too low, and `diagnose` gets the directories",
    servers: 3,
    kind: "database",
    async cause(deployment) {
      startInEpoch(deployment, 4);
      const survivors = await serveWithData(deployment);
      await deployment.stop();
      for (const sid of deployment.sids) {
        for (const name of ["acceptedEpoch", "currentEpoch"])
          fs.writeFileSync(join(deployment.dataDir(sid), "version-2", name), "1");
      }
      return { survivors, input: collectDirectories(deployment) };
    },
  },
  {
    procedure: "repairData",
    action: "rebuild",
    title: "two emptied servers have elected a leader while the third was down",
    servers: 3,
    kind: "data-lost",
    async cause(deployment) {
      startInEpoch(deployment, 1);
      const survivors = await serveWithData(deployment);
      await emptyMajority(deployment);
      await deployment.write(2, "later");
      return { survivors };
    },
  },
  {
    procedure: "repairData",
    action: "rebuild",
    title: "the weights are 1, 1 and 3, so that the emptied S3 is a quorum alone",
    servers: [1, 1, 3].map((weight, at) => ({ sid: at + 1, role: "participant", group: 1, weight })),
    kind: "data-lost",
    async cause(deployment) {
      startInEpoch(deployment, 1);
      const survivors = await serveWithData(deployment);
      await emptyMajority(deployment);
      await deployment.write(2, "later");
      return { survivors };
    },
  },
  {
    procedure: "repairData",
    action: "rebuild",
    title: "all voters were emptied, and only an observer has the data",
    servers: [1, 2, 3, 4].map((sid) => ({ sid, role: sid === 4 ? "observer" : "participant" })),
    kind: "cannot-follow",
    async cause(deployment) {
      startInEpoch(deployment, 1);
      const survivors = await serveWithData(deployment);
      // An observer serves a write before it has logged it.
      const hasLogged = (value: string) => fs.readFileSync(lastLogFile(deployment, 4)).includes(value);
      await expect.poll(() => Object.values(survivors).every(hasLogged), { timeout: hangLimitMs }).toBe(true);
      await deployment.stop();
      deployment.removeData([1, 2, 3]);
      await serveWithData(deployment, [1, 2, 3], "later");
      await deployment.start([4]);
      await deployment.waitForLog(4, /(?:is less than accepted epoch.*){3}/s);
      return { survivors, check: () => expect(deployment.chosen).toBe(4) };
    },
  },
  {
    procedure: "rescueOverwritten",
    action: "rebuild",
    title: "a leader has overwritten S1, and the operator chooses a stopped voter that has more",
    servers: 5,
    kind: "overwritten",
    async cause(deployment) {
      const earlier = await serveWithData(deployment);
      await deployment.stop([1]);
      const more = await serveWithData(deployment, [2, 3, 4, 5], "more");
      await deployment.stop();
      deployment.removeData([3, 4, 5]);
      await deployment.serve([3, 4, 5]);
      await deployment.stop();
      await deployment.serve([3, 4, 5]);
      await overwriteFirstServer(deployment);
      deployment.chosen = 2;
      return { survivors: { ...earlier, ...more } };
    },
  },
  {
    procedure: "repairData",
    action: "restore",
    title: "the leader of two emptied servers has truncated the log of the third, and there is a backup",
    servers: 3,
    kind: "overwritten",
    async cause(deployment) {
      const survivors = await serveWithData(deployment);
      deployment.backup = deployment.copyData(3);
      await emptyMajority(deployment);
      await deployment.serve([1]);
      await deployment.write(2, "later");
      return { survivors };
    },
  },
  {
    procedure: "repairData",
    action: "restore",
    title: "three of five voters were emptied and reached a higher epoch, while the voters with the data were stopped",
    servers: 5,
    kind: "data-lost",
    async cause(deployment) {
      startInEpoch(deployment, 1);
      const earlier = await serveWithData(deployment);
      await deployment.stop([1]);
      const more = await serveWithData(deployment, [2, 3, 4, 5], "more");
      await deployment.stop();
      deployment.removeData([3, 4, 5]);
      // The lost data is of epoch 2. Each start of S5 restores the quorum, and begins an epoch.
      for (let epoch = 1; epoch <= 3; epoch++) {
        await deployment.stop([5]);
        await deployment.serve([3, 4, 5]);
      }
      await deployment.write(3, "later");
      const epochOf = (sid: number) => Number(fs.readFileSync(join(deployment.dataDir(sid), "version-2/currentEpoch")));
      expect(epochOf(3)).toBeGreaterThan(epochOf(2));
      return { survivors: { ...earlier, ...more } };
    },
  },
  {
    procedure: "repairData",
    action: "restore",
    title: "all servers were emptied, and the backup is one snapshot without epoch files",
    servers: 3,
    kind: "data-lost",
    async cause(deployment) {
      startInEpoch(deployment, 7);
      const survivors = await serveWithData(deployment);
      // A new leader writes a snapshot of all its data.
      await deployment.stop();
      await deployment.serve();
      const snapshots = deployment.sids.flatMap((sid) => deployment.dataFiles(sid, "snapshot"));
      const last = snapshots.reduce((a, b) => (zxidOfFile(a) > zxidOfFile(b) ? a : b));
      await deployment.stop();
      const backup = deployment.createFolder();
      fs.copyFileSync(last, join(backup, basename(last)));
      deployment.backup = [backup];
      deployment.removeData(deployment.sids);
      await serveWithData(deployment, deployment.sids, "later");
      return { survivors };
    },
  },
  {
    procedure: "rescueOverwritten",
    action: "rebuild",
    title: "a standalone server has joined two empty servers",
    servers: 3,
    kind: "overwritten",
    async cause(deployment) {
      deployment.setServerLines(1, []);
      const survivors = await serveWithData(deployment, [1]);
      await deployment.stop([1]);
      deployment.setServerLines(1, deployment.serverLines(1));
      await deployment.serve([2, 3]);
      await overwriteFirstServer(deployment);
      return { survivors };
    },
  },
  {
    procedure: "rescueOverwritten",
    action: "rebuild",
    title: "the leader of two emptied servers has sent a snapshot to the third",
    servers: 3,
    kind: "overwritten",
    async cause(deployment) {
      const survivors = await serveWithData(deployment);
      await emptyMajority(deployment);
      // A second election takes the emptied servers past the epoch of S1, which then gets a snapshot.
      await deployment.stop([3]);
      await deployment.serve([3, 2]);
      await overwriteFirstServer(deployment);
      return { survivors };
    },
  },
  {
    procedure: "removeEmptyLogs",
    title: "a standalone server has an empty log, and `diagnose` gets the file",
    servers: 1,
    kind: "database",
    async cause(deployment) {
      const survivors = await serveWithData(deployment);
      const name = basename(await leaveEmptyLog(deployment));
      return { survivors, input: { "zk1.log": readLog(deployment, 1), [`version-2/${name}`]: "" } };
    },
  },
  {
    procedure: "removeEmptyLogs",
    title: "a member has an empty log, and `diagnose` gets only that member's log",
    servers: 2,
    kind: "database",
    async cause(deployment) {
      const survivors = await serveWithData(deployment);
      await leaveEmptyLog(deployment);
      return { survivors, input: { "zk1.log": deployment.ensemble.server(1).readLog("latest") } };
    },
  },
  {
    procedure: "sortDataFiles",
    title: "dataLogDir was added, and the operator moves the logs",
    servers: 1,
    kind: "database",
    cause: addDataLogDir,
  },
  {
    procedure: "sortDataFiles",
    title: "dataLogDir was added, and the operator removes the setting",
    servers: 1,
    kind: "database",
    useAlternative: true,
    cause: addDataLogDir,
  },
  {
    procedure: "loadLogWithGap",
    title: "a transaction is missing from the middle of a standalone server's log",
    servers: 1,
    kind: "database",
    async cause(deployment) {
      const { "/keep/1": lost = "", ...survivors } = await serveWithData(deployment);
      await deployment.stop();
      const file = lastLogFile(deployment, 1);
      const bytes = fs.readFileSync(file);
      // After the file's header, each entry has an 8-byte checksum, a 4-byte length, the transaction and an end mark.
      let [start, end] = [0, 16];
      while (end < bytes.indexOf(lost)) [start, end] = [end, end + 13 + bytes.readInt32BE(end + 8)];
      fs.writeFileSync(file, Buffer.concat([bytes.subarray(0, start), bytes.subarray(end)]));
      // Only releases from 3.9.4 on refuse the gap, so their error is added to the log.
      const log = readLog(deployment, 1);
      const time = log.match(/^\d{4}-\S+ \S+/gm)?.at(-1);
      const error = "Committed proposal cached out of order: 0x4 is not the next proposal of 0x2";
      const check = () => expect(deployment.dataFiles(1, "snapshot").map(zxidOfFile).at(-1)).toBeGreaterThan(4n);
      return {
        survivors,
        input: { "zk1.log": `${log}${time} [myid:] - ERROR [main:ZKDatabase@1] - ${error}\n` },
        check,
      };
    },
  },
  {
    procedure: "repairData",
    action: "restore",
    title: "a standalone server has a damaged log that can be repaired",
    servers: 1,
    kind: "database",
    async cause(deployment) {
      const earlier = await serveWithData(deployment);
      return { survivors: { ...earlier, ...(await damageLastLog(deployment)) } };
    },
  },
  {
    procedure: "repairData",
    action: "restore",
    title: "a standalone server has a backup, and the repair of its damaged log ends with an exception",
    servers: 1,
    kind: "database",
    async cause(deployment) {
      const survivors = await serveWithData(deployment);
      deployment.backup = deployment.copyData(1);
      await serveWithData(deployment, [1], "later");
      await deployment.stop();
      // The length of the path.
      damageByte(deployment, 1, "/later/1", -4);
      await deployment.startAndFail([1]);
      const check = () => expect(deployment.printedLogs.at(-1)).toMatch(/create \/later,.*\n.*\nEOF reached/);
      return { survivors, check };
    },
  },
  {
    procedure: "repairData",
    action: "restore",
    title: "a standalone server has a damaged log and no backup, and the operator does not repair it",
    servers: 1,
    kind: "database",
    useAlternative: true,
    async cause(deployment) {
      const survivors = await serveWithData(deployment);
      // At its next start, the server writes a snapshot and begins a new log.
      await deployment.stop();
      await damageLastLog(deployment);
      return { survivors };
    },
  },
  {
    procedure: "moveDataDir",
    title: "a cleanup of /tmp has removed only the myid files",
    servers: 2,
    kind: "myid-missing",
    cause: (deployment) => cleanUpTmp(deployment, [1, 2], "myid"),
  },
  {
    procedure: "moveDataDir",
    title: "a reboot has emptied /tmp on two servers, and the third is still down",
    servers: 3,
    kind: "myid-missing",
    cause: (deployment) => cleanUpTmp(deployment, [2, 3]),
  },
  {
    procedure: "separateDataDirs",
    title: "two of three servers share a folder, which has the newest data",
    servers: 3,
    kind: "shared-folder",
    async cause(deployment) {
      const survivors = await serveWithData(deployment, [1, 2]);
      await deployment.stop([2]);
      for (const key of ["dataDir", "dataLogDir"]) deployment.set(2, key, deployment.get(1, key));
      return { survivors };
    },
  },
  {
    procedure: "replaceStandalone",
    title: "a standalone server uses the client port and the folders of a member",
    servers: 3,
    kind: "cannot-bind",
    cause: (deployment) => occupyClientPort(deployment, ["dataDir", "dataLogDir"]),
  },
  {
    procedure: "replaceStandalone",
    title: "a standalone server uses only the client port of a member",
    servers: 3,
    kind: "cannot-bind",
    cause: (deployment) => occupyClientPort(deployment, []),
  },
  {
    procedure: "electNewestData",
    title: "two servers were restored from older copies, and their leader rejects the third",
    servers: 3,
    kind: "ahead-of-leader",
    proxied: true,
    async cause(deployment) {
      const { ensemble } = deployment;
      const earlier = await serveWithData(deployment);
      const copies = [2, 3].map((sid) => [sid, deployment.copyData(sid)] as const);
      const later = await serveWithData(deployment, deployment.sids, "later");
      await deployment.stop();
      for (const [sid, copy] of copies) deployment.replaceData(sid, copy);
      // A leader rejects a follower only until it has a quorum, so S2 must not reach S3 until S3 restarts.
      for (const sid of deployment.sids) deployment.set(sid, "initLimit", "120");
      const release = ensemble.hold((channel, from, to) => channel === "quorum" && from === 2 && to === 3);
      await deployment.start([2, 3]);
      await deployment.waitForLog(3, /LEADING/);
      await deployment.waitForLog(2, /FOLLOWING/);
      await deployment.start([1]);
      await deployment.waitForLog(3, /ahead of the leader/);
      const hasRestarted = () => !ensemble.server(3).readLog("latest").includes("ahead of the leader");
      void ensemble.waitFor("S3 to restart", hasRestarted).then(release, () => {});
      // The zoo.cfg files are left out, because the proxies make them differ.
      const logs = deployment.sids.map((sid) => [`zk${sid}.log`, readLog(deployment, sid)]);
      return { survivors: { ...earlier, ...later }, input: Object.fromEntries(logs) };
    },
  },
  {
    procedure: "initializeEnsemble",
    title: "a new ensemble has db.autocreate=false",
    servers: 3,
    kind: "no-database",
    async cause(deployment) {
      for (const sid of deployment.sids) deployment.set(sid, "db.autocreate", "false");
      await deployment.start(deployment.sids);
      for (const sid of deployment.sids) await deployment.waitForLog(sid, /New election/);
      return { survivors: {} };
    },
  },
  {
    procedure: "freeDiskSpace",
    title: "a full disk has truncated the three newest snapshots of a standalone server",
    servers: 1,
    kind: "disk-failed",
    async cause(deployment) {
      deployment.set(1, "snapCount", "10");
      await deployment.serve();
      const survivors: Tree = {};
      while (deployment.dataFiles(1, "snapshot").length < 9) {
        Object.assign(survivors, await deployment.write(1, `keep-${Object.keys(survivors).length}`));
      }
      const [, zxid = ""] = /^Zxid: 0x(\w+)/m.exec(await deployment.ensemble.server(1).sendCommand("srvr")) ?? [];
      await deployment.stop();
      for (const file of deployment.dataFiles(1, "snapshot").slice(-3)) fs.truncateSync(file, 100);
      // The server writes this snapshot when it starts. Writing to /dev/full fails as on a full disk.
      const next = join(deployment.dataDir(1), `version-2/snapshot.${zxid}`);
      fs.rmSync(next, { force: true });
      fs.symlinkSync("/dev/full", next);
      await deployment.startAndFail([1]);
      fs.rmSync(next, { force: true });
      return { survivors };
    },
  },
];
