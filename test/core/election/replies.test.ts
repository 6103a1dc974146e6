/** Tests the replies that a server's receiving thread (WorkerReceiver) sends, in every state of the server. */
import { describe, expect, test } from "vitest";
import { initialServer } from "../../../src/core/election/election-state.ts";
import type { PeerState } from "../../../src/core/election/vote.ts";
import {
  applyInput,
  deliverNotifications,
  describeHandling,
  fireTimeout,
  from,
  type ServerUnderTest,
  startLooking,
  vote,
} from "./harness.ts";

const decided = (sid: number): ServerUnderTest =>
  fireTimeout(
    deliverNotifications(
      startLooking({ sid, clock: 2 }),
      from(1, vote(3), { electionEpoch: 2 }),
      from(3, vote(3), { electionEpoch: 2 }),
    ),
  );
const follower = decided(1);
const leader = decided(3);
const observer = decided(9);

describe("a server that has decided", () => {
  test.each<[PeerState, ServerUnderTest]>([
    ["FOLLOWING", follower],
    ["LEADING", leader],
  ])(
    "a %s server replies to a LOOKING server from any election with its decision, and keeps its state",
    (state, subject) => {
      for (const electionEpoch of [1, 2, 9]) {
        const after = deliverNotifications(subject, from(2, vote(2, 9n, 9), { electionEpoch }));
        expect(describeHandling(after)).toBe("replied looking");
        const { current, self } = subject.state;
        const notification = from(self.sid, vote(3), { electionEpoch: 2, state, round: current.round });
        expect(after.done.answers).toEqual([{ to: 2, notification }]);
        expect(after.state).toBe(subject.state);
      }
    },
  );

  test("the reply has the epoch that was established after the decision", () => {
    const established = applyInput(follower.state, { kind: "established", epoch: 5 });
    const [answer] = deliverNotifications(established, from(2, vote(2))).done.answers;
    expect(answer?.notification.vote).toEqual(vote(3, 0n, 5));
  });

  test.each<PeerState>(["FOLLOWING", "LEADING", "OBSERVING"])("a notification from a %s server is ignored", (state) => {
    const after = deliverNotifications(follower, from(2, vote(2, 9n, 9), { state, electionEpoch: 9 }));
    expect(describeHandling(after)).toBe("ignored decided");
    expect(after.done.answers).toEqual([]);
  });
});

describe("an observer's notification is answered at once", () => {
  const asks = from(9, vote(null), { electionEpoch: 1 });

  test("a LOOKING server replies with its current clock and its last decided vote, which is initially for itself", () => {
    const adopted = deliverNotifications(
      startLooking({ voters: 5, sid: 1, clock: 4 }),
      from(2, vote(2), { electionEpoch: 4 }),
    );
    const after = deliverNotifications(adopted, asks);
    expect(describeHandling(after)).toBe("replied observer");
    expect(after.done.answers).toEqual([{ to: 9, notification: from(1, vote(1), { electionEpoch: 4 }) }]);
    expect(after.state).toBe(adopted.state);
    expect(after.done.poll, "the timeout is not restarted").toBeUndefined();
    const again = applyInput(follower.state, { kind: "look", zxid: 0n, currentEpoch: 0 });
    expect(deliverNotifications(again, asks).done.answers).toMatchObject([
      { notification: { vote: vote(3), electionEpoch: 3, state: "LOOKING" } },
    ]);
  });

  test("a server that has decided replies with its decision", () => {
    expect(deliverNotifications(leader, asks).done.answers).toMatchObject([
      { to: 9, notification: { from: 3, vote: vote(3), electionEpoch: 2, state: "LEADING" } },
    ]);
  });

  test("an observer gets a reply whatever state it reports", () => {
    for (const state of ["FOLLOWING", "OBSERVING"] as const) {
      expect(deliverNotifications(follower, { ...asks, state }).done.answers).toHaveLength(1);
    }
  });
});

describe("an observer never replies to a voter, which would cause an endless exchange", () => {
  test("an observer does not reply while it is LOOKING in a newer election", () => {
    const after = deliverNotifications(startLooking({ sid: 9, clock: 4 }), from(1, vote(1), { electionEpoch: 2 }));
    expect(describeHandling(after)).toBe("ignored observer");
    expect(after.done.answers).toEqual([]);
  });

  test("an observer does not reply after it has decided", () => {
    expect(observer.state.peerState).toBe("OBSERVING");
    const after = deliverNotifications(observer, from(1, vote(1)));
    expect(describeHandling(after)).toBe("ignored observer");
    expect(after.done.answers).toEqual([]);
  });
});

test("an observer is told the last leader during every later election", () => {
  const look = { kind: "look", zxid: 0n, currentEpoch: 0 } as const;
  const following = initialServer(follower.state.self, { vote: vote(3), electionEpoch: 1, round: 1 });
  expect(following.peerState).toBe("FOLLOWING");
  const once = applyInput(following, look);
  for (const server of [once, applyInput(once.state, look)]) {
    const { answers } = deliverNotifications(server, from(9, vote(null))).done;
    expect(answers).toMatchObject([{ to: 9, notification: { state: "LOOKING", vote: vote(3) } }]);
  }
});
