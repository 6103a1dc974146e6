/** Who can reach whom, and why a server that cannot stays LOOKING. */
import { describe, expect, test } from "vitest";
import { initialServerStates } from "../../../src/core/trace/cluster/servers.ts";
import type { ServerState, StateEvent, StepAction } from "../../../src/core/trace/format/events.ts";
import { ActiveTimeClock } from "../../../src/core/trace/trackers/active-time.ts";
import { LeadershipTracker } from "../../../src/core/trace/trackers/leadership-tracker.ts";
import { defaultLatency, linkLatency, NetworkSplit } from "../../../src/core/trace/trackers/network-split.ts";
import { Pauses } from "../../../src/core/trace/trackers/pauses.ts";
import { Reachability } from "../../../src/core/trace/trackers/reachability.ts";
import { findServersAhead, findStuckServers } from "../../../src/core/trace/trackers/stuck-servers.ts";
import { clusterOf, crashes, inLogs, looks, type Story, settled, starts, state, step, tell, votes } from "./story.ts";

const split = (sides: string) => ({ partition: sides.split("/").map((side) => side.split(",").map(Number)) });

describe("links", () => {
  const sids = [1, 2, 3];

  test.each<[object, StepAction[], string]>([
    [{}, [{ fail: [1] }], ""],
    [{ cut: [{ from: 1, to: 2 }] }, [], "1>2"],
    [{ cut: [{ from: 1 }] }, [{ cut: [{ to: 1 }] }], "1>2 1>3 2>1 3>1"],
    [{ cut: [{ from: 1, to: 2 }] }, [{ cut: [{ to: 1 }] }, split("1/2,3"), { heal: true }], "1>2"],
    [{}, [split("1/2,3"), split("1,2/3")], "1>3 2>3 3>1 3>2"],
    [{ slow: [{ from: 1, loss: 0.9 }] }, [], ""],
    [{ slow: [{ from: 1, loss: 1 }, { from: 1, latency: 5 }, { loss: 0 }] }, [], "1>2 1>3"],
    [
      {
        slow: [
          { from: 1, loss: 1 },
          { to: 2, loss: 0 },
        ],
      },
      [],
      "1>3",
    ],
    [
      {
        slow: [
          { to: 1, loss: 1 },
          { from: 2, loss: 0 },
        ],
      },
      [],
      "3>1",
    ],
    [
      {
        slow: [
          { from: 1, loss: 1 },
          { from: 1, to: 2, loss: 0 },
          { to: 3, loss: 0 },
        ],
      },
      [],
      "",
    ],
  ])("the network %j after the steps %j blocks %j", (network, actions, blocked) => {
    const now = NetworkSplit.afterSteps(clusterOf({ cluster: { network } }), actions);
    const links = sids.flatMap((from) =>
      sids.filter((to) => to !== from && !now.canSend(from, to)).map((to) => `${from}>${to}`),
    );
    expect([links.join(" "), now.isWhole]).toEqual([blocked, blocked === ""]);
  });

  test.each<[StepAction[], number[] | undefined]>([
    [[], undefined],
    [[split("1,2/3")], [1, 2]],
    [[{ cut: [{ from: 1, to: 2 }] }], [1, 3]],
    [[{ cut: [{ from: 2, to: 1 }] }], [1, 3]],
    [[{ cut: [{ from: 1 }] }], [1]],
    [
      [split("1,2/3"), { cut: [{ from: 2, to: 3 }] }],
      [1, 2],
    ],
  ])("after the steps %j, S1 reaches %j in both directions", (actions, reached) => {
    expect(NetworkSplit.afterSteps(clusterOf({}), actions).reachedBy(1)).toEqual(reached);
  });

  test("the servers of one side share one list, so that a large ensemble sorts it once", () => {
    const now = NetworkSplit.afterSteps(clusterOf({}), [split("1,2/3")]);
    expect(now.sideOf(1)).toBe(now.sideOf(2));
  });

  test.each([[["1", 2]], [[1, "2"]]])("the edited latency %j is ignored", (latency) => {
    expect(linkLatency(clusterOf({ cluster: { network: { slow: [{ from: 1, latency }] } } }), 1, 2)).toBeUndefined();
  });

  test.each([
    ["1/2,3", [2, 3]],
    ["2/1/3", [2]],
  ])("in the partition %s, the servers %j reach an external ZooKeeper", (sides, reaching) => {
    const now = NetworkSplit.afterSteps(clusterOf({}), [split(sides)]);
    expect(sids.filter((sid) => now.reachesZooKeeper(sid))).toEqual(reaching);
  });

  test("a link has the latency of the last entry that gives it one", () => {
    const slow = [
      { from: 1, latency: 5 },
      { to: 2, latency: [7, 9] },
      { from: 1, loss: 0.5 },
    ];
    const cluster = clusterOf({ cluster: { network: { latency: [1, 3], slow } } });
    expect([linkLatency(cluster, 1, 2), linkLatency(cluster, 1, 3), linkLatency(cluster, 2, 1)]).toEqual([
      [7, 9],
      [5, 5],
      undefined,
    ]);
    expect([defaultLatency(cluster), defaultLatency(clusterOf({}))]).toEqual([3, 0]);
  });
});

test.each<[string, Story, number[], boolean]>([
  ["a step that changes nothing", [step({ resume: [2] })], [1, 2, 3], false],
  ["an event that is no step", [settled(3)], [1, 2, 3], false],
  ["a new election", looks(2), [1, 2, 3], false],
  ["a crash", crashes(2), [1, 3], true],
  ["its own crash", crashes(1), [], true],
  ["a restart", [crashes(2), starts(2)], [1, 3, 2], true],
  ["a pause", [step({ pause: [2] })], [1, 3], true],
  ["its own pause", [step({ pause: [1] })], [], true],
  ["one of two paused servers resumes", [step({ pause: [2, 3] }), step({ resume: [1, 2] })], [1, 2], true],
  ["a partition", [step(split("1/2,3"))], [1], true],
])("whom S1 reaches after %s, and whether that may be new", (_, story, reached, isChange) => {
  const { header, events } = tell({ leader: 3 }, story).trace;
  const reachability = new Reachability(header.cluster, initialServerStates(header.cluster));
  const changes = events.map((event) => reachability.add(event));
  expect([reachability.reachedBy(1), changes.at(-1)]).toEqual([reached, isChange]);
  expect(reachability.reachesZooKeeper(1)).toBe(reached.length > 1);
});

test("a silent server is unreachable until its state changes, and one that is DOWN at first is unreachable too", () => {
  const { header, events } = tell({ servers: [{}, {}, { state: "DOWN" }], leader: 1 }, looks(2)).trace;
  const reachability = new Reachability(header.cluster, initialServerStates(header.cluster));
  reachability.silence(2);
  expect(reachability.reachedBy(1)).toEqual([1]);
  expect(events.map((event) => reachability.add(event))).toEqual([true]);
  expect(reachability.reachedBy(1)).toEqual([1, 2]);
});

test.each<[string, boolean, Story]>([
  ["a change of role", true, looks(2)],
  ["a crash", false, crashes(2)],
  ["a vote with a later version's field `to`", true, [votes(2, 2, { to: "DOWN" })]],
  ["a restart", false, [step({ restart: [2] })]],
])("after %s, a paused server is still paused: %s", (_, isPaused, story) => {
  const { events } = tell({ leader: 3 }, step({ pause: [2] }), story).trace;
  expect(events.reduce((pauses, event) => pauses.after(event), Pauses.none).has(2)).toBe(isPaused);
});

test("active time leaves out the wait for a step to settle, but not a wait step", () => {
  const { events } = tell(
    { leader: 3 },
    [step({ fail: [1] }, { t: 0 }), state(1, "DOWN", "crash", { t: 5 }), settled(3, { t: 100 })],
    [step({ wait: 30 }, { t: 100 }), state(2, "DOWN", "crash", { t: 110 }), settled(3, { t: 200 })],
  ).trace;
  const clock = new ActiveTimeClock();
  expect(events.map((event) => clock.add(event))).toEqual([0, 5, 0, 0, 10, 20]);
});

test.each<[string, number[], Story, boolean]>([
  ["no server has run", [], [step({ wait: 1 }), crashes(1)], false],
  ["a step starts a server", [], [step({ start: [1] })], true],
  ["a log shows a running server", [], starts(1), true],
  ["the initial leader has crashed", [1], crashes(1), true],
  ["the initial leader leads", [1], crashes(2), false],
])("if %s, the leadership is vacant: %j", (_, initial, story, isVacant) => {
  const tracker = new LeadershipTracker(initial);
  for (const event of tell({}, story).trace.events) tracker.add(event);
  expect(tracker.isVacant).toBe(isVacant);
});

test("the leaders are listed by sid", () => {
  const tracker = new LeadershipTracker([10, 9]);
  expect([tracker.leaders, tracker.count]).toEqual([[9, 10], 2]);
});

describe("servers that stay LOOKING", () => {
  const states: Record<string, ServerState> = { L: "LEADING", F: "FOLLOWING", "?": "LOOKING", "-": "DOWN" };
  const statesOf = (text: string) =>
    new Map([...text].map((letter, at) => [at + 1, states[letter] ?? "DOWN"] as const));

  test.each<[string, StepAction[], number[], string[]]>([
    ["???", [], [], []],
    ["??---", [], [], ["1,2 too-few 2"]],
    ["??---", [split("1/2,3,4,5")], [], ["1,2 too-few 2"]],
    ["???", [{ pause: [2, 3] }], [], ["1 too-few 1"]],
    ["????", [split("1,2/3,4")], [], ["1,2 side 2", "3,4 side 2"]],
    ["???", [{ cut: [{ to: 1 }] }], [], ["1 side 1"]],
    ["?FL", [split("1/2,3")], [], ["1 unreachable 3"]],
    ["?FL", [{ cut: [{ from: 1, to: 3 }] }], [], ["1 unreachable 3"]],
    ["?FL", [{ cut: [{ from: 3, to: 1 }] }], [], ["1 unreachable 3"]],
    ["?FL", [{ cut: [{ from: 2, to: 1 }] }], [], ["1 unconfirmed 3"]],
    ["??FFL", [], [1], ["1 ahead 5", "2 not-joined 5"]],
    ["??L", [split("1,2/3")], [], []],
    ["?LL", [], [], []],
    ["??L", [], [], ["1,2 not-joined 3"]],
    ["?FLFL", [split("1,2,3/4,5")], [], ["1 unconfirmed 3"]],
  ])("with the states %s after %j, and %j ahead: %j", (text, actions, ahead, expected) => {
    const stuck = findStuckServers(tell({ servers: text.length }).trace.header, actions, statesOf(text), ahead);
    const detailOf = ({ obstacle }: (typeof stuck)[number]) =>
      "leader" in obstacle ? obstacle.leader : obstacle.support.have;
    expect(stuck.map((one) => `${one.sids} ${one.obstacle.kind} ${detailOf(one)}`)).toEqual(expected);
  });

  test("with groups, the obstacle counts each group", () => {
    const { header } = tell({ servers: [{ group: 1 }, { group: 1 }] }).trace;
    expect(findStuckServers(header, [], statesOf("?-"), [])).toMatchObject([
      { obstacle: { groups: [{ have: 1, need: 2 }] } },
    ]);
  });

  test("real logs do not show why", () => {
    expect(findStuckServers(tell(inLogs).trace.header, [], statesOf("?--"), [])).toEqual([]);
  });

  test("a server is ahead only until its next change of state", () => {
    const ahead = [1, 2].map((sid) => state(sid, "LOOKING", "leader-behind"));
    expect(findServersAhead(tell({}, ahead, crashes(2)).trace.events as StateEvent[])).toEqual([1]);
  });
});
