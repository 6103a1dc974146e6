import { describe, expect, test } from "vitest";
import { readServerList } from "../../../src/core/importers/lists/server-list.ts";
import { readVoteList } from "../../../src/core/importers/lists/vote-list.ts";
import { run } from "../../cli/fake-io.ts";
import { failure, problemsOf, read } from "../scenario/helpers.ts";

const yaml = "zxids: [8, 9, 7]";

describe("a list of servers", () => {
  test.each([
    ["S1:8 S2:9 S3:7", yaml],
    ["zk1 0x8\nzk2 0x9\nzk3 0x7", yaml],
    ["zxid 8 sid 1\nzxid 9 sid 2\nzxid 7 sid 3", yaml],
    ["Cluster: S1 zxid=8; S2 zxid=9; S3 zxid=7", yaml],
    ["My cluster\nS1 zxid=8\nS2 zxid=9\nS3 zxid=7", yaml],
    ["S1 with last zxid 8\nS2 with last zxid 9\nS3 with last zxid 7", yaml],
    ["S1 (1, 8), zk2 (2, 9) leader, node3 (3, 7)", `${yaml}\nleader: 2`],
    ["S1 zxid=8 leader=no\nS2 zxid=9 leader=yes\nS3 zxid=7 leader=no", `${yaml}\nleader: 2`],
    ["S1 zxid=8 failed=no\nS2 zxid=9 failed=yes\nS3 zxid=7 failed=no", `${yaml}\nsteps: [{ start: [1, 3] }]`],
    ["S1 (1, 8); S2 zxid=9; S3 (3, 7)", yaml],
    ["restart-1 zxid=8\nrestart-2 zxid=9\nrestart-3 zxid=7", yaml],
  ])("%j is read as %j", async (text, meant) => {
    expect(await read(text)).toEqual(await read(meant));
  });

  test.each([
    ["zk7 myid=1 zxid=8\nzk8 myid=2 zxid=9", "zk7 and zk8"],
    ["zk7 myid=1\nzk8 myid=2 zxid=9", "zk7 and zk8"],
    ["A (1, 8)\nB (2, 9)", "A and B"],
  ])("a note says what the servers of %j are called", async (stdin, names) => {
    const { err } = await run(["simulate", "-"], { stdin });
    expect(err).toContain(`your servers ${names} are called S1 and S2 here`);
  });

  const state = "participant, observer, leader, follower, up or down";
  const zxid = 'a zxid (an integer, "0x…" or "epoch:counter")';
  test.each([
    ["S2 zxid=q", zxid, "q"],
    ["S2 zxid=9 snapshot=q", zxid, "q"],
    ["S2 zxid=9 epoch = q", "an integer", "q"],
    ["S2 zxid=9 epoch", state, "epoch"],
    ["S2 zxid=9 zxid=7", state, "zxid"],
    ["S2 zxid=9 rack=q", state, "rack"],
    ["S2 zxid=9 role=?", state, "role"],
    ["S2: 7 zxid=9", state, "7"],
    ["S2: 7 (2, 9)", state, "7"],
    ["   S2 zxid=9 foo", state, "foo"],
  ])("in %j, the error expects %s and points to %j", async (entry, expected, found) => {
    const error = `${entry.lastIndexOf(found) + 1}: expected ${expected}, found "${found}"`;
    expect(await problemsOf(`S1 zxid=8\n${entry}\nS3 zxid=7\n`, "f")).toEqual([`f:2:${error}`]);
  });

  test("an event before a name is not dropped", async () => {
    const problems = await problemsOf("S1 zxid=8\nKill S2 zxid=9\nS3 zxid=7\n", "f");
    expect(problems).toEqual([expect.stringMatching(/^f:2:1: .*"Kill/)]);
  });

  test.each([
    ["names without data", "S1 up\nS2 down"],
    ["data for fewer than half", "S1 zxid=8\nS2 up\nS3 up"],
    ["errors in more than half", "S1 zxid=8\nS2 zxid=9 foo\nS3 zxid=7 bar"],
    ["settings", "a: 8\nb: 9"],
    ["ports", "zk1:80\nzk2:81"],
    ["numbers as names", "1 zxid=8\n2 zxid=9"],
    ["a Chinese event before a name", "S1 zxid=8\n它宕机时服务器2 zxid=9"],
    ["an unknown Chinese clause before a name", "S1 zxid=8\n机房着火后服务器2 zxid=9"],
  ])("a text with %s is left to the other formats", (_, text) => {
    expect(readServerList(text, "f")).toBeUndefined();
  });

  test.each([
    ["an entry", 500, (length: number) => `S1 zxid=8\nS2${"zxid=9".padStart(length - 2)}`],
    ["the list", 100_000, (length: number) => "\nS1 zxid=8\nS2 zxid=9".padStart(length, "x")],
  ])("%s may have %i characters, but no more", (_, limit, write) => {
    expect(readServerList(write(limit), "f")?.data).toMatchObject({ servers: [{ zxid: 8 }, { zxid: 9 }] });
    expect(readServerList(write(limit + 1), "f")).toBeUndefined();
  });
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
