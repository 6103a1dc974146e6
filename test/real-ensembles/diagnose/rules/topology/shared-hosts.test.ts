import { threeServers } from "../../support/case-inputs.ts";
import { cfg } from "../../support/log-builder.ts";
import { testInputs } from "../../support/near-misses.ts";

const local = cfg([], ...[1, 2, 3].map((id) => `server.${id}=localhost:288${id}:388${id}`));
const twoConfigs = (first: string, second: string) => ({ "a/zoo.cfg": first, "b/zoo.cfg": second });
const nextPort = local.replace("2181", "2182");
const myids = { "a/myid": "1", "b/myid": "2" };

testInputs("shared-folder", [
  ["two client ports mean two servers", twoConfigs(local, nextPort), { folder: "/data" }],
  ["a file of an unknown server may be a copy", twoConfigs(local, local)],
  [
    "a final slash makes no difference",
    { ...twoConfigs(local, nextPort.replace("/data", "/data/")), ...myids },
    { sids: [1, 2] },
  ],
  ["relative paths may differ", twoConfigs(local.replace("/data", "data"), nextPort.replace("/data", "data"))],
]);

testInputs("port-collision", [
  [
    "the client port is every election port",
    { "zoo.cfg": threeServers.replace("2181", "3888") },
    { port: 3888, lines: undefined },
  ],
  [
    "the client port is the election port of only one host",
    { "zoo.cfg": threeServers.replace("zk1:2888:3888", "zk1:2888:2181") },
  ],
  [
    "that host is the server's own",
    { "zoo.cfg": threeServers.replace("zk2:2888:3888", "zk2:2888:2181"), myid: "2" },
    { host: "zk2", sids: [2] },
  ],
  ["only the quorum port is shared", { "zoo.cfg": local.replace("2882", "2881") }, { severity: "warning" }],
  ["each line has one port twice", { "zoo.cfg": threeServers.replaceAll("3888", "2888") }, { lines: [1, 2, 3] }],
]);
