/** Tests status responses (srvr, mntr, zkServer.sh status and others) that users paste or save to a file. */

import { describe, expect, test } from "vitest";
import { commandTarget, Document } from "../../../../src/real-ensembles/diagnose/evidence/pasted-text/document.ts";
import { readStatusResponses } from "../../../../src/real-ensembles/diagnose/evidence/status-output.ts";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../../support/tiers.ts";
import { cfg, type LogEntry, logOf, refusedEntry } from "../support/log-builder.ts";
import { diagnoseTexts } from "../support/rule-tester.ts";

const parseResponses = (text: string) =>
  readStatusResponses(new Document("paste.txt", text)).map(({ sid, mode, zxid, leader }) => ({
    sid,
    mode,
    zxid,
    leader,
  }));

/** Returns the exit code and the findings for pasted text. */
async function diagnosePaste(text: string) {
  const { code, out } = await run(["diagnose", "paste.txt", "--json"], { files: { "paste.txt": text } });
  const { findings } = JSON.parse(out) as { findings: { kind: string; sids: number[] }[] };
  return { code, findings: findings.map(({ kind, sids }) => `${kind} ${sids}`) };
}

test.each([
  ["$ echo srvr | nc zk1 2181", "zk1", false],
  ["echo stat | nc -w 2 10.0.0.3 2181", "10.0.0.3", false],
  ["curl -s http://zk2.example.net:8080/commands/monitor", "zk2.example.net", false],
  ["$ kubectl exec -n kafka prod-zookeeper-1 -- bash -c 'echo srvr | nc localhost 2181'", "prod-zookeeper-1", true],
  ["$ docker exec zoo3 zkServer.sh status", "zoo3", false],
  ["[root@zk2 bin]# echo ruok | nc localhost 2181", "zk2", false],
  ["ops@zk4:~$ echo srvr | nc 127.0.0.1 2181", "zk4", false],
  ["--- zk3 ---", "zk3", false],
  ["== alpha", "alpha", false],
  ["---------- zookeeper hadoop102 状态 ------------", "hadoop102", false],
  ["=====zk 192.168.10.3 status=====", "192.168.10.3", false],
  ["alpha | CHANGED | rc=0 >>", "alpha", false],
  ["$ echo srvr | nc localhost 2181", undefined, false],
  ["[root@localhost bin]# ./zkServer.sh status", undefined, false],
  ["[root@192 bin]# ./zkServer.sh status", undefined, false],
])("the command %s queries the host %s", (line, host, isPod) => {
  expect(commandTarget(line)).toEqual({ host, isPod });
});

test.each([
  "Zookeeper version: 3.8.4",
  "Mode: leader",
  "----- ZooKeeper 3.8.4 -----",
  "...",
  '  "packets_sent" : 1,',
  "zk_znode_count\t5",
  "",
])("the line %j names no queried host", (line) => expect(commandTarget(line)).toBeUndefined());

describe("only a server's last status counts", () => {
  const status = (host: string, said: string, home = "/opt/zk") =>
    `[root@${host} ~]# zkServer.sh status\nUsing config: ${home}/bin/../conf/zoo.cfg\n${said}\n`;
  const down = "Error contacting service. It is probably not running.";
  const before = status("zk1", "Mode: follower") + status("zk2", "Mode: leader") + status("zk3", "Mode: follower");

  test("a failover does not show two leaders", async () => {
    const after = status("zk3", "Mode: leader") + status("zk2", "Mode: follower");
    expect(await diagnosePaste(before + after)).toEqual({ code: 0, findings: ["answer 1,2,3"] });
    // The old leader was stopped, so the user does not query it again.
    expect(await diagnosePaste(before + status("zk3", "Mode: leader"))).toEqual({ code: 0, findings: ["answer 1,3"] });
    expect((await diagnosePaste(before + status("zk4", "Mode: leader"))).findings[0]).toBe("two-leaders 2,4");
  });

  test("a later status replaces an earlier one, whether better or worse", async () => {
    expect((await diagnosePaste(status("zk1", down) + before)).code).toBe(0);
    expect((await diagnosePaste(before + status("zk1", down))).findings[0]).toBe("not-serving 1");
  });

  test("responses from unnamed hosts are not assumed to be from one server", async () => {
    const two = status("localhost", "Mode: leader") + status("localhost", down);
    expect((await diagnosePaste(two)).findings).toEqual(["not-serving ", "answer "]);
    const same = ["leader", "follower", "follower"].map((mode, at) =>
      status("localhost", `Mode: ${mode}`, `/opt/zk${at + 1}`),
    );
    const after = status("localhost", "Mode: leader", "/opt/zk2");
    expect((await diagnosePaste(same.join("") + after)).findings).toEqual(["answer 2,3"]);
  });

  test("servers on one host are distinguished by their folders", async () => {
    const modes = ["leader", "follower", "leader"].map((mode, at) => status("vm", `Mode: ${mode}`, `/opt/zk${at + 1}`));
    expect((await diagnosePaste(modes.join(""))).findings[0]).toBe("two-leaders 1,3");
  });
});

slowTest("a second leader on an unnamed host is called an unnamed server", async () => {
  const leads = (host: string, zxid: string) =>
    `[root@${host} ~]# echo srvr | nc localhost 2181\nZxid: ${zxid}\nMode: leader\n`;
  const files = { "paste.txt": leads("zk1", "0x100000001") + leads("localhost", "0x200000001") };
  expect((await run(["diagnose", "paste.txt"], { files })).out).toContain("zk1 and an unnamed server are leaders");
  expect((await run(["diagnose", "paste.txt", "--lang", "zh-CN"], { files })).out).toContain(
    "zk1、某台服务器同时是 Leader",
  );
});

test("a standalone server next to other servers is an error", async () => {
  const status = (mode: string) => `[root@localhost bin]# ./zkServer.sh status\nMode: ${mode}\n`;
  const { code, findings } = await diagnosePaste(["standalone", "follower", "leader"].map(status).join(""));
  expect([code, findings[0]]).toEqual([1, "stand-alone "]);
  expect((await diagnosePaste(status("standalone"))).code).toBe(0);
  const silent = "[root@zk2 ~]# zkServer.sh status\nError contacting service. It is probably not running.\n";
  const both = await diagnosePaste(`[root@zk1 ~]# zkServer.sh status\nMode: standalone\n${silent}`);
  expect(both.findings.map((one) => one.split(" ")[0])).toEqual(["stand-alone", "not-serving"]);
});

test("retyped responses with Chinese punctuation are read", () => {
  const text = "[root@zk1 ~]# zkServer.sh status\nMode：leader\n[root@zk2 ~]# zkServer.sh status\n";
  const modes = parseResponses(`${text}Error contacting service.It is probably not running。\n`).map(
    ({ sid, mode }) => [sid, mode],
  );
  expect(modes).toEqual([
    [1, "leader"],
    [2, "not-serving"],
  ]);
});

describe("AdminServer responses", () => {
  const stats = {
    version: "3.8.4",
    server_stats: { server_state: "leader", last_processed_zxid: 8589934601 },
    error: null,
  };
  const leader = { is_leader: false, leader_id: 3, leader_ip: "zk3", command: "leader", error: null };

  test.each([undefined, 2])("are read with JSON indentation %s", (indent) => {
    const text = [stats, leader].map(
      (one, at) => `$ curl http://zk${at + 1}:8080/x\n${JSON.stringify(one, null, indent)}\n`,
    );
    expect(parseResponses(text.join(""))).toEqual([
      { sid: 1, mode: "leader", zxid: "0x200000009", leader: null },
      { sid: 2, mode: "follower", zxid: null, leader: 3 },
    ]);
  });

  test("belong to the server that their file is named after", async () => {
    const { findings } = await diagnoseTexts({ "zk2-monitor.json": JSON.stringify({ server_state: "follower" }) });
    expect(findings).toMatchObject([{ kind: "answer", sids: [2] }]);
  });
});

describe("responses that show no role", () => {
  test("are inconclusive for a refused command and for imok", async () => {
    const blocked = "$ echo stat | nc zk1 2181\nstat is not executed because it is not in the whitelist.\n";
    expect(await diagnosePaste(blocked)).toEqual({ code: 4, findings: ["command-blocked 1"] });
    expect(await diagnosePaste("$ echo ruok | nc zk1 2181\nimok\n")).toEqual({ code: 4, findings: ["answer 1"] });
  });

  test("are a problem if the server is down or not serving", async () => {
    const asked = (host: string, answer: string) => `$ echo srvr | nc ${host} 2181\n${answer}\n`;
    const away =
      asked("zk1", "Ncat: Connection refused.") +
      asked("zk2", "This ZooKeeper instance is not currently serving requests");
    expect(await diagnosePaste(away)).toEqual({ code: 1, findings: ["not-serving 2", "no-answer 1"] });
  });
});

test("one file can have both status output and a log", async () => {
  const text = `$ echo srvr | nc zk1 2181\nThis ZooKeeper instance is not currently serving requests\n$ tail zk1.log\n${logOf(1, refusedEntry(0, 2), refusedEntry(20, 2))}`;
  const { out } = await run(["diagnose", "paste.txt", "--json"], { files: { "paste.txt": text } });
  expect(JSON.parse(out)).toMatchObject({
    looked: { logs: 1, answers: 1 },
    findings: [
      { kind: "unreachable", severity: "warning" },
      { kind: "not-serving", severity: "error" },
    ],
  });
});

test("a warning that does not explain an outage comes after it", async () => {
  const files = {
    "paste.txt": "$ echo srvr | nc zk1 2181\nThis ZooKeeper instance is not currently serving requests\n",
    "zoo.cfg": cfg([1, 2]),
  };
  const { findings } = JSON.parse((await run(["diagnose", ...Object.keys(files), "--json"], { files })).out);
  expect(findings).toMatchObject([{ kind: "not-serving" }, { severity: "warning" }]);
});

test("a log that ends early in an election explains why the server is not serving", async () => {
  const away = (id: number): LogEntry => [
    0.1 * id,
    `Cannot open channel to ${id} at election address zk${id}/10.0.0.${id}:3888`,
    "java.net.NoRouteToHostException: 没有到主机的路由 (Host unreachable)",
  ];
  const log = logOf(1, [0, "LOOKING"], away(2), away(3));
  const status = "[root@zk1 ~]# zkServer.sh status\nError contacting service. It is probably not running.\n";
  expect(await diagnosePaste(`${status}${log}`)).toEqual({ code: 1, findings: ["no-quorum 1", "not-serving 1"] });
});

test("two leaders without known ids are named by their addresses", async () => {
  const text = "=== 10.0.0.1 ===\nMode: leader\n=== 10.0.0.2 ===\nMode: leader\n";
  const { out } = await run(["diagnose", "paste.txt"], { files: { "paste.txt": text } });
  expect(out).toMatch(/^10\.0\.0\.1 and 10\.0\.0\.2 are leaders at the same time/m);
});

test.each([
  ["clush", "------\nalpha\n------\nMode: standalone\n------\nbeta\n------\nMode: standalone\n"],
  ["salt", "alpha-1:\n    Mode: standalone\nbeta-1:\n    Mode: standalone\n"],
])("a host name on its own line identifies the response below it: %s", async (_, text) => {
  const { findings } = await diagnoseTexts({ "paste.txt": text });
  expect(findings[0]).toMatchObject({
    kind: "stand-alone",
    hosts: [expect.stringMatching(/^alpha/), expect.stringMatching(/^beta/)],
  });
});

test("a leader's response shows a quorum, even if the leader's id is unknown", async () => {
  const text = "== alpha\nMode: follower\n== beta\nMode: leader\n";
  expect(await diagnosePaste(text)).toEqual({ code: 0, findings: ["answer "] });
});

test("a container that is not running counts as no response", async () => {
  const text =
    '$ docker compose exec zoo2 zkServer.sh status\nservice "zoo2" is not running\n' +
    "$ docker compose exec zoo3 zkServer.sh status\nMode: leader\n";
  expect(await diagnosePaste(text)).toEqual({ code: 1, findings: ["no-answer 2", "answer 3"] });
  // The exit message explains why the container is down, so the missing response is not reported separately.
  const { out } = await run(["diagnose", "paste.txt"], {
    files: { "paste.txt": `${text}zoo2 exited with code 137\n` },
  });
  expect(out).not.toContain("There is no response");
});

test("a host prefix on each line identifies the server", () => {
  const text = "zk1: Mode: follower\nzk3: Mode: follower\nzk2: Zookeeper version: 3.8.4\nzk2: Mode: leader\n";
  expect(parseResponses(text).map(({ sid, mode }) => `${sid} ${mode}`)).toEqual([
    "1 follower",
    "3 follower",
    "2 leader",
  ]);
});

test("with leaderServes=no, the non-serving server leads if all others follow", async () => {
  const asked = (sid: number, answer: string) => `$ echo srvr | nc zk${sid} 2181\n${answer}\n`;
  const silent = "This ZooKeeper instance is not currently serving requests";
  const two = `$ cat zoo.cfg\n${cfg([1, 2, 3], "leaderServes=no")}${asked(1, "Mode: follower")}${asked(3, silent)}`;
  expect(await diagnosePaste(two)).toEqual({ code: 1, findings: ["not-serving 3", "answer 1"] });
  expect(await diagnosePaste(two + asked(2, "Mode: follower"))).toEqual({ code: 0, findings: ["answer 1,2,3"] });
});

test("a non-serving leader is identified from file names with addresses, or from the number of responses", async () => {
  const silent = "This ZooKeeper instance is not currently serving requests\n";
  const members = [4, 5, 14].map((at) => `server.${at}=10.1.0.${at}:2888:3888`).join("\n");
  const config = `${cfg([], "leaderServes=no")}${members}\n`;
  const answers = (names: readonly string[]) => ({
    "zoo.cfg": config,
    ...Object.fromEntries(names.map((name, at) => [name, at === 1 ? silent : "Mode: follower\n"])),
  });
  const { findings } = await diagnoseTexts(answers(["srvr-10.1.0.4.txt", "srvr-10.1.0.14.txt", "srvr-10.1.0.5.txt"]));
  expect(findings).toMatchObject([{ kind: "answer", severity: "note" }]);
  expect(findings[0]).toHaveProperty("answers.1", expect.objectContaining({ sid: 14, mode: "leader", mute: true }));
  const nameless = await diagnoseTexts(answers(["a.txt", "b.txt", "c.txt"]));
  expect(nameless.findings.map(({ kind }) => kind)).toEqual(["answer"]);
  // One of the three responses is missing, and that server may be the leader.
  const two = await diagnoseTexts(answers(["a.txt", "b.txt"]));
  expect(two.findings.map(({ kind }) => kind)).toContain("not-serving");
});

test("the port that does not respond is taken from the command", async () => {
  const text =
    "[root@zk1 ~]# nc -zv zk2 3888\nnc: connect to zk2 port 3888 (tcp) failed: Connection refused\n" +
    "[root@zk1 ~]# telnet zk2 2888\ntelnet: connect to address 10.0.0.2: Connection refused\n";
  const { findings } = await diagnoseTexts({ "paste.txt": text });
  expect(findings).toMatchObject([{ kind: "no-answer", sids: [2], ports: [2888, 3888], blocked: false }]);
  const lost = text.replaceAll("Connection refused", "No route to host");
  const status = "$ zkServer.sh status\nError contacting service. It is probably not running.\n";
  expect((await diagnoseTexts({ "paste.txt": lost + status })).findings).toMatchObject([
    { kind: "no-answer", severity: "error", blocked: true },
  ]);
});

describe("status lists of all servers", () => {
  const modes = (text: string) => parseResponses(text).map(({ sid, mode }) => `${sid} ${mode}`);

  test("are read from Solr, with or without indentation", () => {
    const details = [
      { zk_server_state: "follower", host: "zk1:2181", ok: true },
      { host: "zk2:2181", ok: false },
      { zk_server_state: "leader", host: "zk3:2181", ok: true },
    ];
    for (const indent of [undefined, 2]) {
      const text = JSON.stringify({ zkStatus: { ensembleSize: 3, details, errors: ["x"] } }, null, indent);
      expect(modes(text)).toEqual(["1 follower", "2 unreachable", "3 leader"]);
    }
  });

  test("are read from Exhibitor, after the curl command", () => {
    const one = (host: number, code: number, isLeader: boolean) => ({ code, hostname: `zk${host}`, isLeader });
    const all = [one(1, 3, false), one(2, 3, true), one(3, 2, false), one(4, 1, false)];
    const text = `$ curl -s zk1:8181/exhibitor/v1/cluster/status\n${JSON.stringify(all)}\n$ \n`;
    expect(modes(text)).toEqual(["1 follower", "2 leader", "3 not-serving", "4 unreachable"]);
  });
});

test("the pods of a Deployment are distinguished by their names, which have no id", async () => {
  const ask = (words: string) => `$ kubectl ${words} -- zkServer.sh status\nMode: standalone\n`;
  const text = ask("exec -n mw zookeeper-6c7d9b8f5d-2kx8p -c zk") + ask("-n mw exec -it zookeeper-6c7d9b8f5d-9zq4m");
  const { out } = await run(["diagnose", "a"], { files: { a: text } });
  expect(out).toMatch(/^zookeeper-6c7d9b8f5d-2kx8p and zookeeper-6c7d9b8f5d-9zq4m each run standalone/);
  const loop = `$ for i in 0 1; do kubectl exec zk-$i -n mw -- zkServer.sh status; done\nMode: leader\nMode: follower\n`;
  expect((await run(["diagnose", "a"], { files: { a: loop } })).code).toBe(0);
});

describe("status output next to a log that does not show the leader", () => {
  const synced = logOf(2, [0, "Getting a snapshot from leader 0x1"]);
  const status = (host: string, mode: string) =>
    `[root@${host} ~]# zkServer.sh status\nUsing config: /opt/zk/bin/../conf/zoo.cfg\nMode: ${mode}\n`;
  const reportOf = async (text: string) => {
    const { code, out } = await run(["diagnose", "a.txt", "--json"], { files: { "a.txt": text } });
    const { service, findings } = JSON.parse(out) as { service: object; findings: { kind: string }[] };
    return { code, service, kinds: findings.map(({ kind }) => kind) };
  };

  sampleEach([
    ["zk", { leader: 3, following: [1, 2] }],
    // These host names contain no server id.
    ["db-", { leader: null }],
  ])("shows the leader, whether before or after the log: %s", async (name, service) => {
    const all = ["follower", "follower", "leader"].map((mode, at) => status(`${name}${"abc"[at]}`, mode)).join("");
    const named = name === "zk" ? all.replace("zka", "zk1").replace("zkb", "zk2").replace("zkc", "zk3") : all;
    for (const text of [synced + named, named + synced])
      expect(await reportOf(text)).toMatchObject({ code: 0, service: { isSeen: true, ...service }, kinds: ["answer"] });
  });

  slowTest("resolves what a single log leaves open", async () => {
    const leads: LogEntry[] = [
      [1, "LEADING"],
      [2, "Have quorum of supporters, sids: [ 2,3 ]; starting up and setting last processed zxid: 0x100000000"],
    ];
    const all = status("zk1", "follower") + status("zk2", "follower") + status("zk3", "leader");
    const early = refusedEntry(0, 1);
    const logs = [logOf(3, early, ...leads), logOf(2, early, [1, "FOLLOWING"]), logOf(2, [0, "LOOKING"], early)];
    for (const log of logs) expect((await reportOf(all + log)).code).toBe(0);
    // A server that reports "Mode: leader" has a quorum.
    expect((await reportOf(status("zk3", "leader") + logOf(3, ...leads))).code).toBe(0);
    // S1 refused a connection and has no status output, so it may be down.
    expect((await reportOf(status("zk2", "follower") + status("zk3", "leader") + logOf(2, early))).code).not.toBe(0);
  });

  test("does not make the ensemble healthy if the log shows a server without a leader", async () => {
    const waits = [0, 60, 120].map((at): LogEntry => [at, "Notification time out: 60000"]);
    const { code, kinds } = await reportOf(status("zk2", "leader") + status("zk3", "follower") + logOf(1, ...waits));
    expect(code).toBe(1);
    expect(kinds).not.toContain("answer");
  });
});

slowTest("another server's status shows that a LOOKING server is left out", async () => {
  const waits = [0.4, 0.8, 1.6, 3.2, 6.4, 12.8].map(
    (wait): LogEntry => [wait, `Notification time out: ${wait * 1000} ms`],
  );
  const log = logOf(3, [0, "LOOKING"], ...waits);
  const outputOf = async (answer: string, text = log) => {
    const { out } = await run(["diagnose", "zoo.cfg", "zk3.log", "a.txt", "--json"], {
      files: { "zoo.cfg": cfg([1, 2, 3]), "zk3.log": text, "a.txt": answer },
    });
    const { findings } = JSON.parse(out) as { findings: { kind: string; leader?: number | null }[] };
    return findings.map(({ kind, leader }) => `${kind} ${leader}`)[0];
  };
  expect(await outputOf("[root@zk1 ~]# zkServer.sh status\nMode: leader\n")).toBe("left-out 1");
  expect(await outputOf("$ echo mntr | nc zk1 2181\nzk_version\t3.8.0\nzk_server_state\tleader\n")).toBe("left-out 1");
  expect(await outputOf("[root@zk2 ~]# zkServer.sh status\nMode: follower\n")).toBe("left-out null");
  // Outdated status is ignored: S1 refused connections afterwards, or S3 was queried before it started LOOKING.
  const refusedAfter = logOf(3, [0, "LOOKING"], refusedEntry(0.1, 1), ...waits, refusedEntry(13, 1));
  expect(await outputOf("[root@zk1 ~]# zkServer.sh status\nMode: leader\n", refusedAfter)).not.toMatch(/^left-out/);
  expect(await outputOf("[root@zk3 ~]# zkServer.sh status\nMode: follower\n")).not.toMatch(/^left-out/);
});

slowTest("members that do not respond and the missing quorum are one finding", async () => {
  const ask = (host: string, said: string) => `[a@zk1 ~]$ echo stat | nc ${host} 2181\n${said}\n`;
  const shut = "This ZooKeeper instance is not currently serving requests";
  const answers = (...said: string[]) => said.map((one, at) => ask(`zk${at + 1}`, one)).join("");
  const outputOf = async (text: string) => {
    const { out } = await run(["diagnose", "a", "zoo.cfg"], { files: { a: text, "zoo.cfg": cfg([1, 2, 3]) } });
    return out;
  };
  const refuses = "Ncat: Connection refused.";
  const out = await outputOf(answers(shut, refuses, refuses));
  expect(out).toMatch(/^No quorum: only 1 of 3 servers is running/);
  expect(out).toContain("1 problem found");
  expect(await outputOf(answers(shut, shut, refuses))).not.toContain("No quorum");
});

describe("a server that is queried under two names", () => {
  const status = (host: string, mode: string) => `[root@${host} ~]# zkServer.sh status\nMode: ${mode}\n`;
  const called = (host: string, mode: string, zxid = "0x500000001") =>
    `$ echo srvr | nc ${host} 2181\nZookeeper version: 3.8.4\nZxid: ${zxid}\nMode: ${mode}\n`;
  const hosts = ["alpha", "beta", "gamma"];
  const modes = ["follower", "leader", "follower"];
  const all = hosts.map((host, at) => status(host, modes[at] ?? "")).join("");

  sampleEach([
    ["by name and by address", all + modes.map((mode, at) => called(`10.0.0.${at + 11}`, mode)).join("")],
    ["only the leader is also queried by address", all + called("10.0.0.12", "leader")],
    ["by short name and by qualified name", all + called("beta.example.net", "leader")],
    ["by name and by container id", `${all}root@3f2a9c1b7d2e:/apache-zookeeper# zkServer.sh status\nMode: leader\n`],
    [
      "by name and through ports on localhost",
      `${all}${[2181, 2182].map((port, at) => `$ echo srvr | nc localhost ${port}\nMode: ${modes[at]}\n`).join("")}`,
    ],
    ["by a cloud host name and by the address in it", status("ip-10-0-0-12", "leader") + called("10.0.0.12", "leader")],
  ])("is not a second leader: %s", async (_, text) => {
    expect((await diagnosePaste(text)).code).toBe(0);
  });

  sampleEach([
    ["two names", all + status("delta", "leader")],
    ["two addresses", called("10.0.0.1", "leader") + called("10.0.0.2", "leader")],
    ["two epochs", called("alpha", "leader") + called("10.0.0.2", "leader", "0x900000001")],
    [
      "server lines",
      `$ cat zoo.cfg\n${cfg([1, 2, 3]).replace("zk3", "10.0.0.3")}${called("zk1", "leader")}${called("10.0.0.3", "leader")}`,
    ],
  ])("is not assumed if two leaders are shown by %s", async (_, text) => {
    expect((await diagnosePaste(text)).findings[0]).toMatch(/^two-leaders/);
  });

  test("is not a second standalone server", async () => {
    const { code } = await diagnosePaste(status("alpha", "standalone") + called("10.0.0.1", "standalone"));
    expect(code).toBe(0);
  });
});

test.each([
  ["for h in zk1 zk2 zk3; do ssh $h zkServer.sh status 2>&1 | tail -1; done", ["zk1", "zk2", "zk3"]],
  ['for i in {1..3}; do echo "server $i"; ssh ops@zk$i zkServer.sh status | grep Mode; done', ["zk1", "zk2", "zk3"]],
  [
    "for i in 0 1 2; do kubectl exec zk-$i -- zkServer.sh status 2>/dev/null | tail -n 1; done",
    ["zk-0", "zk-1", "zk-2"],
  ],
  ["for h in $SERVERS; do ssh $h zkServer.sh status | tail -1; done", [undefined, undefined, undefined]],
  ["for h in zk1 zk2; do ssh $h zkServer.sh status | tail -1; done", [undefined, undefined, undefined]],
])("%s: the responses are assigned to hosts in order", (command, hosts) => {
  const text = `$ ${command}\nMode: follower\nMode: leader\nMode: follower\n$ date\n`;
  expect(readStatusResponses(new Document("paste.txt", text)).map(({ host }) => host)).toEqual(hosts);
});

test.each([": ", " => ", " ", "\t"])("a host name and %j may precede a response line", (sign) => {
  const text = ["zk1", "zk2"].map((host) => `${host}${sign}zk_server_state\tfollower\n`).join("");
  expect(readStatusResponses(new Document("paste.txt", text))).toMatchObject([{ host: "zk1" }, { host: "zk2" }]);
  expect(readStatusResponses(new Document("paste.txt", "The new Mode: leader\n"))).toEqual([]);
});

describe("responses from several servers", () => {
  const srvr = (mode: string, nodes = 7) =>
    `Zookeeper version: 3.8.4\nZxid: 0x500000002\nMode: ${mode}\nNode count: ${nodes}\n`;

  sampleEach([
    [
      "in a loop",
      `$ for i in 1 2 3; do echo "== zk$i"; echo srvr | nc 10.0.0.$i 2181; done\n== zk1\n${srvr("leader")}== zk2\n== zk3\n${srvr("follower")}$ `,
    ],
    [
      "queried one by one",
      `$ echo srvr | nc zk1 2181\n${srvr("leader")}$ echo srvr | nc zk2 2181\n$ echo srvr | nc zk3 2181\n${srvr("follower")}`,
    ],
    ["refused in Chinese", `== zk1\n${srvr("leader")}== zk2\nNcat: 拒绝连接.\n== zk3\n${srvr("follower")}`],
  ])("a server with no response is reported: %s", async (_, text) => {
    expect(await diagnosePaste(text)).toEqual({ code: 1, findings: ["no-answer 2", "answer 1,3"] });
  });

  test("nothing is concluded if no server responds", () => {
    expect(parseResponses("$ echo srvr | nc zk1 2181\n$ echo srvr | nc zk2 2181\n$ ls\n")).toEqual([]);
  });

  test("different znode counts at the same zxid are reported", async () => {
    const all = (nodes: number) =>
      `== zk1\n${srvr("follower", nodes)}== zk2\n${srvr("leader")}== zk3\n${srvr("follower")}`;
    expect((await diagnosePaste(all(5))).findings).toEqual(["znodes-differ 1", "answer 1,2,3"]);
    expect((await diagnosePaste(all(7))).findings).toEqual(["answer 1,2,3"]);
  });
});

test("servers that respond only with imok are named together", async () => {
  const text = [1, 2, 3].map((id) => `$ echo ruok | nc zk${id} 2181\nimok\n`).join("");
  const { out } = await run(["diagnose", "paste.txt", "zoo.cfg"], {
    files: { "paste.txt": text, "zoo.cfg": cfg([1, 2, 3]) },
  });
  expect(out).toContain('The reply "imok" shows that S1, S2 and S3 are running');
});
