// Runs the rolling restart of docs/status.md against five real servers.
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { afterEach, beforeEach, expect, onTestFinished, test } from "vitest";
import { Ensemble } from "../../../src/real-ensembles/lab/node/ensemble.ts";
import { runProgram, waitForExit } from "../../cli/run-program.ts";
import { Client } from "./zookeeper-client.ts";

const root = join(import.meta.dirname, "../../..");
const page = readFileSync(join(root, "docs/status.md"), "utf8");
const documentedScript = /^### Restart one server at a time\n.*?^```sh\n(.*?)^```$/ms.exec(page)?.[1];
const sids = [1, 2, 3, 4, 5];
let ensemble: Ensemble;

/**
 * ZooKeeper's defaults. With the lab's delayed logging, a restart during writes can really leave servers with different
 * znodes (probably ZOOKEEPER-4712), and `status` then stops the script.
 */
const diskSettings = ["forceSync=yes", "flushDelay=0", "maxWriteQueuePollTime=0"];

beforeEach(async () => {
  // A long syncLimit keeps a busy machine from starting elections of its own.
  const ticks = { tickTime: 500, initLimit: 60, syncLimit: 60 };
  ensemble = await Ensemble.create({ members: 5, ticks, settings: () => diskSettings });
  await ensemble.start(sids);
});

afterEach(() => ensemble?.dispose());

const findLeader = async () => (await ensemble.settle()) ?? Number.NaN;

/** Starts the script. Its `restart` asks this process to kill and launch a server, and does not wait for the JVM. */
function startScript() {
  const prelude = `zk-elect() { "$node" "$launcher" "$@"; }\nrestart() { echo "$1" >&3; read -r _; }`;
  const shell = spawn("bash", ["-c", `${prelude}\n${documentedScript}`], {
    env: {
      PATH: process.env["PATH"],
      node: process.execPath,
      launcher: join(root, "bin/zk-elect.cjs"),
      servers: ensemble.connectString,
    },
    stdio: ["pipe", "pipe", "pipe", "pipe"],
    detached: true,
  });
  onTestFinished(() => {
    if (shell.pid && shell.exitCode === null) process.kill(-shell.pid, "SIGKILL");
  });
  const script = { restarted: [] as number[], notes: "", ended: waitForExit(shell) };
  shell.stderr?.on("data", (text) => {
    script.notes += text;
  });
  createInterface(shell.stdio[3] as Readable).on("line", async (address) => {
    const sid = ensemble.servers.find((server) => server.address === address)?.sid ?? Number.NaN;
    script.restarted.push(sid);
    await ensemble.kill([sid]);
    await ensemble.launch([sid]);
    shell.stdin?.write("\n");
  });
  return script;
}

/** Creates nodes until `isDone`, and returns the acknowledged ones. After an error, it moves to the next server. */
async function keepWriting(isDone: () => boolean, onWrite: () => void): Promise<string[]> {
  const acknowledged: string[] = [];
  let writes = 0;
  for (let attempt = 0; !isDone(); attempt++) {
    const client = await Client.open(ensemble.server(1 + (attempt % 5)).ports.client).catch(() => undefined);
    try {
      while (client && !isDone()) {
        const name = `write-${writes++}`;
        await client.create(`/${name}`, "x");
        acknowledged.push(name);
        onWrite();
      }
    } catch {
      // The server was restarted, or lost its leader.
    }
    client?.disconnect();
    // Only limits the rate of attempts.
    await ensemble.sleep(50);
  }
  return acknowledged;
}

/** Names the znodes that each server lacks, although another server has them or a client was told of them. */
function describeDifferences(trees: ReadonlyMap<number, ReadonlySet<string>>, acknowledged: readonly string[]): string {
  const all = new Set([...acknowledged, ...[...trees.values()].flatMap((names) => [...names])]);
  const label = (name: string) => (acknowledged.includes(name) ? `${name} (acknowledged)` : name);
  const lines = [...trees].map(([sid, names]) => {
    const missing = [...all].filter((name) => !names.has(name));
    return `S${sid} has ${names.size} znodes, and lacks: ${missing.map(label).join(", ") || "none"}`;
  });
  return lines.join("\n");
}

test("the documented script restarts every server, the leader last, and loses no acknowledged write", {
  timeout: 900_000,
}, async () => {
  const leader = await findLeader();
  const script = startScript();
  const restartsAtWrites = new Set<number>();
  let isDone = false;
  const writing = keepWriting(
    () => isDone,
    () => restartsAtWrites.add(script.restarted.length),
  );
  const { code, out, err } = await script.ended;
  await ensemble.waitFor("a write after the script", () => restartsAtWrites.has(script.restarted.length));
  isDone = true;
  const acknowledged = await writing;
  await findLeader();
  const trees = await ensemble.readZnodes();
  const differences = describeDifferences(trees, acknowledged);

  expect(code, out + err + differences).toBe(0);
  expect(script.restarted).toEqual([...sids.filter((sid) => sid !== leader), leader]);
  expect(out.match(/without an election|after an election/g)).toEqual([
    ...Array(4).fill("without an election"),
    "after an election",
  ]);
  expect([...restartsAtWrites]).toEqual(expect.arrayContaining([1, 2, 3, 4, 5]));
  const hasEveryWrite = (sid: number) => acknowledged.every((name) => trees.get(sid)?.has(name));
  expect(sids.filter(hasEveryWrite), differences).toEqual(sids);
  process.stdout.write(`Acknowledged writes during the rolling restart: ${acknowledged.length}\n`);
});

test("with two servers down, the script waits, and stops a third only after one is back", async () => {
  const leader = await findLeader();
  const [first = 0, , third = 0, fourth = 0] = sids.filter((sid) => sid !== leader);
  await ensemble.kill([third, fourth]);
  await findLeader();
  const script = startScript();
  const refusal = `If S${first} stops now, the ensemble stops serving`;
  await ensemble.waitFor("the script to wait", () => script.notes.includes(refusal));
  // Each poll sends `conf` to the leader, which logs it.
  const countPolls = () => ensemble.server(leader).readLog().split("Processing conf command").length;
  const polls = countPolls();
  await ensemble.waitFor("three more polls", () => countPolls() >= polls + 3);
  expect(script.restarted).toEqual([]);

  await ensemble.launch([third]);
  await ensemble.waitFor("the first restart", () => script.restarted.length > 0);
  expect(await ensemble.server(third).sendCommand("srvr")).toContain("Mode: follower");
  await ensemble.waitFor("the script to wait for the last server", () =>
    /Waiting(?!.*stops now).*\n/.test(script.notes),
  );
  expect(script.restarted).toEqual([first]);
}, 600_000);

test("with a wrong quorum port in one zoo.cfg, --without for the leader does not exit with 0", async () => {
  const leader = await findLeader();
  const [follower = 0, , , successor = 0] = sids.filter((sid) => sid !== leader);
  const ask = (...flags: string[]) =>
    runProgram(["status", ensemble.connectString, "--json", "--timeout", "60000", ...flags]);
  expect((await ask("--without", String(leader), "--wait", "120")).code).toBe(0);

  // Nothing listens on the reserved AdminServer port.
  const { quorum, admin } = ensemble.server(successor).ports;
  const lines = ensemble.memberLines(follower).map((line) => line.replace(`:${quorum}:`, `:${admin}:`));
  ensemble.configure(follower, lines);
  await ensemble.kill([follower]);
  await ensemble.start([follower]);
  expect(await findLeader()).toBe(leader);

  const { code, out } = await ask("--without", String(leader));
  expect(code).toBe(4);
  expect(JSON.parse(out)).toMatchObject({
    without: { keepsServing: null, election: true, doubts: ["lines-differ"] },
    notes: expect.arrayContaining([expect.objectContaining({ kind: "lines-differ", sid: successor })]),
  });
}, 600_000);
