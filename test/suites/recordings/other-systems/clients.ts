/** Runs a scenario on Curator, or on the znode race. `Participants.java` has both. */
import { execFileSync } from "node:child_process";
import { randomInt, randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { Ensemble } from "../../../../src/real-ensembles/lab/node/ensemble.ts";
import { reservePorts } from "../../../../src/real-ensembles/lab/node/ports.ts";
import { loopback } from "../../../../src/real-ensembles/lab/server-config.ts";
import type { Tap } from "./network.ts";
import { type Run, type Scenario, type Situation, sessionMsOf, sidsOf } from "./situations.ts";
import { inTurn, service, Trial, until } from "./trial.ts";

const tickTime = 2000;
const jars = ["curator-recipes", "slf4j-nop"].map((name) => `/usr/share/java/${name}.jar`);

interface Counts {
  readonly watches: Record<number, number>;
  pingMs: number;
}

/** One server serves all runs. Its folder also holds the compiled participants. */
export async function startZooKeeper(): Promise<Ensemble> {
  const zookeeper = await Ensemble.create({
    members: 1,
    ticks: { tickTime, initLimit: 10, syncLimit: 5 },
    settings: () => ["localSessionsEnabled=false", "flushDelay=0", "maxWriteQueuePollTime=0", "maxClientCnxns=0"],
    jvmOptions: ["-Xmx512m"],
  });
  const source = "test/suites/recordings/other-systems/Participants.java";
  execFileSync("javac", ["-cp", jars.join(":"), "-d", zookeeper.folder, source], { stdio: "inherit" });
  await zookeeper.start([1]);
  await zookeeper.settle();
  return zookeeper;
}

export async function recordClients(situation: Situation, zookeeper: Ensemble): Promise<Run> {
  const { scenario } = situation;
  const sessionMs = sessionMsOf(scenario);
  const trial = new Trial(situation);
  const block = await reservePorts(sidsOf(scenario).length + 1);
  const counts: Counts = { watches: {}, pingMs: 0 };
  try {
    for (const sid of sidsOf(scenario)) {
      const target = zookeeper.server(1).ports.client;
      await trial.network.forward(block.portsOf(sid).client, target, () => createTap(trial, sid, counts));
    }
    const addressOf = (sid: number) => `${loopback}:${block.portsOf(sid).client}`;
    await inTurn(() => startParticipants(trial, scenario, javaArguments(scenario, sessionMs, zookeeper), addressOf));
    // Otherwise every fault would come at the same time after a ping.
    await sleep(1000 + randomInt(Math.floor(sessionMs / 3)));
    for (const jvm of trial.processes.values()) jvm.stdin?.write("begin\n");
    const run = await trial.perform(sessionMs + 3 * tickTime);
    return { ...run, ...counts };
  } finally {
    await trial.dispose();
    block.release();
  }
}

function javaArguments(scenario: Scenario, sessionMs: number, { folder }: Ensemble): string[] {
  const { protocol, curator } = scenario;
  const properties = {
    recipe: protocol === "curator" ? (curator?.recipe ?? "LeaderLatch") : protocol,
    path: `/${randomUUID()}`,
    sessionMs,
    turnMs: curator?.turnMs ?? 1000,
    partitions: scenario["znode-race"]?.partitions ?? 1,
  };
  return [
    "-Xmx64m",
    "-XX:+UseSerialGC",
    "-XX:TieredStopAtLevel=1",
    "-XX:-UsePerfData",
    ...Object.entries(properties).map(([name, value]) => `-D${name}=${value}`),
    "-cp",
    [folder, ...jars].join(":"),
    "Participants",
  ];
}

/** The leader joins first, and then the others by sid, as in a simulation that begins with a leader. */
async function startParticipants(
  trial: Trial,
  scenario: Scenario,
  args: readonly string[],
  addressOf: (sid: number) => string,
): Promise<void> {
  const joined = new Set<number>();
  const onLine = (line: string) => {
    const [word, sid] = line.split(" ");
    if (word === "joined") joined.add(Number(sid));
    else if (word === "leads" || word === "stops") trial.noteRole(Number(sid), word === "leads");
    else process.stderr.write(`${line}\n`);
  };
  const faulty = scenario.steps.flatMap(({ fail = [], pause = [] }) => [...fail, ...pause]);
  const shared = trial.spawn("java", args, onLine);
  for (const sid of new Set([scenario.leader, ...sidsOf(scenario)])) {
    const jvm = faulty.includes(sid) ? trial.spawn("java", args, onLine) : shared;
    trial.processes.set(sid, jvm);
    jvm.stdin?.write(`join ${sid} ${addressOf(sid)}\n`);
    await until(`S${sid} to join`, () => joined.has(sid));
  }
}

const notificationXid = -1;
const pingXid = -2;

function createTap(trial: Trial, sid: number, counts: Counts): Tap {
  let lastPing: number | undefined;
  return {
    ends: () => [sid, service],
    onRequest: readXids((xid) => {
      const now = Math.round(performance.now());
      if (xid === pingXid && lastPing !== undefined) counts.pingMs = Math.max(counts.pingMs, now - lastPing);
      lastPing = xid === pingXid ? now : undefined;
    }),
    onResponse: readXids((xid) => {
      if (xid === notificationXid && trial.hasBegun) counts.watches[sid] = (counts.watches[sid] ?? 0) + 1;
    }),
  };
}

/** Each packet of ZooKeeper's client protocol begins with its length and its xid. */
function readXids(onXid: (xid: number) => void): (bytes: Buffer) => void {
  let unread = Buffer.alloc(0);
  return (bytes) => {
    unread = Buffer.concat([unread, bytes]);
    while (unread.length >= 8 && unread.length >= 4 + unread.readInt32BE(0)) {
      onXid(unread.readInt32BE(4));
      unread = unread.subarray(4 + unread.readInt32BE(0));
    }
  };
}
