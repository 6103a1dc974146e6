/** Tests a server that restarts with a different address, as pods do. */
import { expect, test } from "vitest";
import { type LogEntry, logOf } from "../../support/log-builder.ts";
import { diagnoseTexts } from "../../support/rule-tester.ts";

const connectTimeoutLine = (seconds: number, address: string): LogEntry => [
  seconds,
  `Cannot open channel to 1 at election address zk-0.zk-hs/${address}:3888`,
  "java.net.SocketTimeoutException: connect timed out",
];
const startupLines = (address: string): LogEntry[] => [
  [0, `1 is accepting connections now, my election bind port: ${address}:3888`],
  [0.1, "New election. My id = 1, proposed zxid=0x0"],
  ...[10, 20, 40].map((at): LogEntry => [at, "Notification time out: 20000 ms"]),
];

async function diagnoseWithBindAddress(bound: string) {
  const others = [2, 3].map((sid) => [
    `zk${sid}.log`,
    logOf(sid, connectTimeoutLine(1, "10.2.1.8"), connectTimeoutLine(35, "10.2.1.8")),
  ]);
  return (await diagnoseTexts({ "zk1.log": logOf(1, ...startupLines(bound)), ...Object.fromEntries(others) })).findings;
}

test("a changed address is the only finding if servers still connect to the old one", async () => {
  expect(await diagnoseWithBindAddress("zk-0.zk-hs/10.2.1.44")).toMatchObject([
    { kind: "unreachable", sids: [2, 3], peers: [1], movedTo: "zk-0.zk-hs/10.2.1.44:3888" },
  ]);
});

test.each(["zk-0.zk-hs/10.2.1.8", "0.0.0.0/0.0.0.0"])(
  "an address does not count as changed if the server listens at %s",
  async (bound) => {
    expect((await diagnoseWithBindAddress(bound))[0]).toMatchObject({ kind: "unreachable", movedTo: null });
  },
);

test("a changed address is reported together with the servers that do not connect back", async () => {
  const drops = [0.2, 10, 40].map(
    (at): LogEntry => [at, "Have smaller server identifier, so dropping the connection: (myId:1 --> sid:2)"],
  );
  const own = [...startupLines("zk-0.zk-hs/10.2.1.44"), ...drops].sort(([a], [b]) => a - b);
  const others = { "zk3.log": logOf(3, connectTimeoutLine(1, "10.2.1.8"), connectTimeoutLine(35, "10.2.1.8")) };
  const { findings: all } = await diagnoseTexts({ "zk1.log": logOf(1, ...own), ...others });
  expect(all).toMatchObject([{ kind: "unreachable", sids: [3], peers: [1], uncalled: { sids: [1], by: [2] } }]);
});
