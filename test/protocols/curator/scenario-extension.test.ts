/** What a description cannot ask of Curator. */

import { expect, test } from "vitest";
import { readScenario, resolveProtocolOptions } from "../../../src/app/protocols/scenarios.ts";

test("a close command for an unknown server is rejected", async () => {
  const text = JSON.stringify({ servers: 3, protocol: "curator", leader: 1, steps: [{ command: { close: [2, 7] } }] });
  await expect(readScenario(text, "c.json")).rejects.toThrow(
    "c.json:1:78: steps[0].command.close[1]: no server 7; servers are 1 to 3",
  );
});

/** CuratorFrameworkFactory.DEFAULT_SESSION_TIMEOUT_MS is 60 s; ZooKeeperServer.getMaxSessionTimeout, 20 ticks of 2 s. */
test("the default session timeout is what a ZooKeeper server grants for Curator's default request", async () => {
  const cluster = await readScenario(JSON.stringify({ servers: 3, protocol: "curator" }), "c.json");
  expect(resolveProtocolOptions(cluster)).toMatchObject({ sessionTimeout: Math.min(60_000, 20 * 2000) });
});
