import { expect, test } from "vitest";
import { run, runAndGetErrors } from "../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";
import { problemsOf, read } from "./helpers.ts";

test.each([
  ["--write", ["--servers", "3", "--leader", "3", "--write", "S3"]],
  ["--servers", ["--servers", "S3"]],
])("%s does not take a server's name for a count", async (flag, flags) => {
  expect(await runAndGetErrors(["simulate", ...flags])).toEqual([expect.stringMatching(`^${flag}: expected .*S3`)]);
});

test.each(["constructor", "prototype", "__proto__"])("%s is an unknown field in every object", async (name) => {
  const unknown = [expect.stringContaining(`unknown field "${name}"`)];
  expect(await runAndGetErrors(["simulate", "--servers", "3", "--set", `timing.${name}=1`])).toEqual(unknown);
  for (const text of [
    `servers: 3\n${name}: 1`,
    `servers: [{ sid: 1, ${name}: 1 }]`,
    `servers: 3\nraft: { ${name}: 1 }`,
    `servers: 3\nsteps: [{ start: [1], ${name}: 1 }]`,
    `{ "servers": 3, "network": { "${name}": 1 } }`,
  ])
    expect(await problemsOf(text, "f")).toEqual(unknown);
});

sampleEach([
  ["servers: [1, 2, 9007199254740992]", /^f:1:17: servers\[2\]: expected a server id/],
  ["servers: [zk1, true, zk3]", /^f:1:16: servers\[1\]: expected a server id/],
  ["servers: { 1: 8, 2: 8, foo: 7 }", /servers\.foo: expected a server id/],
  ["servers: { 1: 8, 2: 8, 3: [7] }", /servers\.3: expected a zxid/],
  ["servers:\n- zk1: { zxid: 8 }\n- zk2: { zxid: 8 }\n- foo: { zxid: 8 }", /^f:4:.*found "foo"/],
  ["servers: 3\nleader: 3\nsteps: [{ write: S3 }]", /write: expected a number of transactions/],
  ["S1 zxid=8\nS2 zxid=x\nS3 zxid=7", /^f:2:9: expected a zxid.*found "x"/],
  ["S1 zxid=8x\nS2 zxid=8\nS3 zxid=7", /^f:1:9: expected a zxid.*found "8x"/],
  ["S1 zxid=8\nS2 zxid=8 epoch: x\nS3 zxid=7", /^f:2:18: expected an integer.*found "x"/],
  ["S1 zxid=8\nS2 zxid=8 sleepy\nS3 zxid=7", /^f:2:11: expected participant.*found "sleepy"/],
  ["servers:\n- zk1: { zxid: 8 }\n- zk2: { zxid: 8 }\n- 3", /^f:4:3: servers\[2\]: expected a server .*found 3/],
  [
    "servers:\n- { sid: 1 }\n- { sid: 2, zxid: 8 }\n- zk3: { zxid: x }",
    /^f:4:16: servers\[2\]\.zk3\.zxid: expected a zxid/,
  ],
  ["sid,epoch,counter\n1,1,1\n2,x,3", /^f:3:3: epoch: /],
  ["sid,epoch,counter\n1,1,1\n2,1,x", /^f:3:5: counter: /],
])("only the wrong value is blamed in %j", async (text, problem) => {
  expect(await problemsOf(text, "f")).toEqual([expect.stringMatching(problem)]);
});

const numbers = (length: number) => Array.from({ length }, (_, at) => at + 1);

sampleEach([
  ["at most 99 servers, found 150", "There are 150 servers. Who is elected?"],
  ["at most 99 servers, found 150", "There are 150 servers. S1 (1, 8), S2 (2, 9). Who is elected?"],
  ["at most 99 servers, found 105", `The zxids are ${numbers(105).join(", ")}. Who is elected?`],
  ["more than 1000 characters", `There are 3 servers. S3 crashes ${"very ".repeat(300)}soon.`],
  ["more than 1000 characters", `S1 (1, 8), S2 (2, 9).\nS2 crashes ${"very ".repeat(300)}soon.`],
  ["at most 99 servers, found 150", "Servers 1 to 150 start. Who is elected?"],
  ["at most 99 servers, found 100", "Servers 1 to 100 start. Who is elected?"],
  ["at most 99 servers, found 150", "Servers 1 to 150 have zxid 8. Who is elected?"],
  ["at most 99 servers, found 150", "There are 5 servers. S1-S150 crash. Who is elected?"],
  ["at most 99 servers, found 150", "伺服器1到150啟動。誰是Leader？"],
  ["at most 2000 items, found 5000", "servers: 5\nsteps:\n- fail 1-5000"],
  ["at most 2000 items, found 5000", "servers: 5\nsteps:\n- restart: S1-S5000"],
  ["at most 2000 items, found 4999", "servers: 5\npartition: 1/2-5000"],
  ["at most 2000 items, found 5000", "sid,zxid\n5001,9\n1-5000,8"],
  ["more than 10000 characters", `(${numbers(1500).join(", 8) (")}, 8)`],
])("a refusal at a limit names it: %s", async (limit, text) => {
  expect(await problemsOf(text, "f")).toEqual([expect.stringContaining(limit)]);
});

const setup = "三台服务器，leader是服务器3。";
const zxids = "服务器1的zxid为5，服务器2的zxid为4";

test.each(["它宕机后", "leader宕机后"])("%s is not read as part of the next server's name", async (clause) => {
  const { steps } = await read(`${setup}${clause}${zxids}，谁当选？`);
  expect(steps).toEqual([{ action: { kind: "fail", sids: [3] } }]);
});

sampleEach([
  `${setup}它宕机时${zxids}，谁当选？`,
  `${setup}它爆炸时${zxids}，谁当选？`,
  `${setup}网络分区时${zxids}，谁当选？`,
  `${setup}它爆炸时投票为(1,5),(2,4)，谁当选？`,
  "Three servers. The leader is server 3. When it explodes, the votes are (1, 5), (2, 4), who is elected?",
  "Kill S1 zxid=5, S2 zxid=4, S3 zxid=3",
])("a clause before a server's data is not dropped: %s", async (text) => {
  expect(await problemsOf(text, "f")).toEqual([expect.stringContaining("is not understood")]);
});

test.each(["此时", "其中", "已知"])("%s may stand before a server's name", async (words) => {
  expect((await read(words + zxids)).servers.map(({ zxid }) => zxid)).toEqual([5n, 4n]);
});

test("secrets in a scenario's title and source are masked, also in a stored trace", async () => {
  const stdin =
    'title: { en: "a password=hunter2", zh-CN: "密码：hunter2" }\nsource: https://bob:hunter2@a/zk\nservers: 3';
  const { out: trace } = await run(["simulate", "-", "--json"], { stdin });
  expect(trace).toContain("https://bob:***@a/zk");
  expect(trace).not.toContain("hunter2");
  const { out } = await run(["table"], { stdin: trace.replaceAll("***", "hunter2") });
  expect(out).toContain("password=***");
});

test.each(["--fail", "--down", "--observers", "--partition"])("%s names the limit of a range", async (flag) => {
  const errors = await runAndGetErrors(["simulate", "--servers", "5", flag, "1-5000"]);
  expect(errors).toEqual([`${flag}: expected at most 2000 items, found 5000`]);
});

test.each([
  "servers: 5\nsteps:\n- wait 1-5000",
  "servers: 5\nsteps:\n- write: 1-5000",
  "There are 3 servers. S3 blocks 2888-3888. Who is elected?",
])("a range of something other than servers is not blamed for a limit: %j", async (text) => {
  expect(await problemsOf(text, "f")).toEqual([expect.not.stringContaining("at most")]);
});

const swarm = (replicas: number) => `services:
  zk:
    image: zookeeper:3.8
    hostname: "zk{{.Task.Slot}}"
    environment:
      ZOO_MY_ID: "{{.Task.Slot}}"
      ZOO_SERVERS: ${numbers(replicas)
        .map((sid) => `server.${sid}=zk${sid}:2888:3888;2181`)
        .join(" ")}
    deploy:
      replicas: ${replicas}
`;

slowTest("a scenario with more replicas than are read is refused", async () => {
  await expect(read(swarm(100), "f")).resolves.toBeDefined();
  expect(await problemsOf(swarm(101), "f")).toEqual([expect.stringMatching(/replicas: .* to 100, found 101/)]);
});

const dockerLoop = (count: number) =>
  `for i in $(seq 1 ${count}); do\n  docker run -d --name zk$i -e ZOO_MY_ID=$i -e ZOO_SERVERS="server.1=zk1:2888:3888;2181" zookeeper:3.8\ndone\n`;

const diagnoseText = (text: string) => run(["diagnose", "f.txt"], { files: { "f.txt": text } });

slowTest("diagnose notes that it left out replicas", async () => {
  expect((await diagnoseText(swarm(101))).err).toContain("only the first 100 were read");
  expect((await diagnoseText(swarm(100))).err).not.toContain("only the first");
});

slowTest("diagnose refuses a loop that is too long to follow", async () => {
  expect(await diagnoseText(dockerLoop(101))).toMatchObject({
    code: 2,
    err: expect.stringContaining("docker inspect"),
  });
  expect((await diagnoseText(dockerLoop(100))).code).toBe(1);
});

const votes = "(1, 5), (2, 4), (3, 5)";

test.each(["When the machine explodes, the votes are", "It explodes and the votes are", "When S3 explodes, we see"])(
  "in a story, unknown words before the votes are refused: %s",
  async (words) => {
    const problems = await problemsOf(`S3 is the leader. ${words} ${votes}`, "f");
    expect(problems).toEqual([expect.stringContaining("is not understood")]);
  },
);

test.each(["S3 is the leader. The remaining votes are", "When they vote, the ballots are", "它们投票时的选票："])(
  "votes may have an introduction: %s",
  async (words) => {
    expect(await problemsOf(`${words} ${votes}`, "f")).toEqual([]);
  },
);
