import { expect, test } from "vitest";
import { flagExample } from "../../../../src/core/errors/error-catalog.ts";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { problemsOf } from "../../scenario/helpers.ts";

sampleEach([
  ["配置了三台服务器。3号一直没启动。只启动了1号和2号，谁是leader？", "只启动了1号和2号", "--servers 3 --start 1+2"],
  [
    "Three servers. Server 1 starts with zxid 9. Then server 2 starts with zxid 5. Who is the leader?",
    "Server 1 starts with zxid 9",
    "--servers 3",
  ],
  ["三台服务器。1号和2号先启动，zxid都是5；3号后启动，zxid是9。谁是leader？", "zxid都是5", "--servers 3 --start 1+2,3"],
  [
    "Five servers, S3 is the leader. Before S3 crashes, S5 crashes and recovers. Who is elected?",
    "Before S3 crashes",
    "--servers 5 --leader 3",
  ],
  ["Five nodes. Node 3 leads, and every node except 1 and 2 crashes.", "except 1 and 2", "--servers 5 --leader 3"],
  ["Five servers, S3 is the leader, S3 crashes, twice.", "twice", "--servers 5 --leader 3 --fail 3"],
  ["一共5台服务器。除了4号和5号，其余都启动了，谁是leader？", "除了4号和5号", "--servers 5"],
  ["三台服务器，2号是leader。2号没有宕机，宕机的是1号。现在谁是leader？", "2号没有宕机", "--servers 3 --leader 2"],
  ["Five servers, S3 leads. S1 crashes. S2 explodes. S4 crashes.", "S2 explodes", "--servers 5 --leader 3 --fail 1"],
  ["Five servers, S3 leads. S1 crashes. Start it. S4 crashes.", "Start it", "--servers 5 --leader 3 --fail 1"],
  [
    "Five servers, S3 leads. S1 crashes. The power goes out. S4 crashes. Who leads?",
    "The power goes out",
    "--servers 5 --leader 3 --fail 1",
  ],
  [
    "sid,zxid,role\n1,8,follower\n2,9,follower\n3,9,leader\nS2 crashes. S3 explodes.",
    "S3 explodes",
    "--servers 3 --zxid 8,9,9 --leader 3 --fail 2",
  ],
  ["sid,zxid\n1,8\n2,9\n3,9\nS4 crashes twice.", "S4 crashes twice", "--servers 3 --zxid 8,9,9"],
  ["Three servers. S3 starts. S2 crashes. S3 explodes.", "S3 explodes", "--servers 3 --start 3"],
  ["Three servers. The leader crashes. S3 explodes.", "S3 explodes", "--servers 3 --fail leader"],
])(
  "the error quotes the part that is not understood, and shows the flags for the text before it: %s",
  async (stdin, part, flags) => {
    const { code, out, err } = await run(["simulate", "-"], { stdin });
    expect({ code, out }).toEqual({ code: 2, out: "" });
    expect(err).toContain(part);
    expect(err).toContain(`Understood so far: zk-elect simulate ${flags}\n`);
    expect((await run(["simulate", ...flags.split(" ")])).err).not.toMatch(/^zk-elect: (?!note)/m);
  },
);

test.each([
  "3 voters and 2 observers",
  "3台服务器，2台观察者。",
  "S1 starts. S2 starts. There are 3 voters and 2 observers.",
])("no flag comes from a size that is in doubt: %s", async (stdin) => {
  const { code, err } = await run(["simulate", "-"], { stdin });
  expect(code).toBe(2);
  expect(err).toContain(`looks like this: zk-elect ${flagExample}`);
});

test("the error shows an example instead, if no flags give the table", async () => {
  const stdin = "sid,zxid,weight\n1,8,1\n2,9,1\n3,9,3\nS3 explodes.";
  expect((await run(["simulate", "-"], { stdin })).err).toContain(`looks like this: zk-elect ${flagExample}`);
});

const twoZxids = "Five servers. S1 has zxid 9. S2 has zxid 8. S3 is the leader.";

test("a refusal shows no start or zxid for the servers that a list leaves out", async () => {
  const problems = await problemsOf(`${twoZxids} S3 explodes.`, "f");
  expect(problems).toEqual([expect.stringMatching(/simulate --servers 5 --zxid 9,8,-,-,- --leader 3$/)]);
});

test("a refusal shows the zxids in the order of the sids, and not of the list", async () => {
  const problems = await problemsOf("S3 zxid 9\nS1 zxid 8\nS2\nS3 is the leader. S3 rarely crashes.", "f");
  expect(problems).toEqual([expect.stringMatching(/simulate --servers 3 --zxid 8,-,9 --leader 3$/)]);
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
