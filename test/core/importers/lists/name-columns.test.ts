import { describe, expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { read } from "../../scenario/helpers.ts";

async function simulate(stdin: string, ...flags: string[]) {
  const { code, out, err } = await run(["simulate", "-", "--json", ...flags], { stdin });
  const note = err.replace(/.*by default, the servers start together.*\n/, "");
  return { leader: code === 0 ? JSON.parse(out.trim().split("\n").at(-1) ?? "").leader : "refused", note };
}

/** S3 wins if it runs, and otherwise S1. */
function withColumn(heading: string, others: string, third: string): string {
  return `sid,zxid,${heading}\n1,8,${others}\n2,7,${others}\n3,9,${third}\n`;
}

describe("a heading", () => {
  const rows = "\n1,8,2,up\n2,9,1,up\n3,9,2,down\n4,7,2,up\n";
  const plain = ["myid", "zxid", "epoch", "status"];

  test.each([
    "Current @",
    "Node @",
    "initial_server_@",
    "ZK @ value",
    "节点的当前@",
  ])("%s names the field @", async (form) => {
    for (const [index, field] of plain.entries()) {
      const header = plain.with(index, form.replace("@", field));
      expect(await read(header + rows, "f"), field).toEqual(await read(plain + rows, "f"));
    }
  });

  test.each([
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

  test.each([
    ["Node status", "Ready", "NotReady"],
    ["Node group", "1", "2"],
    ["Current term", "spring", "autumn"],
    ["Current role", "leader", "follower"],
    ["Current leader", "yes", "no"],
    ["Current server", "3", "3"],
    ["Current snapshot", "20240101", "20240101"],
    ["Initial epoch", "1", ""],
    ["Initial epoch", "1", "same"],
    ["Initial state", "down", "down"],
    ["Node alive", "no", "no"],
    ["leader", "yes (old)", "yes (new)"],
  ])("%s with the cells %s and %s gets a note, and no error", async (heading, others, third) => {
    expect(await simulate(withColumn(heading, others, third))).toEqual({
      leader: 3,
      note: expect.stringContaining(`"${heading}"`),
    });
  });

  test.each([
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
    ["Node role", "sid,Node role\n1,follower\n2,follower\n3,leader\nS1 is the leader and crashes."],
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

describe("the note on an ignored column", () => {
  test.each([
    "disk status",
    "final state",
    "current state (disk)",
    "磁盘状态",
  ])("%s says that its down server runs", async (heading) => {
    const table = withColumn(heading, "up", "down");
    const note = expect.stringContaining(`"${heading}". So S3 runs, although the input says "down".`);
    expect(await simulate(table)).toEqual({ leader: 3, note });
    expect((await simulate(table, "--lang", "zh-CN")).note).toContain("S3 仍按正常运行处理");
  });

  test.each([
    "--down 3",
    "--fail 3",
    "--start 1,2",
    "--leader 3 --fail leader",
    "--servers 2 --leader 1",
  ])("does not say that S3 runs with %s", async (flags) => {
    expect((await simulate(withColumn("disk", "up", "down"), ...flags.split(" "))).note).toContain('"disk". If');
  });

  test("does not take a note about the leader for one about the server", async () => {
    expect((await simulate(withColumn("notes", "leader crashed", ""))).note).toContain('"notes". If');
  });

  test.each(["Port", "client port", "选举端口"])("is left out for the numbers under %s", async (heading) => {
    expect(await simulate(withColumn(heading, "2181", "-"))).toEqual({ leader: 3, note: "" });
    expect((await simulate(withColumn(heading, "2181", "down"))).note).toContain("S3 runs");
  });

  test.each([
    ["服务器,启动顺序\n1,第二\n2,第一\n3,第三", "2,1,3", 2],
    ["Name,Start order\nS1,2\nS2,10\nS3,1", "3,1,2", 3],
    ["sid,zxid,start order\n2,8,3\n4,8,1\n6,8,2", "4,6,2", 6],
    ["sid,boot order,state\n1,1st,up\n2,1st,up\n3,2nd,up\n4,3rd,up\n5,-,down", "1+2,3,4", 3],
  ])("of %j suggests --start %s", async (table, order, leader) => {
    const { err } = await run(["simulate", "-"], { stdin: table });
    expect(err.match(/--start .*/g)).toEqual([`--start ${order}`]);
    expect(await simulate(table, "--start", order)).toEqual({ leader, note: "" });
  });

  test("suggests no order that would leave a running server off", async () => {
    expect((await simulate(withColumn("start order", "1", ""))).note).toContain('"start order". If');
  });
});

describe("a cell", () => {
  const header = ["sid", "epoch", "state", "zxid"];
  const toTable = (third: readonly string[], separator: string) =>
    [header, [1, 1, "up", 20], [2, 2, "up", 7], third].map((row) => row.join(separator)).join("\n");
  const third = ["S3", "2", "up", "15"];

  test.each(["@(最大)", "@ (checked)", "@ ⭐", "⭐ @", "@ ← newest"])("%s is read as @, and quoted", async (form) => {
    for (const separator of [",", " | ", "   "]) {
      for (const [index, value] of third.entries()) {
        const cell = form.replace("@", value);
        const table = toTable(third.with(index, cell), separator);
        expect(await simulate(table), table).toEqual({ leader: 3, note: expect.stringContaining(`"${cell}"`) });
      }
    }
  });

  test.each([
    "Server1: (myid=1, zxid=61)\nServer2: (myid=2, zxid=64) ← newest data\nServer3: (myid=3, zxid=62)",
    "S1: zxid=8; S2: zxid=9 (newest); S3: zxid=7",
    "sid zxid\n1 8\n2 9 ← newest data\n3 7",
    "sid,1,2,3\nzxid,8,9 (newest),7",
    "|sid|vote|state|\n|1|(1, 8)|up|\n|2|(2, 9) ← newest|up|\n|3|(3, 7)|up|",
  ])("may have a remark in %j", async (text) => {
    expect(await simulate(text)).toEqual({ leader: 2, note: expect.stringContaining("newest") });
  });

  test.each([
    withColumn("state", "✅ up", "❌ down"),
    withColumn("state", "follower", "❌ leader (down)"),
    withColumn("role,status", "follower,🟢 up", "leader,🔴 down"),
    withColumn("notes", "N/A", "❌ crashed"),
    withColumn("role,status", "follower,up", "-,down"),
    withColumn("observer,state", "no,up", "N/A,down"),
    "sid,zxid\n1,8\n2,7\n3,9 (down)",
    withColumn("备注", "", "原Leader，已宕机"),
    `${withColumn("备注", "", "原Leader，已宕机")}谁会当选？`,
    "sid,zxid,state\n1，8，up\n2，7,up,\n3,9，down",
  ])("stops S3 in %j", async (table) => {
    expect(await simulate(table)).toEqual({ leader: 1, note: "" });
  });

  test.each([
    "10 (hex),up",
    "8 (epoch 2),up",
    "2 (8),up",
    "8 → 9,up",
    "8 or 9,up",
    "~~9~~,up",
    "9,leader (crashed at noon)",
    "9,leader (old)",
  ])("is refused if its remark may change its value: %s", async (cells) => {
    expect((await simulate(`sid,zxid,state\n1,8,up\n2,7,up\n3,${cells}`)).leader).toBe("refused");
  });

  test.each(["", "-", "N/A"])("%j among different epochs is accepted only for a server that is down", async (cell) => {
    const table = `sid,zxid,epoch,state\n1,7,2,up\n2,8,1,up\n3,9,${cell},`;
    expect((await simulate(`${table}up`)).leader).toBe("refused");
    expect(await simulate(`${table}down`)).toEqual({ leader: 1, note: expect.stringContaining("assuming 2") });
    expect(await simulate(withColumn("epoch", cell, cell))).toEqual({ leader: 3, note: "" });
    expect((await simulate(`sid,epoch,counter\n1,2,7\n2,2,8\n3,${cell},9`)).leader).toBe("refused");
  });

  test("of an unknown epoch gets no lower epoch than its zxid has", async () => {
    expect((await simulate("sid,zxid,epoch\n1,1:8,1\n2,2:1,-\n3,1:8,1")).note).toContain("assuming 2");
  });

  test.each(["-", "N/A"])("%s means unknown, and a note says what is assumed", async (unknown) => {
    for (const [heading, others, note] of [
      ["epoch", "2", "the epoch of S3 is not given; assuming 2"],
      ["state", "up", "S3 runs"],
      ["Node state", "up", "S3 runs"],
      ["voting", "yes", `"${unknown}" under "voting"`],
    ] as const) {
      expect(await simulate(withColumn(heading, others, unknown))).toEqual({
        leader: 3,
        note: expect.stringContaining(note),
      });
    }
    expect((await simulate(withColumn("epoch", "2", unknown), "--epoch", "5")).note).toBe("");
    expect((await simulate(`sid,zxid,epoch,state\n1,8,1,up\n2,7,1,up\n3,${unknown},${unknown},down`)).leader).toBe(1);
    expect(await simulate(withColumn("group,weight,role", "1,1,up", `${unknown},${unknown},observer`))).toEqual({
      leader: 1,
      note: "",
    });
  });
});
