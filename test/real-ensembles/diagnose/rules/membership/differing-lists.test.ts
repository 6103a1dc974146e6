import { threeServers } from "../../support/case-inputs.ts";
import { cfg } from "../../support/log-builder.ts";
import { testInputs } from "../../support/near-misses.ts";

const lists = (...texts: string[]) =>
  Object.fromEntries(
    texts.flatMap((text, index) => [
      [`zk${index + 1}/zoo.cfg`, text],
      [`zk${index + 1}/myid`, `${index + 1}`],
    ]),
  );
const withLine = (line: string) => threeServers.replace("server.3=zk3:2888:3888", line);
const right = "server.3=zk3:2888:3888";
const otherHost = withLine("server.3=old:2888:3888");
const otherPort = withLine("server.3=zk3:2888:3889");
const otherId = withLine("server.4=zk3:2888:3888");

testInputs("members-differ", [
  [
    "a peer has another host",
    lists(threeServers, otherHost, threeServers),
    { sids: [2], right, ports: undefined, evidence: ["zk2/zoo.cfg:8", "zk1/zoo.cfg:8"] },
  ],
  ["the server itself may have moved", lists(threeServers, threeServers, otherHost), { sids: [3], right: undefined }],
  [
    "the server itself has another port",
    lists(threeServers, threeServers, otherPort),
    { sids: [3], right, ports: true },
  ],
  ["one file against one", lists(threeServers, otherHost), { right: undefined }],
  ["three versions", lists(threeServers, otherHost, otherPort), { right: undefined }],
  [
    "a host and a port differ",
    lists(otherHost.replace("zk2:2888", "zk2:2889"), threeServers, threeServers),
    { ids: [2, 3], right: undefined, ports: undefined },
  ],
  ["a variable may be the same host", lists(threeServers, withLine("server.3=$HOST:2888:3888"))],
  [
    "one file has another role",
    lists(threeServers, withLine(`${right}:observer`), threeServers),
    { how: "role", sids: [2] },
  ],
  [
    "one file has another id",
    lists(threeServers, otherId, threeServers),
    {
      how: "id",
      sids: [2],
      right,
      renamed: [{ host: "zk3", id: 4, other: 3 }],
      evidence: ["zk2/zoo.cfg:8", "zk1/zoo.cfg:8"],
    },
  ],
  ["one id against one", lists(threeServers, otherId), { how: "id", right: undefined }],
  [
    "another id on another host",
    lists(threeServers, cfg([1, 2, 4])),
    { how: "missing", ids: [3] },
    { how: "missing", ids: [4] },
  ],
]);
