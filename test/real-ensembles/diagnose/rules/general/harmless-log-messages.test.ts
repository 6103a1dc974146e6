/** Tests log lines that look like errors but show no problem with the servers. */
import { expect, test } from "vitest";
import { run } from "../../../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../../../support/tiers.ts";
import { findingsOf, logOf, notificationEntry, refusedEntry } from "../../support/log-builder.ts";

async function summariseFindings(text: string) {
  const { out, code } = await run(["diagnose", "a.log", "--json"], { files: { "a.log": text } });
  const { findings } = JSON.parse(out) as { findings: { kind: string; what?: string; severity: string }[] };
  return [code, ...findings.map(({ kind, what, severity }) => `${severity} ${kind} ${what ?? ""}`.trim())];
}

sampleEach([
  ["hang-up", "Unable to read additional data from client sessionid 0x0, likely client has closed socket"],
  ["hang-up", "Exception causing close of session 0x0: Connection reset by peer"],
  [
    "refusal",
    "Got user-level KeeperException when processing sessionid:0x1 type:create Error Path:/a Error:KeeperErrorCode = NodeExists for /a",
  ],
  ["expiry", "Expiring session 0x3000a3f5e2b0001, timeout of 40000ms exceeded"],
])("%s: is explained if the log has nothing else", async (what, message) => {
  const lines = logOf(1, [0, message], [9, message], [20, message]);
  expect(await summariseFindings(lines)).toEqual([4, `note harmless ${what}`]);
  expect(
    (await summariseFindings(lines + logOf(1, refusedEntry(30, 2), refusedEntry(60, 2), refusedEntry(99, 2)))).join(),
  ).not.toContain("harmless");
});

slowTest("failed connections to servers that start later are harmless in a log with only warnings", async () => {
  const calls = logOf(1, refusedEntry(1, 2), refusedEntry(1.1, 3));
  expect(await summariseFindings(calls)).toEqual([1, "warning unreachable"]);
  for (const start of ["ZooKeeper JMX enabled by default", "zookeeper 10:00:00.41 INFO  ==> ** Starting ZooKeeper **"])
    expect(await summariseFindings(`${start}\n${calls}`)).toEqual([4, "note harmless early"]);
});

test("a client's session shows that the server has started since", async () => {
  const asked = "$ zkServer.sh status\nError contacting service. It is probably not running.\n";
  const started = "$ zkServer.sh start\nZooKeeper JMX enabled by default\nStarting zookeeper ... STARTED\n";
  const session =
    "[2026-11-22 10:19:08,602] INFO Session establishment complete on server localhost/127.0.0.1:2181, sessionid = 0x15 (org.apache.zookeeper.ClientCnxn)\n";
  expect((await summariseFindings(asked + started))[0]).toBe(1);
  expect(await summariseFindings(asked + started + session)).toEqual([4, "note client-log"]);
});

test("a server that was unreachable just before it started is not down", async () => {
  const done = "Peer state changed: following - broadcast";
  const first = logOf(
    1,
    [0, "LOOKING"],
    refusedEntry(0.2, 3),
    [0.5, "FOLLOWING"],
    [0.6, done],
    [600, "Unable to read additional data from client sessionid 0x2, likely client has closed socket"],
  );
  const second = logOf(2, [0, "LOOKING"], [0.5, "LEADING"], [0.7, "Peer state changed: leading - broadcast"]);
  const third = logOf(3, [0.1, "LOOKING"], [0.5, "FOLLOWING"], [0.6, done]);
  const files = { "zk1.log": first, "zk2.log": second, "zk3.log": third };
  const { out, code } = await run(["diagnose", ...Object.keys(files)], { files });
  expect(out).toMatch(/^No problem found/m);
  expect(code).toBe(0);
});

test("a leader that has just gone is reported, and failed connections to it are not harmless", async () => {
  const last = (sid: number) =>
    logOf(
      sid,
      [0, "LOOKING"],
      notificationEntry(0.1, 4),
      [0.5, "FOLLOWING"],
      [600, `Connection broken for id 4, my id = ${sid}`, "java.io.EOFException"],
      [600.1, "Exception when following the leader", "java.io.EOFException"],
      [600.1, "LOOKING"],
      notificationEntry(600.2, 3),
      refusedEntry(600.2, 4),
    );
  const files = { "zk1.log": last(1), "zk2.log": last(2), "zk3.log": last(3) };
  expect(await findingsOf(files)).toEqual(["note server-down [4] zk1.log:10 zk2.log:10 zk3.log:10"]);
});
