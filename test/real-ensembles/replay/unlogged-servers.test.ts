// S2 has no log, so its states and votes are inferred from the logs of the others.
import { describe, expect, test } from "vitest";
import { sampleEach } from "../../support/tiers.ts";
import {
  asFollower,
  asLeader,
  S1,
  S2,
  S3,
  type Script,
  second,
  trace,
  twinOf,
  type VoteDetails,
} from "./support/script.ts";

const votedFor3 = [S1.votes(), S1.hears(2, 3), S1.adopts(3), S1.is("FOLLOWING")];
const asks = (details?: VoteDetails) => S1.hears(2, 2, { ...asFollower, ...details });
const asksLeader = (details?: VoteDetails) => S3.hears(2, 2, { ...asLeader, ...details });

sampleEach<[string, Script, string]>([
  ["changes its vote", [S1.hears(2, 2), S1.hears(2, 3)], "LOOKING?"],
  ["votes in a later election", [S1.hears(2, 2), S1.hears(2, 2, { electionEpoch: 2 })], "LOOKING? LOOKING?"],
  ["adopts a vote with a higher epoch", [S1.hears(2, 2), S1.hears(2, 3, { peerEpoch: 1 })], "LOOKING?"],
  ["repeats its report", [S1.hearsReport(2, 3), S1.hearsReport(2, 3, { peerEpoch: 1 })], "FOLLOWING?"],
  ["reports another leader", [S1.hearsReport(2, 3), S1.hearsReport(2, 1)], "FOLLOWING? FOLLOWING?"],
  ["reports another term", [S1.hearsReport(2, 3), S1.hearsReport(2, 3, second)], "FOLLOWING? FOLLOWING?"],
  ["goes on leading", [S1.hearsReport(2, 2), S1.hearsReport(2, 2, second)], "LEADING?"],
  [
    "joins the winner of an earlier election",
    [S1.hears(2, 2, second), 500, S1.hearsReport(2, 3)],
    "LOOKING? FOLLOWING?",
  ],
  ["resends a vote after its report", [S1.hearsReport(2, 3), S1.hears(2, 3)], "FOLLOWING?"],
  ["leaves its leader", [S1.hearsReport(2, 3), S1.hears(2, 2, { electionEpoch: 2 })], "FOLLOWING? LOOKING?"],
  [
    "restarts with a higher epoch",
    [S1.hearsReport(2, 3, second), S1.hears(2, 2, { peerEpoch: 2 })],
    "FOLLOWING? LOOKING?",
  ],
  [
    "restarts after a crash",
    [S1.hears(2, 2, second), S1.seesCrash(2), S1.seesCrash(2), S1.hears(2, 2)],
    "LOOKING? DOWN? LOOKING?",
  ],
  ["reports within finalizeWait", [100, S1.hears(2, 3), S1.timesOut(), 299, S1.hearsReport(2, 3)], "FOLLOWING?"],
  ["reports after finalizeWait", [100, S1.hears(2, 3), 300, S1.hearsReport(2, 3)], "LOOKING? FOLLOWING?"],
  [
    "reports a new epoch within a second",
    [100, S1.hears(2, 3), 1100, S1.hearsReport(2, 3, { peerEpoch: 1 })],
    "FOLLOWING?",
  ],
  [
    "reports a new epoch later",
    [100, S1.hears(2, 3), 1101, S1.hearsReport(2, 3, { peerEpoch: 1 })],
    "LOOKING? FOLLOWING?",
  ],
  ["votes just before another server's report", [S1.hears(2, 3), S1.hearsReport(3, 3)], "LOOKING?"],
  ["votes for the winner", [S1.hears(2, 3), S1.adopts(3), S1.is("FOLLOWING")], "LOOKING? FOLLOWING?"],
  ["votes for a loser", [S1.adopts(3), S1.hears(2, 2), S1.is("FOLLOWING")], "LOOKING?"],
  [
    "voted for the winner in an earlier election",
    [S1.hears(2, 3), S1.adopts(3, second), S1.is("FOLLOWING")],
    "LOOKING?",
  ],
  ["observes the winner", [S1.hears(2, 3, { state: "OBSERVING" }), S1.adopts(3), S1.is("FOLLOWING")], "OBSERVING?"],
  ["wins", [S1.adopts(2), S1.is("FOLLOWING")], "LOOKING? LEADING?"],
  ["crashes before it wins", [S1.adopts(2), S1.seesCrash(2), S1.is("FOLLOWING")], "LOOKING? DOWN?"],
])("the states of a server that %s", (_, script, states) => {
  expect(trace([S1.votes(), script]).statesOf(2)).toBe(states);
});

test("a vote is the reason 'heard', and a broken connection is a crash in the same election", () => {
  expect(trace([S1.votes(), S1.hears(2, 2, second), S1.seesCrash(2)]).events("state", 2)).toMatchObject([
    { from: "DOWN", reason: "heard", electionEpoch: 2 },
    { from: "LOOKING", reason: "crash", electionEpoch: 2 },
  ]);
});

const initial = { vote: { leader: 2 }, was: null, by: "initial", round: 1, inferred: true };
const changed = { vote: { leader: 3 }, was: { leader: 2 }, by: "zxid", round: 2 };

test.each<[string, Script, object[]]>([
  ["a repeated vote counts once", [S1.hears(2, 2), S1.hears(2, 2)], [initial]],
  ["a change names its rule", [S1.hears(2, 2), S1.hears(2, 3, { zxid: 1n })], [initial, changed]],
  [
    "a change just before the report counts",
    [S1.hears(2, 2), 500, S1.hears(2, 3, { zxid: 1n }), S1.hearsReport(2, 3)],
    [initial, changed],
  ],
  ["a first vote for another server is not initial", S1.hears(2, 3), [{ was: null, by: "sid", round: 2 }]],
  ["a new election begins afresh", [S1.hears(2, 2), S1.hears(2, 2, second)], [initial, initial]],
  ["a vote of an earlier election is left out", [S1.hears(2, 2, second), S1.hears(2, 3)], [initial]],
  ["an empty vote is left out", [S1.hears(2, null), S1.hears(2, 2, second)], [initial]],
  ["a report is left out", [S1.hearsReport(2, 3), S1.hears(2, 2, second)], [initial]],
])("in an election, %s", (_, script, votes) => {
  expect(trace([S1.votes(), script]).events("vote", 2)).toMatchObject(votes);
});

describe("under a leader", () => {
  test.each<[string, Script, object[]]>([
    ["a repeated vote counts once", [asks(), asks()], [initial]],
    ["a changed vote names its rule", [asks(), S1.hears(2, 3, { ...asFollower, zxid: 1n })], [initial, changed]],
    ["an empty vote is left out", [asks(), S1.hears(2, null, asFollower)], [initial]],
    ["a vote after a long silence begins afresh", [asks(), 7000, asks(), 100_000, asks()], [initial, initial]],
  ])("%s", (_, script, votes) => {
    expect(trace([S1.elects(3), 5000, script]).events("vote", 2)).toMatchObject(votes);
  });

  test("a server joins at its last vote, on the word of those that lead or follow", () => {
    const { events } = trace([S1.elects(3), 5000, asks(), 5200, asks()]);
    expect(events("decide", 2)).toMatchObject([
      { t: 5200, leader: 3, via: "joined", supporters: [1, 3], inferred: true },
    ]);
  });

  // The wait doubles. So after votes at 5 s and 7 s, the next is due at 11 s, and overdue a second later.
  test.each<[string, Script, string]>([
    ["asks for a second", [6000, asks()], "LOOKING? FOLLOWING?"],
    ["asks for longer", [6001, asks()], "LOOKING?"],
    ["may still ask again", [7000, asks(), 12_000, S1.is("FOLLOWING")], "LOOKING?"],
    ["has stopped asking", [7000, asks(), 12_001, S1.is("FOLLOWING")], "LOOKING? FOLLOWING?"],
    ["crashes while it asks", [7000, asks(), 12_000, S1.seesCrash(2)], "LOOKING? DOWN?"],
    ["crashes after it has stopped asking", [7000, asks(), 12_001, S1.seesCrash(2)], "LOOKING? FOLLOWING? DOWN?"],
    ["connects to a follower", [7000, asks(), S1.accepts(2)], "LOOKING?"],
    ["asks again after it seemed to join", ["idle", asks()], "LOOKING? FOLLOWING? LOOKING? FOLLOWING?"],
    ["reports the leader that it joined", S1.hearsReport(2, 3, asFollower), "LOOKING? FOLLOWING?"],
    ["reports a later term", S1.hearsReport(2, 3, { ...asFollower, ...second }), "LOOKING? FOLLOWING? FOLLOWING?"],
    ["takes part in an election that begins then", [S1.votes(second), S1.hears(2, 2, second)], "LOOKING? LOOKING?"],
  ])("the states of a server that %s", (_, script, states) => {
    expect(trace([S1.elects(3), 5000, asks(), script]).statesOf(2)).toBe(states);
  });

  test.each<[string, Script, string]>([
    ["a follower that restarts joins again", [votedFor3, 5000, asks()], "LOOKING? FOLLOWING? LOOKING? FOLLOWING?"],
    ["the leader's old vote changes nothing", [S1.elects(2), 5000, asks()], "LOOKING? LEADING?"],
    [
      "a leader that looks again does not join itself",
      [S1.elects(2), 5000, asks(second)],
      "LOOKING? LEADING? LOOKING?",
    ],
    ["nobody joins an unknown leader", [S1.looks(), S1.is("FOLLOWING"), 5000, asks()], "LOOKING?"],
    ["a follower's answer ends a later election", [S1.elects(3), 5000, asks(second)], "LOOKING? FOLLOWING?"],
    ["the leader's answer ends the same election", [S3.winsWith(1), 5000, asksLeader()], "LOOKING? FOLLOWING?"],
    ["a later election may have replaced the leader", [S3.winsWith(1), 5000, asksLeader(second)], "LOOKING?"],
    [
      "a connection to the leader's twin is no join",
      [S3.winsWith(1), 5000, asksLeader(second), twinOf(3).accepts(2)],
      "LOOKING?",
    ],
  ])("%s", (_, script, states) => {
    expect(trace(script).statesOf(2)).toBe(states);
  });

  test.each([
    [1, 5000],
    [2, 5500],
  ])("a server of election %i that connects to the leader has joined at %i ms", (electionEpoch, t) => {
    const { events, result } = trace([S3.winsWith(1), 5000, asksLeader({ electionEpoch }), 5500, S3.accepts(2)]);
    expect(events("decide", 2)).toMatchObject([{ t, leader: 3 }]);
    expect(result.servers[1]).toMatchObject({ state: "FOLLOWING", leader: 3 });
  });
});

test.each<[string, Script, string]>([
  ["is shown if its sender has no log", S1.hears(2, 2), "LOOKING?"],
  ["is left to its sender's later log", [S1.hears(2, 2), 5000, S2.is("FOLLOWING")], "FOLLOWING"],
  [
    "is shown if its election is in the log",
    [S1.votes(), S1.hears(2, 2), 5000, S2.is("FOLLOWING")],
    "LOOKING? FOLLOWING",
  ],
  [
    "is shown if it ends a known role",
    [S1.hearsReport(2, 3), S1.hears(2, 2, second), 5000, S2.is("LEADING")],
    "FOLLOWING? LOOKING? LEADING",
  ],
])("a vote at the beginning of a log %s", (_, script, states) => {
  expect(trace(script).statesOf(2)).toBe(states);
});
