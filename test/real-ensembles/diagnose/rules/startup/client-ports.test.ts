import { cfg } from "../../support/log-builder.ts";
import { testInputs } from "../../support/near-misses.ts";

const portless = (...lines: string[]) => cfg([], ...lines).replace("clientPort=2181\n", "");
const lines = (suffixOfLast: string) => ["server.1=zk1:2888:3888", `server.2=zk2:2888:3888${suffixOfLast}`];
const dynamic = { "zoo.cfg": portless("dynamicConfigFile=/conf/zoo.cfg.dynamic") };

testInputs("no-client-port", [
  ["no line has a port", { "zoo.cfg": portless(...lines("")) }, { evidence: ["zoo.cfg:5"] }],
  ["one line has a port", { "zoo.cfg": portless(...lines(";2181")) }],
  ["there is a secure port", { "zoo.cfg": portless(...lines(""), "secureClientPort=2281") }],
  ["one line has only a secure port", { "zoo.cfg": portless(...lines(";;2281")) }],
  ["the dynamic file is unknown", dynamic],
  ["the dynamic file has a port", { ...dynamic, "zoo.cfg.dynamic": lines(";2181").join("\n") }],
  ["the dynamic file has none", { ...dynamic, "zoo.cfg.dynamic": lines("").join("\n") }, { severity: "error" }],
]);
