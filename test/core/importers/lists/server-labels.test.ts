import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach, sampleRuns, slowTest } from "../../../support/tiers.ts";

async function simulate(stdin: string, ...flags: string[]) {
  const { code, out, err } = await run(["simulate", "-", "--json", ...flags], { stdin });
  const result = code === 2 ? {} : JSON.parse(out.trimEnd().split("\n").at(-1) ?? "");
  const servers: { state: string }[] = result.servers ?? [];
  return { leader: result.leader, states: servers.map(({ state }) => state), note: err.normalize("NFKC") };
}

/** S3 wins if it runs and votes. Otherwise S1 does. */
const tablesWith = (label: string) => [
  ...["server", "", "host", "名称"].map((heading) => `${heading},sid,zxid\nserver1,1,9\nserver2,2,8\n${label},3,9\n`),
  `|  | server1 | server2 | ${label} |\n|---|---|---|---|\n| sid | 1 | 2 | 3 |\n| zxid | 9 | 8 | 9 |\n`,
  `servers: [{ sid: 1, zxid: 9 }, { sid: 2, zxid: 8 }, { sid: 3, zxid: 9, name: "${label}" }]`,
];

describe("under any heading, the label", () => {
  sampleEach([
    "server3 (down)",
    "server3 - crashed",
    "server3 [down]",
    "server3 (observer)",
    "server3（已宕机）",
    "服务器3宕机",
    "三号机宕机",
  ])("%s keeps its server from winning", async (label) => {
    for (const table of [...tablesWith(label), `server,zxid\nserver1,9\nserver2,8\n${label},9\n`]) {
      expect(await simulate(table), table).toMatchObject({ leader: 1, note: expect.not.stringContaining("ignoring") });
    }
  });

  sampleEach([
    "server3 ❌",
    "~~server3~~",
    "server3*",
    "server3 (rack b)",
    "server3 (not down)",
    "server3 (down?)",
    "server3-down",
    "server3_down",
    "server3:down",
    "server3 (sid2)",
    "故障节点3",
    "服务器3坏了",
  ])("%s is refused in a table, and quoted in YAML", async (label) => {
    const [yaml = "", ...tables] = tablesWith(label).toReversed();
    for (const table of tables) expect((await simulate(table)).note, table).toContain("is not understood");
    expect(await simulate(yaml)).toMatchObject({ leader: 3, note: expect.stringContaining(`"${label}"`) });
  });

  sampleEach([
    "Server 3",
    "download3",
    "server3 (up)",
    "server3 (myid=3)",
    "server3 (192.0.2.3)",
    "zk3.example.com:2181",
    "2001:db8::3",
    "New York",
    "北京机房 3 号机",
    "三亚",
    "3号虚拟机",
    "3rd server",
  ])("%s needs no note", async (label) => {
    for (const table of tablesWith(label)) expect(await simulate(table), table).toMatchObject({ leader: 3, note: "" });
  });
});

sampleEach([
  ["a state repeats a label", "server,sid,zxid,state\ns1,1,7,\ns2,2,8,\ns3 (down),3,9,down", 2],
  ["the cell of the sid names the leader", "server,zxid\nS1 (leader),8\nS2,8\nS3,8", 1],
  ["all names share a word", "server,zxid\noffline store 1,9\noffline store 2,8\noffline store 3,8", 1],
  ["its hosts have leading zeros", "host,myid,zxid\nnode01,1,8\nnode02,2,8\nnode03,3,9", 3],
  ["the cell of the sid repeats it", "server,zxid\nnode01 (myid=1),9\nnode02 (myid=2),8\nnode03 (myid=3),8", 1],
  ["all names end alike", "名称,sid,zxid\n北京1区,1,9\n北京2区,2,8\n上海1区,3,8", 1],
  ["brackets set a state apart from a word", "name,sid,zxid\nred,1,9\ngreen,2,8\nblue (down),3,9", 1],
  ["a host's name begins like a state", "sid,zxid,host\n1,8,a\n2,8,b\n3,9,failed-over.example.com", 3],
  ["its zxids have dots, and look like addresses", "sid;zxid\n1;12.100.200.101\n2;12.100.200.103\n3;9", 2],
  ["the zxids are above the sids", "zxid,9,8,8\nsid,1,2,3\nepoch,1,1,1", 1],
  ["a row of notes has empty cells", "sid,1,2,3\nzxid,9,8,9\nnotes,,,crashed", 1],
])("a table needs no note if %s", async (_, table, leader) => {
  expect(await simulate(table)).toMatchObject({ leader, note: "" });
});

test.each([
  [",zk1,zk2,zk3\nmyid,3,2,1\nzxid,9,8,8", 3, "zk1 and zk3 are called S3 and S1"],
  ["node,myid,zxid\n0,1,9\n1,2,8\n2,3,8", 1, "0, 1 and 2 are called S1, S2 and S3"],
  ["cpu,4,4,8\nsid,1,2,3\nstate,up,up,down", 2, '"cpu"'],
  ["host,myid,release\na,1,3.8.4\nb,2,3.8.4\nc,3,3.9.2", 3, '"release"'],
  ["host,myid,cpu\na,1,4\nb,2,4\nc,3,4", 3, '"cpu"'],
  ["sid,1,2,3\nzxid,9,8,9\nNote, S3 crashes, who wins", 1, "--start 1+2"],
  ["sid,zxid\n1,9\n2,8\n4,8\n有5台服务器，3号宕机，5号宕机", 1, "--start 1+2+4"],
  ["sid,zxid\n1,9\n2,8\n3,9\n4,8\n5,9\nCrashed: 3, 5", 1, "--start 1+2+4"],
  ["rack,sid,zxid\na,1,8\nb,2,9\nc,4,7\nTotal,3,24", 2, 'the row "Total, 3, 24"'],
  ["rack,sid,zxid\na,1,8\nb,2,9\nc,3,7\nTotal,6,24", 2, 'the row "Total, 6, 24"'],
  ["rack,sid,zxid\na,1,8\nb,2,9\nc,3,7\nAverage,2,8", 2, 'the row "Average, 2, 8"'],
])("%j elects S%i, with a note on %s", async (table, leader, quoted) => {
  expect(await simulate(table)).toMatchObject({ leader, note: expect.stringContaining(quoted) });
});

test.each(["S3 to S5", "3 or 4", "zk3 (myid=4)", "C (S4)"])(
  "the sid %s is refused, and not read as a remark on S3",
  async (cell) => {
    expect((await simulate(`|sid|zxid|\n|1|8|\n|2|8|\n|${cell}|9|\n`)).note).toContain("expected a server id");
  },
);

describe("a table of hosts", () => {
  const rows = ["zk-a,192.168.100.103,1", "zk-b,192.168.100.102,2", "zk-c,192.168.100.101,3"];

  sampleEach(["host,IP,myid", "Hostname,IP Address,sid", "主机名,IP地址,myid", "主机名,服务器IP,myid的值"])(
    "runs under %s",
    async (header) => {
      const lines = [header, ...rows];
      expect(await simulate(lines.join("\n"), "--start", "1,2,3")).toMatchObject({ leader: 2, note: "" });
      const withRoles = ["role", "leader", "follower", "follower"].map((role, index) => `${lines[index]},${role}`);
      expect(await simulate(withRoles.join("\n"))).toMatchObject({ leader: 1, note: "" });
    },
  );

  test("never has addresses as its zxids", async () => {
    expect((await simulate(["host,endpoint,myid", ...rows].join("\n"))).leader).toBe(3);
  });

  test("gives way to a table with zxids", async () => {
    const hosts = ["host,IP,myid", ...rows].join("\n").replaceAll(",", "|");
    expect((await simulate(`${hosts}\n\nsid,zxid\n1,9\n2,8\n3,8\n`)).leader).toBe(1);
  });
});

describe("servers that --servers adds to a table", () => {
  const withFlags = (flags: string) =>
    simulate("sid,zxid\n1,8\n2,8\n4,7\n", ...`--servers 5 ${flags}`.trim().split(" "));

  test("get a note, whose flag turns them off", async () => {
    const { note } = await withFlags("");
    expect(note).toContain("S3 and S5 are not in the table, so they run with zxid 0");
    const states = ["FOLLOWING", "LEADING", "DOWN", "FOLLOWING", "DOWN"];
    expect(await withFlags(note.slice(note.indexOf("--down")))).toMatchObject({ states, note: "" });
  });

  test("get a flag that keeps the servers of a typed --down", async () => {
    expect((await withFlags("--down 3")).note).toContain("If it is down, use --down 3,5\n");
  });

  test.each(["--start 1+2+4", "--zxid 8", "--leader 2 --fail 3,5"])("get no note with %s", async (flags) => {
    expect((await withFlags(flags)).note).toBe("");
  });
});

slowTest("text that is added to any cell is obeyed, quoted or refused, and loses no server", async () => {
  const otherColumns = [
    ["server", "server1", "server2", "server3"],
    ["节点", "节点1", "节点2", "节点3"],
    ["host", "zk-a", "zk-b", "zk-c"],
    ["IP", "192.0.2.1", "192.0.2.2", "192.0.2.3"],
    ["notes", "", "", ""],
    ["rack", "east", "east", "west"],
    ["epoch", "1", "1", "1"],
  ];
  const sids = fc.constantFrom(["myid", "1", "2", "3"], ["sid", "S1", "S2", "S3"]);
  const tables = fc
    .tuple(sids, fc.subarray(otherColumns, { maxLength: 3 }))
    .map(([sidColumn, others]) => [sidColumn, ["zxid", "9", "8", "9"], ...others])
    .chain((columns) => fc.shuffledSubarray(columns, { minLength: columns.length }));
  const downWords = ["down", "crashed", "已宕机"];
  const words = fc.constantFrom(...downWords, "average", "slow", "has a very old disk", "坏了", "❌", "⚠️", "†");
  const forms = fc.constantFrom(
    "CELL (WORD)",
    "CELL WORD",
    "CELL - WORD",
    "CELL【WORD】",
    "WORD CELL",
    "~~CELL WORD~~",
  );
  const separators = fc.constantFrom(",", "\t", " | ", ";");
  const edits = fc.record({ column: fc.nat(), sid: fc.integer({ min: 1, max: 3 }), word: words, form: forms });

  const law = fc.property(tables, edits, separators, fc.boolean(), async (table, edit, separator, isTurned) => {
    const columns = table.map((column) => [...column]);
    const edited = columns[edit.column % columns.length] ?? [];
    const cell = edit.form
      .replace("CELL", edited[edit.sid] ?? "")
      .replace("WORD", edit.word)
      .trim();
    edited[edit.sid] = cell;
    const rows = isTurned ? columns : [0, 1, 2, 3].map((index) => columns.map((column) => column[index]));
    const frame = separator.includes("|") ? "|" : "";
    const text = rows.map((row) => `${frame}${row.join(separator)}${frame}\n`).join("");

    const { leader, states, note } = await simulate(text);
    if (leader === undefined) return;
    expect(states, text).toHaveLength(3);
    const isObeyed = downWords.includes(edit.word) && states[edit.sid - 1] === "DOWN";
    const isNamed = note.includes(edit.word) || note.includes(`"${edited[0]}"`);
    expect(isObeyed || isNamed, text + note).toBe(true);
    expect(leader, text).toBe(isObeyed && edit.sid === 3 ? 1 : 3);
  });
  await fc.assert(law, sampleRuns(1000));
});

sampleEach(["**S3** (leader)", "*S3* (leader)", "`S3` (leader)", "__S3__（leader）", "**S3 (leader)**"])(
  "%s in a table is the leader",
  async (cell) => {
    const stdin = `| Server | zxid |\n|--|--|\n| S1 | 9 |\n| S2 | 8 |\n| ${cell} | 9 |\n`;
    expect((await run(["simulate", "-", "--fail", "leader"], { stdin })).out).toContain("Leader S3 fails");
  },
);
