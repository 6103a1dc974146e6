/** Tests a server that has two peers' addresses swapped. With no zoo.cfg, the peers' bind addresses reveal it. */
import { expect, test } from "vitest";
import { findingsOf, type LogEntry, logOf, notificationEntry } from "../../support/log-builder.ts";

const bindLine = (sid: number, place = `/10.0.0.${sid}:3888`): LogEntry => [0, `My election bind port: ${place}`];
const refusedLine = (seconds: number, to: number, place: string): LogEntry => [
  seconds,
  `Cannot open channel to ${to} at election address ${place}`,
  "java.net.ConnectException: Connection refused",
];
const swappedAddressLines = [refusedLine(1, 2, "/10.0.0.3:3888"), refusedLine(2, 3, "/10.0.0.2:3888")];
const lookingLines = (sid: number): LogEntry[] => [
  [1, "LOOKING"],
  [1, `New election. My id = ${sid}, proposed zxid=0x0`],
  notificationEntry(1.1, sid),
  ...[6, 12, 25, 50].map((at): LogEntry => [at, `Notification time out: ${at * 1000}`]),
];

const firstServerLog = logOf(1, bindLine(1), ...swappedAddressLines, [4, "LOOKING"], notificationEntry(4.1, 2), [
  5,
  "FOLLOWING",
]);
const otherServerLogs = {
  "zk2.log": logOf(2, bindLine(2), ...lookingLines(2)),
  "zk3.log": logOf(3, bindLine(3), ...lookingLines(3)),
};

test("swapped addresses explain the servers that find no leader", async () => {
  expect(await findingsOf({ "zk1.log": firstServerLog, ...otherServerLogs })).toEqual([
    "error addresses-exchanged [1] zk1.log:2 zk3.log:1 zk1.log:4 zk2.log:1",
  ]);
});

test("the log of one of the two swapped servers is enough", async () => {
  const [first] = await findingsOf({ "zk1.log": firstServerLog, "zk3.log": otherServerLogs["zk3.log"] });
  expect(first).toBe("error addresses-exchanged [1] zk1.log:2 zk3.log:1");
});

test("one address that is used twice is not reported as a swap", async () => {
  const twice = logOf(
    1,
    bindLine(1),
    refusedLine(1, 2, "/10.0.0.3:3888"),
    refusedLine(2, 3, "/10.0.0.3:3888"),
    ...lookingLines(1),
  );
  expect((await findingsOf({ "zk1.log": twice, "zk3.log": otherServerLogs["zk3.log"] })).join()).not.toContain(
    "exchanged",
  );
});

test("a swap is detected by the ports if the servers share a host", async () => {
  const at = (port: number) => `zk/10.0.0.9:${port}`;
  const files = (...said: readonly LogEntry[]) => ({
    "a.log": logOf(1, bindLine(1, at(3881)), ...said),
    "b.log": logOf(2, bindLine(2, at(3882)), ...lookingLines(2)),
    "c.log": logOf(3, bindLine(3, at(3883)), ...lookingLines(3)),
  });
  const kinds = async (...said: readonly LogEntry[]) => (await findingsOf(files(...said))).join();
  expect(await kinds(refusedLine(1, 2, at(3883)), refusedLine(2, 3, at(3882)))).toContain("addresses-exchanged [1]");
  expect(await kinds(refusedLine(1, 2, at(3882)), refusedLine(2, 3, at(3883)))).not.toContain("addresses-exchanged");
});

test("an address that now belongs to another pod is not reported as a swap", async () => {
  const pod = (sid: number, number: number) => `zk-${sid}.zk/10.0.0.${number}:3888`;
  const files = {
    "a.log": logOf(
      1,
      bindLine(1, pod(1, 1)),
      refusedLine(1, 2, pod(2, 3)),
      refusedLine(1, 3, pod(3, 2)),
      ...lookingLines(1),
    ),
    "b.log": logOf(2, bindLine(2, pod(2, 2)), ...lookingLines(2)),
    "c.log": logOf(3, bindLine(3, pod(3, 3)), ...lookingLines(3)),
  };
  expect((await findingsOf(files)).join()).not.toContain("addresses-exchanged");
});

test("a server that has gone back to an earlier address is looked for there", async () => {
  const binds = ["/10.0.0.3:3888", "/10.0.0.9:3888", "/10.0.0.3:3888"].map(
    (place, at): LogEntry => [at / 10, `My election bind port: ${place}`],
  );
  const found = await findingsOf({ "zk1.log": firstServerLog, "zk3.log": logOf(3, ...binds, ...lookingLines(3)) });
  expect(found.join()).toContain("error addresses-exchanged [1]");
});
