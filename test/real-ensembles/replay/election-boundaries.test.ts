// What counts as one election, and what its summary says.

import { expect, test } from "vitest";
import { SelectedElections } from "../../../src/real-ensembles/replay/select-elections.ts";
import { sampleEach } from "../../support/tiers.ts";
import {
  asFollower,
  asLeader,
  check,
  election,
  openScript,
  S1,
  S2,
  S3,
  type Script,
  second,
  twinOf,
} from "./support/script.ts";

const asks = S3.hears(2, 2, asLeader);
const won = [S3.votes(), S3.hears(1, 3), 100, S3.is("LEADING")];

test.each<[string, Script, number[]]>([
  ["a server comes while another looks", [S1.looks(), S1.is("LOOKING"), 5000, S2.looks()], [0]],
  ["one of two servers has decided", [S1.looks(), S3.looks(), S1.is("FOLLOWING"), 5000, S2.looks()], [0]],
  ["the only server has decided", [S1.looks(), S1.enters("FOLLOWING", null), 5000, S2.looks()], [0, 5000]],
  ["the only server has exited", [S1.looks(), S1.exits(), 5000, S2.looks()], [0, 5000]],
  ["the only server has crashed", [S1.looks(), S2.seesCrash(1), 5000, S2.looks()], [0, 5000]],
  ["the only server restarts", [S1.looks(), S1.starts(), 5000, S1.looks()], [0, 5000]],
  ["only its twin has decided", [S1.looks(), twinOf(1).is("FOLLOWING"), 5000, S2.looks()], [0]],
  ["a log begins in an election", [S1.hears(1, 1), S1.is("FOLLOWING"), 5000, S1.looks()], [0, 5000]],
  ["a second log begins in an election", [won, 5000, S2.hears(2, 2)], [0, 5000]],
  ["a vote arrives a second after the decision", [won, 1100, asks], [0]],
  ["a vote arrives later", [won, 1000, S3.enters("LEADING", "broadcast"), 1101, asks], [0, 1101]],
  [
    "a vote arrives just after an election without logged votes",
    [won, 5000, S3.looks(), S3.is("LEADING"), asks],
    [0, 5000],
  ],
  [
    "a follower's log begins as the leader resigns",
    [won, S3.resigns(""), S2.hearsReport(1, 3, asFollower), 5000, S3.winsWith(1, second), 9000, S3.looks()],
    [0, 5000, 9000],
  ],
  ["a phase shows the decision", [S3.votes(), S3.enters("LEADING", null), 5000, asks], [0, 5000]],
  ["a vote reaches the leader's twin", [won, 5000, twinOf(3).hears(2, 2, asLeader), 9000, asks], [0, 9000]],
  ["a report comes before a vote", [won, 5000, S3.hearsReport(2, 3, asLeader), 9000, asks], [0, 9000]],
  ["a vote is resent after the longest wait", [won, 5000, asks, 70_000, asks], [0, 5000]],
  ["a vote comes later than that", [won, 5000, asks, 70_001, asks], [0, 5000, 70_001]],
  ["a voter's connection breaks", [won, 5000, asks, S3.logs({ kind: "broken", to: 2 }), 9000, asks], [0, 5000, 9000]],
  [
    "a voter dies",
    [won, 5000, asks, S3.logs({ kind: "unreachable", to: 2, address: "" }, { died: [2] }), 9000, asks],
    [0, 5000, 9000],
  ],
  ["a voter asks again after another election", [won, 5000, asks, S3.winsWith(1, second), 9000, asks], [0, 5000, 9000]],
  ["a server looks a second after a vote", [won, 5000, asks, 6000, S1.looks()], [0, 5000]],
  ["a server looks later", [won, 5000, asks, 6001, S1.looks()], [0, 5000, 6001]],
  ["the voter has joined meanwhile", [won, 5000, asks, S3.accepts(2), 5500, S1.looks()], [0, 5000, 5500]],
  ["another server has joined meanwhile", [won, 5000, asks, S3.accepts(1), 5500, S1.looks()], [0, 5000]],
  ["the voter has connected to another leader", [won, 5000, asks, S1.accepts(2), 5500, S3.looks()], [0, 5000]],
  ["another server has started meanwhile", [won, 5000, asks, S1.starts(), 5500, S1.looks()], [0, 5000]],
  ["two logged elections are close together", [S1.hears(1, 1), S1.is("FOLLOWING"), 500, S1.looks()], [0, 500]],
])("the starts of the elections if %s", (_, script, starts) => {
  expect(check(script).elections.map(({ start }) => start.ms)).toEqual(starts);
});

const allLogs = [election(3, 1), S2.joins(3, 1)];

// The next election follows at 9 s.
sampleEach<[string, Script, number]>([
  ["the leader's exit", [allLogs, 5000, S3.exits()], 5000],
  ["a follower's exit", [allLogs, 5000, S2.exits()], 9000],
  ["the leader's crash", [allLogs, 5000, S1.seesCrash(3)], 5000],
  ["a follower's crash", [allLogs, 5000, S1.seesCrash(2)], 9000],
  ["a leader's death that only a start reveals", [allLogs, 5000, { ...S1.starts(), died: [3] }], 9000],
  ["the crash that ends the quorum", [allLogs, 5000, S3.seesCrash(2), 6000, S3.seesCrash(1)], 6000],
  ["a second crash after a restart", [allLogs, 5000, S3.seesCrash(2), S2.starts(), S3.seesCrash(1)], 9000],
  ["a second crash after a sign of life", [allLogs, 5000, S3.seesCrash(2), asks, S3.seesCrash(1)], 9000],
  [
    "two crashes after a reconfiguration",
    [allLogs, S3.reconfigures([3]), 5000, S3.seesCrash(2), S3.seesCrash(1)],
    9000,
  ],
  [
    "two crashes without a known leader",
    [S1.is("FOLLOWING"), S2.is("FOLLOWING"), 5000, S1.seesCrash(3), S1.seesCrash(2)],
    9000,
  ],
  ["the crash of a winner without a log", [S1.elects(3), 5000, S1.seesCrash(3)], 5000],
  [
    "the crash of a reported leader",
    [S1.hearsReport(3, 3, asFollower), S1.hearsReport(2, 3, asFollower), 5000, S1.seesCrash(3)],
    5000,
  ],
  [
    "the crash of a follower whose old report says LEADING",
    [allLogs, S1.hearsReport(2, 2, asFollower), 5000, S1.seesCrash(2)],
    9000,
  ],
  [
    "the crash of a former leader that a late report names",
    [S3.elects(2), S3.winsWith(1, second), S3.hearsReport(1, 2, asLeader), 5000, S3.seesCrash(2)],
    9000,
  ],
  ["a crash after a server has left its leader", [allLogs, S1.leaves(), 5000, S1.seesCrash(2)], 5000],
  ["a vote of a server without a log", [won, 8500, asks], 8500],
  ["a vote of a server that then restarts", [won, 8500, asks, S2.starts()], 9000],
  ["a late vote", [allLogs, 5000, S1.hears(2, 3)], 9000],
  ["a twin's election", [allLogs, 5000, twinOf(1).votes()], 9000],
  ["the votes that reach a follower", [S1.hearsReport(3, 3, asFollower)], 9000],
])("where the trace of an election begins after %s", (_, before, firstMs) => {
  const { ensemble, read } = openScript([before, 9000, S1.looks()]);
  const selected = new SelectedElections(
    ({ start }) => start.ms === 9000,
    () => {},
  );
  read(selected);
  expect([...selected.lines(ensemble)][1]).toMatchObject({ t: 0, at: `${firstMs}` });
});

const elected = (leader: number, supporters: number[]) => ({ kind: "elected", leader, supporters });
const joined = (leader: number, sids: number[]) => ({ kind: "joined", leader, sids });
const twoWinners = [S3.votes(), S2.winsWith(1), S3.hears(1, 3)];

sampleEach<[string, Script, object]>([
  ["nobody decides", [S1.votes(), S1.exits()], { kind: "none" }],
  ["a follower logs no votes", [S1.looks(), S1.is("FOLLOWING")], { kind: "unknown", sids: [1] }],
  ["another server names the leader", [S1.looks(), S2.looks(), S1.is("FOLLOWING"), S2.joins(3, 1)], joined(3, [2])],
  ["two servers join different leaders", [S2.looks(), S1.joins(2, 3), S2.joins(3, 1)], joined(3, [2])],
  ["two servers win", [twoWinners, S3.is("LEADING")], { ...elected(3, [1, 3]), rivals: [2] }],
  ["the first winner stops", [twoWinners, S2.exits(), S3.is("LEADING")], elected(3, [1, 3])],
  ["the second winner stops", [S1.looks(), 5000, twoWinners, S3.is("LEADING"), S3.exits()], elected(3, [1, 3])],
  [
    "an older leader's log begins",
    [S3.votes(), S2.is("LEADING"), S3.hears(1, 3), S3.is("LEADING")],
    elected(3, [1, 3]),
  ],
  ["a slow server counts the old votes", [election(3, 1), 5000, S2.elects(3)], joined(3, [2])],
  [
    "the winner has already reported that it leads",
    [S1.votes(), S1.hearsReport(3, 3, { electionEpoch: 0 }), S1.hears(2, 3), S1.hears(1, 3), S1.is("FOLLOWING")],
    joined(3, [1]),
  ],
  [
    "the winner reports that only later",
    [S1.votes(), S1.hears(2, 3), S1.hears(1, 3), S1.is("FOLLOWING"), S1.hearsReport(3, 3, asFollower)],
    elected(3, [1, 2]),
  ],
  ["the winner is never heard", [S1.votes(), S1.hears(2, 3), S1.hears(1, 3), S1.is("FOLLOWING")], elected(3, [1, 2])],
  ["the leader wins a later election", [S1.elects(3), 5000, S1.elects(3, { electionEpoch: 2 })], elected(3, [1, 3])],
  ["the leader wins with a later epoch", [S1.elects(3), 5000, S2.elects(3, { peerEpoch: 1 })], elected(3, [2, 3])],
  ["another server wins with the same epochs", [S1.elects(3), 5000, S1.starts(), S1.elects(2)], elected(2, [1, 2])],
  [
    "the leader's own log shows that it wins again",
    [S3.winsWith(1), 5000, S3.resigns(""), S3.starts(), S3.winsWith(2)],
    elected(3, [2, 3]),
  ],
  [
    "the leader's old vote arrives after a broken connection",
    [S1.elects(3), 5000, S2.votes(), S2.seesCrash(3), S2.adopts(3), S2.is("FOLLOWING")],
    joined(3, [2]),
  ],
])("the outcome if %s", (_, script, outcome) => {
  expect(check(script).elections.at(-1)?.outcome).toEqual(outcome);
});

test("an election is decided and established by the leader's lines, and ends with the last follower's", () => {
  const script = [
    [S3.votes(), S2.votes(), S2.adopts(3), S1.elects(3), S3.hears(1, 3)],
    [200, S3.enters("LEADING", "discovery"), 300, S2.enters("FOLLOWING", "broadcast")],
    [400, S3.enters("LEADING", "broadcast"), 500, S1.exits()],
  ];
  expect(check(script).elections).toMatchObject([
    { number: 1, decided: { ms: 200 }, end: { ms: 300 }, established: { ms: 400 } },
  ]);
});

test("without the leader's log, the last follower's line decides", () => {
  const script = [S2.votes(), S2.adopts(3), S1.elects(3), 300, S2.is("FOLLOWING")];
  expect(check(script).elections).toMatchObject([{ decided: { ms: 300 } }]);
});

test("an election has no end while a server looks, and lists each server's first reason", () => {
  const script = [S2.votes(), S1.elects(3), S1.leaves("EOFException"), S1.votes(second)];
  expect(check(script).elections).toMatchObject([
    { end: null, electionEpoch: 2, looking: [{ sid: 2 }, { sid: 1, reason: "start" }, { sid: 3 }] },
  ]);
});

test("a join has the election epoch of the leader", () => {
  expect(check(S1.joins(3, 2, { electionEpoch: 7 })).elections).toMatchObject([{ electionEpoch: 7 }]);
});

test("the service is down from the leader's crash until its successor serves", () => {
  const served = [election(3, 1), S3.enters("LEADING", "broadcast"), S1.enters("FOLLOWING", "broadcast")];
  const script = [served, 5000, S1.seesCrash(3), election(2, 1, second), 5400, S2.enters("LEADING", "broadcast")];
  expect(check(script).elections.map(({ withoutServiceMs }) => withoutServiceMs)).toEqual([undefined, 400]);
});
