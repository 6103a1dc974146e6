/** The recipes: the actions performed on the servers in each recording. README.md describes the results. */
import * as fs from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { loopback } from "../../../src/real-ensembles/lab/server-config.ts";
import { layouts, type Recipe, type Recorder } from "./recorder.ts";

const five = [1, 2, 3, 4, 5];

/** Starts all members, optionally writes, and observes them. */
async function startAll(r: Recorder, write?: () => Promise<void>): Promise<void> {
  await r.serve(...r.members);
  await write?.();
  await r.observe();
}

async function bringBack(r: Recorder, sid: number): Promise<void> {
  await r.serve(sid);
  r.note(`server ${sid} is back`);
  await r.observe();
}

/** Kills the leader, and starts that server again after the others have elected a new leader. */
async function restartLeader(r: Recorder): Promise<void> {
  const leader = await r.findLeader();
  r.mark();
  await r.crash(leader);
  await r.waitUntilSettled(...r.others(leader));
  r.note(`killed leader ${leader}`);
  await r.observe();
  await bringBack(r, leader);
}

async function startAllAndRestartLeader(r: Recorder): Promise<void> {
  await startAll(r);
  await restartLeader(r);
}

async function findFollower(r: Recorder): Promise<number> {
  return Math.min(...r.others(await r.findLeader()));
}

/** Writes 1 into an epoch file of a follower that is in epoch 2. */
async function resetEpochFile(r: Recorder, file: string): Promise<void> {
  await r.serve(1, 2, 3);
  await r.write(1, 2);
  await r.crash(1, 2, 3);
  await startAll(r, () => r.write(1, 2));
  const follower = await findFollower(r);
  r.mark();
  await r.crash(follower);
  fs.writeFileSync(r.dataPath(follower, `version-2/${file}`), "1\n");
  await r.start(follower);
  await r.waitForLog(follower, "Unable to load database on disk");
  r.note(`stopped follower ${follower}, wrote 1 to its ${file} and started it`);
  await r.sleep(1000);
  await r.observe();
}

/** Cuts off the leader, which then makes two proposals that reach no other server. Returns the leader's sid. */
async function cutOffLeader(r: Recorder): Promise<number> {
  await startAll(r, () => r.transact(1, 4));
  const leader = await r.findLeader();
  r.mark();
  r.ensemble.partition([[leader], r.others(leader)]);
  await r.propose(leader, 2);
  return leader;
}

/** Cuts off the leader until it has stepped down and the others have a new leader. Returns the old leader's sid. */
async function deposeLeader(r: Recorder): Promise<number> {
  const deposed = await cutOffLeader(r);
  await r.waitForLog(deposed, "New election");
  await r.waitUntilSettled(...r.others(deposed));
  r.note(`cut off leader ${deposed}, where two proposals were made`);
  await r.observe(...r.others(deposed));
  return deposed;
}

/** Ends a partition, and waits for the servers that were cut off. */
async function heal(r: Recorder, ...cutOff: readonly number[]): Promise<void> {
  r.mark();
  r.ensemble.heal();
  await r.waitUntilSettled(...cutOff);
  r.note("together again");
  await r.observe();
}

/** Kills the follower S1, and lets it miss some zxids. */
async function missWrites(r: Recorder, zxids: number, note = "killed 1, wrote to 2"): Promise<void> {
  await r.crash(1);
  await r.transact(2, zxids);
  r.note(note);
  await r.observe(2, 3);
}

/** Starts S1, and gives it time to apply what the leader sends. */
async function catchUp(r: Recorder): Promise<void> {
  await r.serve(1);
  await r.sleep(2000);
  r.note("server 1 is back");
  await r.observe();
}

async function restartWithFirstServer(r: Recorder): Promise<void> {
  await r.crash(2, 3);
  await r.serve(1, 2, 3);
  r.note("killed 2 and 3, and started all");
  await r.observe();
}

const allowReconfig = ["reconfigEnabled=true", "skipACL=yes"];

/** Starts S1 to S3 so that S2 leads, and any client may change the members. */
async function startReconfigurable(r: Recorder): Promise<void> {
  for (const sid of r.members) r.configure(sid, r.members, allowReconfig);
  await r.serve(1, 2);
  await r.serve(3);
  await r.write(1, 2);
  await r.observe();
}

async function reconfigure(r: Recorder, sid: number, change: { joining: string } | { leaving: string }): Promise<void> {
  const client = await r.openClient(sid);
  await client.reconfigure(change);
  await r.sleep(2000);
  // If the leader changes, the server has already closed the connection.
  await client.close().catch(() => client.disconnect());
  r.note(`reconfig ${"joining" in change ? `-add ${change.joining}` : `-remove ${change.leaving}`}`);
}

/** Lets the servers notice the last action, and notes the time, who votes, and what each of S1 to S6 answers. */
async function noteMoment(r: Recorder, action: string, voters: readonly number[] | "mixed"): Promise<void> {
  await r.sleep(4000);
  r.note(`${new Date().toISOString()} ${action}; voters ${voters}`);
  await r.observe(...five, 6);
}

/** Kills `sid`, and waits until the others have elected a leader. */
async function crashLeader(r: Recorder, sid: number, others: readonly number[]): Promise<void> {
  r.mark();
  await r.crash(sid);
  await r.waitUntilSettled(...others);
}

/** Starts five servers so that S5 leads, and kills it. S4 is elected. */
async function startFiveAndKillLeader(r: Recorder): Promise<void> {
  await r.serve(1, 2, 5);
  await r.serve(3, 4);
  await noteMoment(r, "started 1 to 5", five);
  await crashLeader(r, 5, [1, 2, 3, 4]);
  await noteMoment(r, "killed leader 5", five);
}

export const recipes: Readonly<Record<string, Recipe>> = {
  "three-confluent": {
    layout: layouts.confluent,
    async run(r) {
      await r.start(1);
      await r.sleep(2000);
      await r.start(2);
      await r.waitUntilSettled(1, 2);
      await r.serve(3);
      await r.write(1, 4);
      await r.observe();
      await restartLeader(r);
    },
  },
  "five-strimzi": {
    members: five,
    layout: layouts.strimzi,
    async run(r) {
      await startAll(r, () => r.write(2, 4));
      await r.crash(2);
      r.note("killed follower 2");
      await bringBack(r, 2);
      await restartLeader(r);
    },
  },
  "apache-conf": {
    maxLogSize: "16KB",
    async run(r) {
      await startAll(r, () => r.write(1, 2));
      await restartLeader(r);
    },
  },
  "paused-leader": {
    async run(r) {
      await startAll(r);
      const leader = await r.findLeader();
      r.mark();
      r.ensemble.pause([leader]);
      await r.waitUntilSettled(...r.others(leader));
      r.note(`stopped leader ${leader} (SIGSTOP)`);
      await r.observe(...r.others(leader));
      r.mark();
      r.ensemble.resume([leader]);
      await r.waitUntilSettled(leader);
      r.note(`server ${leader} goes on (SIGCONT)`);
      await r.observe();
    },
  },
  "unresolved-host": {
    async run(r) {
      for (const sid of [1, 2]) r.configure(sid, [1, 2], [r.memberLine(3).replace(loopback, "no-such-host.invalid")]);
      await r.start(1);
      await r.sleep(8000);
      await r.start(2);
      await r.waitUntilSettled(1, 2);
      await r.observe(1, 2);
    },
  },
  "id-not-in-list": {
    extras: [4],
    async run(r) {
      await r.serve(1, 2, 3);
      await r.start(4);
      await r.waitForLog(4, "not in the peer list");
      await r.observe(1, 2, 3, 4);
    },
  },
  "missing-myid": {
    async run(r) {
      fs.rmSync(r.dataPath(3, "myid"));
      await r.start(1, 2, 3);
      await r.waitUntilSettled(1, 2);
      await r.waitForLog(3, "myid file is missing");
      await r.observe();
    },
  },
  "port-taken": {
    async run(r) {
      const otherProgram = createServer((socket) => socket.on("error", () => {}).unref());
      otherProgram.listen(r.ensemble.server(2).ports.election, loopback).unref();
      await r.start(1, 2, 3);
      await r.waitUntilSettled(1, 3);
      await r.waitForLog(2, "leaving the listener thread");
      await r.sleep(5000);
      await r.observe();
    },
  },
  "epoch-older-than-zxid": { quiet: true, run: (r) => resetEpochFile(r, "currentEpoch") },
  "accepted-epoch-behind": { quiet: true, run: (r) => resetEpochFile(r, "acceptedEpoch") },
  "members-disagree": {
    extras: [4],
    async run(r) {
      for (const sid of [2, 4]) r.configure(sid, [1, 2, 4]);
      await r.serve(2, 4);
      await r.start(1);
      await r.waitForLog(1, "Notification time out", 5);
      await r.observe(1, 2, 4);
    },
  },
  "unlisted-follower": {
    extras: [4],
    async run(r) {
      r.configure(4, [1, 2, 4]);
      await r.start(1, 4);
      await r.sleep(5000);
      await r.start(2);
      await r.waitUntilSettled(1, 2, 4);
      await r.observe(1, 2, 4);
    },
  },
  "wiped-majority": {
    quiet: true,
    async run(r) {
      for (let epoch = 1; epoch <= 2; epoch++) {
        await startAll(r, () => r.write(1, 2));
        await r.crash(1, 2, 3);
      }
      for (const sid of [1, 2]) r.ensemble.server(sid).wipe();
      r.note("killed all, emptied 1 and 2");
      await r.serve(1, 2);
      r.note("started 1 and 2");
      await r.observe();
      await r.start(3);
      await r.waitForLog(3, "New election", 3);
      r.note("started 3");
      await r.observe();
    },
  },
  hierarchical: {
    members: [1, 2, 3, 4, 5, 6, 7, 8, 9],
    quiet: true,
    async run(r) {
      const groups = ["group.1=1:2:3", "group.2=4:5:6", "group.3=7:8:9", ...r.members.map((sid) => `weight.${sid}=1`)];
      for (const sid of r.members) r.configure(sid, r.members, groups);
      await startAll(r);
      r.mark();
      await r.crash(7, 8, 9);
      await r.sleep(3000);
      await r.waitUntilSettled(1, 2, 3, 4, 5, 6);
      r.note("killed group 3");
      await r.observe(1, 2, 3, 4, 5, 6);
      r.mark();
      await r.crash(4, 6);
      await r.waitForLog(5, "New election");
      await r.sleep(2000);
      r.note("killed 4 and 6");
      await r.observe(1, 2, 3, 5);
    },
  },
  // In the committed recording, iptables dropped all packets to the quorum port of S3.
  "leader-port-blocked": {
    proxied: true,
    quiet: true,
    async run(r) {
      const unblock = r.ensemble.hold((channel, _, to) => channel === "quorum" && to === 3);
      await r.start(3);
      await r.waitForLog(3, "New election");
      await r.start(1);
      await r.waitForLog(1, "LEADING|FOLLOWING");
      await r.start(2);
      await r.waitForLog(3, "New election", 4);
      await r.observe();
      r.mark();
      unblock();
      await r.waitUntilSettled(1, 2, 3);
      r.note("port 22803 open again");
      await r.observe();
    },
  },
  // In the committed recording, `tc qdisc add … tbf rate 4mbit burst 32kb latency 400ms` slowed down the link of S3.
  "slow-snapshot": {
    proxied: true,
    initLimit: 4,
    async run(r) {
      await startAll(r, () => r.write(3, 40, "x".repeat(90_000)));
      await r.crash(1, 2, 3);
      r.ensemble.server(1).wipe();
      r.note("killed all, emptied 1, stalled the snapshots that 3 sends");
      r.mark();
      const isSending = () => /Sending snapshot(?![\s\S]*New election)/.test(r.readNewLines(3));
      const speedUp = r.ensemble.hold((channel, from) => channel === "quorum" && from === 3 && isSending());
      await r.start(1, 3);
      await r.waitForLog(3, "New election", 4);
      r.note("started 1 and 3");
      await r.observe();
      r.mark();
      speedUp();
      await r.waitUntilSettled(1, 3);
      r.note("the line is as fast as before");
      await r.observe();
    },
  },
  partition: {
    members: five,
    proxied: true,
    quiet: true,
    async run(r) {
      await startAll(r);
      const minority = [await r.findLeader(), await findFollower(r)];
      const majority = r.others(...minority);
      r.mark();
      r.ensemble.partition([minority, majority]);
      await r.waitUntilSettled(...majority);
      for (const sid of minority) await r.waitForLog(sid, "New election");
      await r.sleep(3000);
      r.note(`parted ${minority.join(" and ")} from the others`);
      await r.observe(...majority);
      await heal(r, ...minority);
    },
  },
  // In the committed recording, iptables dropped each packet of over 60 bytes from S1 to S3, from or to port 3888.
  "one-way": {
    proxied: true,
    async run(r) {
      // S1 starts first, so that S3 opens the connection. S1 could not, because its first message is held back too.
      const deliver = r.ensemble.hold((channel, from, to) => channel === "election" && from === 1 && to === 3);
      await r.start(1);
      await r.waitForLog(1, "New election");
      await r.start(3);
      await r.waitForLog(1, "New election", 2);
      await r.waitForLog(3, "Notification time out: 25600");
      r.note("1 hears 3, 3 does not hear 1");
      r.mark();
      deliver();
      await r.waitUntilSettled(1, 3);
      r.note("nothing is dropped any more");
      await r.observe(1, 3);
    },
  },
  "ensemble-restarts": {
    quiet: true,
    async run(r) {
      await startAll(r);
      for (let time = 0; time < 3; time++) {
        await r.crash(1, 2, 3);
        r.note("killed all");
        await startAll(r);
      }
    },
  },
  "follower-restarts": {
    layout: layouts.strimzi,
    quiet: true,
    async run(r) {
      await startAll(r);
      const follower = await findFollower(r);
      for (let time = 0; time < 10; time++) {
        await r.crash(follower);
        await r.serve(follower);
      }
      r.note(`killed and started follower ${follower} ten times`);
      await r.observe();
    },
  },
  "debug-staggered": {
    debug: true,
    async run(r) {
      for (const sid of [2, 3, 1]) {
        await r.start(sid);
        await r.sleep(sid * 300);
      }
      await r.waitUntilSettled(1, 2, 3);
      await r.observe();
      await restartLeader(r);
    },
  },
  // Time zones with these offsets have the same effect on a log as wrong clocks.
  "skewed-clocks": { quiet: true, zones: { 2: "GMT-00:02", 3: "GMT+00:01" }, run: startAllAndRestartLeader },
  "time-zones": { quiet: true, zones: { 2: "America/New_York", 3: "Asia/Kolkata" }, run: startAllAndRestartLeader },
  "deposed-leader": { proxied: true, quiet: true, run: async (r) => heal(r, await deposeLeader(r)) },
  "deposed-leader-late": {
    proxied: true,
    quiet: true,
    async run(r) {
      const deposed = await deposeLeader(r);
      const other = Math.min(...r.others(deposed));
      await r.transact(other, 3);
      r.note(`wrote to ${other}`);
      await r.observe(...r.others(deposed));
      await heal(r, deposed);
    },
  },
  "deposed-leader-killed": {
    proxied: true,
    quiet: true,
    async run(r) {
      const deposed = await cutOffLeader(r);
      await r.crash(deposed);
      await r.waitUntilSettled(...r.others(deposed));
      r.note(`cut off leader ${deposed}, where two proposals were made, and killed it`);
      await r.observe(...r.others(deposed));
      r.ensemble.heal();
      await bringBack(r, deposed);
    },
  },
  // A leader keeps the last 500 proposals in memory (commitLogCount). It sends older ones from its transaction log,
  // unless they span two log files. Then it sends a snapshot.
  "lagging-follower": {
    quiet: true,
    async run(r) {
      await startAll(r, () => r.transact(2, 4));
      for (const zxids of [3, 500, 501]) {
        await missWrites(r, zxids, `killed 1, wrote to 2: ${zxids} zxids`);
        await catchUp(r);
      }
      await missWrites(r, 3, "killed 1, wrote to 2: 3 zxids");
      await r.crash(2, 3);
      await r.serve(2, 3);
      await r.transact(2, 501);
      r.note("killed 2 and 3 and started them, wrote to 2: 501 zxids");
      await r.observe(2, 3);
      await catchUp(r);
    },
  },
  // After a restart, a leader has in memory only what it logged since its last snapshot. Each new leader takes one.
  "restarted-ensemble": {
    quiet: true,
    async run(r) {
      await startAll(r, () => r.transact(2, 4));
      await missWrites(r, 3);
      await restartWithFirstServer(r);
      await missWrites(r, 3);
      await r.crash(2, 3);
      await r.serve(2, 3);
      r.note("killed 2 and 3, and started them");
      await r.observe(2, 3);
      await restartWithFirstServer(r);
    },
  },
  // The committed recording had one network namespace per server. In the lab, S1 and S2 can listen on each other's
  // address, so the first wait would time out.
  "swapped-ids": {
    quiet: true,
    needs: "one host per server",
    async run(r) {
      await startAll(r);
      await r.crash(1, 2);
      fs.writeFileSync(r.dataPath(1, "myid"), "2\n");
      fs.writeFileSync(r.dataPath(2, "myid"), "1\n");
      r.mark();
      await r.start(1, 2);
      for (const sid of [1, 2]) await r.waitForLog(sid, "leaving the listener thread");
      r.note("killed 1 and 2, and started each with the id of the other");
      await r.sleep(5000);
      await r.observe();
    },
  },
  "swapped-ports": {
    quiet: true,
    async run(r) {
      const swapped = r.members.map((sid) => r.memberLine(sid).replace(/:(\d+):(\d+)$/, ":$2:$1"));
      r.configure(3, [], swapped);
      await r.start(1, 2, 3);
      await r.waitUntilSettled(1, 2);
      await r.waitForLog(3, "Notification time out", 5);
      await r.observe();
    },
  },
  "cut-in-halves": {
    members: [1, 2, 3, 4],
    proxied: true,
    quiet: true,
    async run(r) {
      await startAll(r);
      r.mark();
      r.ensemble.partition([[1, 2], r.others(1, 2)]);
      for (const sid of [1, 4]) await r.waitForLog(sid, "Notification time out", 5);
      r.note("cut 1 and 2 off from 3 and 4");
      await r.observe();
    },
  },
  // "Server 22" is a second process with a copy of the zoo.cfg of S2.
  "started-twice": {
    extras: [22],
    quiet: true,
    async run(r) {
      await r.serve(1, 2, 3);
      fs.copyFileSync(r.ensemble.server(2).configFile, r.ensemble.server(22).configFile);
      await r.start(22);
      await r.waitForLog(22, "exiting abnormally");
      await r.sleep(1000);
      r.note("started 2 once more");
      await r.observe();
    },
  },
  "restored-copy": {
    quiet: true,
    async run(r) {
      const [data, copy] = [r.dataPath(1, "version-2"), join(r.ensemble.folder, "copy")];
      await r.serve(1, 2, 3);
      await r.write(1, 5);
      await r.crash(1, 2, 3);
      fs.cpSync(data, copy, { recursive: true });
      await startAll(r, () => r.write(2, 20));
      await r.crash(1, 2, 3);
      for (const sid of [1, 2]) r.ensemble.server(sid).wipe();
      fs.renameSync(copy, data);
      await r.serve(1, 2);
      await r.serve(3);
      r.note("killed all; gave 1 an older copy, and emptied 2; started 1 and 2, then 3");
      await r.observe();
    },
  },
  "damaged-log": {
    quiet: true,
    async run(r) {
      await r.serve(1, 2, 3);
      await r.write(1, 5);
      await r.crash(1);
      const file = fs.openSync(r.dataPath(1, "version-2/log.100000001"), "r+");
      fs.writeSync(file, "garbage garbage", 200);
      fs.closeSync(file);
      r.mark();
      await r.start(1);
      await r.waitForLog(1, "Unable to load database on disk");
      await r.sleep(1000);
      r.note("killed 1, overwrote some bytes of its transaction log, and started it");
      await r.observe();
    },
  },
  "removed-member": {
    quiet: true,
    async run(r) {
      await startReconfigurable(r);
      await reconfigure(r, 1, { leaving: "3" });
      await r.crash(3);
      r.note("killed 3");
      await r.observe(1, 2);
      r.mark();
      await r.crash(2);
      r.note("killed 2");
      await r.waitForLog(1, "Notification time out", 6);
      await r.observe(1);
    },
  },
  "left-behind": {
    extras: [4, 5],
    quiet: true,
    async run(r) {
      await startReconfigurable(r);
      for (const sid of [4, 5]) {
        r.configure(sid, [1, 2, 3, sid], allowReconfig);
        await r.serve(sid);
      }
      await r.crash(3);
      r.note("killed 3");
      const joining = [4, 5].map((sid) => `${r.memberLine(sid)};${r.ensemble.server(sid).address}`).join(",");
      await reconfigure(r, 1, { joining });
      await reconfigure(r, 4, { leaving: "1,2" });
      await r.crash(1, 2);
      r.note("killed 1 and 2");
      r.mark();
      await r.start(3);
      r.note("started 3");
      await r.waitForLog(3, "Notification time out", 6);
      await r.observe(3, 4, 5);
    },
  },
  // As in the Pravega operator, a server is added as an observer before it starts, and is promoted once it serves.
  "with-promoted-observers": {
    members: [1],
    extras: [2, 3],
    async run(r) {
      const lineOf = (sid: number, role: string) => `${r.memberLine(sid)}:${role};${r.ensemble.server(sid).address}`;
      r.configure(1, [1], allowReconfig);
      await startAll(r, () => r.transact(1, 4));
      const observers: string[] = [];
      for (const sid of [2, 3]) {
        observers.push(lineOf(sid, "observer"));
        await reconfigure(r, 1, { joining: lineOf(sid, "observer") });
        r.configure(sid, [1], [...observers, ...allowReconfig]);
        await r.start(sid);
        await r.waitForLog(sid, "Peer state changed: observing - broadcast");
        await r.observe(1, sid);
        await r.sleep(3000);
      }
      // The new list needs a quorum of connected followers (PrepRequestProcessor). S2 follows once it is removed.
      await reconfigure(r, 1, { leaving: "2" });
      await r.sleep(1000);
      for (const sid of [2, 3]) {
        await reconfigure(r, 1, { joining: lineOf(sid, "participant") });
        await r.observe(1, 2, 3);
        await r.sleep(3000);
      }
      r.mark();
      await r.crash(1);
      await r.waitUntilSettled(2, 3);
      r.note("killed leader 1");
      await r.transact(2, 3);
      await r.observe(2, 3);
    },
  },
  "with-reconfigured-members": {
    members: five,
    extras: [6],
    quiet: true,
    async run(r) {
      for (const sid of five) r.configure(sid, five, allowReconfig);
      await startFiveAndKillLeader(r);
      await reconfigure(r, 1, { leaving: "5" });
      await noteMoment(r, "removed 5", [1, 2, 3, 4]);
      r.mark();
      // The change of leader can close the connection before the answer arrives.
      await reconfigure(r, 1, { leaving: "4" }).catch(() => r.note("reconfig -remove 4"));
      await r.waitUntilSettled(1, 2, 3);
      await r.crash(4);
      await noteMoment(r, "removed and killed leader 4", [1, 2, 3]);
      const leader = await r.findLeader();
      const [old = 0, kept = 0] = r.others(leader);
      await r.crash(kept);
      await noteMoment(r, `killed ${kept}`, [1, 2, 3]);
      await r.serve(kept);
      await noteMoment(r, `started ${kept}`, [1, 2, 3]);
      r.configure(6, [1, 2, 3, 6], allowReconfig);
      await r.serve(6);
      await reconfigure(r, leader, { joining: `${r.memberLine(6)};${r.ensemble.server(6).address}` });
      await noteMoment(r, "started and added 6", [1, 2, 3, 6]);
      await reconfigure(r, leader, { leaving: `${old}` });
      await r.crash(old);
      const voters = [kept, leader, 6].sort();
      await noteMoment(r, `removed and killed ${old}`, voters);
      await crashLeader(r, leader, [kept, 6]);
      await noteMoment(r, `killed leader ${leader}`, voters);
    },
  },
  "with-restarted-members": {
    members: five,
    extras: [6],
    quiet: true,
    async run(r) {
      const restart = async (sid: number, members: readonly number[]) => {
        await r.crash(sid);
        await r.sleep(1000);
        r.configure(sid, members);
        await r.serve(sid);
      };
      await startFiveAndKillLeader(r);
      await crashLeader(r, 4, [1, 2, 3]);
      await noteMoment(r, "killed leader 4", five);
      for (const sid of [1, 2, 3]) {
        await restart(sid, [1, 2, 3]);
        await noteMoment(r, `restarted ${sid} with the list 1,2,3`, sid === 3 ? [1, 2, 3] : "mixed");
      }
      const leader = await r.findLeader();
      const [old = 0, kept = 0] = r.others(leader);
      await r.crash(old);
      await noteMoment(r, `killed ${old}`, [1, 2, 3]);
      const voters = [kept, leader, 6].sort();
      r.configure(6, voters);
      await r.serve(6);
      await noteMoment(r, `started 6 with the list ${voters}`, "mixed");
      await restart(kept, voters);
      await noteMoment(r, `restarted ${kept} with that list`, "mixed");
      await restart(leader, voters);
      await noteMoment(r, `restarted ${leader} with that list`, voters);
      await r.crash(kept);
      await noteMoment(r, `killed ${kept}`, voters);
    },
  },
};
