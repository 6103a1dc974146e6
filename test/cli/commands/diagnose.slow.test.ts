import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { cfg, logOf } from "../../real-ensembles/diagnose/support/log-builder.ts";
import { run, runAndGetErrors, runIn } from "../fake-io.ts";

const folder = join(import.meta.dirname, "../../../fixtures/logs");

describe("the program on real logs", () => {
  test("reports a problem with its log line, and exits with code 1", async () => {
    const { code, out, err } = await runIn(folder, ["diagnose", "duplicate-myid"]);
    expect({ code, err }).toEqual({ code: 1, err: "" });
    expect(out).toBe(`At the end of the logs, S2 leads, and S1 follows. There is no log of S3.

Two servers run with the id 2. Their log lines come from
duplicate-myid/zookeeper-2.log and duplicate-myid/zookeeper-3.log.
  duplicate-myid/zookeeper-2.log:10  Starting quorum peer, myid=2
  duplicate-myid/zookeeper-3.log:10  Starting quorum peer, myid=2
  duplicate-myid/zookeeper-3.log:84  Exception while listening to address /127.0.0.1:23802: java.net.BindException: Address already in use
  Error [duplicate-sid], 5 times from 09:57:27 to 09:57:30
  Effect: If several servers have the same id, only one of them can take part in
  elections.
  Caution: before you start or repair S3, back up its dataDir and dataLogDir. If
  any server was wiped, replaced or restored, or lost files, the fix can lose
  writes: first run zk-elect explain on all servers' data folders.
  Fix:
    1. Correct the myid files (ZOO_MY_ID in containers), so that each id is used
       once.
    2. Caution: stopping one of S1 and S2 ends the quorum, so first try to bring
       a missing server back while S1 and S2 keep running. Restart the servers
       that had a wrong id one at a time. If the ensemble has a leader, wait for
       each server to rejoin before you restart the next.

1 problem found in 3 logs of 2 servers and 3 configurations (1 election).
`);
  });

  test("reports an ensemble that works, with its outage and its missing server", async () => {
    expect(await runIn(folder, ["diagnose", "leader-crash/zookeeper-*.log", "leader-crash"])).toEqual({
      code: 0,
      out: `The ensemble works at the end of the logs: S5 leads, and S1, S2 and S4 follow.
S3 has been missing since 09:53:45. Earlier, the ensemble had 1 outage.

09:53:45: No client could write for 546 ms.
  Cause: S3 stopped.
  09:53:45  Leader S3 stops. (leader-crash/zookeeper-1.log:420)
  09:53:45  S5 leads, and serves clients. (leader-crash/zookeeper-5.log:249)
  Check systemd, Kubernetes or the kernel's log for why S3 stopped.

Since 09:53:45: S3 serves no clients.
  Cause: the same as above.

Checked 5 logs of 5 servers and 5 configurations (4 elections).
`,
      err: "",
    });
  });

  test("diagnoses two ensembles separately, and exits with the worse result", async () => {
    const { code, out } = await runIn(folder, ["diagnose", "3.5.8-seq3-leader-killed", "no-quorum"]);
    expect(code).toBe(1);
    expect(out).toMatch(
      /^The input covers 2 ensembles, which are diagnosed separately:\n"3\.5\.8-seq3-leader-killed" and "no-quorum"\./,
    );
    const alone = await Promise.all(
      ["3.5.8-seq3-leader-killed", "no-quorum"].map(async (name) => {
        return `Ensemble ${name}\n${(await runIn(folder, ["diagnose", name])).out}`;
      }),
    );
    const dense = (text: string) => text.replace(/\n+/g, "\n");
    expect(dense(out.slice(out.indexOf("Ensemble ")))).toBe(dense(alone.join("")));
    const json = await runIn(folder, ["diagnose", "3.5.8-seq3-leader-killed", "no-quorum", "--json"]);
    expect(JSON.parse(json.out)).toMatchObject({
      healthy: false,
      verdict: { kind: "problems" },
      findings: [{ kind: "no-quorum" }],
      ensembles: [
        { name: "3.5.8-seq3-leader-killed", healthy: true, service: { leader: 3 }, findings: [] },
        { name: "no-quorum", healthy: false, findings: [{ kind: "no-quorum" }] },
      ],
    });
  });

  test("reads standard input, and prints every language", async () => {
    const input = readFileSync(join(folder, "no-quorum/zookeeper-1.log"), "utf8");
    const { code, out } = await run(["diagnose", "-", "--lang", "zh-TW"], { stdin: input });
    expect(code).toBe(1);
    expect(out).toContain("S1、S2 尋找 Leader 已有 19 秒");
    expect(out).toContain("-:89  Cannot open channel to 3");
  });

  test("prints the same JSON facts in every language", async () => {
    const argv = ["diagnose", "no-quorum", "--json"];
    const { code, out } = await runIn(folder, argv);
    expect(code).toBe(1);
    const document = JSON.parse(out) as Record<string, unknown>;
    expect(document).toMatchObject({
      type: "diagnosis",
      version: 1,
      healthy: false,
      looked: { logs: 2, servers: [1, 2] },
    });
    expect(document["findings"]).toMatchObject([
      {
        kind: "no-quorum",
        severity: "error",
        sids: [1, 2],
        looking: [1, 2],
        first: { file: "no-quorum/zookeeper-1.log" },
      },
    ]);
    expect((await runIn(folder, [...argv, "--lang", "zh-CN"])).out).toBe(out);
  });

  test("prints a diagnosis as Markdown", async () => {
    const { out } = await runIn(folder, ["diagnose", "no-quorum", "-f", "markdown"]);
    expect(out).toMatch(/^### Servers S1 and S2 have been looking .*\n\n- no-quorum\/zookeeper-1\.log:89 /m);
  });

  test("reads rolled files in chronological order, regardless of their names", async () => {
    const names = readdirSync(join(folder, "apache-conf")).filter((name) => name.endsWith(".1"));
    expect(names.length).toBeGreaterThan(0);
    expect((await runIn(folder, ["diagnose", "apache-conf"])).code).toBe(0);
  });
});

describe("input files", () => {
  const quorum = "Have quorum of supporters, sids: [[1, 2]]; starting up and setting last processed zxid: 0x100000000";
  const log = logOf(1, [0, "LOOKING"], [1, "LEADING"], [1.2, quorum]) + logOf(2, [0, "LOOKING"], [1, "FOLLOWING"]);

  test("are classified by their content", async () => {
    const files = { "one.txt": log, "two.txt": cfg([1, 2, 3]), "c/myid": "1\n" };
    expect(await run(["diagnose", ...Object.keys(files)], { files })).toMatchObject({
      code: 0,
      out: `The ensemble works at the end of the logs: S1 leads, and S2 follows. There is no
log of S3.
No problem found in 1 log of 2 servers, 1 configuration and 1 myid file (1
election).
`,
      err: "",
    });
  });

  test("next to logs are used regardless of their names if they contain evidence", async () => {
    const exported = log.split("\n").filter(Boolean);
    const files = {
      "loki.jsonl": exported.map((line) => `${JSON.stringify({ line })}\n`).join(""),
      "what I saw.txt": "$ kubectl scale sts zk --replicas=2\nstatefulset.apps/zk scaled\n",
      "zookeeper.service": "[Service]\nType=simple\nExecStart=/opt/zookeeper/bin/zkServer.sh start\n",
      "todo.txt": "call the provider about server 3\n",
      // Very long lines must not slow down the search for shell prompts.
      "key.txt": `root@${"b".repeat(65_000)}\n(${"b".repeat(65_000)}\n[${"b-zk".repeat(16_000)}\n`,
      "readme.txt": "$ kubectl scale sts zk --replicas=0\n",
      "zoo.cfg": cfg([1, 2, 3]).replace(/=zk(\d)/g, (_, id) => `=zk-${Number(id) - 1}.zk-hs`),
    };
    const inIt = mkdtempSync(join(tmpdir(), "zk-elect-"));
    onTestFinished(() => rmSync(inIt, { recursive: true }));
    for (const [file, text] of Object.entries(files)) writeFileSync(join(inIt, file), text);
    const { out, err } = await runIn(inIt, ["diagnose", ".", "--json"]);
    const { findings, looked } = JSON.parse(out) as { findings: { kind: string }[]; looked: { servers: number[] } };
    expect(looked.servers).toEqual([1, 2]);
    expect(findings.map(({ kind }) => kind)).toEqual(expect.arrayContaining(["scaled-down", "unit-returns"]));
    expect(err).toMatch(/todo\.txt\) were skipped/);
  });

  test("that do not show the leader give an undecided verdict, with advice on what to add", async () => {
    const lines = logOf(1, [0, "Connection broken for id 3, my id = 1"], [5, "Established session 0x1"]);
    const files = { "zk1.log": lines.replaceAll(" WARN ", " INFO "), "zoo.cfg": cfg([1, 2, 3]) };
    const { code, out } = await run(["diagnose", "zk1.log", "zoo.cfg"], { files });
    expect(code).toBe(4);
    expect(out).toMatch(/^Inconclusive: The input seems to be only the last 2 lines /);
    expect(out).toContain("Or provide the complete logs.\n");
  });

  test("that are missing do not stop the others from being diagnosed", async () => {
    const files = { "zoo.cfg": cfg([1, 2, 3]) };
    expect(await run(["diagnose", "gone.log", "zoo.cfg"], { files })).toMatchObject({
      code: 2,
      out: "No problem found in 1 configuration.\n",
      err: "zk-elect: gone.log: no such file or directory\n",
    });
  });

  test("that are unusable are bad input, unless another file is usable", async () => {
    const files = { "a.txt": "hello\n", "b.log": log };
    expect(await runAndGetErrors(["diagnose", "a.txt"], { files })).toEqual([
      "a.txt: this input is neither a server log nor a configuration",
    ]);
    expect(await run(["diagnose", "a.txt", "b.log"], { files })).toMatchObject({
      code: 0,
      err: "zk-elect: a.txt: this input is neither a server log nor a configuration\n",
    });
    expect(await runAndGetErrors(["diagnose", "c.log"], { files })).toEqual(["c.log: no such file or directory"]);
    expect(await runAndGetErrors(["diagnose"])).toEqual([
      "no logs given; expected files, directories or patterns, or logs on standard input",
    ]);
    const piped = await run(["diagnose"], { stdin: "2026-11-22 10:00:00,000 [myid:1] - INFO  [main:A@1] - LOOKING\n" });
    expect(piped.code).toBe(4);
  });

  test("identify a server by its myid file in preference to the log's name", async () => {
    const error = "Unable to access datadir, exiting abnormally";
    const files = { "zookeeper-0.log": logOf(1, [0, error]).replace("myid:1", "myid:"), myid: "3\n" };
    const { code, out } = await run(["diagnose", "zookeeper-0.log", "myid"], { files });
    expect(code).toBe(1);
    expect(out).toMatch(/\bS3\b/);
    expect(out).not.toMatch(/\bS0\b/);
  });

  test("of several containers are distinguished by their names", async () => {
    const lines = (name: string, at: number) =>
      logOf(1, [at, "Starting quorum peer, myid=1"], [at + 1, "LOOKING"], [at + 30, "Notification time out: 25600 ms"])
        .trimEnd()
        .replace(/^/gm, `${name}  | `);
    const files = { "all.log": `${lines("zoo1_1", 0)}\n${lines("zoo2_1", 0.1)}\n` };
    const { out } = await run(["diagnose", "all.log"], { files });
    expect(out).toMatch(/^Two servers run with the id 1\. Their log lines come from zoo1_1 and zoo2_1\./);
  });

  test("saved by PowerShell are read, and their byte order mark is reported", async () => {
    const inIt = mkdtempSync(join(tmpdir(), "zk-elect-"));
    onTestFinished(() => rmSync(inIt, { recursive: true }));
    writeFileSync(join(inIt, "zoo.cfg"), `\ufeff${cfg([1, 2, 3])}`, "utf16le");
    const { code, out } = await runIn(inIt, ["diagnose", "zoo.cfg"]);
    expect(code).toBe(1);
    expect(out).toContain("without a byte-order mark");
  });

  test("that only give notes do not count as a problem", async () => {
    const files = { "zoo.cfg": cfg([1, 2, 3], "4lw.commands.whitelist=ruok") };
    const { code, out } = await run(["diagnose", "zoo.cfg"], { files });
    expect(code).toBe(0);
    expect(out).toContain("Notes");
    expect(out).toContain("zoo.cfg:9  4lw.commands.whitelist=ruok");
    expect(out).toMatch(/^No problem found in 1 configuration\.\n/);
  });

  test("get GitHub workflow annotations, with each finding's severity and line", async () => {
    const files = { "a:b.cfg": cfg([1, 2, 3], "server.4=100%") };
    const { code, out } = await run(["diagnose", "a:b.cfg", "--format", "github"], { files });
    expect(code).toBe(1);
    expect(out).toMatch(
      /^::error file=a%3Ab\.cfg,line=9,title=bad-server-line::.* server\.4=100%25\.%0AEffect: .*%0AFix: .*\n$/,
    );
  });

  test("can have their findings suppressed with --ignore", async () => {
    const files = { "zoo.cfg": cfg([1, 2, 3, 4]) };
    expect((await run(["diagnose", "zoo.cfg"], { files })).code).toBe(1);
    expect((await run(["diagnose", "zoo.cfg", "--ignore", "even-ensemble,slow-disk"], { files })).code).toBe(0);
    expect(await runAndGetErrors(["diagnose", "zoo.cfg", "--ignore", "even"], { files })).toEqual([
      '--ignore: unknown finding "even"; did you mean even-ensemble?',
    ]);
  });

  test("cannot inject control characters into the terminal", async () => {
    const text = "Unexpected exception, exiting abnormally";
    const files = { "zk1.log": logOf(1, [0, text, "java.lang.RuntimeException: \u001b]0;title\u0007\u202eoops"]) };
    const { code, out } = await run(["diagnose", "zk1.log"], { files });
    expect(code).toBe(1);
    expect(out.replaceAll("\n", "")).not.toMatch(/[\p{Cc}\p{Cf}]/u);
  });
});

test("--since and --until limit the findings to that period", async () => {
  const pause = (seconds: number) =>
    [
      seconds,
      "Detected pause in JVM or host machine (eg GC): pause of approximately 9000ms, total pause: info level: 1",
    ] as const;
  const files = { "zk1.log": logOf(1, pause(60)), "zk2.log": logOf(2, pause(3600)) };
  const sidsIn = async (...options: string[]) => {
    const { out } = await run(["diagnose", "zk1.log", "zk2.log", "--json", ...options], { files });
    return (JSON.parse(out) as { findings: { sids: number[] }[] }).findings.map(({ sids }) => sids);
  };
  expect(await sidsIn()).toEqual([[1], [2]]);
  expect(await sidsIn("--since", "10:30")).toEqual([[2]]);
  expect(await sidsIn("--until", "2026-11-22T10:30")).toEqual([[1]]);
  expect(await runAndGetErrors(["diagnose", "zk1.log", "--since", "noon"], { files })).toHaveLength(1);
});

test("a period without log lines is not reported as healthy, and a server that is still down is reported", async () => {
  const diagnosed = (...options: string[]) => runIn(folder, ["diagnose", "3.8.0-leader-disk-full", ...options]);
  for (const time of [
    ["--until", "2026-11-01"],
    ["--since", "2027-01-01"],
    ["--since", "07:00", "--until", "06:00"],
  ]) {
    expect(await diagnosed(...time)).toMatchObject({
      code: 2,
      out: "",
      err: expect.stringContaining("in that period"),
    });
  }
  const { out: all } = await diagnosed("--json");
  const { out: late } = await diagnosed("--json", "--since", "2026-12-01 06:08:50,500");
  const full = { findings: expect.arrayContaining([expect.objectContaining({ kind: "disk-failed", sids: [3] })]) };
  for (const out of [all, late]) expect(JSON.parse(out)).toMatchObject(full);
});

test("a time zone is a name or an offset", async () => {
  const files = { "zk1.log": logOf(1, [0, "LOOKING"]) };
  for (const zone of ["Asia/Shanghai", "+08:00", "-0330"]) {
    expect((await run(["diagnose", "--tz", zone, "zk1.log"], { files })).code).toBe(4);
  }
  expect(await runAndGetErrors(["diagnose", "--tz", "here", "zk1.log"], { files })).toEqual([
    '--tz: expected a time zone such as Asia/Shanghai or +08:00, found "here"',
  ]);
});
