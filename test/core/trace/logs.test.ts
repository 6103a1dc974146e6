/** What real logs let one infer about roles that have ended, and about the length of an outage. */
import { describe, expect, test } from "vitest";
import { initialServerStates } from "../../../src/core/trace/cluster/servers.ts";
import type { ServerState } from "../../../src/core/trace/format/events.ts";
import { OutageEvidence } from "../../../src/core/trace/trackers/outage-evidence.ts";
import { OutageTracker } from "../../../src/core/trace/trackers/outages.ts";
import { ServingTracker } from "../../../src/core/trace/trackers/serving.ts";
import { findSilentServers } from "../../../src/core/trace/trackers/silent-servers.ts";
import {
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
  votes,
  wins,
} from "./story.ts";

function traceOf(setting: Setting, story: Story) {
  const { trace } = tell({ ...inLogs, ...setting }, story);
  return { ...trace, states: initialServerStates(trace.header.cluster) };
}

const led = { leader: 3 };
const guessed = { inferred: ["state"] };
const timesOut = (...sids: number[]) => sids.map((sid) => state(sid, "LOOKING", "leader-silent"));
/** A change that only the logs of other servers show. */
const reported = (sid: number, to: ServerState, more = {}) => state(sid, to, "heard", { inferred: true, ...more });
const until = (t: number) => votes(1, 1, { t });

describe("a server that keeps its role for too long", () => {
  const later = until(5000);
  const stepsDown = state(3, "LOOKING", "quorum-lost");
  const doubting = (sid: number) => ({ result: { servers: [{ sid, inferred: true }] } });
  const elected = [starts(1, 2, 3), wins(3), follows(1, 3)];
  const leaves = (sid: number, t: number) => state(sid, "LOOKING", "leader-lost", { t });

  test.each<[string, Setting, Story, string]>([
    ["the leader loses its followers", led, [looks(1, 2), later], "S3 unheard"],
    ["a simulation says so", { ...led, header: {} }, [looks(1, 2), later], ""],
    [
      "the logs lack changes of role",
      { ...led, header: { source: "log", logs: { files: [], lacksRoles: true } } },
      [looks(1, 2), later],
      "",
    ],
    [
      "its other server was LOOKING from the beginning",
      { ...led, servers: [{ state: "LOOKING" }, {}, {}] },
      [looks(2), later],
      "S3 unheard",
    ],
    [
      "a follower of an unnamed leader outlasts the only one",
      {},
      [reported(1, "FOLLOWING"), starts(3), wins(3), looks(3)],
      "S1 unknown",
    ],
    ["it outlasts one of two", {}, [reported(1, "FOLLOWING"), starts(2, 3), wins(2), wins(3), looks(3)], ""],
    ["it keeps a quorum", led, [looks(1), later], ""],
    ["its last follower stays too", { servers: 5, leader: 3 }, [looks(1, 2, 5), later], "S3 unheard, S4 unheard"],
    ["its followers only crash", led, [crashes(1, 2), later], ""],
    ["it is the only voter left", led, [members(3), looks(1, 2), later], ""],
    ["it notices within a second", led, [looks(1, 2), leaves(3, 1020)], ""],
    ["it notices later", led, [looks(1, 2), leaves(3, 1021)], "S3 unheard"],
    ["it notices soon, but after another has won", led, [looks(1, 2), wins(2), looks(3)], "S3 unheard"],
    ["another wins as it notices", led, [looks(1, 2), leaves(3, 50), state(2, "LEADING", "elected", { t: 50 })], ""],
    ["another wins as the quorum goes", led, [looks(1, 2), state(2, "LEADING", "elected", { t: 20 }), looks(3)], ""],
    ["it was still waiting for a quorum", led, [looks(1, 2), later, state(3, "LOOKING", "quorum-never")], ""],
    ["it notices soon, after another has only joined", led, [looks(1, 2), follows(1, 2), looks(3)], ""],
    ["the result comes long after the last event", { ...led, result: { t: 5000 } }, looks(1, 2), "S3 unheard"],
    ["the trace is truncated", { ...led, result: null }, [looks(1, 2), later], "S3 unheard"],
    [
      "only others report that its followers look",
      led,
      [reported(1, "LOOKING"), reported(2, "LOOKING"), later],
      "S3 unheard",
    ],
    [
      "its log ends, and a report ends its role",
      {},
      [elected, serves(3), looks(1), later, reported(3, "LOOKING")],
      "S3 unheard",
    ],
    [
      "only reports show its role begin",
      {},
      [reported(3, "LEADING"), follows(1, 3), looks(1), later, looks(3)],
      "S3 unknown",
    ],
    ["only reports show its role end", led, [looks(1, 2), later, { ...stepsDown, inferred: true }], "S3 unknown"],
    [
      "it does so in two terms",
      led,
      [looks(1, 2), later, looks(3), wins(3), follows(1, 3), serves(3), looks(1), until(9000)],
      "S3 unheard, S3 unheard",
    ],
    ["it is found crashed", led, [looks(1, 2), later, crashes(3)], "S3 gone"],
    ["it logs a phase first, and is found crashed", led, [serves(3), looks(1, 2), later, crashes(3)], "S3 gone"],
    ["others find it crashed", led, [looks(1, 2), later, state(3, "DOWN", "crash", { inferred: true })], "S3 gone"],
    ["it exits", led, [looks(1, 2), later, state(3, "DOWN", "exited")], "S3 unheard"],
    ["it has no log", { ...led, ...doubting(3) }, looks(1, 2), "S3 unknown"],
    ["it has no log, and a follower times out", { ...led, ...doubting(3) }, [timesOut(1), looks(2)], "S3 unheard"],
    ["its log begins later", led, [looks(1, 2), later, state(3, "LOOKING", "heard")], "S3 unknown"],
    [
      "a server in an unknown state may follow it",
      { ...led, servers: [{}, { ...guessed, state: "DOWN" }, { state: "LEADING" }, {}] },
      [looks(1), later],
      "",
    ],
    [
      "that is so, but a follower times out",
      { ...led, servers: [{}, { ...guessed, state: "DOWN" }, { state: "LEADING" }, {}] },
      [timesOut(1), later],
      "S3 unheard, S4 unheard",
    ],
    ["a new leader loses its follower before it serves", {}, [elected, looks(1), later], ""],
    ["it loses that follower afterwards", {}, [elected, serves(3), looks(1), later], "S3 unheard"],
    ["it has only reached discovery", {}, [elected, enters(3, "discovery", 3), looks(1), later], ""],
    ["it never had a quorum", { servers: 5 }, [elected, serves(3), looks(1), later], ""],
    [
      "a follower of an unnamed leader may be its own",
      led,
      [looks(1), state(1, "FOLLOWING", "heard"), looks(2), later],
      "",
    ],
    [
      "that follower may belong to a second leader",
      led,
      [looks(1), state(1, "FOLLOWING", "heard"), looks(2), wins(2), later],
      "S3 unheard",
    ],
    ["a follower stays after its leader steps down", led, [stepsDown, looks(1), later], "S2 unheard"],
    [
      "an observer stays",
      { ...led, servers: [{}, { role: "observer" }, {}], ...doubting(2) },
      [stepsDown, looks(1)],
      "S2 unknown",
    ],
    ["that follower's own log shows its crash", led, [stepsDown, looks(1), later, crashes(2)], "S2 gone"],
    ["that follower has no log", { ...led, ...doubting(2) }, [stepsDown, looks(1)], "S2 unknown"],
    [
      "others find that follower crashed",
      led,
      [stepsDown, looks(1), later, state(2, "DOWN", "crash", { inferred: true })],
      "S2 unknown",
    ],
    ["only others report that its leader looks", led, [reported(3, "LOOKING"), looks(1), later], "S2 unknown"],
    ["only others report that its leader is down", led, [reported(3, "DOWN"), looks(1), later], "S2 unheard"],
    ["its own log goes on after such a report", led, [reported(3, "DOWN"), looks(1), later, looks(2)], ""],
    [
      "the leader hands over",
      led,
      [state(2, "LEADING", "reconfigured"), state(3, "FOLLOWING", "reconfigured"), later],
      "",
    ],
    ["the leader hands over to an unseen successor", led, [state(3, "FOLLOWING", "reconfigured"), later], ""],
    [
      "a follower without a log predates the new leader",
      {},
      [reported(1, "FOLLOWING"), starts(3), state(3, "LEADING", "elected", { t: 1011 })],
      "S1 unknown",
    ],
    [
      "it got its role a moment before that leader",
      {},
      [reported(1, "FOLLOWING"), starts(3), state(3, "LEADING", "elected", { t: 1010 })],
      "",
    ],
    [
      "it is known to follow that leader",
      {},
      [reported(1, "FOLLOWING"), decides(1, 3), starts(3), state(3, "LEADING", "elected", { t: 2000 })],
      "",
    ],
    [
      "its own log shows it following",
      {},
      [starts(1, 3), follows(1, 2), state(3, "LEADING", "elected", { t: 2000 }), later],
      "",
    ],
  ])("is found silent or not if %s", (_, setting, story, expected) => {
    const { header, events, states, result } = traceOf(setting, story);
    const silences = [...findSilentServers(header, events, states, result).values()].flat();
    expect(silences.map(({ sid, kind }) => `S${sid} ${kind}`).join(", ")).toBe(expected);
  });

  test("is silent from the event that leaves it without a quorum", () => {
    const { header, events, states, result } = traceOf(led, [looks(1, 2), votes(1, 1), decides(1, 2), later]);
    expect([...findSilentServers(header, events, states, result).keys()]).toEqual([1]);
  });

  test.each<[string, Story, object]>([
    ["is marked as silent", [], { presence: "up", silence: "unheard" }],
    ["counts as failed if it is later found crashed", crashes(3), { presence: "failed" }],
  ])("%s", (_, end, status) => {
    const { servers } = tell({ ...inLogs, ...led }, looks(1, 2), later, end);
    expect(servers.of(3, 2)).toStrictEqual({ state: "LEADING", isCutOff: false, ...status });
  });
});

describe("the leader that serves", () => {
  const elected = [starts(1, 2, 3), wins(3)];
  const simulated = { header: {} };

  test.each<[string, Setting, Story, number | undefined]>([
    ["it has a follower, and has reached broadcast", simulated, [elected, serves(3), follows(1, 3)], 3],
    [
      "it has only reached synchronization",
      simulated,
      [elected, follows(1, 3), enters(3, "synchronization", 3)],
      undefined,
    ],
    ["only its follower has reached broadcast", {}, [elected, follows(1, 3), enters(1, "broadcast", 3)], undefined],
    [
      "that follower speaks for a leader without a log",
      {},
      [reported(3, "LEADING"), starts(1), follows(1, 3), enters(1, "broadcast", 3)],
      3,
    ],
    ["a simulation shows no follower", simulated, [elected, serves(3)], undefined],
    ["logs show no follower", {}, [elected, serves(3)], 3],
    ["it then steps down", {}, [elected, serves(3), crashes(3)], undefined],
    [
      "too few followers are shown, and one leaves",
      { servers: 5 },
      [elected, follows(1, 3), serves(3), looks(1)],
      undefined,
    ],
    ["too few are shown, and one crashes", { servers: 5 }, [elected, follows(1, 3), serves(3), crashes(1)], 3],
    ["too few are shown, and another server looks", { servers: 5 }, [elected, serves(3), looks(1)], 3],
    ["a quorum was shown, and has crashed", {}, [elected, follows(1, 3), serves(3), crashes(1)], undefined],
    ["a server without a log follows", led, [looks(1, 2), reported(1, "FOLLOWING")], 3],
    ["that server looks again", led, [looks(1, 2), reported(1, "FOLLOWING"), looks(1)], undefined],
    ["a server follows another leader", led, [looks(1, 2), follows(1, 2)], undefined],
    [
      "a server is LOOKING from the beginning",
      { ...led, servers: [{ state: "LOOKING" }, {}, {}] },
      crashes(2),
      undefined,
    ],
    [
      "a server that was DOWN at first starts",
      { ...led, servers: [{ state: "DOWN" }, {}, {}] },
      [crashes(2), state(1, "FOLLOWING", "heard")],
      undefined,
    ],
    ["it is the only voter left", led, [looks(1, 2), members(3)], 3],
    ["it takes over the followers", { ...led, ...simulated }, [state(2, "LEADING", "reconfigured"), serves(2)], 2],
    ["another server only claims to lead", led, [state(2, "LEADING", "heard"), crashes(2)], 3],
    ["a reconfiguration only changes a follower", led, [state(1, "FOLLOWING", "reconfigured"), crashes(2)], 3],
    ["a server without a log only observes", led, [looks(1, 2), reported(1, "OBSERVING")], undefined],
    ["a follower of another leader has no log", led, [looks(1, 2), decides(1, 2), reported(1, "FOLLOWING")], undefined],
    [
      "that server's own log then shows it following an unnamed leader",
      led,
      [looks(1, 2), reported(1, "FOLLOWING"), looks(1), state(1, "FOLLOWING", "heard")],
      undefined,
    ],
    [
      "a voter that does not follow is added",
      { ...led, servers: [{ state: "LOOKING", role: "observer" }, { role: "observer" }, {}] },
      [looks(2), members(1, 3)],
      undefined,
    ],
  ])("if %s", (_, setting, story, leader) => {
    const { header, events, states } = traceOf(setting, story);
    const tracker = new ServingTracker(header, states);
    const leaders = events.map((event) => {
      tracker.add(event);
      return tracker.leader;
    });
    expect(leaders.at(-1)).toBe(leader);
  });

  test.each<[Setting, number[]]>([
    [{ ...led, servers: [{ state: "DOWN" }, { state: "LOOKING" }, {}, { role: "observer" }] }, [3, 4]],
    [{ servers: [{ state: "FOLLOWING" }] }, []],
  ])("with %j is at first the leader of %j", (setting, sids) => {
    const { header, states } = traceOf(setting, []);
    expect([...new ServingTracker(header, states).serversWithLeader]).toEqual(sids);
  });

  test.each([
    [3, undefined],
    [1, 3],
  ])("without a shown quorum, after S%i goes silent, is %s", (sid, leader) => {
    const { header, events, states } = traceOf({}, [elected, serves(3)]);
    const tracker = new ServingTracker(header, states);
    for (const event of events) tracker.add(event);
    tracker.silence(sid);
    expect(tracker.leader).toBe(leader);
  });
});

describe("the length of an outage that begins at 10 ms, and after which S2 serves", () => {
  const failure = looks(2);
  const takesOver = [wins(2), serves(2)];
  const at = (t: number, event: object) => ({ ...event, t });
  const servesAt = (t: number) => at(t, serves(2));
  const unloggedLeader = [looks(1), reported(2, "LEADING")];
  const twoGuessed = { servers: [guessed, {}, guessed] };
  const leadsAt = (t: number) => [state(2, "LEADING", "elected", { t }), serves(2)];

  test.each<[string, Setting, Story, string]>([
    ["a server logs the failure", {}, [failure, takesOver], "exact"],
    ["a server crashes", {}, [crashes(2), starts(2), takesOver], "exact"],
    [
      "only a report shows the failure",
      {},
      [state(2, "DOWN", "crash", { inferred: true }), starts(2), takesOver],
      "at-least",
    ],
    ["a server is only heard to look", {}, [state(2, "LOOKING", "heard"), takesOver], "at-least"],
    ["no role ends", {}, [state(2, "LEADING", "reconfigured"), serves(2)], "unknown"],
    [
      "only a LOOKING server crashes",
      { servers: [{ state: "LOOKING" }, {}, {}] },
      [crashes(1), state(2, "LEADING", "reconfigured"), serves(2)],
      "unknown",
    ],
    ["no log shows that S2 became the leader", {}, [looks(1), serves(2)], "unknown"],
    ["another server became the leader", {}, [looks(1), wins(1), serves(2)], "unknown"],
    ["S2 has stepped down again", {}, [failure, wins(2), looks(2), serves(2)], "unknown"],
    ["another server changes after S2 has won", {}, [failure, wins(2), looks(1), serves(2)], "exact"],
    ["no server begins to serve at its end", {}, [failure, wins(2), enters(2, "synchronization", 2)], "unknown"],
    ["a server serves in its middle", {}, [failure, wins(2), servesAt(1011), servesAt(2012)], "unknown"],
    ["one serves near its start", {}, [failure, wins(2), servesAt(1010), servesAt(2012)], "exact"],
    ["one serves near its end", {}, [failure, wins(2), servesAt(1012), servesAt(2012)], "exact"],
    [
      "S2 has no log, but its election is shown",
      {},
      [unloggedLeader, decides(1, 2), state(1, "FOLLOWING", "elected"), serves(2)],
      "exact",
    ],
    ["S2 has no log, and a follower only joins", {}, [unloggedLeader, serves(2)], "unknown"],
    ["its witness moves on", {}, [unloggedLeader, follows(1, 2), looks(1), serves(2)], "unknown"],
    ["a server without a log moves on", {}, [unloggedLeader, decides(1, 2), reported(3, "DOWN"), serves(2)], "exact"],
    ["a leader without a log came before", {}, [failure, reported(1, "LEADING"), takesOver], "unknown"],
    [
      "such a leader has stepped down",
      {},
      [failure, reported(1, "LEADING"), reported(1, "LOOKING"), takesOver],
      "unknown",
    ],
    ["a server reported a leader long before", {}, [failure, reported(1, "FOLLOWING"), leadsAt(1021)], "unknown"],
    ["it reported one a moment before", {}, [failure, reported(1, "FOLLOWING"), leadsAt(1020)], "exact"],
    ["its own log shows it following long before", {}, [looks(1, 2), follows(1, 2), leadsAt(5000)], "exact"],
    ["a quorum without logs may have served", twoGuessed, [failure, leadsAt(15_011)], "unknown"],
    ["there was too little time for that", twoGuessed, [failure, leadsAt(15_010)], "exact"],
    ["one of them is reported LOOKING", twoGuessed, [failure, reported(1, "LOOKING"), leadsAt(20_000)], "exact"],
    ["one of them has a log", twoGuessed, [looks(1, 2), leadsAt(20_000)], "exact"],
    [
      "one of them is known to be down",
      { servers: [{ state: "DOWN" }, {}, guessed] },
      [failure, leadsAt(20_000)],
      "exact",
    ],
    [
      "one of them is only guessed to be down",
      { servers: [{ ...guessed, state: "DOWN" }, {}, guessed] },
      [failure, leadsAt(20_000)],
      "unknown",
    ],
    [
      "that report grows old while no server logs",
      twoGuessed,
      [failure, reported(1, "LOOKING"), crashes(2), state(2, "LOOKING", "restart", { t: 20_000 }), takesOver],
      "unknown",
    ],
    [
      "only a report shows that the last server with a log is down",
      twoGuessed,
      [failure, reported(1, "LOOKING"), reported(2, "DOWN"), state(2, "LOOKING", "restart", { t: 20_000 }), takesOver],
      "unknown",
    ],
    [
      "one of two servers with a log still runs",
      { servers: 5 },
      [failure, reported(3, "LOOKING"), crashes(1), leadsAt(20_000)],
      "exact",
    ],
    [
      "reports come before any server's own log",
      {},
      [reported(1, "LOOKING"), reported(2, "LOOKING"), leadsAt(20_000)],
      "at-least",
    ],
    [
      "a later report shows that one of them has a role again",
      twoGuessed,
      [failure, reported(1, "LOOKING"), reported(1, "OBSERVING"), leadsAt(20_000)],
      "unknown",
    ],
    ["they are no longer voters", twoGuessed, [failure, members(2), leadsAt(20_000)], "exact"],
  ])("if %s", (_, setting, story, length) => {
    const { header, events, states } = traceOf({ ...led, ...setting }, story);
    const evidence = new OutageEvidence(header.cluster, states);
    for (const event of events) evidence.add(event);
    const hasElection = events.some(({ type }) => type === "decide");
    expect(evidence.judge({ began: 10, ended: events.at(-1)?.t ?? 0, leader: 2, hasElection })).toBe(length);
  });
});

describe("outages, event by event", () => {
  const takesOver = [wins(2), follows(1, 2), serves(2)];
  const simulated = { header: {} };
  const reportedCrashes = [1, 2, 3].map((sid) => state(sid, "DOWN", "crash", { inferred: true }));
  const joinsItself = [decides(1, 2), wins(2, { via: "joined" }), serves(2)];

  test.each<[string, Setting, Story, object[], boolean]>([
    [
      "the leader crashes",
      {},
      [crashes(3), looks(1, 2), takesOver],
      [{ ms: 70, hasElection: true, isLowerBound: false, endedBy: null }],
      true,
    ],
    [
      "the leader hears the votes of followers that left it earlier",
      {},
      [reported(1, "LOOKING"), reported(2, "LOOKING"), state(3, "LOOKING", "quorum-lost"), takesOver],
      [{ isLowerBound: true }],
      true,
    ],
    [
      "a vote is heard only after a logged crash",
      {},
      [crashes(3), reported(1, "LOOKING"), looks(2), takesOver],
      [{ isLowerBound: false }],
      true,
    ],
    ["only reports show the crashes", {}, [reportedCrashes, starts(1, 2), takesOver], [{ isLowerBound: true }], true],
    [
      "a follower times out",
      {},
      [crashes(1), timesOut(2), starts(1), takesOver],
      [{ isLowerBound: true, hadReads: true }],
      true,
    ],
    [
      "a follower timed out earlier",
      {},
      [timesOut(1), crashes(3), looks(2), takesOver],
      [{ isLowerBound: false }],
      true,
    ],
    [
      "the leader times out",
      {},
      [state(3, "LOOKING", "quorum-lost"), looks(1, 2), takesOver],
      [{ isLowerBound: true }],
      true,
    ],
    ["the winner counts votes in a simulation", simulated, [looks(1, 2, 3), takesOver], [{ hasElection: true }], true],
    ["the leader never had a quorum", {}, [state(3, "LOOKING", "quorum-never"), looks(1, 2), takesOver], [], true],
    [
      "another server never had a quorum",
      {},
      [state(1, "LOOKING", "quorum-never"), crashes(3), looks(2), takesOver],
      [{ began: 20 }],
      true,
    ],
    [
      "a follower times out in the ms of a crash",
      {},
      [crashes(1), state(2, "LOOKING", "leader-silent", { t: 10 }), starts(1), takesOver],
      [{ isLowerBound: true }],
      true,
    ],
    [
      "all servers notice at once, and so answer no reads",
      {},
      [looks(1, 2, 3).map((event) => ({ ...event, t: 10 })), takesOver],
      [{ hadReads: false }],
      true,
    ],
    [
      "the winner crashes, and is then only heard to lead",
      simulated,
      [looks(1, 2, 3), wins(2), crashes(2), state(2, "LEADING", "heard"), follows(1, 2), serves(2)],
      [{ hasElection: false }],
      true,
    ],
    [
      "a step settles in those 0 ms",
      simulated,
      [looks(1, 2), settled(null, { t: 20 }), decides(1, 3, { t: 20 })],
      [{ ms: 0 }],
      true,
    ],
    ...["send", "receive", "timeout"].map((type): [string, Setting, Story, object[], boolean] => [
      `only a ${type} happens while a step idles`,
      simulated,
      [crashes(1, 2), { type, t: 500 }, settled(null, { t: 600 }), starts(1), decides(1, 3)],
      [{ ms: 20 }],
      true,
    ]),
    ["the same leader has a quorum again", {}, [looks(1, 2), follows(1, 3)], [], false],
    ["only a follower's log shows the election", {}, [looks(1, 2, 3), joinsItself], [{ hasElection: true }], true],
    [
      "only a follower counts votes in a simulation",
      simulated,
      [looks(1, 2, 3), joinsItself],
      [{ hasElection: false }],
      true,
    ],
    [
      "the winner looks again, and then only joins",
      simulated,
      [looks(1, 2, 3), wins(2), looks(2), joinsItself],
      [{ hasElection: false }],
      true,
    ],
    ["the quorum is missing for 0 ms", simulated, [looks(1, 2), decides(1, 3, { t: 20 })], [], true],
    [
      "a step ends in those 0 ms",
      simulated,
      [looks(1, 2), step({ wait: 1 }, { t: 20 }), decides(1, 3, { t: 20 })],
      [{ ms: 0 }],
      true,
    ],
  ])("if %s", (_, setting, story, outages, isComplete) => {
    const { header, events, states } = traceOf({ ...led, ...setting }, story);
    const tracker = new OutageTracker(header, states);
    for (const event of events) tracker.add(event);
    tracker.finish();
    expect(tracker).toMatchObject({ outages, isComplete });
  });
});

describe("an outage that a step ends", () => {
  const [pause, resume] = [(...pause: number[]) => step({ pause }), (...resume: number[]) => step({ resume })];

  test.each<[string, Story, boolean, boolean]>([
    ["no server runs", [pause(1, 2, 3), settled(null), resume(1, 2, 3)], false, false],
    ["the leader runs all the time", [pause(1, 2), settled(null), resume(1, 2)], true, false],
    [
      "the leader ran only until it noticed",
      [pause(1, 2), looks(3), settled(null), resume(1), wins(3), serves(3)],
      false,
      true,
    ],
    [
      "the leader runs in an earlier step",
      [pause(1, 2, 3), settled(null), resume(3), pause(3), resume(1, 2, 3)],
      true,
      false,
    ],
  ])("says whether reads were answered before and after that step: %s", (_, story, hadReadsBefore, hadReadsAfter) => {
    const { header, events, states } = traceOf({ ...led, header: {} }, story);
    const tracker = new OutageTracker(header, states);
    for (const event of events) tracker.add(event);
    tracker.finish();
    expect(tracker.outages).toMatchObject([{ revival: { hadReadsBefore, hadReadsAfter } }]);
  });
});
