/** Rare cases, told event by event. `../referee/timeline.test.ts` checks whole runs. */
import { describe, expect, test } from "vitest";
import { observersOf, trackLastWrites, votersOf } from "../../../src/core/timeline/history.ts";
import { timelineOf } from "../../../src/core/timeline/timeline.ts";
import {
  clusterOf,
  crashes,
  decides,
  enters,
  follows,
  inLogs,
  looks,
  members,
  type Setting,
  type Story,
  serves,
  settled,
  starts,
  state,
  step,
  tell,
  voteFor,
  votes,
  wins,
} from "../trace/story.ts";
import { unlogged } from "./helpers.ts";

const timeline = (setting: Setting, ...story: Story) => timelineOf(tell(setting, story));
const led = { leader: 3 };
const observer = { role: "observer" } as const;
const heard = (sid: number, to: "LEADING" | "FOLLOWING" | "LOOKING", more = {}) => state(sid, to, "heard", more);

test.each<[string, Setting, Story, object]>([
  ["it has never run", {}, [], { kind: "off" }],
  ["it exits", led, [state(1, "DOWN", "exited")], { kind: "stopped" }],
  ["it crashes", led, crashes(1), { kind: "down" }],
  ["it failed before the first step", {}, [step({ start: [2], failed: [1] })], { kind: "down" }],
  ["it is paused", led, [step({ pause: [1] })], { kind: "paused" }],
  ["it follows from the beginning", led, [], { kind: "follows", leader: 3 }],
  ["it observes from the beginning", { ...led, servers: [observer, {}, {}] }, [], { kind: "observes", leader: 3 }],
  ["it leads from the beginning", { leader: 1 }, [], { kind: "leads" }],
  ["it votes", led, [looks(1), votes(1, 1), votes(1, 2)], { kind: "vote", vote: voteFor(2) }],
  ["its vote is from an earlier election", led, [looks(1), votes(1, 1), looks(1)], { kind: "looking" }],
  ["it votes for nobody", led, [looks(1), votes(1, null)], { kind: "looking" }],
  ["it has lost its right to vote", led, [looks(1), votes(1, 1), members(2, 3)], { kind: "looking" }],
  [
    "it is LOOKING from the beginning",
    { servers: [{ state: "LOOKING" }] },
    [votes(1, 1)],
    { kind: "vote", vote: voteFor(1) },
  ],
  ["it is elected again", { leader: 1 }, [looks(1), wins(1), enters(1, "discovery", 1)], { kind: "elected" }],
  ["it takes over without an election", led, [state(1, "LEADING", "reconfigured")], { kind: "elected" }],
  ["it serves", {}, [starts(1), wins(1), serves(1), enters(1, "discovery", 1)], { kind: "leads" }],
  ["it is heard to lead", {}, [starts(1), heard(1, "LEADING")], { kind: "leads" }],
  [
    "it is heard to follow, and takes over",
    {},
    [heard(1, "FOLLOWING"), state(1, "LEADING", "reconfigured")],
    { kind: "elected" },
  ],
  [
    "it is heard to follow after its decision",
    {},
    [starts(1), decides(1, 2), heard(1, "FOLLOWING")],
    { kind: "follows", leader: 2 },
  ],
  ["it is heard to follow after a gap", led, [heard(1, "FOLLOWING")], { kind: "follows", leader: null }],
  ["only a phase names its leader", led, [enters(1, "discovery", 2)], { kind: "follows", leader: 2 }],
  ["it logs a write", led, [{ type: "logged", sid: 1 }], { kind: "follows", leader: 3 }],
])("what S1 does if %s", (_, setting, story, situation) => {
  const found = timeline(setting, story);
  expect(found.serverAt(1, found.end)).toEqual(situation);
});

test("a vote counts from the moment after its event", () => {
  const found = timeline(led, looks(1), votes(1, 1), votes(1, 2));
  expect([1, 2, 3].map((moment) => found.voteAt(1, moment)?.line)).toEqual([undefined, 3, 4]);
});

test("a server outside the configuration is elected, but does not serve yet", () => {
  expect(timeline({}, starts(9), state(9, "LEADING", "elected")).serverAt(9, 2)).toEqual({ kind: "elected" });
});

test("a paused or crashed server keeps its leader, but is no follower", () => {
  const setting = { leader: 6, servers: [{}, {}, {}, observer, {}, {}] };
  const found = timeline(setting, step({ pause: [1] }), crashes(2), looks(3), follows(3, 5));
  expect([1, 2, 3].map((sid) => found.leaderOf(sid, found.end))).toEqual([6, 6, 5]);
  expect([found.stateAt(1, found.end), found.followersAt(6, found.end)]).toEqual(["FOLLOWING", [5]]);
  expect([...observersOf(found.view.trace.header.cluster)]).toEqual([4]);
});

test("the voters of a cluster are listed once, because every vote asks for them", () => {
  const cluster = clusterOf({ servers: [{}, observer] });
  expect([...votersOf(cluster)]).toEqual([1]);
  expect(votersOf(cluster)).toBe(votersOf(cluster));
});

test("the voters for a decision are those with the same vote in the same election", () => {
  const found = timeline(
    { servers: 7 },
    [starts(1, 2, 3, 4, 5, 6, 7), votes(1, 7), votes(2, 7), follows(2, 7)],
    [votes(3, 6), votes(4, 7, { electionEpoch: 2 }), votes(5, 7), crashes(5)],
    decides(7, 7, { supporters: [7] }),
  );
  expect(
    found.view
      .ofType("decide")
      .map((decision) => found.votersFor(decision))
      .at(-1),
  ).toEqual([1, 2, 7]);
});

test("a server is stuck by the steps and states up to that moment", () => {
  const found = timeline(led, state(1, "LOOKING", "leader-behind"), step({ cut: [{ to: 1 }] }));
  expect([0, 1, 2].map((moment) => found.stuckAt(moment).map(({ obstacle }) => obstacle.kind))).toEqual([
    [],
    ["ahead"],
    ["unreachable"],
  ]);
});

test("a term has its own decision, and its first broadcast", () => {
  const { terms } = timeline(
    led,
    [looks(3), looks(1), wins(1), enters(1, "discovery", 1), serves(1), serves(1), votes(1, 1), serves(2)],
    [looks(1), heard(1, "LEADING"), decides(2, 1), heard(2, "LEADING")],
  );
  const none = undefined;
  expect(
    terms.map((one) => [one.sid, one.decision?.line, one.began?.line, one.serving?.line, one.ended?.line]),
  ).toEqual([
    [3, none, none, none, 2],
    [1, 4, 5, 7, 11],
    [1, none, 12, none, none],
    [2, none, 14, none, none],
  ]);
});

describe("last writes", () => {
  const epochStart = 2n << 32n;

  test.each<[string, Story, bigint]>([
    ["a wipe", [step({ wipe: [1] })], 0n],
    ["another step", [step({ fail: [1] })], 1n],
    ["a proposal", [{ type: "propose", sid: 1, zxid: 5n }], 5n],
    ["a logged proposal", [{ type: "logged", sid: 1, zxid: 5n }], 5n],
    ["its initial vote", [votes(1, 1, { vote: voteFor(1, 5n) })], 5n],
    ["its initial vote with an empty disk", [votes(1, 1)], 0n],
    ["its initial vote at the start of an epoch", [votes(1, 1, { vote: voteFor(1, epochStart) })], 1n],
    ["an old vote for itself", [votes(1, 1, { by: "zxid" })], 1n],
    ["an initial vote of another server for it", [votes(2, 1, { by: "initial" })], 1n],
    ["synchronization", [enters(1, "synchronization", 2, { zxid: 5n })], 5n],
    ["synchronization to the start of an epoch", [enters(1, "synchronization", 2, { zxid: epochStart })], 2n],
    ["synchronization without a zxid", [enters(1, "synchronization", 2)], 1n],
    ["synchronization as the leader", [enters(1, "synchronization", 1, { zxid: 5n })], 1n],
    ["another phase", [enters(1, "broadcast", 2, { zxid: 5n })], 1n],
  ])("of S1, which had zxid 1, after %s", (_, story, zxid) => {
    const view = tell({ servers: [{ zxid: 1n }, { zxid: 2n }] }, story);
    expect(trackLastWrites(view).of(1, 1)).toEqual({ zxid });
  });

  test("are tracked once, and only for the configured servers", () => {
    const view = tell({}, { type: "logged", sid: 9, zxid: 5n });
    expect(trackLastWrites(view).of(9, 1)).toBeUndefined();
    expect(trackLastWrites(view)).toBe(trackLastWrites(view));
  });
});

describe("unknown periods", () => {
  const others = [votes(2, 2), votes(2, 2), votes(2, 2)];
  const skips = state(1, "LOOKING", "leader-lost", { from: "FOLLOWING" });
  /** S1 is down for 3 s until the third event, and for longer at the fourth. */
  const downForLong = [
    starts(1),
    state(1, "DOWN", "exited", { t: 100 }),
    votes(2, 2, { t: 3100 }),
    votes(2, 2, { t: 3101 }),
  ];
  const messages = ["send", "receive", "timeout"].map((type) => ({ type, sid: 1 }));

  test.each<[string, Setting, Story, string[]]>([
    ["its log begins with a start", {}, [others, starts(1)], []],
    ["its log begins later", {}, [others, heard(1, "LOOKING")], ["before-log 0-3"]],
    ["the trace is a simulation", { header: {} }, [others, heard(1, "LOOKING")], []],
    ["its log begins with the end of its initial role", { servers: [{ state: "FOLLOWING" }] }, [others, skips], []],
    ["it has no log", { servers: [unlogged, {}] }, others, ["no-events 0-3"]],
    ["only its first state is guessed", { servers: [unlogged, {}] }, starts(1), []],
    ["a change is missing", {}, [starts(1), others, skips], ["gap 2-4"]],
    ["a change is missing after its vote", {}, [starts(1), votes(1, 1), votes(2, 2), skips], ["gap 3-3"]],
    ["a change is missing between neighbouring events", {}, [starts(1), skips], []],
    ["only messages come between", {}, [starts(1), messages, skips], ["gap 2-4"]],
    ["a LOOKING server is heard to follow", {}, [starts(1), votes(2, 2, { t: 9000 }), heard(1, "FOLLOWING")], []],
    ["it starts again", {}, [downForLong, state(1, "LOOKING", "restart", { electionEpoch: 2 })], []],
    ["it is heard again in its first election", {}, [downForLong, heard(1, "LOOKING")], []],
    [
      "it is heard again in a later election",
      {},
      [downForLong, heard(1, "LOOKING", { electionEpoch: 2 })],
      ["gap 4-4"],
    ],
    ["it is heard again as a follower", {}, [downForLong, heard(1, "FOLLOWING")], ["gap 4-4"]],
  ])("of S1, if %s", (_, setting, story, expected) => {
    const { unknownStretches } = timeline({ ...inLogs, ...setting }, story);
    expect(unknownStretches.map(({ reason, from, to }) => `${reason} ${from}-${to}`)).toEqual(expected);
  });

  const leading = { sid: 3, state: "LEADING" };
  const doubted = { ...leading, inferred: true };
  const elected = [starts(1, 3), wins(3)];

  test.each<[string, object[], Story, string[]]>([
    [
      "the result doubts it after another server's change",
      [{ sid: 1, state: "DOWN" }, doubted],
      [elected, crashes(1)],
      ["S3 5-5"],
    ],
    ["the result does not doubt it", [leading], [elected, crashes(1)], []],
    ["the result has a second leader", [doubted, { ...leading, sid: 2 }], [elected, crashes(1)], []],
    ["its own change is the last", [doubted], elected, []],
    ["it has stopped leading", [doubted], [elected, crashes(3, 1)], []],
  ])("of the last leader, if %s", (_, servers, story, expected) => {
    const { unknownStretches } = timeline({ ...inLogs, result: { servers } }, story);
    expect(unknownStretches.map(({ sid, from, to }) => `S${sid} ${from}-${to}`)).toEqual(expected);
  });

  test("hide the state of only that server, from their first to their last moment", () => {
    const found = timeline(inLogs, starts(1), others, skips);
    const unknownMoments = (sid: number) =>
      [1, 2, 3, 4, 5].filter((moment) => found.stateAt(sid, moment) === undefined);
    expect([unknownMoments(1), unknownMoments(2)]).toEqual([[2, 3, 4], []]);
  });
});

describe("two leaders", () => {
  /** S1 leads from line 6, and S2 too from line 8. */
  const both = [starts(1, 2, 3), wins(1), wins(2)];
  const bothThen = (...story: Story) => [both, story];
  const guessedFirst = (...story: Story) => [starts(1, 2, 3), heard(1, "LEADING", { inferred: true }), story, wins(2)];
  const followedFirst = (more: object) => [
    starts(1, 2, 3),
    wins(1),
    decides(3, 1),
    state(3, "FOLLOWING", "elected", more),
    wins(2),
    crashes(1),
  ];
  const doubts = (sid: number) => ({
    result: {
      servers: [
        { sid: 1, state: "LEADING" },
        { sid: 2, state: "LEADING" },
      ].map((one) => (one.sid === sid ? { ...one, inferred: true } : one)),
    },
  });

  test.each<[string, Setting, Story, string[], string[]]>([
    ["the old one steps down", {}, bothThen(looks(1)), ["10 ms"], []],
    ["both lead to the end", { result: { t: 100 } }, both, ["30 ms"], []],
    ["the trace is truncated", { result: null }, bothThen(votes(3, 3)), ["10 ms"], []],
    [
      "both lead from the beginning",
      { servers: [{ state: "LEADING" }, { state: "LEADING" }] },
      looks(1),
      ["10 ms"],
      [],
    ],
    ["the old one crashes in a simulation", { header: {} }, bothThen(crashes(1)), ["10 ms"], []],
    ["the old one is found crashed", {}, bothThen(crashes(1)), [], ["S1 7-7"]],
    ["the old one is heard in another state", {}, bothThen(heard(1, "LOOKING")), [], ["S1 7-7"]],
    ["the new one is found crashed", {}, bothThen(crashes(2)), ["10 ms"], []],
    ["the new one is heard in another state", {}, bothThen(heard(2, "LOOKING")), ["about 10 ms"], []],
    [
      "the new one is only heard to lead",
      {},
      [starts(1, 2), wins(1), heard(2, "LEADING"), looks(1)],
      ["about 10 ms"],
      [],
    ],
    [
      "the logs lack changes of role",
      { header: { source: "log", logs: { files: [], lacksRoles: true } } },
      bothThen(looks(1)),
      ["about 10 ms"],
      [],
    ],
    ["the old one has no log", {}, guessedFirst(), [], ["S1 6-6"]],
    [
      "the old one hands over, and is found crashed",
      led,
      [state(2, "LEADING", "reconfigured"), crashes(3)],
      [],
      ["S3 1-1"],
    ],
    ["the result doubts the old one", doubts(1), both, [], ["S1 7-7"]],
    ["the result doubts the new one", doubts(2), both, ["10 ms"], []],
    ["a follower's log shows that the old one goes on", { servers: 5 }, followedFirst({}), ["10 ms"], []],
    ["that follower has no log", { servers: 5 }, followedFirst({ inferred: true }), [], ["S1 9-9"]],
    [
      "only an observer stays with the old one",
      { servers: [{}, {}, observer] },
      [starts(1, 2, 3), wins(1), decides(3, 1), state(3, "OBSERVING", "elected"), wins(2), crashes(1)],
      [],
      ["S1 9-9"],
    ],
    [
      "a server follows the new one",
      { servers: 5 },
      [starts(1, 2, 3), wins(1), follows(3, 2), wins(2), crashes(1)],
      [],
      ["S1 9-9"],
    ],
  ])("overlap, or the old one becomes unknown, if %s", (_, setting, story, overlaps, unknown) => {
    const found = timeline({ ...inLogs, ...setting }, story);
    expect(found.overlaps.map(({ ms, isTimed }) => `${isTimed ? "" : "about "}${ms} ms`)).toEqual(overlaps);
    expect(found.unknownStretches.map(({ sid, from, to }) => `S${sid} ${from}-${to}`)).toEqual(unknown);
  });

  test("are proved by the lines at which each began, and at which one ended", () => {
    expect(timeline({}, bothThen(looks(1))).overlaps).toMatchObject([{ sids: [1, 2], events: [6, 8, 9] }]);
  });

  test.each([
    ["steps down", looks(3), 1],
    ["has no later event", [], 0],
  ])("a leader that its followers hear nothing from overlaps its successor only if it %s: case %#", (_, end, count) => {
    const left = [1, 2].map((sid) => state(sid, "LOOKING", "leader-silent"));
    const found = timeline({ ...inLogs, ...led }, left, wins(2), end);
    expect([found.serverAt(3, 4).kind, found.overlaps.length]).toEqual(["silent", count]);
  });
});

describe("service", () => {
  const lost = [crashes(3), looks(1, 2)];
  const regained = [lost, wins(2), follows(1, 2), serves(2)];

  test.each([
    ["the last one", []],
    ["followed by another", [settled(2)]],
  ])("an outage ends at the event that ends it, which may be %s", (_, later) => {
    expect(timeline(led, regained, later).service).toMatchObject({
      outages: [{ ms: 70, lastIndex: 7 }],
      isLost: false,
    });
  });

  test.each<[string, Story, boolean]>([
    ["has rejoined it", [looks(1), follows(1, 3)], true],
    ["has been silent since its last term", [], false],
  ])(
    "logs may hide an outage while S2 is away, unless the leader's other follower is heard: it %s",
    (_, s1, isComplete) => {
      const reelected = [looks(3, 2), wins(3), follows(2, 3), s1, serves(3)];
      const away = [state(2, "LOOKING", "leader-lost", { t: 9000 }), follows(2, 3)];
      expect(timeline({ ...inLogs, ...led }, reelected, away).service.isComplete).toBe(isComplete);
    },
  );

  test.each<[string, Setting, Story, boolean]>([
    ["no server leads at the end", led, lost, true],
    ["no server has ever led", {}, starts(1), false],
    ["the trace is truncated", { ...led, result: null }, lost, false],
    ["the result names a leader", { ...led, result: { leader: 2 } }, lost, false],
    ["logs show no leader", { ...led, ...inLogs }, lost, true],
    ["logs show a leader without a quorum", { ...led, ...inLogs }, [lost, wins(2)], true],
    ["logs show a leader that may have one", { ...led, ...inLogs }, [lost, wins(2), follows(1, 2)], false],
    [
      "logs leave room for an unseen leader",
      { ...led, ...inLogs, servers: [{ inferred: ["role"] }, {}, {}] },
      lost,
      false,
    ],
  ])("whether it is lost, if %s", (_, setting, story, isLost) => {
    expect(timeline(setting, story).service.isLost).toBe(isLost);
  });
});
