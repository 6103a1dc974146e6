/** Tests single moments of a simulation, by putting its servers into states that a scenario reaches only by chance. */
import { describe, expect, test, vi } from "vitest";
import { answer, poll } from "../../../src/core/election/effects.ts";
import type { ElectionState } from "../../../src/core/election/election-state.ts";
import { EndlessStepDetector, quietMsOf } from "../../../src/core/simulation/endless-step.ts";
import { runStep } from "../../../src/core/simulation/simulate.ts";
import { SimulatedEnsemble } from "../../../src/core/simulation/simulated-ensemble.ts";
import type { Node } from "../../../src/core/simulation/simulated-server.ts";
import type { StateReason, TraceEvent } from "../../../src/core/trace/format/events.ts";
import type { LeaderState } from "../../../src/core/zab/leader.ts";
import { sampleEach } from "../../support/tiers.ts";
import { from, vote } from "../election/harness.ts";
import { read } from "../scenario/helpers.ts";

const never = Number.POSITIVE_INFINITY;

/** Runs the steps of a scenario with three servers. `events` collects only what happens afterwards. */
async function ensembleAfter(steps: object[], more: object = {}) {
  const cluster = await read(JSON.stringify({ servers: 3, steps, ...more }), "cluster.json");
  const events: TraceEvent[] = [];
  const ensemble = new SimulatedEnsemble(cluster, (event) => events.push(event));
  for (const [index, step] of cluster.steps.entries()) runStep(ensemble, step, index);
  events.length = 0;
  return { ensemble, events, s1: ensemble.node(1) };
}

/** The servers have voted for themselves at 0 ms, and will time out at 200 ms. */
const justStarted = (...sids: number[]) => [{ start: sids, for: 0 }];

function change(node: Node, fields: Partial<ElectionState>): void {
  node.electionState = { ...(node.electionState as ElectionState), ...fields };
}

describe("a LOOKING server", () => {
  test.each<[string, number, Partial<ElectionState>, string]>([
    ["its longest timeout ends in that ms", 200, { notTimeout: 60_000 }, "timeout receive"],
    ["that timeout ends 1 ms later", 199, { notTimeout: 60_000 }, "receive"],
    ["a shorter timeout ends in that ms", 200, { notTimeout: 30_000 }, "receive"],
    ["its last wait for a better vote ends in that ms", 200, { notTimeout: 60_000, finalizing: true }, "receive"],
  ])("times out before it reads a notification only at the maximum interval: %s", async (_, now, state, types) => {
    const { ensemble, events, s1 } = await ensembleAfter(justStarted(1));
    change(s1, state);
    ensemble.clock.now = now;
    ensemble.elections.deliver(s1, from(2, vote(1)));
    expect(events.map(({ type }) => type).join(" ")).toBe(types);
  });

  test.each([
    [false, false, 1],
    [true, false, 0],
    [false, true, 0],
  ])("that times out (delivered: %s, finalizing: %s) reconnects %i times", async (delivered, finalizing, times) => {
    const { ensemble, s1 } = await ensembleAfter(justStarted(1));
    const connectAll = vi.spyOn(ensemble.network, "connectAll");
    change(s1, { finalizing });
    ensemble.elections.timeOut(s1, delivered);
    expect(connectAll).toHaveBeenCalledTimes(times);
  });

  test.each([
    [30_000, 200],
    [60_000, 0],
  ])("makes progress by timing out only while its timeout grows: %i ms", async (notTimeout, lastProgressMs) => {
    const { ensemble, s1 } = await ensembleAfter(justStarted(1));
    change(s1, { notTimeout });
    ensemble.clock.now = 200;
    ensemble.runDueEvents();
    expect(ensemble.progress.lastProgressMs).toBe(lastProgressMs);
  });

  test("answers its own vote of an older election, without the network", async () => {
    const { ensemble, events, s1 } = await ensembleAfter(justStarted(1));
    ensemble.elections.deliver(s1, from(1, vote(1), { electionEpoch: 0 }));
    ensemble.runDueEvents();
    expect(events).toMatchObject([
      { type: "receive", from: 1, electionEpoch: 0 },
      { type: "receive", from: 1, electionEpoch: 1 },
    ]);
  });
});

test("a server that is down misses a notification, and cannot time out", async () => {
  const { ensemble, events, s1 } = await ensembleAfter(justStarted(2));
  ensemble.elections.deliver(s1, from(2, vote(2)));
  expect([events, ensemble.elections.notifications]).toEqual([[], 1]);
  expect(() => ensemble.elections.timeOut(s1)).toThrow("server 1 is down");
});

test("a moment without news sends nothing and looks at no connection", async () => {
  const { ensemble } = await ensembleAfter([{ start: [1, 2, 3] }]);
  const work = [vi.spyOn(ensemble.network, "flush"), vi.spyOn(ensemble.connections, "update")];
  ensemble.runDueEvents();
  for (const spy of work) expect(spy).not.toHaveBeenCalled();
});

test.each<[object[], number]>([
  [[{ start: [1, 2, 3] }], 0],
  [[{ start: [1, 2, 3] }, { fail: [3] }], 2],
  [[{ start: [1, 2, 3] }, { fail: [3] }, { restart: [3] }], 0],
])("in the last of the steps %j, %i servers abandon their leader", async (steps, count) => {
  expect((await ensembleAfter(steps)).ensemble.abandonedLeaders).toBe(count);
});

test.each<[StateReason, LeaderState["stage"], boolean]>([
  ["leader-behind", "broadcast", true],
  ["leader-behind", "synchronization", false],
  ["leader-lost", "broadcast", false],
])("a follower that leaves (%s) a leader in %s is kept from trying again: %s", async (reason, stage, isPaused) => {
  const { ensemble, s1 } = await ensembleAfter([{ wait: 1 }], { leader: 3 });
  const leader = ensemble.node(3);
  leader.leader = { ...(leader.leader as LeaderState), stage };
  ensemble.startElection(s1, reason);
  expect(s1.paused).toBe(isPaused);
});

test("the followers of a leader that starts an election notice it in the same ms", async () => {
  const { ensemble, s1 } = await ensembleAfter([{ wait: 1 }], { leader: 3 });
  ensemble.startElection(ensemble.node(3), "quorum-lost");
  ensemble.runDueEvents();
  expect(s1.electionState?.peerState).toBe("LOOKING");
});

test.each([
  ["1:4", false],
  ["1:5", true],
])("a running server at 1:5 with the snapshot %s writes into a new log file: %s", async (snapshot, beginsFile) => {
  const servers = [1, 2, 3].map((sid) => ({ sid, zxid: "1:5", snapshot }));
  const { s1 } = await ensembleAfter([{ wait: 1 }], { servers, leader: 3 });
  expect(s1.history.beginsFile).toBe(beginsFile);
});

describe("a step without progress", () => {
  /** The longest timeout is 1000 ms, and a notification takes 1 ms. */
  const timing = { tickTime: 100, initLimit: 10, syncLimit: 2, maxNotificationInterval: 400 };
  const ownLists = { servers: [{ sid: 1, members: [1, 2] }, 2, 3] };

  /** The step begins at 100 ms. */
  async function watch(more: object) {
    const { ensemble } = await ensembleAfter([{ start: [1, 2], for: 100 }], { timing, ...more });
    const detector = new EndlessStepDetector(ensemble);
    const checkAfter = (ms: number) => {
      ensemble.clock.now = 100 + ms;
      detector.check();
      return detector.repetition;
    };
    return { checkAfter, ensemble };
  }

  test.each([
    [{}, 2000],
    [{ syncLimit: 20 }, 4000],
    [{ maxNotificationInterval: 3000 }, 6000],
  ])("is quiet after twice its longest timeout: %j", async (more, ms) => {
    const { ensemble } = await watch({ timing: { ...timing, ...more } });
    expect(quietMsOf(ensemble.cluster)).toBe(ms);
  });

  sampleEach<[object, number]>([
    [{}, 10 * 1001],
    [{ timing: { ...timing, finalizeWait: 50_000 } }, 10 * 50_001],
    [{ network: { slow: [{ from: 2, latency: 500 }] } }, 10 * 1500],
    [{ network: { latency: [1, 50] } }, 200 * 450],
    [{ network: { latency: [1, 50] }, timing: { ...timing, initLimit: 100 } }, 10 * 10_050],
    [{ network: { loss: 0.5 } }, 4 * 200 * 401],
    [{ network: { loss: 1 / 64 } }, 64 * 20 * 401],
    [{ network: { slow: [{ from: 2, loss: 0.75 }] } }, 16 * 200 * 401],
    [{ network: { slow: [{ from: 2, loss: 1 }] } }, 200 * 401],
    [{ network: { loss: 0.5 }, ...ownLists }, 4 * 10 * 1001],
  ])("repeats once enough votes and replies could have got through: %j", async (more, ms) => {
    const { checkAfter } = await watch(more);
    expect([checkAfter(ms), checkAfter(ms + 1)]).toEqual([undefined, { repeats: 400 }]);
  });

  test("counts the resends since the last progress", async () => {
    const { checkAfter, ensemble } = await watch({});
    expect([checkAfter(10_010), checkAfter(10_011)]).toEqual([undefined, { repeats: 400 }]);
    ensemble.progress.noteProgress();
    expect(checkAfter(10_012)).toBeUndefined();
  });
});

describe("a step in which a server abandons its leader every 100 ms", () => {
  /** Returns how many have done so when the step is found to repeat. In each cycle, S1 counts `pace` elections. */
  async function countUntilLivelock(more: object, pace = 1) {
    const { ensemble } = await ensembleAfter(justStarted(1, 2, 3), more);
    const detector = new EndlessStepDetector(ensemble);
    for (let count = 1; count <= 70; count++) {
      for (const node of ensemble.nodes) change(node, { logicalClock: node.sid === 1 ? pace * count : count });
      ensemble.abandonedLeaders = count;
      // Nobody abandons a leader at the second moment, so it must not count as a cycle.
      for (const ms of [0, 30]) {
        ensemble.clock.now = 100 * count + ms;
        detector.check();
        if (detector.repetition) return count;
      }
    }
    return undefined;
  }

  test("repeats after one time for each server, a first cycle and three repetitions", async () => {
    expect(await countUntilLivelock({})).toBe(3 + 1 + 3);
  });

  test.each([
    [[{ from: 1 }, { to: 1 }], 7],
    [[{ from: 1 }], undefined],
    [[{ to: 1 }], undefined],
  ])("lets S1 count elections at its own pace only if no link joins it to the others: %j cut", async (cut, count) => {
    expect(await countUntilLivelock({ network: { cut } }, 2)).toBe(count);
  });

  sampleEach([
    { initLimit: 30, syncLimit: 2 },
    { initLimit: 2, syncLimit: 30 },
  ])("on a random network repeats after twice the longer of %j", async (limits) => {
    const more = { network: { latency: [1, 2] }, timing: { tickTime: 100, ...limits } };
    expect(await countUntilLivelock(more)).toBe(3 + 1 + 60);
  });
});

describe("S1 and S2 answer each other, which restarts the timer of S2, while S3 is LOOKING too", () => {
  const loop = { repeats: 0, replying: [1, 2] };

  /** It is 10 ms. The latest reply arrives at 11 ms, and both timers end at 200 ms. */
  async function looping(more: object = {}) {
    const servers = [{ sid: 1, members: [1, 3] }, 2, 3];
    const { ensemble, s1 } = await ensembleAfter(justStarted(1, 2, 3), { servers, ...more });
    const { network, progress, clock } = ensemble;
    while (network.nextArrival() < never) network.arrivals();
    change(s1, { peerState: "FOLLOWING" });
    s1.pollUntil = never;
    clock.now = 10;
    let last = from(1, vote(1));
    for (const sid of [2, 1, 2, 1, 2, 1, 2]) {
      const reply = from(sid, vote(sid));
      progress.noteReceived(ensemble.node(sid), last, [answer(last, reply), ...(sid === 2 ? [poll] : [])]);
      last = reply;
    }
    network.queue(1, 0, last);
    network.flush(clock.now, undefined);
    const times = () => [clock.now, network.nextArrival(), ensemble.node(2).pollUntil, ensemble.node(3).pollUntil];
    return { ensemble, progress, times, s3: ensemble.node(3) };
  }

  test.each<[string, boolean, number, object | undefined, number[]]>([
    ["is reported if S3 has resent its vote in vain", true, never, loop, [10, 11, 200, 200]],
    ["is skipped until S3 times out, if it has not", false, never, undefined, [200, 201, 390, 200]],
    ["is skipped until a connection times out", true, 50, undefined, [50, 51, 240, 200]],
    ["is not skipped if a connection times out now", true, 10, undefined, [10, 11, 200, 200]],
  ])("the loop %s", async (_, hasResent, deadline, found, expected) => {
    const { progress, times, s3 } = await looping();
    if (hasResent) progress.noteTimeout(s3);
    expect([progress.followReplyLoop(deadline), times()]).toEqual([found, expected]);
  });

  test("a timeout that is due now does not make the loop start over, but a skip does", async () => {
    const { progress, s3 } = await looping();
    progress.noteTimeout(s3);
    const deadlines = [10, never, 50, never];
    expect(deadlines.map((ms) => progress.followReplyLoop(ms))).toEqual([undefined, loop, undefined, undefined]);
  });

  test("the loop is not reported while one of two other LOOKING servers has not resent its vote", async () => {
    const { ensemble, progress, s3 } = await looping();
    change(ensemble.node(1), { peerState: "LOOKING" });
    progress.noteTimeout(s3);
    expect(progress.followReplyLoop(never)).toBeUndefined();
  });

  test.each<[string, object]>([
    ["all servers have the same list", { servers: 3 }],
    ["the network may lose a reply", { network: { slow: [{ from: 3, loss: 0.5 }] } }],
  ])("no loop is looked for if %s", async (_, more) => {
    const { progress, s3 } = await looping(more);
    progress.noteTimeout(s3);
    expect(progress.followReplyLoop(never)).toBeUndefined();
  });

  test.each<["nextArrival" | "nextDeadline" | "nextAckTimeout", number, object | undefined, number]>([
    ["nextArrival", never, loop, 10],
    ["nextArrival", 50, undefined, 10],
    ["nextDeadline", 50, undefined, 50],
    ["nextAckTimeout", 50, undefined, 50],
  ])("the step ends only if no leader's connection has work left: %s at %d", async (method, ms, found, now) => {
    const { ensemble, progress, s3 } = await looping();
    progress.noteTimeout(s3);
    vi.spyOn(ensemble.connections, method).mockReturnValue(ms);
    const detector = new EndlessStepDetector(ensemble);
    detector.check();
    expect([detector.repetition, ensemble.clock.now]).toEqual([found, now]);
  });
});
