/**
 * Tests Curator's rules one by one, as implemented by LeaderLatch and LeaderSelector in Curator 5.9. The selector is
 * used with InterProcessMutex (LockInternals) and LeaderSelectorListenerAdapter.
 */
import { describe, expect, test } from "vitest";
import type { CuratorMessage } from "../../../src/other-systems/curator/contender.ts";
import type { CuratorEvent, CuratorOptions } from "../../../src/other-systems/curator/model.ts";
import type { CuratorState } from "../../../src/other-systems/curator/protocol.ts";
import { curator } from "../../../src/other-systems/curator/protocol.ts";
import type { Address, ClusterView } from "../../../src/other-systems/protocol-runner/protocol.ts";
import type { Reply, Request } from "../../../src/other-systems/zookeeper-clients/model.ts";

import { ActorHarness as AnyOne, threeServers } from "../zookeeper-clients/actor-harness.ts";

const latch: CuratorOptions = { recipe: "LeaderLatch", sessionTimeout: 6000, turnMs: 1000, autoRequeue: true };
const selector: CuratorOptions = { ...latch, recipe: "LeaderSelector" };
const selectorWithoutRequeue: CuratorOptions = { ...selector, autoRequeue: false };

class CuratorHarness extends AnyOne<CuratorState, CuratorMessage, CuratorEvent, CuratorOptions> {
  constructor(options: CuratorOptions, address: Address = 2) {
    super(curator, options, address);
  }

  timer(name: "turn" | "silent"): this {
    return this.give({ kind: "timer", name });
  }

  close(...sids: number[]): this {
    return this.give({ kind: "command", name: "close", argument: sids });
  }

  get role() {
    return curator.status(this.state).state;
  }

  /** The changes to the server's turn as leader that its last input caused, such as "begins" or "ends". */
  get turns(): string[] {
    return this.effects.flatMap((effect) =>
      effect.kind === "event" && effect.event.type === "turn" ? [effect.event.change] : [],
    );
  }
}

const prefix = ({ recipe }: CuratorOptions) => (recipe === "LeaderLatch" ? "/latch/latch-" : "/selector/lock-");
const nameOf = (options: CuratorOptions, counter: number) =>
  `${options.recipe === "LeaderLatch" ? "latch-" : "lock-"}000000000${counter}`;
const pathOf = (options: CuratorOptions, counter: number) => `${prefix(options)}000000000${counter}`;

const createRequest = (options: CuratorOptions, session: number): Request => {
  return { kind: "create", session, path: prefix(options), data: "2", ephemeral: true, sequential: true };
};
const childrenRequest = (options: CuratorOptions): Request => {
  const path = options.recipe === "LeaderLatch" ? "/latch" : "/selector";
  return { kind: "children", session: 7, path, watch: false };
};
const deleteRequest = (options: CuratorOptions, counter: number): Request => {
  return { kind: "delete", session: 7, path: pathOf(options, counter) };
};

const createdReply = (options: CuratorOptions, counter: number): Reply => {
  const path = pathOf(options, counter);
  const znode = { path, owner: 2, session: 7, data: "2", version: 0, czxid: counter };
  return { kind: "created", path, asked: prefix(options), znode };
};
const childrenReply = (options: CuratorOptions, ...counters: number[]): Reply => {
  const path = options.recipe === "LeaderLatch" ? "/latch" : "/selector";
  return { kind: "names", path, names: counters.map((counter) => nameOf(options, counter)) };
};
/** Builds ZooKeeper's reply to getData for the preceding znode in the queue, which server 3 owns. */
const znodeReply = (options: CuratorOptions, counter: number): Reply => {
  const path = pathOf(options, counter);
  return { kind: "znode", path, znode: { path, owner: 3, session: 8, data: "3", version: 0, czxid: counter } };
};
const deletedNotification = (options: CuratorOptions, counter: number): Reply => {
  return { kind: "watch", session: 7, path: pathOf(options, counter), change: "deleted" };
};

/** Returns server 2 just after it has got session 7 and asked to create its znode. */
const connected = (options: CuratorOptions) =>
  new CuratorHarness(options).give({ kind: "start", reason: "start" }).hear({ kind: "connected", session: 7 });
/** Returns server 2 after its znode was created with the number 3. It has asked for the list of queued znodes. */
const queued = (options: CuratorOptions) => connected(options).hear(createdReply(options, 3));
/** Returns server 2 as the first in the queue, and so the leader. */
const leader = (options: CuratorOptions) => queued(options).hear(childrenReply(options, 3, 5));
/** Returns server 2 as the second in the queue, behind server 3, whose znode has the number 1. */
const follower = (options: CuratorOptions) =>
  queued(options)
    .hear(childrenReply(options, 1, 3))
    .hear(znodeReply(options, 1));
const suspend = (one: CuratorHarness) => one.timer("silent");
const reconnect = (one: CuratorHarness) => one.timer("reconnect").hear({ kind: "pong" });

const recipes: [string, CuratorOptions][] = [
  ["a latch", latch],
  ["a selector", selector],
];

describe.each(recipes)("%s in the queue", (_, options) => {
  test("creates an ephemeral sequential znode (LeaderLatch.reset, LockInternalsDriver.createsTheLock)", () => {
    expect(connected(options).asked).toEqual([createRequest(options, 7)]);
  });

  test("lists the queue without setting a watch (LeaderLatch.getChildren, LockInternals.internalLockLoop)", () => {
    const one = queued(options);
    expect(one.asked).toEqual([childrenRequest(options)]);
    expect(one.role).toBe("LOOKING");
  });

  test("leads if it has the lowest number, whatever the order of the listing (checkLeadership, getsTheLock)", () => {
    expect(queued(options).hear(childrenReply(options, 5, 3, 4)).role).toBe("LEADING");
    expect(queued(options).hear(childrenReply(options, 5, 2, 3)).role).toBe("LOOKING");
  });

  test("watches only the znode just before its own (checkLeadership, internalLockLoop)", () => {
    const one = queued(options).hear(childrenReply(options, 5, 2, 3, 1));
    expect(one.asked).toEqual([{ kind: "get", session: 7, path: pathOf(options, 2), watch: true }]);
    one.hear(znodeReply(options, 2));
    expect(curator.status(one.state)).toEqual({ state: "FOLLOWING", leader: null, behind: 3 });
  });

  test("lists the queue again if the preceding znode is already gone: NoNode (checkLeadership, internalLockLoop)", () => {
    const one = queued(options).hear(childrenReply(options, 1, 3));
    one.hear({ kind: "failed", request: "get", path: pathOf(options, 1), reason: "none", znode: null });
    expect(one.asked).toEqual([childrenRequest(options)]);
  });

  test("lists the queue again when the preceding znode is deleted, and leads only if it is now first", () => {
    const one = follower(options).hear(deletedNotification(options, 1));
    expect([one.asked, one.role]).toEqual([[childrenRequest(options)], "FOLLOWING"]);
    const behindAnother = follower(options).hear(childrenReply(options, 2, 3));
    expect(behindAnother.asked).toMatchObject([{ kind: "get", path: pathOf(options, 2), watch: true }]);
    expect(one.hear(childrenReply(options, 3, 4)).role).toBe("LEADING");
  });

  test("ignores the deletion of other znodes", () => {
    expect(follower(options).hear(deletedNotification(options, 2)).asked).toEqual([]);
  });

  test("stops leading on SUSPENDED, before it knows whether its session is alive (StandardConnectionStateErrorPolicy)", () => {
    const one = suspend(leader(options));
    expect([one.role, one.asked]).toEqual(["LOOKING", []]);
  });

  test("creates a new znode in a new session, because the old znode was deleted (LOST)", () => {
    const one = suspend(leader(options)).timer("reconnect").hear({ kind: "expired", session: 7 });
    expect([one.role, one.asked]).toEqual(["LOOKING", []]);
    expect(one.hear({ kind: "connected", session: 9 }).asked).toEqual([createRequest(options, 9)]);
    // Closing deletes nothing, because the new znode has not been created yet.
    expect(one.close(2).asked).toEqual([]);
  });

  test("stops leading and waiting when it learns that its session has expired (LOST)", () => {
    for (const one of [leader(options), follower(options)]) {
      one.hear({ kind: "expired", session: 7 });
      expect(curator.status(one.state)).toEqual({ state: "LOOKING", leader: null, behind: null });
    }
  });

  test("stops leading, deletes its znode and does not requeue when closed (LeaderLatch.close, LeaderSelector.close)", () => {
    const one = leader(options).close(1, 2);
    expect([one.role, one.asked]).toEqual(["OBSERVING", [deleteRequest(options, 3)]]);
    expect(reconnect(suspend(one)).asked).toEqual([]);
    expect(one.hear({ kind: "expired", session: 7 }).hear({ kind: "connected", session: 9 }).asked).toEqual([]);
  });

  test("leaves the queue if it is closed while waiting, but stays if others are closed", () => {
    const one = follower(options).close(1, 3);
    expect([one.role, one.asked]).toEqual(["FOLLOWING", []]);
    expect([one.close(2).role, one.asked]).toEqual(["OBSERVING", [deleteRequest(options, 3)]]);
  });

  test("deletes its znode as soon as it learns the path, if it was closed before that (LeaderLatch.reset's callback)", () => {
    const one = connected(options).close(2);
    expect(one.asked).toEqual([]);
    expect(one.hear(createdReply(options, 3)).asked).toEqual([deleteRequest(options, 3)]);
  });

  test("forgets its znode in a crash and creates a new one behind it", () => {
    const one = leader(options);
    one.state = curator.crash(one.state);
    expect(one.role).toBe("DOWN");
    one.give({ kind: "start", reason: "restart" }).hear({ kind: "connected", session: 9 });
    expect([one.role, one.asked]).toEqual(["LOOKING", [createRequest(options, 9)]]);
  });
});

describe("a latch", () => {
  test("leads indefinitely", () => {
    expect(leader(latch).effects.filter(({ kind }) => kind === "timer" || kind === "cancel")).toEqual([
      // The only timer is the session's read timeout, which the last reply from ZooKeeper restarted.
      { kind: "timer", name: "silent", ms: 4000, urgent: true },
    ]);
    expect(leader(latch).role).toBe("LEADING");
  });

  test("keeps waiting on SUSPENDED (LeaderLatch.handleStateChange: setLeadership(false) changes nothing)", () => {
    expect(suspend(follower(latch)).role).toBe("FOLLOWING");
  });

  test("keeps its place until RECONNECTED, then lists the queue and leads again if it is first (handleStateChange)", () => {
    const one = reconnect(suspend(leader(latch)));
    expect([one.role, one.asked]).toEqual(["LOOKING", [childrenRequest(latch)]]);
    expect(one.hear(childrenReply(latch, 3, 5)).role).toBe("LEADING");
  });

  test("keeps waiting for its pending create after RECONNECTED", () => {
    const one = reconnect(suspend(connected(latch)));
    expect(one.asked).toEqual([]);
    expect(one.hear(createdReply(latch, 3)).asked).toEqual([childrenRequest(latch)]);
  });
});

describe("a selector", () => {
  const turn = { kind: "timer", name: "turn", ms: 1000 };

  test("leads for a turn (LeaderSelector.doWork: takeLeadership)", () => {
    const one = leader(selector);
    expect(one.turns).toEqual(["begins"]);
    expect(one.effects).toContainEqual(turn);
  });

  test("deletes its znode and requeues after its turn (doWork: mutex.release; taskDone: autoRequeue)", () => {
    const one = leader(selector).timer("turn");
    expect([one.role, one.turns]).toEqual(["LOOKING", ["ends"]]);
    expect(one.asked).toEqual([deleteRequest(selector, 3), createRequest(selector, 7)]);
  });

  test("does not requeue without autoRequeue", () => {
    const one = leader(selectorWithoutRequeue).timer("turn");
    expect([one.role, one.turns, one.asked]).toEqual([
      "OBSERVING",
      ["ends"],
      [deleteRequest(selectorWithoutRequeue, 3)],
    ]);
  });

  test("is interrupted during its turn on SUSPENDED (LeaderSelectorListenerAdapter.stateChanged, cancelElection)", () => {
    const one = suspend(leader(selector));
    expect([one.role, one.turns]).toEqual(["LOOKING", ["interrupted"]]);
    expect(one.effects).toContainEqual({ kind: "cancel", name: "turn" });
  });

  test("is also interrupted while waiting (cancelElection: regardless of leadership)", () => {
    const one = suspend(follower(selector));
    expect([one.role, one.turns]).toEqual(["LOOKING", []]);
  });

  test("loses its place on RECONNECTED: it deletes its znode and requeues (deleteOurPathQuietly)", () => {
    for (const before of [leader(selector), follower(selector)]) {
      expect(reconnect(suspend(before)).asked).toEqual([deleteRequest(selector, 3), createRequest(selector, 7)]);
    }
  });

  test("only deletes its znode after an interruption without autoRequeue (doWorkLoop)", () => {
    const one = suspend(leader(selectorWithoutRequeue));
    expect(one.role).toBe("OBSERVING");
    expect([reconnect(one).asked, one.role]).toEqual([[deleteRequest(selectorWithoutRequeue, 3)], "OBSERVING"]);
    // If the session has expired, its znode is already gone, so there is nothing to delete.
    const late = suspend(leader(selectorWithoutRequeue))
      .timer("reconnect")
      .hear({ kind: "expired", session: 7 }, { kind: "connected", session: 9 });
    expect([reconnect(suspend(late)).asked, late.role]).toEqual([[], "OBSERVING"]);
  });

  test("is interrupted if it is closed during its turn (LeaderSelector.close)", () => {
    const one = leader(selector).close(2);
    expect(one.turns).toEqual(["interrupted"]);
    expect(one.effects).toContainEqual({ kind: "cancel", name: "turn" });
  });

  test("has one timed turn per step, and a second turn is timed only from the start of the next step", () => {
    const again = leader(selector).timer("turn").hear(createdReply(selector, 6)).hear(childrenReply(selector, 6));
    expect([again.role, again.turns]).toEqual(["LEADING", ["begins"]]);
    expect(again.effects).not.toContainEqual(turn);
    expect(again.give({ kind: "release" }).effects).toEqual([turn]);
    // A first turn as leader already has its timer, and the next scenario step starts counting turns from the
    // beginning.
    expect(leader(selector).give({ kind: "release" }).effects).toEqual([]);
    const next = leader(selector).timer("turn").give({ kind: "release" });
    expect(next.hear(createdReply(selector, 6), childrenReply(selector, 6)).effects).toContainEqual(turn);
  });
});

describe.each(recipes)("with %s as the initial leader", (_, options) => {
  const up = [1, 2, 3];
  const inOffice = (address: Address) =>
    new CuratorHarness(options, address).give({ kind: "initial-leader", leader: 2, up });
  const view = (change: Partial<ClusterView<CuratorState>> = {}): ClusterView<CuratorState> => ({
    states: new Map(([1, 2, 3, "zookeeper"] as const).map((address) => [address, inOffice(address).state])),
    running: () => true,
    reachable: () => true,
    ...change,
  });
  const outcome = (change: Partial<ClusterView<CuratorState>>) => curator.outcome(view(change), threeServers(options));

  test("the others queue behind the leader in sid order, each watching the one before it", () => {
    const service = inOffice("zookeeper");
    expect(service.give({ kind: "release" }).effects).toEqual([
      {
        kind: "event",
        event: {
          type: "queue",
          places: [
            { sid: 2, znode: nameOf(options, 0) },
            { sid: 1, znode: nameOf(options, 1) },
            { sid: 3, znode: nameOf(options, 2) },
          ],
          held: 2,
        },
      },
    ]);
    const { store } = service.state as Extract<CuratorState, { kind: "service" }>;
    // The watches are listed by session id. Sessions are numbered in sid order.
    expect([0, 1, 2].map((place) => store.dataWatches.get(pathOf(options, place)))).toEqual([[1], [3], undefined]);
    const behind = up.map((sid) => curator.status(inOffice(sid).state));
    expect(behind).toEqual([
      { state: "FOLLOWING", leader: null, behind: 2 },
      { state: "LEADING", leader: 2, behind: null },
      { state: "FOLLOWING", leader: null, behind: 1 },
    ]);
  });

  test("a queue event is emitted only when the queue changes", () => {
    const service = inOffice("zookeeper");
    const reportOf = () =>
      service.effects.flatMap((effect) =>
        effect.kind === "event" && effect.event.type === "queue" ? [effect.event.places.map(({ sid }) => sid)] : [],
      );
    service.give({ kind: "message", from: 3, message: { ...childrenRequest(options), session: 3 } as Request });
    expect(reportOf()).toEqual([]);
    service.give({ kind: "timer", name: "session-2" });
    expect(reportOf()).toEqual([[1, 3]]);
  });

  test("the leader is first in the queue and knows it; the first available server is eligible", () => {
    expect(outcome({})).toEqual({ leader: 2, eligible: [2], watches: 2 });
    expect(outcome({ running: (sid) => sid !== 2 })).toMatchObject({ leader: null, eligible: [1] });
    // Server 2 cannot reach ZooKeeper but has not noticed yet, so it is still the leader.
    expect(outcome({ reachable: (a) => a !== 2 })).toMatchObject({ leader: 2, eligible: [1] });
    const { states } = view();
    const suspended = new Map(states).set(2, suspend(inOffice(2)).state);
    expect(outcome({ states: suspended })).toMatchObject({ leader: null, eligible: [2] });
    const closed = new Map(states).set(2, inOffice(2).close(2).state);
    expect(outcome({ states: closed })).toMatchObject({ leader: null, eligible: [1] });
    const expired = new Map(states).set(
      "zookeeper",
      inOffice("zookeeper").give({ kind: "timer", name: "session-2" }).state,
    );
    expect(outcome({ states: expired })).toMatchObject({ leader: null, eligible: [1] });
  });

  test("while the queue is empty, all available servers that are not closed are eligible", () => {
    const states = new Map(curator.begin(threeServers(options)));
    expect(outcome({ states, running: (sid) => sid > 1 })).toEqual({ leader: null, eligible: [2, 3], watches: 0 });
    states.set(3, new CuratorHarness(options, 3).give({ kind: "start", reason: "start" }).close(3).state);
    expect(outcome({ states })).toMatchObject({ leader: null, eligible: [1, 2] });
  });
});

test("an initial selector's turn ends on time and counts as one of the step's turns", () => {
  const one = new CuratorHarness(selector).give({ kind: "initial-leader", leader: 2, up: [1, 2, 3] });
  expect(one.effects).toContainEqual({ kind: "timer", name: "turn", ms: 1000 });
  expect(one.timer("turn").turns).toEqual(["ends"]);
});
