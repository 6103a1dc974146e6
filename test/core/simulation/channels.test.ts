/** Tests the parts that both simulated networks share, and the connection between a leader and a learner. */
import { describe, expect, test, vi } from "vitest";
import { defaultNetwork } from "../../../src/core/scenario/model/defaults.ts";
import { EventQueue } from "../../../src/core/simulation/event-queue.ts";
import { QuorumNetwork } from "../../../src/core/simulation/quorum-network.ts";
import { Channels } from "../../../src/core/simulation/tcp-channel.ts";
import type { Packet } from "../../../src/core/zab/packets.ts";
import { z } from "../trace/zab-events.ts";
import { logOf } from "../zab/builders.ts";
import { runningNode } from "./nodes.ts";

test("an event queue returns its items by time, and those of one time in the order of their arrival", () => {
  const queue = new EventQueue<string>();
  for (const item of ["5a", "0a", "9a", "5b", "7x", "5x", "2a"]) queue.add(Number.parseInt(item, 10), item);
  queue.replace((item) => (item.endsWith("x") ? undefined : item));
  const taken = Array.from({ length: 5 }, () => `${queue.next()}: ${queue.take()}`);
  expect(taken).toEqual(["0: 0a", "2: 2a", "5: 5a,5b", "9: 9a", "Infinity: "]);
});

describe("a channel", () => {
  /** `draws` are the next random numbers. */
  function channelsOf(min: number, max: number, loss: number, ...draws: number[]) {
    const random = vi.fn(() => draws.shift() ?? expect.fail("one random number too many was drawn"));
    return new Channels<number>({ latency: { min, max }, loss }, random);
  }

  test("draws no random number without a latency range or loss, so it leaves the draws of other links alone", () => {
    expect(channelsOf(5, 5, 0).between(1, 2).arrivalTimeOverTcp(10, true)).toBe(15);
  });

  test.each([
    [0, 5],
    [0.999, 8],
  ])("with a latency of 5 to 8 ms turns the random number %d into %i ms", (draw, ms) => {
    expect(channelsOf(5, 8, 0, draw).between(1, 2).arrival(0)).toBe(ms);
  });

  test("holds a message back behind an earlier one of the same link only", () => {
    const channels = channelsOf(1, 100, 0, 0.995, 0, 0, 0);
    const links = [channels.between(1, 2), channels.between(1, 2), channels.between(1, 3), channels.between(2, 1)];
    expect(links.map((channel) => channel.arrival(0))).toEqual([100, 100, 1, 1]);
  });

  test("retransmits a lost packet after 200 ms, which delays no other link", () => {
    const channels = channelsOf(1, 1, 0.5, 0.4, 0.4, 0.5, 0.5);
    expect(channels.between(1, 2).arrivalTimeOverTcp(0, true)).toBe(401);
    expect(channels.between(1, 3).arrivalTimeOverTcp(0, true)).toBe(1);
  });

  test("is shared by all links, unless they have their own conditions", () => {
    const same = channelsOf(1, 1, 0);
    expect(same.between(1, 2)).toBe(same.between(2, 1));
    const conditionsOf = (from: number) => ({ latency: { min: from, max: from }, loss: 0 });
    const own = new Channels<number>(defaultNetwork, () => 0, conditionsOf);
    expect([7, 3].map((from) => own.between(from, 1).arrival(0))).toEqual([7, 3]);
  });

  test("loses a packet that is not retransmitted, and every packet at a loss of 100%", () => {
    expect(channelsOf(1, 1, 0.5, 0.4).between(1, 2).arrivalTimeOverTcp(0, false)).toBeUndefined();
    expect(channelsOf(1, 1, 1).between(1, 2).arrivalTimeOverTcp(0, true)).toBeUndefined();
  });
});

describe("the connection between a leader and a learner", () => {
  const [leader, learner] = [runningNode(3), runningNode(1)];
  const upToDate = { kind: "UPTODATE" } as const;

  function connect(loss = 0) {
    const network = new QuorumNetwork({ ...defaultNetwork, loss }, () => false);
    const link = network.open(leader, learner);
    const send = (packet: Packet, to = learner) => network.send(0, link, to, packet);
    const receive = () => network.arrivals().map(({ packet }) => packet);
    return { network, link, send, receive };
  }

  test.each<[string, Packet, boolean]>([
    ["the proposal of that write", { kind: "PROPOSAL", log: logOf("2:4-2:5") }, true],
    ["an earlier proposal", { kind: "PROPOSAL", log: logOf("2:4") }, false],
    ["a later INFORM", { kind: "INFORM", log: logOf("2:6") }, true],
    ["its commit", { kind: "COMMIT", zxid: z("2:5") }, true],
    ["its ACK", { kind: "ACK", zxid: z("2:5") }, true],
    ["the ACK for the next epoch", { kind: "ACK", zxid: z("3:0") }, false],
    ["a packet without a zxid", upToDate, false],
  ])("holds back only the write 2:5 and the later ones of its epoch: %s", (_, packet, isHeld) => {
    const { network, link, send, receive } = connect();
    network.hold(link, learner, z("2:5"));
    send(packet);
    expect(receive()).toEqual(isHeld ? [] : [packet]);
    send(packet, leader);
    expect(receive()).toEqual([packet]);
  });

  test("keeps later packets behind a held one, and delivers all in order when the hold ends", () => {
    const { network, link, send, receive } = connect();
    const commit = { kind: "COMMIT", zxid: z("2:5") } as const;
    network.hold(link, learner, commit.zxid);
    for (const packet of [commit, upToDate]) send(packet);
    expect(receive()).toEqual([]);
    network.unblock(5);
    expect(network.nextArrival()).toBe(Number.POSITIVE_INFINITY);
    network.hold(link, learner, null);
    network.unblock(7);
    expect([network.nextArrival(), receive()]).toEqual([7, [commit, upToDate]]);
  });

  test("loses the packets in flight when it is closed, and takes no more", () => {
    const { network, link, send, receive } = connect();
    send(upToDate);
    network.close(link);
    expect(receive()).toEqual([]);
    send(upToDate);
    expect(network.nextArrival()).toBe(Number.POSITIVE_INFINITY);
  });

  test("carries nothing at a loss of 100%", () => {
    const { send, receive } = connect(1);
    send(upToDate);
    expect(receive()).toEqual([]);
  });
});
