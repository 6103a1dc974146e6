// When a logged vote takes effect, in which round, and in which election.
import { expect, test } from "vitest";
import { sampleEach } from "../../support/tiers.ts";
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
  withObserver,
} from "./support/script.ts";

const fromS3 = (script: Script) =>
  trace(script)
    .events("receive", 1)
    .filter(({ from }) => from === 3);

test.each<[string, Script, number]>([
  ["a vote that is cast up to a second later", [S1.hears(3, 3), 1100, S3.votes()], 1100],
  ["a vote that is cast later still", [S1.hears(3, 3), 1101, S3.votes()], 100],
  ["a vote that is cast again after a restart", [S3.votes(), 200, S1.hears(3, 3), S3.starts(), S3.votes()], 200],
  [
    "a vote that differs from an earlier one in its election",
    [S3.votes(), S1.hears(3, 3, { electionEpoch: 2 }), 300, S3.looks()],
    300,
  ],
  [
    "a vote that differs from an earlier one in its zxid",
    [S3.votes(), S1.hears(3, 3, { zxid: 1n }), S3.starts(), 300, S3.looks(1n)],
    300,
  ],
  ["a vote that only a twin has cast so far", [twinOf(3).votes(), S1.hears(3, 3), 300, S3.votes()], 300],
  [
    "a report before its decision",
    [S3.votes(), S3.hears(2, 3), S1.hearsReport(3, 3, { peerEpoch: 1 }), 300, S3.is("LEADING")],
    300,
  ],
  [
    "a report of another leader than before",
    [S3.winsWith(2), S3.looks(), S1.hearsReport(3, 2), S3.hearsReport(2, 2), 300, S3.is("FOLLOWING")],
    300,
  ],
  ["a vote for the old leader in a new election", [S3.winsWith(2), S1.hears(3, 3, second), 300, S3.votes(second)], 300],
])("the arrival of %s", (_, script, t) => {
  expect(fromS3([S1.votes(), S3.starts(), 100, script])).toMatchObject([{ t }]);
});

test("a delayed vote delays its receiver's later lines", () => {
  const script = [
    S1.votes(),
    S2.looks(),
    S3.starts(),
    S1.adopts(3),
    S1.is("FOLLOWING"),
    300,
    S3.votes(),
    S2.seesCrash(1),
  ];
  expect(trace(script).events("state", 1)).toMatchObject([
    { t: 0 },
    { to: "FOLLOWING", t: 300 },
    { to: "DOWN", t: 302 },
  ]);
});

test("a crash comes after the server's earlier lines, even if they wait for a vote that no log shows", () => {
  const script = [S1.votes(), S3.starts(), S1.adopts(3), S1.is("FOLLOWING"), S3.seesCrash(1)];
  expect(trace(script).statesOf(1)).toBe("LOOKING FOLLOWING DOWN");
});

test.each([
  [3, 100],
  [2, 300],
])("an observer gets a vote for S%i at %i ms, because a reply can name an old leader", (leader, t) => {
  const vote = { electionEpoch: 3, peerEpoch: 2 };
  const oldTerms = [S1.elects(3), S1.winsWith(2, second)];
  const script = [S4.looks(), oldTerms, S1.votes(vote), 100, S4.hears(1, leader, vote), 300, S1.adopts(leader, vote)];
  expect(trace(script, withObserver).events("receive", 4)).toMatchObject([{ t }]);
});

test("a vote is one round later than the earliest vote that can have caused it", () => {
  const script = [
    S1.votes(),
    S1.hears(2, 5),
    S1.hears(1, 5),
    S1.hears(3, 5),
    S1.hears(5, 5),
    S1.hearsReport(4, 5),
    S1.is("FOLLOWING"),
    S1.hearsReport(1, 5, { ...asFollower, peerEpoch: 1 }),
  ];
  const { events, result } = trace(script, ofFive);
  expect(events("receive").map(({ round }) => round)).toEqual([1, 2, 3, 3, 1, 2, 3]);
  expect(result.rounds).toBe(3);
});

test("only a notification keeps the election epoch -1, and a server sends nothing to itself", () => {
  const vote = { leader: 1, zxid: 0n, peerEpoch: 0, electionEpoch: -1 };
  const { events } = trace([
    S1.hears(2, 2, { electionEpoch: -1 }),
    [1, 3].map((to) => S1.logs({ kind: "sending", to, vote })),
  ]);
  expect(events("send")).toMatchObject([{ to: 3, electionEpoch: -1 }]);
  expect(events("receive")).toMatchObject([{ electionEpoch: -1 }]);
  expect(events("vote")).toMatchObject([{ electionEpoch: 0 }]);
});

sampleEach<[string, Script, string]>([
  ["before the first election", [S1.starts(), S1.hears(3, 3), S1.is("LOOKING"), S1.votes()], "adopted"],
  ["before the next election", [S1.elects(2), S1.leaves(), S1.hears(3, 3, second), S1.votes(second)], "adopted"],
  ["after the line LOOKING", [S1.elects(2), S1.is("LOOKING"), S1.hears(3, 3, second), S1.votes(second)], "adopted"],
  [
    "before the line LOOKING",
    [S2.votes(), S1.elects(2), S1.hears(3, 3, second), S1.is("LOOKING"), S1.hears(2, 2), S1.votes(second)],
    "adopted",
  ],
  ["just after a decision", [S1.elects(2), S1.hears(3, 3, second), 5000, S1.votes(second)], "ignored"],
  ["before an exit", [S1.starts(), S1.hears(3, 3), S1.exits(), S1.votes()], "ignored"],
  ["at a follower", S1.hears(3, 3, asFollower), "replied"],
  ["at a follower, as a report", S1.hearsReport(3, 3, asFollower), "ignored"],
  ["in finalizeWait, where the log ends", [S1.votes(), S1.adopts(2), S1.hears(3, 3), S1.seesCrash(2)], "adopted"],
  [
    "in finalizeWait, before another election",
    [S1.votes(), S1.adopts(2), S1.hears(3, 3), S1.looks(), S1.is("FOLLOWING")],
    "adopted",
  ],
  [
    "in finalizeWait, before a restart",
    [S1.votes(), S1.adopts(2), S1.hears(3, 3), S1.starts(), S1.is("FOLLOWING")],
    "adopted",
  ],
  [
    "in finalizeWait, and is sent on",
    [S1.votes(), S1.adopts(2), S1.adopts(3), S1.hears(2, 2), S1.is("FOLLOWING")],
    "adopted",
  ],
  [
    "too late to be sent on",
    [S1.votes(), S1.adopts(2), S1.hears(3, 3), S1.hears(2, 3), S1.hears(1, 2), S1.enters("FOLLOWING", null)],
    "ignored",
  ],
  [
    "in time, as a line a second after the decision shows",
    [S1.votes(), S1.adopts(2), S1.hears(3, 3), 300, S1.is("FOLLOWING"), 1300, S1.hears(1, 3, asFollower)],
    "adopted",
  ],
  [
    "too late, whatever a still later line shows",
    [S1.votes(), S1.adopts(2), S1.hears(3, 3), 300, S1.is("FOLLOWING"), 1301, S1.hears(1, 3, asFollower)],
    "ignored",
  ],
  [
    "too late, whatever the server's own report says",
    [S1.votes(), S1.adopts(2), S1.hears(3, 3), S1.is("FOLLOWING"), S1.hearsReport(1, 3, asFollower)],
    "ignored",
  ],
])("the outcome of a better vote that arrives %s", (_, script, outcome) => {
  expect(fromS3(script)).toMatchObject([{ outcome }]);
});

// The quorum is there at 100 ms. Timestamps are cut to whole ms, so finalizeWait can look like 199 ms.
test.each<[string, Script, string]>([
  ["after finalizeWait", [S1.seesCrash(3), 299], "ignored"],
  ["sooner", 298, "kept"],
  ["after a timeout", [400, S1.timesOut()], "kept"],
  ["after a vote that renews the quorum", [S1.hears(2, 2), 400], "kept"],
  ["after a second report", [S1.hearsReport(2, 3, second), 400], "kept"],
])("the outcome of a better leader's report, if the server decides %s", (_, then, outcome) => {
  const script = [
    S1.votes(),
    99,
    S1.adopts(2),
    150,
    S1.hears(2, 2),
    S1.hearsReport(3, 3, second),
    then,
    S1.is("FOLLOWING"),
  ];
  expect(fromS3(script)).toMatchObject([{ outcome }]);
});

test("a vote that waits for an election arrives when that begins", () => {
  expect(fromS3([S3.votes(), S1.starts(), S1.hears(3, 3), 300, S1.votes()])).toMatchObject([{ t: 300, at: "3" }]);
});

test("a vote from before an election is enough to check its decision", () => {
  expect(check([S3.starts(), S3.hears(1, 1), S3.looks(), S3.is("LEADING")]).divergences).toHaveLength(1);
});

sampleEach<[string, Script, string[]]>([
  ["counts if the server sends it on", [1000, S1.votes(), S1.hears(1, 3)], ["1000", "0"]],
  ["is no cause after more than a second", [1001, S1.votes(), S1.hears(1, 3)], ["1001", "1003"]],
  [
    "is no cause if a report came after it",
    [S1.hearsReport(2, 3, asFollower), 500, S1.votes(), S1.hears(1, 3)],
    ["500", "502"],
  ],
  ["does not count if nothing shows that", [500, S1.votes()], ["500"]],
  ["does not count if the server votes for a worse one", [500, S1.votes(), S1.adopts(2)], ["500", "502"]],
  [
    "does not count if a later copy explains as much",
    [500, S1.votes(), S1.adopts(3), S1.is("FOLLOWING")],
    ["500", "502"],
  ],
  [
    "gives way to a copy that also shows the old role",
    [500, S1.looks(), S1.hears(3, 3, asFollower), S1.hears(1, 1), S1.hears(1, 3)],
    ["500", "501"],
  ],
])("a vote that a follower logs before its election %s", (_, then, causes) => {
  const script = [S1.hears(3, 3, asFollower), then];
  expect(
    trace(script)
      .events("vote", 1)
      .map(({ at }) => at),
  ).toEqual(causes);
  expect(fromS3(script).filter(({ at }) => at === "0")).toHaveLength(1);
});

sampleEach<[string, Script, number[]]>([
  ["in its place", [S1.hears(4, 4), S1.hears(1, 5)], [5, 4, 1]],
  ["after one other vote", [S1.hears(4, 4), S1.hears(1, 4), S1.hears(1, 5)], [4, 5, 1, 1]],
  [
    "after two other votes",
    [S1.hears(3, 3), S1.hears(4, 4), [3, 4, 5].map((leader) => S1.hears(1, leader))],
    [3, 4, 5, 1, 1, 1],
  ],
  ["between two other votes", [S1.hears(3, 3), S1.hears(4, 4), S1.hears(1, 3), S1.hears(1, 5)], [3, 5, 4, 1, 1]],
  [
    "later, despite repeated own votes",
    [S1.hears(1, 2), S1.adopts(4), S1.hears(1, 4), S1.hears(1, 5)],
    [1, 4, 5, 1, 1, 1],
  ],
  [
    "later, despite a vote in the next election",
    [S1.adopts(4), S1.hears(1, 5), S1.hears(1, 1, second)],
    [4, 5, 1, 1, 1],
  ],
  ["later, despite an own report", [S1.adopts(4), S1.hears(1, 5), S1.hearsReport(1, 3)], [4, 5, 1, 1, 1]],
  ["in its place if no order explains the votes", [S1.hears(1, 4), S1.hears(4, 4), S1.hears(1, 5)], [5, 1, 4, 1]],
])("the vote that ends finalizeWait is handled %s", (_, then, senders) => {
  const received = trace([S1.votes(), S1.adopts(2), S1.hears(3, 2), S1.hears(5, 5), then], ofFive).events("receive");
  expect(received.slice(4).map(({ from }) => from)).toEqual(senders);
});

test.each<[string, Script, number]>([
  [
    "its own first vote",
    [
      S1.hears(2, 1, { peerEpoch: 7 }),
      S1.hears(1, 3, { peerEpoch: 8 }),
      S1.hearsReport(1, 1),
      S1.hears(1, 1, { peerEpoch: 5 }),
    ],
    5,
  ],
  ["its zxid, and not from the next election", S1.votes({ peerEpoch: 5 }), 2],
])("a server's epoch comes from %s", (_, then, peerEpoch) => {
  expect(trace([S1.looks(0x200000001n), then]).events("vote", 1)[0]?.vote).toEqual({
    leader: 1,
    zxid: 0x200000001n,
    peerEpoch,
  });
});

test.each([
  [99, "ignored"],
  [100, "adopted"],
])("the search for a decision is bounded: before %i more votes, a better vote is %s", (length, outcome) => {
  const repeats = Array.from({ length }, () => S1.hears(2, 2));
  expect(fromS3([S1.votes(), S1.adopts(2), S1.hears(3, 3), repeats, S1.is("FOLLOWING")])).toMatchObject([{ outcome }]);
});
