import { describe, expect, test } from "vitest";
import type { DiagnosisDocument } from "../../../../src/real-ensembles/diagnose/report/format.ts";
import { describesServers } from "../../../../src/wiring/logs/to-trace.ts";
import { run } from "../../../cli/fake-io.ts";
import { cfg } from "../support/log-builder.ts";

async function diagnose(text: string, file = "paste.txt") {
  const files = { [file]: text };
  const { code, out } = await run(["diagnose", file], { files });
  const json: DiagnosisDocument = JSON.parse((await run(["diagnose", file, "--json"], { files })).out);
  return { ...json, code, out, kinds: json.findings.map(({ kind }) => kind) };
}

describe("an error next to a zoo.cfg", () => {
  const config = cfg([1, 2, 3]);

  test.each([
    ["java.lang.RuntimeException: My id 4 not in the peer list", "not-in-list"],
    ["My id 4 not in the peer list", "not-in-list"],
    ["Caused by: java.lang.IllegalArgumentException: /data/myid file is missing", "myid-missing"],
    ["14:46:29 WARN Cannot open channel to 2 at election address zk2/10.0.0.2:3888", "unreachable"],
  ])("is read: %s", async (error, kind) => {
    for (const text of [`${config}\n${error}\n`, `${error}\n\n${config}`])
      expect(await diagnose(text)).toMatchObject({ code: 1, kinds: [kind], looked: { configs: 1 } });
  });

  test("that no rule knows is quoted, and the result is not healthy", async () => {
    const { code, out } = await diagnose(`${config}\njava.net.BindException: Address already in use\n`);
    expect(code).toBe(4);
    expect(out).toMatch(/paste\.txt:\d+ {2}java\.net\.BindException: Address already in use\n/);
  });

  test.each([
    "ERROR Something odd happened",
    "ERROR: something odd happened",
    "[2024-03-01 10:00:00,123] ERROR Something odd happened (org.example.Main)",
  ])("that matches no pattern leaves the result open: %s", async (error) => {
    for (const text of [`${config}\n${error}\n`, `${error}\n\n${config}`])
      expect(await diagnose(text)).toMatchObject({
        code: 4,
        verdict: { doubt: { why: "unread", files: ["paste.txt"] } },
      });
  });

  test.each(["# My id 4 not in the peer list", "log4j.rootLogger=ERROR file", 'echo "myid file is missing"'])(
    "does not count in a comment, a setting or a script: %s",
    async (line) => {
      expect((await diagnose(`${config}${line}\n`)).looked).toMatchObject({ logs: 0, configs: 1 });
    },
  );
});

describe("an inconclusive report", () => {
  const broken = (second: number, reason: string) =>
    `2025-01-07 14:46:${second},289 [myid:3] - WARN  [RecvWorker:1:QuorumCnxManager$RecvWorker@1402] - Connection broken for id 1, my id = 3\njava.net.SocketException: ${reason}\n\tat java.net.SocketInputStream.read(SocketInputStream.java:210)\n`;
  const log = broken(29, "Socket closed") + broken(31, "Connection reset");

  test("quotes the last exception", async () => {
    const { out, verdict } = await diagnose(log);
    expect(verdict).toMatchObject({ kind: "undecided", exceptions: [{ line: 5 }] });
    expect(out).toContain("paste.txt:5  java.net.SocketException: Connection reset\n");
    expect(out).not.toContain("Socket closed");
  });

  test("quotes it with its line number if the log is long", async () => {
    const { out } = await diagnose(`${"A line of another program\n".repeat(2000)}${log}`);
    expect(out).toContain("paste.txt:2005  java.net.SocketException: Connection reset\n");
  });

  test("quotes an exception that was pasted without its message", async () => {
    const frame = "\tat org.apache.zookeeper.server.ZooKeeperServer.takeSnapshot(ZooKeeperServer.java:540)\n";
    const { out } = await diagnose(`java.io.IOException: No space left on device\n${frame}`);
    expect(out).toContain("paste.txt:1  java.io.IOException: No space left on device\n");
  });
});

describe("the lines of a leader are not given to a follower in the same paste", () => {
  const follower =
    "2025-01-19 16:40:58,956 WARN  [QuorumPeer[myid=1]/0.0.0.0:2181] o.a.z.s.q.Learner - Got zxid 0x320001019f expected 0x1\n";
  const header = (time: string) =>
    `2025-01-19 ${time} ERROR [LearnerHandler-/192.0.2.51:35934] o.a.z.s.q.LearnerHandler - `;
  const syncs = (time: string) =>
    `${header(time).replace("ERROR", "INFO ")}Synchronizing with Follower sid: 1 maxCommittedLog=0x5 minCommittedLog=0x1 peerLastZxid=0x2\n`;
  const timesOut = (time: string) =>
    `${header(time)}Unexpected exception causing shutdown while sock still open\njava.net.SocketTimeoutException: Read timed out\n`;

  test.each([
    ["headings name the roles", `The follower prints:\n${follower}The leader prints:\n${timesOut("16:50:51,738")}`],
    ["Chinese headings name the roles", `follower 的日志\n${follower}leader 的日志\n${timesOut("16:50:51,738")}`],
    ["the time goes back", follower + follower.replace("956", "957") + timesOut("16:30:51,738")],
    ["the leader names the follower above", follower + syncs("16:50:50,452") + timesOut("16:50:51,738")],
    ["the leader names the follower below", syncs("16:30:50,452") + timesOut("16:30:51,738") + follower],
  ])("if %s", async (_, text) => {
    const { service, findings } = await diagnose(text);
    expect(service.leader).toBe(null);
    expect(findings).toMatchObject([{ kind: "follower-silent", sids: [] }]);
  });

  test("but a follower may become the leader, and one heading does not hide the id in the file's name", async () => {
    expect((await diagnose(follower + timesOut("16:50:51,738"))).findings).toMatchObject([{ sids: [1] }]);
    expect((await diagnose(`The leader:\n${timesOut("16:50:51,738")}`, "zk2.log")).findings).toMatchObject([
      { sids: [2] },
    ]);
  });
});

test.each(["-", "a.log"])("explain %s names diagnose, not itself, if the input has no election", async (file) => {
  const text =
    "2025-05-13 06:27:28,623 [myid:] - ERROR [main:QuorumPeerMain@98] - Invalid config, exiting abnormally\n";
  const { code, err } = await run(["explain", file], { stdin: text, files: { "a.log": text } });
  expect(code).toBe(2);
  expect(err).toContain("zk-elect diagnose");
  expect(err).not.toContain("zk-elect explain");
});

test("the search for a scenario's servers does not run across blank lines, which would take quadratic time", () => {
  expect(describesServers.exec('\n\n{\n  "servers": 3')?.[0]).toBe('  "servers":');
});
