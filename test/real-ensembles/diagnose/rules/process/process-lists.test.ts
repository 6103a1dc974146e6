import { srvr, terminal } from "../../support/case-inputs.ts";
import { testInputs } from "../../support/near-misses.ts";

const jps = (host: string, runs = false) => `[root@${host} ~]# jps\n${runs ? "1200 QuorumPeerMain\n" : ""}2481 Jps`;
const besideRunning = (count: number) => ({
  "paste.txt": [jps("edge"), ...["a", "b", "c", "d"].slice(0, count).map((host) => jps(host, true))].join("\n"),
});

testInputs("not-running", [
  ["the host is not listed", terminal(jps("edge"))],
  ["the host serves", terminal(jps("zk2"), srvr("zk2", "follower"))],
  ["one other host runs a server", besideRunning(1), { hosts: ["edge"] }],
  ["three other hosts are a whole ensemble", besideRunning(3)],
  ["four other hosts lack a fifth", besideRunning(4), { hosts: ["edge"] }],
]);
