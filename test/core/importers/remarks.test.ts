import { expect, test } from "vitest";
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
  table("备注", "", "", "已宕机"),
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
  [table("notes", "", "", "not running"), /^f:4:5: "not running" may change/],
  [table("notes", "", "", "crashed down the hall"), /^f:4:5: "crashed down the hall" may change/],
  [table("情况", "正常", "正常", "宕机"), /^f:4:5: "宕机" may change/],
  [table("身份", "Follower", "Leader", "Follower"), /^f:3:5: "Leader" may change/],
  [table("host", "a", "b", "c (down)"), /^f:4:5: "c \(down\)" may change/],
  [table("start order", "1", "2", "3"), /^f:1:10: the column "start order" may change/],
  [table("leader epoch", "2", "1", "1"), /^f:1:10: the column "leader epoch" may change/],
  ["sid,last committed zxid,last logged zxid\n1,1,2\n2,1,1\n", /^f:1:25: field "zxid" is given twice$/],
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
  table("expected", "follower", "follower", "leader"),
  table("up", "3d", "4d", "5d"),
  table("observer", "0", "0", "0"),
])("the last column of %j is harmless", async (text) => {
  expect(await read(text)).toEqual(await read("sid,zxid\n1,8\n2,8\n3,9\n"));
});

test.each([
  ["crashed", "fail: [3]"],
  ["crashed at noon", "fail: 3"],
  ["fails", "leader: 3\nsteps: [write: 1, fail 3]"],
])("the note %j only describes %j", async (note, steps) => {
  expect(await read(`${servers(`note: ${note}`)}\n${steps}`)).toEqual(await read(`${servers("")}\n${steps}`));
});

test("a note still counts if the steps fail another server", async () => {
  const text = `${servers("note: crashed at noon")}\nfail: 1`;
  expect(await problemsOf(text, "f")).toEqual([expect.stringContaining("may change")]);
});
