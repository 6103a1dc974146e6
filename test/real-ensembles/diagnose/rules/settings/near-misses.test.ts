import { expect, test } from "vitest";
import { cfg } from "../../support/log-builder.ts";
import { finding, listed, testCause, testVariants, testWording } from "../../support/near-misses.ts";

const refused = finding("refused-setting", {
  problem: "needs",
  key: "secureClientPortAddress",
  other: "secureClientPort",
});
testCause(finding("bad-server-line"), { ...refused, problem: "one-voter" }, { effect: [refused] });
testCause(finding("misread-key", { keys: ["secureClientPort"] }), refused, {
  cause: [{ keys: ["tickTime"] }],
  effect: [{ problem: "client-address" }],
});
testCause(refused, finding("tiny-ensemble"), { cause: [{ severity: "warning" }] });
const ticks = finding("ticks-differ", { tickMs: 200, otherTickMs: 4000, timeoutMs: 1000 });
for (const sids of [[1], []]) testCause({ ...ticks, sids }, finding("leader-silent"), { cause: [{ sids: [2] }] });

testWording({ ...ticks, sids: [], first: null }, ["200 ms on one server"], { sids: [1] });
const twoKeys = { key: "server.1", keys: ["server.1", "server.2"] };
testWording(finding("misread-key", { ...twoKeys, read: "ï»¿server.1" }), ["的写法，例如 server.1"], {
  keys: ["server.1"],
});
testWording(finding("misread-value", { ...twoKeys, want: "port" }), ["这几行的端口"], { keys: ["server.1"] });

test.each([
  [[1, 3, 3], 2],
  [[0, 1, 1], 2],
  [[1, 5, 5], undefined],
  [[1, 3, 3, 3], undefined],
])("an id is suggested for a repeated line only if exactly one fits: %j", async (ids, expected) => {
  const lines = ids.map((id, index) => `server.${id}=host${index}:2888:3888`);
  expect((await listed("id-twice", { "zoo.cfg": cfg([], ...lines) })).map(({ free }) => free)).toEqual([expected]);
});

testVariants(finding("ticks-differ", { tickMs: 200, otherTickMs: 2000, timeoutMs: 1000 }), { severity: "note" });
testVariants(finding("misread-value"), { want: "port" });
