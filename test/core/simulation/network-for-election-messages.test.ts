/**
 * Tests election connections: each keeps one unsent notification per destination, repeats the last one when it is
 * re-established, and never reorders.
 */
import { describe, expect, test } from "vitest";
import type { Notification } from "../../../src/core/election/vote.ts";
import { Network } from "../../../src/core/simulation/election-network.ts";
import { runScenario } from "./run-scenario.ts";

const steady = { latency: { min: 1, max: 1 }, loss: 0, seed: 1 };

function notification(from: number, leader: number): Notification {
  return { from, vote: { leader, zxid: 0n, peerEpoch: 0 }, electionEpoch: 1, state: "LOOKING", round: 1 };
}

/** Returns a network of three voters and an observer, of which the first `up` servers are running. */
function networkOf(up: number, conditions = steady): Network {
  const network = new Network([1, 2, 3, 4], [0, 1, 2], conditions, null);
  for (let server = 0; server < up; server++) network.open(server);
  return network;
}

/**
 * Sends all waiting notifications and returns everything that arrives. `0>1:9` means that server 1 received server 0's
 * vote for 9.
 */
function exchange(network: Network, now = 0): string[] {
  network.flush(now, undefined);
  const heard: string[] = [];
  while (network.nextArrival() < Number.POSITIVE_INFINITY) {
    for (const { from, to, notification } of network.arrivals()) {
      for (const server of to) heard.push(`${from}>${server}:${notification.vote.leader}`);
    }
  }
  return heard;
}

describe("one unsent notification per destination", () => {
  test("a broadcast replaces the unsent notification for every voter", () => {
    const network = networkOf(4);
    network.queue(0, 1, notification(0, 7));
    network.broadcast(0, notification(0, 8));
    network.broadcast(0, notification(0, 9));
    expect(exchange(network)).toEqual(["0>1:9", "0>2:9"]);
  });

  test("a reply replaces only the unsent notification for its destination", () => {
    const network = networkOf(4);
    network.queue(0, 3, notification(0, 6));
    network.broadcast(0, notification(0, 8));
    network.queue(0, 2, notification(0, 9));
    expect(exchange(network)).toEqual(["0>2:9", "0>1:8", "0>3:6"]);
  });

  test("without a connection, only the newest notification is kept until there is one", () => {
    const network = networkOf(2);
    network.broadcast(0, notification(0, 8));
    expect(exchange(network)).toEqual(["0>1:8"]);
    network.broadcast(0, notification(0, 9));
    expect(exchange(network)).toEqual(["0>1:9"]);
    network.open(2);
    expect(exchange(network)).toEqual(["0>2:9"]);
  });
});

test("haveDelivered is true unless a notification is waiting for every other voter", () => {
  const network = networkOf(1);
  expect(network.haveDelivered(0)).toBe(true);
  network.broadcast(0, notification(0, 8));
  network.flush(0, undefined);
  expect(network.haveDelivered(0)).toBe(false);
  network.open(2);
  network.flush(0, undefined);
  expect(network.haveDelivered(0)).toBe(true);
  expect(new Network([1], [0], steady, null).haveDelivered(0)).toBe(false);
});

describe("a new connection resends the last notification", () => {
  test("a server resends after the receiver's crash, but not after its own", () => {
    const network = networkOf(2);
    network.broadcast(0, notification(0, 8));
    network.broadcast(1, notification(1, 9));
    exchange(network);
    network.close(1);
    network.open(1);
    expect(exchange(network)).toEqual(["0>1:8"]);
  });

  test("after a partition, both directions resend, but unbroken connections do not", () => {
    const network = networkOf(3);
    for (const server of [0, 1, 2]) network.broadcast(server, notification(server, server));
    exchange(network);
    network.partition([new Set([0, 1]), new Set([2])]);
    expect(exchange(network)).toEqual([]);
    network.heal();
    expect(exchange(network).sort()).toEqual(["0>2:0", "1>2:1", "2>0:2", "2>1:2"]);
  });

  test.each<[string, number[], number[], string[]]>([
    ["only the first lists the other", [0, 1], [1, 2], ["0>1:8", "1>0:9"]],
    ["neither lists the other", [0, 2], [1, 2], []],
  ])("after a partition, two voters reconnect unless nobody calls: %s", (_, first, second, resent) => {
    const network = networkOf(2);
    network.setVoters(0, first);
    network.setVoters(1, second);
    network.queue(0, 1, notification(0, 8));
    network.queue(1, 0, notification(1, 9));
    exchange(network);
    network.partition([new Set([0]), new Set([1])]);
    network.heal();
    expect(exchange(network)).toEqual(resent);
  });

  test("a paused server resends only when it resumes", () => {
    const network = networkOf(2);
    network.broadcast(0, notification(0, 8));
    exchange(network);
    network.pause(0);
    network.open(2);
    expect(exchange(network)).toEqual([]);
    expect(network.hasUnsent).toBe(false);
    network.resume(0);
    expect(network.hasUnsent).toBe(true);
    expect(exchange(network)).toEqual(["0>2:8"]);
  });

  test("a resend does not replace a newer notification that a paused server has queued", () => {
    const network = networkOf(3);
    network.broadcast(0, notification(0, 8));
    exchange(network);
    network.close(2);
    network.pause(0);
    network.broadcast(0, notification(0, 9));
    network.open(2);
    network.resume(0);
    expect(exchange(network)).toEqual(["0>1:9", "0>2:9"]);
  });
});

describe("notifications in flight", () => {
  test("a notification is lost if its sender or receiver crashes, or a partition separates them", () => {
    for (const cut of [
      (network: Network) => network.close(0),
      (network: Network) => network.close(1),
      (network: Network) => network.partition([new Set([0, 2]), new Set([1])]),
    ]) {
      const network = networkOf(3);
      network.broadcast(0, notification(0, 8));
      network.queue(2, 1, notification(2, 9));
      network.flush(0, undefined);
      cut(network);
      expect(exchange(network)).not.toContain("0>1:8");
    }
  });

  test("a notification takes from min to max ms and never overtakes another on its connection", () => {
    const network = networkOf(3, { latency: { min: 5, max: 60 }, loss: 0, seed: 3 });
    for (let vote = 0; vote < 200; vote++) {
      network.broadcast(0, notification(0, vote));
      network.flush(vote, undefined);
    }
    const last = [0, -1, -1];
    const delays = new Set<number>();
    while (network.nextArrival() < Number.POSITIVE_INFINITY) {
      const now = network.nextArrival();
      for (const { to, notification } of network.arrivals()) {
        const vote = notification.vote.leader ?? -1;
        for (const server of to) {
          expect(vote).toBe((last[server] ?? 0) + 1);
          last[server] = vote;
          delays.add(now - vote);
        }
      }
    }
    expect(last).toEqual([0, 199, 199]);
    expect(Math.min(...delays)).toBeGreaterThanOrEqual(5);
    expect(Math.max(...delays)).toBeLessThanOrEqual(60);
    expect(delays.size).toBeGreaterThan(20);
  });

  test("notifications are lost at the configured rate", () => {
    const network = networkOf(2, { ...steady, loss: 0.25, seed: 5 });
    let arrived = 0;
    for (let vote = 0; vote < 2000; vote++) {
      network.queue(0, 1, notification(0, vote));
      arrived += exchange(network).length;
    }
    expect(arrived).toBeGreaterThan(1400);
    expect(arrived).toBeLessThan(1600);
  });
});

test("a server that starts late first receives the old votes of the decided servers, then their replies", async () => {
  const reported = await runScenario({ servers: 3, steps: [{ start: [1] }, { start: [2] }, { start: [3] }] });
  const heard = reported.of("receive", ({ sid, from }) => sid === 3 && from !== 3);
  expect(heard.map(({ from, state, vote }) => `${from} ${state} ${vote.leader} ${vote.peerEpoch}`)).toEqual([
    "1 LOOKING 2 0",
    "2 LOOKING 2 0",
    "1 FOLLOWING 2 1",
    "2 LEADING 2 1",
  ]);
});

test("a lone server's vote reaches the next server as soon as that one starts", async () => {
  const reported = await runScenario({ servers: 3, steps: [{ start: [1] }, { start: [2] }] });
  const [first] = reported.of("receive", ({ sid, from }) => sid === 2 && from === 1);
  expect(first).toMatchObject({ t: reported.began(1) + 1, vote: { leader: 1 } });
});

test("nothing is due to arrive once the only notification in flight is lost with its receiver", () => {
  const network = networkOf(2);
  network.broadcast(0, notification(0, 8));
  network.flush(0, undefined);
  expect(network.nextArrival()).toBe(1);
  network.close(1);
  expect(network.nextArrival()).toBe(Number.POSITIVE_INFINITY);
});

test("a new network has nothing to send, and knows only its own servers", () => {
  const network = networkOf(0);
  expect(network.hasUnsent).toBe(false);
  expect(() => network.haveDelivered(4)).toThrow("no server at index 4");
});
