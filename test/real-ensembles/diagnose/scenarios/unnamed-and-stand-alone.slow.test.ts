/** Tests servers that run standalone next to an ensemble, or whose id or host name is unknown. */
import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { type LogEntry, logOf, notificationEntry } from "../support/log-builder.ts";
import { diagnoseTexts } from "../support/rule-tester.ts";

const standaloneLog = logOf(1, [
  0,
  "Either no config or no quorum defined in config, running in standalone mode",
]).replaceAll("[myid:1]", "[myid:]");
const refusedEntry = (peer: number): LogEntry => [
  1,
  `Cannot open channel to ${peer} at election address /10.0.0.${peer}:3888`,
  "java.net.ConnectException: Connection refused",
];

test("an unidentified standalone server gets the id of the only peer that refuses connections", async () => {
  const sidsBy = async (...peers: number[]) => {
    const own = logOf(3, [0, "LOOKING"], notificationEntry(1, 2), ...peers.map(refusedEntry), [2, "LEADING"]);
    const { findings } = await diagnoseTexts({ "a.log": standaloneLog, "b.log": own });
    return findings.find(({ kind }) => kind === "stand-alone")?.sids;
  };
  expect(await sidsBy(1)).toEqual([1]);
  expect(await sidsBy(1, 4)).toEqual([]);
});

test("a pod whose own name does not resolve is reported with that name", async () => {
  const address = "my-zk-0.my-zk-headless.mq.svc.cluster.local:3888";
  const log = logOf(
    1,
    [0, "Exception while listening", "java.net.SocketException: Unresolved address"],
    [3, `Leaving listener thread for address ${address} after 3 errors. Use zookeeper.electionPortBindRetry property`],
  );
  expect((await diagnoseTexts({ "zk.log": log })).findings).toMatchObject([{ kind: "cannot-bind", address }]);
});

test("a FourLetterWordMain response belongs to the host in the command", async () => {
  const text =
    "$ kafka-run-class org.apache.zookeeper.client.FourLetterWordMain zk3.lab 2181 srvr\nThis ZooKeeper instance is not currently serving requests\n";
  const { out } = await run(["diagnose", "a.txt"], { files: { "a.txt": text } });
  expect(out).toMatch(/^Server zk3\.lab/);
});
