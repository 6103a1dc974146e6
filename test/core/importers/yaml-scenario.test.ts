import { describe, expect, test } from "vitest";
import { sampleEach } from "../../support/tiers.ts";
import { problemsOf, read } from "../scenario/helpers.ts";
import { simulate } from "./simulate-text.ts";

describe("a note at the top level", () => {
  const failover = "zxids: [12, 11, 12]\nleader: 3\nfail: [3]\n";

  sampleEach([
    [`name: exercise two\ndescription: S1 crashes too\n${failover}`, 'field "description"'],
    [`${failover}comment: 2024\n`, 'field "comment"'],
    [`${failover}描述: 三台服务器\n`, 'field "描述"'],
    [`${failover}notes: [a, b]\n`, 'field "notes"'],
    [`name: two\ntitle: Failover\n${failover}`, 'field "name"'],
    ['{"_comment": "mine", "zxids": [9, 8, 8]}', 'field "_comment"'],
    ["description: server 1 has a new disk\ncluster:\n  servers: 1\n", 'field "description"'],
    ["description: server 1 has a new disk\nnodes:\n  - sid: 1\n    zxid: 8\n", 'field "description"'],
    ["description: server 1 has a new disk\nsid: 1 2 3\nzxid: 9 8 8\n", '"description: server 1 has a new disk"'],
    ["comment: mine\nservers: [{ sid: 1, note: new }]\n", 'field "comment"; the text under "note" for S1'],
  ])("is ignored and named: %j", async (text, named) => {
    expect(await simulate(text)).toEqual({ leader: 1, err: expect.stringContaining(named) });
  });

  test.each(["description:\n  fail: S3\n", "description:\n  leader: 1\n", "notes: [up, up, down]\n"])(
    "is refused if it may hold fields or states: %j",
    async (note) => {
      expect(await problemsOf(`servers: 3\n${note}`, "f")).toEqual([expect.stringMatching(/^f:2:1: unknown field/)]);
    },
  );

  test.each(["zxdi", "fial"])("does not hide the typo %s", async (typo) => {
    expect(await problemsOf(`description: mine\nservers: 3\n${typo}: [3]\n`, "f")).toEqual([
      expect.stringContaining(`f:3:1: unknown field "${typo}"`),
    ]);
  });
});

describe("servers under their names", () => {
  sampleEach([
    "servers:\n  zk1: {sid: 1, zxid: 8}\n  zk2: {sid: 2, zxid: 9}\n  zk3: {sid: 3, zxid: 8}\n",
    "servers:\n  zk1: {myid: 1, zxid: 8}\n  zk2: {sid: 2, zxid: 9}\n  zk3: {zxid: 8}\n",
    "servers:\n  - zk1: {sid: 1, zxid: 8}\n  - zk2: {sid: 2, zxid: 9}\n  - zk3: {sid: 3, zxid: 8}\n",
    "servers: {red: {sid: 1, zxid: 8}, green: {id: 2, zxid: 9}, blue: {sid: 3, zxid: 8}}",
  ])("may have a sid: %j", async (text) => {
    expect(await read(text)).toEqual(await read("zxids: [8, 9, 8]"));
    expect(await simulate(text)).toEqual({ leader: 2, err: "" });
  });

  test("are refused if the key is a number, but not the sid", async () => {
    expect(await problemsOf("servers:\n  1: {sid: 1}\n  2: {myid: 3}\n", "f")).toEqual([
      'f:3:13: servers.2.myid: the name "2" means server 2, but its id is 3; correct the id, or rename the server to S3',
    ]);
  });
});
