import { expect, test } from "vitest";
import { compare, readScenario, run, simulateProtocol } from "../../src/index.ts";
import { sampleEach } from "../support/tiers.ts";

const plain = { servers: 5, steps: [{ start: [1, 2, 3, 4, 5] }, { fail: "leader" }] };
const underZooKeeper = [{ start: [1, 2, 3, 4, 5] }, { fail: [5] }];
const read = () => readScenario(JSON.stringify(plain), "plain.json");

sampleEach(["raft", "kafka-controller", "curator"])("a role means the leader under %s", async (protocol) => {
  const cluster = await read();
  const expected = await run(plain, { protocol });
  expect(expected.header.cluster.steps).not.toEqual(underZooKeeper);
  expect(await run(cluster, { protocol })).toEqual(expected);
  expect(await simulateProtocol(protocol, cluster, () => {})).toEqual(expected.result);
});

test("compare crashes each protocol's own leader", async () => {
  const options = { format: "json", protocols: ["zookeeper", "curator"] } as const;
  const { rows } = JSON.parse(await compare(await read(), options));
  expect(rows).toMatchObject([{ lostLeader: true }, { lostLeader: true }]);
});

test("a copy has only the sids", async () => {
  const cluster = await read();
  expect((await run({ ...cluster }, { protocol: "curator" })).header.cluster.steps).toEqual(underZooKeeper);
});

test("a change to the result is not lost under another protocol", async () => {
  const cluster = await read();
  cluster.steps.pop();
  expect((await run(cluster, { protocol: "curator" })).header.cluster.steps).toEqual(underZooKeeper.slice(0, 1));
});

test("readScenario drops the columns that ignoreColumn names, and refuses other names and options", async () => {
  const text = "sid,zxid,power\n1,8,on\n2,9,off\n3,7,on\n";
  const plainTable = await readScenario("sid,zxid\n1,8\n2,9\n3,7\n", "f");
  for (const ignoreColumn of ["power", ["power"]])
    expect(await readScenario(text, "f", { ignoreColumn })).toEqual(plainTable);
  await expect(readScenario(text, "f", { ignoreColumn: "powr" })).rejects.toThrow("did you mean power?");
  await expect(readScenario(text, "f", { ignore: "power" })).rejects.toThrow('unknown option "ignore"');
});
