/**
 * Tests the rules of the naive election one by one: each partition has an ephemeral znode, which all replicas watch.
 * ZooKeeper's recipes ("Leader Election") describe this as causing a herd effect. No Java class implements it; the
 * requests and replies are those of ZooKeeper.java and DataTree.
 */
import { describe, expect, test } from "vitest";
import type { Address, ClusterView } from "../../../src/other-systems/protocol-runner/protocol.ts";
import type { RaceEvent, RaceMessage, RaceOptions, RaceState } from "../../../src/other-systems/znode-race/model.ts";
import { znodeRace } from "../../../src/other-systems/znode-race/protocol.ts";
import type { Reply, Request } from "../../../src/other-systems/zookeeper-clients/model.ts";

import { ActorHarness as AnyOne, threeServers } from "../zookeeper-clients/actor-harness.ts";

class RaceHarness extends AnyOne<RaceState, RaceMessage, RaceEvent, RaceOptions> {
  constructor(address: Address = 2, partitions = 2) {
    super(znodeRace, { partitions, sessionTimeout: 6000 }, address);
  }

  /** Delivers a request from client `from` to the ZooKeeper service. */
  ask(from: number, message: Request): this {
    return this.give({ kind: "message", from, message });
  }

  /** The server's state, followed by the leader of each partition as far as the server knows. */
  get believes() {
    const { state } = znodeRace.status(this.state);
    return [state, ...(this.state.kind === "replica" ? this.state.leaders : [])];
  }
}

const pathOf = (partition: number) => `/partition-${partition}/leader`;
const createRequest = (partition: number, session = 7, data = "2"): Request => {
  return { kind: "create", session, path: pathOf(partition), data, ephemeral: true, sequential: false };
};
const getRequest = (partition: number, session = 7): Request => {
  return { kind: "get", session, path: pathOf(partition), watch: true };
};

const znodeOf = (partition: number, owner: number) => {
  return { path: pathOf(partition), owner, session: owner + 5, data: `${owner}`, version: 0, czxid: 3 };
};
const created = (partition: number): Reply => {
  const path = pathOf(partition);
  return { kind: "created", path, asked: path, znode: znodeOf(partition, 2) };
};
const nodeExistsReply = (partition: number): Reply => {
  const znode = znodeOf(partition, 3);
  return { kind: "failed", request: "create", path: pathOf(partition), reason: "exists", znode };
};
const noNodeReply = (partition: number): Reply => {
  return { kind: "failed", request: "get", path: pathOf(partition), reason: "none", znode: null };
};
const heldBy = (owner: number, partition: number): Reply => {
  return { kind: "znode", path: pathOf(partition), znode: znodeOf(partition, owner) };
};
const deletedNotification = (partition: number): Reply => {
  return { kind: "watch", session: 7, path: pathOf(partition), change: "deleted" };
};

/** Returns server 2 just after it has got session 7 and tried to create the znodes of both partitions. */
const connected = () =>
  new RaceHarness().give({ kind: "start", reason: "start" }).hear({ kind: "connected", session: 7 });
const leader = () => connected().hear(created(1), nodeExistsReply(2), heldBy(2, 1), heldBy(3, 2));
const follower = () => connected().hear(nodeExistsReply(1), created(2), heldBy(3, 1), heldBy(2, 2));

describe("a replica", () => {
  test("tries to create an ephemeral znode for each partition as soon as it has a session", () => {
    const one = connected();
    expect(one.asked).toEqual([createRequest(1), createRequest(2)]);
    expect(one.believes).toEqual(["LOOKING", null, null]);
  });

  test("leads the partition whose znode it created, and watches that znode too", () => {
    const one = connected().hear(created(1));
    expect(one.believes).toEqual(["LEADING", 2, null]);
    expect(one.asked).toEqual([getRequest(1)]);
  });

  test("reads and watches the winner's znode and follows it after losing the race", () => {
    const one = connected().hear(nodeExistsReply(1));
    expect([one.asked, one.believes]).toEqual([[getRequest(1)], ["LOOKING", null, null]]);
    expect(one.hear(heldBy(3, 1)).believes).toEqual(["FOLLOWING", 3, null]);
    expect(one.asked).toEqual([]);
  });

  test("tries again if the winner's znode is deleted before it can be read", () => {
    expect(connected().hear(nodeExistsReply(1), noNodeReply(1)).asked).toEqual([createRequest(1)]);
  });

  test("tries again as soon as its watch fires", () => {
    for (const [one, other] of [
      [leader(), 3],
      [follower(), 2],
    ] as const) {
      expect(one.hear(deletedNotification(1)).asked).toEqual([createRequest(1)]);
      expect(one.believes).toEqual(["LOOKING", null, other]);
    }
  });

  test("races for each partition separately, and reports the first partition's role as its state", () => {
    expect(leader().believes).toEqual(["LEADING", 2, 3]);
    expect(follower().believes).toEqual(["FOLLOWING", 3, 2]);
    expect(znodeRace.status(follower().state)).toEqual({ state: "FOLLOWING", leader: 3, leads: 1 });
    const one = follower().hear(deletedNotification(2));
    expect([one.asked, one.believes]).toEqual([[createRequest(2)], ["FOLLOWING", 3, null]]);
    expect(one.effects.filter((effect) => effect.kind === "event" && effect.event.type === "state")).toEqual([]);
  });

  test("keeps its role while cut off, even if its session may have expired", () => {
    const one = leader().give({ kind: "timer", name: "silent" });
    expect([one.asked, one.believes]).toEqual([[], ["LEADING", 2, 3]]);
    expect(one.hear({ kind: "pong" }).asked).toEqual([]);
    expect(one.believes).toEqual(["LEADING", 2, 3]);
  });

  test("forgets all leaders when its session expires, and races for every partition in the next session", () => {
    const one = leader().hear({ kind: "expired", session: 7 });
    expect([one.asked, one.believes]).toEqual([[], ["LOOKING", null, null]]);
    expect(one.hear({ kind: "connected", session: 9 }).asked).toEqual([createRequest(1, 9), createRequest(2, 9)]);
  });

  test("forgets everything in a crash, and races for every partition in a new session", () => {
    const one = leader();
    one.state = znodeRace.crash(one.state);
    expect(one.believes).toEqual(["DOWN", null, null]);
    one.give({ kind: "start", reason: "restart" });
    expect([one.asked, one.believes]).toEqual([[], ["LOOKING", null, null]]);
    // A watch notification from the session before the crash is ignored.
    expect(one.hear(deletedNotification(1)).asked).toEqual([]);
    expect(one.hear({ kind: "connected", session: 9 }).asked).toEqual([createRequest(1, 9), createRequest(2, 9)]);
  });
});

/**
 * Returns a server, or the ZooKeeper service, in a cluster where server 2 leads both partitions. Each server's session
 * id equals its sid.
 */
const withInitialLeader = (address: Address) =>
  new RaceHarness(address).give({ kind: "initial-leader", leader: 2, up: [1, 2, 3] });

describe("the service", () => {
  test("grants the znode only to the first request", () => {
    const service = new RaceHarness("zookeeper");
    for (const sid of [1, 2]) service.ask(sid, { kind: "connect", timeoutMs: 6000 });
    expect(service.ask(2, createRequest(1, 2)).sent).toMatchObject([{ to: 2, message: { kind: "created" } }]);
    expect(service.ask(1, createRequest(1, 1, "1")).sent).toMatchObject([
      { to: 1, message: { kind: "failed", reason: "exists", znode: { owner: 2 } } },
    ]);
  });

  test("keeps a leader's znodes until its session ends, and then wakes all other replicas for each znode", () => {
    const service = withInitialLeader("zookeeper").give({ kind: "disconnected", from: 2 });
    expect(service.sent).toEqual([]);
    expect(service.ask(1, createRequest(1, 1, "1")).sent).toMatchObject([{ to: 1, message: { reason: "exists" } }]);
    service.give({ kind: "timer", name: "session-2" });
    // Check each partition separately, because DataTree.killSession deletes the znodes in no defined order.
    const woken = (partition: number) =>
      service.sent.flatMap(({ to, message }) =>
        message.kind === "watch" && message.path === pathOf(partition) ? [to] : [],
      );
    expect([woken(1), woken(2), service.sent.length]).toEqual([[1, 3], [1, 3], 4]);
  });

  test("reports its number of watches before each step: one per replica of each partition", () => {
    expect(withInitialLeader("zookeeper").give({ kind: "release" }).effects).toEqual([
      { kind: "event", event: { type: "holds", watches: 6 } },
    ]);
  });
});

describe("with an initial leader", () => {
  const view = (change: Partial<ClusterView<RaceState>> = {}): ClusterView<RaceState> => ({
    states: new Map(([1, 2, 3, "zookeeper"] as const).map((address) => [address, withInitialLeader(address).state])),
    running: () => true,
    reachable: () => true,
    ...change,
  });
  const outcome = (change: Partial<ClusterView<RaceState>>) =>
    znodeRace.outcome(view(change), threeServers({ partitions: 2, sessionTimeout: 6000 }));

  test("all replicas see that server as the leader of all partitions", () => {
    expect([1, 2, 3].map((sid) => withInitialLeader(sid).believes)).toEqual([
      ["FOLLOWING", 2, 2],
      ["LEADING", 2, 2],
      ["FOLLOWING", 2, 2],
    ]);
  });

  test("a server counts as leader only if it owns the first partition's znode, knows this and reaches ZooKeeper; every connected server is eligible", () => {
    expect(outcome({})).toEqual({ leader: 2, eligible: [1, 2, 3], watches: 6 });
    expect(outcome({ running: (sid) => sid !== 2 })).toMatchObject({ leader: null, eligible: [1, 3] });
    // Server 2 cannot reach ZooKeeper. It still believes that it leads, but does not count as leader, because its
    // session will end soon.
    expect(outcome({ reachable: (a) => a !== 2 })).toMatchObject({ leader: null, eligible: [1, 3] });
    const { states } = view();
    const expired = withInitialLeader("zookeeper").give({ kind: "timer", name: "session-2" }).state;
    expect(outcome({ states: new Map(states).set("zookeeper", expired) }).leader).toBeNull();
    const without = (partition: number) => {
      const request: Request = { kind: "delete", session: 2, path: pathOf(partition) };
      return new Map(states).set("zookeeper", withInitialLeader("zookeeper").ask(2, request).state);
    };
    expect([1, 2].map((partition) => outcome({ states: without(partition) }).leader)).toEqual([null, 2]);
    const reported = withInitialLeader(2).hear({ kind: "expired", session: 2 }).state;
    expect(outcome({ states: new Map(states).set(2, reported) }).leader).toBeNull();
  });
});
