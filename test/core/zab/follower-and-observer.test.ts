/** Tests the Zab learner against registerWithLeader and syncWithLeader in Learner.java. */
import { describe, expect, test } from "vitest";
import {
  historyAfterShutdown,
  initialLearner,
  registrationPacket,
  type SyncOrder,
  startFollowing,
  stepLearner,
} from "../../../src/core/zab/learner.ts";
import type { Packet } from "../../../src/core/zab/packets.ts";
import { z, zxidText } from "../trace/zab-events.ts";
import { disk, formatMoments, LearnerHarness, logOf, logText } from "./builders.ts";

/** The order in which a learner writes its epoch and its transactions at NEWLEADER, which differs between releases. */
const first: SyncOrder = { epochFirst: true, logsUncommittedEarly: true };
const second: SyncOrder = { epochFirst: false, logsUncommittedEarly: true };
const latest: SyncOrder = { epochFirst: false, logsUncommittedEarly: false };

/** Returns a learner that has the transactions 1:1-1:8 and follows leader 9. */
function learner({
  votes = true,
  order = latest,
  ...more
}: NonNullable<Parameters<typeof disk>[1]> & { votes?: boolean; order?: SyncOrder } = {}): LearnerHarness {
  return new LearnerHarness(startFollowing(9, votes, disk("1:1-1:8", more), 500, order));
}

function syncing(more?: Parameters<typeof learner>[0]): LearnerHarness {
  const one = learner(more);
  one.hears({ kind: "LEADERINFO", epoch: 2 });
  return one;
}

const diff = (zxid: string, log: string) => ({ kind: "DIFF", zxid: z(zxid), log: logOf(log), why: "behind" }) as const;
const trunc = (zxid: string, log = "") => ({ kind: "TRUNC", zxid: z(zxid), log: logOf(log), why: "ahead" }) as const;
const snap = (zxid: string, log: string, treeOnly = "") =>
  ({ kind: "SNAP", zxid: z(zxid), log: logOf(log), treeOnly: logOf(treeOnly), why: "too-far" }) as const;
const proposal = (log: string) => ({ kind: "PROPOSAL", log: logOf(log) }) as const;
const commit = (zxid: string) => ({ kind: "COMMIT", zxid: z(zxid) }) as const;
const newLeader = { kind: "NEWLEADER", epoch: 2 } as const;
const upToDate = { kind: "UPTODATE" } as const;

describe("registerWithLeader", () => {
  test("a learner reports its accepted epoch", () => {
    expect(registrationPacket(learner({ accepted: 3 }).state)).toEqual({
      kind: "FOLLOWERINFO",
      acceptedEpoch: 3,
      votes: true,
    });
  });

  test("a higher epoch is written, then acknowledged with currentEpoch and the last zxid", () => {
    const one = learner();
    expect(one.hears({ kind: "LEADERINFO", epoch: 5 })).toEqual(["acceptedEpoch 1>5", "9: ACKEPOCH 1 1:8"]);
    expect(one.state.history).toMatchObject({ acceptedEpoch: 5, currentEpoch: 1 });
  });

  test("an epoch that is already accepted is acknowledged with -1", () => {
    expect(learner({ accepted: 2 }).hears({ kind: "LEADERINFO", epoch: 2 })).toEqual(["9: ACKEPOCH -1 1:8"]);
  });

  test("a learner leaves a leader with a lower epoch", () => {
    const one = learner({ accepted: 3 });
    expect(one.hears({ kind: "LEADERINFO", epoch: 2 })).toEqual(["leave leader-behind"]);
    expect(one.state.history.acceptedEpoch).toBe(3);
  });
});

describe("a DIFF", () => {
  test("on NEWLEADER, a learner writes the DIFF, then currentEpoch, and then acknowledges", () => {
    const one = syncing();
    expect(one.hears(diff("2:1", "2:1"))).toEqual(["DIFF behind 1:8>2:1 -[] +[2:1]"]);
    expect(logText(historyAfterShutdown(one.state).log)).toBe("1:1-1:8");
    expect(one.state.history.currentEpoch).toBe(1);
    expect(one.hears(newLeader)).toEqual(["currentEpoch 1>2", "9: ACK 2:0"]);
    expect(logText(historyAfterShutdown(one.state).log)).toBe("1:1-1:8 2:1");
    expect(one.state.history).toMatchObject({ currentEpoch: 2, snapshot: 0n, zxid: z("2:1") });
  });

  test("a DIFF is kept in memory, so that the learner can pass it on as a leader", () => {
    const one = syncing();
    one.hears(diff("2:1", "2:1"));
    one.hears(newLeader);
    expect(logText(one.state.history.committedLog)).toBe("1:1-1:8 2:1");
  });

  test("a DIFF does not report what an earlier TRUNC left in the data tree, and does not reload the data", () => {
    const history = { ...disk("1:1-1:6"), treeOnly: logOf("1:7-1:8"), beginsFile: false };
    const one = new LearnerHarness(startFollowing(9, true, history, 500, latest));
    expect(one.hears(diff("2:1", "2:1"))).toEqual(["DIFF behind 1:6>2:1 -[] +[2:1]"]);
    expect(one.state.history).toEqual(history);
  });

  test("an empty DIFF keeps the last zxid, although a new epoch has begun", () => {
    const one = syncing();
    expect(one.hears({ ...diff("1:8", ""), why: "same" })).toEqual(["DIFF same 1:8>1:8 -[] +[]"]);
    one.hears(newLeader);
    expect(one.hears(upToDate)).toEqual(["serves 2"]);
    expect(zxidText(one.state.history.zxid)).toBe("1:8");
  });
});

describe("a TRUNC", () => {
  test("a TRUNC takes effect at once, and a snapshot is taken on NEWLEADER", () => {
    const one = syncing();
    expect(one.hears(trunc("1:6"))).toEqual(["TRUNC ahead 1:8>1:6 -[1:7-1:8] +[]"]);
    expect(logText(historyAfterShutdown(one.state).log)).toBe("1:1-1:6");
    one.hears(newLeader);
    expect(zxidText(one.state.history.snapshot)).toBe("1:6");
  });

  test("a TRUNC does not undo a later snapshot (ZOOKEEPER-1549)", () => {
    const one = syncing({ snapshot: "1:7" });
    expect(one.hears(trunc("1:6"))).toEqual(["TRUNC ahead 1:8>1:6 -[1:8] +[] in the tree [1:7]"]);
    one.hears(newLeader);
    expect(zxidText(one.state.history.snapshot)).toBe("1:7");
  });

  test("the leader's transactions follow a TRUNC", () => {
    const one = syncing();
    expect(one.hears(trunc("1:6", "1:7 2:1"))).toEqual(["TRUNC ahead 1:8>2:1 -[1:7-1:8] +[1:7 2:1]"]);
    one.hears(newLeader);
    expect(logText(one.state.history.log)).toBe("1:1-1:7 2:1");
    expect(zxidText(one.state.history.zxid)).toBe("2:1");
    expect(logText(one.state.history.committedLog)).toBe("1:1-1:7 2:1");
  });
});

describe("a SNAP", () => {
  test("a SNAP includes transactions that are only in the leader's data tree", () => {
    const one = syncing();
    const reported = one.hears(snap("2:0", "1:1-1:7", "1:9"));
    expect(reported).toEqual(["SNAP too-far 1:8>2:0 -[1:8] +[] in the tree [1:9]"]);
    one.hears(newLeader);
    expect(logText(one.state.history.treeOnly)).toBe("1:9");
  });

  test("a SNAP ends at the leader's zxid and is written on NEWLEADER", () => {
    const one = syncing();
    expect(one.hears(snap("2:0", "1:1-1:7 1:10"))).toEqual(["SNAP too-far 1:8>2:0 -[1:8] +[1:10]"]);
    one.hears(newLeader);
    const { log, zxid, snapshot, committedLog } = one.state.history;
    expect([logText(log), zxidText(zxid), zxidText(snapshot)]).toEqual(["1:1-1:7 1:10", "2:0", "2:0"]);
    expect(committedLog).toEqual([]);
  });

  test("a SNAP replaces a later snapshot, and the commits that follow it are not kept in memory", () => {
    const one = syncing({ snapshot: "1:8" });
    for (const packet of [snap("1:5", "1:1-1:5"), proposal("1:6"), commit("1:6"), newLeader]) one.hears(packet);
    expect(one.state.history).toMatchObject({ snapshot: z("1:6"), committedLog: [], files: [z("1:6")] });
  });

  test("a SNAP is lost if the learner leaves before NEWLEADER", () => {
    const one = syncing();
    one.hears(snap("2:0", "1:1-1:7"));
    const left = historyAfterShutdown(one.state);
    expect([logText(left.log), zxidText(left.zxid)]).toEqual(["1:1-1:8", "1:8"]);
    expect(left).toMatchObject({ acceptedEpoch: 2, currentEpoch: 1 });
  });
});

describe("what a crash leaves on the disk", () => {
  const momentsAtNewLeader = (order: SyncOrder, packet: Packet) => {
    const one = syncing({ order });
    one.hears(packet);
    return formatMoments(stepLearner(one.state, newLeader).effects);
  };

  test("after LEADERINFO, only acceptedEpoch is new", () => {
    const { effects } = stepLearner(learner().state, { kind: "LEADERINFO", epoch: 2 });
    expect(formatMoments(effects)).toEqual(["epoch-accepted 2/1 [1:1-1:8]"]);
  });

  test("up to 3.8.4 and 3.9.1, the new epoch is acknowledged without the transactions of a DIFF", () => {
    expect(momentsAtNewLeader(first, diff("1:9", "1:9"))).toEqual([
      "epoch-written 2/2 [1:1-1:8]",
      "acknowledged 2/2 [1:1-1:8]",
      "transactions-written 2/2 [1:1-1:9]",
    ]);
  });

  test("the transactions that follow a TRUNC are in a snapshot before the epoch is written", () => {
    expect(momentsAtNewLeader(first, trunc("1:6", "2:1"))[0]).toBe("epoch-written 2/2 [1:1-1:6 2:1]");
  });

  test("later releases write the transactions first", () => {
    expect(momentsAtNewLeader(latest, diff("1:9", "1:9"))).toEqual([
      "transactions-written 2/1 [1:1-1:9]",
      "epoch-written 2/2 [1:1-1:9]",
      "acknowledged 2/2 [1:1-1:9]",
    ]);
  });
});

describe("proposals that arrive before UPTODATE", () => {
  test.each([first, second, latest])("a DIFF alone is acknowledged once, and written once: %j", (order) => {
    const one = syncing({ order });
    one.hears(diff("1:9", "1:9"));
    expect([one.hears(newLeader), one.hears(upToDate)]).toEqual([["currentEpoch 1>2", "9: ACK 2:0"], ["serves 2"]]);
  });

  test("a proposal committed before NEWLEADER is written on NEWLEADER", () => {
    const one = syncing();
    one.hears({ ...diff("1:8", ""), why: "same" });
    expect(one.hears(proposal("2:1-2:2"))).toEqual([]);
    expect(one.hears(commit("2:1"))).toEqual([]);
    expect(one.hears(newLeader)).toEqual(["logged 1 2:1", "currentEpoch 1>2", "9: ACK 2:0"]);
    expect(logText(one.state.history.log)).toBe("1:1-1:8 2:1");
  });

  test("up to 3.8.6 and 3.9.2 an uncommitted proposal is logged on NEWLEADER, up to 3.8.4 and 3.9.1 after the epoch", () => {
    const hears = (order: SyncOrder) => {
      const one = syncing({ order });
      one.hears(diff("1:8", ""));
      one.hears(proposal("2:1"));
      return [one.hears(newLeader), one.hears(upToDate)];
    };
    expect(hears(first)).toEqual([["currentEpoch 1>2", "9: ACK 2:0", "logged 1 2:1", "9: ACK 2:1"], ["serves 2"]]);
    expect(hears(second)).toEqual([
      ["logged 1 2:1", "currentEpoch 1>2", "9: ACK 2:0"],
      ["9: ACK 2:1", "serves 2"],
    ]);
  });

  test("since 3.9.3, an uncommitted proposal is logged and acknowledged after UPTODATE", () => {
    const one = syncing();
    one.hears(diff("1:8", ""));
    one.hears(proposal("2:1"));
    expect(one.hears(newLeader)).toEqual(["currentEpoch 1>2", "9: ACK 2:0"]);
    expect(one.hears(proposal("2:2"))).toEqual([]);
    expect(one.hears(commit("2:1"))).toEqual([]);
    expect(logText(historyAfterShutdown(one.state).log)).toBe("1:1-1:8");
    expect(one.hears(upToDate).sort()).toEqual(["9: ACK 2:2", "logged 2 2:2", "serves 2"]);
    const { zxid, processed } = one.state.history;
    expect([zxid, processed].map(zxidText)).toEqual(["2:2", "2:1"]);
  });

  test("an observer logs INFORM packets without acknowledging them", () => {
    const one = syncing({ votes: false });
    one.hears(diff("1:8", ""));
    one.hears(newLeader);
    expect(one.hears({ kind: "INFORM", log: logOf("2:1") })).toEqual([]);
    expect(one.hears(upToDate).sort()).toEqual(["logged 1 2:1", "serves 2"]);
    expect(zxidText(one.state.history.processed)).toBe("2:1");
  });
});

describe("in broadcast", () => {
  function serving(votes = true): LearnerHarness {
    const one = syncing({ votes });
    for (const packet of [diff("1:8", ""), newLeader, upToDate]) one.hears(packet);
    return one;
  }

  test("a follower logs and acknowledges proposals at once, and applies them when they are committed", () => {
    const one = serving();
    expect(one.hears(proposal("2:1-2:3"))).toEqual(["logged 3 2:3", "9: ACK 2:3"]);
    one.hears(commit("2:2"));
    const { zxid, processed } = one.state.history;
    expect([zxid, processed].map(zxidText)).toEqual(["2:3", "2:2"]);
  });

  test("a follower that serves from the start applies no more than it has logged", () => {
    const one = new LearnerHarness(initialLearner(9, true, disk("1:1-1:8"), 500, latest));
    expect(one.hears(proposal("1:9"))).toEqual(["logged 1 1:9", "9: ACK 1:9"]);
    one.hears(commit("1:12"));
    expect(zxidText(one.state.history.processed)).toBe("1:9");
  });

  test("an observer logs transactions that are already committed", () => {
    expect(serving(false).hears({ kind: "INFORM", log: logOf("2:1-2:2") })).toEqual(["logged 2 2:2"]);
  });
});

test("a learner rejects a packet that only a learner sends", () => {
  expect(() => learner().hears({ kind: "ACK", zxid: z("1:8") })).toThrow("a leader does not send ACK");
});
