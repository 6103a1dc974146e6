import { cfg } from "../../support/log-builder.ts";
import { testInputs } from "../../support/near-misses.ts";

const wildcards = (...ports: number[]) =>
  ports.map((port, index) => `server.${index + 1}=0.0.0.0:${port - 1000}:${port}`);

testInputs("no-such-host", [
  ["all servers are on one machine", { "zoo.cfg": cfg([], ...wildcards(3881, 3882, 3883)) }],
  [
    "equal ports need separate machines",
    { "zoo.cfg": cfg([], ...wildcards(3888, 3888, 3888)) },
    { sids: [], ids: [1, 2, 3], self: true, contained: false },
  ],
  [
    "only the own line may have the wildcard",
    { "zoo.cfg": cfg([3], ...wildcards(3881, 3882)), myid: "1" },
    { sids: [1], ids: [2] },
  ],
  ["a single wildcard is the own line", { "zoo.cfg": cfg([2, 3], ...wildcards(3888)) }],
]);
