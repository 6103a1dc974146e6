import { describe, expect, test, vi } from "vitest";
import { handled } from "../../../src/core/election/effects.ts";
import type { ElectionState } from "../../../src/core/election/election-state.ts";
import { type ReportedServer, TraceReporter } from "../../../src/core/simulation/trace-reporter.ts";
import type { TraceEvent } from "../../../src/core/trace/format/events.ts";
import { deliverNotifications, from, startLooking, vote } from "../election/harness.ts";

/** S1 of five, which votes for itself in election 1. */
const looking = startLooking({ voters: 5 });
const before = looking.state;

function eventsOf(act: (report: TraceReporter) => void): TraceEvent[] {
  const events: TraceEvent[] = [];
  act(new TraceReporter((event) => events.push(event)));
  return events;
}

function s1(electionState: ElectionState | null, members?: number[]): ReportedServer {
  return { sid: 1, self: before.self, electionState, members };
}

test.each<["observer" | "sid", number[] | undefined, string]>([
  ["observer", undefined, "observer"],
  ["observer", [1, 2], "observer"],
  ["observer", [1, 3], "member"],
  ["sid", [1, 3], "sid"],
])("the reason %s for a notification of S2, with the member list %j, is written as %s", (by, members, written) => {
  const effects = [handled("replied", by)];
  const events = eventsOf((report) => report.effects(0, s1(before, members), before, effects, from(2, vote(2))));
  expect(events).toStrictEqual([
    { type: "receive", t: 0, sid: 1, ...from(2, vote(2)), outcome: "replied", by: written },
  ]);
});

test("only a server's first vote in an election replaces no other", () => {
  const adopted = deliverNotifications(looking, from(2, vote(2)));
  const events = eventsOf((report) => {
    for (const { state, effects } of [looking, adopted]) report.effects(0, s1(state), before, effects);
    report.effects(0, s1(null), before, looking.effects);
  });
  expect(events).toMatchObject([
    { vote: vote(1), was: null },
    { vote: vote(2), was: vote(1) },
  ]);
});

test("a decision without a leader is a bug", () => {
  const undecided = { ...before, current: { ...before.current, vote: vote(null) } };
  const decided = { kind: "decided", via: "quorum", votes: before.recvset, equality: "all" } as const;
  expect(() => eventsOf((report) => report.effects(0, s1(undecided), before, [decided]))).toThrow("no leader");
});

test.each([
  ["DOWN", [1, 2], { members: [1, 2] }],
  ["DOWN", undefined, {}],
  ["FOLLOWING", [1, 2], {}],
] as const)("only a server that starts names its own member list: from %s, with %j", (was, members, list) => {
  expect(eventsOf((report) => report.state(0, s1(before, members && [...members]), 1, was, "start"))).toStrictEqual([
    { type: "state", t: 0, sid: 1, electionEpoch: 1, from: was, to: "LOOKING", reason: "start", ...list },
  ]);
});

describe("the count of votes", () => {
  /** Each pair is a sender and its candidate. */
  function holding(votes: [number, number][], proposal = before.proposal, logicalClock = 1): ElectionState {
    let { recvset } = before;
    for (const [sid, leader] of votes) {
      recvset = recvset.put(sid - 1, leader - 1, from(sid, vote(leader), { electionEpoch: logicalClock }));
    }
    return { ...before, recvset, proposal, logicalClock };
  }

  function supportersWritten(...states: ElectionState[]): string[] {
    const node = s1(null);
    const events = eventsOf((report) => {
      for (const electionState of states) report.tally(0, Object.assign(node, { electionState }));
    });
    return events.map((event) => ("supporters" in event ? event.supporters.join() : event.type));
  }

  const votesOf = (text: string) => [...text].map((leader, at): [number, number] => [at + 1, Number(leader)]);
  const first = holding(votesOf("112"));

  test.each<[string, ElectionState, string[]]>([
    ["another server supports the vote", holding(votesOf("111")), ["1,2,3"]],
    ["a supporter leaves", holding(votesOf("122")), ["1"]],
    ["one supporter replaces another", holding(votesOf("121")), ["1,3"]],
    ["only the vote of an opponent changes", holding(votesOf("113")), []],
    ["the server votes for another", { ...first, proposal: vote(2) }, ["3"]],
    ["the same servers support another vote", holding(votesOf("22"), vote(2)), ["1,2"]],
    ["they support the same vote in the next election", holding(votesOf("11"), before.proposal, 2), ["1,2"]],
    ["the server has no vote", { ...first, proposal: vote(null) }, []],
    ["the server has decided", { ...holding(votesOf("111")), peerState: "LEADING" }, []],
  ])("is written again only if it is news: %s", (_, next, written) => {
    expect(supportersWritten(first, next)).toEqual(["1,2", ...written]);
  });

  test("is taken again if only the server's clock changes, as when a log corrects it", () => {
    const next = holding(votesOf("11"), before.proposal, 2);
    expect(supportersWritten({ ...next, logicalClock: 1 }, next)).toEqual(["1,2"]);
  });

  test("is not taken again while the server's state is the same", () => {
    const state = holding(votesOf("1"));
    const count = vi.spyOn(state.recvset, "supporters");
    supportersWritten(state, state);
    expect(count).toHaveBeenCalledOnce();
  });
});
