import { describe, expect, test } from "vitest";
import { endsMidElection, findFinalLeader, mayHaveQuorum } from "../../../src/core/timeline/outcome.ts";
import { type Outcome, timelineOf } from "../../../src/core/timeline/timeline.ts";
import {
  crashes,
  decides,
  follows,
  inLogs,
  looks,
  members,
  type Setting,
  type Story,
  serves,
  starts,
  state,
  tell,
  votes,
  wins,
} from "../trace/story.ts";
import { counts, track, unlogged } from "./helpers.ts";

const started = starts(1, 2, 3);
/** S3 leads, and no server follows it yet. */
const elected = [started, wins(3)];
const truncated = { result: null };
const endsInferred = (state: string, ...sids: number[]) => ({
  result: { servers: sids.map((sid) => ({ sid, state, inferred: true })) },
});

test.each<[string, Setting, Story, number | null]>([
  ["the result names one", { ...inLogs, result: { leader: 2 } }, elected, 2],
  ["the result of a simulation names none", {}, elected, null],
  ["the result of logs names none", inLogs, elected, 3],
  ["the result doubts the leader's state", { ...inLogs, ...endsInferred("LEADING", 3) }, elected, null],
  ["the result doubts another server's state", { ...inLogs, ...endsInferred("LOOKING", 1) }, elected, 3],
  ["the result doubts another leader's state", { ...inLogs, ...endsInferred("LEADING", 1) }, elected, 3],
  ["a truncated simulation keeps its initial leader", { ...truncated, leader: 2 }, [], 2],
  ["logs never show their initial leader", { ...inLogs, leader: 2 }, [], null],
  ["a second server decides later", truncated, [started, wins(1), wins(2)], 2],
  [
    "the one that decided first leads last",
    truncated,
    [started, decides(2, 2), wins(1), state(2, "LEADING", "elected")],
    1,
  ],
  ["two lead without a decision", inLogs, [state(1, "LEADING", "heard"), state(2, "LEADING", "heard")], 2],
  ["a quorum follows a server without a log", inLogs, [starts(1), follows(1, 3)], 3],
  ["too few follow it", { ...inLogs, servers: 5 }, [starts(1, 2), follows(1, 3), follows(2, 4)], null],
  ["a server has chosen it, but does not follow yet", inLogs, [starts(1), decides(1, 3)], null],
  [
    "its followers only joined it",
    inLogs,
    [starts(1), decides(1, 3, { via: "joined" }), state(1, "FOLLOWING", "joined")],
    null,
  ],
  ["its own log shows it LOOKING", inLogs, [started, follows(1, 3)], null],
])("the final leader if %s", (_, setting, story, leader) => {
  expect(findFinalLeader(track(setting, story))).toBe(leader);
});

describe("whether a quorum is possible, although the logs do not show one", () => {
  const follower = [elected, follows(1, 3)];
  const guessed = { servers: [{ inferred: ["role"] }, {}, {}] };
  const ofFive = (supporters: number[]) => [started, wins(3, { supporters }), follows(1, 3)];

  test.each<[string, Setting, Story, boolean]>([
    ["no server follows", {}, elected, false],
    ["a server follows", {}, follower, true],
    ["the trace is a simulation", { header: {} }, follower, false],
    [
      "the logs lack changes of role",
      { header: { source: "log", logs: { files: [], lacksRoles: true } } },
      elected,
      true,
    ],
    ["it is no member", { servers: [{}, {}, { member: false }] }, elected, true],
    ["it is not in the list of servers", { servers: 2 }, elected, true],
    ["it has no log", {}, [started, state(3, "LEADING", "heard", { inferred: true })], true],
    ["another server has no log", { servers: [unlogged, {}, {}] }, [starts(2, 3), wins(3)], true],
    [
      "that server's log only begins late",
      { servers: [unlogged, {}, {}] },
      [state(1, "LOOKING", "heard"), starts(3), wins(3)],
      false,
    ],
    ["another server is known only from its votes", endsInferred("LOOKING", 1), elected, false],
    ["a server follows an unnamed leader", {}, [elected, state(1, "FOLLOWING", "heard")], true],
    ["a server follows another one", {}, [elected, serves(3), follows(1, 2)], false],
    ["a reconfiguration may have moved that server", {}, [elected, follows(1, 2), members(1, 2, 3)], true],
    ["it has served, and a follower seems to crash", {}, [follower, serves(3), crashes(1)], true],
    ["it has not served, and a follower seems to crash", {}, [follower, crashes(1)], false],
    ["it has served, and a follower exits", {}, [follower, serves(3), state(1, "DOWN", "exited")], false],
    ["it has served, and a LOOKING server crashes", {}, [elected, serves(3), crashes(1)], false],
    ["it has led from the beginning", { leader: 3 }, [], true],
    ["it has served, and a server of the old leader has no event", { leader: 2 }, [looks(3), wins(3), serves(3)], true],
    ["it has not served, and that server has no event", { leader: 2 }, [looks(3), wins(3)], false],
    ["its voters, 2 of 5, still follow", { servers: 5 }, [ofFive([1, 3]), serves(3)], true],
    ["they follow, but it has not served", { servers: 5 }, ofFive([1, 3]), false],
    ["one of its voters does not follow", { servers: 5 }, [ofFive([1, 2, 3]), serves(3)], false],
    ["it counted only its own vote", { servers: 5 }, [ofFive([3]), serves(3)], false],
    ["the members are guessed", guessed, [started, votes(3, 3), wins(3)], true],
  ])("for the leader S3, if %s", (_, setting, story, isPossible) => {
    expect(mayHaveQuorum(track({ ...inLogs, ...setting }, story), 3)).toBe(isPossible);
  });

  const outOfTouch = endsInferred("LOOKING", 1, 2);

  test.each<[string, Setting, Story, boolean]>([
    ["all servers are LOOKING", {}, started, false],
    ["two have no log", { servers: [unlogged, unlogged, {}] }, starts(3), true],
    ["one has no log", { servers: [unlogged, {}, {}] }, starts(2, 3), false],
    ["a server follows one that has no log", { servers: [unlogged, {}, {}] }, [starts(2, 3), follows(2, 1)], true],
    ["a server follows one that leads", {}, follower, true],
    ["only one of five follows it, by its own log", { servers: 5 }, follower, true],
    ["that follower has no log", { servers: 5, ...endsInferred("FOLLOWING", 1) }, follower, false],
    ["that follower was removed", { servers: 5 }, [follower, members(2, 3, 4, 5)], false],
    ["that follower's leader has crashed", { servers: 5 }, [follower, crashes(3)], false],
    ["its leader is LOOKING after a change of members", {}, [follower, members(1, 2, 3), looks(3)], false],
    ["its leader has crashed after a change of members", {}, [follower, members(1, 2, 3), crashes(3)], false],
    ["its leader was removed, and has stopped", { servers: 5 }, [follower, members(1, 2, 4, 5), crashes(3)], true],
    ["two follow one that is LOOKING", {}, [started, follows(1, 3), follows(2, 3)], false],
    ["the only follower has crashed", {}, [follower, serves(3), crashes(1)], false],
    ["two are known only from old votes", outOfTouch, started, true],
    ["a LOOKING server counts the vote of one of them", outOfTouch, [started, counts(3, 1, 3)], false],
    ["a server counted both, but has stopped looking", outOfTouch, [started, counts(3, 1, 2), follows(3, 1)], true],
    ["the members are guessed, and no log has a vote", guessed, started, true],
    ["the members are guessed from votes", guessed, [started, votes(1, 1)], false],
    ["they are guessed after a restart", guessed, [looks(2, 3), state(1, "LOOKING", "restart"), votes(1, 1)], false],
    ["they are guessed from a later election", guessed, [looks(1, 2, 3), votes(1, 1)], true],
    ["they are guessed, and one seems to be off", guessed, [starts(1, 2), votes(1, 1)], true],
    [
      "they are guessed, and only another's log shows one of them",
      guessed,
      [starts(1, 2), votes(1, 1), state(3, "DOWN", "crash", { inferred: true })],
      true,
    ],
    [
      "a log has a vote, but names no other server",
      { servers: [{ inferred: ["role"] }] },
      [starts(1), votes(1, 1)],
      true,
    ],
    ["only an observer is known", { servers: [{ role: "observer" }] }, starts(1), true],
  ])("for any leader, if %s", (_, setting, story, isPossible) => {
    expect(mayHaveQuorum(track({ ...inLogs, ...setting }, story), null)).toBe(isPossible);
  });
});

const voting = [starts(1, 2), votes(1, 1, { t: 100 })];
const alone = [starts(1), votes(1, 1)];
const isDown = { state: "DOWN" } as const;
const s3Leads = (quorum: "shown" | "unknown" | "missing") => ({ kind: "leader", leader: 3, quorum }) as const;

test.each<[string, Setting, Story, Outcome]>([
  ["the result names the leader", { result: { leader: 3 } }, elected, s3Leads("shown")],
  ["the leader may have a quorum", {}, [elected, follows(1, 3)], s3Leads("unknown")],
  [
    "the leader serves a follower that seems to crash",
    {},
    [elected, serves(3), follows(1, 3), crashes(1)],
    s3Leads("unknown"),
  ],
  ["the leader is the only voter left", {}, [elected, members(3)], s3Leads("unknown")],
  ["the leader has no quorum", {}, elected, s3Leads("missing")],
  ["a vote is 2 s old", { result: { t: 2100 } }, voting, { kind: "open" }],
  ["it is older", { result: { t: 2101 } }, voting, { kind: "none" }],
  ["no log has a vote", {}, starts(1, 2), { kind: "none" }],
  ["a simulation ends after a vote", { header: {} }, voting, { kind: "none" }],
  ["the logs are truncated after a vote", truncated, voting, { kind: "none" }],
  [
    "the logs lack changes of role",
    { header: { source: "log", logs: { files: [], lacksRoles: true } } },
    voting,
    { kind: "unknown" },
  ],
  ["the voters have stopped looking", {}, [voting, follows(1, 2), follows(2, 1)], { kind: "none" }],
  ["a server still leads, in doubt", endsInferred("LEADING", 3), [elected, votes(1, 1)], { kind: "none" }],
  ["the other servers have crashed", {}, [started, crashes(2, 3), votes(1, 1)], { kind: "none" }],
  ["the other servers never ran", { servers: [{}, isDown, isDown] }, alone, { kind: "none" }],
  [
    "one of them appears in no log",
    { servers: [{}, isDown, { ...isDown, inferred: ["zxid"] }] },
    alone,
    { kind: "open" },
  ],
  ["the members are guessed", { servers: [{ inferred: ["role"] }, isDown, isDown] }, alone, { kind: "open" }],
  ["a quorum has no log", { servers: [{}, unlogged, unlogged] }, starts(1), { kind: "unknown" }],
  [
    "one of the two without a log is counted",
    endsInferred("LOOKING", 1, 2),
    [started, counts(3, 1, 3)],
    { kind: "none" },
  ],
  [
    "that count is of an earlier vote",
    { result: { ...endsInferred("LOOKING", 1, 2).result, t: 9000 } },
    [started, counts(3, 1, 3), votes(3, 2)],
    { kind: "unknown" },
  ],
])("the outcome of logs if %s", (_, setting, story, outcome) => {
  expect(timelineOf(tell({ ...inLogs, ...setting }, story)).outcome).toEqual(outcome);
});

test.each([
  ["log", true],
  ["simulation", false],
] as const)("only logs can end in the middle of an election: a %s", (source, isOpen) => {
  const { header } = track({ header: { source } });
  expect(endsMidElection(header, { t: 100, lastVote: 100, states: new Map([[1, "LOOKING"]]) })).toBe(isOpen);
});
