import {
  configWith,
  leaderEntries,
  repeatedRefusals,
  srvr,
  terminal,
  threeServers,
} from "../../support/case-inputs.ts";
import { cfg, timedOutEntry } from "../../support/log-builder.ts";
import { testInputs } from "../../support/near-misses.ts";
import { logsOf, notServing } from "../../support/small-ensembles.ts";

const hosts = {
  "hosts.txt": "[root@zk1 ~]# cat /etc/hosts\n127.0.0.1 localhost\n127.0.1.1 zk1\n10.0.0.2 zk2\n10.0.0.3 zk3\n",
};
const ownLine = (text = threeServers) => ({ "zoo.cfg": text.replace("zk3:", "127.0.0.1:"), myid: "3" });

testInputs("loopback", [
  ["only /etc/hosts is known", hosts, { severity: "warning", basis: "inferred" }],
  ["no list, but a peer is refused", { ...hosts, ...logsOf({ 2: repeatedRefusals(1) }) }, { severity: "error" }],
  ["no list, and a peer times out", { ...hosts, ...logsOf({ 2: [timedOutEntry(0, 1)] }) }],
  ["no list, but the server does not serve", { ...hosts, ...notServing(1) }, { severity: "error" }],
  ["the server leads", { ...hosts, ...terminal(srvr("zk1", "leader")) }],
  ["the server follows", { ...hosts, ...terminal(srvr("zk1", "follower")) }],
  ["another server follows", { ...hosts, ...terminal(srvr("zk2", "follower")) }, { sids: [1] }],
  ["the server listens on all addresses", { ...hosts, ...configWith("quorumListenOnAllIPs=true") }],
  ["the own line has loopback", ownLine(), { sids: [3], addresses: ["127.0.0.1:3888"] }],
  ["the own line does not count", ownLine(cfg([1, 2, 3], "quorumListenOnAllIPs=true"))],
  ["a peer is on loopback too", ownLine(threeServers.replace("zk2:2888:3888", "127.0.0.1:2889:3889"))],
  ["the highest id serves anyway", { ...ownLine(), ...logsOf({ 3: leaderEntries }) }],
]);
