/** Tests how a LOOKING server handles notifications from servers that have already decided on a leader. */
import { describe, expect, test } from "vitest";
import { type ReportRelease, reportRules } from "../../../src/core/election/version-differences.ts";
import type { Notification } from "../../../src/core/election/vote.ts";
import {
  deliverNotifications,
  describeHandling,
  fireTimeout,
  from,
  type ServerUnderTest,
  startLooking,
  vote,
} from "./harness.ts";
import { collectEffects } from "./step-results.ts";

const buildReport = (sid: number, leader: number, more: Partial<Notification> = {}): Notification =>
  from(sid, vote(leader, 0n, 1), { state: sid === leader ? "LEADING" : "FOLLOWING", round: 2, ...more });

describe("joining a leader that a quorum and the leader itself report", () => {
  test("a server joins the leader of its own election", () => {
    const one = deliverNotifications(startLooking({ sid: 1 }), buildReport(2, 3));
    expect(describeHandling(one)).toBe("kept quorum");
    const after = deliverNotifications(one, buildReport(3, 3));
    expect(describeHandling(after)).toBe("joined established");
    expect(after.state).toMatchObject({ peerState: "FOLLOWING", logicalClock: 1 });
    expect(after.state.current).toEqual({ vote: vote(3, 0n, 1), electionEpoch: 1, round: 2 });
    expect(after.done).toMatchObject({ sent: [], poll: undefined, decided: { via: "joined", supporters: [2, 3] } });
  });

  test("a server joins the leader of its own election even if the reports have the old and the new peerEpoch", () => {
    const before = buildReport(2, 3, { vote: vote(3, 0n, 0) });
    const after = deliverNotifications(startLooking({ sid: 1 }), before, buildReport(3, 3));
    expect(describeHandling(after)).toBe("joined established");
    expect(after.done.decided).toEqual({ via: "joined", supporters: [2, 3] });
    expect(describeHandling(deliverNotifications(startLooking({ sid: 1, clock: 4 }), before, buildReport(3, 3)))).toBe(
      "kept quorum",
    );
  });

  test.each([
    ["older", 5],
    ["newer", 1],
  ])("a server joins the leader of an %s election and adopts its electionEpoch", (_, clock) => {
    const after = deliverNotifications(
      startLooking({ sid: 1, clock }),
      buildReport(2, 3, { electionEpoch: 3 }),
      buildReport(3, 3, { electionEpoch: 3 }),
    );
    expect(after.state).toMatchObject({ peerState: "FOLLOWING", logicalClock: 3, current: { electionEpoch: 3 } });
  });

  test("a server joins even if the others decided in different elections and with different zxids", () => {
    const older = buildReport(2, 3, { electionEpoch: 2, vote: vote(3, 8n, 1) });
    const after = deliverNotifications(
      startLooking({ sid: 1, clock: 7 }),
      older,
      buildReport(3, 3, { electionEpoch: 4 }),
    );
    expect(describeHandling(after)).toBe("joined established");
    expect(after.state.logicalClock).toBe(4);
  });

  test("a server joins even if its own vote is better than the leader's", () => {
    const best = startLooking({ sid: 1, zxid: 99n, currentEpoch: 9, clock: 2 });
    expect(deliverNotifications(best, buildReport(2, 3), buildReport(3, 3)).state.peerState).toBe("FOLLOWING");
  });

  test("an observer that joins becomes OBSERVING", () => {
    expect(deliverNotifications(startLooking({ sid: 9 }), buildReport(2, 3), buildReport(3, 3)).state.peerState).toBe(
      "OBSERVING",
    );
  });
});

describe("waiting before joining", () => {
  test("a server waits while too few servers report the leader", () => {
    const after = deliverNotifications(
      startLooking({ voters: 5, clock: 4 }),
      buildReport(2, 3),
      buildReport(3, 3),
      buildReport(4, 5),
      buildReport(3, 3),
    );
    expect(describeHandling(after)).toBe("kept quorum");
    expect(after.state.peerState).toBe("LOOKING");
  });

  test("a server waits while the reports disagree on the leader's epoch", () => {
    const after = deliverNotifications(
      startLooking({ clock: 4 }),
      buildReport(2, 3, { vote: vote(3, 0n, 2) }),
      buildReport(3, 3),
    );
    expect(describeHandling(after)).toBe("kept quorum");
  });

  test.each([
    ["the same", 1],
    ["another", 4],
  ])("a server waits until the leader itself reports LEADING, in %s election", (_, clock) => {
    const begun = startLooking({ voters: 5, sid: 1, clock });
    const without = deliverNotifications(begun, buildReport(2, 5), buildReport(3, 5), buildReport(4, 5));
    expect(describeHandling(without)).toBe("kept leader");
    expect(without.state.peerState).toBe("LOOKING");
    const notYet = deliverNotifications(without, buildReport(5, 5, { state: "FOLLOWING" }));
    expect(describeHandling(notYet)).toBe("kept leader");
    expect(deliverNotifications(notYet, buildReport(5, 5)).state.peerState).toBe("FOLLOWING");
  });

  test("a server waits if it is reported as the leader of another election", () => {
    const reported = (subject: ServerUnderTest) => deliverNotifications(subject, buildReport(2, 1), buildReport(3, 1));
    const other = reported(startLooking({ sid: 1, clock: 4 }));
    expect(describeHandling(other)).toBe("kept leader");
    const own = reported(startLooking({ sid: 1, clock: 1 }));
    expect(own.state.peerState).toBe("LEADING");
  });

  test("a waiting server neither sends nor replies", () => {
    expect(deliverNotifications(startLooking(), buildReport(2, 3)).done).toMatchObject({
      sent: [],
      answers: [],
      poll: 200,
    });
  });
});

describe("older releases count reports differently", () => {
  /**
   * Returns how S1, running the given release, handles the leader's own notification after it has received a
   * follower's.
   */
  const hearsAs = (release: ReportRelease, clock: number, follower: Notification): string => {
    const { state } = startLooking({ sid: 1, clock });
    const old = { ...state, self: { ...state.self, reports: reportRules[release] } };
    return describeHandling(
      deliverNotifications({ state: old, effects: [], done: collectEffects([], old) }, follower, buildReport(3, 3)),
    );
  };
  const otherEpoch = buildReport(2, 3, { vote: vote(3, 0n, 0) });
  const otherZxid = buildReport(2, 3, { vote: vote(3, 8n, 1) });

  test.each([
    ["3.4.0", "kept quorum", "kept quorum"],
    ["3.4.6", "kept quorum", "joined established"],
    ["3.6.0", "joined established", "joined established"],
  ] as const)(
    "%s, reports from the same election: different peerEpochs give %s, different zxids give %s",
    (release, epochs, zxids) => {
      expect([hearsAs(release, 1, otherEpoch), hearsAs(release, 1, otherZxid)]).toEqual([epochs, zxids]);
    },
  );

  test.each([
    ["3.4.0", "kept quorum", "kept quorum"],
    ["3.4.6", "kept quorum", "joined established"],
    ["3.6.0", "kept quorum", "joined established"],
  ] as const)(
    "%s, reports from another election: different peerEpochs give %s, different zxids give %s",
    (release, epochs, zxids) => {
      expect([hearsAs(release, 4, otherEpoch), hearsAs(release, 4, otherZxid)]).toEqual([epochs, zxids]);
    },
  );

  test("up to 3.5, LOOKING votes count together with a leader's report only if that report is in outofelection", () => {
    const begun = (release: ReportRelease) => {
      const { state } = startLooking({ voters: 5, sid: 1 });
      const old = { ...state, self: { ...state.self, reports: reportRules[release] } };
      const subject = { state: old, effects: [], done: collectEffects([], old) };
      return deliverNotifications(subject, from(2, vote(3)), from(4, vote(3)), buildReport(3, 3, { vote: vote(3) }));
    };
    expect(begun("3.6.0").state.peerState).toBe("FOLLOWING");
    expect(begun("3.4.6").state.peerState).toBe("LOOKING");
  });
});

test("reports from the same election count together with LOOKING votes if all fields are equal", () => {
  const begun = deliverNotifications(startLooking({ voters: 5, sid: 1 }), from(3, vote(3)), from(1, vote(3)));
  const after = deliverNotifications(begun, from(2, vote(3), { state: "FOLLOWING" }), from(1, vote(3)));
  expect(after.state.finalizing).toBe(true);
  expect(fireTimeout(after).done.decided).toEqual({ via: "quorum", supporters: [1, 2, 3] });
});

test("reports from another election are kept after a timeout or a switch to a newer election", () => {
  const begun = deliverNotifications(startLooking({ voters: 3, sid: 1, clock: 2 }), buildReport(2, 3));
  const newer = fireTimeout(deliverNotifications(begun, from(2, vote(2), { electionEpoch: 6 })));
  expect(deliverNotifications(newer, buildReport(3, 3)).state.peerState).toBe("FOLLOWING");
});

test("a repeated report counts as a vote once the server has entered the reporter's election", () => {
  const report = from(2, vote(3), { state: "FOLLOWING", electionEpoch: 2 });
  const entered = deliverNotifications(startLooking({ voters: 5 }), report, from(3, vote(3), { electionEpoch: 2 }));
  const ownVote = from(1, vote(3), { electionEpoch: 2 });
  expect(deliverNotifications(entered, ownVote).state.finalizing).toBe(false);
  expect(deliverNotifications(entered, report, ownVote).state.finalizing).toBe(true);
});

test("a leader's report replaces its report from an earlier election, although the vote is the same", () => {
  const leading = (electionEpoch: number) => from(3, vote(3), { state: "LEADING", electionEpoch });
  const { state } = deliverNotifications(startLooking(), leading(4), leading(5));
  expect(state.outofelection.get(2)).toEqual(leading(5));
});
