import { describe, expect, test } from "vitest";
import { sampleEach } from "../../../support/tiers.ts";
import { formatSteps, problemsOf, read } from "../../scenario/helpers.ts";
import { notesOf, yaml } from "./plain-table.ts";
import { simulate, withColumn } from "./simulate-table.ts";

describe("a heading", () => {
  const rows = "\n1,8,2,up\n2,9,1,up\n3,9,2,down\n4,7,2,up\n";
  const plain = ["myid", "zxid", "epoch", "status"];

  sampleEach(["Current @", "Node @", "initial_server_@", "ZK @ value", "节点的当前@"])(
    "%s names the field @",
    async (form) => {
      for (const [index, field] of plain.entries()) {
        const header = plain.with(index, form.replace("@", field));
        expect(await read(header + rows, "f"), field).toEqual(await read(plain + rows, "f"));
      }
    },
  );

  sampleEach([
    "Server,Last zxid,Current state\nS1,41,up\nS2,40,up\nS3,42,down",
    "myid  数据ID  运行状态\nServer1  0x6  运行中\nServer2  0x4  运行中\nServer3  0x7  离线",
    withColumn("角色,运行状态", "Follower,正常", "Leader,宕机"),
    withColumn("Server status,ZK status", "up,up", "up,down"),
    withColumn("Node type", "participant", "observer"),
    withColumn("Node alive", "yes", "no"),
    "host,zxid\nzk1,18\nzk2,17\nzk3,16",
    "IP,主机名,zxid\n10.0.0.3,zk1,18\n10.0.0.2,zk2,17\n10.0.0.1,zk3,16",
    "Name,S1,S2,S3\nzxid,9,8,7",
    "ZooKeeper节点 示例\nsid zxid\n1 9\n2 8\n3 7",
  ])("is read without a note in %j", async (table) => {
    expect(await simulate(table)).toEqual({ leader: 1, note: "" });
  });

  test("of names gives no sids if another column does", async () => {
    expect((await simulate("Name,id,zxid\nzk1,3,9\nzk2,2,8\nzk3,1,7")).leader).toBe(3);
  });

  sampleEach([
    ["Node status", "Ready", "Ready"],
    ["Node group", "1", "2"],
    ["Current term", "spring", "autumn"],
    ["Current role", "leader", "follower"],
    ["Current leader", "yes", "no"],
    ["Current server", "3", "3"],
    ["Current snapshot", "20240101", "20240101"],
    ["Initial state", "down", "down"],
    ["Node alive", "no", "no"],
    ["leader", "yes (old)", "yes (new)"],
  ])("%s with the cells %s and %s gets a note, and no error", async (heading, others, third) => {
    expect(await simulate(withColumn(heading, others, third))).toEqual({
      leader: 3,
      note: expect.stringContaining(`"${heading}"`),
    });
  });

  sampleEach([
    ["Initial state", withColumn("Initial state,state", "up,follower", "down,follower")],
    ["Initial state", withColumn("Initial state,Current state", "up,looking", "down,looking")],
    ["Initial state", withColumn("Initial state,alive", "up,yes", "down,yes")],
    ["Initial leader", "sid,Initial leader,state\n1,yes,looking\n2,no,looking\n3,no,looking"],
    ["Node role", "sid,Node role,Node state\n1,leader,looking\n2,follower,looking\n3,follower,looking"],
    ["Initial zxid", "sid,epoch,counter,Initial zxid\n1,1,7,5\n2,1,8,4\n3,1,9,3"],
    ["Initial zxid", "sid,Initial zxid,Current zxid\n1,5,7\n2,4,8\n3,3,9"],
    ["Initial zxid", "|sid|Initial zxid|vote|\n|1|5|(1, 7)|\n|2|4|(2, 8)|\n|3|3|(3, 9)|"],
    ["数据ID", "sid,数据ID\n1,相同\n2,相同\n3,相同"],
    ["Node status", withColumn("Node status,Node status", "Ready,up", "Ready,up")],
  ])("%s gives way to the rest of %j", async (heading, table) => {
    expect(await simulate(table)).toEqual({ leader: 3, note: expect.stringContaining(`"${heading}"`) });
  });

  test("with neutral words gets the same note as the plain one if --start turns a server off", async () => {
    const plain = await simulate(withColumn("state", "up", "up"), "--start", "1,2");
    expect(plain.note).toContain("S3");
    expect(await simulate(withColumn("Node state", "up", "up"), "--start", "1,2")).toEqual(plain);
  });

  test("with neutral words does not hide a mistyped zxid", async () => {
    expect((await simulate("sid,Current zxid\n1,8\n2,1O\n3,7")).leader).toBe("refused");
  });
});

describe("a column with an unknown heading", () => {
  sampleEach([
    ["etat", "down"],
    ["final state", "crashed"],
    ["磁盘状态", "宕机"],
  ])("%s is refused if it says %s, and is read once it has the suggested name", async (heading, cell) => {
    const { leader, note } = await simulate(withColumn(heading, "up", cell));
    expect(leader).toBe("refused");
    expect(note).toContain(`the column "${heading}" has the value "${cell}"`);
    expect(note).toContain("rename the column to state");
    expect(await simulate(withColumn("state", "up", cell))).toEqual({ leader: 1, note: "" });
  });

  test.each([
    ["role", "participant"],
    ["角色", "Follower"],
  ])("is refused next to the column %s, which does not say who runs", async (heading, role) => {
    const tableWith = (name: string) => withColumn(`${heading},${name}`, `${role},up`, `${role},down`);
    expect((await simulate(tableWith("etat"))).note).toContain("rename the column to state");
    expect((await simulate(tableWith("state"))).leader).toBe(1);
  });

  test("is refused next to states that are only roles, and the suggested name is free", async () => {
    const tableWith = (name: string) => withColumn(`state,${name}`, "follower,ok", "follower,unreachable");
    expect((await simulate(tableWith("health"))).note).toContain("rename the column to status");
    expect(await simulate(tableWith("status"))).toEqual({ leader: 1, note: "" });
  });

  test.each(["-", "N/A", "Off", "up", "slow disk"])("is harmless if it says %s", async (cell) => {
    expect((await simulate(withColumn("etat", "up", cell))).leader).toBe(3);
  });

  test.each([
    ["state", "up"],
    ["failed", "no"],
  ])("gets only a note next to the column %s", async (heading, cell) => {
    const table = withColumn(`${heading},disk`, `${cell},up`, `${cell},down`);
    const note = expect.stringContaining('"disk". So S3 runs, although the input says "down".');
    expect(await simulate(table)).toEqual({ leader: 3, note });
    expect((await simulate(table, "--lang", "zh-CN")).note).toContain("S3 仍按正常运行处理");
  });
});

describe("the note on an ignored column", () => {
  test.each(["--down 3", "--fail 3", "--start 1,2", "--leader 3 --fail leader", "--servers 2 --leader 1"])(
    "does not say that S3 runs with %s",
    async (flags) => {
      expect((await simulate(withColumn("port", "2181", "down"), ...flags.split(" "))).note).toContain('"port". If');
    },
  );

  test("does not take a note about the leader for one about the server", async () => {
    expect((await simulate(withColumn("notes", "leader crashed", ""))).note).toContain('"notes" for S1 and S2. If');
  });

  sampleEach(["Port", "client port", "选举端口"])("is left out for the numbers under %s", async (heading) => {
    expect(await simulate(withColumn(heading, "2181", "-"))).toEqual({ leader: 3, note: "" });
    expect((await simulate(withColumn(heading, "2181", "down"))).note).toContain("S3 runs");
  });
});

describe("the meaning of a column", () => {
  sampleEach([
    ["sid,zxid,epoch,counter\n1,8,1,3\n2,9,1,4\n", "sid,zxid,epoch\n1,8,1\n2,9,1\n", "counter"],
    ["sid,zxid,counter\n1,8,3\n2,9,4\n", "zxids: [8, 9]", "counter"],
    ["sid,zxid,term\n1,8,spring\n2,9,autumn\n", "zxids: [8, 9]", "term"],
    ["sid,term (years)\n1,3\n2,4\n", "servers: 2", "term (years)"],
    ["sid,zxid,ssd\n1,8,256\n2,9,512\n", "zxids: [8, 9]", "ssd"],
    ["sid,zxid,height\n1,8,1\n2,9,2\n", "zxids: [8, 9]", "height"],
    ["sid,zxid,权重\n1,8,1\n2,9,2\n", "zxids: [8, 9]", "权重"],
    ["sid,zxid,rule\n1,8,strict\n2,9,lax\n", "zxids: [8, 9]", "rule"],
    ["sid,zxid,leader\n1,8,\n2,9,*\n", "zxids: [8, 9]", "leader"],
    ["sid,shelf\n1,3\n2,top\n", "servers: 2", "shelf"],
    ["sid,last txn,last write\n1,8,5\n2,9,4\n", "zxids: [8, 9]", "last write"],
    ["sid,last txn,zxid\n1,5,8\n2,4,9\n", "zxids: [8, 9]", "last txn"],
  ])("%j is read as %j, with a note about %s", async (text, meant, heading) => {
    expect(await read(text)).toEqual(await read(meant));
    expect(await notesOf(text)).toContain(`"${heading}"`);
  });

  test.each([
    ["sid,data\n1,\n2,\n", "servers: 2"],
    ["sid,zxid,epoch\n1,8,\n2,9,\n", "zxids: [8, 9]"],
    ["sid,zxid,rack,rack\n1,8,a,b\n2,9,c,d\n", "zxids: [8, 9]"],
    ["sid,,zxid\n1,,8\n2,,9\n", "zxids: [8, 9]"],
    [",sid\n0,1\n1,2\n", "servers: 2"],
    ["sid,zxid,leader\n1,8,*\n2,9,yes\n", "zxids: [8, 9]\nleader: 2"],
    ["sid,group,权重\n1,1,3\n2,1,\n", "servers: [{ sid: 1, group: 1, weight: 3 }, { sid: 2, group: 1 }]"],
  ])("%j is read as %j", async (text, meant) => {
    expect(await read(text)).toEqual(await read(meant));
  });

  test.each([
    ["sid,data\n1,8\n2,\n", 'f:1:5: the column "data" may contain zxids'],
    ["sid,counter\n1,8\n2,9\n", 'f:1:5: the column "counter" may contain zxids'],
    ["sid,group,height\n1,1,3\n2,1,\n", 'f:1:11: unknown field "height"; did you mean weight?'],
    ["sid,zxid,term\n1,8,1\n2,9,spring\n", "f:3:5: term: expected an integer"],
    ["sid,zxid,epoch\n1,8,old\n", "f:2:5: epoch: expected an integer"],
  ])("%j is refused: %s", async (text, problem) => {
    expect(await problemsOf(text, "f")).toEqual([expect.stringContaining(problem)]);
  });

  sampleEach([
    ["a 1 under failed", "sid,failed\n1,0\n2,1\n3,0\n"],
    ["a 0 under alive, next to a state", "sid,state,alive\n1,up,1\n2,,0\n3,up,1\n"],
    ["a yes, next to a state", "sid,state,failed\n1,up,no\n2,,yes\n3,up,no\n"],
    ["a mark, next to a state", "sid,state,failed\n1,up,\n2,,x\n3,up,\n"],
    ["a star in its column", "sid,1,2,3\nfailed,,*,\n"],
    ["a mark in a short row", "sid  zxid  failed  rack\n1    8\n2    8     x\n3    8\n"],
    ["a mark in a full row that is not aligned", "sid zxid failed rack\n1 8\n2 0x0000000000000008 x b\n3 8\n"],
    ["a mark in a short row of CSV", "sid,zxid,failed,rack\n1,8\n2,0x0000000000000008,x\n3,8\n"],
  ])("only S2 is down with %s", async (_, text) => {
    expect(formatSteps(await read(text))).toBe("start 1,3");
  });

  test("a mark under the next heading is no failure", async () => {
    const text = "sid  zxid  failed  spare\n1    8\n2    9             x\n3    7\n";
    expect(await read(text)).toEqual(await read(yaml));
  });
});
