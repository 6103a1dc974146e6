import { spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { main } from "../../../src/cli/main.ts";
import { fakeIo, run, runIn } from "../fake-io.ts";

const folder = join(import.meta.dirname, "../../../fixtures/logs");
const output = mkdtempSync(join(tmpdir(), "zk-elect-trace-"));
const trace = (...argv: string[]) => runIn(folder, ["trace", ...argv]);

afterAll(() => rmSync(output, { recursive: true }));

/** Returns the note that says which zoo.cfg supplied the members. It is printed if the user names no configuration. */
const membersNote = (name: string) => `zk-elect: note: members read from ${name}/zoo-1.cfg\n`;

describe("a configuration among the logs", () => {
  const names = ["zookeeper-1.log", "zoo-1.cfg", "zookeeper-2.log"];

  test("supplies the members", async () => {
    const { code, err } = await runIn(join(folder, "leader-crash"), ["trace", ...names, "--list"]);
    expect([code, err]).toEqual([0, "zk-elect: note: members read from zoo-1.cfg\n"]);
  });

  test("is not used if another configuration disagrees with it", async () => {
    const files = Object.fromEntries(
      names.map((name) => [name, readFileSync(join(folder, "leader-crash", name), "utf8")]),
    );
    const { err } = await run(["trace", ...names, "b.cfg", "--list"], {
      files: { ...files, "b.cfg": "clientPort=2181\nserver.1=a:1:2\nserver.7=b:1:2\n" },
    });
    expect(err).toContain("the configuration files disagree about the ensemble's members");
  });

  test("is rejected if no log is given", async () => {
    const { code, err } = await runIn(join(folder, "leader-crash"), ["trace", "zoo-1.cfg"]);
    expect([code, err]).toEqual([2, expect.stringContaining("run: zk-elect diagnose zoo-1.cfg")]);
  });
});

describe("trace --list", () => {
  test("can be printed as Markdown or CSV", async () => {
    const { out: page } = await trace("leader-crash", "--list", "--format", "markdown");
    expect(page.split("\n")[0]).toBe("| \\# | when | LOOKING | outcome | took |");
    expect(page).toContain("| S5 elected, votes seen: S1, S2, S5 | 0.317 s |");
    const { out: rows } = await trace("leader-crash", "--list", "--format", "csv", "--lang", "zh-CN");
    expect(rows.split("\r\n")[0]).toBe("number,when,looking,outcome,took");
    expect(rows.split("\r\n")).toHaveLength(6);
  });

  test("has a line for each election", async () => {
    expect(await trace("leader-crash", "--list")).toEqual({
      code: 0,
      // The expected times are those of the "New election" and state lines in the recording's logs.
      out: `#  when                     LOOKING                          outcome                             took
1  2026-11-22 09:53:31,030  S1, S2 and S3 (started)          S3 elected, votes seen: S1, S2, S3  5.212 s
2  2026-11-22 09:53:38,692  S4 (started)                     S4 joins leader S3                  0.113 s
3  2026-11-22 09:53:41,090  S5 (started)                     S5 joins leader S3                  0.042 s
4  2026-11-22 09:53:45,078  S1, S2, S4 and S5 (leader lost)  S5 elected, votes seen: S1, S2, S5  0.317 s
`,
      err: membersNote("leader-crash"),
    });
  });

  test("prints nothing and succeeds for logs without an election", async () => {
    const line = "2026-11-22 10:00:00,000 [myid:1] - INFO  [main:QuorumPeerMain@1] - Starting quorum peer, myid=1\n";
    const files = { "zk1.log": line };
    expect(await run(["trace", "zk1.log", "--list"], { files })).toMatchObject({ code: 0, out: "" });
    expect(await run(["trace", "zk1.log", "--list", "--json"], { files })).toMatchObject({ code: 0, out: "[]\n" });
  });

  test("is limited by --since and --until", async () => {
    const rows = async (...options: string[]) => {
      const { out } = await trace("leader-crash", "--list", ...options);
      return out
        .split("\n")
        .slice(1, -1)
        .map((line) => line[0]);
    };
    expect(await rows("--since", "09:53:40")).toEqual(["3", "4"]);
    expect(await rows("--until", "2026-11-22T09:53:40")).toEqual(["1", "2"]);
    expect(await rows("--since", "2026-11-22 09:53:38,000", "--until", "09:53:45")).toEqual(["2", "3"]);
    expect(await rows("--since", "2026-11-22T10:53:40+01:00")).toEqual(["3", "4"]);
    expect(await rows("--tz", "+01:00", "--since", "2026-11-22T08:53:40Z")).toEqual(["3", "4"]);
    expect(await rows("--tz=-03:30", "--since", "2026-11-22T13:23:40Z")).toEqual(["3", "4"]);
    expect(await rows("--election", "3")).toEqual(["3"]);
  });

  test("prints JSON with --json", async () => {
    const { out } = await trace("leader-crash", "--list", "--json", "--election", "2");
    const [election] = JSON.parse(out) as [{ start: { file: string; line: number } }];
    expect(election).toMatchObject({ number: 2, outcome: { kind: "joined", leader: 3, sids: [4] } });
    const line = readFileSync(join(folder, election.start.file), "utf8").split("\n")[election.start.line - 1];
    expect(line).toContain("New election. My id = 4");
  });
});

describe("a trace", () => {
  const headings = (text: string) => text.match(/^\d{4}-\d\d-\d\d .*/gm);

  test("covers the last election and what followed it by default", async () => {
    const { out, err } = await trace("rejoin-established", "--format", "table", "--messages");
    expect(headings(out)).toEqual(["2026-11-22 09:53:45,068", "2026-11-22 09:53:51,331  at 6263 ms"]);
    expect(err).toBe(
      `${membersNote("rejoin-established")}zk-elect: note: showing 2 of 5 elections; use --list to list them, or --all to show them all\n`,
    );
    expect(
      headings((await trace("rejoin-established", "--election", "2", "-f", "table", "--messages")).out),
    ).toHaveLength(1);
    expect(headings((await trace("rejoin-established", "--all", "-f", "table", "--messages")).out)).toHaveLength(5);
  });

  test("goes through pipes into explain and table", async () => {
    const { out: lines } = await trace("article-8-8-8-7-7");
    const { out } = await run(["explain", "--brief"], { stdin: lines });
    expect(out).toBe(
      "S2 leads: S1, S2 and S4 vote for it (3 of 5). Among the servers that were up at the election, S1 and S2 had the highest zxid (epoch:counter = 1:8). S2 won because it had the higher server id (sid).\n",
    );
    const tables = await run(["table"], { stdin: lines });
    expect(tables.out).toBe((await trace("article-8-8-8-7-7", "--format", "table")).out);
  });

  test.each(["hierarchical", "unlisted-follower", "members-disagree", "one-way", "wiped-majority"])(
    "of all elections in %s can be read back",
    async (name) => {
      const { out: input } = await trace(name, "--all");
      expect((await run(["table"], { stdin: input })).code).toBe(0);
      expect((await run(["explain"], { stdin: input })).code).toBe(0);
    },
  );

  test("can be read from standard input and written to a file", async () => {
    const input = readFileSync(join(folder, "leader-crash/zookeeper-1.log"), "utf8");
    const file = join(output, "trace.ndjson");
    expect((await runIn(output, ["trace", "-o", file], input)).out).toBe("");
    expect(readFileSync(file, "utf8").match(/^\{"type":"receive"/gm)).toHaveLength(11);
  });

  test("ends quietly when the pipe is closed", async () => {
    const program = join(import.meta.dirname, "../../../bin/zk-elect.cjs");
    const child = spawn("sh", ["-c", `"${process.execPath}" "${program}" trace rejoin-established --all | head -n 1`], {
      cwd: folder,
      env: {},
    });
    const errors: string[] = [];
    child.stderr.setEncoding("utf8").on("data", (text: string) => errors.push(text));
    expect(await new Promise((resolve) => child.on("close", resolve))).toBe(0);
    expect(errors.join("")).toBe(membersNote("rejoin-established"));
  });
});

describe("trace --replay", () => {
  test("reports agreement in one line", async () => {
    expect((await trace("article-8-8-8-7-7", "--replay")).out).toBe(
      "The logs agree with the election algorithm: 1 election, 18 notifications received, 6 votes cast and 3 decisions, all as expected.\n",
    );
  });

  test("does not judge actions after a membership change", async () => {
    const { code, out, err } = await trace("3.8.0-reconfig-add-server", "--replay");
    expect(code).toBe(0);
    expect(out).toContain("6 decisions, all as expected.\n1 logged vote or decision cannot be checked.");
    expect(err).toBe("");
    expect((await trace("3.8.0-reconfig-add-server", "--replay", "--lang", "zh-CN")).out).toContain(
      "日志中有 1 次投票或决定无法核对",
    );
    const { out: json } = await trace("3.8.0-reconfig-add-server", "--replay", "--json");
    expect(JSON.parse(json)).toMatchObject({ agrees: true, unknown: 1, divergences: [] });
  });

  test("does not judge logs that lack the votes", async () => {
    const log = readFileSync(join(folder, "article-8-8-8-7-7/zookeeper-4.log"), "utf8");
    const input = log.replace(/.* Notification: .*\n/g, "");
    const { code, out } = await run(["trace", "-", "--replay"], { stdin: input });
    expect(code).toBe(0);
    expect(out).toContain(
      "0 decisions, all as expected.\n1 logged vote or decision cannot be checked. The logs lack either the votes that the server received",
    );
  });

  test("names the line that disagrees, and exits with 1", async () => {
    const log = readFileSync(join(folder, "article-8-8-8-7-7/zookeeper-4.log"), "utf8");
    const input = log.replace("n.sid:4, n.state:LOOKING, n.leader:1,", "n.sid:4, n.state:LOOKING, n.leader:5,");
    const { code, out } = await run(["trace", "--replay", "--lang", "zh-CN"], { stdin: input });
    expect(code).toBe(1);
    expect(out).toContain("-:107: 2026-11-22 09:54:14,112: S4 在选举轮次 1 中投 (5, 0x100000008, e1)");
    const { out: json } = await run(["trace", "--replay", "--json"], { stdin: input });
    const { agrees, divergences } = JSON.parse(json) as { agrees: boolean; divergences: object[] };
    expect({ agrees, first: divergences[0] }).toMatchObject({ agrees: false, first: { sid: 4, log: "-:107" } });
  });
});

describe("an error is reported in one line", () => {
  test.each([
    [["nothing.log"], "zk-elect: nothing.log: no such file or directory\n"],
    [["leader-crash/zoo-1.cfg"], "to check it, run: zk-elect diagnose leader-crash/zoo-1.cfg\n"],
    [
      ["leader-crash", "--election", "9"],
      "--election: election 9 is not in these logs; they have 4 elections (see zk-elect trace --list)\n",
    ],
    [
      ["leader-crash", "--since", "10:00"],
      "--since: no election in that period; the logs have 4 elections (see zk-elect trace --list)\n",
    ],
    [
      ["leader-crash", "--since", "25:00"],
      '--since: expected a time such as 09:54, or 2026-11-22T09:54:13, found "25:00"\n',
    ],
    [
      ["leader-crash", "--tz", "+99:00"],
      '--tz: expected a time zone such as Asia/Shanghai or +08:00, found "+99:00"\n',
    ],
    [["leader-crash", "--election", "0"], '--election: expected an election number (1 or higher), found "0"\n'],
    [["leader-crash", "--list", "--replay"], "--replay: this cannot be used with --list\n"],
    [["leader-crash", "--list", "--format", "svg"], "--format: this cannot be used with --list\n"],
    [["leader-crash", "--format", "document", "--messages"], "use --format csv\n"],
    [["leader-crash", "--all", "--election", "1"], "--election: this cannot be used with --all\n"],
  ])("for the arguments %j", async (argv, message) => {
    const { code, out, err } = await trace(...argv);
    expect({ code, out }).toEqual({ code: 2, out: "" });
    expect(err.endsWith(message), err).toBe(true);
  });

  test.each([
    ["zh-CN", "这些日志里没有第 9 次选举；共有 4 次"],
    ["zh-TW", "這些日誌裡沒有第 9 次選舉；共有 4 次"],
  ])("in the language %s", async (language, message) => {
    expect((await trace("leader-crash", "--election", "9", "--lang", language)).err).toContain(message);
  });

  test("for a folder without logs", async () => {
    expect(await runIn(output, ["trace", "."])).toMatchObject({ code: 2, out: "" });
    expect(await runIn(output, ["diagnose", "."])).toMatchObject({ code: 2, out: "" });
  });
});

test("trace asks for a log if it has no argument and no pipe", async () => {
  expect(await run(["trace"], {})).toMatchObject({
    code: 2,
    err: "zk-elect: no logs given; expected files, directories or patterns, or logs on standard input\n",
  });
});

test("on a terminal, trace shows the last elections as an election table unless a format or a pipe is given", async () => {
  const files = { "zookeeper-1.log": readFileSync(join(folder, "leader-crash/zookeeper-1.log"), "utf8") };
  const shown = await run(["trace", "zookeeper-1.log"], { files, columns: 80 });
  expect(shown.out).toContain("round 1");
  const { out } = await run(["trace", "zookeeper-1.log"], { files });
  expect(out).toMatch(/^\{"type":"trace"/);
  expect((await run(["trace", "zookeeper-1.log", "--json"], { files, columns: 80 })).out).toBe(out);
});

test("trace suggests further commands only on a terminal", async () => {
  const files = { "zookeeper-1.log": readFileSync(join(folder, "no-quorum/zookeeper-1.log"), "utf8") };
  expect((await run(["trace", "zookeeper-1.log"], { files, columns: 80 })).err).toContain("zk-elect explain …");
  expect((await run(["trace", "zookeeper-1.log"], { files })).err).not.toContain("explain");
  expect((await run(["trace", "zookeeper-1.log", "--json"], { files, columns: 80 })).err).not.toContain("explain");
});

test("an ambiguous time zone abbreviation is rejected", async () => {
  const { code, err } = await trace("leader-crash", "--list", "--tz", "CST");
  expect({ code, err }).toEqual({ code: 2, err: expect.stringContaining('Asia/Shanghai or +08:00, found "CST"') });
  expect((await trace("leader-crash", "--list", "--tz", "EST")).code).toBe(0);
});

describe("an unreadable file", () => {
  test("is named, and the other files are still traced", async () => {
    const whole = await trace("article-8-8-8-7-7", "--list");
    const { code, out, err } = await trace("nowhere.log", "article-8-8-8-7-7", "--list");
    expect({ code, out }).toEqual({ code: 2, out: whole.out });
    expect(err).toContain("zk-elect: nowhere.log: no such file or directory\n");
  });

  test.each([
    ["xz", "fd377a585a0000", "xz -dk 'a b.log'"],
    ["7z", "377abcaf271c", "7z x 'a b.log'"],
    ["zstd", "28b52ffd04", "zstd -d 'a b.log'"],
  ])("compressed with %s is reported with the command that unpacks it", async (kind, magic, command) => {
    writeFileSync(join(output, "a b.log"), Buffer.from(magic, "hex"));
    const { code, out, err } = await runIn(output, ["trace", "a b.log", "--list"]);
    expect({ code, out }).toEqual({ code: 2, out: "" });
    expect(err).toBe(
      `zk-elect: a b.log: this input is compressed with ${kind}, which is not supported; unpack it first: ${command}\n`,
    );
  });
});

describe("a log that is still being written", () => {
  const text = readFileSync(join(folder, "leader-crash/zookeeper-1.log"), "utf8");
  /** Yields chunks of standard input. An empty chunk stands for a pause in the input. */
  async function* typed(...pieces: string[]) {
    yield* pieces;
  }
  const of = async (options: readonly string[], ...pieces: string[]) =>
    (await run(["trace", "-", ...options], { stdin: typed(...pieces), files })).out;
  const files = { "zoo.cfg": readFileSync(join(folder, "leader-crash/zoo-1.cfg"), "utf8") };
  const half = text.indexOf("\n", text.indexOf("Peer state changed: following - broadcast")) + 1;
  const [before, after] = [text.slice(0, half), text.slice(half)];
  const elections = (out: string) =>
    out.split("\n").filter((line) => line.includes('"by":"initial"') && !line.includes("inferred"));

  test("gives the same trace as a finished log if nothing follows the pause", async () => {
    for (const options of [[], ["--all"]]) expect(await of(options, text, "")).toBe(await of(options, text));
  });

  test("is printed at the pause, and later events are streamed", async () => {
    const out = await of([], before, "", after);
    expect(elections(await of([], text))).toHaveLength(1);
    expect(elections(out)).toHaveLength(2);
    expect(out.startsWith((await of([], before)).split("\n").slice(0, -2).join("\n"))).toBe(true);
    const table = ["--format", "table", "--config", "zoo.cfg"];
    const withPause = await of(table, before, "", after);
    expect(withPause).toContain("is elected");
    expect(withPause).toBe(await of(table, text));
  });

  test("has its elections listed one by one", async () => {
    const ran = { code: -1, out: "", err: "", files: {} };
    let listedAtPause = "";
    async function* stdin() {
      yield* [before, ""];
      listedAtPause = ran.out;
      yield after;
    }
    await main(["trace", "-", "--list"], fakeIo({ stdin: stdin() }, ran));
    expect(listedAtPause.match(/^\d+/gm)).toEqual(["1"]);
    expect(ran.out.match(/^\d+/gm)).toEqual(["1", "2", "3", "4"]);
  });

  test("has the same elections as a finished log", async () => {
    // Compare only the numbers, times and winners, because a LOOKING server may only be seen after the pause.
    const reportOf = (out: string) =>
      out.match(/^\d+|\d{4}-\d\d-\d\d \S+|S\d elected/gm)?.map((part) => part.replace(/ +/g, " "));
    expect(reportOf(await of(["--list"], before, "", after))).toEqual(reportOf(await of(["--list"], text)));
    expect(await of(["--list", "--json"], before, "", after)).toBe(await of(["--list", "--json"], text));
  });
});

describe("a part of a log, which may not name all servers", () => {
  const note = (from: number, leader: number) =>
    `Notification: my state:LOOKING; n.sid:${from}, n.state:LOOKING, n.leader:${leader}, n.round:0x1, n.peerEpoch:0x0, n.zxid:0x0, message format version:0x2, n.config version:0x0`;
  const log = (...messages: string[]) =>
    ["New election. My id = 1, proposed zxid=0x0", ...messages]
      .map((message, at) => `2026-11-22 09:53:31,${100 + at} [myid:1] - INFO  [QuorumPeer[myid=1]:X@1] - ${message}\n`)
      .join("");

  test.each([
    ["receives only its own vote", log(note(1, 1)), /The logs do not show how the election ended/],
    [
      "leads",
      log(note(1, 1), "LEADING"),
      /S1 leads\. (?:At the moment of its election, the trace shows|In this election, the logs show) only its own vote for\s+it\./,
    ],
    ["follows", log(note(1, 1), note(2, 2), note(1, 2), "FOLLOWING"), /S2 leads: S1 and S2 voted? for it/],
    [
      "times out while waiting for votes",
      log(note(1, 1), note(2, 2), note(1, 2), "Notification time out: 400 ms"),
      /The logs do not show how the election ended/,
    ],
  ])("gives no statement about a majority for a server that %s", async (_, stdin, answer) => {
    for (const options of [[], ["--full"], ["--brief"]]) {
      const { out } = await run(["explain", ...options], { stdin });
      expect(out).toMatch(answer);
      expect(out).not.toMatch(/\d of \d|(?:[,:]| is| has) a quorum|a quorum is \d|majority|no other candidate/i);
    }
    const { out: table } = await run(["trace", "--format", "table"], { stdin });
    expect(table).toContain("The logs name ");
    expect(table).not.toMatch(/\d of \d|✔/);
  });

  test("states the majority if the log covers the time from startup until every other server was reached", async () => {
    const stdin = readFileSync(join(folder, "leader-crash/zookeeper-1.log"), "utf8");
    expect((await run(["explain", "--brief"], { stdin })).out).toContain("(4 of 5), and a quorum is 3");
  });
});

test("a server whose better vote no other server adopts is inferred to have weight 0", async () => {
  const note = (from: number, leader: number) =>
    `Notification: my state:LOOKING; n.sid:${from}, n.state:LOOKING, n.leader:${leader}, n.round:0x1, n.peerEpoch:0x0, n.zxid:0x0, message format version:0x2, n.config version:0x0`;
  const log = (sid: number, ...said: readonly (readonly [ms: number, message: string])[]) =>
    [[0, `New election. My id = ${sid}, proposed zxid=0x0`] as const, ...said]
      .map(([ms, message]) => {
        return `2026-11-22 09:53:31,${100 + ms} [myid:${sid}] - INFO  [QuorumPeer[myid=${sid}]:X@1] - ${message}\n`;
      })
      .join("");
  const files = (last: readonly [number, string]) => ({
    "1.log": log(1, [5, note(1, 1)], [20, note(2, 2)], [25, note(1, 2)], [30, note(3, 3)], last),
    "2.log": log(2, [5, note(2, 2)], [30, note(3, 3)], [40, note(1, 2)], [260, "LEADING"]),
  });
  const explained = async (last: readonly [number, string]) => {
    const world = { files: files(last) };
    return run(["explain", ...Object.keys(world.files)], world);
  };
  const { out, err } = await explained([260, "FOLLOWING"]);
  expect(err).toContain(
    "S3 had a better vote, but no other server adopted it. This suggests that zoo.cfg defines groups and gives S3 weight 0",
  );
  expect(out).toMatch(/S2 leads: S1 and S2 vote for it\..*S3 +a server with weight 0 cannot lead/s);
  // Once another server votes for S3, weight 0 is no longer inferred.
  expect((await explained([250, note(1, 3)])).err).not.toContain("weight 0");
});

describe("logs that do not belong together", () => {
  const text = (name: string, sid: number) => readFileSync(join(folder, `${name}/zookeeper-${sid}.log`), "utf8");

  test.each([
    [(set: string, sid: number) => `${set}/zk${sid}.log`, "a", "b"],
    [(set: string, sid: number) => `logs/${set}-${sid}.log`, "'logs/a-*.log'", "'logs/b-*.log'"],
    [(set: string, sid: number) => `zk${sid}/${set}.log`, "'zk*/a.log'", "'zk*/b.log'"],
  ])("from two ensembles are rejected, with a command for each: %#", async (nameOf, one, other) => {
    const files = Object.fromEntries(
      [1, 2, 3].flatMap((sid) => [
        [nameOf("a", sid), text("leader-crash", sid)],
        [nameOf("b", sid), text("observer-leader-crash", sid).replaceAll("09:56:", "09:53:")],
      ]),
    );
    for (const command of ["trace", "explain"]) {
      const { code, out, err } = await run([command, ...Object.keys(files)], { files });
      expect({ code, out }).toEqual({ code: 2, out: "" });
      expect(err).toBe(
        `zk-elect: these logs come from 2 ensembles; pass one ensemble at a time: zk-elect ${command} ${one}, or zk-elect ${command} ${other}\n`,
      );
    }
  });

  test("with duplicate copies are read once", async () => {
    const logs = (...sets: string[]) =>
      Object.fromEntries(
        sets.flatMap((set) => [1, 2, 3].map((sid) => [`${set}/${sid}.log`, text("leader-crash", sid)])),
      );
    const list = async (files: Record<string, string>) =>
      (await run(["trace", ...Object.keys(files), "--list"], { files })).out;
    expect(await list(logs("a", "b"))).toBe(await list(logs("a")));
  });

  test("from standalone servers have no election", async () => {
    const line = "Either no config or no quorum defined in config, running in standalone mode";
    const log = `[2024-05-06 03:12:00,100] WARN ${line} (org.apache.zookeeper.server.quorum.QuorumPeerMain)\n`;
    const files = { "zk1/zookeeper.log": log, "zk2/zookeeper.log": log };
    const said =
      "S1 and S2 each run standalone (see the log line at zk1/zookeeper.log:1). zoo.cfg has no server.N lines, so there is no ensemble and no election. Add the same server.N lines on every server\n";
    const { code, out, err } = await run(["trace", ...Object.keys(files)], { files });
    expect({ code, out, err }).toEqual({ code: 1, out: "", err: `zk-elect: ${said}` });
    expect(await run(["explain", ...Object.keys(files)], { files })).toMatchObject({ code: 1, out: said, err: "" });
    expect((await run(["explain"], { stdin: log })).out).toMatch(
      /^the server runs standalone \(see the log line at -:1\)/,
    );
  });

  test("from two servers with the same id are reported, as are two simultaneous leaders", async () => {
    expect((await trace("duplicate-myid", "--list")).code).toBe(0);
    const lines = (sid: number) =>
      [
        `New election. My id = ${sid}, proposed zxid=0x0`,
        ...[sid, 1].map(
          (from) =>
            `Notification: my state:LOOKING; n.sid:${from}, n.state:LOOKING, n.leader:${sid}, n.round:0x1, n.peerEpoch:0x0, n.zxid:0x0, message format version:0x2, n.config version:0x0`,
        ),
        "LEADING",
      ].map(
        (message, at) =>
          `2026-11-22 09:00:0${at},000 [myid:${sid}] - INFO  [QuorumPeer[myid=${sid}]:X@1] - ${message}\n`,
      );
    const files = { "2.log": lines(2).join(""), "3.log": lines(3).join("") };
    const { out } = await run(["trace", "2.log", "3.log", "--list"], { files });
    expect(out).toMatch(/S[23] and S[23] lead at the same time!/);
  });
});

test("a long run of identical elections is summarized", async () => {
  const once = (at: string) =>
    ["New election. My id = 1, proposed zxid=0x0", "FOLLOWING"]
      .map((message) => `2026-11-22 09:${at},000 [myid:1] - INFO  [QuorumPeer[myid=1]:X@1] - ${message}\n`)
      .join("");
  const two = (value: number) => String(value).padStart(2, "0");
  const log = (count: number) =>
    Array.from({ length: count }, (_, at) => once(`${two(Math.floor(at / 60))}:${two(at % 60)}`)).join("");
  const list = async (count: number) =>
    (await run(["trace", "-", "--list"], { stdin: log(count) })).out.trimEnd().split("\n");
  expect(await list(9)).toHaveLength(10);
  const rows = await list(1500);
  expect(rows).toHaveLength(4);
  expect(rows[2]).toMatch(/^… +1,498 more like this$/);
  expect(rows[3]).toMatch(/^1500 /);
});

describe("logs that end in the middle of an election", () => {
  const log = readFileSync(join(folder, "leader-crash/zookeeper-1.log"), "utf8").split("\n");
  const reportOf = async (lines: readonly string[], lang: string) => {
    const files = { "s.log": lines.join("\n") };
    const table = await run(["trace", "s.log", "-f", "table", "--lang", lang], { files });
    const { out } = await run(["trace", "s.log"], { files });
    const story = await run(["explain", "t.ndjson", "--lang", lang], { files: { "t.ndjson": out } });
    return [table.out.split("\n")[0], story.out.split("\n")[0]];
  };

  test("are reported as open, not as unable to elect a leader", async () => {
    const end = "The logs do not show how the election ended.";
    for (const [from, to] of [
      [0, 346],
      [453, 480],
    ] as const) {
      expect(await reportOf(log.slice(from, to), "en")).toEqual([
        expect.stringMatching(/^The logs do not show how /),
        expect.stringContaining(end),
      ]);
    }
    expect(await reportOf(log.slice(0, 500), "zh-CN")).toEqual([
      expect.stringContaining("从日志看不出选举的结果"),
      expect.stringMatching(/^从日志看不出选举的结果。运行 .* diagnose/),
    ]);
  });
});

test("notices about the --config file are in the language of --lang", async () => {
  const config = join(output, "reconfig.cfg");
  writeFileSync(config, `${readFileSync(join(folder, "leader-crash/zoo-1.cfg"), "utf8")}\nreconfigEnabled=true\n`);
  const { err } = await trace("leader-crash/zookeeper-1.log", "--config", config, "--list", "--lang", "zh-CN");
  expect(err.split("\n").find((line) => line.includes("reconfigEnabled"))).toMatch(/\p{Script=Han}/u);
});
