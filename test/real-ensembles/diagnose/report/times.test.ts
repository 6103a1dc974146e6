import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";

const loadFailure = `2026-01-30 06:11:20,733 [myid:1] - ERROR [main:o.a.z.s.q.QuorumPeer@1210] - Unable to load database on disk
java.io.IOException: The current epoch, 5, is older than the last zxid, 25769803802
`;

test.each([
  ["2026-01-30", "at 06:11:20"],
  ["2026-01-29", "at 2026-01-30 06:11:20"],
])("in a log that begins on %s, a fault of 2026-01-30 is %s", async (day, time) => {
  const firstLine = `${day} 06:00:00,000 [myid:1] - INFO  [main:o.a.z.s.q.QuorumPeerMain@152] - Starting quorum peer, myid=1\n`;
  const { out } = await run(["diagnose", "zk1.log"], { files: { "zk1.log": firstLine + loadFailure } });
  expect(out).toContain(time);
});
