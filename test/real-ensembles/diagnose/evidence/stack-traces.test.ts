/** Tests exceptions that were pasted without the log line above them. */
import { describe, expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";

const frames = "\tat org.apache.zookeeper.server.quorum.QuorumPeerMain.main(QuorumPeerMain.java:81)\n";

async function summariseFindings(text: string): Promise<string[]> {
  const { out, code } = await run(["diagnose", "post.txt", "--json"], { files: { "post.txt": text } });
  const { findings } = JSON.parse(out) as {
    findings: { kind: string; evidence: { line: number }[]; explained?: true }[];
  };
  const causes = findings.filter(({ explained }) => !explained);
  return [...causes.map(({ kind, evidence }) => `${kind} :${evidence[0]?.line}`), `exit ${code}`];
}

test("the innermost exception shows why a server does not start", async () => {
  const data = `java.lang.RuntimeException: Unable to run quorum server \n${frames}Caused by: java.io.IOException: The current epoch, 3, is older than the last zxid, 17179869185\n\t... 4 more\n`;
  expect(await summariseFindings(`求助：\n${data}`)).toEqual(["database :4", "exit 1"]);
  expect(await summariseFindings(`java.net.BindException: 地址已在使用\n${frames}`)).toEqual([
    "cannot-bind :1",
    "exit 1",
  ]);
});

test("an exception in a thread that continues is not a fatal error", async () => {
  const read =
    "java.net.SocketTimeoutException: Read timed out\n\tat org.apache.zookeeper.server.quorum.Learner.readPacket(Learner.java:232)\n";
  expect(await summariseFindings(read)).toEqual(["exit 4"]);
});

describe("after a systemd failure status", () => {
  const status =
    "  Active: failed (Result: exit-code) since [...]\n[...] zk1 systemd[1]: zookeeper.service: Failed with result.\n";

  test.each([
    [
      "an exception with the server's main method in its stack",
      `java.io.IOException: No space left on device\n${frames}`,
      "disk-failed :3",
    ],
    [
      "a BindException without a stack trace",
      "Caused by: java.net.BindException: Address already in use\n",
      "cannot-bind :3",
    ],
    [
      "a ConnectException, which may be from another program",
      "java.net.ConnectException: Connection refused\n",
      "killed :1",
    ],
  ])("an exception is the cause only if it is the server's: %s", async (_, thrown, finding) => {
    expect(await summariseFindings(status + thrown)).toEqual([finding, "exit 1"]);
  });

  test("the fix is for systemd, not Kubernetes", async () => {
    const { out } = await run(["diagnose", "a.txt"], { files: { "a.txt": `● zk.service - ZooKeeper\n${status}` } });
    expect(out).toContain("journalctl -u zk,");
    expect(out).not.toContain("kubectl");
  });
});

test("messages without a timestamp or level are read after status output", async () => {
  const refused = (id: number) =>
    `Cannot open channel to ${id} at election address localhost/127.0.0.1:388${id}\njava.net.ConnectException: 拒绝连接\n`;
  const answer = "Error contacting service. It is probably not running.\n\n";
  expect(await summariseFindings(answer + refused(2) + refused(3))).toEqual([
    "unreachable :3",
    "not-serving :1",
    "exit 1",
  ]);
});

test("another program's ConfigException does not show that ZooKeeper failed to start", async () => {
  const text = 'org.apache.kafka.common.config.ConfigException: Missing required configuration "foo"\n';
  const { code, out } = await run(["diagnose", "post.txt"], { files: { "post.txt": text } });
  expect(out).not.toContain("failed to start");
  expect(code).not.toBe(1);
});
