import { expect, test } from "vitest";
import { sampleEach } from "../../support/tiers.ts";
import {
  asFollower,
  asLeader,
  election,
  S1,
  S2,
  S3,
  type Script,
  second,
  trace,
  withObserver,
} from "./support/script.ts";

const closed = "java.io.EOFException";
const reconfigured = "java.lang.Exception: changes proposed in reconfig";

sampleEach<[string, Script, string]>([
  ["nothing happens", [], "LEADING"],
  ["it closes its follower's connection", [S1.leaves(closed), S1.looks()], "LEADING?"],
  ["its follower times out", [S1.leaves("Read timed out"), S1.looks()], "LEADING"],
  ["its follower gives no reason", [S1.leaves(), S1.looks()], "LEADING"],
  [
    "it loses an observer",
    [S1.logs({ kind: "left", role: "OBSERVING", reason: "" }, { cause: closed }), S1.looks()],
    "LEADING",
  ],
  ["it logs a second before the connection ends", [S3.accepts(2), 6000, S1.leaves(closed), S1.looks()], "LEADING"],
  ["it logs earlier than that", [S3.accepts(2), 6001, S1.leaves(closed), S1.looks()], "LEADING?"],
  ["it answers the follower that it lost", [S1.leaves(closed), S1.looks(), S1.hearsReport(3, 3)], "LEADING"],
  ["only its old vote arrives", [S1.leaves(closed), S1.looks(), S1.hears(3, 3)], "LEADING?"],
  ["another log still follows it", [S2.starts(), S2.joins(3, 1), 9000, S1.leaves(closed), S1.looks()], "LEADING"],
  ["only a server without a log still follows it", [S1.leaves(closed), S1.looks(), S1.hearsReport(2, 3)], "LEADING?"],
  ["a vote has its epoch", S1.votes(second), "LEADING"],
  ["a vote has a later epoch", S1.votes({ ...second, peerEpoch: 2 }), "LEADING?"],
  ["another server has a quorum in a later epoch", [S1.looks(), S2.hasQuorum([1, 2], 2)], "LEADING?"],
  ["another log begins with an election", [S1.looks(), S2.looks()], "LEADING?"],
  ["another log begins with a timeout", [S1.looks(), S2.timesOut()], "LEADING?"],
  ["another log begins with LOOKING", [S1.looks(), S2.is("LOOKING")], "LEADING?"],
  ["another log begins with a start", [S1.looks(), S2.starts(), S2.looks()], "LEADING"],
  ["it logs a second before such an election", [S3.accepts(2), S1.looks(), 6000, S2.looks()], "LEADING"],
  ["another server logs LEADING", [S1.looks(), S2.is("LEADING")], "LEADING?"],
  ["another server logs a leader's phase", [S1.looks(), S2.enters("LEADING", "broadcast")], "LEADING?"],
  ["a server without a log is elected", S1.elects(2, second), "LEADING?"],
  ["it logs after another server's election", [S1.looks(), S2.is("LEADING"), S3.hasQuorum([1, 3])], "LEADING"],
  ["a follower still names it in a split", [S1.looks(), S1.hearsReport(2, 3), S1.is("LEADING")], "LEADING"],
  [
    "only one of two followers still names it",
    [S1.looks(), S1.hearsReport(2, 3), S1.hearsReport(4, 1), S1.is("LEADING")],
    "LEADING",
  ],
  [
    "that follower has voted since",
    [S1.looks(), S1.hearsReport(2, 3), S1.hears(2, 3, second), S1.is("LEADING")],
    "LEADING?",
  ],
  ["that follower names the other leader", [S1.looks(), S1.hearsReport(2, 1), S1.is("LEADING")], "LEADING?"],
  [
    "that report is as old as its last line",
    [S3.accepts(2), S1.looks(), 6000, S1.hearsReport(2, 3), S1.is("LEADING")],
    "LEADING?",
  ],
  ["a reconfiguration names no other leader", S1.leaves(reconfigured), "LEADING"],
  [
    "a reconfiguration names another leader",
    [S1.leaves(reconfigured), S2.is("LEADING"), S3.hasQuorum([1, 3])],
    "LEADING?",
  ],
])("the state of a leader with a log if %s", (_, script, state) => {
  expect(trace([election(3, 1), S3.hasQuorum([1, 3]), 5000, script]).finalStates[2]).toBe(state);
});

test.each<[string, Script, string]>([
  ["nothing happens", [], "LEADING"],
  ["a log shows another leader", S2.is("LEADING"), "LEADING?"],
  ["only a report shows another leader", S1.hearsReport(2, 2, asFollower), "LEADING"],
  ["another server is elected", S1.elects(2, second), "LEADING?"],
  ["its follower leaves in a reconfiguration", S1.leaves(reconfigured), "LEADING?"],
  ["it is elected again after that", [S1.leaves(reconfigured), S1.elects(3, second)], "LEADING"],
  ["it is elected again, and the follower stops", [S1.elects(3, second), S1.exits()], "LEADING"],
])("the state of a leader without a log if %s", (_, script, state) => {
  expect(trace([S1.elects(3), 5000, script]).finalStates[2]).toBe(state);
});

test.each<[string, Script, string]>([
  ["reports the same leader", [5000, S3.hearsReport(2, 3, asLeader)], "FOLLOWING"],
  ["reports a later epoch", [5000, S3.hearsReport(2, 3, { ...asLeader, ...second })], "FOLLOWING?"],
  ["votes for itself within a second", [1100, S3.hears(2, 2, asLeader)], "FOLLOWING"],
  ["votes for itself later", [1101, S3.hears(2, 2, asLeader)], "FOLLOWING?"],
  ["was LOOKING, and changes its vote", [S2.looks(), 5000, S3.hears(2, 3, asLeader)], "LOOKING"],
  ["was down, and its vote arrives", [S2.exits(), 5000, S3.hears(2, 2, asLeader)], "DOWN"],
  ["was LOOKING, and gets a follower", [S2.looks(), 5000, S1.elects(2, second)], "LOOKING?"],
])("the state of a server whose log has ended, if it %s", (_, script, state) => {
  expect(trace([election(3, 2), 100, S2.is("FOLLOWING"), script]).finalStates[1]).toBe(state);
});

test("a follower that is elected after the end of its log puts the old leader in doubt", () => {
  expect(trace([election(3, 2), 5000, S1.starts(), S1.elects(2, second)]).finalStates).toEqual([
    "FOLLOWING",
    "FOLLOWING?",
    "LEADING?",
  ]);
});

test("a report does not contradict a follower whose log names no leader", () => {
  expect(trace([S2.is("FOLLOWING"), 5000, S1.votes(), S1.hearsReport(2, 3)]).finalStates[1]).toBe("FOLLOWING");
});

test("a silent voter is down, but a silent observer may be running", () => {
  expect(trace(S3.winsWith(1), withObserver).finalStates).toEqual(["FOLLOWING?", "DOWN", "LEADING", "DOWN?"]);
});

test("each server ends with its own last vote", () => {
  const script = [
    S1.elects(3),
    5000,
    S1.votes({ ...second, zxid: 7n }),
    S1.adopts(2, { electionEpoch: 4, peerEpoch: 3, zxid: 5n }),
  ];
  expect(trace(script).result).toMatchObject({
    leader: null,
    electionEpoch: 4,
    rounds: 2,
    notifications: 6,
    t: 5003,
    servers: [
      { leader: 2, zxid: 5n, peerEpoch: 3, electionEpoch: 4, currentEpoch: 1 },
      { leader: 2, zxid: 5n, peerEpoch: 3, electionEpoch: 4, currentEpoch: 3 },
      { leader: 3, zxid: 0n, peerEpoch: 0, electionEpoch: 1, currentEpoch: 0 },
    ],
  });
});

test("a server that stops before any decision keeps its zxid and epoch, and has no leader", () => {
  const [server] = trace([S1.votes({ zxid: 7n, peerEpoch: 2 }), S1.exits()]).result.servers;
  expect(server).toEqual({
    sid: 1,
    state: "DOWN",
    leader: null,
    zxid: 7n,
    peerEpoch: 2,
    electionEpoch: 0,
    currentEpoch: 2,
  });
});

test.each<[string, Script, number | null]>([
  ["has a follower", [], 3],
  ["has lost its follower", S1.exits(), null],
  ["may have stopped", [S1.leaves(closed), S1.looks(), S1.hearsReport(2, 3)], null],
  ["has no follower, but another server has one", [S1.exits(), S3.hearsReport(2, 1, asLeader)], null],
  ["has two of four votes", S3.reconfigures([1, 2, 3, 4]), null],
  ["has two of four votes, but the others may be removed", S3.reconfigures([1, 2, 3, 4], [], true), 3],
])("the leader of the result, if S3 %s", (_, script, leader) => {
  expect(trace([election(3, 1), 5000, script], withObserver).result.leader).toBe(leader);
});

test("a removed leader is inferred to follow after the handover, if its log has only a setting", () => {
  const setting = S3.logs({ kind: "interval", which: "min", ms: 200 });
  const takesOver = [S1.reconfigures([1, 2]), S1.is("LEADING")];
  expect(trace([setting, S1.elects(3), 5000, takesOver]).finalStates[2]).toBe("FOLLOWING?");
});
