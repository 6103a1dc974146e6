import { expect, test } from "vitest";
import { configWith, lostLeaderEntry, threeServers } from "../../support/case-inputs.ts";
import { cfg, logOf } from "../../support/log-builder.ts";
import { finding, listed, testVariants, testWording } from "../../support/near-misses.ts";
import { testExplains } from "../../support/test-explains.ts";

const oneVoter = cfg([1], "server.2=zk2:2888:3888:observer", "server.3=zk3:2888");
const secureAddress = "secureClientPortAddress=10.0.0.1";
testExplains(
  "bad-server-line",
  "refused-setting",
  { "zoo.cfg": oneVoter },
  configWith("server.4=zk4:2888", secureAddress),
);

const afterByteOrderMark = (first: string) => ({ "zoo.cfg": `\ufeff${first}\n${cfg([1, 2, 3], secureAddress)}` });
testExplains(
  "misread-key",
  "refused-setting",
  afterByteOrderMark("secureClientPort=2281"),
  afterByteOrderMark("dataLogDir=/log"),
);
const twoServers = (setting: string) => ({ "zoo.cfg": cfg([1, 2], setting) });
testExplains("refused-setting", "tiny-ensemble", twoServers(secureAddress), twoServers("electionAlg=0"));

const shortTickIn = (folder: string) => ({
  [`${folder}/zoo.cfg`]: threeServers.replace("tickTime=2000", "tickTime=150"),
  "zk3/zoo.cfg": threeServers,
  "zk1.log": logOf(1, lostLeaderEntry(0, "java.net.SocketTimeoutException: Read timed out")),
});
for (const folder of ["zk1", "conf"])
  testExplains("ticks-differ", "leader-silent", shortTickIn(folder), shortTickIn("zk2"));

const ticks = finding("ticks-differ", { tickMs: 200, otherTickMs: 4000, timeoutMs: 1000 });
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
