import * as fc from "fast-check";
import { expect, test } from "vitest";
import { stringify } from "yaml";
import { serializeCluster, serializeStep } from "../../../../src/core/scenario/normalize/to-json.ts";
import { slowTest } from "../../../support/tiers.ts";
import { cluster } from "../arbitrary.ts";
import { read } from "../helpers.ts";

slowTest("a serialized cluster reads back unchanged, as JSON and as YAML", async () => {
  await fc.assert(
    fc.property(cluster, async (original) => {
      const description = serializeCluster(original);
      const fromJson = await read(JSON.stringify(description), "described.json");
      // Reading adds an empty `assumed` where a stated epoch matters. The generated clusters lack it.
      const servers = fromJson.servers.map(({ assumed, ...server }) =>
        assumed?.length ? { ...server, assumed } : server,
      );
      expect({ ...fromJson, servers }).toEqual(original);
      expect(await read(stringify(description), "described.yaml")).toEqual(fromJson);
      expect(await read(JSON.stringify(serializeCluster(fromJson)), "again.json")).toEqual(fromJson);
    }),
  );
});

test("network and timing defaults are omitted, and server defaults are written", async () => {
  expect(serializeCluster(await read("servers: 1\nnetwork: { seed: 7 }\ntiming: { tickTime: 100 }"))).toEqual({
    servers: [{ sid: 1, zxid: "0x0", epoch: 0, electionEpoch: 0, role: "participant" }],
    leader: null,
    until: "established",
    steps: [{ start: [1] }],
    network: { seed: 7 },
    timing: { tickTime: 100 },
  });
});

test("zxids are lower-case hexadecimal", async () => {
  const { servers } = serializeCluster(await read('servers: [{ sid: 1, zxid: "0xABCDEF" }]'));
  expect(servers[0]?.zxid).toBe("0xabcdef");
});

test("acceptedEpoch and history fields are written only if they differ from the defaults", async () => {
  const text = `
servers:
  - { sid: 1, zxid: "1:8", acceptedEpoch: 1 }
  - { sid: 2, log: ["1:7", "1:8"], snapshot: "1:6", acceptedEpoch: 2 }
committed: "1:7"
commitLogCount: 3`;
  expect(serializeCluster(await read(text))).toMatchObject({
    servers: [
      { sid: 1, zxid: "0x100000008", epoch: 1, electionEpoch: 0, role: "participant" },
      {
        ...{ sid: 2, zxid: "0x100000008", epoch: 1, acceptedEpoch: 2, electionEpoch: 0, role: "participant" },
        ...{ log: ["0x100000007", "0x100000008"], snapshot: "0x100000006" },
      },
    ],
    committed: "0x100000007",
    commitLogCount: 3,
  });
  expect(serializeCluster(await read(text)).servers[0]).not.toHaveProperty("acceptedEpoch");
});

test("a step is serialized with its action, and with a `for` field if it has a time limit", () => {
  expect(serializeStep({ action: { kind: "fail", sids: [3, 5] } })).toEqual({ fail: [3, 5] });
  expect(serializeStep({ action: { kind: "write", count: 2 } })).toEqual({ write: 2 });
  expect(serializeStep({ action: { kind: "write", count: 2, reach: [] } })).toEqual({ write: { n: 2, reach: [] } });
  expect(serializeStep({ action: { kind: "heal" }, forMs: 0 })).toEqual({ heal: true, for: 0 });
  expect(serializeStep({ action: { kind: "partition", groups: [[1], [2]] } })).toEqual({ partition: [[1], [2]] });
});

function listObjects(value: unknown): object[] {
  return typeof value === "object" && value !== null ? [value, ...Object.values(value).flatMap(listObjects)] : [];
}

const plain = { sid: 1, zxid: "0x8", epoch: 0, electionEpoch: 0, role: "participant" };
const second = { ...plain, sid: 2 };

test.each<object>([
  {},
  { title: "One", source: "here", release: "3.9.3", committed: "0x8", commitLogCount: 3, expect: { leader: null } },
  { title: { en: "One", "zh-CN": "一" }, protocol: "raft", preset: "etcd", raft: { preVote: true } },
  { title: { en: "One", "zh-TW": "一" }, network: { latency: [0, 1], cut: [{ from: 1 }, { to: 1 }] } },
  {
    network: {
      latency: [1, 2],
      slow: [
        { from: 1, latency: 5 },
        { to: 1, loss: 0.5 },
      ],
    },
  },
  {
    servers: [
      { ...plain, history: [["0x1", "0x8"]], damaged: true },
      { ...second, log: ["0x8"], snapshot: "0x7" },
    ],
  },
  {
    servers: [
      { ...plain, members: [1] },
      { ...second, members: [1, 2] },
    ],
    steps: [
      { start: [1], failed: [2], members: [1] },
      { restart: [2], members: [1, 2] },
      { fail: [2], at: "acknowledged" },
    ],
  },
  {
    steps: [
      { start: [1] },
      { write: { n: 1, via: 1 } },
      { write: { n: 1, reach: [], via: 1 } },
      { write: { n: 1, reach: [] } },
    ],
  },
])("a scenario with %j is written back as it was read, and shares no object with its cluster", async (fields) => {
  const scenario = { servers: [plain, second], leader: null, until: "established", steps: [{ start: [1] }], ...fields };
  const original = await read(JSON.stringify(scenario), "c.json");
  const json = serializeCluster(original);
  expect(json).toStrictEqual(scenario);
  const own = listObjects(original);
  expect(listObjects(json).filter((object) => own.includes(object))).toEqual([]);
});
