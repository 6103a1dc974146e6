import { expect, test } from "vitest";
import { type ComparedProtocol, compareProtocols, loadComparedProtocols } from "../../src/wiring/compare.ts";
import { normalizeForAnyProtocol, readDescription } from "../../src/wiring/protocols/parse-scenario.ts";
import { planScenario } from "../../src/wiring/protocols/plan-scenario.ts";
import { run } from "../cli/fake-io.ts";
import { refusalOf } from "../support/machine.ts";

async function load(fields: object, names: string[], required: string[] = []) {
  const description = await readDescription(JSON.stringify({ servers: 3, leader: 3, ...fields }), "-");
  const cluster = normalizeForAnyProtocol(await planScenario(description));
  const skipped: string[] = [];
  const protocols = await loadComparedProtocols(names, cluster, description, new Set(required), (name) =>
    skipped.push(name),
  );
  return { cluster, protocols, skipped };
}

test("a protocol that cannot run the scenario is skipped, unless the user asked for it or made a mistake", async () => {
  const kafka = "kafka-controller";
  const noReplica = { [kafka]: { partitions: [{ name: "a", replicas: [1], isr: [] }] } };
  expect(await load(noReplica, [kafka, "raft"])).toMatchObject({ skipped: [kafka], protocols: [{ name: "raft" }] });
  expect(await refusalOf(() => load(noReplica, [kafka], [kafka]))).toContain("no in-sync replica");
  expect(await refusalOf(() => load({ [kafka]: { replicationFactor: 4 } }, [kafka]))).toContain("replicationFactor");
});

// After S3, ZooKeeper elects the highest sid, and Elasticsearch the lowest.
const opposites = ["zookeeper", "elasticsearch"];

async function compareAfterCrash(...steps: object[]) {
  const { protocols, cluster } = await load({ steps: [{ fail: 3 }, ...steps] }, opposites);
  return compareProtocols(protocols, cluster, undefined);
}

test("a role means each protocol's own leader, and a sid may stop the leader of only one", async () => {
  const byRole = await compareAfterCrash({ fail: "leader" });
  expect(byRole.rows.map(({ steps }) => steps)).toEqual([undefined, [{ fail: [3] }, { fail: [1] }]]);
  expect(byRole).toMatchObject({ unevenStops: [], refusals: [], losses: [], count: 1 });
  expect((await compareAfterCrash({ fail: 2 })).unevenStops).toEqual([{ protocols: ["zookeeper"], is: 2 }]);
});

test.each([
  [{ fail: "leader" }, { restart: 2 }, /it has not crashed\nthis happens in elasticsearch/],
  [{ pause: "leader" }, { resume: 2 }, /server 2 is not paused\nthis happens in elasticsearch/],
])("%j and %j are refused for the protocol in which S2 does not lead", async (first, second, error) => {
  expect(await refusalOf(() => compareAfterCrash(first, second))).toMatch(error);
});

test.each([
  [true, [6, 7], [5, 6, 7], 6],
  [true, [5, 7], [5, 6, 7], 5],
  [false, [5], [5], undefined],
])(
  "--runs repeats only a random run (%s), and names the first of the seeds %j that lose writes",
  async (drawn, losing, tried, named) => {
    const { protocols, cluster } = await load({ network: { seed: 5 } }, ["zookeeper"]);
    const [zookeeper = expect.fail("no protocol")] = protocols;
    const result = zookeeper.run(5);
    const seeds: number[] = [];
    const runWith: ComparedProtocol["run"] = (seed) => {
      seeds.push(seed);
      return {
        ...result,
        drawn,
        refusedSteps: [2],
        lostWrites: losing.includes(seed) ? { acknowledged: 1, possibly: 0 } : undefined,
      };
    };
    const { losses, refusals, ...comparison } = compareProtocols([{ ...zookeeper, run: runWith }], cluster, 3);
    expect(seeds).toEqual(tried);
    expect(comparison.seeds).toEqual([5, 7]);
    expect(losses.map(({ seed }) => seed)).toEqual([named]);
    expect(refusals).toEqual([{ protocols: ["zookeeper"], is: [2] }]);
  },
);

test("people see a preset's name, and scripts its protocol unless two rows share that", async () => {
  const compare = async (names: string, format: string) =>
    (await run(["compare", "three-server-leader-fails", "--protocols", names, "-f", format])).out;
  expect(await compare("etcd", "markdown")).toMatch(/^\| etcd /m);
  expect(await compare("etcd", "csv")).toMatch(/^raft,/m);
  const { rows, differences } = JSON.parse(await compare("zookeeper,etcd", "json"));
  expect(rows.map(({ preset }: { preset?: string }) => preset)).toEqual([undefined, "etcd"]);
  expect(JSON.stringify(differences)).toContain('"raft"');
  expect(JSON.stringify(JSON.parse(await compare("zookeeper,raft,etcd", "json")).differences)).toContain('"etcd"');
});
