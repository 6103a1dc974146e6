/** Tests a server that restarts with a different address, as pods do. */
import { expect, test } from "vitest";
import { logOf, type Said } from "../../support/log-builder.ts";
import { diagnosed } from "../../support/rule-tester.ts";

const called = (seconds: number, address: string): Said => [
  seconds,
  `Cannot open channel to 1 at election address zk-0.zk-hs/${address}:3888`,
  "java.net.SocketTimeoutException: connect timed out",
];
const listens = (address: string): Said[] => [
  [0, `1 is accepting connections now, my election bind port: ${address}:3888`],
  [0.1, "New election. My id = 1, proposed zxid=0x0"],
  ...[10, 20, 40].map((at): Said => [at, "Notification time out: 20000 ms"]),
];

async function findings(bound: string) {
  const others = [2, 3].map((sid) => [`zk${sid}.log`, logOf(sid, called(1, "10.2.1.8"), called(35, "10.2.1.8"))]);
  return (await diagnosed({ "zk1.log": logOf(1, ...listens(bound)), ...Object.fromEntries(others) })).findings;
}

test("a changed address is the only finding if servers still connect to the old one", async () => {
  expect(await findings("zk-0.zk-hs/10.2.1.44")).toMatchObject([
    { kind: "unreachable", sids: [2, 3], peers: [1], movedTo: "zk-0.zk-hs/10.2.1.44:3888" },
  ]);
});

test.each([
  "zk-0.zk-hs/10.2.1.8",
  "0.0.0.0/0.0.0.0",
])("an address does not count as changed if the server listens at %s", async (bound) => {
  expect((await findings(bound))[0]).toMatchObject({ kind: "unreachable", movedTo: null });
});

test("a changed address is reported together with the servers that do not connect back", async () => {
  const drops = [0.2, 10, 40].map(
    (at): Said => [at, "Have smaller server identifier, so dropping the connection: (myId:1 --> sid:2)"],
  );
  const own = [...listens("zk-0.zk-hs/10.2.1.44"), ...drops].sort(([a], [b]) => a - b);
  const others = { "zk3.log": logOf(3, called(1, "10.2.1.8"), called(35, "10.2.1.8")) };
  const { findings: all } = await diagnosed({ "zk1.log": logOf(1, ...own), ...others });
  expect(all).toMatchObject([{ kind: "unreachable", sids: [3], peers: [1], uncalled: { sids: [1], by: [2] } }]);
});
