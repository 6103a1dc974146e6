import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { problemsOf, read } from "../../scenario/helpers.ts";
import { flagsOf } from "../helpers.ts";

sampleEach([
  ["三台服务器，zxid依次为3、2、1。", "--servers 3 --zxid 3,2,1"],
  ["三台服务器，myid依次为1、2、3，zxid依次为9、8、9。", "--servers 3 --zxid 9,8,9"],
  ["三台服务器，启动顺序是3、1、2，zxid依次为9、8、7。", "--servers 3 --zxid 9,8,7 --start 3,1,2"],
  ["三台服务器按myid顺序3、1、2启动。", "--servers 3 --start 3,1,2"],
  ["Three servers start in id order.", "--servers 3 --start 1,2,3"],
  ["Three servers start one by one. The order is 3, 1, 2.", "--servers 3 --start 3,1,2"],
  ["Three servers. S3, S1 and S2 have zxids 1, 2 and 3, in that order.", undefined],
  ["Three servers, the zxid is 1 on server 2, the zxid is 3 on server 3, server 3 is the leader.", undefined],
  ["三台服务器。服务器2：ZXID为6。", "--servers 3 --zxid -,6,-"],
  ["Five servers start together. Then S3 is cut off.", "--servers 5 --start 1+2+3+4+5 --partition 3/1,2,4,5"],
  ["S3 is cut off. Five servers start together.", "--servers 5 --partition 3/1,2,4,5"],
])("a list belongs to the noun before it: %s", async (text, flags) => {
  expect(await flagsOf(text)).toBe(flags);
});

sampleEach([
  ["Five servers, S5 is the leader and the others are followers, kill the leader, the rest vote.", "--fail 5"],
  ["Five servers, S5 is the leader, kill S1, S2 and S4 immediately.", "--fail 1,2,4"],
  ["Five servers. Leader: S5, S1 goes offline.", "--fail 1"],
  ["Five servers, S5 leads, S1 crashes, then S2, next, S4 crashes.", "--fail 1 --fail 2 --fail 4"],
  ["Five servers. S5 leads. S1 crashes, then S2, a follower, pauses.", "--fail 1 --pause 2"],
  ["Five servers. S5 leads. S5 has a GC pause.", "--pause 5"],
  ["五台服务器，5号是leader，1号卡住2号也卡住。", "--pause 1 --pause 2"],
  ["五台服务器，5号是leader，1号和2号相继宕机。", "--fail 1 --fail 2"],
  ["五台服务器，5号是leader，1号宕机，2号也相继宕机。", "--fail 1 --fail 2"],
  ["五台服务器，5号是leader。1号、2号与3号都失联了。", "--partition 1,2,3/4,5"],
  ["Five servers, S5 is the leader, kill S5, S4 will win.", "--fail 5"],
  ["Five servers, S5 is the leader, kill S5, S4 and S3.", "--fail 5,4,3"],
  ["五台服务器，5号是leader，停掉5号，3号和4号重新选举。", "--fail 5"],
  ["五台服务器，5号是leader，停掉5号，4号也挂了。", "--fail 5 --fail 4"],
  ["Five servers. S5 leads. We stop S1, S2 and S5 for an upgrade.", "--fail 1,2,5"],
  ["五台服务器，5号是leader。停掉zk1，zk2，zk3服务。", "--fail 1,2,3"],
  ["Five servers. S5 leads. The network splits into {4,5} and {1,2,3}, and S3 wins.", "--partition 4,5/1,2,3"],
])("an event happens only to the servers that its clause names: %s", async (text, steps) => {
  expect(await flagsOf(text)).toBe(`--servers 5 --leader 5 ${steps}`);
});

sampleEach([
  "leader与1号、2号、3号失联。",
  "leader与1号、2号、3号都失联了。",
  "1号、2号与leader失联。",
  "停掉4号，1号宕机。",
  "Kill S5, S2 wins.",
  "Kill S5, S2 then takes over.",
  "Kill S5, S4, S2 explodes.",
  "停掉5号，4号接任。",
  "observer是4号，2号和4号挂了。",
  "S1 dies, then S2, S4 is moved.",
])("a list of servers that may hold two subjects is refused: %s", async (sentence) => {
  const problems = await problemsOf(`Five servers. S5 leads. ${sentence}`, "f");
  expect(problems).toEqual([expect.stringMatching(/^f:1:25: .* is not understood.* --servers 5 --leader 5/)]);
});

test("a comma ends the list after the leader that was just named, but only before a known verb", async () => {
  const beginning = "三台服务器，server2是leader，kill掉server2，";
  expect(await flagsOf(`${beginning}server1最新的ZXID是122。`)).toBe("--servers 3 --zxid 122,-,- --leader 2 --fail 2");
  expect(await flagsOf(`${beginning}server1接任。`)).toBeUndefined();
});

const leaderCrashes = "Five servers. S3 is the leader. S3 crashes.";
const twoZxids = "Five servers. S1 has zxid 9. S2 has zxid 8. S3 is the leader.";

test.each([
  [`${twoZxids} S3 crashes.`, "--servers 5 --zxid 9,8,-,-,- --leader 3 --fail 3", [3]],
  [`${twoZxids} S3 pauses.`, "--servers 5 --zxid 9,8,-,-,- --leader 3 --pause 3", []],
  [`${twoZxids} S3 crashes. S5 restarts.`, "--zxid 9,8,-,-,0 --leader 3 --fail 5 --fail 3 --restart 5", [3]],
  [`${twoZxids} S3 crashes. S5 starts.`, "--zxid 9,8,-,-,0 --leader 3 --fail 5 --fail 3 --restart 5", [3]],
  [`${twoZxids} S3 crashes. S1 and S2 are left.`, "--leader 3 --fail 4,5 --fail 3", [3, 4, 5]],
  [twoZxids, "--leader 3 --fail 4,5", [4, 5]],
  ["Five servers. S1 has zxid 8, S2 has zxid 8, S4 has zxid 7. Who wins?", "--zxid 8,8,0,7,0 --start 1+2+4", [3, 5]],
  ["Five servers. (1, 8) (2, 8) (4, 7)", "--start 1+2+4", [3, 5]],
  ["Five servers.\nsid,zxid\n1,8\n2,8\n4,7", "--start 1+2+4", [3, 5]],
  [`${leaderCrashes} The survivors vote (1, 8) (2, 8) (4, 7)`, "--leader 3 --fail 5 --fail 3", [3, 5]],
  [`${leaderCrashes}\nS1 (1, 8), S2 (2, 8), S4 (4, 7)`, "--leader 3 --fail 5 --fail 3", [3, 5]],
  [`${leaderCrashes} Running servers:\nsid,zxid\n1,8\n2,8\n4,7`, "--leader 3 --fail 5 --fail 3", [3, 5]],
  ["S3 has zxid 7. S1 has zxid 9. S2 has zxid 8. S1 is the leader.", "--servers 3 --zxid 9,8,7 --leader 1", []],
])("servers that a list leaves out are down, unless sentences give the list, the leader and a fault: %j", async (stdin, flags, down) => {
  const { out, err } = await run(["simulate", "-", "--json"], { stdin });
  const { servers } = JSON.parse(out.trim().split("\n").at(-1) ?? "") as { servers: { sid: number; state: string }[] };
  expect(servers.filter(({ state }) => state === "DOWN").map(({ sid }) => sid)).toEqual(down);
  expect(err).toContain(`${await flagsOf(stdin)}\n`);
  expect(err).toContain(`${flags}\n`);
});

test("a refusal shows no start or zxid for the servers that a list leaves out", async () => {
  const problems = await problemsOf(`${twoZxids} S3 explodes.`, "f");
  expect(problems).toEqual([expect.stringMatching(/simulate --servers 5 --zxid 9,8,-,-,- --leader 3$/)]);
});

test("a refusal does not keep a clause whose exception is unclear", async () => {
  const problems = await problemsOf("Three servers. S3 leads. The followers crash, except the old one.", "f");
  expect(problems).toEqual([expect.stringMatching(/simulate --servers 3 --leader 3$/)]);
});

test("a refusal does not take a list for the whole ensemble if a larger size follows", async () => {
  const problems = await problemsOf(
    "S1 has zxid 9. S2 has zxid 8. S1 leads. S1 explodes. There are five servers.",
    "f",
  );
  expect(problems).toEqual([expect.stringContaining('"S1 explodes." is not understood')]);
  expect(problems[0]).not.toContain("Understood so far");
});

test.each([
  ["S1 zxid=9\nS2\nS3 zxid=8", [9n, 9n, 8n]],
  ["第1台 zxid=8\n第2台 zxid=7\n第3台 zxid=9", [8n, 7n, 9n]],
  ["虚拟机1 zxid=8\n虚拟机2 zxid=7\n虚拟机3 zxid=9", [8n, 7n, 9n]],
  ["Four servers. Server 2: zxid 7, server 3: zxid 8. Server 1, server 4: zxid 9.", [9n, 7n, 8n, 9n]],
  ["S1 and S2: zxid 8, S3: zxid 9", [8n, 8n, 9n]],
])("each server of a list gets its own zxid, or else the highest: %j", async (text, zxids) => {
  expect((await read(text, "f")).servers.map(({ zxid }) => zxid)).toEqual(zxids);
});
