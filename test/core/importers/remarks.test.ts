import { describe, expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";
import { problemsOf, read } from "../scenario/helpers.ts";

/** S3 has the highest zxid, so it wins unless the last column says otherwise. */
const table = (name: string, ...cells: string[]) =>
  `sid,zxid,${name}\n1,8,${cells[0]}\n2,8,${cells[1]}\n3,9,${cells[2]}\n`;
const servers = (fields: string) =>
  `servers: [{ sid: 1, zxid: 8 }, { sid: 2, zxid: 8 }, { sid: 3, zxid: 9, ${fields} }]`;

test.each([
  ...["failed", "down", "crashed", "isDead", "Has failed?"].map((name) => table(name, "no", "", "yes")),
  ...["是否宕机", "故障", "是否當機"].map((name) => table(name, "否", "否", "是")),
  table("alive", "up", "up", "crashed"),
  table("notes", "", "new disk", "crashed"),
  ...["已宕机", "宕机了", "死机", "掉线"].map((note) => table("备注", "", "", note)),
  table("notes", "", "", "gone"),
  table("notes", "", "", "old leader (crashed)"),
  table("role,status", "follower,up", "follower,up", "leader,down"),
  table("status,role", "up,follower", "up,follower", "down,leader"),
  table("failed,alive", "no,yes", "no,yes", "yes,yes"),
  table("state,notes", "up,", "up,", "down,crashed at noon"),
  table("observer,role", "no,participant", "no,participant", "yes,participant"),
  "sid,1,2,3\nzxid,8,8,9\nfailed,no,no,yes\n",
  "S1 zxid=8 failed=no\nS2 zxid=8 failed=no\nS3 zxid=9 failed=yes",
  ...["failed: true", "宕机: 是", "note: crashed", "role: leader, status: down"].map(servers),
])("S2 wins in %j", async (stdin) => {
  const { out } = await run(["explain", "-", "--json"], { stdin });
  expect(JSON.parse(out).answer.leader).toBe(2);
});

test.each([
  [table("down", "", "", "x"), /^f:4:5: expected yes or no, found "x"$/],
  [table("online", "yes", "no", ""), /^f:4:1: expected yes or no, found nothing$/],
  [table("voting", "yes", "yes", "later"), /^f:4:5: expected yes or no/],
  [table("leader", "2", "2", "2"), /^f:2:5: expected yes or no/],
  [table("notes", "", "", "crashed at noon"), /^f:4:5: "crashed at noon" may change which server leads/],
  ...["not running", "powered off", "missing", "异常", "断电"].map((note): [string, RegExp] => [
    table("notes", "", "", note),
    /^f:4:5: ".*" may change which server leads; if it means "down"/,
  ]),
  [table("notes", "", "", "an observer in Paris"), /if it means "observer"/],
  [table("remedy", "", "", "off"), /^f:4:5: "off" may change/],
  [table("failed at", "", "", "12:00"), /^f:1:10: the column "failed at" may change/],
  [table("reachable?", "1", "1", "0"), /^f:1:10: the column "reachable\?" may change/],
  [table("notes", "", "", "crashed down the hall"), /^f:4:5: "crashed down the hall" may change/],
  [table("情况", "正常", "正常", "宕机"), /^f:4:5: "宕机" may change/],
  [table("身份", "Follower", "Leader", "Follower"), /^f:3:5: "Leader" may change/],
  [table("host", "a", "b", "c (down)"), /^f:4:5: "c \(down\)" may change/],
  [table("start order", "1", "2", "3"), /^f:1:10: the column "start order" may change/],
  [table("leader epoch", "2", "1", "1"), /^f:1:10: the column "leader epoch" may change/],
  [
    "sid,last committed zxid,last logged zxid\n1,1,2\n2,1,1\n",
    /^f:1:25: the columns .* have different values; remove one/,
  ],
  [servers("failed: maybe"), /servers\[2\]\.failed: expected true or false, found "maybe"$/],
  [servers("comment: was killed by me"), /servers\[2\]\.comment: "was killed by me" may change/],
])("%j is refused, because ignoring it could change the leader", async (text, problem) => {
  expect(await problemsOf(text, "f")).toEqual([expect.stringMatching(problem)]);
});

test.each([
  table("ssd", "yes", "no", "yes"),
  table("backup", "yes", "no", "yes"),
  table("host", "a", "b", "failed-over.example.com"),
  table("notes", "", "download mirror", "becomes the new leader"),
  table("result", "Follower", "Follower", "Leader"),
  table("leader", "1", "2", "3"),
  table("health", "good", "good", "good"),
  ...["old leader", "原 leader", "leader", "rack down the hall", "never fails", "从未宕机", "not an observer"].map(
    (note) => table("notes", "", "", note),
  ),
  ...["failure domain", "故障域", "disk partition", "restarts", "last restart", "active connections", "权重"].map(
    (name) => table(name, "1", "2", "3"),
  ),
  ...["was down last week", "recovered from a crash", "上周宕机过", "故障已恢复", "missing two writes", "lost"].map(
    (note) => table("notes", "", "", note),
  ),
  ...["crashes", "crash count", "故障次数", "health", "sort order", "epoch time", "心跳周期"].map((name) =>
    table(name, "0", "2", "7"),
  ),
  table("leader", "3", "2", "3"),
  table("expected", "follower", "follower", "leader"),
  table("up", "3d", "4d", "5d"),
  table("observer", "0", "0", "0"),
])("the last column of %j is harmless", async (text) => {
  expect(await read(text)).toEqual(await read("sid,zxid\n1,8\n2,8\n3,9\n"));
});

test.each([
  ["sid,zxid,state\n1,8,up\n2,8,up\n3,9,down\n", "notes", ["", "leader", ""]],
  ["sid,zxid,role\n1,8,follower\n2,8,follower\n3,9,leader\n", "leader", ["3", "3", "3"]],
])("%j keeps its result with a column %s of %j", async (text, name, cells) => {
  const added = [name, ...cells];
  expect(await read(text.replace(/\n/g, () => `,${added.shift()}\n`))).toEqual(await read(text));
});

const clearMarks = ["note: crashed", "note: off", "failed: true", "state: down"];

describe.each([...clearMarks, "note: crashed at noon"])("a server with %j fails only once", (mark) => {
  test.each([
    "fail: [3]",
    "leader: 3\nfail: S3",
    "leader: 3\nsteps: [write: 1, fail 3]",
    "leader: 1\nsteps: [pause: 3, resume: 3]",
    "leader: 1\ndown: [3]",
    "down: [3]",
    "steps: [start: [1, 2]]",
  ])("with %j in the file", async (steps) => {
    expect(await read(`${servers(mark)}\n${steps}`)).toEqual(await read(`${servers("")}\n${steps}`));
  });

  const [name = "", value = ""] = mark.split(": ");
  const flagLists = ["--fail 3", "--leader 3 --write 1 --fail 3 --restart 3", "--leader 1 --down 3", "--start 1,2"];
  test.each(flagLists)("with %s", async (flags) => {
    const expected = await simulate(servers(""), flags);
    expect(expected.code).toBe(0);
    expect(await simulate(servers(mark), flags)).toEqual(expected);
    expect(await simulate(table(name, "", "", value), flags)).toEqual(expected);
  });
});

async function simulate(stdin: string, flags: string) {
  const { code, out } = await run(["simulate", "-", "--json", ...flags.split(" ")], { stdin });
  return { code, out };
}

test("a remark still counts if the steps fail another server", async () => {
  expect(await problemsOf(`${servers("note: crashed at noon")}\nfail: 1`, "f")).toEqual([
    expect.stringContaining("may change"),
  ]);
  expect((await simulate(servers("note: crashed at noon"), "--fail 1")).code).toBe(2);
  expect((await simulate(table("reachable", "yes", "yes", "no"), "--fail 1")).code).toBe(2);
  expect((await simulate(servers("note: crashed"), "--leader 1 --fail 2")).out).toEqual(
    (await simulate(servers(""), "--leader 1 --fail 3 --fail 2")).out,
  );
});

test("a partition covers a remark about the network, but not a crash or a start order", async () => {
  expect((await simulate(table("start order", "2", "3", "1"), "--partition 1/2,3")).code).toBe(2);
  expect((await simulate(servers("note: crashed at noon"), "--partition 1/2,3")).code).toBe(2);
  expect((await simulate(servers("note: isolated"), "--partition 1,2/3")).code).toBe(0);
});

test("without a leader, steps cannot fail only some of the servers that are marked as down", async () => {
  const stdin = "sid,zxid,state\n1,8,up\n2,8,up\n3,8,down\n4,7,up\n5,7,down\n";
  expect((await run(["explain", "-", "--brief", "--fail", "3,5"], { stdin })).out).toMatch(/^S2 leads/);
  const { code, err } = await run(["explain", "-", "--brief", "--fail", "3"], { stdin });
  expect([code, err]).toEqual([2, expect.stringContaining("server 3 has not started")]);
});

test("a server that is marked as down may restart, and then fail", async () => {
  const { steps } = await read(`${servers("state: down")}\nleader: 1\nsteps: [restart: 3, fail: 3]`);
  expect(steps.map(({ action }) => action.kind)).toEqual(["fail", "restart", "fail"]);
});

test("neither a server in `down` nor one that is marked as down starts", async () => {
  const { steps } = await read(`${servers("state: down")}\ndown: [1]`);
  expect(steps).toEqual([{ action: { kind: "start", sids: [2] } }]);
});

test.each([
  [table("start order", "2", "3", "1"), "--start 3,1,2"],
  [table("分区", "A", "A", "B"), "--partition 1,2/3"],
  [table("leader epoch", "2", "1", "1"), "--epoch 2,1,1"],
  [table("notes", "", "", "an observer in Paris"), "--observers 3"],
  [table("notes", "", "", "the current leader"), "--leader 3"],
])("%j is refused, but not with %s", async (stdin, flags) => {
  expect((await simulate(stdin, "--seed 1")).code).toBe(2);
  expect((await run(["simulate", "-", ...flags.split(" ")], { stdin })).err).toContain("is ignored");
  expect(await simulate(stdin, flags)).toEqual(await simulate(servers(""), flags));
});
