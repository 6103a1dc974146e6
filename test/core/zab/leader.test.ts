/** Tests the Zab leader against Leader.java and LearnerHandler.java, method by method. */
import { describe, expect, test } from "vitest";
import { ackersOf, initialLeader, startLeading, stepLeader } from "../../../src/core/zab/leader.ts";
import { makeZxid } from "../../../src/core/zxid.ts";
import { z, zxidText } from "../trace/zab-events.ts";
import { disk, formatMoments, LeaderHarness, logOf, logText, majority } from "./builders.ts";

/**
 * Returns server 1 as the new leader of `size` servers. By default, it has the transactions 1:1-1:8 and has served in
 * epoch 1.
 */
function createLeader(size: number, log = "1:1-1:8", more: Parameters<typeof disk>[1] = {}): LeaderHarness {
  return new LeaderHarness(startLeading(1, majority(size), disk(log, more), more?.count ?? 500));
}

/** Returns server 1 as the leader of three servers, serving in epoch 2 with server 2 as its follower. */
function createServingLeader(): LeaderHarness {
  const leader = createLeader(3);
  leader.comes(2, 1);
  leader.acksEpoch(2, 1, "1:8");
  leader.acks(2, "2:0");
  return leader;
}

describe("getEpochToPropose", () => {
  test("the leader writes the quorum's highest accepted epoch plus one and sends it to all waiting learners", () => {
    const leader = createLeader(5);
    expect(leader.begun).toEqual([]);
    expect(leader.comes(2, 4)).toEqual([]);
    expect(leader.comes(3, 2)).toEqual(["acceptedEpoch 1>5 of 1:1 2:4 3:2", "2: LEADERINFO 5", "3: LEADERINFO 5"]);
    expect(leader.state.history).toMatchObject({ acceptedEpoch: 5, currentEpoch: 1 });
  });

  test("an observer does not count towards the quorum, but its epoch is considered", () => {
    const leader = createLeader(3);
    expect(leader.comes(9, 6, false)).toEqual([]);
    expect(leader.comes(2, 1)).toEqual(["acceptedEpoch 1>7 of 1:1 2:1 9:6", "9: LEADERINFO 7", "2: LEADERINFO 7"]);
  });

  test("a learner with a higher accepted epoch does not change an epoch that is already chosen", () => {
    const leader = createLeader(3);
    leader.comes(2, 1);
    expect(leader.comes(3, 9)).toEqual(["3: LEADERINFO 2"]);
  });

  test("a leader that is a quorum by itself does not wait", () => {
    expect(createLeader(1).begun).toEqual([
      "acceptedEpoch 1>2 of 1:1",
      "currentEpoch 1>2",
      "synchronizes 2",
      "serves 2",
    ]);
  });

  test("a leader can crash with only acceptedEpoch written, or with both epochs", () => {
    expect(formatMoments(startLeading(1, majority(1), disk("1:1-1:8"), 500).effects)).toEqual([
      "epoch-accepted 2/1 [1:1-1:8]",
      "epoch-written 2/2 [1:1-1:8]",
    ]);
  });

  test("a new leader takes a snapshot of all its data", () => {
    expect(zxidText(createLeader(3).state.history.snapshot)).toBe("1:8");
  });
});

describe("waitForEpochAck", () => {
  test("with a quorum, the leader writes currentEpoch and synchronizes the learners that have acknowledged", () => {
    const leader = createLeader(5);
    leader.comes(2, 1);
    leader.comes(3, 1);
    expect(leader.acksEpoch(2, 1, "1:7")).toEqual([]);
    expect(leader.acksEpoch(3, 1, "1:8")).toEqual([
      "currentEpoch 1>2",
      "synchronizes 2",
      "2: DIFF 1:8 [1:8]",
      "2: NEWLEADER 2",
      "3: DIFF 1:8 []",
      "3: NEWLEADER 2",
    ]);
  });

  test("a learner that has only connected is not synchronized", () => {
    const leader = createLeader(3);
    for (const sid of [2, 3]) leader.comes(sid, 1);
    expect(leader.acksEpoch(2, 1, "1:8").slice(2)).toEqual(["2: DIFF 1:8 []", "2: NEWLEADER 2"]);
  });

  test("a snapshot has the transactions that are only in the leader's data tree", () => {
    const history = { ...disk("1:1-1:6", { snapshot: "1:8" }), treeOnly: logOf("1:7-1:8") };
    const leader = new LeaderHarness(startLeading(1, majority(3), history, 500));
    leader.comes(2, 0);
    const packet = { kind: "ACKEPOCH", currentEpoch: 0, zxid: 0n } as const;
    expect(stepLeader(leader.state, { kind: "packet", from: 2, packet }).effects).toContainEqual({
      kind: "send",
      to: 2,
      packet: { kind: "SNAP", why: "too-far", zxid: z("1:8"), log: logOf("1:1-1:6"), treeOnly: logOf("1:7-1:8") },
    });
  });

  test("an ACKEPOCH of -1 does not count, but that follower is synchronized with the others", () => {
    const leader = createLeader(3);
    leader.comes(2, 1);
    leader.comes(3, 1);
    expect(leader.acksEpoch(2, null, "1:8")).toEqual([]);
    expect(leader.acksEpoch(3, 1, "1:8").slice(2)).toEqual([
      "2: DIFF 1:8 []",
      "2: NEWLEADER 2",
      "3: DIFF 1:8 []",
      "3: NEWLEADER 2",
    ]);
  });

  test("an observer's acknowledgement does not count", () => {
    const leader = createLeader(3);
    leader.comes(9, 1, false);
    leader.comes(2, 1);
    expect(leader.acksEpoch(9, 1, "1:8")).toEqual([]);
    expect(leader.acksEpoch(2, 1, "1:8")[0]).toBe("currentEpoch 1>2");
  });

  test.each([
    ["refuses a follower with a later epoch", 2, "1:1", true],
    ["refuses a follower with the same epoch and a higher zxid", 1, "1:9", true],
    ["accepts a follower with an earlier epoch, whatever its zxid", 0, "1:9", false],
    ["accepts a follower with the same epoch and zxid", 1, "1:8", false],
  ])("the leader %s", (_, currentEpoch, zxid, isAhead) => {
    const leader = createLeader(5);
    leader.comes(2, 1);
    leader.comes(3, 1);
    expect(leader.acksEpoch(2, currentEpoch, zxid)).toEqual(isAhead ? ["refuse 2"] : []);
    expect(leader.state.learners.has(2)).toBe(!isAhead);
  });

  test("after the epoch is accepted, a follower that is ahead is truncated instead of refused", () => {
    const leader = createLeader(3);
    leader.comes(2, 1);
    leader.acksEpoch(2, 1, "1:8");
    leader.comes(3, 1);
    expect(leader.acksEpoch(3, 1, "1:9")).toEqual(["3: TRUNC 1:8 []", "3: NEWLEADER 2"]);
  });
});

describe("waitForNewLeaderAck", () => {
  test("with a quorum the leader serves from epoch:0, with all of its history committed", () => {
    const leader = createLeader(5);
    for (const sid of [2, 3]) leader.comes(sid, 1);
    for (const sid of [2, 3]) leader.acksEpoch(sid, 1, "1:8");
    expect(leader.acks(2, "2:0")).toEqual([]);
    expect(leader.acks(3, "2:0")).toEqual(["serves 2", "2: UPTODATE", "3: UPTODATE"]);
    const { history, committed, proposed } = leader.state;
    expect([history.zxid, history.processed, committed, proposed].map(zxidText)).toEqual(["2:0", "2:0", "2:0", "2:0"]);
    expect(logText(history.log)).toBe("1:1-1:8");
  });

  test("a learner that has not acknowledged gets no UPTODATE", () => {
    const leader = createLeader(3);
    for (const sid of [2, 3]) leader.comes(sid, 1);
    for (const sid of [2, 3]) leader.acksEpoch(sid, 1, "1:8");
    expect(leader.acks(2, "2:0")).toEqual(["serves 2", "2: UPTODATE"]);
  });

  test("an observer also gets UPTODATE, but does not count towards the quorum", () => {
    const leader = createLeader(3);
    leader.comes(9, 1, false);
    leader.comes(2, 1);
    leader.acksEpoch(9, 1, "0:0");
    leader.acksEpoch(2, 1, "1:8");
    expect(leader.acks(9, "2:0")).toEqual([]);
    expect(leader.acks(2, "2:0")).toEqual(["serves 2", "9: UPTODATE", "2: UPTODATE"]);
  });

  test("a late learner gets UPTODATE once, as soon as it acknowledges", () => {
    const leader = createServingLeader();
    leader.comes(3, 0);
    expect(leader.acksEpoch(3, 0, "1:8")).toEqual(["3: DIFF 1:8 []", "3: NEWLEADER 2"]);
    expect(leader.acks(3, "2:0")).toEqual(["3: UPTODATE"]);
    expect(leader.acks(3, "2:0")).toEqual([]);
  });
});

describe("propose and tryToCommit", () => {
  test("the first transaction of an epoch has counter 1; it commits when a quorum has it", () => {
    const leader = createServingLeader();
    expect(leader.write(2)).toEqual(["proposed 2 2:2", "2: PROPOSAL 2:1-2:2"]);
    expect(leader.acks(2, "2:2")).toEqual(["committed 2 2:2", "2: COMMIT 2:2"]);
    expect(logText(leader.state.history.committedLog)).toBe("1:1-1:8 2:1-2:2");
  });

  test("a follower that starts ahead of the leader gets no proposal", () => {
    const followers = new Map([
      [2, { zxid: z("1:8"), votes: true }],
      [3, { zxid: z("1:9"), votes: true }],
    ]);
    const state = initialLeader(1, majority(3), disk("1:1-1:8"), 500, followers, z("1:8"));
    expect(new LeaderHarness({ state, effects: [] }).write(1)).toEqual(["proposed 1 1:9", "2: PROPOSAL 1:9"]);
  });

  test("an observer that starts ahead of the leader gets no INFORM", () => {
    const observers = new Map([[9, { zxid: z("1:12"), votes: false }]]);
    const state = initialLeader(1, majority(1), disk("1:1-1:8"), 500, observers, z("1:8"));
    expect(new LeaderHarness({ state, effects: [] }).write(1)).toEqual(["proposed 1 1:9", "committed 1 1:9"]);
  });

  test("an acknowledgement covers all earlier proposals, and an older one changes nothing", () => {
    const leader = createLeader(5);
    for (const sid of [2, 3, 4]) leader.comes(sid, 1);
    for (const sid of [2, 3, 4]) leader.acksEpoch(sid, 1, "1:8");
    for (const sid of [2, 3, 4]) leader.acks(sid, "2:0");
    leader.write(1);
    leader.write(1);
    leader.write(1);
    expect(leader.acks(2, "2:3")).toEqual([]);
    expect(leader.acks(2, "2:1")).toEqual([]);
    expect(leader.acks(3, "2:1")[0]).toBe("committed 1 2:1");
    expect(leader.acks(4, "2:1")).toEqual([]);
    expect(leader.acks(4, "2:3")[0]).toBe("committed 2 2:3");
    expect(leader.acks(3, "2:2")).toEqual([]);
  });

  test("the servers that have a transaction are the leader and the voters that have acknowledged it", () => {
    const followers = new Map([
      [2, { zxid: z("1:7"), votes: true }],
      [3, { zxid: z("1:6"), votes: true }],
      [4, { zxid: z("1:8"), votes: false }],
      // Server 9 is not in the leader's member list.
      [9, { zxid: z("1:8"), votes: true }],
    ]);
    const state = initialLeader(1, majority(5), disk("1:1-1:8"), 500, followers, z("1:6"));
    expect(["1:6", "1:7", "1:8"].map((zxid) => ackersOf(state, z(zxid)))).toEqual([[1, 2, 3], [1, 2], [1]]);
  });

  test("a follower whose connection has closed gets no proposal, and the others still do", () => {
    const leader = createServingLeader();
    leader.comes(3, 1);
    leader.acksEpoch(3, 1, "1:8");
    expect(leader.input({ kind: "gone", from: 2 })).toEqual([]);
    expect(leader.write(1)).toEqual(["proposed 1 2:1", "3: PROPOSAL 2:1"]);
  });

  test("an observer receives a transaction only after it is committed", () => {
    const leader = createLeader(3);
    leader.comes(9, 1, false);
    leader.comes(2, 1);
    leader.acksEpoch(9, 1, "1:8");
    leader.acksEpoch(2, 1, "1:8");
    leader.acks(9, "2:0");
    leader.acks(2, "2:0");
    expect(leader.write(3)).toEqual(["proposed 3 2:3", "2: PROPOSAL 2:1-2:3"]);
    expect(leader.acks(2, "2:2")).toEqual(["committed 2 2:2", "9: INFORM 2:1-2:2", "2: COMMIT 2:2"]);
    expect(leader.acks(2, "2:3")).toEqual(["committed 1 2:3", "9: INFORM 2:3", "2: COMMIT 2:3"]);
  });

  test("a leader that is the only voter commits at once", () => {
    expect(createLeader(1).write(2)).toEqual(["proposed 2 2:2", "committed 2 2:2"]);
  });

  test("a leader that is not serving yet cannot propose", () => {
    expect(() => createLeader(3).write(1)).toThrow("does not serve");
  });
});

describe("startForwarding", () => {
  test("uncommitted proposals are sent to a follower before NEWLEADER, but not to an observer", () => {
    const leader = createServingLeader();
    leader.write(2);
    leader.comes(3, 1);
    expect(leader.acksEpoch(3, 1, "1:8")).toEqual(["3: DIFF 1:8 []", "3: PROPOSAL 2:1-2:2", "3: NEWLEADER 2"]);
    leader.comes(9, 1, false);
    expect(leader.acksEpoch(9, 1, "1:8")).toEqual(["9: DIFF 1:8 []", "9: NEWLEADER 2"]);
  });

  test("a synchronizing follower receives new proposals after its earlier packets", () => {
    const leader = createServingLeader();
    leader.comes(3, 1);
    leader.acksEpoch(3, 1, "1:8");
    expect(leader.write(1)).toEqual(["proposed 1 2:1", "2: PROPOSAL 2:1", "3: PROPOSAL 2:1"]);
    expect(leader.acks(2, "2:1")).toEqual(["committed 1 2:1", "2: COMMIT 2:1", "3: COMMIT 2:1"]);
  });

  test("a learner that has only connected receives no proposal and no commit", () => {
    const leader = createServingLeader();
    leader.comes(3, 1);
    expect(leader.write(1)).toEqual(["proposed 1 2:1", "2: PROPOSAL 2:1"]);
    expect(leader.acks(2, "2:1")).toEqual(["committed 1 2:1", "2: COMMIT 2:1"]);
  });

  test("a follower does not get a proposal again that came with its synchronization", () => {
    const leader = createServingLeader();
    leader.write(2);
    leader.comes(3, 1);
    leader.acksEpoch(3, 1, "1:8");
    expect(leader.write(1)).toEqual(["proposed 1 2:3", "2: PROPOSAL 2:3", "3: PROPOSAL 2:3"]);
  });

  test("transactions committed in the meantime are included in the DIFF", () => {
    const leader = createServingLeader();
    leader.write(2);
    leader.acks(2, "2:1");
    leader.comes(3, 1);
    expect(leader.acksEpoch(3, 1, "1:8")).toEqual(["3: DIFF 2:1 [2:1]", "3: PROPOSAL 2:2", "3: NEWLEADER 2"]);
  });
});

describe("zxid rollover", () => {
  test("counter 0xffffffff forces a new election, after the transactions that fit are proposed", () => {
    const last = makeZxid(2) + 0xffff_fffcn;
    const history = { ...disk("", { snapshot: "2:0", epoch: 2 }), zxid: last, processed: last };
    const followers = new Map([[2, { zxid: last, votes: true }]]);
    const leader = new LeaderHarness({
      state: initialLeader(1, majority(3), history, 500, followers, last),
      effects: [],
    });
    expect(leader.write(3)).toEqual([
      "proposed 2 2:4294967294",
      "2: PROPOSAL 2:4294967293-2:4294967294",
      "leave zxid-rollover",
    ]);
    expect(leader.write(1)).toEqual(["leave zxid-rollover"]);
  });
});

test("an initial leader has applied only its committed transactions", () => {
  const followers = new Map([
    [2, { zxid: z("1:6"), votes: true }],
    [3, { zxid: z("1:4"), votes: true }],
  ]);
  const history = disk("1:1-1:8");
  const state = initialLeader(1, majority(3), history, 500, followers, z("1:6"));
  expect(zxidText(state.committed)).toBe("1:6");
  expect([zxidText(state.history.processed), logText(state.history.committedLog)]).toEqual(["1:6", "1:1-1:6"]);
  expect(zxidText(initialLeader(1, majority(3), history, 500, followers, z("1:8")).committed)).toBe("1:8");
  expect(zxidText(initialLeader(1, majority(3), history, 500, followers, z("1:9")).committed)).toBe("1:8");
  // The transactions that the followers lack are sent with the next proposal.
  const leader = new LeaderHarness({ state, effects: [] });
  expect(leader.write(1)).toEqual(["proposed 1 1:9", "2: PROPOSAL 1:7-1:9", "3: PROPOSAL 1:5-1:9"]);
});

test("a leader rejects a packet that only a leader sends", () => {
  const packet = { kind: "UPTODATE" } as const;
  expect(() => createLeader(3).input({ kind: "packet", from: 2, packet })).toThrow("a learner does not send UPTODATE");
});
