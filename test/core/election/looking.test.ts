/** Tests how a LOOKING server handles notifications from other LOOKING servers (lookForLeader). */
import { describe, expect, test } from "vitest";
import { newServer, pollMs } from "../../../src/core/election/election-state.ts";
import { unknownZxid } from "../../../src/core/election/vote.ts";
import {
  applyInput,
  deliverNotifications,
  describeHandling,
  fireTimeout,
  from,
  startLooking,
  vote,
} from "./harness.ts";

describe("the beginning of an election", () => {
  test("a server increments its logical clock, votes for itself and broadcasts the vote", () => {
    const { state, done } = startLooking({ sid: 2, zxid: 7n, currentEpoch: 3, clock: 5 });
    expect(state).toMatchObject({ peerState: "LOOKING", logicalClock: 5, proposal: vote(2, 7n, 3), round: 1 });
    expect(done.sent).toEqual([from(2, vote(2, 7n, 3), { electionEpoch: 5 })]);
    expect(done.poll).toBe(200);
  });

  test("a server's own vote counts only after it has received its own notification", () => {
    const begun = startLooking({ voters: 1 });
    expect(begun.state.finalizing).toBe(false);
    expect(deliverNotifications(begun, from(1, vote(1))).state.finalizing).toBe(true);
  });

  test("the trace is told of the first vote, of a wait in vain, and of a vote in a newer election", () => {
    const begun = startLooking();
    expect(begun.effects).toContainEqual({ kind: "vote", by: "initial" });
    expect(fireTimeout(begun).effects).toContainEqual({ kind: "backoff", waited: 200 });
    const newer = deliverNotifications(begun, from(2, vote(2), { electionEpoch: 2 }));
    expect(newer.effects).toContainEqual({ kind: "vote", by: "electionEpoch" });
  });

  test("an observer proposes no leader", () => {
    expect(startLooking({ sid: 9, zxid: 7n, currentEpoch: 3 }).state.proposal).toEqual(vote(null));
  });
});

describe("a notification from the same election", () => {
  test.each([
    ["peerEpoch", vote(2, 0n, 4)],
    ["zxid", vote(2, 9n, 3)],
    ["sid", vote(3, 7n, 3)],
  ])("a vote that is better by %s is adopted and broadcast in the next round", (rule, better) => {
    const before = startLooking({ sid: 2, zxid: 7n, currentEpoch: 3 });
    const after = deliverNotifications(before, from(1, better, { round: 4 }));
    expect(describeHandling(after)).toBe(`adopted ${rule}`);
    expect(after.state).toMatchObject({ proposal: better, round: 5, logicalClock: 1 });
    expect(after.done.sent).toEqual([from(2, better, { round: 5 })]);
  });

  test.each([
    ["peerEpoch", vote(3, 9n, 2)],
    ["zxid", vote(3, 6n, 3)],
    ["sid", vote(1, 7n, 3)],
    ["equal", vote(2, 7n, 3)],
  ])("a vote that is not better by %s is counted but does not change the proposal", (rule, worse) => {
    const before = startLooking({ voters: 5, sid: 2, zxid: 7n, currentEpoch: 3 });
    const after = deliverNotifications(before, from(1, worse));
    expect(describeHandling(after)).toBe(`kept ${rule}`);
    expect(after.done.sent).toEqual([]);
    expect(after.state.proposal).toEqual(before.state.proposal);
    expect(after.state.recvset.get(0)).toMatchObject({ vote: worse });
  });

  test("a vote for a candidate of weight 0 is never adopted", () => {
    const voters = [1, 2, 3].map((sid) => ({ sid, weight: sid === 3 ? 0 : 1, group: 1 }));
    const after = deliverNotifications(startLooking({ voters }), from(3, vote(3, 9n, 9)));
    expect(describeHandling(after)).toBe("kept weight");
    expect(after.state.proposal.leader).toBe(1);
  });
});

describe("a notification from a newer election", () => {
  test("the server switches to the newer election and adopts the better vote", () => {
    const after = deliverNotifications(
      startLooking({ sid: 1, clock: 2 }),
      from(2, vote(2), { electionEpoch: 5, round: 3 }),
    );
    expect(describeHandling(after)).toBe("adopted electionEpoch sid");
    expect(after.state).toMatchObject({ logicalClock: 5, proposal: vote(2), round: 4 });
    expect(after.done.sent).toEqual([from(1, vote(2), { electionEpoch: 5, round: 4 })]);
  });

  test("the vote is compared with the server's initial vote, and recvset is cleared", () => {
    const adopted = deliverNotifications(
      startLooking({ voters: 5, sid: 3 }),
      from(5, vote(5, 9n)),
      from(3, vote(5, 9n)),
    );
    const worse = deliverNotifications(adopted, from(2, vote(2), { electionEpoch: 2, round: 1 }));
    expect(describeHandling(worse)).toBe("kept electionEpoch sid");
    expect(worse.state).toMatchObject({ logicalClock: 2, proposal: vote(3), round: 2 });
    expect(worse.done.sent).toEqual([from(3, vote(3), { electionEpoch: 2, round: 2 })]);
    expect([0, 1, 2, 3, 4].map((voter) => worse.state.recvset.get(voter)?.from)).toEqual([
      undefined,
      2,
      undefined,
      undefined,
      undefined,
    ]);
    const between = deliverNotifications(adopted, from(4, vote(4), { electionEpoch: 2 }));
    expect(between.state.proposal, "better than its initial vote, worse than its previous vote").toEqual(vote(4));
  });
});

test("a notification from an older election is answered but not counted", () => {
  const after = deliverNotifications(startLooking({ sid: 1, clock: 3 }), from(2, vote(2, 9n, 9), { electionEpoch: 2 }));
  expect(describeHandling(after)).toBe("replied electionEpoch");
  expect(after.done.answers).toEqual([{ to: 2, notification: from(1, vote(1), { electionEpoch: 3 }) }]);
  expect(after.state.recvset.get(1)).toBeUndefined();
  expect(after.state.proposal).toEqual(vote(1));
});

describe("ignored notifications", () => {
  test("a vote for a server that is not a voting member is ignored", () => {
    const before = startLooking();
    const after = deliverNotifications(before, from(2, vote(7, 9n, 9)));
    expect(describeHandling(after)).toBe("ignored member");
    expect(after.state).toBe(before.state);
    expect(describeHandling(deliverNotifications(before, from(2, vote(null))))).toBe("ignored member");
  });

  test("a vote is ignored if the sender's or the receiver's zxid is -1", () => {
    expect(describeHandling(deliverNotifications(startLooking(), from(2, vote(2, unknownZxid))))).toBe(
      "ignored zxid-unknown",
    );
    expect(describeHandling(deliverNotifications(startLooking({ zxid: unknownZxid }), from(2, vote(2))))).toBe(
      "ignored zxid-unknown",
    );
  });

  test("a notification from a voter in state OBSERVING is ignored", () => {
    expect(describeHandling(deliverNotifications(startLooking(), from(2, vote(2, 9n), { state: "OBSERVING" })))).toBe(
      "ignored observer",
    );
  });
});

describe("timeouts", () => {
  test("a server resends its vote and doubles its timeout, up to the maximum", () => {
    let subject = startLooking({ sid: 1 });
    const waits = Array.from({ length: 11 }, () => {
      subject = fireTimeout(subject);
      expect(subject.done.sent).toEqual([from(1, vote(1))]);
      return subject.done.poll;
    });
    expect(waits).toEqual([400, 800, 1600, 3200, 6400, 12_800, 25_600, 51_200, 60_000, 60_000, 60_000]);
  });

  test("a server does not resend if none of its votes was delivered", () => {
    expect(fireTimeout(startLooking(), false).done).toMatchObject({ sent: [], poll: 400 });
  });

  test("the timeout keeps its length when a notification arrives, and is reset by the next election", () => {
    const waited = fireTimeout(startLooking({ voters: 5 }));
    expect(deliverNotifications(waited, from(2, vote(2))).done.poll).toBe(400);
    const again = { kind: "look", zxid: 0n, currentEpoch: 0 } as const;
    expect(applyInput(waited.state, again).done.poll).toBe(200);
  });
});

// The simulator compares states by identity, to tell whether an election still makes progress.
test.each(["LOOKING", "FOLLOWING"] as const)("a repeated vote of a %s server leaves the same state object", (state) => {
  const notification = from(2, vote(3), { state });
  const once = deliverNotifications(startLooking({ voters: 5 }), notification);
  expect(deliverNotifications(once, { ...notification }).state).toBe(once.state);
});

test("before its first election, a server is not in finalizeWait", () => {
  const self = { ...startLooking().state.self, minNotificationInterval: 50, finalizeWait: 200 };
  expect(pollMs(newServer(self, 0))).toBe(50);
});
