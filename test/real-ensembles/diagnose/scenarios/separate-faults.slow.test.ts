/** What is true of one server, client, entry or run says nothing about another. */
import { expect, test } from "vitest";
import { looks, starts } from "../support/ensemble-logs.ts";
import { cfg, type LogEntry, logOf, refusedEntry } from "../support/log-builder.ts";
import { diagnoseFiles } from "../support/test-rule.ts";

test("a certificate is not blamed for refused connections after a restart", async () => {
  const rejections = [10, 20, 30].map(
    (seconds): LogEntry => [
      seconds,
      "Cannot open secure channel to 2 at election address zk2/10.0.0.2:3888",
      "javax.net.ssl.SSLHandshakeException: PKIX path building failed",
    ],
  );
  const refusals = [610, 620, 630].map((seconds) => refusedEntry(seconds, 2));
  const firstRun = logOf(1, starts(0, 1), ...looks(1, 1), ...rejections);
  const secondRun = logOf(1, starts(600, 1), ...looks(601, 1), ...refusals);
  expect((await diagnoseFiles({ "zk1.log": firstRun })).findings).toMatchObject([
    { kind: expect.stringContaining("tls") },
  ]);
  expect((await diagnoseFiles({ "zk1.log": firstRun + secondRun })).findings).toMatchObject([
    { kind: "no-quorum", missing: [{ sid: 2, why: "refused" }] },
  ]);
});

test.each([
  { sids: [0, 1, 2], leader: 1 },
  { sids: [1, 2, 3], leader: 2 },
])("the second of the hosts zk-0 to zk-2 is server $leader among $sids", async ({ sids, leader }) => {
  const servers = sids.map((sid, index) => `server.${sid}=10.0.0.${5 + index}:2888:3888`);
  const answers = ["follower", "leader", "follower"].map(
    (mode, index) => `[root@zk-${index} ~]# zkServer.sh status\nUsing config: /conf/zoo.cfg\nMode: ${mode}\n`,
  );
  const { service } = await diagnoseFiles({ "zoo.cfg": cfg([], ...servers), "status.txt": answers.join("") });
  expect(service?.leader).toBe(leader);
});

test("a missing myid explains the invalid configuration of its own server only", async () => {
  const invalid = "Invalid config, exiting abnormally";
  const { findings } = await diagnoseFiles({
    "zk1.log": logOf(1, [0, invalid, "Caused by: java.lang.IllegalArgumentException: myid file is missing"]),
    "zk2.log": logOf(2, [0, invalid]),
  });
  expect(findings).toMatchObject([
    { kind: "myid-missing", sids: [1] },
    { kind: "invalid-config", sids: [2] },
  ]);
});

test.each([
  ["1:localhost", [{ problem: "nameless" }]],
  ["1:localhost,2:zk2,3:zk3", []],
])("Exhibitor lacks its host name only if its whole list is local: %s", async (list, expected) => {
  const log = `2024-03-01 10:00:00 INFO com.netflix.exhibitor.core.activity.ActivityLog Automatic Instance Management will change the server list:  ==> ${list}\n`;
  expect((await diagnoseFiles({ "exhibitor.log": log })).findings).toMatchObject(expected);
});

function clientLog(address: string, ...outcome: string[]): string {
  const attempt = [`Opening socket connection to server ${address}.`, ...outcome];
  const lines = [1, 2, 3].flatMap((second) =>
    attempt.map((message) => `[2024-03-01 10:00:0${second},000] INFO ${message} (org.apache.zookeeper.ClientCnxn)\n`),
  );
  return lines.join("");
}

test.each([
  ["zk2/10.0.0.2:2181", ["refused", "closed"]],
  ["localhost/127.0.0.1:2181", ["refused"]],
])(
  "a refused client explains a closed connection only if that went to a local proxy: %s",
  async (address, troubles) => {
    const { findings } = await diagnoseFiles({
      "a.log": clientLog("zk1/10.0.0.1:2181", "Socket error occurred: zk1/10.0.0.1:2181: Connection refused"),
      "b.log": clientLog(
        address,
        `Socket connection established to ${address}, initiating session`,
        "Unable to read additional data from server sessionid 0x0, likely server has closed socket, closing socket connection and attempting reconnect",
      ),
    });
    expect(findings).toMatchObject(troubles.map((trouble) => ({ kind: "client-log", trouble })));
  },
);
