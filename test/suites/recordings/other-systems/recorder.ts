import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { recordClients, startZooKeeper } from "./clients.ts";
import { recordEtcd } from "./etcd.ts";
import { type Run, recordingFile, type Situation, situations } from "./situations.ts";

export { situations };

/** A run mostly waits. etcd runs fewer at once, because load causes elections in it. */
const etcdRunsAtOnce = 8;
const clientRunsAtOnce = 20;

/** Replaces the recorded runs of the named situations. */
export async function record(names: readonly string[]): Promise<void> {
  const named = Object.entries(situations).filter(([name]) => names.includes(name));
  const ofEtcd = named.filter(([, { scenario }]) => scenario.protocol === "etcd");
  const ofClients = named.filter((entry) => !ofEtcd.includes(entry));
  await recordAll(ofEtcd, etcdRunsAtOnce, recordEtcd);
  if (ofClients.length === 0) return;
  const zookeeper = await startZooKeeper();
  try {
    await recordAll(ofClients, clientRunsAtOnce, (situation) => recordClients(situation, zookeeper));
  } finally {
    await zookeeper.dispose();
  }
}

async function recordAll(
  named: readonly (readonly [string, Situation])[],
  atOnce: number,
  recordOne: (situation: Situation) => Promise<Run>,
): Promise<void> {
  const queue = named.flatMap(([name, situation]) => {
    const lines: string[] = [];
    return Array.from({ length: situation.runs }, () => ({ name, situation, lines }));
  });
  const work = async () => {
    for (let next = queue.shift(); next; next = queue.shift()) {
      const { name, situation, lines } = next;
      lines.push(JSON.stringify({ situation: name, ...(await recordOne(situation)) }));
      if (lines.length === situation.runs) save(name, lines);
    }
  };
  await Promise.all(Array.from({ length: atOnce }, work));
}

function save(name: string, lines: readonly string[]): void {
  const old = existsSync(recordingFile) ? readFileSync(recordingFile, "utf8").trimEnd().split("\n") : [];
  const all = Object.keys(situations).flatMap((each) =>
    each === name ? lines : old.filter((line) => JSON.parse(line).situation === each),
  );
  writeFileSync(recordingFile, `${all.join("\n")}\n`);
  process.stdout.write(`recorded ${name}\n`);
}
