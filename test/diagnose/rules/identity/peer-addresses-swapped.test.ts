/** Tests a server that has two peers' addresses swapped. With no zoo.cfg, the peers' bind addresses reveal it. */
import { expect, test } from "vitest";
import { findingsOf, heard, logOf, type Said } from "../../support/log-builder.ts";

const listens = (sid: number, place = `/10.0.0.${sid}:3888`): Said => [0, `My election bind port: ${place}`];
const calls = (seconds: number, to: number, place: string): Said => [
  seconds,
  `Cannot open channel to ${to} at election address ${place}`,
  "java.net.ConnectException: Connection refused",
];
const exchanged = [calls(1, 2, "/10.0.0.3:3888"), calls(2, 3, "/10.0.0.2:3888")];
const looks = (sid: number): Said[] => [
  [1, "LOOKING"],
  [1, `New election. My id = ${sid}, proposed zxid=0x0`],
  heard(1.1, sid),
  ...[6, 12, 25, 50].map((at): Said => [at, `Notification time out: ${at * 1000}`]),
];

const one = logOf(1, listens(1), ...exchanged, [4, "LOOKING"], heard(4.1, 2), [5, "FOLLOWING"]);
const others = { "zk2.log": logOf(2, listens(2), ...looks(2)), "zk3.log": logOf(3, listens(3), ...looks(3)) };

test("swapped addresses explain the servers that find no leader", async () => {
  expect(await findingsOf({ "zk1.log": one, ...others })).toEqual([
    "error addresses-exchanged [1] zk1.log:2 zk3.log:1 zk1.log:4 zk2.log:1",
  ]);
});

test("the log of one of the two swapped servers is enough", async () => {
  const [first] = await findingsOf({ "zk1.log": one, "zk3.log": others["zk3.log"] });
  expect(first).toBe("error addresses-exchanged [1] zk1.log:2 zk3.log:1");
});

test("one address that is used twice is not reported as a swap", async () => {
  const twice = logOf(1, listens(1), calls(1, 2, "/10.0.0.3:3888"), calls(2, 3, "/10.0.0.3:3888"), ...looks(1));
  expect((await findingsOf({ "zk1.log": twice, "zk3.log": others["zk3.log"] })).join()).not.toContain("exchanged");
});

test("a swap is detected by the ports if the servers share a host", async () => {
  const at = (port: number) => `zk/10.0.0.9:${port}`;
  const files = (...said: readonly Said[]) => ({
    "a.log": logOf(1, listens(1, at(3881)), ...said),
    "b.log": logOf(2, listens(2, at(3882)), ...looks(2)),
    "c.log": logOf(3, listens(3, at(3883)), ...looks(3)),
  });
  const kinds = async (...said: readonly Said[]) => (await findingsOf(files(...said))).join();
  expect(await kinds(calls(1, 2, at(3883)), calls(2, 3, at(3882)))).toContain("addresses-exchanged [1]");
  expect(await kinds(calls(1, 2, at(3882)), calls(2, 3, at(3883)))).not.toContain("addresses-exchanged");
});

test("an address that now belongs to another pod is not reported as a swap", async () => {
  const pod = (sid: number, number: number) => `zk-${sid}.zk/10.0.0.${number}:3888`;
  const files = {
    "a.log": logOf(1, listens(1, pod(1, 1)), calls(1, 2, pod(2, 3)), calls(1, 3, pod(3, 2)), ...looks(1)),
    "b.log": logOf(2, listens(2, pod(2, 2)), ...looks(2)),
    "c.log": logOf(3, listens(3, pod(3, 3)), ...looks(3)),
  };
  expect((await findingsOf(files)).join()).not.toContain("addresses-exchanged");
});
