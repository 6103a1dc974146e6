import { expect, test } from "vitest";
import { parseLine } from "../../../../src/real-ensembles/logs/layout/known-layouts.ts";

const thread = "QuorumPeer[myid=2]/0.0.0.0:2181";

test.each([
  `[myid:] - INFO  [${thread}:QuorumPeer@1455] - LOOKING`,
  `[${thread}] INFO o.a.z.s.q.QuorumPeer - LOOKING`,
  `INFO [${thread}] QuorumPeer: LOOKING`,
  `INFO LOOKING (org.apache.zookeeper.server.quorum.QuorumPeer) [${thread}]`,
])("the thread shows the server's id, wherever the layout puts it: %s", (text) => {
  expect(parseLine(`2024-03-01 10:00:00,000 ${text}`)).toMatchObject({
    thread,
    myid: 2,
    message: "LOOKING",
    certain: true,
  });
});
