// Which votes, timeouts and decisions agree with the algorithm, and how the replay goes on if they do not.
import { expect, test } from "vitest";
import { observerZxid } from "../../../src/real-ensembles/logs/records.ts";
import {
  asFollower,
  check,
  ofFive,
  S1,
  S2,
  S3,
  S4,
  type Script,
  second,
  trace,
  twinOf,
  type VoteDetails,
} from "./support/script.ts";

const none = { kind: "none" };
const voteFor = (leader: number, electionEpoch = 1) => ({ kind: "vote", vote: { leader }, electionEpoch });
const decision = (state: string, leader: number | null) => ({ kind: "decide", state, leader });
const later = { electionEpoch: 2 };

test.each<[string, Script]>([
  ["repeats its vote", [S1.adopts(2), S1.hears(1, 2)]],
  ["does not resend its vote after a timeout", [S1.timesOut(), S1.adopts(2)]],
  ["leaves an election before it logs its vote", [S1.hears(2, 2), S1.votes(later)]],
  ["joins a later election", S1.adopts(2, later)],
  [
    "sends its old vote with the new election epoch",
    [S1.hears(2, 2, later), S1.hears(1, 1, later), S1.hears(1, 2, later)],
  ],
  ["receives its own report", S1.hearsReport(1, 3)],
  ["receives its old vote just after a start", [S1.starts(), S1.hears(1, 3)]],
  ["restarts without the line about its start", [S1.exits(), S1.votes({ electionEpoch: 5 })]],
  ["logs no vote in its first election", [S1.exits(), S1.looks(), S1.votes({ electionEpoch: 5 })]],
])("a server agrees with the algorithm if it %s", (_, script) => {
  const { divergences, unknown, votes } = check([S1.votes(), script], ofFive);
  expect({ divergences, unknown }).toEqual({ divergences: [], unknown: 0 });
  expect(votes).toBeGreaterThan(0);
});

test.each<[string, Script, object, object]>([
  ["changes its vote without a reason", [S1.hears(1, 2), S1.hears(1, 2)], none, voteFor(2)],
  ["does so after a timeout", [S1.timesOut(), S1.hears(1, 2)], none, voteFor(2)],
  ["adopts the wrong vote", [S1.hears(2, 2), S1.hears(1, 3)], voteFor(2), voteFor(3)],
  ["skips a vote", [S1.hears(2, 2), S1.adopts(3)], voteFor(2), voteFor(3)],
  ["returns to its old vote", [S1.adopts(2), S1.hears(1, 1)], none, voteFor(1)],
  ["skips an election epoch", S1.votes({ electionEpoch: 3 }), voteFor(1, 2), voteFor(1, 3)],
  ["keeps its election epoch over a restart", [S1.starts(), S1.votes(later)], voteFor(1), voteFor(1, 2)],
  ["leads without a quorum", S1.is("LEADING"), none, decision("LEADING", 1)],
  [
    "leads instead of following",
    [S1.adopts(3), S1.hears(2, 3), S1.is("LEADING")],
    decision("FOLLOWING", 3),
    decision("LEADING", 1),
  ],
  [
    "follows instead of leading",
    [S1.hears(2, 1), S1.hears(3, 1), S1.is("FOLLOWING")],
    decision("LEADING", 1),
    decision("FOLLOWING", null),
  ],
  [
    "times out instead of following",
    [S1.adopts(3), 100, S1.hears(2, 3), 300, S1.timesOut(), 700, S1.timesOut(800)],
    decision("FOLLOWING", 3),
    none,
  ],
  [
    "times out instead of leading",
    [S1.hears(2, 1), S1.hears(3, 1), 300, S1.hears(4, 1), 600, S1.timesOut()],
    decision("LEADING", 1),
    none,
  ],
  [
    "times out again after a late timeout",
    [S1.hears(2, 1), 300, S1.hears(3, 1), S1.timesOut(), 900, S1.timesOut(800)],
    decision("LEADING", 1),
    none,
  ],
])("a server disagrees once if it %s", (_, script, expected, found) => {
  expect(check([S1.votes(), script], ofFive).divergences).toMatchObject([{ sid: 1, expected, found }]);
});

test.each<[string, Script, number]>([
  ["within finalizeWait of the quorum", [100, S3.hears(1, 3), 299], 0],
  ["that was due when the quorum came", [201, S3.hears(1, 3), 500], 0],
  ["that was not quite due then", [200, S3.hears(1, 3), 500], 1],
  ["after a better vote for an unlisted server", [S3.hears(1, 3), S3.hears(2, 4), 500], 0],
  ["after a worse vote for an unlisted server", [S3.hears(1, 3), S3.hears(2, 0), 500], 1],
  ["after a vote from an unlisted server", [S3.hears(1, 3), S3.hears(4, 4), 500], 1],
  ["after an empty vote", [S3.hears(1, 3), S3.hears(2, null), 500], 1],
  ["after the reports of a leader", [S3.hearsReport(1, 2), S3.hearsReport(2, 2), 500], 0],
])("the disagreements about a timeout %s", (_, script, count) => {
  expect(check([S3.votes(), script, S3.timesOut()])).toMatchObject({ votes: 1, divergences: { length: count } });
});

test.each<[string, Script, number]>([
  ["may still decide if it had a quorum", [S3.hears(1, 3), S3.hears(2, 4)], 0],
  ["may not decide if it had none", S3.hears(2, 4), 1],
  ["may not decide after a timeout", [S3.hears(1, 3), S3.hears(2, 4), S3.timesOut()], 1],
])("a server that gets a vote for an unlisted server %s", (_, script, count) => {
  expect(check([S3.votes(), script, S3.is("LEADING")])).toMatchObject({ decisions: 1, divergences: { length: count } });
});

test("a server's waits follow its log, up to the longest wait", () => {
  const timeouts = trace([S1.votes(), [400, 3200, 51_200, 60_000, 60_000].map((next) => S1.timesOut(next))]).events(
    "timeout",
  );
  expect(timeouts.map(({ wait }) => wait)).toEqual([200, 1600, 25_600, 51_200, 60_000]);
});

test.each<[string, Script, number[]]>([
  ["is taken from the log", [], [1, 2]],
  ["is left out after the decision", [S1.adopts(3), S1.is("FOLLOWING")], [1, 3]],
  ["is left out after a join", [S1.hearsReport(2, 3), S1.hearsReport(3, 3)], [1]],
])("an unexpected vote %s", (_, before, leaders) => {
  expect(
    trace([S1.votes(), before, S1.hears(1, 2)])
      .events("vote", 1)
      .map(({ vote }) => vote.leader),
  ).toEqual(leaders);
});

test("an unexpected vote still needs a quorum", () => {
  const { divergences } = check([S1.votes(), S1.hears(1, 2), S1.is("FOLLOWING")]);
  expect(divergences.map(({ found }) => found.kind)).toEqual(["vote", "decide"]);
});

test.each<[string, Script, object]>([
  [
    "its own vote",
    [S1.votes(), S1.hears(3, 3), S1.hearsReport(2, 2), S1.is("FOLLOWING")],
    { leader: 3, via: "quorum", supporters: [1, 3] },
  ],
  [
    "a follower's report",
    [S1.votes(), S1.hearsReport(2, 3, second), S1.is("FOLLOWING")],
    { leader: 3, via: "joined", electionEpoch: 2, supporters: [2] },
  ],
  [
    "the leader's report",
    [S1.votes(), S1.hearsReport(3, 3), S1.hears(1, 1), S1.is("FOLLOWING")],
    { leader: 3, via: "joined" },
  ],
  [
    "a report to an observer",
    [S1.looks(observerZxid), S1.hearsReport(2, 3), S1.is("OBSERVING")],
    { leader: 3, via: "joined" },
  ],
  [
    "its own role, despite a report",
    [S1.votes(), S1.hearsReport(2, 3), S1.is("LEADING")],
    { leader: 1, via: "quorum" },
  ],
  ["its own role, despite its vote", [S1.votes(), S1.adopts(3), S1.is("LEADING")], { leader: 1, supporters: [1] }],
  [
    "the server that leads",
    [S2.is("FOLLOWING"), S3.is("LEADING"), S1.looks(), S1.is("FOLLOWING")],
    { leader: 3, supporters: [] },
  ],
  [
    "the server that leads within a second",
    [S1.looks(), 100, S1.is("FOLLOWING"), 1100, S3.enters("LEADING", null), S2.is("LEADING")],
    { leader: 3 },
  ],
  [
    "a leader that is neither a twin nor itself",
    [
      S1.looks(),
      S1.is("FOLLOWING"),
      S3.is("LEADING"),
      twinOf(2).is("LEADING"),
      S4.hearsReport(5, 5, asFollower),
      S1.is("LEADING"),
    ],
    { leader: 3 },
  ],
])("an unexplained decision gets its leader from %s", (_, script, decided) => {
  expect(trace(script, ofFive).events("decide", 1)).toMatchObject([decided]);
});

test.each<[string, Script, object]>([
  ["a decision without any logged vote", [S3.looks(), S3.is("LEADING")], { unknown: 1, decisions: 0 }],
  [
    "a vote after a reconfiguration",
    [S1.reconfigures([1, 2, 3]), S1.votes(), S1.hears(1, 2), S1.hears(2, 2), S1.is("FOLLOWING")],
    { unknown: 1, decisions: 1 },
  ],
  [
    "a decision under a guessed list",
    [S2.reconfigures([1, 2, 3], [], true), S1.votes(), S1.is("LEADING")],
    { unknown: 1, decisions: 0 },
  ],
])("%s cannot be checked", (_, script, counts) => {
  expect(check(script)).toMatchObject({ divergences: [], ...counts });
});

// Vote.equals: 3.4.0 compares all fields, 3.4.6 the leader and its epoch, and a rolling upgrade only the leader.
test.each<[NonNullable<VoteDetails["release"]>, VoteDetails, VoteDetails, string]>([
  ["3.4.0", {}, {}, "joined"],
  ["3.4.0", { zxid: 1n }, {}, "kept"],
  ["3.4.6", { zxid: 1n }, {}, "joined"],
  ["3.4.6", { peerEpoch: 1 }, {}, "kept"],
  ["3.4.6", { peerEpoch: 1, unversioned: true }, {}, "joined"],
  ["3.4.6", { peerEpoch: 1 }, { unversioned: true }, "joined"],
  ["3.4.6", { peerEpoch: 1, unversioned: true }, { unversioned: true }, "kept"],
])("in %s, the outcome of the reports %o and %o is %s", (release, follower, leader, outcome) => {
  const both = { release, ...later };
  const script = [
    S1.votes({ release }),
    S1.hearsReport(2, 3, { ...both, ...follower }),
    S1.hearsReport(3, 3, { ...both, ...leader }),
  ];
  expect(trace(script).events("receive").at(-1)?.outcome).toBe(outcome);
});
