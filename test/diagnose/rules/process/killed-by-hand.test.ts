/** Servers that somebody ended at a terminal, and the exceptions that programs throw which then find nobody. */
import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";

async function diagnosis(text: string) {
  const { code, out } = await run(["diagnose", "paste.txt", "--json"], { files: { "paste.txt": text } });
  const { findings } = JSON.parse(out) as { findings: { kind: string; severity: string; explained?: true }[] };
  const [found] = findings.filter(({ severity, explained }) => severity !== "note" && !explained);
  return { code, found };
}

const up = "$ zkServer.sh start\nStarting zookeeper ... STARTED\n$ jps\n2311 QuorumPeerMain\n2400 Jps\n";
const silent = "$ zkServer.sh status\nError contacting service. It is probably not running.\n";
const lost = "org.apache.curator.CuratorConnectionLossException: KeeperErrorCode = ConnectionLoss\n";
const listed = "$ lsof -i:8080\njava    2311  dev   67u  IPv6 0x3f1c      0t0  TCP *:http-alt (LISTEN)\n";

test.each([
  ["by its process id", `${up}$ kill -9 2311\n${silent}`, { pid: "2311", port: null }],
  ["for its port", `${up}${listed}$ kill -9 \`lsof -t -i:8080\`\n${lost}`, { pid: "2311", port: 8080 }],
  ["for a port of which nobody looked who holds it", `${up}$ fuser -k 8080/tcp\n${silent}`, { pid: null, port: 8080 }],
  [
    "on Windows",
    `${up}C:\\> netstat -ano | findstr 2181\n  TCP  0.0.0.0:2181  0.0.0.0:0  LISTENING  2311\nC:\\> taskkill /PID 2311 /F\n${lost}`,
    { pid: "2311", port: 2181 },
  ],
  ["with all of Java", `${up}$ killall -9 java\n${silent}`, { pid: null, port: null }],
])("one that was killed %s", async (_, text, detail) => {
  expect(await diagnosis(text)).toMatchObject({ code: 1, found: { kind: "killed-by-hand", ...detail } });
});

test("who was killed while others go on is missed all the same", async () => {
  const at = (host: string, text: string) => text.replaceAll("$ ", `[root@${host} ~]# `);
  const others = ["leader", "follower"].map((mode, id) => at(`zk${id + 2}`, `$ zkServer.sh status\nMode: ${mode}\n`));
  const text = at("zk1", `${up}$ kill -9 2311\n${silent}`) + others.join("");
  expect(await diagnosis(text)).toMatchObject({ code: 1, found: { kind: "killed-by-hand", severity: "warning" } });
});

test.each([
  ["was another program", `${up}900 Bootstrap\n$ kill -9 900\n${silent}`],
  ["was started again", `${up}$ kill 2311\n${up}${silent}`],
  ["was started again as a service", `${up}$ kill 2311\n$ sudo systemctl restart zookeeper\n${silent}`],
  ["is not missed", `${up}$ kill 2311\n`],
  ["was only asked what its threads do", `${up}$ kill -3 2311\n$ kill -s QUIT 2311\n${silent}`],
  ["was only looked for", `${up}$ kill -0 2311\n${silent}`],
])("who was killed and %s is not told", async (_, text) => {
  expect((await diagnosis(text)).found?.kind).not.toBe("killed-by-hand");
});

test.each([
  lost,
  `${lost}${silent}`,
  'Exception in thread "main" org.I0Itec.zkclient.exception.ZkTimeoutException: Unable to connect to zookeeper server\n',
])("what a client throws is no server that gives up: %s", async (text) => {
  expect((await diagnosis(text)).found?.kind).not.toBe("aborted");
});
