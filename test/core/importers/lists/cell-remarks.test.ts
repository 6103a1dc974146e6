import { describe, expect, test } from "vitest";
import { sampleEach } from "../../../support/tiers.ts";
import { simulate, withColumn } from "./simulate-table.ts";

describe("a cell", () => {
  const header = ["sid", "epoch", "state", "zxid"];
  const toTable = (third: readonly string[], separator: string) =>
    [header, [1, 1, "up", 20], [2, 2, "up", 7], third].map((row) => row.join(separator)).join("\n");
  const third = ["S3", "2", "up", "15"];

  sampleEach(["@(最大)", "@ (stale)", "@ ← newest", "@ # newest"])("%s is read as @, and quoted", async (form) => {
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

  sampleEach([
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

  sampleEach([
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

  sampleEach(["", "-", "N/A"])("%j among different epochs is accepted only for a server that is down", async (cell) => {
    const table = `sid,zxid,epoch,state\n1,7,2,up\n2,8,1,up\n3,9,${cell},`;
    expect((await simulate(`${table}up`)).leader).toBe("refused");
    expect(await simulate(`${table}down`)).toEqual({ leader: 1, note: "" });
    expect(await simulate(withColumn("epoch", cell, cell))).toEqual({ leader: 3, note: "" });
    expect((await simulate(`sid,epoch,counter\n1,2,7\n2,2,8\n3,${cell},9`)).leader).toBe("refused");
  });

  test("of an unknown epoch gets no lower epoch than its zxid has", async () => {
    expect((await simulate("sid,zxid,epoch\n1,1:8,1\n2,2:1,-\n3,1:8,1")).note).toContain("assuming 2");
  });

  sampleEach(["-", "N/A"])("%s means unknown", async (unknown) => {
    expect((await simulate(withColumn("epoch", "2", unknown), "--epoch", "5")).note).toBe("");
    expect((await simulate(`sid,zxid,epoch,state\n1,8,1,up\n2,7,1,up\n3,${unknown},${unknown},down`)).leader).toBe(1);
    expect(await simulate(withColumn("group,weight,role", "1,1,up", `${unknown},${unknown},observer`))).toEqual({
      leader: 1,
      note: "",
    });
  });
});
