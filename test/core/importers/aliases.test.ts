import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Cluster } from "../../../src/core/scenario/model/cluster.ts";
import { serializeCluster } from "../../../src/core/scenario/normalize/to-json.ts";
import { run } from "../../cli/fake-io.ts";
import { sampleEach, sampleRuns, slowTest } from "../../support/tiers.ts";
import { cluster } from "../scenario/arbitrary.ts";
import { problemsOf, read } from "../scenario/helpers.ts";

const plain = "servers: [{ sid: 1, zxid: 8 }, { sid: 2, zxid: 8 }, { sid: 4, zxid: 0 }]\n";

/** Each case is a different way to write the same three servers. */
sampleEach([
  [
    "with names such as S1 as their sids",
    "servers: [{ sid: S1, zxid: 8 }, { sid: S2, zxid: 8 }, { sid: s4, zxid: 0 }]",
  ],
  ["as a map keyed by sid", "servers:\n  1: { zxid: 8 }\n  2: { zxid: 8 }\n  4: { zxid: 0 }\n"],
  ["as a map keyed by names such as S1", "servers:\n  S1: { zxid: 8 }\n  S2: { zxid: 8 }\n  S4: { zxid: 0 }\n"],
  ["as a JSON object keyed by sid", '{"servers": {"1": {"zxid": 8}, "2": {"zxid": 8}, "4": {"zxid": 0}}}'],
  [
    "as a map keyed by host name",
    "servers:\n  zk1: { zxid: 8 }\n  zk-2.example.com: { zxid: 8 }\n  server4: { zxid: 0 }\n",
  ],
  [
    "as a list of entries keyed by name",
    "servers:\n  - zk1: { zxid: 8 }\n  - zk2: { zxid: 8 }\n  - zk4: { zxid: 0 }\n",
  ],
  ["as a list of entries from sid to zxid", "servers:\n  - 1: 8\n  - 2: 8\n  - 4: 0\n"],
  [
    "with both names and ids",
    "servers:\n- { server: zk9, id: 1, zxid: '8 ' }\n- { id: 2, zxid: 8, host: b }\n- { id: 4, zxid: 0 }\n",
  ],
  ["as a map from sid or name to zxid", "servers: { 1: 8, S2: 0x8, zk4: 0 }\n"],
  [
    "with column aliases such as myid and lastZxid",
    '[{"myid":"1","lastZxid":"8"},{"ID":"2","zxid":"0x8","state":"LOOKING"},{"node":"zk4","zxid":0}]',
  ],
  ["as a top-level list", "- { sid: 1, zxid: 8 }\n- { sid: 2, zxid: 8 }\n- { sid: 4, zxid: 0 }\n"],
  ["with letters as their names", "servers: [{ sid: A, zxid: 8 }, { node: Server B, zxid: 8 }, { 节点: 丁, zxid: 0 }]"],
  [
    "in Chinese",
    "服务器:\n- { 编号: 1号, 事务ID: 8 }\n- { 编号: 第2台, 事务ID: 8 }\n- { 服务器: 四号服务器, 事务ID: 0 }\n",
  ],
  [
    "as zabstate prints them",
    '{"myid":1,"is_leader":false,"voting":true,"last_zxid":"0x8","zab_epoch":0,"zabstate":"election","endpoint":"/127.0.0.1:2181","error":null}' +
      '{\n"myid" : 2, "last_zxid" : "0x8", "quorum_address" : "zk2:2888" }{"myid": 4, "last_zxid": "0x0"}%\n',
  ],
  ["as JSON Lines", '{"sid":1,"zxid":8}\n{"sid":2,"zxid":8},\n\n{"sid":4,"zxid":0}\n'],
  ["as a top-level JSON array", '[{"sid":1,"zxid":8},{"sid":2,"zxid":8},{"sid":4,"zxid":0}]'],
])("servers can be written %s", async (_, text) => {
  expect(await read(text)).toEqual(await read(plain));
});

test("servers can be a list of sids or names, as in --servers", async () => {
  expect(await read("servers: [1, 2, 4]")).toEqual(await read("servers: [{ sid: 1 }, { sid: 2 }, { sid: 4 }]"));
  expect(await read("servers: [zk1, zk2, zk4]")).toEqual(await read("servers: [1, 2, 4]"));
  expect(await read('servers: "5"')).toEqual(await read("servers: 5"));
  for (const unclear of ["{ 5 }", "{ zk1: 1, zk2: 2 }"]) {
    expect(await problemsOf(`servers: ${unclear}`, "f")).toEqual([
      "f:1:10: servers: expected a list of servers, or a number of servers, found an object",
    ]);
  }
  // A single number is ambiguous: it may be meant as a count.
  expect(await problemsOf("servers: [5]", "f")).toEqual([
    "f:1:11: servers[0]: expected a server such as { sid: 1, zxid: 8 }, found 5",
  ]);
});

test("a server's fields can mark it as the leader or as down", async () => {
  const text = "servers:\n- { sid: 1, leader: false }\n- { sid: 2, leader: true }\n- { sid: 3, state: down }\n";
  expect(await read(text)).toEqual(await read("servers: 3\nleader: 2\nsteps: [{ fail: [3] }]"));
  // A server's field must not contradict the top-level leader.
  expect(await problemsOf(`${text}leader: 1\n`, "f")).toEqual([
    'f:3:21: servers[1].leader: this cannot be used with "leader: 1"',
  ]);
});

const four = "servers:\n- { sid: 1 }\n- { sid: 2 }\n- { sid: 3 }\n- { sid: 4, state: down }\n";
sampleEach([
  ["leader: 3", "leader: 3\nsteps: [{ fail: [4] }]"],
  ["leader: 3\nsteps: [fail: 3]", "leader: 3\nsteps: [{ fail: [4] }, { fail: [3] }]"],
  ["leader: 3\nfail: 3", "leader: 3\nsteps: [{ fail: [4] }, { fail: [3] }]"],
  ["leader: 3\nsteps: [restart: 4]", "leader: 3\nsteps: [{ fail: [4] }, { restart: [4] }]"],
  ["leader: 3\nsteps: [start: 4]", "leader: 3\nsteps: [{ start: [4] }]"],
  ["steps: [fail: 3]", "steps: [{ start: [1, 2, 3] }, { fail: [3] }]"],
  ["steps: [start: 1, start: 2]", "steps: [{ start: [1] }, { start: [2] }]"],
])("a server that is initially down can be combined with %j", async (then, meant) => {
  const steps = then.replace("[start: 1, start: 2]", "[{ start: 1 }, { start: 2 }]");
  expect(await read(`${four}${steps}`)).toEqual(await read(`servers: 4\n${meant}`));
});

test("step errors keep their position when setup steps are added before them", async () => {
  const text = `${four}leader: 3\nsteps:\n- fail: 3\n- fail: 9\n`;
  expect(await problemsOf(text, "f")).toEqual([expect.stringMatching(/^f:9:\d+: steps\[1\]/)]);
  expect(await problemsOf(`${four}leader: 3\nsteps:\n- resume: 4\n`, "f")).toHaveLength(1);
});

test("an observer can be marked with several field names", async () => {
  const meant = await read("servers: [{ sid: 1 }, { sid: 2 }, { sid: 3, role: observer }]");
  for (const said of ["observer: true", "type: observer", "peerType: observer", "voting: false", "观察者: 是"]) {
    expect(await read(`servers: [{ sid: 1 }, { sid: 2 }, { sid: 3, ${said} }]`)).toEqual(meant);
  }
  expect(await problemsOf("servers: [{ sid: 1, type: t3.large }, { sid: 2 }]", "f")).toEqual([
    expect.stringContaining('servers[0]: unknown field "type"'),
  ]);
});

test("letters as server names map to sids in alphabetical order, with a note", async () => {
  const files = { "a.csv": "node,zxid\nA,8\nB,8\nC,8\n", "b.yaml": "servers: [A, B, C]\nleader: B\n" };
  for (const words of [["a.csv"], ["b.yaml"], ["--servers", "A,B,C", "--leader", "B", "--fail", "A"]]) {
    expect((await run(["simulate", ...words], { files })).err).toBe(
      "zk-elect: note: your servers A, B and C are called S1, S2 and S3 here; if votes tie, the server with the highest number (sid) wins\n",
    );
  }
});

/** Each case is the same scenario with Chinese field names. */
test.each([
  "服务器: 5\n领导者: 3\n步骤:\n- 宕机: [3, 5]\n- 重启: 3\n",
  "服务器:\n- 编号: 1\n- 编号: 2\n- 编号: 3\n- 编号: 4\n- 编号: 5\nleader: S3\n步骤: [宕机 3 5, { restart: [3] }]\n",
  '{"伺服器": 5, "領導者": 3, "步驟": [{"故障": [3, 5]}, {"重啟": [3]}]}',
])("Chinese field names are accepted: %j", async (text) => {
  expect(await read(text)).toEqual(await read("servers: 5\nleader: 3\nsteps: [{ fail: [3, 5] }, { restart: [3] }]"));
});

test("a single step can be a top-level field, and errors use the user's field names", async () => {
  expect(await read("服务器: 5\nleader: 3\n故障: [3]\n")).toEqual(
    await read("servers: 5\nleader: 3\nsteps: [{ fail: [3] }]"),
  );
  expect(await problemsOf("服务器: 3\n领导者: 4\n步骤: [{ 宕机: [9] }]\n", "f")).toEqual([
    "f:2:6: 领导者: no server 4; servers are 1 to 3",
    "f:3:13: 步骤[0].宕机[0]: no server 9; servers are 1 to 3",
  ]);
  expect(await problemsOf("servers: 3\nfail: [9]\n", "f")).toEqual(["f:2:8: fail[0]: no server 9; servers are 1 to 3"]);
});

/** Each case is a step in flag syntax, and its canonical form. */
sampleEach([
  ["fail: 3", "fail: [3]"],
  ["fail: 3,5", "fail: [3, 5]"],
  ["fail: S3-S5", "fail: [3, 4, 5]"],
  ["fail: [zk3, S5]", "fail: [3, 5]"],
  ["fail 3,5", "fail: [3, 5]"],
  ["partition: 1,2/S3", "partition: [[1, 2], [3]]"],
  ["partition: S1 S2 | S3-S5", "partition: [[1, 2], [3, 4, 5]]"],
  ["heal:", "heal: true"],
  ["heal", "heal: true"],
  ["write 2", "write: 2"],
])("a step can be written as %s", async (written, meant) => {
  const around = (step: string) => read(`servers: 5\nleader: 4\nsteps:\n- ${step}\n`);
  expect(await around(written)).toEqual(await around(meant));
});

test("a counter next to a zxid, and a leader's sid on a server, are refused", async () => {
  expect(await problemsOf("servers: [{ sid: 1, zxid: 8, counter: 9, epoch: 1 }, { sid: 2, leader: 1 }]", "f")).toEqual([
    expect.stringContaining('unknown field "counter"'),
    expect.stringContaining("servers[1].leader: expected true or false, found 1"),
  ]);
});

test("a comment on a server is ignored with a note, and its host is a name", async () => {
  const files = { "a.yaml": "servers: [{ host: a, sid: 1 }, { host: b, sid: 2, comment: new }]" };
  expect((await run(["simulate", "a.yaml"], { files })).err).toBe(
    'zk-elect: note: ignoring the text under "comment" for S2. If a server is down, write "down" in a column or field named "state"\n',
  );
  expect(await problemsOf("servers: [{ sid: 1, id: 2 }]", "f")).toEqual([
    'f:1:25: servers[0].id: field "sid" is given twice',
  ]);
});

test("durations can have units, and loss can be a percentage", async () => {
  const text = "servers: 3\nnetwork: { latency: [1ms, 0.5s], loss: 0.7% }\ntiming: { tickTime: 2s }\n";
  const steps = "leader: 3\nsteps: [{ pause: [3], for: 30s }, { wait: 1 min }, { resume: [3] }]\n";
  expect(await read(text + steps)).toEqual(
    await read(
      "servers: 3\nnetwork: { latency: [1, 500], loss: 0.007 }\ntiming: { tickTime: 2000 }\nleader: 3\n" +
        "steps: [{ pause: [3], for: 30000 }, { wait: 60000 }, { resume: [3] }]",
    ),
  );
  expect(await problemsOf("servers: 3\nnetwork: { latency: 5 hours }", "f")).toEqual([
    'f:2:21: network.latency: expected milliseconds, or [min, max], found "5 hours"',
  ]);
});

test("a release maps to the first release with the same behaviour", async () => {
  const versions = ["3.6.3", "3.8.4", "3.9.1", "3.8.6", "3.9.2", "3.9.5", "3.10.0"];
  const read3 = async (version: string) => (await read(`servers: 3\nrelease: ${version}`)).release ?? "3.8.0";
  expect(await Promise.all(versions.map(read3))).toEqual([
    "3.8.0",
    "3.8.0",
    "3.8.0",
    "3.8.5",
    "3.8.5",
    "3.9.3",
    "3.9.3",
  ]);
  expect(await problemsOf("servers: 3\nrelease: 3.9", "f")).toEqual([
    "f:2:10: release: expected 3.8.0, 3.8.5 or 3.9.3, found 3.9",
  ]);
});

test.each([
  ["3.10", 0, '"release":"3.9.3"'],
  ["3.1", 2, "found 3.1\n"],
])("the release %s is read as written, in YAML, in JSON and in --set", async (release, code, text) => {
  const files = { "a.yaml": `servers: 3\nrelease: ${release}\n`, "a.json": `{"servers": 3, "release": ${release}}` };
  for (const args of [["a.yaml"], ["a.json"], ["--servers", "3", "--set", `release=${release}`]]) {
    const result = await run(["simulate", ...args, "--json"], { files });
    expect([result.code, result.out + result.err]).toEqual([code, expect.stringContaining(text)]);
  }
});

slowTest("a step that starts all servers gets a note that they start together", async () => {
  const files = { "a.yaml": "servers: 3\nsteps:\n- start: [1, 2, 3]\n", "b.yaml": "servers: 3\nstart: [S1, S2, S3]\n" };
  const note =
    "zk-elect: note: a single start step starts the servers together; to start them in turn, use one step per server or --start 1,2,3\n";
  expect((await run(["simulate", "a.yaml"], { files })).err).toBe(note);
  expect((await run(["simulate", "b.yaml"], { files })).err).toBe(note);
  for (const words of [["repeated-failures"], ["--servers", "3", "--start", "1+2+3"], ["a.yaml", "--start", "1,2,3"]]) {
    expect((await run(["simulate", ...words], { files })).err).not.toContain(note);
  }
});

test("a single step needs no list, and start: '1,2' is rejected as ambiguous", async () => {
  const alone = "servers: 5\nleader: 3\nsteps:\n  fail: [3]\n";
  expect(await read(alone)).toEqual(await read("servers: 5\nleader: 3\nsteps: [{ fail: [3] }]"));
  expect(await problemsOf("servers: 3\nsteps: [{ start: '1,2' }]", "f")).toEqual([
    'f:2:18: steps[0].start: "1,2" is ambiguous. To start the servers together, write start: [1, 2]. To start them in turn, use one step per server',
  ]);
});

test("errors in shorthand forms point to the position that the user wrote", async () => {
  expect(await problemsOf('{"sid":1}\n{"sid":2,"zxid":9007199254740993}\n{"sid":"x"}\n', "f")).toEqual([
    'f:2:17: [1].zxid: 9007199254740993 loses precision as a number; write it as a string, "0x20000000000001"',
    'f:3:8: [2].sid: expected a server id (an integer from 0 to 9007199254740991), found "x"',
  ]);
  expect(await problemsOf("servers: { 1: 8, zk2: x }\n", "f")).toEqual([
    'f:1:23: servers.zk2: expected a zxid (an integer, "0x…" or "epoch:counter"), found "x"',
  ]);
  expect(await problemsOf("servers: { 1:, 8, 2: 9 }\n", "f")).toEqual([
    'f:1:10: servers.8: expected a zxid (an integer, "0x…" or "epoch:counter"), found nothing',
    'f:1:14: servers.1: expected a zxid (an integer, "0x…" or "epoch:counter"), found nothing',
  ]);
  expect(await problemsOf("servers: [{ myid: one }]\n", "f")).toEqual([
    'f:1:19: servers[0].myid: expected a server id (an integer from 0 to 9007199254740991), found "one"',
  ]);
  expect(await problemsOf("servers:\n  1: { zxid: x }\n  2: { zxidd: 8 }\n", "f")).toEqual([
    'f:2:14: servers.1.zxid: expected a zxid (an integer, "0x…" or "epoch:counter"), found "x"',
    'f:3:8: servers.2: unknown field "zxidd"; did you mean zxid?',
  ]);
  expect(await problemsOf("- { sid: 1 }\n- { sid: 1 }\n", "f")).toEqual([
    "f:2:10: [1].sid: server id 1 is already used by [0]",
  ]);
});

const sidFields = /^(?:sid|leader|start|fail|restart|wipe|pause|resume|partition|reach|from|to)$/;
const otherNames: Readonly<Record<string, readonly string[]>> = {
  sid: ["myid", "id", "server"],
  zxid: ["lastZxid", "ZXID"],
  role: ["state"],
};

/** Rewrites a scenario with random shorthand. `choose(n)` returns a random number below n. */
function toRandomShorthand(description: object, choose: (count: number) => number): object {
  const one = <T>(...forms: readonly T[]) => forms[choose(forms.length)];
  const written = (value: unknown, field: string, isServer = false): unknown => {
    if (Array.isArray(value)) {
      const list = value.map((item) => written(item, field, field === "servers"));
      const isPlain = /^(?:fail|restart|wipe|pause|resume)$/.test(field);
      return isPlain ? one(list, list.join(","), list.join(", "), ...(list.length === 1 ? [list[0]] : [])) : list;
    }
    if (typeof value === "object" && value !== null) {
      const names = (key: string) => (isServer ? one(key, ...(otherNames[key] ?? [])) : key);
      return Object.fromEntries(Object.entries(value).map(([key, item]) => [names(key), written(item, key)]));
    }
    if (typeof value !== "number") return value;
    if (sidFields.test(field)) return one(value, `S${value}`, `zk${value}`, `zk-${value}`, String(value));
    return field === "zxid" || field === "epoch" ? one(value, String(value)) : value;
  };
  return written(description, "") as object;
}

slowTest("any cluster reads the same when it is written in shorthand", async () => {
  await fc.assert(
    fc.property(cluster, fc.iterator(fc.nat(59), { minLength: Infinity }), async (any: Cluster, draws) => {
      const description = serializeCluster(any);
      const text = JSON.stringify(toRandomShorthand(description, (count) => Number(draws.next().value) % count));
      expect(await read(text)).toEqual(await read(JSON.stringify(description)));
    }),
    sampleRuns(100),
  );
});
