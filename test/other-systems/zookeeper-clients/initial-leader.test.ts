/**
 * In a scenario with an initial leader, each server last pinged ZooKeeper at a random time before the start. These
 * tests check that the client and the service use the same time for that ping.
 */
import { expect, test } from "vitest";
import { curator } from "../../../src/other-systems/curator/protocol.ts";
import { runProtocol } from "../../../src/other-systems/protocol-runner/run.ts";
import { read } from "../../core/scenario/helpers.ts";
import type { RawEvent } from "./faults.ts";

const cutOff = `
servers: [{ sid: 1, zxid: 0 }, { sid: 2, zxid: 0 }, { sid: 3, zxid: 0 }]
leader: 1
steps: [{ partition: [[1], [2, 3]] }]
`;

test("a partitioned leader gives up before its session expires, by a third of the timeout and up to one tick", async () => {
  const options = { recipe: "LeaderLatch", sessionTimeout: 6000, turnMs: 1000, autoRequeue: true } as const;
  const cluster = await read(cutOff);
  const gaveUp = new Set<number>();
  for (let seed = 1; seed <= 40; seed++) {
    const events: RawEvent[] = [];
    runProtocol(curator, { ...cluster, network: { ...cluster.network, seed } }, options, (event) =>
      events.push(event as unknown as RawEvent),
    );
    const at = (fits: (event: RawEvent) => boolean) => events.find(fits)?.t ?? Number.NaN;
    const stopped = at((event) => event.type === "state" && event["reason"] === "suspended");
    const expired = at((event) => event.type === "session" && event["change"] === "expired");
    // The client gives up after two thirds of the 6000 ms session timeout.
    expect(expired - stopped).toBeGreaterThan(2000);
    expect(expired - stopped).toBeLessThanOrEqual(4000);
    gaveUp.add(stopped);
    // The client pings every 2000 ms, so its last ping was at most that long before the start.
    expect(stopped).toBeGreaterThan(2000);
    expect(stopped).toBeLessThanOrEqual(4000);
  }
  expect(gaveUp.size).toBeGreaterThan(30);
});
