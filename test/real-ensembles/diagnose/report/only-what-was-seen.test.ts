import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { run, runIn } from "../../../cli/fake-io.ts";
import { composeText, officialServices, serverLines } from "../support/compose-builder.ts";

const line = (time: string, level: string, source: string, text: string) =>
  `2025-03-04 ${time},100 [myid:2] - ${level} [main:${source}@1] - ${text}\n`;

const diagnose = (log: string, ...options: string[]) =>
  run(["diagnose", "zk.log", ...options], { files: { "zk.log": log } });

test.each(["Starting quorum peer", "Starting quorum peer, myid=2"])("%s is quoted as it was logged", async (start) => {
  const refusal = "Exception causing close of session 0x0 due to java.io.IOException: ZooKeeperServer not running";
  const log = [
    line(
      "09:00:00",
      "INFO",
      "ZooKeeperServer",
      "Established session 0x200000000000001 with negotiated timeout 30000 for client /192.0.2.9:40000",
    ),
    line("09:00:10", "INFO", "QuorumPeerMain", start),
    line("09:00:11", "INFO", "QuorumPeer", "LOOKING"),
    line(
      "09:00:11",
      "INFO",
      "FastLeaderElection",
      "Notification: 3 (n.leader), 0x300000011 (n.zxid), 0x1 (n.round), LOOKING (n.state), 3 (n.sid), 0x3 (n.peerEPoch), FOLLOWING (my state)",
    ),
    line("09:00:12", "WARN", "NIOServerCnxn", refusal),
    line("09:40:12", "WARN", "NIOServerCnxn", refusal),
  ];
  expect((await diagnose(log.join(""))).out).toContain(`zk.log:2  ${start}\n`);
});

test("a failed chmod is the cause of an exit only if Java does not start after it", async () => {
  const chmod = "chmod: changing permissions of '/opt/lib/a.jar': Read-only file system\n";
  const java = `${line("09:00:01", "ERROR", "QuorumPeerMain", "Invalid config, exiting abnormally")}Caused by: java.lang.IllegalArgumentException: serverid null is not a number\n`;
  expect((await diagnose(chmod)).out).toContain("[disk-failed]");
  const { out } = await diagnose(chmod + java);
  expect(out).toContain("[myid-not-number]");
  expect(out).not.toContain("chmod");
});

test.each([
  ["No space left on device", "Fix: Add disk space"],
  ["Permission denied", "Fix: Give the user"],
])("after %s, the fix for an unwritten epoch begins with that cause", async (reason, fix) => {
  const failure = line("09:00:01", "ERROR", "QuorumPeer", "Failed to write new file /data/version-2/currentEpoch");
  expect((await diagnose(`${failure}java.io.IOException: ${reason}\n`)).out).toContain(fix);
});

test("only an env file that no service uses is called skipped", async () => {
  const variables = `ZOO_SERVERS=${serverLines()}\n`;
  const compose = composeText(officialServices({ ZOO_SERVERS: undefined }, { env_file: "./peers.env" }));
  const files = { "compose.yaml": compose, "peers.env": variables, "old.env": variables };
  const folder = mkdtempSync(join(tmpdir(), "zk-elect-env-"));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const { code, err } = await runIn(folder, ["diagnose", "."]).finally(() => rmSync(folder, { recursive: true }));
  expect(code).toBe(0);
  expect(err).toContain("old.env: note: this file was skipped");
  expect(err).not.toContain("peers.env");
});
