import { describe, expect, test } from "vitest";
import { ReplayCounters } from "../../../src/real-ensembles/replay/counters.ts";
import { formatDivergences } from "../../../src/real-ensembles/replay/elections.ts";
import { asFollower, check, ofFive, S1, S3, S4, type Script, twinOf, voters } from "./support/script.ts";

const linesOf = (script: Script, known = {}) =>
  formatDivergences(check(script, known), "en", "text").trimEnd().split("\n");
const wrongVote = (server = S1, sid = 1) => [server.votes(), server.hears(sid, 5), server.exits()];
/** Two votes were a quorum of three servers, but today there are five. */
const smallQuorum = [S3.winsWith(2), S3.hasQuorum([2, 3])];
const resized = [1000, smallQuorum, 5000, S3.starts()];

test("the report counts only what the logs show, and nothing that is inferred", () => {
  expect(linesOf([S1.elects(3), 5000, S1.hears(2, 2, asFollower)])).toEqual([
    "The logs agree with the election algorithm: 2 elections, 4 notifications received, 2 votes cast and 1 decision, all as expected.",
  ]);
});

test("a selection counts only its own elections", () => {
  const counters = new ReplayCounters(({ number }) => number === 2);
  expect(check([S1.starts(), wrongVote(), S3.winsWith(2)], {}, counters)).toMatchObject({
    all: 2,
    notifications: 2,
    votes: 1,
    decisions: 1,
    divergences: [],
  });
});

test("each disagreement has its line, the logged act and the expected one", () => {
  expect(
    linesOf([S1.votes(), S1.hears(2, 2, { zxid: 26n, peerEpoch: 4 }), S1.hears(1, 3), S1.is("LEADING")]).slice(1),
  ).toEqual([
    "1.log:4: 3: S1 votes (3, 0x0, e0) in election epoch 1; the election algorithm expects it to vote (2, 0x1a, e4) in election epoch 1",
    "1.log:5: 4: S1 becomes LEADING with S1 as the leader; the election algorithm expects no decision at this point",
  ]);
});

test.each<[string, Script, RegExp[]]>([
  ["no election", S1.starts(), [/agree .* 0 elections/]],
  [
    "an unchecked decision",
    [S1.looks(), S1.is("LEADING")],
    [/logs agree/, /^1 logged vote or decision cannot be checked/],
  ],
  ["an empty vote", [S1.votes(), S1.hears(1, null)], [/disagree/, /S1 votes (?!\(null)/]],
  ["only a skipped election", resized, [/^Election 1 was skipped.*\(3.log:5\)/]],
  [
    "a skipped and a right election",
    [resized, S3.votes()],
    [/1 election, 1 notification received, 1 vote cast and 0 decisions/, /skipped/],
  ],
  ["a skipped and a wrong election", [resized, wrongVote(S3, 3)], [/disagree .* 1 place/, /S3 votes/, /skipped/]],
])("the lines of a report with %s", (_, script, patterns) => {
  expect(linesOf(script, ofFive)).toEqual(patterns.map((pattern) => expect.stringMatching(pattern)));
});

test.each<[boolean, Script]>([
  [true, S1.votes()],
  [false, wrongVote()],
])("the JSON says agrees: %s, and has no empty list of skipped elections", (agrees, script) => {
  const document = JSON.parse(formatDivergences(check(script), "en", "json"));
  expect([document.type, document.agrees, document.skipped]).toEqual(["replay", agrees, undefined]);
});

describe("after a change to five servers", () => {
  const ignoresVoteFor = (leader: string, signature = "vote-for-stranger") =>
    S1.logs({ kind: "failure", signature, args: { leader } });
  const causesOf = (script: Script, known = {}) =>
    check(script, { ...ofFive, ...known }).skipped.map(
      ({ election, cause }) => `${election}: S${cause.record.sid} ${cause.reason} ${cause.sids}`,
    );

  test.each<[string, Script, Script, string]>([
    [
      "a leader's small quorum",
      S1.hasQuorum([1, 2]),
      [S1.hasQuorum([1, 2, 3]), S1.hasQuorum([]), twinOf(1).hasQuorum([1, 2])],
      "small-quorum 1,2",
    ],
    ["a vote from a former voter", S1.hears(6, 1), S1.hears(5, 1), "unlisted-voter 6"],
    [
      "an ignored vote for a new voter",
      ignoresVoteFor("5"),
      [ignoresVoteFor("6"), ignoresVoteFor("5", "own-id")],
      "ignored-voter 5",
    ],
    [
      "following on two votes",
      [S1.adopts(3), S1.hearsReport(2, 4), S1.is("FOLLOWING")],
      [S1.adopts(3), S1.is("LEADING")],
      "small-quorum 1,3",
    ],
    [
      "following on two reports",
      [S1.adopts(4), S1.hearsReport(2, 3), S1.hearsReport(3, 3), S1.is("FOLLOWING")],
      [S1.hearsReport(3, 3), S1.is("FOLLOWING")],
      "small-quorum 2,3",
    ],
    [
      "following a leader without a log",
      [S1.adopts(3), S1.is("FOLLOWING")],
      [S3.votes(), S1.adopts(3), S1.is("FOLLOWING")],
      "small-quorum 1,3",
    ],
    [
      "following too few followers",
      [[2, 4].map((sid) => S1.hearsReport(sid, 3)), S1.is("FOLLOWING")],
      [[2, 4, 5].map((sid) => S1.hearsReport(sid, 3)), S1.is("FOLLOWING")],
      "small-quorum 2,4",
    ],
  ])("%s shows an older list, but its near miss does not", (_, misfit, nearMiss, cause) => {
    expect(causesOf([S1.starts(), S1.votes(), misfit, S1.starts()])).toEqual([`1: S1 ${cause}`]);
    expect(causesOf([S1.starts(), S1.votes(), nearMiss, S1.starts()])).toEqual([]);
  });

  test.each<[string, Script, object]>([
    ["the log still does not fit after the restart", [resized, smallQuorum], {}],
    ["the lab knows each server's list", resized, { listAt: () => ofFive.members }],
    ["the logs show the members", [resized, S3.reconfigures([1, 2, 3])], { today: ofFive.members }],
    ["the server's own list still has three", resized, { ownLists: new Map([[3, voters(1, 2, 3)]]) }],
  ])("no election is skipped if %s", (_, script, known) => {
    const { all, skipped } = check(script, { ...ofFive, ...known });
    expect(all).toBeGreaterThan(0);
    expect(skipped).toEqual([]);
  });

  test("today's list judges a history that only restarts have changed", () => {
    const history = { first: { voters: [1, 2, 3], observers: [] }, changes: [], unmentioned: [], ownVoters: new Map() };
    expect(causesOf(resized, { history, today: ofFive.members })).toEqual(["1: S3 small-quorum 2,3"]);
  });

  test.each<[string, Script, number]>([
    ["has no logged start", [resized, wrongVote()], 0],
    ["started before the change", [S1.starts(), resized, wrongVote()], 0],
    [
      "started during the change, and again later",
      [smallQuorum, S1.starts(), wrongVote(), S3.starts(), S1.starts()],
      0,
    ],
    ["started during the change for the last time", [smallQuorum, S1.starts(), wrongVote(), S3.starts()], 1],
    ["started after the change", [S1.starts(), resized, S1.starts(), wrongVote(), S1.starts()], 1],
    [
      "started before the last old server's restart",
      [S4.hasQuorum([2, 4]), resized, S1.starts(), wrongVote(), S4.starts(), S1.starts()],
      0,
    ],
  ])("the disagreements of a server that %s", (_, script, count) => {
    expect(check(script, ofFive)).toMatchObject({
      divergences: { length: count },
      skipped: { length: 2 - count },
      unknown: 0,
    });
  });

  test("a skipped election cites its own server's line, or else the earliest", () => {
    const script = [S4.hasQuorum([2, 4]), resized, wrongVote(S3, 3), S3.starts(), S4.starts(), wrongVote()];
    expect(causesOf(script)).toEqual(["1: S3 small-quorum 2,3", "2: S3 small-quorum 2,3", "3: S4 small-quorum 2,4"]);
  });

  test("one server's older list does not hide another server's wrong vote in the same election", () => {
    const script = [S3.hasQuorum([2, 3]), S1.starts(), S1.votes(), smallQuorum, S1.hears(1, 5), S3.starts()];
    expect(check(script, ofFive)).toMatchObject({ skipped: [], divergences: [{ sid: 1 }], unknown: 1 });
  });

  test("an unchecked decision is skipped with its election", () => {
    const script = [S3.looks(), S3.is("LEADING"), S3.hasQuorum([2, 3]), S3.starts(), S1.votes()];
    expect(check(script, ofFive)).toMatchObject({ skipped: [{ election: 1 }], unknown: 0 });
  });
});
