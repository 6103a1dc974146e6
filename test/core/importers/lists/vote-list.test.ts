import { describe, expect, test } from "vitest";
import { InputError } from "../../../../src/core/errors/input-error.ts";
import { readVoteList } from "../../../../src/core/importers/lists/vote-list.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { failure, problemsOf, read } from "../../scenario/helpers.ts";

const plain = "servers: [{ sid: 1, zxid: 8 }, { sid: 2, zxid: 8 }, { sid: 4, zxid: 7 }]\n";
const withEpochs = `epoch: 1\n${plain}`;

/** Each case is a list of votes, as it appears in articles and chats. */
sampleEach([
  ["(1,8,1) (1,8,2) (1,7,4)", withEpochs],
  ["(1，8，1）\n（2，8，1）\n（4，7，1）", withEpochs],
  ["(1, 8)，(2, 8)， (4, 7)", plain],
  // The position that counts from 1 holds the sid.
  ["(8,1) (9,2) (7,3)", "servers: [{ sid: 1, zxid: 8 }, { sid: 2, zxid: 9 }, { sid: 3, zxid: 7 }]\n"],
  ["第一次投票：[1, 8]、[2, 8]、[4, 7]", plain],
  ["Three servers vote: <1, 8>, <2, 8> and <4, 7>", plain],
  [
    "SID为1、2、4的机器的（EPOCH，ZXID，SID ）情况：\n  服务器1：（1，8，1）\n  服务器2：（1，8，2）\n  服务器4：（1，7，4）",
    withEpochs,
  ],
  [
    "| | (EPOCH，ZXID，SID) | (EPOCH，ZXID，SID) | (EPOCH，ZXID，SID) |\n|--|--|--|--|\n| SID为1、2、4的机器投票情况 | (1,8,1) | (1,8,2) | (1,7,4) |",
    withEpochs,
  ],
  [
    "| 轮次 | S1 | S2 | S4 |\n|--|--|--|--|\n| 第一次投票 | (1, 8) | (2, 8) | (4, 7) |\n| 第二次投票 | (2, 8) | (2, 8) | (2, 8) |",
    plain,
  ],
  // Votes in a table column.
  ["|SID|（EPOCH，ZXID，SID ）|\n|---|---|\n| 1 |（1，8，1）|\n| 2 |（1，8，2）|\n| 4 |（1，7，4）|", withEpochs],
  ["server;vote (zxid, myid);role\n1;(8, 1);\n2;(8, 2);\n4;(7, 4);\n", plain],
  ['server,vote,role\n1,"(1,8)",\n2,"(2,8)",\n4,"(4,7)",\n', plain],
  ["sid;(epoch, zxid)\n1;(1, 8)\n2;(1, 8)\n4;(1, 7)\n", withEpochs],
])("a list of votes is read: %j", async (text, meant) => {
  expect(await read(text, "-")).toEqual(await read(meant));
});

test("a vote column does not override zxids, and a pair in the zxid column is not a vote", async () => {
  expect(await read("sid;vote;zxid\n1;(2, 8);8\n2;(2, 8);8\n4;(2, 8);7\n")).toEqual(await read(plain));
  expect(await read("sid;zxid\n1;(1, 1)\n2;(1, 2)\n")).toEqual(
    await read("servers: [{sid: 1, zxid: 1:1}, {sid: 2, zxid: 1:2}]"),
  );
});

test.each([
  // Not read as votes: lists with an ambiguous field order, or with extra information about a server.
  "(1, 8, 3)\n(2, 8, 4)",
  "A (7, 1), B (8, 1)",
  "S1 (1, 8), S2 (2, 8) asleep",
  // A vote for another server does not reveal the voter's own zxid.
  "server;vote\n1;(2, 8)\n2;(2, 8)\n",
])("ambiguous votes are rejected: %j", async (text) => {
  expect(await problemsOf(text, "f")).toHaveLength(1);
});

sampleEach(["last txn", "最大事务编号", "latest transaction id", "最新的ZXID值", "Last zxid"])(
  "a column named %s holds the zxids",
  async (name) => {
    expect(await read(`sid,${name}\n1,8\n2,8\n4,7\n`)).toEqual(await read(plain));
  },
);

test("an unknown numeric column is rejected if the table has no zxid column", async () => {
  expect(await problemsOf("sid,data\n1,8\n2,7\n", "f")).toEqual([
    'f:1:5: the column "data" may contain zxids. If it does, rename the column to zxid. Otherwise, add --ignore-column data',
  ]);
  expect(await problemsOf("sid,data,zxid\n1,8,8\n2,7,7\n", "f")).toEqual([]);
  expect(await problemsOf("sid,client port\n1,2181\n2,2181\n", "f")).toEqual([]);
});

describe("a list of votes", () => {
  const votes = "(1, 8) (2, 9) (3, 7)";
  const servers = [8, 9, 7].map((zxid, index) => ({ sid: index + 1, zxid }));

  test.each([
    ["3 servers:", "2 servers:"],
    ["Three servers:", "Five servers:"],
    ["三台服务器的投票：", "两台服务器的投票："],
    ["The servers:", "The other servers:"],
    ["服务器：", "宕机的服务器："],
    ["From 1, 2, 3:", "From 1, 2, 4:"],
    ["Server 1 votes", "Server 4 votes"],
  ])("the words %j may be skipped, but not %j", (harmless, significant) => {
    expect(readVoteList(`${harmless} ${votes}`, "f")?.data).toMatchObject({ servers });
    expect(readVoteList(`${significant} ${votes}`, "f")).toBeUndefined();
  });

  test("an unclear order is refused, unless names settle it", async () => {
    expect(await problemsOf("(1, 8, 3) (2, 9, 4)", "f")).toEqual([
      'f:1:1: expected a header row, such as (epoch, zxid, sid), found "(1, 8, 3)"',
    ]);
    expect(await read("S3 (1, 8, 3) S4 (2, 9, 4)")).toEqual(await read("sid,epoch,zxid\n3,1,8\n4,2,9"));
  });

  test("may have 10000 characters, and only a text of votes is refused for having more", async () => {
    expect(readVoteList(votes.padEnd(10_000), "f")?.data).toMatchObject({ servers });
    expect(await failure(() => readVoteList(votes.padEnd(10_001), "f"))).toEqual([
      expect.stringContaining("this list of votes has more than 10000 characters"),
    ]);
    for (const text of [`${votes} S2 crashes`, "---"]) expect(readVoteList(text.padEnd(10_001), "f")).toBeUndefined();
  });
});

test.each(["(3,9) ✗", "(3,9) ☒", "(3,9) 🚫", "(3,9) 💀", "(3,9) x", "(3,9)\tx", "(3,9) (X)", "x (3,9)", "~~(3,9)~~"])(
  "refuses the crossed-out vote %s",
  async (vote) => {
    expect(await problemsOf(`S1 (1,8)\nS2 (2,8)\nS3 ${vote}\n`, "f")).toEqual([expect.stringMatching(/^f:3:/)]);
  },
);

test.each(["x S1 (1,8)\nS2 (2,8)", "S1 (1,8)\n[x] S2 (2,8)"])("refuses the crossed-out server in %j", (text) => {
  expect(readVoteList(text, "f")).toBeInstanceOf(InputError);
  expect(readVoteList(text.replace("x", " "), "f")).toHaveProperty("data");
});

test.each(["ZooKeeper 3.x votes:", "ZooKeeper 3.x", "Question X:", "集群X的投票："])(
  "the x in %j crosses no vote out",
  (title) => {
    expect(readVoteList(`${title} (1,8) (2,8) (3,9)`, "f")).toHaveProperty("data");
  },
);
