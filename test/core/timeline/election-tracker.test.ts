import { describe, expect, test } from "vitest";
import {
  crashes,
  decides,
  enters,
  inLogs,
  looks,
  members,
  type Setting,
  type Story,
  serves,
  starts,
  state,
  step,
  voteFor,
  votes,
  wins,
} from "../trace/story.ts";
import { counts, track, unlogged } from "./helpers.ts";

/** Lines 2 to 4. */
const started = starts(1, 2, 3);
const joined = { via: "joined" };
const next = { electionEpoch: 2 };
const leadsUnseen = state(3, "LEADING", "heard");

test.each<[string, Setting, Story, string | undefined]>([
  ["it decides", {}, wins(3), "line 5, decided"],
  ["a follower decides", {}, [decides(1, 3)], "line 5"],
  ["a follower joins it", {}, [decides(1, 3, joined)], undefined],
  ["a second follower decides", {}, [decides(1, 3), decides(2, 3)], "line 5"],
  ["a second follower decides in a later election", {}, [decides(1, 3), decides(2, 3, next)], "line 6"],
  ["it decides after a follower", {}, [decides(1, 3), wins(3)], "line 6, decided"],
  ["a follower decides after it", {}, [decides(3, 3), decides(1, 3, next)], "line 5, decided"],
  ["it learns the result from its followers", {}, [decides(1, 3), wins(3, joined)], "line 5, decided"],
  ["it does so in a later election", {}, [decides(1, 3), wins(3, { ...joined, ...next })], "line 6, decided"],
  ["it stops leading", {}, [wins(3), looks(3)], undefined],
  ["it returns to its followers", {}, [wins(3), looks(3), wins(3, joined)], "line 5, decided, returned"],
  ["it returns, but had never counted votes", {}, [wins(3, joined), looks(3), wins(3, joined)], "line 8, decided"],
  ["it already leads in a simulation", {}, [leadsUnseen, decides(1, 3)], undefined],
  ["logs show it leading after the same election", inLogs, [leadsUnseen, decides(1, 3)], "line 6"],
  ["logs show it leading after an earlier election", inLogs, [leadsUnseen, decides(1, 3, next)], undefined],
])("the election of S3 if %s", (_, setting, story, expected) => {
  const election = track(setting, started, story).electionOf(3);
  const facts = election && [
    `line ${election.decide.line}`,
    election.hasLeaderDecided && "decided",
    election.returned && "returned",
  ];
  expect(facts?.filter(Boolean).join(", ")).toBe(expected);
});

test.each([
  [1, true],
  [2, false],
])(
  "a follower of election %i belongs to the election of an initial leader from election 1: %s",
  (electionEpoch, belongs) => {
    const setting = { ...inLogs, leader: 3, servers: [{ electionEpoch: 2 }, {}, { electionEpoch: 1 }] };
    expect(track(setting, looks(1), decides(1, 3, { electionEpoch })).electionOf(3) !== undefined).toBe(belongs);
  },
);

test("the picture of an election stays as it was, apart from each server's next initial vote", () => {
  const before = [started, step({ pause: [2] }), step({ cut: [{ to: 2 }] }), members(1, 3), votes(1, 3), wins(3)];
  const after = [step({ resume: [2] }), step({ heal: true }), votes(2, 3), votes(1, 1), votes(1, 1), crashes(1)];
  const election = track({}, before, after).electionOf(3);
  expect([election?.paused.lineOf(2), election?.network.faults.cutLine]).toEqual([5, 6]);
  expect(election?.cluster.servers[1]?.member).toBe(false);
  expect(election?.standings.get(1)).toMatchObject({ state: "LOOKING", vote: { line: 8 } });
  expect(election?.standings.get(3)?.decision?.line).toBe(9);
  expect([...(election?.laterVotes ?? [])].map(([sid, { line }]) => [sid, line])).toEqual([[1, 14]]);
});

test.each<[Story, string[]]>([
  [[votes(1, null), decides(1, 3, joined)], []],
  [[votes(1, 1)], ["hasVotes"]],
  [[decides(1, 3)], ["hasElected"]],
  [[members(1, 2)], ["hasChangedMembers"]],
])("only a real vote, a counted quorum and a new member list are remembered as such: case %#", (story, facts) => {
  const tracker = track({}, started, story);
  expect((["hasVotes", "hasElected", "hasChangedMembers"] as const).filter((fact) => tracker[fact])).toEqual(facts);
});

test.each<[string, Setting, Story, number[]]>([
  ["it has no event", inLogs, [], [1, 2, 3, 4]],
  ["it has no event in a simulation", {}, [], []],
  ["it starts", inLogs, [starts(2), starts(1)], []],
  ["it restarts", inLogs, [state(1, "LOOKING", "restart")], []],
  ["it is first heard on line 3", inLogs, [starts(2), state(1, "FOLLOWING", "heard"), looks(1)], [1, 2]],
  ["it is first heard in a simulation", {}, [state(1, "FOLLOWING", "heard")], []],
])("the lines at which a server with a guessed state is unknown, if %s", (_, setting, story, lines) => {
  const tracker = track({ ...setting, servers: [unlogged, {}] }, story);
  expect([1, 2, 3, 4].filter((line) => tracker.isUnknownAt(1, line))).toEqual(lines);
  expect(tracker.isUnknownAt(2, 1)).toBe(false);
});

describe("a server's standing", () => {
  const standingAfter = (...story: Story) => track({}, starts(1), story).standings.get(1);
  const sends = (to: number, lost?: true) => ({ type: "send", sid: 1, to, lost });
  /** Lines 3 to 7. */
  const election = [votes(1, 1), votes(1, 3), counts(1, 1, 3), sends(2, true), decides(1, 3)];

  test("keeps the election while the server follows", () => {
    expect(standingAfter(election, state(1, "FOLLOWING", "elected"), { type: "receive", sid: 1 })).toMatchObject({
      initial: { line: 3 },
      vote: { line: 4 },
      tally: { line: 5 },
      decision: { line: 7 },
      own: voteFor(1),
    });
  });

  test.each([looks, crashes])("keeps only the two votes once the server %o", (change) => {
    expect(standingAfter(election, change(1))).toMatchObject({
      before: { initial: { line: 3 }, vote: { line: 4 } },
      tally: undefined,
      decision: undefined,
      lost: new Map(),
      own: null,
    });
  });

  test("drops the count of an earlier vote", () => {
    expect(standingAfter(counts(1, 1), votes(1, 3))?.tally).toBeUndefined();
  });

  test("has no own vote for an observer", () => {
    expect(standingAfter(votes(1, null))?.own).toBeNull();
  });

  test("has the first lost vote for each recipient", () => {
    expect([...(standingAfter(sends(3), sends(2, true), sends(2, true))?.lost ?? [])]).toEqual([[2, 4]]);
  });

  test.each<[string, Story, boolean]>([
    ["discovery", [wins(1), enters(1, "discovery", 1)], false],
    ["broadcast", [wins(1), serves(1), enters(1, "discovery", 1)], true],
    ["broadcast in an earlier term", [wins(1), serves(1), looks(1), wins(1)], false],
    ["a change that only others saw", [state(1, "LEADING", "heard")], true],
  ])("has served only since broadcast: after %s", (_, story, hasServed) => {
    expect(standingAfter(story)?.hasServed).toBe(hasServed);
  });
});
