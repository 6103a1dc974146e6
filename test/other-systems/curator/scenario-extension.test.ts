/** Tests the validation and the defaults of Curator's scenario options and commands. */

import { expect, test } from "vitest";
import { readScenario, resolveProtocolOptions } from "../../../src/wiring/protocols/parse-scenario.ts";

test("a close command for an unknown server is rejected", async () => {
  const text = JSON.stringify({ servers: 3, protocol: "curator", leader: 1, steps: [{ command: { close: [2, 7] } }] });
  await expect(readScenario(text, "c.json")).rejects.toThrow(
    "c.json:1:78: steps[0].command.close[1]: no server 7; servers are 1 to 3",
  );
});

/**
 * Curator asks for 60 s (CuratorFrameworkFactory.DEFAULT_SESSION_TIMEOUT_MS), but a server grants at most 20 ticks of 2
 * s (ZooKeeperServer.getMaxSessionTimeout).
 */
test("the default session timeout is what a ZooKeeper server grants for Curator's default request", async () => {
  const cluster = await readScenario(JSON.stringify({ servers: 3, protocol: "curator" }), "c.json");
  expect(resolveProtocolOptions(cluster)).toMatchObject({ sessionTimeout: Math.min(60_000, 20 * 2000) });
});
