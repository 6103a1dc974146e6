import { expect, test } from "vitest";
import { run } from "../../cli/fake-io.ts";

async function simulate(stdin: string) {
  const { out, err } = await run(["simulate", "-", "--json"], { stdin });
  return { leader: JSON.parse(out.trimEnd().split("\n").at(-1) ?? "").leader, note: err.replace(/\s+/g, " ") };
}

const tableWith = (label: string) => `server,sid,zxid\nserver1,1,7\nserver2,2,8\n${label},3,9\n`;

test.each([
  "server3 (down)",
  "server3 - crashed",
  "server3（已宕机）",
  "服务器3宕机",
])("a note quotes the label %s, because its server still runs", async (label) => {
  const { leader, note } = await simulate(tableWith(label));
  expect(leader).toBe(3);
  expect(note.normalize("NFKC")).toContain(label.normalize("NFKC"));
});

test.each([
  "server3",
  "download3",
  "x3",
  "server3 (up)",
  "server3 (rack b)",
])("the label %s needs no note", async (label) => {
  expect(await simulate(tableWith(label))).toEqual({ leader: 3, note: "" });
});

test("the note ends once a column of states says the same", async () => {
  const table = "server,sid,zxid,state\nserver1,1,7,\nserver2,2,8,\nserver3 (down),3,9,down\n";
  expect(await simulate(table)).toEqual({ leader: 2, note: "" });
});
