/** Compares the simulation with recordings of real Kafka and Elasticsearch, after each step. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { run } from "../../../../src/library/simulate.ts";
import { sampleEach, slowTest } from "../../../support/tiers.ts";

interface Partition {
  leader: number | null;
  epoch: number;
  isr: readonly number[];
  replicas: readonly number[];
}

/** A recording of Elasticsearch has only `masters`, and one of Kafka has only the other fields. */
interface State {
  /** By sid: the master that each running node names. */
  masters: Record<string, number | null>;
  controller: number | null;
  controllerEpoch: number;
  partitions: Record<string, Partition>;
}

interface Recording {
  readonly scenario: { readonly leader?: number; readonly servers: number | readonly unknown[] };
  readonly after: readonly Partial<State>[];
}

const folder = "fixtures/oracle/kafka-elasticsearch";
const names = readdirSync(folder).map((file) => file.replace(".json", ""));

/** Each seed lets the same brokers win the races as in the real run. All other recordings use seed 1. */
const seeds: Record<string, number> = {
  "kafka-controller-fails": 2,
  "kafka-herd-of-30": 4,
  "kafka-rolling-restart": 5,
  "kafka-stop-controller": 2,
  "kafka-zombie-controller": 8,
};

const knownDifferences: Record<string, readonly string[]> = {
  // A hash table's order decides which failed broker stays in sync.
  "kafka-five-fail": ["step 2, orders-0 isr: real 4, simulated 5", "step 2, orders-1 isr: real 4, simulated 5"],
  // The real leader S2 cannot remove S1 from its in-sync lists, because it must ask the controller, which is S1.
  "kafka-link-to-controller-cut": [
    "step 3, orders-0 isr: real 1,2,3, simulated 2,3",
    "step 3, orders-2 isr: real 1,2, simulated 2",
    "step 4, orders-2 leader: real 1, simulated null",
    "step 4, orders-2 isr: real 1, simulated 2",
  ],
  // Real Kafka refuses the reassignments of step 3, because S4 is down.
  "kafka-reassign-to-dead": [
    "step 3, orders-0 isr: real 1,2, simulated 1,2,3",
    "step 3, orders-0 replicas: real 1,2, simulated 4,3,1,2",
    "step 3, orders-1 replicas: real 2,3, simulated 2,4,3",
    "step 3, orders-2 replicas: real 2,1, simulated 4,2,1",
    "step 4, orders-0 leader: real 2, simulated 3",
    "step 4, orders-0 isr: real 2, simulated 2,3",
    "step 4, orders-0 replicas: real 1,2, simulated 4,3,1,2",
    "step 4, orders-1 replicas: real 2,3, simulated 2,4,3",
    "step 4, orders-2 replicas: real 2,1, simulated 4,2,1",
    "step 5, orders-0 leader: real 2, simulated 3",
    "step 5, orders-0 isr: real 2, simulated 3,4",
    "step 5, orders-0 replicas: real 1,2, simulated 4,3",
    "step 5, orders-1 isr: real 2,3, simulated 2,4",
    "step 5, orders-1 replicas: real 2,3, simulated 2,4",
    "step 5, orders-2 leader: real 2, simulated 4",
    "step 5, orders-2 isr: real 2, simulated 4",
    "step 5, orders-2 replicas: real 2,1, simulated 4",
  ],
};

function findMaster({ sid, to, master }: { sid: number; to: string; master?: number | null }): number | null {
  if (to === "LEADING") return sid;
  // The event of a node that becomes LOOKING names the master that it has lost.
  return to === "LOOKING" ? null : (master ?? null);
}

/** Reads the state after each step from the raw events, without the program's views. */
async function simulateStates({ scenario }: Recording, seed: number): Promise<State[]> {
  const { events } = await run({ ...scenario, network: { seed } });
  const { leader = null, servers } = scenario;
  const state: State = { masters: {}, controller: leader, controllerEpoch: 1, partitions: {} };
  const serverCount = typeof servers === "number" ? servers : servers.length;
  for (let sid = 1; sid <= serverCount; sid++) state.masters[sid] = leader;
  const states: State[] = [];
  for (const event of events) {
    if (event.type === "step" && event.index > 0) states.push(structuredClone(state));
    if (event.type === "state") state.masters[event.sid] = findMaster(event);
    if (event.type === "znode" && event.path === "/controller" && event.change === "deleted") state.controller = null;
    if (event.type === "controller" && event.change === "elected") {
      state.controller = event.sid;
      state.controllerEpoch = event.epoch;
    }
    if (event.type === "partitions") {
      for (const initial of event.partitions) state.partitions[initial.partition] = { ...initial };
    }
    if (event.type === "partition" || event.type === "isr") Object.assign(state.partitions[event.partition], event);
  }
  return [...states, state];
}

/** Names every value of a run, such as "step 2, orders-0 isr". In-sync lists count as sets. */
function listValues(states: readonly Partial<State>[]): Map<string, string> {
  const values = new Map<string, string>();
  states.forEach(({ masters = {}, controller, controllerEpoch, partitions }, index) => {
    const add = (name: string, value: unknown) => values.set(`step ${index + 1}, ${name}`, String(value));
    for (const [sid, master] of Object.entries(masters)) add(`master of S${sid}`, master);
    if (!partitions) return;
    add("controller", controller);
    add("controller epoch", controllerEpoch);
    for (const [name, { leader, isr, replicas, epoch }] of Object.entries(partitions)) {
      add(`${name} leader`, leader);
      add(`${name} isr`, isr.toSorted());
      add(`${name} replicas`, replicas);
      add(`${name} leader epoch`, epoch);
    }
  });
  return values;
}

async function pairValues(name: string) {
  const recording: Recording = JSON.parse(readFileSync(`${folder}/${name}.json`, "utf8"));
  const states = await simulateStates(recording, seeds[name] ?? 1);
  expect(states).toHaveLength(recording.after.length);
  const simulated = listValues(states);
  return [...listValues(recording.after)].map(([label, real]) => ({ label, real, simulated: simulated.get(label) }));
}

const isLeaderEpoch = (label: string) => label.endsWith("leader epoch");

sampleEach(names)("%s differs from the real servers only where that is known", async (name) => {
  const pairs = await pairValues(name);
  const differences = pairs
    .filter(({ label, real, simulated }) => real !== simulated && !isLeaderEpoch(label))
    .map(({ label, real, simulated }) => `${label}: real ${real}, simulated ${simulated}`);
  expect(pairs).not.toEqual([]);
  expect(differences).toEqual(knownDifferences[name] ?? []);
});

test("the manual counts the recordings that agree, and explains each of the others", () => {
  const differing = Object.keys(knownDifferences);
  const agreeing = names.filter((name) => !differing.includes(name));
  expect(readFileSync("docs/accuracy.md", "utf8")).toContain(`${agreeing.length} of ${names.length} agree`);
  for (const name of differing) expect(readFileSync("docs/accuracy.md", "utf8")).toContain(`| \`${name}\` |`);
});

slowTest("as many leader epochs differ as the README of the recordings says", async () => {
  const pairs = (await Promise.all(names.map(pairValues))).flat();
  const epochs = pairs.filter(({ label }) => isLeaderEpoch(label));
  const differing = epochs.filter(({ real, simulated }) => real !== simulated);
  expect(readFileSync("test/suites/recordings/README.md", "utf8")).toContain(
    `${differing.length} of ${epochs.length} differ`,
  );
});
