import { expect, test } from "vitest";
import { observerZxid } from "../../../src/real-ensembles/logs/records.ts";
import { sampleEach } from "../../support/tiers.ts";
import { asFollower, check, S1, S2, S3, type Script, second, trace, twinOf } from "./support/script.ts";

const following = S3.joins(2, 1);
const leading = S3.winsWith(1);

sampleEach<[string, Script, string, string?]>([
  ["a first start", S3.starts(), "start"],
  ["a start and the line LOOKING", [S3.starts(), S3.is("LOOKING")], "start"],
  ["a second start", [following, S3.leaves("EOFException"), S3.starts()], "restart"],
  ["an exit", [following, S3.exits(), S3.is("LOOKING")], "restart"],
  ["the beginning of the log", [], "left"],
  ["a role that ends without a line", following, "left"],
  ["a leader whose role ends without a line", leading, "left"],
  ["a timeout", [following, S3.leaves("Read timed out"), S3.is("LOOKING")], "leader-silent", "Read timed out"],
  ["a refusal", [following, S3.leaves("ConnectException")], "leader-unreachable", "ConnectException"],
  ["two reasons", [following, S3.leaves("EOFException"), S3.leaves("Read timed out")], "leader-lost", "EOFException"],
  ["a reason on the second line", [following, S3.leaves(), S3.leaves("EOFException")], "leader-lost", "EOFException"],
  ["an unknown reason", [following, S3.leaves("Disk full"), S3.leaves("EOFException")], "left", "Disk full"],
  ["a shutdown before serving", [leading, S3.resigns("Forcing shutdown")], "quorum-never", "Forcing shutdown"],
  [
    "a shutdown while serving",
    [leading, S3.enters("LEADING", "broadcast"), S3.resigns("Forcing shutdown")],
    "quorum-lost",
    "Forcing shutdown",
  ],
  ["a wait for followers", [leading, S3.resigns("Waiting for a quorum")], "quorum-never", "Waiting for a quorum"],
  ["the loss of followers", [leading, S3.resigns("Only 0 followers")], "quorum-lost", "Only 0 followers"],
  ["a leader's unknown reason", [leading, S3.resigns("Disk full")], "left", "Disk full"],
])("the reason for an election after %s", (_, before, reason, detail) => {
  const { elections } = check([before, 5000, S3.votes(second)]);
  expect(elections.at(-1)?.looking).toStrictEqual([{ sid: 3, reason, ...(detail && { detail }) }]);
});

test("a log that begins with election epoch 1 begins with a start", () => {
  expect(trace(S1.votes()).events("state")).toMatchObject([{ from: "DOWN", reason: "start", electionEpoch: 1 }]);
});

sampleEach<[string, Script, string]>([
  ["begins with a timeout", [S1.timesOut(), 5000, S1.timesOut()], "LOOKING"],
  ["begins with a vote", [S3.looks(), S1.hears(2, 2), S1.is("FOLLOWING"), S1.looks()], "LOOKING FOLLOWING LOOKING"],
  [
    "begins with a vote and a phase",
    [S3.looks(), S1.hears(2, 2), S1.enters("FOLLOWING", null), S1.looks()],
    "LOOKING FOLLOWING LOOKING",
  ],
  ["repeats a role", [S1.is("FOLLOWING"), 5000, S1.is("FOLLOWING")], "FOLLOWING"],
  ["has two elections in a row", [S1.looks(), S1.looks()], "LOOKING"],
  ["has a late timeout", [S1.elects(3), S1.timesOut()], "LOOKING FOLLOWING"],
  ["has a late vote", [S1.elects(3), S1.hears(2, 3)], "LOOKING FOLLOWING"],
  ["exits and starts", [S1.looks(), S1.exits(), S1.starts(), S1.looks()], "LOOKING DOWN LOOKING"],
  ["starts without an exit", [S1.looks(), S1.starts()], "LOOKING DOWN?"],
  ["ends in a crash that a peer sees", [S1.looks(), S2.seesCrash(1)], "LOOKING DOWN"],
  ["ends in a crash that an election reveals", [S1.looks(), { ...S2.looks(), died: [1] }], "LOOKING DOWN?"],
  ["has a role after an exit", [S1.looks(), S1.exits(), S1.is("FOLLOWING")], "LOOKING DOWN FOLLOWING"],
  ["shows its role only in a vote", [S1.votes(), S1.adopts(3), S1.hears(2, 3, asFollower)], "LOOKING FOLLOWING"],
  [
    "shows its old role before another vote",
    [S1.votes(), S1.hears(2, 2, asFollower), S1.seesCrash(3), S1.hears(1, 1)],
    "LOOKING",
  ],
  ["shows its old role before a timeout", [S1.votes(), S1.hears(2, 2, asFollower), S1.timesOut()], "LOOKING"],
  [
    "shows a role between two elections",
    [S1.votes(), S2.looks(), S1.hears(2, 2, asFollower), S1.votes(second)],
    "LOOKING FOLLOWING LOOKING",
  ],
])("the states of a server whose log %s", (_, script, states) => {
  expect(trace(script).statesOf(1)).toBe(states);
});

test.each([S1.is("FOLLOWING"), S1.enters("FOLLOWING", null), S1.hears(3, 3, asFollower)])(
  "a server decides at the first vote that shows its role, before a $entry.kind line",
  (next) => {
    const script = [S1.votes(), S1.adopts(3), 300, S1.hears(2, 3, asFollower), next, S1.hears(2, 3)];
    expect(trace(script).events("decide", 1)).toMatchObject([{ t: 300 }]);
  },
);

test("an exit has the election epoch of the server", () => {
  expect(
    trace([S1.votes(second), S1.exits()])
      .events("state")
      .at(-1),
  ).toMatchObject({ reason: "exited", electionEpoch: 2 });
});

test.each<[string, Script, string]>([
  ["confirms its recent report", [S1.hearsReport(2, 3), 300, S2.is("FOLLOWING")], "FOLLOWING?"],
  [
    "may be in another election than its old vote",
    [S1.hears(2, 2), S1.hearsReport(3, 3), 5000, S2.timesOut()],
    "LOOKING? LOOKING",
  ],
  ["follows the known leader", [S1.hearsReport(2, 3), S1.hearsReport(3, 3), 5000, S2.is("FOLLOWING")], "FOLLOWING?"],
  ["may follow another leader", [S1.hearsReport(2, 3), 301, S2.is("FOLLOWING")], "FOLLOWING? FOLLOWING"],
  [
    "loses the leader that it reported",
    [S1.hearsReport(2, 3), 5000, S2.leaves("EOFException"), S2.looks()],
    "FOLLOWING? LOOKING",
  ],
  [
    "cannot reach a leader that it has chosen since",
    [S1.hearsReport(2, 3), 5000, S2.leaves("ConnectException"), S2.looks()],
    "FOLLOWING? FOLLOWING LOOKING",
  ],
])("a server whose log begins late %s", (_, script, states) => {
  expect(trace([S1.votes(), 100, script]).statesOf(2)).toBe(states);
});

test("a server that logs an observer's zxid votes for nobody, even if it is listed as a voter", () => {
  const { events, result } = trace([S1.looks(observerZxid), S1.exits()]);
  expect(events("vote")).toMatchObject([{ vote: { leader: null } }]);
  expect(result.servers[0]).toMatchObject({ zxid: 0n, currentEpoch: 0 });
});

test("a log with only states has no votes, tallies or decisions", () => {
  const { events, statesOf } = trace([S1.looks(null), S1.is("FOLLOWING")]);
  expect(statesOf(1)).toBe("LOOKING FOLLOWING");
  expect([...events("vote"), ...events("tally"), ...events("decide")]).toEqual([]);
});

test("a second process with the same sid adds only its received votes", () => {
  const twin = twinOf(1);
  const alone = trace(S1.elects(3));
  const both = trace([
    S1.elects(3),
    5000,
    twin.starts(),
    twin.elects(2),
    twin.enters("FOLLOWING", "broadcast"),
    twin.exits(),
  ]);
  expect(both.result.servers).toEqual(alone.result.servers);
  for (const type of ["state", "vote", "tally", "decide", "phase"] as const)
    expect(both.events(type)).toEqual(alone.events(type));
  expect(
    both
      .events("receive")
      .filter(({ claimed }) => claimed)
      .map(({ from }) => from),
  ).toEqual([1, 2, 1]);
});
