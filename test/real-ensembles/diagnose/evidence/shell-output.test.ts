/** Tests that errors from shells and other containers are attributed to the right program. */
import { describe, expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";

async function findProblems(text: string) {
  const { code, out } = await run(["diagnose", "paste.txt", "--json"], { files: { "paste.txt": text } });
  if (out === "") return { code, problems: [] };
  const { findings } = JSON.parse(out) as { findings: { severity: string; explained?: true }[] };
  return { code, problems: findings.filter(({ severity, explained }) => severity !== "note" && !explained) };
}

describe("a start command that started nothing", () => {
  const usage =
    "ops@zk1:~$ ./zkServer.sh\nZooKeeper JMX enabled by default\nUsage: ./zkServer.sh {start|stop|status}\n";

  sampleEach([
    ["usage", "zkServer.sh", usage],
    [
      "usage",
      "zookeeper-server-start.sh",
      "$ zookeeper-server-start.sh\nUSAGE: x/zookeeper-server-start.sh [-daemon] a.properties\n",
    ],
    ["path", "zkServer.cmd", "D:\\zk\\bin>zkServer.cmd\r\n\r\nThe system cannot find the path specified.\r\n"],
    [
      "path",
      "zookeeper-server-start.bat",
      "D:\\k>bin\\windows\\zookeeper-server-start.bat a.properties\r\n文件名、目录名或卷标语法不正确。\r\n",
    ],
    [
      "unknown",
      "zkServer.cmd",
      "D:\\zk>zkServer.cmd\n'zkServer.cmd' is not recognized as an internal or external command,\n",
    ],
  ])("is reported as %s for %s", async (why, script, text) => {
    expect(await findProblems(text)).toMatchObject({ code: 1, problems: [{ kind: "not-started", why, script }] });
  });

  test("is not reported if a later call succeeds", async () => {
    const { problems } = await findProblems(`${usage}ops@zk1:~$ ./zkServer.sh start\nStarting zookeeper ... STARTED\n`);
    expect(problems).toEqual([]);
  });

  test("is not assumed for a path error of an unrelated command", async () => {
    expect((await findProblems("D:\\>cd nowhere\nThe system cannot find the path specified.\n")).code).toBe(2);
  });
});

describe("a settings file that the shell cannot read", () => {
  const error = "/conf/java.env: line 3: syntax error: unexpected end of file\n";

  test("is reported as lost settings if the startup continues", async () => {
    const log = `${error}ZooKeeper JMX enabled by default\nUsing config: /conf/zoo.cfg\n`;
    const lost = { kind: "mishap", what: "settings-lost", about: "/conf/java.env" };
    expect(await findProblems(log)).toMatchObject({ code: 1, problems: [lost] });
  });

  test("is reported as a failed start if the startup stops", async () => {
    expect(await findProblems(`$ zkServer.sh start\n${error}`)).toMatchObject({
      code: 1,
      problems: [{ kind: "aborted" }],
    });
  });
});

describe("in the output of several containers", () => {
  const zoo =
    "zoo_1   | 2026-11-22 10:00:00,101 [myid:] - WARN  [main:QuorumPeerMain@113] - Either no config or no quorum defined in config, running in standalone mode\n";
  const memory = "There is insufficient memory for the Java Runtime Environment to continue.\n";

  test("an error from another container is not attributed to ZooKeeper", async () => {
    const neighbour = { kind: "neighbour", name: "kafka_1" };
    expect(await findProblems(`${zoo}kafka_1 | # ${memory}`)).toMatchObject({ code: 1, problems: [neighbour] });
    // A failure that is caused by an unreachable ZooKeeper is still reported as a ZooKeeper problem.
    const listens = zoo.replace(/Either.*/, "binding to port 0.0.0.0/0.0.0.0:2181");
    const waits = `${zoo}${listens}kafka_1 | Command [/usr/local/bin/cub zk-ready zoo:2181 40] FAILED !\nkafka_1 exited with code 1\n`;
    expect((await findProblems(waits)).problems).toMatchObject([{ kind: "client-cut-off" }]);
    // A script error is not reported if nothing shows that the other container stopped.
    expect(await findProblems(`${zoo}kafka_1 | /start.sh: line 9: jq: command not found\n`)).toEqual({
      code: 0,
      problems: [],
    });
  });

  test("an error from the ZooKeeper container is attributed to ZooKeeper", async () => {
    const problems = [{ kind: "out-of-memory" }];
    expect(await findProblems(`kafka_1 | waiting\nzoo_1   | # ${memory}`)).toMatchObject({ code: 1, problems });
  });
});
