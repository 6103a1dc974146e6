/** Tests how a server decides on a leader: reaching a quorum of votes, finalizeWait, and the decision itself. */
import { describe, expect, test } from "vitest";
import {
  applyInput,
  deliverNotifications,
  describeHandling,
  fireTimeout,
  from,
  startLooking,
  vote,
} from "./harness.ts";

/** Server 1 of five during finalizeWait, after servers 1, 2 and 3 have voted for server 3. */
const finalizing = deliverNotifications(
  startLooking({ voters: 5 }),
  from(3, vote(3)),
  from(1, vote(3)),
  from(2, vote(3)),
);

describe("during finalizeWait", () => {
  test("finalizeWait begins only when the proposal has a quorum", () => {
    const two = deliverNotifications(startLooking({ voters: 5 }), from(3, vote(3)), from(1, vote(3)));
    expect(two.state.finalizing).toBe(false);
    expect(finalizing.state.finalizing).toBe(true);
    expect(finalizing.done.poll).toBe(200);
  });

  test("votes from another election or with another zxid or epoch do not count towards the quorum", () => {
    const begun = deliverNotifications(startLooking({ voters: 3 }), from(1, vote(1)));
    for (const other of [vote(1, 1n), vote(1, 0n, 1)]) {
      expect(
        deliverNotifications(begun, from(2, other)).state.finalizing,
        "the adopted vote has only one supporter",
      ).toBe(false);
    }
    expect(deliverNotifications(begun, from(2, vote(1), { electionEpoch: 0 })).state.finalizing).toBe(false);
  });

  test("a vote that is not better is dropped and restarts finalizeWait", () => {
    const after = deliverNotifications(finalizing, from(4, vote(2)));
    expect(describeHandling(after)).toBe("kept sid");
    expect(after.state).toEqual(finalizing.state);
    expect(after.state.recvset.get(3)).toBeUndefined();
    expect(after.done.poll).toBe(200);
  });

  test("a better vote ends finalizeWait and is adopted", () => {
    const after = deliverNotifications(finalizing, from(5, vote(5)));
    expect(describeHandling(after)).toBe("adopted sid");
    expect(after.state).toMatchObject({ finalizing: false, proposal: vote(5) });
    expect(after.done.sent).toEqual([from(1, vote(5), { round: 2 })]);
    expect(after.done.poll).toBe(200);
  });

  test("a better vote from an older election interrupts finalizeWait until the server receives its own vote again", () => {
    const older = deliverNotifications(finalizing, from(5, vote(5), { electionEpoch: 0 }));
    expect(describeHandling(older)).toBe("replied electionEpoch");
    expect(older.state).toMatchObject({ finalizing: false, proposal: vote(3) });
    const again = fireTimeout(older);
    expect(again.state.peerState).toBe("LOOKING");
    const own = deliverNotifications(again, ...again.done.sent);
    expect(own.state.finalizing).toBe(true);
    expect(fireTimeout(own).state.peerState).toBe("FOLLOWING");
  });

  test("a better vote from a server that has decided also ends finalizeWait", () => {
    const after = deliverNotifications(finalizing, from(5, vote(5), { state: "LEADING", electionEpoch: 4 }));
    expect(after.state).toMatchObject({ finalizing: false, peerState: "LOOKING", proposal: vote(3) });
  });
});

describe("when finalizeWait has passed", () => {
  test("the server follows the leader that the quorum proposes", () => {
    const { state, done } = fireTimeout(finalizing);
    expect(state).toMatchObject({ peerState: "FOLLOWING", finalizing: false, logicalClock: 1 });
    expect(state.current).toEqual({ vote: vote(3), electionEpoch: 1, round: 2 });
    expect(done).toMatchObject({ sent: [], poll: undefined, decided: { via: "quorum", supporters: [1, 2, 3] } });
  });

  test("the server leads if the quorum proposes it", () => {
    const own = deliverNotifications(startLooking({ sid: 3 }), from(3, vote(3)), from(1, vote(3), { round: 2 }));
    expect(fireTimeout(own).state.peerState).toBe("LEADING");
  });

  test("an observer becomes OBSERVING", () => {
    const seen = deliverNotifications(startLooking({ sid: 9 }), from(1, vote(3)), from(3, vote(3)));
    expect(fireTimeout(seen).state.peerState).toBe("OBSERVING");
  });
});

describe("after the decision", () => {
  const decided = fireTimeout(finalizing);

  test("the established epoch becomes the vote's peerEpoch, while zxid and electionEpoch stay the same", () => {
    const { state } = applyInput(decided.state, { kind: "established", epoch: 7 });
    expect(state.current).toEqual({ vote: vote(3, 0n, 7), electionEpoch: 1, round: 2 });
    expect(state.peerState).toBe("FOLLOWING");
  });

  test("a new election increments the logical clock and discards the old votes", () => {
    const { state } = applyInput(decided.state, { kind: "look", zxid: 5n, currentEpoch: 1 });
    expect(state).toMatchObject({ peerState: "LOOKING", logicalClock: 2, proposal: vote(1, 5n, 1), round: 1 });
    expect(state.recvset.supporters(vote(3), 1, "all")).toEqual([]);
    expect(state.current.vote, "it still reports its old leader to observers").toEqual(vote(3));
  });

  test("a timeout after the decision and an established epoch before it are both rejected", () => {
    expect(() => fireTimeout(decided)).toThrow("server 1 is FOLLOWING and cannot time out");
    expect(() => applyInput(startLooking().state, { kind: "established", epoch: 1 })).toThrow("LOOKING");
  });
});

test("a follower of the same leader with another zxid is not one of the votes that decided", () => {
  const other = from(2, vote(3, 4n), { state: "FOLLOWING" });
  const counted = deliverNotifications(startLooking(), other, from(3, vote(3, 5n)), from(1, vote(3, 5n)));
  expect(fireTimeout(counted).done.decided).toEqual({ via: "quorum", supporters: [1, 3] });
});
