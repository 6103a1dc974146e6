import { repeatedRefusals, serverLog, terminal } from "../../support/case-inputs.ts";
import { testInputs } from "../../support/near-misses.ts";

const dockerPs = (ports: string) =>
  terminal(
    "[root@zk2 ~]# docker ps",
    "CONTAINER ID   IMAGE           COMMAND   CREATED   STATUS   PORTS   NAMES",
    `0123456789ab   zookeeper:3.9   "/docker-entrypoint"   2 hours ago   Up 2 hours   ${ports}   zookeeper`,
  );
const refused = serverLog(1, ...repeatedRefusals(2));

testInputs("unpublished", [
  [
    "a peer is refused",
    { ...dockerPs("0.0.0.0:2181->2181/tcp, 2888/tcp, 3888/tcp"), ...refused },
    { ports: [2888, 3888], peers: [2] },
  ],
  ["no connection fails", dockerPs("0.0.0.0:2181->2181/tcp, 2888/tcp, 3888/tcp")],
  ["both ports are published", { ...dockerPs("0.0.0.0:2888->2888/tcp, 0.0.0.0:3888->3888/tcp"), ...refused }],
]);
